/** Random claims about infinite runs of random protocols, with random fairness. */
import fc from "fast-check";
import {
  alwaysEventually,
  eventually,
  eventuallyAlways,
  type LivenessClaim,
  leadsTo,
  livenessKinds,
  recoverable,
} from "../../../../spec/claim.ts";
import type { Fairness, Obligation } from "../../../../spec/fairness.ts";
import type { World } from "../../../../spec/world.ts";
import type { RandomVocabulary as V } from "./random-claim.ts";
import { arbitrarySubject, histories, type Memory, saysOfWorld } from "./random-claim.ts";

const arbitraryObligation = fc.constantFrom<Obligation>("none", "weak", "weak", "strong");

/** Random fairness without returns. */
const arbitraryWithoutReturns = fc.record({
  deliveries: arbitraryObligation,
  timers: arbitraryObligation,
  starts: arbitraryObligation,
  processes: fc.constantFrom<Obligation>("none", "none", "weak", "strong"),
  time: arbitraryObligation,
  healing: arbitraryObligation,
  durations: fc.constantFrom("random" as const, "none" as const),
});

/**
 * Random fairness. Whether crashed processes return depends on other random values, because an additional one
 * would change the claims of every seed.
 */
export const arbitraryFairness: fc.Arbitrary<Fairness> = arbitraryWithoutReturns.map((fairness) =>
  fairness.processes === "strong" ? { ...fairness, returns: fairness.healing } : fairness,
);

const arbitraryTable = fc.record({
  kind: fc.constantFrom(...livenessKinds),
  good: arbitrarySubject,
  isNot: fc.boolean(),
  calls: arbitrarySubject,
  fairness: arbitraryFairness,
});

type LivenessTable = typeof arbitraryTable extends fc.Arbitrary<infer T> ? T : never;

/** Some random claims with different names. */
export const arbitraryLivenessClaims: fc.Arbitrary<readonly LivenessClaim<V>[]> = fc
  .array(arbitraryTable, { minLength: 1, maxLength: 4 })
  .map((tables) => tables.map(claimOf));

const builders = { eventually, alwaysEventually, eventuallyAlways } as const;

function claimOf({ kind, good, isNot, calls, fairness }: LivenessTable, index: number): LivenessClaim<V> {
  const name = `${index}: ${kind} ${isNot ? "not " : ""}${JSON.stringify(good)}`;
  const isGood = (world: World<V, Memory>): boolean => saysOfWorld(good, world) !== isNot;
  const history = histories[good.history];
  if (kind === "recoverable") return recoverable<V, Memory>(name, isGood, { history });
  if (kind === "leadsTo") {
    const isCalled = (world: World<V, Memory>): boolean => saysOfWorld({ ...calls, history: good.history }, world);
    return leadsTo<V, Memory>(name, isCalled, isGood, { history, fairness });
  }
  return builders[kind]<V, Memory>(name, isGood, { history, fairness });
}
