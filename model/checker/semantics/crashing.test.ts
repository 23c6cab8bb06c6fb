/** Who may crash, and whether crashed processes return. */
import { expect, test } from "vitest";
import { bullyModel } from "../../../impl/algorithms/bully/model.ts";
import { leaseModel } from "../../../impl/algorithms/lease/model.ts";
import { raftModel } from "../../../impl/algorithms/raft/model.ts";
import type { Bully } from "../../../spec/algorithms/bully/vocabulary.ts";
import { never, type StateClaim, sometimes } from "../../../spec/claim.ts";
import { oneLeadsAgainAndAgain } from "../../../spec/claims/recovery.ts";
import type { World } from "../../../spec/world.ts";
import { calmScenario, explore, type Scenario } from "../index.ts";

const isDown =
  (wanted: number) =>
  ({ processes }: World): boolean =>
    processes.some(({ process, status }) => process === wanted && status === "down");

test("only those crash that may, whole or in the middle of a step", () => {
  const claims = [never("1 is down", isDown(1)), sometimes("2 is down", isDown(2)), never("3 is down", isDown(3))];
  const scenario: Scenario = { ...calmScenario, crashes: 2, restarts: 1, tornSteps: 1, crashing: [2] };
  const { verdicts } = explore<Bully>({ ...bullyModel, claims: claims as readonly StateClaim<Bully>[] }, scenario);
  expect(verdicts.map(({ verdict }) => verdict)).toEqual(["holds", "holds", "holds"]);
});

test("all may crash where nobody is named, or everybody is", () => {
  const scenario = { ...calmScenario, crashes: 1 };
  const { states } = explore(bullyModel, scenario);
  expect(explore(bullyModel, { ...scenario, crashing: [1, 2, 3] }).states).toBe(states);
  expect(explore(bullyModel, { ...scenario, crashing: [3] }).states).toBeLessThan(states);
});

test.each([
  [{ crashing: [4] }, /names the process 4, and there is none/],
  [{ crashing: [] }, /give the processes that may crash/],
  [{ crashing: [2, 2] }, /each once/],
  [{ crashing: [2], crashes: 0 }, /allow at least 1 crash/],
])("%j is refused", (part, why) => {
  expect(() => explore(bullyModel, { ...calmScenario, crashes: 1, ...part })).toThrow(why);
});

test("with symmetry it is refused: who may crash distinguishes processes", () => {
  const scenario = { ...calmScenario, crashes: 1, crashing: [2], bounds: { term: 1 } };
  expect(() => explore(raftModel, scenario, { symmetry: true })).toThrow(/who may crash distinguishes processes/);
});

test("a lease has a holder again if its grantor returns, and need not have one otherwise", () => {
  const model = { ...leaseModel, claims: [oneLeadsAgainAndAgain()] } as unknown as typeof leaseModel;
  const scenario = { ...calmScenario, crashes: 1, restarts: 1, crashing: [1] };
  const verdict = (fairness: { returns?: "weak" }): unknown =>
    explore(model, scenario, { fairness }).verdicts[0]?.verdict;
  expect(verdict({})).toBe("violated");
  expect(verdict({ returns: "weak" })).toBe("holds");
});
