/**
 * Random runs with random faults on clusters that are too large to explore exhaustively. A run without a violation
 * proves nothing, but thousands of them are evidence. Each run has one of four kinds of ids.
 */

import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { countRuns } from "../../.config/runs.ts";
import { registry } from "../../model/catalogue/registry.ts";
import { canonical } from "../../model/checker/index.ts";
import { arbitraryRuns, checkRuns } from "../../model/testing/index.ts";
import { type Claim, isClaimed, isLiveness } from "../../spec/claim.ts";
import { somebodyLeads } from "../../spec/claims/election.ts";
import type { Event } from "../../spec/event.ts";
import type { Model } from "../../spec/model.ts";
import type { Cluster } from "../../spec/vocabulary.ts";
import { withAnyIds } from "./test/hosted.ts";
import { listEvents, listStates } from "./test/reached.ts";

const runs = Math.ceil(countRuns(400) / 8);
const { seed = 1 } = fc.readConfigureGlobal();

/** The processes and steps of an election that takes more than 600 steps. Two of them would take minutes with 100. */
const elections: Readonly<Record<string, readonly [nodes: number, steps: number]>> = {
  lelann: [100, 10_000],
  "chang-roberts": [100, 6_000],
  "hirschberg-sinclair": [100, 2_000],
  "itai-rodeh": [100, 24_000],
  "garcia-molina": [100, 12_000],
  stoller: [100, 12_000],
  "raft-production": [100, 3_000],
  "omni-paxos": [30, 4_000],
  zookeeper: [30, 6_000],
};

const isAlwaysMade = (claim: Claim): boolean =>
  claim.needs === undefined && !isLiveness(claim) && isClaimed(claim, { hazards: [], times: 0 });

describe.each(Object.entries(registry))("%s", (name, { model }) => {
  const hosted = withAnyIds(model, seed);

  test("keeps its claims in random runs of 4 to 9 processes with random faults", { tags: "random" }, () => {
    expect(checkRuns(hosted, { nodes: [4, 9], runs, steps: 300, seed }).tested).not.toEqual([]);
  });

  test("keeps them with 10 to 100 processes and random faults", { tags: ["random", "long"] }, () => {
    checkRuns(hosted, { nodes: [10, 100], runs: Math.ceil(runs / 50), steps: 500, seed: seed + 1 });
  });

  // A short run of many processes may elect nobody, and then tests no claim about leaders.
  const [nodes, steps] = elections[name] ?? [100, 600];
  test(`keeps them in an election of ${nodes} processes`, { tags: "long" }, () => {
    const { tested } = checkRuns(model, { nodes, faults: {}, runs: 1, steps });
    const aboutLeaders = model.claims.filter(({ witness }) => witness?.name === somebodyLeads.name);
    expect(tested).toContain(somebodyLeads.name);
    expect(tested).toEqual(expect.arrayContaining(aboutLeaders.filter(isAlwaysMade).map((claim) => claim.name)));
  });

  test("handles every event in every local state that was reached, gives the same answer twice, and changes no input", {
    tags: ["random", "long"],
  }, () => {
    fc.assert(
      fc.property(arbitraryRuns(hosted, { nodes: [4, 9], steps: 120 }), ({ trace }) => {
        const findEvents = listEvents(model, trace);
        for (const { cluster, state } of listStates(trace)) {
          for (const event of findEvents(cluster)) expectAnswer(model, cluster, state, event);
        }
      }),
      { numRuns: Math.ceil(runs / 10) },
    );
  });
});

/** The inputs are frozen. `expect` is called only for a wrong answer, since it takes longer than the step. */
function expectAnswer({ protocol }: Model, cluster: Cluster, state: unknown, event: Event): void {
  const [next, ...effects] = protocol.step(cluster, state, event);
  const wrong = [
    canonical([next, ...effects]) !== canonical(protocol.step(cluster, state, event)) && "the second answer differs",
    effects.some((effect) =>
      effect.type === "send" ? !cluster.processes.includes(effect.to) : !(effect.timer in protocol.timers(cluster)),
    ) && "an effect names an unknown process or timer",
    effects.length === 0 && next !== state && canonical(next) === canonical(state) && "an equal state is a new object",
  ].filter((reason) => reason !== false);
  if (wrong.length > 0) expect(wrong, canonical([cluster, state, event])).toEqual([]);
}
