/** The strategy `depth`: runs a depth-first search within its limits, and makes the result. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { DepthFirstSearch } from "../explicit/depth-first.ts";
import { decidingAfter } from "../liveness/decide.ts";
import { type Growth, growthIn } from "../state-space/growth.ts";
import { limitReached, type Progress, pace, type Stopped, untilRefused } from "../state-space/limits.ts";
import { actionOf } from "../state-space/snapshots.ts";
import { minimised } from "../trace/minimise.ts";
import { traceOfActions } from "../trace/trace.ts";
import { isDecided, type Job } from "./options.ts";
import { profileOf } from "./profile.ts";
import type { Exploration } from "./result.ts";
import { type Decider, resultOf } from "./verdicts.ts";
import { Violations } from "./violations.ts";

/**
 * Explores depth first.
 *
 * @remarks
 * It ends as soon as every claim is decided and one is violated. If it is not stopped
 * and no path was longer than `maxDepth`, it has seen every state, and its counts are
 * those of a breadth-first search.
 */
export function* depthFirst<V extends Vocabulary>(job: Job<V>): Generator<Progress, Exploration> {
  const { space, claims, options } = job;
  const search = new DepthFirstSearch(space, options.maxDepth ?? Number.POSITIVE_INFINITY);
  const violations = new Violations(job);
  /** Before the end it is not made shorter: that looks at states of which the search has not decided whether to store them. */
  const firstPathOf = (claim: number): Decider => {
    const { path } = search.decisions.find((candidate) => candidate.claim === claim)!;
    return { steps: path.transitions.length, trace: () => undefined };
  };
  let stopped: Stopped = null;
  let decided = 0;
  // The limits are checked after the first state: from then on, Ctrl-C works.
  let left = 1;
  for (const end of untilRefused(search.run())) {
    if (end === "memory") stopped = "memory";
    if (search.decisions.length > decided) {
      decided = search.decisions.length;
      violations.note(search.decisions, firstPathOf);
      if (isDecided(job, search.decisions)) stopped = "decided";
      else if (violations.isEnough) stopped = "violated";
    }
    if (--left === 0) {
      left = pace;
      const { depth, waiting } = search;
      const growth = (): Growth | null => growthIn({ ...job, space });
      const found = violations.note([], firstPathOf);
      yield {
        states: search.seen.size,
        transitions: search.counts.transitions,
        depth,
        frontier: waiting,
        growth,
        ...found,
      };
      stopped ??= limitReached(space, search.seen.size, options);
    }
    if (stopped !== null) break;
  }
  if (stopped === null && search.tooDeep > 0) stopped = "depth";
  const findings = yield* decidingAfter(job, stopped, []);
  const deciderOf = (claim: number): Decider | undefined => {
    const decision = search.decisions.find((candidate) => candidate.claim === claim);
    if (decision === undefined) return undefined;
    const { states, transitions } = decision.path;
    const actions = transitions.map((transition, i) => actionOf(space, states[i]!, transition));
    const path = minimised(space, claims[claim]!, claim, { states, actions });
    return { steps: path.actions.length, trace: () => traceOfActions(space, path.states, path.actions) };
  };
  return resultOf(job, { ...search.counts, states: search.seen.size }, deciderOf, {
    stopped: stopped ?? findings.unfinished,
    findings,
    strategy: "depth",
    profile: options.profile === true ? profileOf(space, search.expanded()) : undefined,
  });
}
