// @module-tag long
/** How long the versions of a store must stay unique for the lease over a record. */
import { expect, test } from "vitest";
import { recordLeaseModel } from "../../../impl/algorithms/record-lease/model.ts";
import { calmScenario, type Exploration, explore } from "../../checker/index.ts";

/**
 * A partition of any length. Candidates trust a record for `memory` ticks, and versions repeat after
 * `versions` writes.
 */
function withMemory(memory: number, versions: number): Exploration["verdicts"] {
  const { protocol, claims } = recordLeaseModel;
  const model = {
    ...recordLeaseModel,
    protocol: { ...protocol, timers: (cluster: never) => ({ ...protocol.timers(cluster), memory }) },
    claims: claims.filter(({ name }) => name === "at most one leads"),
    parameters: { versions },
  };
  return explore(model, { ...calmScenario, partitions: 1 }, { relativeEpochs: true }).verdicts;
}

test.each([4, 12])(
  "a candidate may trust a record for %i ticks after a lease without an answer, as long as its version is not repeated",
  (memory) => {
    expect(withMemory(memory, memory + 8)[0]).toMatchObject({ claim: "at most one leads", verdict: "holds" });
    expect(withMemory(memory, memory + 6)[0]).toMatchObject({ claim: "at most one leads", verdict: "violated" });
  },
);
