/** The steps that search state by state, with the real epochs. They go breadth first, and so find shortest counterexamples. */
import { type Claim, isLiveness } from "../../../../spec/claim.ts";
import { asymmetryOf } from "../../reduction/symmetry/asymmetry.ts";
import type { Progress } from "../../state-space/limits.ts";
import { chooseShareWithRequests } from "../budget.ts";
import { chooseBounds, isEmpty } from "../choose-bounds.ts";
import type { Inquiry, Question } from "../inquiry.ts";
import { isFinished } from "../judge.ts";
import { type Share, unlessRefused } from "../search.ts";

/** A state that stands for all orders of the processes takes about as long as this many plain ones. */
const costOfSymmetry = 10;

/** Few finite models get this deep. */
const mostLevelsOfACell = 1_000;

export function* searchFirstLevels(inquiry: Inquiry, question: Question): Generator<Progress, void> {
  const { first, workDespiteGrowth } = inquiry.budget;
  yield* searchPlainly(inquiry, question, first, { work: workDespiteGrowth / 2 });
}

/**
 * A finite model gets its verdicts from its own states, which rest on no declaration. A single question about states and
 * steps gets a greater share, which still takes less time than the long hunt that would follow.
 */
export function* searchIfFinite(inquiry: Inquiry, question: Question): Generator<Progress, void> {
  if (yield* seemsEndless(inquiry, question)) return;
  const isQuick = !inquiry.isOneOfMany && question.rung.scenario.nodes <= 3 && !question.claims.some(isLiveness);
  yield* searchFurther(inquiry, question, isQuick ? 4 : 1);
}

/** It may find a violation, or the end of a long counter. With default bounds it mostly ends. */
export function* searchIfGrowing(inquiry: Inquiry, question: Question): Generator<Progress, void> {
  if (yield* seemsEndless(inquiry, question)) yield* searchFurther(inquiry, question);
}

/** The search with the whole limit, unless something grows without end. */
export function* searchWhole(inquiry: Inquiry, { rung, claims }: Question): Generator<Progress, void> {
  const { model, budget, options } = inquiry;
  const open = (): readonly Claim[] => inquiry.listUnanswered(rung, claims);
  if (open().length === 0 || budget.whole <= budget.plain) return;
  const isDemanded = options.maxStates !== undefined && !inquiry.isOneOfMany;
  if (!isDemanded && !(yield* isWorthWhole(inquiry, { rung, claims: open() }))) return;

  const isUnasked = rung !== inquiry.given && !inquiry.isOneOfMany;
  const limits = isUnasked ? chooseShareWithRequests(budget, options) : {};
  const finite = open().filter((claim) => !isLiveness(claim));
  if (rung.scenario.nodes > 3 && finite.length > 0 && asymmetryOf(model, rung.scenario) === null) {
    const way = { symmetry: true, maxStates: Math.ceil(budget.whole / costOfSymmetry) };
    const found = yield* unlessRefused(inquiry.search({ rung, claims: finite }, way, limits));
    if (found !== null && !isFinished(found)) return;
  }
  const maxStates = inquiry.isOneOfMany && open().some(isLiveness) ? budget.graph : budget.whole;
  // Short walks can miss an inbox that grows, and a search along it gets slower with each level.
  const isHopeless = ({ depth }: Progress): boolean => inquiry.isOneOfMany && depth > mostLevelsOfACell;
  if (open().length > 0) yield* searchPlainly(inquiry, { rung, claims: open() }, maxStates, { ...limits, isHopeless });
}

/** A first search on a rung that has had none. */
export function* glance(inquiry: Inquiry, { rung, claims }: Question): Generator<Progress, void> {
  const hasSearch = inquiry.findings.listSearches(rung).length > 0;
  if (hasSearch || rung.change === "more processes") return;
  const asked = claims.filter(({ kind }) => kind !== "sometimes" || rung.change === "requests");
  if (asked.length > 0) yield* searchFirstLevels(inquiry, { rung, claims: asked });
}

/** Whether short walks see something grow in the runs that a verdict should cover. Yields progress. */
export function* seemsEndless(inquiry: Inquiry, { rung }: Question): Generator<Progress, boolean> {
  return (yield* inquiry.findGrowth(inquiry.reach(rung), [], { isBrief: true })) !== null;
}

/** Whether neither a search nor long walks see anything grow in the scenario of a rung. Yields progress. */
export function* seemsFinite(inquiry: Inquiry, { rung, claims }: Question): Generator<Progress, boolean> {
  const { findings, isOneOfMany: isBrief } = inquiry;
  if ((yield* inquiry.findGrowth(rung.scenario, claims, { isBrief })) !== null) return false;
  return findings.listSearches(rung).every(({ search }) => search.growth === undefined);
}

/**
 * Whether a search without further bounds should get its whole share. Walks miss a term that rarely rises. So among many
 * questions, bounds come first if there is anything to bound: a search within them also ends if they cut nothing.
 */
export function* isWorthWhole(inquiry: Inquiry, question: Question): Generator<Progress, boolean> {
  return inquiry.isOneOfMany ? isEmpty(yield* chooseBounds(inquiry, question)) : yield* seemsFinite(inquiry, question);
}

/**
 * The second search with the real epochs.
 *
 * @param times - how many times its usual share it gets
 */
export function* searchFurther(inquiry: Inquiry, { rung, claims }: Question, times = 1): Generator<Progress, void> {
  const { plain, first, workDespiteGrowth, whole } = inquiry.budget;
  const open = inquiry.listUnanswered(rung, claims);
  if (open.length === 0 || plain <= first) return;
  // With more processes, the levels widen too fast for a search to get much deeper.
  const maxStates =
    rung.scenario.nodes > 3 && whole > plain ? Math.ceil(plain / 8) : Math.min(times * plain, Math.max(plain, whole));
  // A graph that reaches its limit on states is searched for loops, and one that is given up is not.
  const work = (open.some(isLiveness) ? 4 : 2) * times * workDespiteGrowth;
  yield* searchPlainly(inquiry, { rung, claims: open }, maxStates, { work });
}

/**
 * While nothing else has said yes, a search of the given scenario has all claims. Its counts are then those of
 * `explore`, and it may shorten a run that the hunt has found.
 */
function* searchPlainly(
  inquiry: Inquiry,
  { rung, claims }: Question,
  maxStates: number,
  limits: Share,
): Generator<Progress, void> {
  const { given, findings, options, budget } = inquiry;
  const hasYes = inquiry.claims.some(({ name }) => findings.findAnswer(name, rung) !== undefined);
  const isNeeded = (claim: Claim): boolean => claims.includes(claim) || !isLiveness(claim);
  const asked = rung === given && !hasYes ? inquiry.claims.filter(isNeeded) : claims;
  const crew = asked.length === inquiry.claims.length && rung === given && maxStates === budget.whole && options.crew;
  // The first levels have seen too little to say what grows: a counter of a few hundred would seem to.
  const findsGrowth = maxStates > (inquiry.isOneOfMany ? budget.plain : budget.first);
  const way = { maxStates, findsGrowth, ...(crew && { crew }) };
  yield* inquiry.search({ rung, claims: asked }, way, { ...limits, isAnnounced: rung === given });
}
