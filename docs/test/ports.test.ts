/** The formats of test vectors and logs in the manual are those that the commands write and read. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { checksum } from "../../impl/hosts/checksum.ts";
import { registry } from "../../model/catalogue/registry.ts";
import { recorded } from "../../model/cli/test/fixtures/recorder.ts";

const whole = readFileSync(new URL("../reference/checker/other-languages.md", import.meta.url), "utf8");
const page = whole.slice(whole.indexOf("## Test vectors"));
const [vector = "", log = ""] = [...page.matchAll(/^```json\n([^`]*)```/gm)].map(([, text]) => text!);
const directory = mkdtempSync(join(tmpdir(), "interregnum-ports-"));
afterAll(() => rmSync(directory, { recursive: true }));

test("The command writes the line of the page, as many as it says, and no other fields", { tags: "long" }, async () => {
  const args = /^npx interregnum (.*)$/m.exec(page)![1]!.split(" ");
  const { out } = await recorded([...args, "--json"], { algorithms: registry, directory });
  const lines = readFileSync(join(directory, "raft.jsonl"), "utf8").trimEnd().split("\n");
  expect(page).toContain(`${lines.length} lines for ${JSON.parse(out).states.toLocaleString("en")} states`);
  expect(lines).toContain(vector.replaceAll(/\n */g, ""));
  const fields = new Set(lines.flatMap((line) => Object.keys(JSON.parse(line))));
  const table = /^\| field \|.*\n(?:\|.*\n)+/m.exec(page)![0].replaceAll(/^\|([^|]*)\|.*/gm, "$1");
  expect([...table.matchAll(/`(\w+)`/g)].map(([, field]) => field)).toEqual([...fields]);
});

test("Only the walks of the page have a vote that arrives a term late", { tags: "long" }, async () => {
  const found: boolean[] = [];
  for (const [, line] of page.matchAll(/^npx interregnum (.*)$/gm)) {
    const args = line!.split(" ");
    await recorded(args, { algorithms: registry, directory });
    const steps = readFileSync(join(directory, args.at(-1)!), "utf8")
      .trimEnd()
      .split("\n")
      .map((one) => JSON.parse(one));
    found.push(
      steps.some(
        ({ state, event: { message } }) =>
          state.role === "candidate" && message?.voteGranted && message.term < state.term,
      ),
    );
  }
  expect(found).toEqual([false, true]);
});

test("The log of the page is valid", async () => {
  writeFileSync(join(directory, "one.ndjson"), log);
  const { status, out } = await recorded(["validate", "one.ndjson"], { algorithms: registry, directory });
  expect([status, out]).toEqual([0, expect.stringContaining("1 boot, 1 step")]);
});

test("A checksum that a JSON library has written with spaces is refused with that cause", async () => {
  writeFileSync(join(directory, "spaces.ndjson"), log.replaceAll(',"sum":', ', "sum": '));
  const { status, err } = await recorded(["validate", "spaces.ndjson"], { algorithms: registry, directory });
  expect([status, err]).toEqual([2, expect.stringContaining("line 1: its checksum must be the last field")]);
});

test("The examples of the checksum are those of the hosts", () => {
  const examples = [...page.matchAll(/^computeSum\("(\w*)", ["'](.*)["']\); \/\/ "(\w+)"$/gm)];
  expect(examples).toHaveLength(2);
  for (const [, previous, body, sum] of examples) expect(checksum(body!, previous)).toBe(sum);
});
