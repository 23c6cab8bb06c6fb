import { expect, test } from "vitest";
import { bullyModel } from "../../../impl/algorithms/bully/model.ts";
import { calmScenario, explore, type Trace, type Violation } from "../../checker/index.ts";
import { plainly } from "../process/terminal.ts";
import { EarlyTraces } from "./early.ts";

const { verdicts } = explore(bullyModel, { ...calmScenario, losses: 1 }, { claims: ["at most one leads"] });
const trace = verdicts[0]!.trace!;
const violation = (claim: string, claimed = true, shown: Trace | null = trace): Violation => {
  return { claim, claimed, steps: 11, failed: () => [], trace: () => shown ?? undefined };
};
const progress = (...violations: readonly Violation[]) => ({
  states: 1,
  transitions: 1,
  depth: 1,
  frontier: 1,
  violations,
});
const early = (): EarlyTraces =>
  new EarlyTraces([{ name: "safe", kind: "always", words: "Nothing bad happens." }], { width: 80, paint: plainly });

test("a counterexample is shown once, a second after it was found", () => {
  const traces = early();
  const found = progress(violation("safe"));
  expect([0, 999].map((now) => traces.note(found, now))).toEqual([null, null]);
  const text = traces.note(found, 1000)!;
  expect(text).toMatch(/^Counterexample to “safe”, 11 steps\n {2}Nothing bad happens\.\n\n {3}0 /);
  expect(text).toContain("The exploration continues.");
  expect(traces.note(found, 5000)).toBeNull();
  expect([...traces.shown]).toEqual(["safe"]);
});

test("a claim that is not made here, or has no trace yet, is left for the final report", () => {
  const traces = early();
  const found = progress(violation("a", false), violation("b", true, null));
  expect([0, 2000].map((now) => traces.note(found, now))).toEqual([null, null]);
  expect(traces.shown.size).toBe(0);
});
