/** Each printed command selects the claim that it is about, even if another claim has the same short name. */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { recorded, recordedAsJson } from "./fixtures/one-scenario.ts";

/** Runs each command with `--claim` in a text. Returns the claims that they find violated. */
async function followCommands(text: string): Promise<readonly string[]> {
  const commands = new Set(text.match(/(?<=npx interregnum )check .*--claim ('[^']*'|[\w-]+)/g));
  const violated = new Set<string>();
  for (const command of commands) {
    const args = command.match(/'[^']*'|\S+/g)!.map((word) => word.replaceAll("'", ""));
    const { status, verdicts } = await recordedAsJson(args);
    expect(status, command).toBe(1);
    violated.add(verdicts[0]!.claim);
  }
  return [...violated].sort();
}

test("A short name that fits two claims is refused, with their full names", async () => {
  const { status, err } = await recorded(["check", "./namesakes.ts", "--claim", "leaders-1"], { width: 200 });
  expect(status).toBe(2);
  expect(err).toContain("claim-ambiguous");
  expect(err).toContain("--claim 'leaders >= 1' or --claim 'leaders <= 1'");
});

test("A short name means the user's claim, also beside the built-in ones", { tags: "long" }, async () => {
  const { byClaim } = await recordedAsJson(["check", "./namesakes.ts", "--recovers", "--claim", "at-most-one-leads"]);
  expect(Object.keys(byClaim).filter((name) => /^at most/i.test(name))).toEqual(["At most one leads?"]);
});

test.each([
  [["check"], ["leaders <= 1"]],
  [["check", "--claim", "leaders <= 1"], ["leaders <= 1"]],
  [["walks", "--seeds", "1"], ["leaders <= 1"]],
  [
    ["matrix", "--crisis", "calm", "--safe", "--trace"],
    ["epochs tell leaders apart", "leaders <= 1"],
  ],
  [
    ["matrix", "--nodes", "2", "--breaking-points"],
    ["epochs tell leaders apart", "leaders <= 1"],
  ],
])("The commands after %j show %j", { tags: "long" }, async ([command, ...options], claims) => {
  const { out } = await recorded([command!, "./namesakes.ts", ...options], { width: 200 });
  expect(await followCommands(out)).toEqual(claims);
});

test("The commands on the pages of docs show their claim", { tags: "long" }, async () => {
  const folder = mkdtempSync(join(tmpdir(), "namesakes-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  await recorded(["docs", "./namesakes.ts", "--crisis", "calm", "--out", folder]);
  const pages = readdirSync(folder).filter((name) => name.endsWith(".md"));
  const text = pages.map((name) => readFileSync(join(folder, name), "utf8")).join("\n");
  expect(await followCommands(text)).toEqual(["leaders <= 1"]);
});
