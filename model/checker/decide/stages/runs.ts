/** The stages that only look for runs. If they find none, that proves nothing. */
import { type Claim, isClaimed } from "../../../../spec/claim.ts";
import type { ExploreOptions } from "../../explore/options.ts";
import type { Exploration } from "../../explore/result.ts";
import { findLack } from "../../explore/tested.ts";
import { allowForAll } from "../../reduction/epochs/allowed.ts";
import { asymmetryOf } from "../../reduction/symmetry/asymmetry.ts";
import { circumstances } from "../../semantics/scenario.ts";
import type { Progress } from "../../state-space/limits.ts";
import { unlessRefused } from "../attempt.ts";
import { fewWalks } from "../choice-options.ts";
import { isPartOf } from "../facts.ts";
import { countWalkSteps } from "../failover.ts";
import { chooseDiagrams, suitsRounds } from "../in-sets.ts";
import type { Inquiry, Stage } from "../inquiry.ts";
import { replayRuns } from "../replay.ts";
import { needsBounds, searchLowest } from "./bounds.ts";

/** The most states of all searches with few messages together. */
const mostStatesWithFewMessages = 200_000;

/** Whether another search may get claims about states and steps. A claim about infinite runs needs the first one anyway. */
export function hasTurn({ isCounting, isFirstOver, first, infinite }: Inquiry): boolean {
  return !isCounting && (isFirstOver || first.growing !== null || infinite.length === 0);
}

/** A few aimed walks, which reach a late change of leader long before a search by levels does. */
export const firstWalks: Stage = {
  applies: hasTurn,
  run: (inquiry) => walk(inquiry, fewWalks),
  comesAgain: ({ isFirstOver }) => !isFirstOver,
};

/** Fewer are enough if something was seen to grow, since searches within bounds follow. */
export const moreWalks: Stage = {
  applies: (inquiry) => hasTurn(inquiry) && inquiry.isFirstOver,
  run: (inquiry) => walk(inquiry, (inquiry.first.growing !== null && needsBounds(inquiry) ? 2 : 9) * fewWalks),
};

/** Takes again the run in which something grows, and the counterexamples of milder scenarios. */
export const knownRuns: Stage = {
  applies: (inquiry) => inquiry.finite.length > 0 && listWalks(inquiry).length > 0,
  run(inquiry) {
    const { model, scenario, choice, first, finite } = inquiry;
    const isUseful = (name?: string): boolean => finite.some((claim) => claim.name === name);
    const known = choice.facts.runs.filter((run) => isUseful(run.claim) && isPartOf(run.scenario, scenario));
    const trace = first.growing?.trace?.();
    const where = listWalks(inquiry)[0]!;
    const verdicts = replayRuns(model, where, finite, trace === undefined ? known : [...known, { trace }]);
    inquiry.keep({ ...where, verdicts });
    return [];
  },
};

/**
 * Lowers each bound to 1, for the claims that are not made under these faults. Such a claim is often violated in the
 * first election. With many processes, diagrams see all of that in a small part of the time that a second one takes.
 */
export const lowestBounds: Stage = {
  applies(inquiry) {
    const { scenario, first } = inquiry;
    const isLarge = scenario.nodes > 3 && first.growing === null;
    return mayRefute(inquiry) && isLarge && suitsRounds(scenario) && scenario.timing === "timely";
  },
  *run(inquiry) {
    const { model, scenario, patience } = inquiry;
    const claims = listRefutable(inquiry).filter((claim) => !isClaimed(claim, circumstances(scenario, model)));
    yield* searchLowest(inquiry, claims, chooseDiagrams(model, scenario), patience / 4);
  },
};

/** Allows one message in flight for each process, and more while the searches end. The same work then reaches deeper. */
export const fewMessages: Stage = {
  applies: mayRefute,
  *run(inquiry) {
    const { nodes, bounds } = inquiry.scenario;
    const end = bounds["inflight"] ?? nodes * nodes + 1;
    let maxStates = Math.min(mostStatesWithFewMessages, inquiry.options.maxStates ?? mostStatesWithFewMessages);
    for (let inflight = nodes; inflight < end && maxStates > 0 && listRefutable(inquiry).length > 0; inflight++) {
      // A new state of a single process takes as long as many global states.
      const limits = { maxStates, maxCells: Math.ceil(maxStates / 4), findsGrowth: false };
      const search = yield* searchReduced(inquiry, inflight, limits);
      inquiry.keep(search, { inflight });
      if (search.stopped !== null || search.cut === 0) return;
      maxStates -= search.states;
    }
  },
};

/** Aimed walks for the open claims about states and steps, with a seed that no earlier ones had. Yields progress. */
export function* walk(inquiry: Inquiry, walks: number): Generator<Progress, void> {
  const { finite, scenario, choice } = inquiry;
  if (inquiry.isOver || finite.length === 0 || choice.hasWalks === false) return;
  const seed = (listWalks(inquiry).at(-1)?.walks?.seed ?? 0) + 1;
  const attempt = inquiry.begin(finite, {
    strategy: "walk",
    aimed: true,
    walks,
    steps: countWalkSteps(scenario),
    seed,
  });
  inquiry.keep(yield* attempt.spending());
}

function listWalks({ found }: Inquiry): readonly Exploration[] {
  return found.filter(({ strategy }) => strategy === "walk");
}

function mayRefute(inquiry: Inquiry): boolean {
  return hasTurn(inquiry) && inquiry.choice.hasWalks !== false && inquiry.patience > 0;
}

/** The claims about states and steps that would otherwise stay undecided, without their witnesses. */
function listRefutable({ finite, coverage, isCoverageEnough }: Inquiry): readonly Claim[] {
  const holding = isCoverageEnough ? coverage!.holding.filter((one) => findLack(one) === undefined) : [];
  return finite
    .filter(({ name, kind }) => kind !== "sometimes" && !holding.some(({ claim }) => claim === name))
    .map(({ witness: _, ...claim }) => claim);
}

/** Searches with the reductions that the model declares, or without them if they are refused. */
function* searchReduced(inquiry: Inquiry, inflight: number, limits: ExploreOptions): Generator<Progress, Exploration> {
  const { model, scenario } = inquiry;
  const claims = listRefutable(inquiry);
  const areAboutStates = claims.every(({ kind }) => kind === "always" || kind === "never");
  const symmetry = areAboutStates && asymmetryOf(model, scenario) === null;
  const relative = allowForAll(model, scenario, claims);
  if (symmetry || relative !== null) {
    const found = yield* unlessRefused(
      inquiry.begin(claims, { ...limits, symmetry, ...relative }, { inflight }).spending(),
    );
    if (found?.verdicts.every(({ undeclared }) => undeclared === undefined)) return found;
  }
  return yield* inquiry.begin(claims, limits, { inflight }).spending();
}
