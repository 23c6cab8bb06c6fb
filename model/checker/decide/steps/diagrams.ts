/** The steps that search on decision diagrams, without further bounds. */
import { type Claim, isLiveness } from "../../../../spec/claim.ts";
import type { Model } from "../../../../spec/model.ts";
import type { ExploreOptions } from "../../explore/options.ts";
import { allowShortcut, type Shortcut, suitsShortcut } from "../../reduction/epochs/allowed.ts";
import { asymmetryOf } from "../../reduction/symmetry/asymmetry.ts";
import { hazards, type Scenario } from "../../semantics/scenario.ts";
import { type Progress, usualMostStates } from "../../state-space/limits.ts";
import type { Inquiry, Question } from "../inquiry.ts";
import { isFinished } from "../judge.ts";
import { type Share, unlessRefused } from "../search.ts";
import { isWorthWhole, seemsFinite } from "./breadth.ts";

/** Diagrams get this much work before they must keep up with breadth first, which finds about this many states in each unit. */
const grace = 1_000;
const statesPerMillisecond = 300;

/** While each level adds this share of all states, diagrams get several times the grace: they gain with the width. */
const wideLevel = 1 / 5;
const graceOfWideLevels = 4 * grace;

/** Ends a round in which processes reach ever new states. */
const maxCells = 200_000;

/** Whether diagrams are slower than breadth first would be, and that could still end. */
export function isBehindBreadth({ states, frontier }: Progress, work: number): boolean {
  const isEarly = work <= (frontier > wideLevel * states ? graceOfWideLevels : grace);
  return !isEarly && states < Math.min(statesPerMillisecond * work, usualMostStates);
}

/** Diagrams often see millions of states in less time than the first hunt takes. A table has no such questions. */
export function* glanceAtDiagrams(inquiry: Inquiry, question: Question): Generator<Progress, void> {
  if (inquiry.isOneOfMany) return;
  yield* tryDiagrams(inquiry, question, Math.min(grace, inquiry.choosePatience(question.rung)));
}

/** An early turn where diagrams mostly win: by levels without time, and in rounds with many processes. */
export function* tryDiagrams(
  inquiry: Inquiry,
  { rung, claims }: Question,
  patience: number = inquiry.choosePatience(rung),
): Generator<Progress, void> {
  const { scenario } = rung;
  const { inSets } = inquiry.budget;
  const open = inquiry.listUnanswered(rung, claims);
  const isLarge = scenario.nodes > 3 || scenario.timing === "asynchronous";
  if (!isLarge || patience === 0 || open.length === 0 || open.some(isLiveness) || "spread" in scenario.bounds) return;
  if ((yield* inquiry.findGrowth(scenario, open, { isBrief: true })) !== null) return;
  const limits = { work: patience, isHopeless: isBehindBreadth };
  if (scenario.nodes > 3) return yield* searchByHistory(inquiry, { rung, claims: open }, limits);
  const asked = rung === inquiry.given ? inquiry.claims.filter((claim) => !isLiveness(claim)) : open;
  yield* unlessRefused(inquiry.search({ rung, claims: asked }, { strategy: "diagrams", maxStates: inSets }, limits));
}

/** The last turn for a model that seems to be finite. */
export function* searchInRounds(inquiry: Inquiry, { rung, claims }: Question): Generator<Progress, void> {
  const open = inquiry.listUnanswered(rung, claims).filter((claim) => !isLiveness(claim));
  const patience = inquiry.choosePatience(rung);
  if (open.length === 0 || patience === 0 || rung.scenario.timing !== "timely") return;
  const question = { rung, claims: open };
  if (yield* isWorthWhole(inquiry, question)) yield* searchByHistory(inquiry, question, { work: patience });
}

/** Diagrams often decide the claims about infinite runs in a small part of the time that the long hunt takes. */
export function* glanceAtRunsInSets(inquiry: Inquiry, question: Question): Generator<Progress, void> {
  if (inquiry.isOneOfMany) return;
  yield* searchRunsInSets(inquiry, question, Math.min(grace, inquiry.choosePatience(question.rung)));
}

/** The claims about infinite runs: with relative epochs, with merged gaps, or else with the epochs as they are. */
export function* searchRunsInSets(
  inquiry: Inquiry,
  { rung, claims }: Question,
  patience: number = inquiry.choosePatience(rung),
): Generator<Progress, void> {
  const { budget, refusals } = inquiry;
  const scenario = inquiry.reach(rung);
  const listOpen = (): readonly Claim[] => inquiry.listOpen(rung, claims).filter(isForSets);
  // Without ticks, all states are in one round, which can fill the memory before any limit is read.
  if (listOpen().length === 0 || scenario.timing !== "timely") return;
  const way = { strategy: "diagrams", maxCells, maxStates: budget.inSets } as const;
  const work = patience / (hasLongQueues(scenario) ? 4 : 1);
  const hasEnd = yield* seemsFinite(inquiry, { rung, claims: listOpen() });

  let isRelative = false;
  let drifts = mayDrift(scenario) && (inquiry.hasDefaultBounds || !hasEnd);
  for (const shortcut of ["lowered rounds", "merged gaps"] satisfies Shortcut[]) {
    const allowed = allowShortcut(shortcut, inquiry.model, scenario, listOpen());
    if (allowed === null || work === 0) continue;
    if (shortcut === "lowered rounds") {
      drifts ||= (yield* inquiry.findGrowth(scenario, [], { isBrief: true, relativeEpochs: true })) !== null;
      if (drifts) continue;
    }
    const found = yield* refusals.searching(allowed.claims, (left) =>
      inquiry.search({ rung, claims: left }, { ...way, ...allowed.options }, { scenario, work }),
    );
    isRelative ||= found !== null;
    // Merged gaps leave fewer states only if epochs drift apart.
    if (found !== null && !isFinished(found)) break;
  }
  if (drifts && inquiry.model.epochs?.saturation === undefined) {
    const waiting = listOpen().filter((claim) => suitsShortcut("merged gaps", inquiry.model, scenario, claim));
    for (const { name } of waiting) refusals.noteMissing(name, "epochs.saturation");
  }
  if (isRelative || work === 0 || !hasEnd || "inflight" in rung.scenario.bounds) return;
  yield* refusals.searching(inquiry.listUnanswered(rung, listOpen()), (left) =>
    inquiry.search({ rung, claims: left }, way, { work }),
  );
}

/** Diagrams have a set for each value of the history variables, so each variable gets a search of its own. */
function* searchByHistory(inquiry: Inquiry, { rung, claims }: Question, limits: Share): Generator<Progress, void> {
  const way = { ...chooseDiagrams(inquiry.model, rung.scenario), maxStates: inquiry.budget.inSets };
  for (const name of new Set([undefined, ...claims.map(({ history }) => history?.name)])) {
    const some = inquiry.listUnanswered(rung, claims).filter(({ history }) => history?.name === name);
    if (some.length === 0) continue;
    const question = { rung, claims: some };
    const found = yield* unlessRefused(inquiry.search(question, way, limits));
    if (found === null && way.symmetry === true)
      yield* unlessRefused(inquiry.search(question, { ...way, symmetry: false }, limits));
  }
}

/** Whether diagrams can decide a claim about infinite runs. */
export function isForSets(claim: Claim): boolean {
  return isLiveness(claim) && claim.kind !== "eventually" && claim.kind !== "leadsTo";
}

/** Whether the bounds of a scenario allow rounds. */
export function suitsRounds({ bounds }: Scenario): boolean {
  return bounds["inflight"] === undefined && bounds["depth"] === undefined;
}

/** Whether heartbeats can pile up for many ticks. Diagrams then end soon or not at all, and their steps get slow. */
export function hasLongQueues({ lateTicks = 0 }: Scenario): boolean {
  return lateTicks > 3;
}

/** The options of diagrams for claims about states and steps. */
export function chooseDiagrams(model: Model, scenario: Scenario): ExploreOptions {
  const rounds = suitsRounds(scenario);
  const symmetry = rounds && hazards(scenario).length > 0 && asymmetryOf(model, scenario) === null;
  return { strategy: "diagrams", rounds, symmetry };
}

/** Whether epochs are likely to drift apart: a process that is down or cut off keeps its epoch while the others go on. */
export function mayDrift({ restarts, partitions }: Scenario): boolean {
  return restarts + partitions > 0;
}
