/** Two Raft leaders without a link depose each other. The report shows one turn, and files have the whole loop. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { registry } from "../../catalogue/registry.ts";
import { recorded } from "./fixtures/recorder.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-long-loop-"));
afterAll(() => rmSync(directory, { recursive: true }));

const check = "check raft --crisis missing-link --relative-epochs --recovers --claim one-leads-for-good";
const run = (call: string): ReturnType<typeof recorded> =>
  recorded(call.split(" "), { algorithms: registry, width: 80, directory });
const countSteps = (text: string): number => text.match(/^ *\d+ {2}[│║●├]/gm)!.length;

test.each(["text", "short", "json"])("--trace %s", { tags: ["long", "gate"] }, async (format) => {
  const { out, status } = await run(`${check} --trace ${format} --trace-out trace --junit junit.xml`);
  expect(status).toBe(1);
  expect(countSteps(out)).toBeLessThan(60);
  const [, last, turn] = /↻ steps \d+ to (\d+) repeat forever(.*)steps are folded/s.exec(out)!;
  expect(turn).toMatch(/leads: 2 \(epoch \d\)\n/);
  expect(turn).toMatch(/leads: 3 \(epoch \d\)\n/);

  const read = (file: string): string => readFileSync(join(directory, file), "utf8");
  const whole = format === "json" ? (await run("replay trace")).out : read("trace");
  expect(countSteps(whole)).toBe(Number(last));
  expect(countSteps(read("junit.xml"))).toBe(Number(last));
});
