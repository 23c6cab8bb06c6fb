/** The entries of the catalogue about Raft's log do reach the situations that they are about. */

import { expect, test } from "vitest";
import type { RaftLog } from "../../../spec/algorithms/raft-log/vocabulary.ts";
import { type Claim, sometimes } from "../../../spec/claim.ts";
import { explore } from "../../checker/index.ts";
import { catalogue } from "../index.ts";

test("section 7: a lagging process gets a snapshot of its leader's compacted log, and installs it", () => {
  const { model, scenario } = catalogue.find(({ id }) => id === "raft-log, a lagging process")!;
  const taken = sometimes<RaftLog>("a snapshot was sent and taken", ({ processes }) => {
    const compacted = processes.filter(({ state }) => state?.log.snapshot.lastIncludedIndex === 1);
    return compacted.length > 1;
  });
  const { verdicts } = explore({ ...model, claims: [taken as unknown as Claim] }, scenario);
  // One request compacts one log, so a second log that starts with a snapshot got it from the first.
  expect(scenario.requests).toBe(1);
  expect(verdicts[0]).toMatchObject({ verdict: "holds" });
});
