// @module-tag long
/** The searches under a crash with a partition. The hunt would hide their faults, so it is turned off. */
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Budget } from "../checker/decide/budget.ts";
import { finish } from "../checker/explore/explore.ts";
import { judge } from "../checker/index.ts";
import { withoutHunt } from "../checker/test/decide/quick.ts";
import { loadModel } from "../cli/load/load.ts";
import { decidingPromises } from "./decide.ts";
import type { PromiseDecision } from "./summary.ts";

async function decide(file: string, budget: Partial<Budget> = {}): Promise<PromiseDecision> {
  const { model } = await loadModel(file, join(import.meta.dirname, "../bench/checker/undeclared"), true);
  const setting = { model, isOwn: true, parameters: null, bounds: {}, nodes: 3 };
  return finish(decidingPromises(setting, { testsBounds: true, budget: { ...withoutHunt, ...budget } }));
}

test("The short search finds the two leaders of a lease that a restart forgets", async () => {
  const result = await decide("./lease-with-bug.ts");
  expect(judge(result).outcome).toBe("failed");
  expect(result.scenario).toMatchObject({ restarts: 1, partitions: 1 });
});

test("If it does not get that far, the claim stays open", async () => {
  const result = await decide("./lease-with-bug.ts", { plain: 1 });
  expect(judge(result).outcome).toBe("open");
  const open = result.promises.filter(({ verdict }) => verdict !== "holds");
  expect(open).toMatchObject([{ claim: "at most one leads", crisis: "crash and partition", verdict: "undecided" }]);
});

test("The correct lease passes with the same shares", async () => {
  expect(judge(await decide("./lease.ts", { plain: 1 })).outcome).toBe("passed");
});

test("A correct lease stays open if its searches under two faults do not end", async () => {
  const { promises } = await decide("./lease.ts", { plain: 1, graph: 60_000, whole: 1, further: 1, patience: 0 });
  const first = promises.find(({ claim, verdict }) => claim === "at most one leads" && verdict !== "holds");
  expect(first).toMatchObject({ crisis: "crash and partition", verdict: "undecided" });
});
