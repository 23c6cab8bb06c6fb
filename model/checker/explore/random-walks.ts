/** The strategy `walk`: takes random walks within its limits, and makes the result. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { AimAtLeader } from "../explicit/aim.ts";
import { CheckedWalk, RandomWalker } from "../explicit/random-walk.ts";
import { findForeign } from "../semantics/foreign.ts";
import { limitReached, type Progress, type Stopped } from "../state-space/limits.ts";
import { type ActionPath, minimised } from "../trace/minimise.ts";
import { traceOfActions } from "../trace/trace.ts";
import { StateMap } from "../util/int-maps.ts";
import { choosingBy } from "../util/random.ts";
import type { Job } from "./options.ts";
import { TransitionCounts } from "./profile.ts";
import type { Exploration } from "./result.ts";
import { type Decider, resultOf } from "./verdicts.ts";
import { Violations } from "./violations.ts";

/** Whether a visited state is known to have no successor. */
const marks = { seen: 0, terminal: 1 } as const;

/** The number of steps between two checks of the limits: a step on a large cluster takes as long as many states of a search. */
const stepsBetweenChecks = 1 << 9;

/** The same for a program in another language, which may repeat its whole run for each new step. */
const stepsBetweenChecksOfAProgram = 1 << 4;

/**
 * Takes many random walks.
 *
 * @remarks
 * Each walk has its own sequence of choices, which depends on the seed and on the
 * number of the walk. Every walk evaluates all claims again, and the shortest
 * violation is reported. Once every other claim is decided, a walk ends when it can
 * no longer become the shortest. Visited states are counted exactly, but walks never
 * prove that an `always` claim holds.
 */
export function* randomWalks<V extends Vocabulary>(job: Job<V>): Generator<Progress, Exploration> {
  const { space, claims, options } = job;
  const { walks = 1_000, steps = 1_000, seed = 1 } = options;
  const most = Math.min(steps, space.scenario.bounds["depth"] ?? Number.POSITIVE_INFINITY);
  const walker = new RandomWalker(space, options.aimed === true ? new AimAtLeader(space) : undefined);
  const totals = options.profile === true ? new TransitionCounts(space) : undefined;
  if (totals !== undefined) walker.onBeyond = (next, before, by) => totals.beyondOf(next, before, by);
  const seen = new StateMap(space.size + 1);
  const starts = new StateMap(space.size + 1);
  /** By claim, the shortest walk that decided it. */
  const best = new Map<number, ActionPath>();
  const counts = { transitions: 0, terminal: 0, depth: 0 };
  const violations = new Violations(job);
  const pace = findForeign(job.model.protocol) === undefined ? stepsBetweenChecks : stepsBetweenChecksOfAProgram;
  let taken = 0;
  // The limits are checked after the first step: from then on, Ctrl-C works.
  let left = 1;
  let stopped: Stopped = null;

  /** The length up to which a walk can still decide a claim, or find a shorter violation. */
  const usefulLength = (): number => {
    if (claims.length === 0 || options.toTheEnd === true) return most;
    const lengths = claims.map(({ kind }, i) => {
      const known = best.get(i)?.actions.length;
      return known === undefined ? most : kind === "sometimes" ? 0 : known - 1;
    });
    return Math.min(most, Math.max(...lengths));
  };
  const keepShortest = ({ decided, states, actions }: CheckedWalk<V>): void => {
    for (const [claim, length] of decided) {
      if (length >= (best.get(claim)?.actions.length ?? Number.POSITIVE_INFINITY)) continue;
      best.set(claim, { states: states.slice(0, length + 1), actions: actions.slice(0, length) });
    }
  };

  for (; stopped === null && taken < walks && usefulLength() > 0; taken++) {
    space.evaluator.reopen();
    const walk = new CheckedWalk(space, choosingBy(seed, taken), walker);
    starts.set(walk.state, marks.seen);
    totals?.visit(walk.state);
    if (seen.get(walk.state) < 0) seen.set(walk.state, marks.seen);
    const longest = usefulLength();
    while (walk.actions.length < longest && stopped === null) {
      const before = walk.state;
      const step = walk.step();
      if (step === null) break;
      counts.transitions++;
      totals?.walkStep(before, step);
      if (seen.get(step.state) < 0) seen.set(step.state, marks.seen);
      if (--left > 0) continue;
      left = pace;
      const depth = Math.max(counts.depth, walk.actions.length);
      const walked = { done: taken, all: walks };
      yield {
        states: seen.size,
        ...counts,
        depth,
        frontier: 1,
        walks: walked,
        ...violations.note([], () => undefined),
      };
      stopped = limitReached(space, seen.size, options);
    }
    counts.depth = Math.max(counts.depth, walk.actions.length);
    if (walk.isQuiet && seen.get(walk.state) !== marks.terminal) {
      counts.terminal++;
      seen.set(walk.state, marks.terminal);
    }
    keepShortest(walk);
    // A later walk may find a shorter way to it.
    const found = [...best].map(([claim, { actions }]) => ({ claim, steps: actions.length, trace: () => undefined }));
    violations.note(found, (claim) => found.find((one) => one.claim === claim));
    if (stopped === null && violations.isEnough) stopped = "violated";
  }
  const deciderOf = (claim: number): Decider | undefined => {
    const found = best.get(claim);
    if (found === undefined) return undefined;
    const { states, actions } = minimised(space, claims[claim]!, claim, found);
    return { steps: actions.length, trace: () => traceOfActions(space, states, actions) };
  };
  return resultOf(job, { ...counts, states: seen.size, initial: starts.size, cut: walker.cut }, deciderOf, {
    stopped: stopped ?? (taken < walks ? "decided" : "walks"),
    strategy: "walk",
    walks: { taken, steps: most, seed },
    profile: totals?.profile(seen.size),
  });
}
