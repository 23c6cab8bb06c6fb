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
import type { Exploration, Verdict } from "../explore/result.ts";
import { circumstances, type Scenario } from "../semantics/scenario.ts";
import type { Progress } from "../state-space/limits.ts";
import { addRefutations, type Decision, isOpenClaim, listRefutations } from "./decision.ts";
import { isFinished } from "./judge.ts";
import { withOnly } from "./search.ts";

type Store = Pick<Model, "store">;

/** How the promised parts are decided. */
export interface PromiseSearch {
  /** What replaces the fairness of the claims; nothing by default. */
  readonly fairness?: Partial<Fairness>;
  /** Decides all claims of a model with this fairness. */
  decide(model: Model, scenario: Scenario, fairness: Partial<Fairness>): Generator<Progress, Decision>;
  /**
   * Whether the verdict on the whole scenario stays, given the one on the promised parts. A broken promise always
   * replaces it. By default, every other verdict does too.
   */
  readonly keepsWhole?: (promised: Verdict) => boolean;
}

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
export function* decidePromises(model: Model, whole: Decision, search: PromiseSearch): Generator<Progress, Decision> {
  const { fairness = {}, keepsWhole = () => false } = search;
  const partly = model.claims.filter((claim) => isPartlyPromised(claim, whole.scenario, model, fairness));
  if (partly.length === 0) return whole;

  const isPartly = ({ claim }: Verdict): boolean => partly.some(({ name }) => name === claim);
  const mark = (one: Verdict): Verdict => (isPartly(one) ? { ...one, claimed: isSettled(one, model) } : one);
  let decision = mapVerdicts(whole, (verdicts) => verdicts.map(mark));
  const open = partly.filter(({ name }) => findVerdict(decision, name)?.claimed === false);
  if (open.length === 0 || whole.stopped === "interrupted") return decision;

  const parts: Decision[] = [];
  for (const [scenario, returning] of listParts(whole.scenario, model)) {
    const part = yield* search.decide(withOnly(model, open), scenario, { ...fairness, ...returning });
    parts.push(mapVerdicts(part, (verdicts) => verdicts.map((one) => ({ ...one, claimed: true }))));
  }
  for (const { name } of open) {
    const worst = parts.toSorted((a, b) => rate(findVerdict(b, name)!) - rate(findVerdict(a, name)!))[0]!;
    const promised = parts.length === 1 ? findVerdict(worst, name)! : dropTicks(findVerdict(worst, name)!);
    if (promised.verdict === "violated" || !keepsWhole(promised)) decision = takeVerdict(decision, worst, promised);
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

/** The worse a verdict, the higher its number. */
function rate(one: Verdict): number {
  if (one.verdict === "violated") return 4;
  if (isOpenClaim(one)) return 3;
  return one.verdict === "holds" ? Number(one.liveness?.almostSurely === true) : 2;
}

/** How soon a claim becomes true in one part says nothing about the other part. */
function dropTicks(one: Verdict): Verdict {
  if (one.liveness === undefined) return one;
  return { ...one, liveness: { ...one.liveness, staysAfter: null } };
}

function findVerdict({ verdicts }: Exploration, name: string): Verdict | undefined {
  return verdicts.find(({ claim }) => claim === name);
}

/** A decision with one verdict of a part. If the search of that part has not finished, neither has the decision. */
function takeVerdict(decision: Decision, part: Decision, taken: Verdict): Decision {
  const isOther = ({ claim }: Verdict): boolean => claim !== taken.claim;
  const verdicts = decision.verdicts.map((one) => (isOther(one) ? one : taken));
  const replaced = { ...mapVerdicts(decision, (some) => some.filter(isOther)), verdicts };
  if (taken.verdict === "violated") return addRefutations(replaced, listRefutations(part, [taken.claim]));
  if (taken.verdict === "holds" || isFinished(part) || !isFinished(decision)) return replaced;
  const { stopped, covered, growth } = part;
  return { ...replaced, stopped, ...(covered && { covered }), ...(growth && { growth }) };
}

/** Changes the verdicts of a decision and of its further searches. A refutation without a verdict is dropped. */
function mapVerdicts(decision: Decision, change: (verdicts: readonly Verdict[]) => readonly Verdict[]): Decision {
  const apply = <T extends Exploration>(search: T): T => ({ ...search, verdicts: change(search.verdicts) });
  if (decision.trial === undefined) return apply(decision);
  const { inAllEpochs, raised, refutations } = decision.trial;
  const trial = {
    ...decision.trial,
    ...(inAllEpochs && { inAllEpochs: apply(inAllEpochs) }),
    ...(raised && { raised: apply(raised) }),
    refutations: refutations.map(apply).filter(({ verdicts }) => verdicts.length > 0),
  };
  return { ...apply(decision), trial };
}
