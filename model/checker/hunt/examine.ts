/** Shrinks what a run has found, and lets the checker confirm it. All tasks yield now and then. */
import type { Claim, LivenessClaim } from "../../../spec/claim.ts";
import { copyWith } from "../../../spec/plain-state.ts";
import type { Scenario } from "../semantics/scenario.ts";
import { choosingBy } from "../util/random.ts";
import { fitToRun, writeSchedule } from "./actions.ts";
import { type Candidate, confirmException, confirmLoop, confirmRun, replayTrace } from "./confirm.ts";
import { Dice } from "./dice.ts";
import type { Move } from "./moves.ts";
import type { Hunt, Prey } from "./question.ts";
import { retakeMove } from "./retake.ts";
import { type Beginning, Run } from "./run.ts";
import type { Setting } from "./setting.ts";
import { type Attempt, shrink } from "./shrink.ts";
import { Goals, usualPatience } from "./tail.ts";
import type { Walk } from "./walk.ts";

/** The moves that shrinking may take for one finding. Few reports show the example of a `sometimes`. */
const workOfShrinking = { ofACatch: 150_000, ofASuspect: 30_000, ofAnExample: 3_000 } as const;

/** A tail misses its claim after this many times as long as a leader has to last. */
const patience = { whileShrinking: 3, ofASuspect: 8 * usualPatience } as const;

/** The trace of a suspect has this many steps after its last fault, for each process. */
const shownSteps = 20;

/** Takes moves in a new run, until it `isOver`. */
function retakeUntil(
  setting: Setting,
  beginning: Beginning,
  moves: readonly Move[],
  isOver: (run: Run) => boolean,
): Run {
  const run = new Run(setting, beginning);
  for (const move of moves) if (!isOver(run)) retakeMove(run, move);
  return run;
}

/** The scenarios that may have a run, from the mildest on. A claim sees the disk of a crashed process only if it can return. */
function listScenarios(run: Run, least: Scenario): readonly Scenario[] {
  const fitted = fitToRun(run, least);
  const { crashes, restarts, amnesia } = run.scenario;
  const withReturns = fitted.crashes === 0 ? [] : [{ ...fitted, crashes, restarts, amnesia }];
  return [fitted, ...withReturns, run.scenario];
}

/** The first result of `confirm` for a run in one of its scenarios. */
function confirmMildest<R>(
  { model, least }: Hunt,
  { schedule, run }: ReturnType<typeof writeSchedule>,
  confirm: (candidate: Candidate) => R | null,
): { readonly candidate: Candidate; readonly result: R } | null {
  for (const scenario of listScenarios(run, least)) {
    const candidate = { model, scenario, schedule };
    const result = confirm(candidate);
    if (result !== null) return { candidate, result };
  }
  return null;
}

/** The catch for a claim about states or steps; `null` if the checker does not confirm it. */
export function* capture(question: Hunt, run: Run, claim: Claim): Generator<unknown, Prey | null> {
  const setting = run.setting.watching([claim]);
  const attempt: Attempt = (moves) => {
    const other = retakeUntil(setting, run.beginning, moves, ({ watch }) => watch.decided.size > 0);
    const length = other.watch.decided.get(claim);
    return { kept: length === undefined ? null : other.moves.slice(0, length), work: other.moves.length };
  };
  const work = claim.kind === "sometimes" ? workOfShrinking.ofAnExample : workOfShrinking.ofACatch;
  const moves = yield* shrink(run.moves.slice(0, run.watch.decided.get(claim)), attempt, work, question.signal);
  const written = writeSchedule(setting, run.beginning, moves);
  const found = confirmMildest(question, written, (candidate) => confirmRun(candidate, claim));
  return found && { kind: "catch", claim, scenario: found.candidate.scenario, trace: found.result };
}

/**
 * The run to an exception of the protocol; `null` if the checker sees no error in the run.
 *
 * @throws InputError if the run breaks another part of the contract
 */
export function* explain(question: Hunt, run: Run): Generator<unknown, Prey | null> {
  const { setting, beginning, scenario } = run;
  const attempt: Attempt = (moves) => {
    const other = retakeUntil(setting, beginning, moves, ({ error }) => error !== null);
    return { kept: other.error === null ? null : other.moves, work: other.moves.length };
  };
  const moves = yield* shrink(run.moves, attempt, workOfShrinking.ofACatch, question.signal);
  const { schedule } = writeSchedule(setting, beginning, moves);
  const model = copyWith(question.model, { claims: setting.claims });
  const found = confirmException({ model, scenario, schedule });
  return found && { kind: "exception", scenario, trace: found.trace, message: found.message! };
}

/** The catch or the suspect for a claim about infinite runs; `null` if a search or a longer tail has cleared the run. */
export function* pursue(question: Hunt, walk: Walk, claim: LivenessClaim): Generator<unknown, Prey | null> {
  const { signal, memory } = question;
  const { beginning } = walk.run;
  const setting = walk.run.setting.watching([claim]);
  const follow = (moves: readonly Move[], most: number): Walk => {
    const run = new Run(setting, beginning);
    const goals = new Goals(run, [claim]);
    for (const move of moves) retakeMove(run, move, () => goals.look());
    const faulty = run.moves.length;
    return { ...walk, run, faulty, missed: goals.follow(new Dice(choosingBy(walk.tailSeed)), most) };
  };
  const listFaulty = ({ run, faulty }: Walk): readonly Move[] => run.moves.slice(0, faulty);
  const attempt: Attempt = (moves) => {
    const other = follow(moves, patience.whileShrinking);
    return { kept: other.missed.length === 0 ? null : listFaulty(other), work: other.run.moves.length };
  };
  const fewer = attempt([]).kept ?? (yield* shrink(listFaulty(walk), attempt, workOfShrinking.ofASuspect, signal));
  if (isAborted(question)) return null;
  const shrunk = follow(fewer, usualPatience);
  const shown = shrunk.missed.length > 0 ? shrunk : walk;
  const written = writeSchedule(setting, beginning, listFaulty(shown));
  const found = confirmMildest(question, written, (candidate) => replayTrace(candidate, claim));
  if (found === null) return null;

  const { candidate } = found;
  const { scenario } = candidate;
  const limits = { ...(signal && { signal }), ...(memory && { memory }) };
  const loop = yield* confirmLoop(candidate, claim, fitToRun(written.run), limits, question.triesOrders);
  if (typeof loop !== "string") return { kind: "catch", claim, scenario, ...loop };
  // A way back may exist although a run has not taken it.
  if (loop === "none" || claim.kind === "recoverable" || isAborted(question)) return null;

  // A suspect turns a pass into no verdict, so a slow election must not make one.
  const { run, faulty, missed } = follow(listFaulty(shown), patience.ofASuspect);
  if (missed.length === 0) return null;
  const { schedule } = writeSchedule(setting, beginning, run.moves.slice(0, faulty + shownSteps * scenario.nodes));
  const trace = replayTrace({ ...candidate, schedule }, claim);
  return trace && { kind: "suspect", claim, scenario, trace, steps: run.moves.length };
}

function isAborted({ signal }: Hunt): boolean {
  return signal?.aborted === true;
}
