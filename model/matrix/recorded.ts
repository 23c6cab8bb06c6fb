/**
 * Decides a built-in cell without requests, as its page does: the pipeline takes only the searches that were fitted to it.
 * `earned.test.ts` has a second opinion on what then holds within bounds.
 */
import type { Claim } from "../../spec/claim.ts";
import { changed, type Entry } from "../catalogue/entry.ts";
import { exploringOnFifo, optionsOf } from "../catalogue/explore-entry.ts";
import { fitRecovery, fitSafety } from "../catalogue/fitted.ts";
import { countKnownRuns } from "../catalogue/known-runs.ts";
import { leadersClaims, needsRuns, steppingDownClaims } from "../catalogue/leaders.ts";
import {
  areEnoughForSafety,
  isMilderForRecovery,
  lookedAtForRecovery,
  modelOf,
  type RecoveryEvidence,
  recoveryIn,
  stayingIn,
} from "../catalogue/recoveries.ts";
import { answering, type DecideOptions, type Decision, EpochGraphs, type Fitted } from "../checker/decide/index.ts";
import type { Limits, Progress } from "../checker/index.ts";
import { asymmetryOf } from "../checker/reduction/symmetry/asymmetry.ts";
import { type Answer, without } from "./answer.ts";
import { safetyIn } from "./cell.ts";

/** What to decide about a cell. */
export interface CellQuestion {
  /** Whether it keeps its promises. */
  readonly safety: boolean;
  /** Whether it recovers. */
  readonly recovery: boolean;
  /** The most states of a search. For a recorded entry only of that for recovery, if bounds cut off successors anyway. */
  readonly mostStates?: number | undefined;
  /**
   * Whether only the answers are wanted that the matrix shows as text; `false` by default. All other claims are
   * then left out, and so are counterexamples. This halves the time.
   */
  readonly isBrief?: boolean;
  /** Whether it is wanted how soon a leader stays; `true` by default. */
  readonly isTimed?: boolean;
  /**
   * Whether a refused leader is looked for under the whole fault, if recovery is decided for a shorter one; `true` by
   * default. That search has bounds, so it can only refute. If it does not, the answer has the sign ≤ as without it.
   */
  readonly triesWholeFault?: boolean;
  /** Whether the graph for recovery also shows that epochs tell leaders apart; `false` by default. */
  readonly liftsBounds?: boolean;
}

/** What the searches of a cell share. */
type Shared = Pick<Limits, "signal" | "memory"> & Pick<DecideOptions, "graphs">;

/** Answers a question about a cell. Yields progress. A missing part was interrupted before it started. */
export function* decideRecorded(cell: Entry, question: CellQuestion, limits: Shared): Generator<Progress, Answer> {
  const { safety, recovery, isBrief = false, liftsBounds, triesWholeFault = true } = question;
  if (isBrief && safety && recovery && isOnePass(cell, liftsBounds)) {
    const both = yield* decideRecovery(cell, question, limits, listLeadersClaims(cell));
    return { safety: { exploration: both.exploration, onFifo: null }, recovery: without(both) };
  }
  // One graph for all epochs answers both questions.
  const shared = { ...limits, graphs: recovery ? new EpochGraphs().expect(modelOf(cell)) : undefined };
  const safe = safety ? yield* decideSafety(cell, question, shared) : {};
  if (!recovery || (safety && limits.signal?.aborted === true)) return safe;
  const verdicts = safe.safety?.exploration.verdicts ?? [];
  const stepping = triesWholeFault ? yield* tryWholeFault(cell, verdicts, limits) : {};
  return { ...safe, ...stepping, recovery: without(yield* decideRecovery(cell, question, shared)) };
}

/**
 * Whether the states of a cell are explored only once for both brief answers.
 *
 * @remarks
 * A bound on the depth always cuts runs off. One pass would lift it, and give another answer than the recorded one.
 *
 * @param liftsBounds - whether that is wanted
 */
export function isOnePass(cell: Entry, liftsBounds = false): boolean {
  const keepsDepth = "depth" in cell.scenario.bounds && !liftsBounds;
  return !keepsDepth && areEnoughForSafety(cell) && asymmetryOf(cell.model, cell.scenario) !== null;
}

/** Decides all claims of the model of an entry by one fitted search. Yields progress. */
export function decideFitted(
  { model, parameters }: Pick<Entry, "model" | "parameters">,
  fitted: Fitted,
  options: DecideOptions = {},
): Generator<Progress, Decision> {
  const alone = { effort: "page", triesRequests: false, findsDeadEnd: false, findsGrowth: false } as const;
  return answering(model, fitted.scenario, { ...alone, prefersPromised: null, parameters, fitted, ...options });
}

/** A brief search ends as soon as it is known how many can lead, and merges states that differ only by names. */
function* decideSafety(
  cell: Entry,
  { isBrief = false, liftsBounds }: CellQuestion,
  { graphs, ...limits }: Shared,
): Generator<Progress, Answer> {
  const { model, scenario } = cell;
  const fitted = fitSafety(cell, liftsBounds);
  const brief = { symmetry: asymmetryOf(model, scenario) === null, traces: false };
  const way = { ...fitted.way, ...(isBrief ? brief : { toTheEnd: true }) };
  const claims = isBrief && { claims: listLeadersClaims(cell).map(({ name }) => name) };
  const options = { ...limits, ...claims, graphs, testsBounds: true };
  const found = yield* decideFitted(cell, { ...fitted, way }, options);
  const exploration = countKnownRuns(model, found);
  // A brief answer shows only the counterexample to epochs, by its length.
  const { word, because } = safetyIn(exploration.verdicts);
  const verdicts = exploration.verdicts.filter(({ claim }) => !isBrief || (word === "two" && claim === because));
  const easier = exploringOnFifo(
    model,
    { ...exploration, verdicts },
    { ...limits, ...optionsOf(cell), ...(isBrief && brief) },
  );
  return {
    safety: { exploration, onFifo: easier === null ? null : yield* easier },
    ...(exploration.failover === "missing" && { isUnearned: true }),
  };
}

/** The search for recovery may not even see two leaders, if its fault is shorter. */
export function* tryWholeFault(
  cell: Entry,
  safety: Decision["verdicts"],
  limits: Shared,
): Generator<Progress, Pick<Answer, "stepping">> {
  const { model, scenario, parameters, relativeEpochs = false } = cell;
  if (!needsRuns(safety) || !isMilderForRecovery(cell)) return {};
  const asked = { model: changed(model, { claims: steppingDownClaims(scenario.nodes) }), parameters };
  return { stepping: [yield* decideFitted(asked, { scenario, way: { relativeEpochs, traces: false } }, limits)] };
}

/** Decides whether a cell recovers, and some further claims. Yields progress. */
export function* decideRecovery(
  cell: Entry,
  { isBrief = false, isTimed = true, mostStates }: Pick<CellQuestion, "isBrief" | "isTimed" | "mostStates"> = {},
  shared: Shared = {},
  further: readonly Claim[] = [],
): Generator<Progress, RecoveryEvidence> {
  const entry = lookedAtForRecovery(cell);
  const model = modelOf(entry);
  const asked = { ...entry, model: changed(model, { claims: [...further, ...model.claims] }) };
  const fitted = fitRecovery(cell, { isBrief: isBrief && !isTimed, maxStates: mostStates });
  const exploration = yield* decideFitted(asked, fitted, { ...shared, staysAfter: isTimed, traces: !isBrief });
  return { entry, recovery: recoveryIn(exploration), stays: stayingIn(exploration), exploration };
}

/** The claims of a cell that say how many can lead. */
function listLeadersClaims({ model }: Entry): readonly Claim[] {
  const names = new Set(leadersClaims().map(({ name }) => name));
  return model.claims.filter(({ name }) => names.has(name));
}
