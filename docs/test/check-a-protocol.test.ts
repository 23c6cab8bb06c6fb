/** Follows the guide and its sequel as a reader does: makes each edit, runs each command, and compares its output. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { complaintsAbout } from "../../.ci/test/compiled.ts";
import { registry } from "../../model/catalogue/registry.ts";
import { type Recording, recorded } from "../../model/cli/test/fixtures/recorder.ts";
import { written } from "./snippets.ts";
import { applyDiff, type Block, findEditedFile, makePattern, readBlocks } from "./walkthrough.ts";

const pages = ["guides/check-a-protocol.md", "reference/checker/worked-example.md"];
const directory = mkdtempSync(join(tmpdir(), "interregnum-guide-"));
const file = join(directory, "election.ts");
const readReview = (): string => readFileSync(join(directory, "invariants/election.md"), "utf8");
afterAll(() => rmSync(directory, { recursive: true }));

/** Replaces the part that begins with the same line as `code`, up to its closing bracket. */
function replacePart(source: string, code: string): string {
  const lines = source.split("\n");
  const [first, last] = [code.split("\n")[0]!, code.split("\n").at(-1)!];
  const from = lines.indexOf(first);
  expect(from, first).not.toBe(-1);
  return [...lines.slice(0, from), code, ...lines.slice(lines.indexOf(last, from) + 1)].join("\n");
}

test("The guide and the worked example work from the first command to the last", { tags: "long" }, async () => {
  const versions = new Set<string>();
  const [program, ...blocks] = pages.flatMap(readBlocks);
  writeFileSync(file, program!.code);
  for (const [index, { language, code, shown }] of blocks.entries()) {
    const isTable = code.startsWith("|");
    if (language === "text" && !isTable) writeFileSync(join(directory, "faults.txt"), code);
    if (language === "diff") {
      const edited = join(directory, findEditedFile(blocks, index));
      writeFileSync(edited, applyDiff(readFileSync(edited, "utf8"), code));
    }
    if (language === "ts") writeFileSync(file, replacePart(readFileSync(file, "utf8"), code));
    if (isTable) expect.soft(readReview().replaceAll("\u00a0", " ")).toMatch(makePattern(code, false));
    if (language !== "sh") continue;
    const args = code.split(" ").slice(2);
    const { out, err, status } = await recorded(args, { algorithms: registry, directory });
    // A matrix tells of its first violated promise before that row is finished.
    const rest = args[0] === "matrix" && status === 1 ? err.replace(/^✗ (Under|Without) .*\nnpx [^\n]*$/s, "") : err;
    expect({ code, err: rest }).toEqual({ code, err: "" });
    // A violation outside the premises is shown as "(✗)", and does not fail a matrix.
    expect.soft(status, code).toBe(shown?.includes("✗ ") ? 1 : 0);
    if (shown !== undefined) expect.soft(`${out}\n`, code).toMatch(makePattern(shown, args[0] === "run"));
    versions.add(readFileSync(file, "utf8"));
  }
  expect(readReview()).toContain("**Why it holds.**");
  const aboutClaims = readReview().replace(/^## Recovery from faults$.*?(?=^## )/ms, "");
  expect(aboutClaims).not.toMatch(/\| \*\*✗/);
  // The page names the one row without a verdict.
  expect(aboutClaims.match(/^\|.*undecided.*/gm)).toEqual(["| late messages | undecided |"]);
  expect(aboutClaims).toContain("| 1 partition, all terms |");
  expect(versions.size).toBe(4);
  const snippets = [...versions].map((code, i) => ({ where: `version ${i}`, code }));
  expect(complaintsAbout(written(snippets, "check-a-protocol"))).toEqual([]);
});

const twoWrites = `✗ at most one leads: violated in 4 steps
…
   1  ●◀─┤  │  store receives Write {version 0} from client 2
   2  ●◀─┼──┤  store receives Write {version 0} from client 3
   3  ├─▶●  │  client 2 receives Written {version 1} from store
      │  ║  │                                          leads: client 2 (epoch 1)
   4  ├──┼─▶●  client 3 receives Written {version 2} from store
      │  ║  ║                      leads: client 2 (epoch 1), client 3 (epoch 2)`;

test("The lease with a store keeps its promises, and has two leaders without compare-and-swap", {
  tags: "long",
}, async () => {
  const blocks = readBlocks("reference/checker/protocols.md");
  const [program, matrix] = blocks.slice(blocks.findIndex(({ code }) => code.includes("interface Lease ")));
  const run = (file: string, { code }: Pick<Block, "code">): Promise<Recording> => {
    writeFileSync(join(directory, "lease.ts"), file);
    return recorded(code.split(" ").slice(2), { algorithms: registry, directory });
  };

  const correct = await run(program!.code, matrix!);
  expect(correct.status).toBe(0);
  // Without a terminal, the rows come in the order in which they finish.
  expect(correct.out.split("\n")).toEqual(expect.arrayContaining(matrix!.shown!.split("\n")));

  const edited = applyDiff(
    program!.code,
    "-  const isCurrent = message.version === state.version;\n+  const isCurrent = true;",
  );
  const code = "npx interregnum check ./lease.ts --crisis calm --claim at-most-one-leads --trace short";
  const broken = await run(edited, { code });
  expect(broken.status).toBe(1);
  expect(broken.out).toMatch(makePattern(twoWrites, false));

  const snippets = [program!.code, edited].map((code, i) => ({ where: `lease ${i}`, code }));
  expect(complaintsAbout(written(snippets, "store"))).toEqual([]);
});

test("The file of `new`, which points to the guide, compiles and has its bug", { tags: "long" }, async () => {
  const context = { algorithms: registry, directory };
  const created = await recorded(["new", "first.ts"], context);
  expect(created.out).toContain(`docs/${pages[0]}`);
  const checked = await recorded(["check", "./first.ts"], context);
  expect(checked.out).toContain("✗ at most one leads: violated in 3 steps");
  const code = readFileSync(join(directory, "first.ts"), "utf8");
  expect(complaintsAbout(written([{ where: "first", code }], "new"))).toEqual([]);
});

// These commands write a file, so `.ci/commands.js` cannot run them in the clone.
test("The README's checks of a file print what it shows", { tags: ["long", "gate"] }, async () => {
  const readme = readFileSync(new URL("../../README.md", import.meta.url), "utf8");
  const examples = [...readme.matchAll(/^```text\n(npx interregnum new .*?)\n```\n\n```text\n(.*?)\n```/gms)];
  expect(examples.length).toBe(2);
  for (const [, commands, shown] of examples) {
    const context = { algorithms: registry, directory: mkdtempSync(join(directory, "readme-")) };
    const [created, checked] = commands!.split("\n").map((line) => line.split(" ").slice(2));
    await recorded(created!, context);
    const { status, out } = await recorded(checked!, context);
    expect(`${out}\n`).toMatch(makePattern(shown!, false));
    expect(shown).toContain(`(exit status ${status})`);
  }
});
