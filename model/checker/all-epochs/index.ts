/**
 * The search in all epochs: one finite graph that has every run of a protocol whose epochs grow without end.
 *
 * It only ever says yes. The graph also has runs that the protocol lacks, so a bad state in it proves nothing. A claim
 * that gets no yes here is left to the other searches.
 *
 * | file | job |
 * |---|---|
 * | `search.ts` | one search, for a fixed list of claims |
 * | `reduced-space.ts` | merged gaps, pinned epochs and symmetry, with their tests |
 * | `answers.ts` | claims about states and steps, under all names of processes |
 * | `infinite-runs.ts`, `durations.ts` | lazy timers, fairness, and the second graph |
 * | `latest-leaders.ts` | stand-ins for the claims that remember every leader |
 * | `lengths.ts` | lists that keep getting longer |
 * | `tracker.ts` | what takes the place of a declaration of epochs |
 * | `declare.ts` | the same for the searches that find loops |
 * | `one-term.ts` | the way to the other search for all terms, which needs no timing |
 *
 * This file chooses the claims that fit. If one fails a test, the search begins again without it. If the declared
 * symmetry fails its test, the search begins again without symmetry. If the declaration of epochs fails, or the protocol
 * throws, there is no answer: the state in which it throws may not be a real one. With a tracker, the search also begins
 * again whenever that has learned more about the epochs or the names.
 *
 * A model's own history variables can multiply the states. So if the graph for all claims is large, the other claims get
 * a graph without these variables first.
 *
 * **Example.** Under a restart, Raft is asked for "one leader per epoch" and "one vote per term". The first gets its
 * stand-in. The history variable of the second soon has four terms, so the search begins again without it, and says yes
 * to the first.
 */
import { type Claim, isLiveness } from "../../../spec/claim.ts";
import { identify } from "../../../spec/copies.ts";
import type { Model } from "../../../spec/model.ts";
import { copyWith } from "../../../spec/plain-state.ts";
import { mostGraphStates } from "../liveness/state-graph.ts";
import { asymmetryOf } from "../reduction/symmetry/asymmetry.ts";
import { configurationsOf } from "../semantics/check-model.ts";
import { findForeign } from "../semantics/foreign.ts";
import type { Scenario } from "../semantics/scenario.ts";
import { addToTally } from "../semantics/tally.ts";
import { maxClaims, withPredicates } from "../state-space/claims.ts";
import type { Progress } from "../state-space/limits.ts";
import { ClaimRefusal, InputError } from "../util/errors.ts";
import { isCommon } from "./common-claims.ts";
import { suitsFairness } from "./infinite-runs.ts";
import { findStandIn } from "./latest-leaders.ts";
import { type Findings, type Outcome, type SearchOptions, searchOnce } from "./search.ts";
import { findTracker, type Setting, type Tracking } from "./tracker.ts";

export { readsNoEpoch } from "./common-claims.ts";
export { withTrackedEpochs } from "./declare.ts";
export { mostListEntries } from "./lengths.ts";
export {
  findOneTerm,
  keepsDisks,
  type OneTermAnswer,
  type OneTermYes,
  withOneTerm,
} from "./one-term.ts";
export { type Examination, type Setting, type Tracker, withTracker } from "./tracker.ts";
export { type Findings, findTracker, type Tracking };

/** Whether a model declares what the search needs or has a tracker, and the scenario can have a finite graph. */
export function suitsAllEpochs(model: Model, { nodes, network }: Scenario): boolean {
  const { epochs, protocol } = model;
  // This network keeps every message.
  if (findForeign(protocol) !== undefined || network === "duplicating") return false;
  // A narrower gap would change the place of an epoch within its period.
  return isTracked(model) || (epochs?.saturation !== undefined && (epochs.period?.(nodes) ?? 1) === 1);
}

/** Whether a tracker is to find the epochs of a model. A declaration has precedence. */
export function isTracked(model: Model): boolean {
  return model.epochs === undefined && findTracker(model) !== undefined;
}

/**
 * Searches for the claims that fit. Yields progress.
 *
 * @param model - one that was checked, and for which {@link suitsAllEpochs} is true
 * @param scenario - its bounds are left out
 * @param claims - each with the fairness that applies in the scenario. Their witnesses are not searched for
 */
export function* searchAllEpochs(
  model: Model,
  scenario: Scenario,
  claims: readonly Claim[],
  options: SearchOptions,
): Generator<Progress, Outcome> {
  const configurations = configurationsOf(model, scenario.nodes, options.parameters);
  const setting = { model, scenario: { ...scenario, bounds: {} }, parameters: options.parameters, configurations };
  const tracking = isTracked(model) ? beginTracking(setting, options) : undefined;
  if (tracking === null) return "no yes";
  const subject = { ...setting, model: tracking?.model ?? model };
  const adapt = (claim: Claim): Claim => tracking?.adapt(claim) ?? claim;
  const left = new Set(claims.filter((claim) => fits(adapt(claim))));
  const onRefusal: SearchOptions["onRefusal"] = (error, refused) => {
    for (const claim of refused) left.delete(claim);
    options.onRefusal?.(error, refused);
  };
  const search = (some: readonly Claim[]): Generator<Progress, Outcome> =>
    searchAgainAndAgain(subject, prepare(some, adapt), { ...options, onRefusal }, tracking);

  const together = yield* search([...left]);
  if (together !== "too large" || !areMixed([...left], scenario)) return together;
  const remembering = [...left].filter((claim) => hasOwnHistory(claim, scenario.nodes));
  const plain = [...left].filter((claim) => !remembering.includes(claim));
  const first = yield* search(plain);
  if (first === "too large") return first;
  const second = yield* search(remembering);
  if (typeof second === "string") return first;
  return first === "no yes" ? second : { ...first, kept: new Map([...first.kept, ...second.kept]) };
}

/**
 * The states within which the model's own history variables share a graph with all other claims: a tenth of the limit.
 * But a small graph is not divided. Its time goes into new calls, and each part would make and test them again.
 */
function limitTogether({ maxStates = mostGraphStates }: SearchOptions): number {
  const statesOfASmallGraph = Math.min(maxStates, 50_000);
  return Math.max(statesOfASmallGraph, Math.ceil(maxStates / 10));
}

/** Whether some claims have a history variable of their own, and others do not. */
function areMixed(claims: readonly Claim[], { nodes }: Scenario): boolean {
  const remembering = claims.filter((claim) => hasOwnHistory(claim, nodes));
  return remembering.length > 0 && remembering.length < claims.length;
}

/** Whether a claim has a history variable other than those of the claims that apply to every protocol. */
export function hasOwnHistory(claim: Claim, nodes: number): boolean {
  return claim.history !== undefined && !isCommon(findStandIn(claim), nodes);
}

/** `null` if the model has no epochs, or if the tracker gives up at once. */
function beginTracking(setting: Setting, { onRefusal, isGrowing = false }: SearchOptions): Tracking | null {
  try {
    return findTracker(setting.model)!.begin(setting, isGrowing);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    onRefusal?.(error, []);
    return null;
  }
}

/**
 * Searches until no claim and no symmetry is left that fails its test. Yields progress.
 *
 * @param originals - the result of {@link prepare}
 */
function* searchAgainAndAgain(
  subject: Setting,
  originals: Map<Claim, Claim>,
  options: SearchOptions,
  tracking: Tracking | undefined,
): Generator<Progress, Outcome> {
  let hasSymmetry = asymmetryOf(subject.model, subject.scenario) === null;
  while (originals.size > 0) {
    const claims = [...originals.keys()];
    const isSymmetric = hasSymmetry && claims.every(canBeRenamed);
    const isMixed = areMixed([...originals.values()], subject.scenario);
    const limits = isMixed ? { ...options, maxStates: limitTogether(options) } : options;
    try {
      const tracked = tracking && { tracked: { tracking, ...tracking.settle(claims) } };
      const found = yield* searchOnce({ ...subject, isSymmetric, ...tracked }, claims, limits);
      if (typeof found === "string") return found;
      addToTally(subject.model, 0, found.kept.size > 0);
      return { ...found, kept: new Map([...found.kept].map(([claim, about]) => [originals.get(claim)!, about])) };
    } catch (thrown) {
      if (!(thrown instanceof InputError)) throw thrown;
      const error = tracking?.reconsider(thrown) ?? thrown;
      if (error.code === "tracker-learned") continue;
      const refused = listRefused(error, claims);
      options.onRefusal?.(
        error,
        refused.map((claim) => originals.get(claim)!),
      );
      for (const claim of refused) originals.delete(claim);
      if (refused.length > 0) continue;
      if (!isSymmetric || !error.code.startsWith("symmetry")) break;
      hasSymmetry = false;
    }
  }
  return "no yes";
}

function fits(claim: Claim): boolean {
  if (isLiveness(claim) && !suitsFairness(claim.fairness)) return false;
  return claim.history === undefined || claim.history.shift !== undefined;
}

/** A history variable without `rename` may hold names of processes, so its graph has no symmetry. */
function canBeRenamed({ history }: Claim): boolean {
  return history === undefined || history.rename !== undefined;
}

/**
 * The claims of the graph, each with the one that it stands for. They may come from several models, so each claim and
 * each history variable gets a name of its own.
 */
function prepare(claims: readonly Claim[], adapt: (claim: Claim) => Claim): Map<Claim, Claim> {
  const originals = new Map<Claim, Claim>();
  const histories = new Map<object, NonNullable<Claim["history"]>>();
  for (const [i, original] of claims.entries()) {
    const claim = adapt(findStandIn(original));
    if (withPredicates([...originals.keys(), claim]).length > maxClaims) break;
    const given = claim.history;
    if (given !== undefined && !histories.has(identify(given))) {
      const isTaken = [...histories.values()].some(({ name }) => name === given.name);
      histories.set(identify(given), isTaken ? copyWith(given, { name: `${given.name} ${i}` }) : given);
    }
    const history = given && histories.get(identify(given));
    originals.set(copyWith(claim, { name: `${claim.name} ${i}`, history, witness: undefined }), original);
  }
  return originals;
}

/** The claims that an error is about. If a history variable has failed, these are all that have it. */
function listRefused(error: InputError, claims: readonly Claim[]): readonly Claim[] {
  if (!(error instanceof ClaimRefusal)) return [];
  const named = claims.find((claim) => withPredicates([claim]).some(({ name }) => name === error.claim));
  const isAboutHistory = error.code.endsWith("-history");
  return claims.filter((claim) => claim === named || (isAboutHistory && claim.history === named?.history));
}
