import { expect, test } from "vitest";
import { type Claim, everyStep, isClaimed, sometimes } from "../../spec/claim.ts";
import { atMostOneLeads } from "../../spec/claims/election.ts";
import { oneLeadsForGood } from "../../spec/claims/recovery.ts";
import { crashAndReturn, everythingBut, leaderCrash, storeCrash } from "../../spec/crisis.ts";
import { calmScenario, circumstances } from "../checker/index.ts";

const victims = { store: { crashing: [1] }, client: { crashing: [2, 3] }, any: {} };

/** The crashes for which a claim is made. */
function listCovered(claim: Claim, model: { readonly store?: number } = { store: 1 }): string {
  const covered = Object.entries(victims).filter(([, who]) =>
    isClaimed(claim, circumstances({ ...calmScenario, crashes: 1, ...who }, model)),
  );
  return covered.map(([name]) => name).join(", ");
}

test.each([
  ["liveness under a leader crash", oneLeadsForGood([leaderCrash]), "client"],
  ["liveness under crash and return", oneLeadsForGood([crashAndReturn]), "client"],
  ["liveness under both crashes", oneLeadsForGood([leaderCrash, storeCrash]), "store, client, any"],
  ["liveness under everything", oneLeadsForGood(everythingBut("partition")), "store, client, any"],
  ["safety under a leader crash", atMostOneLeads([leaderCrash]), "store, client, any"],
  [
    "a claim about steps under a leader crash",
    everyStep("any", () => true, { under: [leaderCrash] }),
    "store, client, any",
  ],
  ["safety under a crash of the store", atMostOneLeads([storeCrash]), "store, any"],
  ["safety under crash and return", atMostOneLeads([crashAndReturn]), "store, client, any"],
  ["an example under a leader crash", sometimes("seen", () => true, { under: [leaderCrash] }), "client, any"],
])("With a store, %s counts for the right crashes", (_, claim, covered) => {
  expect(listCovered(claim)).toBe(covered);
});

test("Without a store, every crash is a leader crash", () => {
  expect(listCovered(oneLeadsForGood([leaderCrash]), {})).toBe("store, client, any");
});
