// @module-tag long
/** No exhibit of the museum gets a yes for the claim that it breaks. */
import { expect, test } from "vitest";
import type { Claim } from "../../../../spec/claim.ts";
import type { Model } from "../../../../spec/model.ts";
import { type Exhibit, exhibits, findClaim, modelFrom, modelOf, sourcesOf } from "../../../museum/index.ts";
import { suitsAllEpochs } from "../../all-epochs/index.ts";
import type { Outcome } from "../../all-epochs/search.ts";
import { listYeses, searchGraph } from "./graph.ts";
import { marks } from "./toys.ts";

/** An exhibit has the declarations of its original. If these lack a width, it gets 2, which the search then tests. */
function declare(model: Model): Model {
  return model.epochs === undefined ? model : { ...model, epochs: { saturation: 2, ...model.epochs } };
}

const suited = exhibits.filter(({ place, scenario }) => suitsAllEpochs(declare(modelOf(place)), scenario));

/** The exhibits whose corrected protocol has a small graph. Most others have no time, so messages pile up without end. */
const withSmallGraph: readonly string[] = [
  "forgetful-follower",
  "shorter-log-elected",
  "longer-log-elected",
  "lease-kept-in-a-transfer",
  "learner-told-to-lead",
  "deaf-leader",
  "expiry-by-another-clock",
  "equal-identity-not-marked",
];

async function ask(exhibit: Exhibit, version: "buggy" | "mended"): Promise<Outcome> {
  const model = declare(await modelFrom(sourcesOf(exhibit)[version], exhibit));
  // Without marks, a claim that reads an epoch would be refused before the bug matters.
  const claim: Claim = { ...marks, ...findClaim(model, exhibit.claim) };
  const maxStates = exhibit.scenario.timing === "timely" ? 300_000 : 2_000;
  return searchGraph({ ...model, claims: [claim] }, exhibit.scenario, maxStates);
}

test.each(suited.map((exhibit) => [exhibit.name, exhibit] as const))("%s gets no yes", async (_name, exhibit) => {
  const outcome = await ask(exhibit, "buggy");
  expect(listYeses(outcome)).toEqual([]);
  // With time, the graph gets as far as the bug.
  if (exhibit.scenario.timing === "timely") expect(outcome).toBe("no yes");
});

test.each(withSmallGraph)("%s gets a yes without its bug", async (name) => {
  const exhibit = suited.find((one) => one.name === name)!;
  expect(listYeses(await ask(exhibit, "mended"))).toEqual([exhibit.claim]);
});
