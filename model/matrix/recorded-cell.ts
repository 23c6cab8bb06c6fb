/**
 * Gives `check` and `matrix --crisis` at least the answers that the page of a built-in algorithm has for the same crisis.
 *
 * @remarks
 * A cell of the catalogue has bounds, ticks and reductions that were fitted to it by hand. The planner does not know
 * them, and may end with less. So the cell is searched again here, as it was for the page. No recorded result is read.
 *
 * The planner always runs, in the scenario of the command. The cell only adds to its decision:
 *
 * - A counterexample counts for every claim that it violates, with the bounds and the ticks that it needs.
 * - A verdict replaces a weaker one. A cell may have more ticks of its fault, and then has all runs with fewer.
 *
 * A cell has bounds or ticks of its own where the command's scenario is too large, or its fault too short. The cell then
 * comes first, and the planner usually gets only the effort of a row of `matrix`. That is enough for the
 * graph in all epochs, for walks beyond the bounds and for requests. With its whole effort, it would search for minutes.
 *
 * For example, Raft with PreVote has the default bound `term=1`, within which no leader is replaced after a restart.
 * The planner raises it, and does not finish. The cell has `term=3` and `inflight=4`, and decides every claim.
 *
 * The parameters stay those of the command. Only the row of `raft-production` has others: it allows transfers, which
 * change no run without a request.
 */
import type { Model } from "../../spec/model.ts";
import { changed, type Entry } from "../catalogue/entry.ts";
import { optionsOf } from "../catalogue/explore-entry.ts";
import { leadersClaims, nameImplying } from "../catalogue/leaders.ts";
import { lookedAtForRecovery, modelOf, recovering } from "../catalogue/recoveries.ts";
import {
  addRefutations,
  countRuns,
  type DecideOptions,
  isFinished,
  isPartOf,
  isRefutable,
  listRefutations,
  markAgain,
  measureEffort,
  usualStatesOfACell,
} from "../checker/decide/index.ts";
import {
  type Decision,
  type Exploration,
  type ExploreOptions,
  exploring,
  type Limits,
  type Progress,
  type Scenario,
  type Verdict,
  withWitnesses,
} from "../checker/index.ts";
import { testLeaders } from "./trial.ts";

/** What a command asks about a built-in algorithm. */
export interface CellQuestion {
  readonly cell: Entry;
  /** The model of the command. */
  readonly model: Model;
  /** The scenario of the command, with the default bounds. */
  readonly scenario: Scenario;
  /** The names of claims, which the cell must have. */
  readonly claims: readonly string[];
  /** Whether they are those of `--recovers`. */
  readonly isRecovery: boolean;
  readonly options: Pick<ExploreOptions, "parameters" | "examples" | "signal" | "memory">;
}

/** What the searches of a cell have found. */
interface CellAnswers {
  /** The search in the scenario of the cell. It has only the verdicts that count. */
  readonly search: Exploration;
  /** The searches beyond its bounds. */
  readonly beyond: readonly Exploration[];
}

/** A lower effort than the planner's own. */
export type Effort = Pick<DecideOptions, "maxStates" | "effort">;

/**
 * Runs the planner and the searches of the cell. Yields progress.
 *
 * @remarks
 * A cell with bounds or ticks of its own comes first. Any other cell is searched only if the planner has left something
 * to it.
 *
 * @param plan - begins the planner. It gets the verdicts that are known by then
 */
export function* decideWithCell(
  question: CellQuestion,
  plan: (known: readonly Verdict[], effort: Effort) => Generator<Progress, Decision>,
): Generator<Progress, Decision> {
  const { cell, claims, isRecovery } = question;
  const { scenario } = isRecovery ? lookedAtForRecovery(cell) : cell;
  const search = isRecovery ? searchRecovery : searchCell;
  // For Paxos in a partition, the cell has a declaration of epochs that the planner lacks.
  const hasOwnModel = isRecovery && cell.lookForRecovery?.model !== undefined;
  const early = hasOwnModel || isOwnScenario(scenario, question.scenario) ? yield* search(question) : undefined;
  const known = early?.search.verdicts.filter(({ claim }) => claims.includes(claim)) ?? [];
  const maxStates = usualStatesOfACell;
  const isEnough = early !== undefined && (!isRecovery || isRecoverySettled(question, early));
  const effort: Effort = isEnough ? { maxStates, effort: "cell" } : {};
  const decision = yield* plan(known, effort);
  const answers = early ?? (mayImprove(scenario, decision) ? yield* search(question) : undefined);
  return answers === undefined ? decision : addVerdicts(question, addRuns(question, decision, answers), answers);
}

/**
 * Does the same for a question of `matrix`, if the entry has a cell that covers it. A lower effort than the usual one,
 * and an expected table, keep their meaning.
 *
 * @param plan - begins the planner. If the cell has done enough, no search need go beyond the limit on states
 */
export function decideWithCellOf(
  { cell, scenario, parameters, recorded }: Entry,
  { model, limits, isRecovery }: { readonly model: Model; readonly limits: Limits; readonly isRecovery: boolean },
  plan: (keepsLimit: boolean) => Generator<Progress, Decision>,
): Generator<Progress, Decision> {
  const claims = model.claims.map(({ name }) => name);
  if (cell === undefined || recorded !== undefined || measureEffort(limits) < 1) return plan(false);
  if (scenario.requests !== cell.scenario.requests || !hasClaims(cell, claims, isRecovery)) return plan(false);
  const { maxStates: _, ...rest } = limits;
  const question = { cell, model, scenario, claims, isRecovery, options: { ...rest, parameters } };
  return decideWithCell(question, (_known, effort) => plan(effort.maxStates !== undefined));
}

/** Whether a cell decides all claims of these names. */
export function hasClaims(cell: Entry, names: readonly string[], isRecovery: boolean): boolean {
  const known = withWitnesses(isRecovery ? modelOf(cell).claims : cell.model.claims);
  return names.every((name) => known.some((claim) => claim.name === name));
}

function isOwnScenario(ofCell: Scenario, asked: Scenario): boolean {
  const hasOtherTicks = !hasAllRuns(ofCell, asked) || !hasAllRuns(asked, ofCell);
  const isSame = isPartOf(ofCell, asked) && isPartOf(asked, ofCell);
  return hasOtherTicks || (Object.keys(ofCell.bounds).length > 0 && !isSame);
}

/**
 * The bounds of a cell's recovery may be too narrow for a loop that the planner finds, as with Omni-Paxos on a slow
 * network. But a cell has a shorter fault only if no search ends with the whole one.
 */
function isRecoverySettled({ claims, scenario }: CellQuestion, { search }: CellAnswers): boolean {
  const hasFailed = search.verdicts.some(({ verdict }) => verdict === "violated");
  const isComplete = claims.every((name) => search.verdicts.some(({ claim }) => claim === name));
  return hasFailed || isComplete || !hasAllRuns(search.scenario, scenario);
}

function mayImprove(ofCell: Scenario, decision: Decision): boolean {
  if (decision.stopped === "interrupted") return false;
  const isCovered = isPartOf(ofCell, decision.scenario);
  return decision.verdicts.some((one) => isUnanswered(one) || (one.verdict === "holds within bounds" && !isCovered));
}

/** Bounds give no answer if the planner has chosen them, or if they leave no room for the witness of the claim. */
function isUnanswered({ verdict, bounds, notTested }: Verdict): boolean {
  const lacksWitness = notTested !== undefined && "witness" in notTested;
  return verdict === "undecided" || (verdict === "holds within bounds" && (bounds !== undefined || lacksWitness));
}

function* searchCell({ cell, model, scenario, claims, options }: CellQuestion): Generator<Progress, CellAnswers> {
  const { parameters, examples: _, ...limits } = options;
  const entry = { ...cell, parameters, model: changed(model, { claims: cell.model.claims }) };
  // The test of the bounds reads the verdicts about the number of leaders.
  const names = [...new Set([...claims, ...leadersClaims().map(({ name }) => name)])];
  const found = yield* exploring(entry.model, entry.scenario, { ...options, ...optionsOf(entry), claims: names });
  const trial = isFinished(found) ? yield* testLeaders({ entry, exploration: found }, limits) : undefined;
  const beyond = trial?.refutations ?? [];
  const holdsBeyond = (name: string): boolean =>
    beyond.some(({ verdicts }) => verdicts.some(({ claim, verdict }) => claim === name && verdict === "holds"));
  const verdicts = found.verdicts.flatMap((one): readonly Verdict[] => {
    if (one.verdict === "undecided" || !hasAllRuns(cell.scenario, scenario)) return [];
    if (one.verdict !== "holds within bounds") return [one];
    if (holdsBeyond(nameImplying(one.claim))) return [{ ...one, verdict: "holds" }];
    return trial?.isUnearned === false ? [one] : [];
  });
  return { search: { ...found, verdicts }, beyond };
}

/** What holds with a shorter fault than that of the command does not count. */
function hasAllRuns(searched: Scenario, asked: Scenario): boolean {
  return isPartOf({ ...asked, bounds: {} }, { ...searched, bounds: {} });
}

function* searchRecovery({ cell, scenario, options }: CellQuestion): Generator<Progress, CellAnswers> {
  const { parameters, examples: _, ...limits } = options;
  const { exploration } = yield* recovering({ ...cell, parameters }, limits);
  const verdicts = exploration.verdicts.filter(
    ({ verdict }) => verdict === "violated" || (verdict === "holds" && hasAllRuns(exploration.scenario, scenario)),
  );
  return { search: { ...exploration, verdicts }, beyond: [] };
}

/**
 * Takes the counterexamples again without reductions: first with the ticks of the command, then with those of the cell.
 * An infinite run stays as it is, since its loop may close only with relative epochs.
 */
function addRuns(question: CellQuestion, decision: Decision, { search, beyond }: CellAnswers): Decision {
  const { cell, model, isRecovery } = question;
  const open = decision.verdicts.filter(isRefutable).map(({ claim }) => claim);
  if (isRecovery) return addRefutations(decision, listRefutations(search, open));
  const { bounds } = decision.scenario;
  const plain = { ...search, relativeEpochs: false, symmetry: false };
  return [decision.scenario, { ...cell.scenario, bounds }].reduce(
    (known, scenario) => countRuns(model, known, [search, ...beyond], { ...plain, scenario }),
    decision,
  );
}

/** A decision with those verdicts of the cell that are better than its own. */
function addVerdicts({ model }: CellQuestion, decision: Decision, { search }: CellAnswers): Decision {
  // If one claim needs the bounds of the cell, all get them. The report then has one set of bounds to name.
  const needsBounds = decision.verdicts.some((one) => isRefutable(one) && isUnanswered(one));
  const keepsBounds = (name: string): boolean =>
    decision.verdicts.some(({ claim, verdict }) => claim === name && verdict === "holds within bounds") &&
    !(needsBounds && search.verdicts.some(({ claim }) => claim === name));
  const isBetter = (found: Verdict, own: Verdict): boolean => {
    // A witness within the bounds of the cell does not test a verdict that keeps the bounds of the planner.
    if (own.kind === "sometimes") return own.verdict === "undecided" && !own.witnessOf?.some(keepsBounds);
    if (own.verdict === "holds" || own.verdict === "violated") return false;
    return found.verdict === "holds" || (found.verdict === "holds within bounds" && needsBounds);
  };
  const taken = decision.verdicts.flatMap((own) => {
    const found = search.verdicts.find(({ claim }) => claim === own.claim);
    if (found === undefined || !isBetter(found, own)) return [];
    const { witnessOf: _, ...verdict } = found;
    return [{ ...verdict, ...(own.witnessOf && { witnessOf: own.witnessOf }) }];
  });
  const findTaken = (own: Verdict): Verdict | undefined => taken.find(({ claim }) => claim === own.claim);
  const all = withWitnesses(model.claims);
  const claims = decision.verdicts.map(({ claim }) => all.find(({ name }) => name === claim)!);
  const replaced = decision.verdicts.map((own) => findTaken(own) ?? own);
  const trial = { refutations: [], ...decision.trial, recorded: { ...search, verdicts: taken } };
  const improved =
    taken.length === 0 ? decision : { ...decision, verdicts: markAgain(model, claims, decision, replaced), trial };
  const isLeft = decision.verdicts.some((own) => isRefutable(own) && own.verdict !== "holds" && !findTaken(own));
  const isChanged = taken.length > 0 || !isFinished(decision);
  return isLeft || !isChanged ? improved : closeDecision(improved);
}

/** Once no verdict rests on the bounds of the planner, it no longer matters why these were not enough. */
function closeDecision(decision: Decision): Decision {
  const { growth: _, covered: __, boundsWithoutFailover: ___, boundWithoutRoom: ____, trial, ...rest } = decision;
  const stopped = isFinished(decision) || decision.stopped === "interrupted" ? decision.stopped : "decided";
  if (trial === undefined) return { ...rest, stopped };
  const { chance: _chance, raised, ...searches } = trial;
  const hasRun = raised?.verdicts.some(({ trace }) => trace !== undefined) === true;
  return { ...rest, stopped, trial: { ...searches, ...(hasRun && { raised }) } };
}
