/** The steps of a caller who names a search, or wants the number of all states. */
import { exploreKeys } from "../../explore/input.ts";
import type { ExploreOptions } from "../../explore/options.ts";
import type { Exploration } from "../../explore/result.ts";
import type { Progress } from "../../state-space/limits.ts";
import type { Inquiry, Question } from "../inquiry.ts";
import { isFinished } from "../judge.ts";
import { findGrowthOfGiven } from "../notes.ts";
import { namesSearch } from "../options.ts";
import { searchWithin, unlessRefused } from "../search.ts";
import { isBehindBreadth } from "./diagrams.ts";

/** Few finite models get this deep, and for a smaller search the walks would take longer than the search. */
const depthBeforeGrowth = 500;
const statesBeforeGrowth = 2_000_000;

/** The search of the given scenario, with all options of the caller. */
export function* searchAlone(inquiry: Inquiry, { rung }: Question): Generator<Progress, void> {
  const search = yield* namesSearch(inquiry.options) ? exploreAsNamed(inquiry) : count(inquiry);
  inquiry.findings.add({ rung, search, scope: inquiry.scope });
}

/** The same kind of search with a request. The files, the threads and the profile belong to the given scenario. */
export function* searchAgain(inquiry: Inquiry, question: Question): Generator<Progress, void> {
  if (question.rung === inquiry.given) return;
  const { budget, options } = inquiry;
  const { strategy, rounds, maxDepth, symmetry, relativeEpochs, saturation, reduction } = options;
  const named = Object.entries({ strategy, rounds, maxDepth, symmetry, relativeEpochs, saturation, reduction });
  const way = Object.fromEntries(named.filter(([, value]) => value !== undefined));
  const maxStates = strategy === "diagrams" ? budget.inSets : budget.whole;
  const growth = yield* inquiry.findGrowth(question.rung.scenario, question.claims, {
    isBrief: true,
    relativeEpochs: relativeEpochs === true,
  });
  const mayEnd = growth === null || saturation !== undefined;
  const work = Math.max(budget.workDespiteGrowth, mayEnd ? budget.patience : 0);
  // A request may break a declaration that the given scenario keeps. The claim then stays open on this rung.
  yield* unlessRefused(inquiry.search(question, { ...way, maxStates }, { work }));
}

/** Once the search is large or deep, walks look for what grows, so that the caller need not wait for its limit. */
function* exploreAsNamed(inquiry: Inquiry): Generator<Progress, Exploration> {
  const search = explore(inquiry, { findsGrowth: inquiry.options.findsGrowth !== false });
  for (let hasLooked = false, next = search.next(); ; next = search.next()) {
    if (next.done === true) return next.value;
    yield next.value;
    if (hasLooked || (next.value.states < statesBeforeGrowth && next.value.depth < depthBeforeGrowth)) continue;
    hasLooked = true;
    yield* findGrowthOfGiven(inquiry);
  }
}

/** Diagrams by levels have the counts and the shortest traces of breadth first, so they can take its place. */
function* count(inquiry: Inquiry): Generator<Progress, Exploration> {
  const { given, budget, claims, options } = inquiry;
  const { scenario } = given;
  const first = yield* explore(inquiry, { maxStates: budget.first });
  if (isFinished(first) || inquiry.isInterrupted) return first;
  const growth = yield* inquiry.findGrowth(scenario, claims, { isBrief: false });
  if (growth !== null && options.toTheEnd !== true)
    return yield* explore(inquiry, { maxStates: budget.plain }, { work: budget.workDespiteGrowth });

  if (growth === null && budget.patience > 0 && (scenario.nodes > 3 || scenario.timing === "asynchronous")) {
    const way = { strategy: "diagrams", rounds: false, maxStates: budget.inSets } as const;
    const found = yield* unlessRefused(explore(inquiry, way, { isHopeless: isBehindBreadth }));
    if (found !== null && (isFinished(found) || found.states > budget.whole || inquiry.isInterrupted)) return found;
  }
  return yield* explore(inquiry, { maxStates: budget.whole, findsGrowth: growth === null });
}

function explore(
  { model, given, options, budget }: Inquiry,
  way: ExploreOptions,
  limits?: Parameters<typeof searchWithin>[3],
): Generator<Progress, Exploration> {
  // A search would report an option of `decide` as unknown.
  const known = Object.entries(options).filter(([key]) => exploreKeys.includes(key));
  const { crew, ...asked }: ExploreOptions = Object.fromEntries(known);
  const isLarge = way.strategy === undefined && (way.maxStates ?? budget.whole) === budget.whole;
  return searchWithin(
    model,
    given.scenario,
    { ...asked, ...(isLarge && crew && { crew }), ...way },
    { isAnnounced: true, ...limits },
  );
}
