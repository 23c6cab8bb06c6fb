/**
 * The hunt: seeded random runs that look for a violation. If they find none, that proves nothing.
 *
 * | file | job |
 * |---|---|
 * | `teams.ts`, `setting.ts` | what the runs share |
 * | `run.ts`, `timers.ts`, `watch.ts` | one run, and its claims |
 * | `walk.ts`, `drive.ts`, `mood.ts`, `faults.ts`, `choose.ts` | the random moves, with faults and requests |
 * | `ambush.ts` | other moves, whose faults wait for the right moment |
 * | `rare.ts` | the earlier runs that are worth continuing |
 * | `tail.ts` | a fair end of a run, for the claims about infinite runs |
 * | `examine.ts` | turns what a run has found into a result |
 * | `shrink.ts`, `retake.ts` | fewer moves with the same finding |
 * | `actions.ts`, `confirm.ts` | the replay by the checker's own semantics |
 *
 * **Invariant.** A run stays within the scenario of its ground. A *catch* has a trace that the checker's own semantics
 * have produced. A run that only seems to miss a claim about infinite runs is a *suspect*, and becomes a catch only if a
 * search finds a fair loop after it.
 *
 * **Example.** Run 412 has a lost message, and two leaders after 310 moves. Shrinking leaves 21 of them. The replay takes
 * these and sees two leaders, too. The hunt goes on with the other claims until its moves are used up.
 */
import type { Claim } from "../../../spec/claim.ts";
import { checkScenario } from "../semantics/check-scenario.ts";
import type { Progress } from "../state-space/limits.ts";
import { InputError } from "../util/errors.ts";
import { choosingBy } from "../util/random.ts";
import { Dice } from "./dice.ts";
import { capture, explain, pursue } from "./examine.ts";
import type { Ground, Hunt, Prey } from "./question.ts";
import { RareSteps } from "./rare.ts";
import { Setting } from "./setting.ts";
import { Teams } from "./teams.ts";
import { takeWalk, type Walk } from "./walk.ts";

export type { Ground, Hunt, Prey } from "./question.ts";

/** A claim is given up on a ground after so many findings that the checker has not confirmed. */
const mostDismissals = 3;

/** An optional ground gets this share of the moves of any other. */
export const optionalShare: number = 1 / 4;

/** The hunt yields after this many moves. */
const movesAtOnce = 2_000;

/** One ground during a hunt. */
interface Field {
  readonly isOptional: boolean;
  setting: Setting;
  readonly rare: RareSteps;
  moves: number;
  readonly dismissals: Map<Claim, number>;
}

/**
 * Hunts until its moves are used up, or every claim has a finding. The same input gives the same result. Yields progress.
 *
 * @throws InputError if a ground that is not optional is invalid, or if the model breaks its contract there
 */
export function* hunt(question: Hunt): Generator<Progress, readonly Prey[]> {
  const { grounds, seed, signal } = question;
  const found: Prey[] = [];
  let fields = grounds.flatMap((ground) => openField(question, ground));
  let moves = 0;
  let yielded = 0;
  for (let index = 0; fields.length > 0 && moves < question.moves && signal?.aborted !== true; index++) {
    const field = fields.reduce((least, one) => (one.moves < least.moves ? one : least));
    try {
      const walk = takeWalk(field.setting, field.rare, new Dice(choosingBy(seed, index)), question.isAmbush);
      const { run, missed } = walk;
      const work = run.moves.length + run.nodes.length;
      field.moves += work / (field.isOptional ? optionalShare : 1);
      moves += work;
      const progress = { states: moves, transitions: moves, depth: run.moves.length, frontier: 0 };
      if (run.error !== null || run.watch.decided.size + missed.length > 0) {
        yield progress;
        for (const _ of examine(question, field, walk, found)) yield progress;
        if (isFinal(question, found.at(-1))) break;
        fields = fields.filter((one) => narrow(one, found));
      }
      if (moves - yielded < movesAtOnce) continue;
      yielded = moves;
      yield progress;
    } catch (error) {
      if (!field.isOptional || !(error instanceof InputError)) throw error;
      question.onRefusal?.(field.setting.scenario, error);
      fields = fields.filter((one) => one !== field && narrow(one, found));
    }
  }
  return found;
}

function isFinal({ worst, endsAtCatch = false }: Hunt, prey: Prey | undefined): boolean {
  return prey?.kind === "exception" || (prey?.kind === "catch" && (endsAtCatch || prey.claim.name === worst));
}

function openField(question: Hunt, { scenario, claims, isOptional = false }: Ground): readonly Field[] {
  const { model, parameters } = question;
  if (claims.length === 0) return [];
  try {
    checkScenario(model, scenario);
    const setting = new Setting(new Teams(model, scenario.nodes, parameters), scenario, claims);
    return [{ isOptional, setting, rare: new RareSteps(), moves: 0, dismissals: new Map() }];
  } catch (error) {
    if (!isOptional || !(error instanceof InputError)) throw error;
    question.onRefusal?.(scenario, error);
    return [];
  }
}

/** Leaves a field only the claims that are still worth its runs. Returns whether it has some. */
function narrow(field: Field, found: readonly Prey[]): boolean {
  const { claims } = field.setting;
  const isFound = (claim: Claim): boolean => found.some((prey) => "claim" in prey && prey.claim.name === claim.name);
  const left = claims.filter((claim) => !isFound(claim) && (field.dismissals.get(claim) ?? 0) < mostDismissals);
  if (left.length < claims.length) field.setting = field.setting.watching(left);
  return left.length > 0;
}

/** Shrinks and confirms all that a run has found, and adds it to `found`. Yields now and then. */
function* examine(question: Hunt, field: Field, walk: Walk, found: Prey[]): Generator<unknown, void> {
  const { run, missed } = walk;
  const { isOptional, dismissals } = field;
  const dismiss = (claim: Claim): void => void dismissals.set(claim, (dismissals.get(claim) ?? 0) + 1);
  for (const claim of run.watch.decided.keys()) {
    const prey = yield* capture(question, run, claim);
    if (prey === null) dismiss(claim);
    else found.push(prey);
  }
  if (question.endsAtCatch === true && isFinal(question, found.at(-1))) return;
  const isWorst = ({ name }: Claim): number => Number(name === question.worst);
  for (const claim of missed.toSorted((one, other) => isWorst(other) - isWorst(one))) {
    const prey = yield* pursue(question, walk, claim);
    if (prey === null) dismiss(claim);
    else if (isOptional && prey.kind === "suspect") dismissals.set(claim, mostDismissals);
    else found.push(prey);
    if (isFinal(question, found.at(-1))) return;
  }
  if (run.error === null) return;
  const exception = yield* explain(question, run);
  if (exception !== null) found.push(exception);
  else for (const claim of run.setting.claims) dismiss(claim);
}
