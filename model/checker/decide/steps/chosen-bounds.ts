/**
 * The steps that search within bounds on what grows. These give a verdict only if a leader can be replaced within them,
 * and if a bound on messages has room for the faults. A violation counts within any bounds.
 *
 * **Example.** Terms rise without end, and no graph has them all. The search with `term ≤ 1` ends, but has no second
 * leader. The one with `term ≤ 2` is too large for the rising bounds, so the far search takes it on diagrams. If that is
 * too large as well, the lowest bound on messages that lets a leader be replaced is added.
 */
import { type Claim, isLiveness } from "../../../../spec/claim.ts";
import type { ExploreOptions } from "../../explore/options.ts";
import type { Exploration } from "../../explore/result.ts";
import type { Scenario } from "../../semantics/scenario.ts";
import type { Progress } from "../../state-space/limits.ts";
import { type Bounds, chooseBounds, hasRoom, isEmpty, narrow, raise, widen } from "../choose-bounds.ts";
import type { Inquiry, Question } from "../inquiry.ts";
import { isFinished } from "../judge.ts";
import { findReplacement, isReplacedWithin } from "../replacement.ts";
import { type Share, unlessRefused } from "../search.ts";
import { hasLongQueues, suitsRounds } from "./diagrams.ts";

/** Breadth first finds about this many states in a counted millisecond. */
const statesPerMillisecond = 1_000;

/** A new state of a single process takes about as long as this many global states. */
const statesPerCell = 50;

/** A far search and the walks that test its bounds count as at least this much work. */
const leastWork = 200;

/** One more message in flight gives about this many times the states. A search that would not end is not begun. */
const growthPerMessage = 8;

/** Begins with the lowest bounds, and raises them while that is quick. */
export function* searchRisingBounds(inquiry: Inquiry, { rung, claims }: Question): Generator<Progress, void> {
  const { further, workDespiteGrowth } = inquiry.budget;
  const listOpen = (): readonly Claim[] => inquiry.listUnanswered(rung, claims);
  if (listOpen().length === 0 || isRecorded(inquiry, listOpen())) return;
  // A graph that reaches its limit on states is searched for loops, and one that is given up is not.
  const left = { states: further, work: workDespiteGrowth * (listOpen().some(isLiveness) ? 4 : 1) };
  const spend = (work: number): void => void (left.work -= work);
  let widest: Searched | null = null;
  let bounds = yield* chooseBounds(inquiry, { rung, claims: listOpen() });
  while (!isEmpty(bounds) && listOpen().length > 0 && left.states > 0 && left.work > 0) {
    const question = { rung, claims: listOpen() };
    const limits = { work: left.work, onEnd: spend };
    const search = yield* searchNarrow(inquiry, question, bounds, { maxStates: left.states }, limits);
    if (search.stopped !== null || search.exhaustive) break;
    widest = { search, bounds };
    bounds = raise(bounds);
    // The floor ends a long row of tiny searches.
    left.states -= Math.max(100, search.states);
  }
  if (widest !== null && listOpen().some(needsVerdict)) yield* earn(inquiry, rung, widest);
}

/** For the claims about states and steps: the narrowest bounds in which a leader is replaced, with far more work. */
export function* searchFar(inquiry: Inquiry, { rung, claims }: Question): Generator<Progress, void> {
  const { options, budget } = inquiry;
  const { scenario } = rung;
  const ask = (): Question => ({
    rung,
    claims: inquiry.listUnanswered(rung, claims).filter((one) => !isLiveness(one)),
  });
  const isWanted = (): boolean => ask().claims.some(needsVerdict);
  if (isWanted() && ask().claims.some(({ name }) => options.recorded?.claims.includes(name)))
    yield* searchAndEarn(inquiry, ask(), options.recorded!.bounds, budget.work);
  if (!isWanted() || budget.work === 0 || isRecorded(inquiry, ask().claims)) return;

  const lowest = yield* chooseBounds(inquiry, ask());
  const wide = isEmpty(lowest) ? null : yield* widen(inquiry, scenario, lowest);
  if (wide !== null) {
    const mayBoundMessages = !("inflight" in narrow(scenario, wide).bounds);
    const work = budget.work / (mayBoundMessages && hasLongQueues(scenario) ? 4 : 1);
    const hasEnded = (yield* searchAndEarn(inquiry, ask(), wide, work)) < work;
    // If messages pile up without end, they have a bound already. It rises only if the search within it has ended.
    if ("inflight" in wide && hasEnded) return yield* raiseMessages(inquiry, ask, raise(wide, ["inflight"]));
  }
  if (!isWanted() || isEmpty(lowest) || "inflight" in narrow(scenario, lowest).bounds) return;
  // Many bugs show in the first election, and that has a small part of the states of two.
  const isCovered = inquiry.findings
    .listSearches(rung)
    .some(({ scope, search }) => scope === "narrow" && !search.stopped);
  if (wide !== lowest && !isCovered) yield* searchAndEarn(inquiry, ask(), lowest, budget.work);
  const known = wide === null || !isWanted() ? null : yield* findReplacement(inquiry, scenario);
  // A run on another network says nothing about the number of messages that this one needs.
  if (known?.scenario.network !== scenario.network || known.scenario.timing !== scenario.timing) return;
  const fewest = yield* widen(inquiry, scenario, { ...wide, inflight: scenario.nodes }, ["inflight"]);
  if (fewest !== null) yield* raiseMessages(inquiry, ask, fewest);
}

/** Raises the bound on messages until it has room for the faults, for as long as the searches end. */
function* raiseMessages(inquiry: Inquiry, ask: () => Question, lowest: Bounds): Generator<Progress, void> {
  for (let bounds = lowest, left = inquiry.budget.work; ask().claims.some(needsVerdict); ) {
    const work = yield* searchAndEarn(inquiry, ask(), bounds, left);
    left -= work;
    if (work * growthPerMessage > left) return;
    bounds = raise(bounds, ["inflight"]);
  }
}

/** A search that has ended within chosen bounds. */
interface Searched {
  readonly search: Exploration;
  readonly bounds: Bounds;
}

/**
 * One far search: on diagrams if they fit, and else breadth first.
 *
 * @returns the work that it took; all of it if it did not end
 */
function* searchAndEarn(
  inquiry: Inquiry,
  question: Question,
  bounds: Bounds,
  most: number,
): Generator<Progress, number> {
  const { budget, options } = inquiry;
  const scenario = narrow(question.rung.scenario, bounds);
  const states = Math.min(budget.whole, Math.max(budget.further, Math.ceil(most * statesPerMillisecond)));
  const { maxCells = Math.max(leastWork * statesPerMillisecond, states) / statesPerCell } = options;
  let work = leastWork;
  const onEnd = (taken: number): void => void (work = Math.max(leastWork, taken));
  let search: Exploration | null = null;
  if (most > 0 && suitsDiagrams(scenario)) {
    // Without ticks all states are in one round, so diagrams go by levels. They then end soon, or fill the memory.
    const rounds = scenario.timing === "timely";
    const way = { strategy: "diagrams", rounds, maxStates: budget.inSets, maxCells } as const;
    search = yield* unlessRefused(
      searchNarrow(inquiry, question, bounds, way, { work: most / (rounds ? 1 : 4), onEnd }),
    );
  }
  // Breadth first gets its turn only if it may still end within its limit.
  const claims = inquiry.listUnanswered(question.rung, question.claims);
  if (claims.length > 0 && (search === null || (!isFinished(search) && search.states < states)))
    search = yield* searchNarrow(inquiry, { ...question, claims }, bounds, { maxStates: states, maxCells }, { onEnd });
  if (search?.stopped !== null) return most;
  if (!search.exhaustive) yield* earn(inquiry, question.rung, { search, bounds });
  return work;
}

/** Bounds above this mostly come from the rising ones. They have few states in many levels, which does not suit diagrams. */
const lowBound = 4;

function suitsDiagrams(scenario: Scenario): boolean {
  const { bounds } = scenario;
  return suitsRounds(scenario) && !("spread" in bounds) && Object.values(bounds).some((most) => most <= lowBound);
}

/** Searches within further bounds. Only its runs count, unless these have cut nothing. Yields progress. */
export function searchNarrow(
  inquiry: Inquiry,
  question: Question,
  bounds: Bounds,
  way: ExploreOptions,
  limits: Share,
): Generator<Progress, Exploration> {
  const where = { scenario: narrow(question.rung.scenario, bounds), scope: "narrow", bounds } as const;
  // The counts are reported only if the bounds have cut nothing.
  return inquiry.search(question, { ...way, countsAll: false }, { ...where, ...limits });
}

/** Lets the verdicts of a search count, if its bounds are wide enough. Bounds cannot show what holds in all infinite runs. */
function* earn(inquiry: Inquiry, rung: Question["rung"], { search, bounds }: Searched): Generator<Progress, void> {
  if (inquiry.isOver || !hasRoom(inquiry, rung.scenario, bounds)) return;
  if (!(yield* isReplacedWithin(inquiry, search.scenario))) return;
  const verdicts = search.verdicts.filter(({ verdict, liveness }) => verdict === "holds within bounds" && !liveness);
  inquiry.findings.add({ rung, search: { ...search, verdicts }, scope: "chosen", bounds });
}

function needsVerdict(claim: Claim): boolean {
  return claim.kind !== "sometimes" && !isLiveness(claim);
}

/** Whether an expected table has the bounds of all these claims. */
function isRecorded({ options: { recorded } }: Inquiry, claims: readonly Claim[]): boolean {
  return (
    recorded !== undefined && claims.every(({ name, kind }) => kind === "sometimes" || recorded.claims.includes(name))
  );
}
