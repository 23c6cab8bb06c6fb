/**
 * Liveness claims in a scenario that lets the store stop for good, although their premises do not.
 *
 * @remarks
 * Such a claim is promised for only some runs of the scenario. A counterexample in which the store stays down breaks no
 * promise, but it can hide one that does. So the claim is decided again in the *promised parts* of the scenario: only
 * the clients crash, or the store crashes and must restart.
 *
 * For example, a lease claims `oneLeadsForGood([calm, leaderCrash])`, and any one process may crash. The shortest
 * counterexample stops the store. The second search crashes only clients, and finds that the lease never expires.
 */

import { type Claim, isClaimed, isLiveness } from "../../../spec/claim.ts";
import type { Fairness } from "../../../spec/fairness.ts";
import type { Model } from "../../../spec/model.ts";
import type { Verdict } from "../explore/result.ts";
import { circumstances, type Scenario } from "../semantics/scenario.ts";
import type { Progress } from "../state-space/limits.ts";
import { type Decision, isOpenClaim, replaceResults } from "./decision.ts";
import type { ClaimResult } from "./evidence.ts";
import type { DecideOptions } from "./options.ts";
import { findResult, isLacking, joinResults, type Part, selectPart, sortParts, takeResult } from "./parts.ts";
import { withOnly } from "./search.ts";

type Store = Pick<Model, "store">;

/** Decides all claims of a model in a promised part, with this fairness. */
type DecidePart = (model: Model, scenario: Scenario, fairness: Partial<Fairness>) => Generator<Progress, Decision>;

/** The scenario in which only the clients of a store crash; `undefined` unless the store and a client may both crash. */
export function spareStore(scenario: Scenario, model: Store): Scenario | undefined {
  if (!mayStoreCrash(scenario, model)) return undefined;
  const { crashing = Array.from({ length: scenario.nodes }, (_, i) => i + 1) } = scenario;
  const clients = crashing.filter((process) => process !== model.store);
  return clients.length === 0 ? undefined : { ...scenario, crashing: clients };
}

/** Whether a claim is promised in a scenario, except for the runs in which the store stops for good. */
export function isPartlyPromised(
  claim: Claim,
  scenario: Scenario,
  model: Store,
  fairness: Partial<Fairness> = {},
): boolean {
  if (!isLiveness(claim) || !mayStoreCrash(scenario, model)) return false;
  const { returns = "none" } = { ...claim.fairness, ...fairness };
  if (returns !== "none" && scenario.restarts > 0) return false;
  const isPromisedIn = (part: Scenario): boolean => isClaimed(claim, circumstances(part, model));
  if (isPromisedIn({ ...scenario, crashing: [model.store!], restarts: 0, amnesia: 0 })) return false;
  const promised = mayReturn(scenario) ? scenario : spareStore(scenario, model);
  return promised !== undefined && isPromisedIn(promised);
}

/** A decision in which each partly promised claim counts for exactly its promised runs. Yields progress. */
export function* decidePromises(
  model: Model,
  whole: Decision,
  { fairness = {}, prefersPromised = (isPass) => !isPass }: DecideOptions,
  decidePart: DecidePart,
): Generator<Progress, Decision> {
  if (prefersPromised === null) return whole;
  const partly = model.claims.filter((claim) => isPartlyPromised(claim, whole.scenario, model, fairness));
  const marked = partly
    .flatMap(({ name }) => findResult(whole, name) ?? [])
    .map((one) => ({ ...one, claimed: isSettled(one, model) }));
  let decision = replaceResults(whole, marked);
  const open = partly.filter(({ name }) => findResult(decision, name)?.claimed === false);
  if (open.length === 0 || whole.stopped === "interrupted") return decision;

  const parts: Decision[] = [];
  for (const [scenario, returning] of listParts(whole.scenario, model))
    parts.push(yield* decidePart(withOnly(model, open), scenario, { ...fairness, ...returning }));
  for (const { name } of open) {
    const [worst, ...others] = sortParts(parts.map((part) => selectPart(part, name)));
    const promised = others.reduce(joinParts, worst.verdicts[0]);
    const isPass = promised.verdict === "holds" && !isLacking(worst);
    if (promised.verdict === "violated" || prefersPromised(isPass)) decision = takeResult(decision, worst, promised);
  }
  return parts.some(({ stopped }) => stopped === "interrupted") ? { ...decision, stopped: "interrupted" } : decision;
}

function mayStoreCrash({ crashes, crashing }: Scenario, { store }: Store): boolean {
  return store !== undefined && crashes > 0 && (crashing?.includes(store) ?? true);
}

function mayReturn({ restarts, amnesia }: Scenario): boolean {
  return restarts + amnesia > 0;
}

/** Each promised part with its further fairness. That can require only a restart with the disk, also under amnesia. */
function listParts(scenario: Scenario, model: Store): readonly (readonly [Scenario, Partial<Fairness>])[] {
  const ofClients = spareStore(scenario, model);
  const ofStore = { ...scenario, crashing: [model.store!], restarts: Math.max(1, scenario.restarts) };
  return [
    ...(ofClients === undefined ? [] : [[ofClients, {}] as const]),
    ...(mayReturn(scenario) ? [[ofStore, { returns: "weak" }] as const] : []),
  ];
}

/** Whether a verdict on the whole scenario is also that on its promised parts. */
function isSettled(one: Verdict, { store }: Store): boolean {
  if (one.verdict !== "violated") return !isOpenClaim(one);
  if (one.trace === undefined) return false;
  const processes = one.trace.steps.at(-1)?.after.processes ?? [];
  return !processes.some(({ process, status }) => process === store && status === "down");
}

/** How soon a claim becomes true in one part says nothing about the other, which has other faults. */
function joinParts(worse: ClaimResult, other: Part): ClaimResult {
  if (!worse.verdict.startsWith("holds")) return worse;
  const [result] = other.verdicts;
  const joined = joinResults(worse, result);
  return {
    ...joined,
    ...(joined.liveness && { liveness: { ...joined.liveness, staysAfter: null } }),
    evidence: { ...joined.evidence, otherPart: result.evidence.scenario },
  };
}
