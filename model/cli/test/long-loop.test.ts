/** Two Raft leaders without a link depose each other. The report shows one turn, and files have the whole loop. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { registry } from "../../catalogue/registry.ts";
import { recorded } from "./fixtures/one-scenario.ts";
import { write } from "./small-models.ts";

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

/** A counter runs from 0 to 79 in each term. The claims fail at 50, in a step that looks like the others. */
const counts = `init: () => ({ leads: true, term: 0, count: 0 }),
  step: (_, { leads, term, count }) => [{ leads, term: term + Number(count === 79), count: (count + 1) % 80 }, setTimer("beat")],`;
const isFifty = "({ processes }) => processes[0].state.count === 50";

test.each([
  ["eventuallyAlways", `(world) => !(${isFifty})(world)`],
  ["leadsTo", `${isFifty}, () => false`],
])("the step that violates %s is not folded", { tags: ["long", "gate"] }, async (kind, predicates) => {
  const claim = `${kind}("quiet", ${predicates}, { under: everythingBut(), relativeEpochs: true })`;
  const source = write(claim, counts, "epochs: { state: later, message: later },");
  writeFileSync(join(directory, `${kind}.mts`), `import { ${kind} } from "interregnum";\n${source}`);
  for (const command of ["check", "matrix --crisis calm --safe --trace"]) {
    const { out } = await run(`${command} ./${kind}.mts --nodes 1 --relative-epochs --junit junit.xml`);
    expect(out, command).toMatch(/steps are folded.*count: 49 → 50.*steps are folded/s);
    expect(readFileSync(join(directory, "junit.xml"), "utf8")).toContain("count: 39 → 40");
  }
});
