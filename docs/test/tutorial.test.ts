/** Follows the tutorial as a reader does: makes each edit, runs each command, and compares its output. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { complaintsAbout } from "../../.ci/test/compiled.ts";
import { registry } from "../../model/catalogue/registry.ts";
import { recorded } from "../../model/cli/test/fixtures/recorder.ts";
import { written } from "./snippets.ts";

const page = readFileSync(new URL("../guides/check-a-protocol.md", import.meta.url), "utf8");
const directory = mkdtempSync(join(tmpdir(), "interregnum-tutorial-"));
const file = join(directory, "election.ts");
const readReview = (): string => readFileSync(join(directory, "invariants/election.md"), "utf8");
afterAll(() => rmSync(directory, { recursive: true }));

/** Replaces the lines that a diff removes or keeps. They must occur once. */
function applyDiff(source: string, diff: string): string {
  const without = (sign: string): string =>
    diff
      .split("\n")
      .flatMap((line) => (line.startsWith(sign) ? [] : line.slice(1)))
      .join("\n");
  const parts = source.split(without("+"));
  expect(parts.length, diff).toBe(2);
  return parts.join(without("-"));
}

/** Replaces the part that begins with the same line as `code`, up to its closing bracket. */
function replacePart(source: string, code: string): string {
  const lines = source.split("\n");
  const [first, last] = [code.split("\n")[0]!, code.split("\n").at(-1)!];
  const from = lines.indexOf(first);
  expect(from, first).not.toBe(-1);
  return [...lines.slice(0, from), code, ...lines.slice(lines.indexOf(last, from) + 1)].join("\n");
}

/** Matches the shown lines. `…` stands for any lines. In a real run, all numbers may differ. */
function makePattern(shown: string, isReal: boolean): RegExp {
  const quote = (line: string): string => line.replaceAll(/[$()*+.?[\\\]^{|}]/g, "\\$&");
  const text = shown
    .split("\n")
    .map((line) => (line === "…" ? "(?:.*\\n)*" : `${quote(line)}\\n`))
    .join("");
  return new RegExp(`^${isReal ? text.replaceAll(/ *\d+/g, " *\\d+") : text}`, "m");
}

test("The tutorial works from its first command to its last", { tags: "long" }, async () => {
  const versions = new Set<string>();
  const blocks = [...page.matchAll(/^```(\w+)\n(.*?)\n```(?:\n\n```text\n(.*?)\n```)?/gms)];
  for (const [, language, code = "", shown] of blocks) {
    const isTable = code.startsWith("|");
    if (language === "text" && !isTable) writeFileSync(join(directory, "faults.txt"), code);
    if (language === "diff") writeFileSync(file, applyDiff(readFileSync(file, "utf8"), code));
    if (language === "ts") writeFileSync(file, replacePart(readFileSync(file, "utf8"), code));
    if (isTable) expect.soft(readReview().replaceAll("\u00a0", " ")).toMatch(makePattern(code, false));
    if (language !== "sh") continue;
    const args = code.split(" ").slice(2);
    const { out, err, status } = await recorded(args, { algorithms: registry, directory });
    expect({ code, err }).toEqual({ code, err: "" });
    expect.soft(status, code).toBe(shown?.includes("✗") ? 1 : 0);
    if (shown !== undefined) expect.soft(`${out}\n`, code).toMatch(makePattern(shown, args[0] === "run"));
    versions.add(readFileSync(file, "utf8"));
  }
  expect(readReview()).toContain("**Why it holds.**");
  const aboutClaims = readReview().replace(/^## Recovery from faults$.*?(?=^## )/ms, "");
  expect(aboutClaims).not.toMatch(/undecided|unfinished|\| \*\*✗/);
  expect(page.match(/`npx interregnum [^`]*`/g), "A command outside a block is not run").toBeNull();
  expect(versions.size).toBe(6);
  const snippets = [...versions].map((code, i) => ({ where: `version ${i}`, code }));
  expect(complaintsAbout(written(snippets, "tutorial"))).toEqual([]);
});
