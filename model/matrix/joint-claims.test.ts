import { expect, test } from "vitest";
import { always, type Claim } from "../../spec/claim.ts";
import { atMostOneLeads, oneLeaderPerEpoch } from "../../spec/claims/election.ts";
import { oneLeadsForGood } from "../../spec/claims/recovery.ts";
import { changed, type Entry } from "../catalogue/entry.ts";
import { registry } from "../catalogue/registry.ts";
import { type Decision, decide, judge } from "../checker/index.ts";
import { entriesFor } from "./any-protocol.ts";
import { joinClaims, takePart } from "./joint-claims.ts";

function createEntry(claims: readonly Claim[], crisis = "calm"): Entry {
  const model = changed(registry["raft"]!.model, { claims });
  return entriesFor({
    name: "mine",
    model,
    nodes: 2,
    bounds: { term: 2 },
    parameters: model.parameters,
    crises: [crisis],
  })[0]!;
}

function summarize(decision: Decision): unknown {
  return [judge(decision).outcome, decision.verdicts.map(({ trace: _, ...verdict }) => verdict)];
}

test.each(["calm", "amnesia", "partition"])(
  "under %s, each part has the verdicts of its own search",
  { tags: ["long", "gate"] },
  (crisis) => {
    const nobodyLeads = always("nobody leads", ({ processes }) => processes.every((one) => !one.leadership.leader));
    const { model, own, scenario } = createEntry([oneLeaderPerEpoch(), atMostOneLeads(), nobodyLeads], crisis);
    const options = { triesRequests: false };
    const both = decide(joinClaims(model, own!)!, scenario, options);
    for (const part of [model, own!])
      expect(summarize(takePart(both, part))).toEqual(summarize(decide(part, scenario, options)));
  },
);

test("claims stay apart if they mean something else by a name, or need more states or a graph", () => {
  const history = { name: "steps", words: "a count", initial: 0, next: (count: unknown) => Number(count) + 1 };
  const namesake = { ...atMostOneLeads(), holds: () => true };
  for (const claim of [namesake, always("counted", () => true, { history }), oneLeadsForGood()]) {
    const { model, own } = createEntry([claim]);
    expect(joinClaims(model, own!), claim.name).toBeNull();
  }
});
