/**
 * The order of all steps. Each runs once for each rung, with the claims that are still open there, and has a fixed share
 * of the budget. `questions.ts` lists the rungs, and `conclude.ts` makes a decision of the findings.
 */
import type { Claim } from "../../../spec/claim.ts";
import type { Progress } from "../state-space/limits.ts";
import type { Effort } from "./budget.ts";
import type { Inquiry, Step } from "./inquiry.ts";
import type { Rung } from "./questions.ts";
import { examineEpochs, extendAllTerms, recallAllTerms, searchAllTerms } from "./steps/all-terms.ts";
import {
  glance,
  searchFirstLevels,
  searchFurther,
  searchIfFinite,
  searchIfGrowing,
  searchWhole,
} from "./steps/breadth.ts";
import { searchFar, searchRisingBounds } from "./steps/chosen-bounds.ts";
import { testDefaultBounds } from "./steps/default-bounds.ts";
import {
  glanceAtDiagrams,
  glanceAtRunsInSets,
  searchInRounds,
  searchRunsInSets,
  tryDiagrams,
} from "./steps/diagrams.ts";
import { searchFewMessages } from "./steps/few-messages.ts";
import { extendFitted, searchFirstState, searchFitted } from "./steps/fitted.ts";
import {
  huntBeyondBounds,
  huntBriefly,
  huntLonger,
  huntMixtures,
  huntMixturesLonger,
  huntWitnesses,
} from "./steps/hunt.ts";
import { searchLoopsWithinBounds } from "./steps/loops-in-bounds.ts";
import { searchAgain, searchAlone } from "./steps/named.ts";
import { watchOneTerm, watchOneTermFirst, watchOneTermUnlessDeclared } from "./steps/one-term.ts";
import { searchRelatively } from "./steps/relative.ts";

/** A step runs once for the whole decision, on each rung that a pass needs, or on all rungs. */
type Plan = readonly (readonly [step: Step, where: "once" | "required" | "all"])[];

const usualPlan: Plan = [
  [watchOneTermFirst, "once"],
  [huntWitnesses, "once"],
  [recallAllTerms, "required"],
  // 1. A fixed number of states. Small models end here, with shortest counterexamples.
  [searchFirstLevels, "required"],
  [glanceAtDiagrams, "required"],
  // 2. Random runs on all rungs.
  [huntBriefly, "once"],
  // 3. One arbitrary term, for any delays and any number of faults.
  [watchOneTermUnlessDeclared, "once"],
  // 4. More states, if short walks see nothing grow.
  [tryDiagrams, "required"],
  [searchIfFinite, "required"],
  // 5. All terms at once.
  [examineEpochs, "once"],
  [searchAllTerms, "required"],
  [watchOneTerm, "once"],
  [searchRelatively, "required"],
  // 6. More runs and more states, before the searches that can take minutes.
  [searchIfGrowing, "required"],
  [glanceAtRunsInSets, "required"],
  [huntLonger, "once"],
  [searchFewMessages, "required"],
  // 7. The whole search.
  [searchRunsInSets, "required"],
  [searchWhole, "required"],
  [searchInRounds, "required"],
  // 8. Bounds: the default ones, those of an algorithm's page, and then ones that rise until a leader is replaced.
  [testDefaultBounds, "required"],
  [searchFitted, "once"],
  [extendFitted, "required"],
  [searchRisingBounds, "required"],
  [searchFar, "once"],
  [searchLoopsWithinBounds, "once"],
  // 9. Small searches on the rungs that have had none.
  [extendAllTerms, "all"],
  [glance, "all"],
];

/** If an option names a search, or the number of all states is wanted. */
const planOfOneSearch: Plan = [
  [searchAlone, "once"],
  [examineEpochs, "once"],
  [searchAgain, "required"],
  [testDefaultBounds, "required"],
  [glance, "all"],
];

/** A promise has no use for bounds of the checker's choice, which give no pass, or for answers that no pass needs. */
const beyondPromises: readonly Step[] = [
  searchRisingBounds,
  searchFar,
  searchLoopsWithinBounds,
  extendAllTerms,
  glance,
];

const planOfLongHunt: Plan = [
  [searchFirstLevels, "once"],
  [huntMixturesLonger, "once"],
];

/** The plans of the lowest efforts are parts of the usual one. */
const shortPlans: Readonly<Partial<Record<Effort, Plan>>> = {
  promise: usualPlan.filter(([step]) => !beyondPromises.includes(step)),
  mixed: [
    [searchFirstLevels, "once"],
    [huntMixtures, "once"],
  ],
  "further mixed": planOfLongHunt,
  "long mixed": planOfLongHunt,
  early: [
    [searchFirstLevels, "once"],
    [huntBriefly, "once"],
    [searchFurther, "once"],
  ],
  hunt: [
    [recallAllTerms, "required"],
    [searchFirstLevels, "once"],
    [huntBriefly, "once"],
  ],
  page: [
    [searchFitted, "once"],
    [searchFirstState, "once"],
    [huntBeyondBounds, "once"],
  ],
};

/** Takes all steps. Yields progress. */
export function* followPlan(inquiry: Inquiry): Generator<Progress, void> {
  const { given, claims, rungs, options } = inquiry;
  const plan = inquiry.isOneSearch ? planOfOneSearch : (shortPlans[options.effort ?? "check"] ?? usualPlan);
  for (const [step, where] of plan) {
    for (const rung of where === "once" ? [given] : rungs.filter(({ isRequired }) => isRequired || where === "all")) {
      // The first search always begins. Until it reads the signal, Ctrl-C ends a step that never returns.
      const isFirst = inquiry.findings.listSearches(given).length === 0;
      if (!isFirst && inquiry.isOver) return;
      const open = isFirst ? claims : inquiry.listOpen(rung).filter((claim) => isDue(inquiry, claim, rung, where));
      if (open.length > 0 || where === "once") yield* step(inquiry, { rung, claims: open });
    }
  }
}

/** A rung with more requests has all runs of the one before, so its search is worth its share only after that has ended. */
function isDue({ findings }: Inquiry, { name }: Claim, { milder }: Rung, where: string): boolean {
  return milder === undefined || findings.findAnswer(name, milder) !== undefined || where === "all";
}
