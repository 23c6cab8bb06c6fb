/**
 * The step that searches with relative epochs, for a model that declares them. Unlike the graph for all terms, these
 * searches have real runs, so they can also refute a claim.
 */
import { type Claim, isLiveness } from "../../../../spec/claim.ts";
import type { ExploreOptions } from "../../explore/options.ts";
import type { Exploration } from "../../explore/result.ts";
import { allowShortcut, type Shortcut, suitsShortcut } from "../../reduction/epochs/allowed.ts";
import { asymmetryOf } from "../../reduction/symmetry/asymmetry.ts";
import type { Progress } from "../../state-space/limits.ts";
import { usualStatesOfACell } from "../budget.ts";
import type { Inquiry, Question } from "../inquiry.ts";
import { Refusals } from "../refusals.ts";
import { chooseDiagrams, mayDrift, suitsRounds } from "./diagrams.ts";

/** The width that is tried if the model declares none. The advice on declarations names it, too. */
const usualSaturation = 2;

export function* searchRelatively(inquiry: Inquiry, { rung, claims }: Question): Generator<Progress, void> {
  const { model, budget } = inquiry;
  const scenario = inquiry.reach(rung);
  if (allowShortcut("relative epochs", model, scenario, claims) === null) return;
  const ask = (isAboutRuns: boolean): Question => ({
    rung,
    claims: inquiry.listOpen(rung, claims).filter((claim) => isLiveness(claim) === isAboutRuns),
  });
  const drifts = (yield* inquiry.findGrowth(scenario, [], { isBrief: true, relativeEpochs: true })) !== null;
  // Walks can miss a drift: they restart a crashed process long before the others are far ahead. Default bounds give an
  // answer anyway.
  const isShort = drifts || mayDrift(scenario) || inquiry.hasDefaultBounds;
  const maxStates = isShort ? Math.min(budget.further, budget.brief) : budget.further;
  const work = 2 * budget.workDespiteGrowth;

  if (scenario.nodes > 3 && suitsRounds(scenario) && !drifts && budget.patience > 0) {
    const plain = ask(false).claims.filter(({ history }) => history === undefined);
    const way = { ...chooseDiagrams(model, scenario), maxStates: budget.inSets };
    const most = isShort ? budget.work : inquiry.choosePatience(rung);
    yield* searchAllowed(inquiry, "lowered rounds", { rung, claims: plain }, way, most);
  }
  const symmetry = asymmetryOf(model, scenario) === null;
  yield* searchAllowed(inquiry, "relative epochs", ask(false), { symmetry, maxStates }, work);
  yield* searchAllowed(inquiry, "relative epochs", ask(true), { maxStates }, work);
  yield* mergeGaps(inquiry, ask(true));
}

/** Searches for the claims that allow a shortcut. What symmetry refuses goes on without it. */
function* searchAllowed(
  inquiry: Inquiry,
  shortcut: Shortcut,
  { rung, claims }: Question,
  way: ExploreOptions,
  work: number,
): Generator<Progress, void> {
  const scenario = inquiry.reach(rung);
  const allowed = allowShortcut(shortcut, inquiry.model, scenario, claims);
  if (allowed === null) return;
  const asymmetric: Claim[] = [];
  yield* inquiry.refusals.searching(
    allowed.claims,
    (left) => inquiry.search({ rung, claims: left }, { ...way, ...allowed.options }, { scenario, work }),
    ({ code }, refused) => asymmetric.push(...(code.startsWith("symmetry") ? refused : [])),
  );
  const left = { rung, claims: inquiry.listOpen(rung, asymmetric) };
  if (way.symmetry === true) yield* searchAllowed(inquiry, shortcut, left, { ...way, symmetry: false }, work);
}

/**
 * Looks for infinite runs in which epochs drift apart. Without the declaration `saturation`, a loop might end at some
 * width of a gap that no test has tried. Then nothing is decided, and the run is only kept to be shown.
 */
function* mergeGaps(inquiry: Inquiry, { rung, claims }: Question): Generator<Progress, void> {
  const { model, refusals, budget, findings, options } = inquiry;
  const scenario = inquiry.reach(rung);
  const declared = model.epochs?.saturation;
  const maxStates = Math.min(budget.further, (declared === undefined ? 2 : 10) * usualStatesOfACell);
  // Each state of a single process costs many tests, and a log of epochs makes ever new ones.
  const { maxCells = 6_000 + maxStates / 25 } = options;
  const way = { relativeEpochs: true, needsMark: true, saturation: declared ?? usualSaturation, maxStates, maxCells };
  const fitting = claims.filter((claim) => suitsShortcut("merged gaps", model, scenario, claim));
  // What nobody has declared cannot fail its test.
  const found: Exploration | null = yield* (declared === undefined ? new Refusals() : refusals).searching(
    fitting,
    (left) => inquiry.explore({ rung, claims: left }, way, { scenario }),
  );
  if (found === null) return;
  const verdicts = found.verdicts.filter(({ verdict, liveness }) => verdict !== "undecided" && liveness !== undefined);
  if (declared !== undefined) return findings.add({ rung, search: { ...found, verdicts }, scope: inquiry.scope });
  for (const { claim, trace } of verdicts) {
    refusals.noteMissing(claim, "epochs.saturation");
    if (trace?.repeatsFrom !== undefined) refusals.longRuns.set(claim, trace);
  }
}
