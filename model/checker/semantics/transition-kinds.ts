/** The kinds of transitions, as numbers: those of one process, and those of the whole cluster. */

/**
 * The kinds of transitions of one process, except crashes in the middle of a step:
 * those are in {@link tornSteps}. For each kind a cell has a list of transitions,
 * which is computed on first use.
 */
export const transitionKinds = {
  /** Transitions without a budget: start, delivery over a link that is not cut, time-out; arrival at a process that is down. */
  free: 0,
  /** Arrival over a cut link. */
  cutOff: 1,
  lose: 2,
  duplicate: 3,
  /** Crash of a process that may return. */
  crash: 4,
  /** Crash of a process that cannot return. */
  crashForEver: 5,
  restart: 6,
  amnesia: 7,
  request: 8,
  /** Crash of a process that may return, with its last write lost. */
  crashLosing: 11,
} as const;

/**
 * The kinds of steps of the reducer, each with its budget and with the kinds of
 * crashes in the middle of it: `torn` if the process may return after the crash,
 * and `tornForEver` if it cannot.
 */
export const tornSteps = [
  { step: "free", budget: null, torn: 9, tornForEver: 10 },
  { step: "duplicate", budget: "duplicates", torn: 12, tornForEver: 13 },
  { step: "request", budget: "requests", torn: 14, tornForEver: 15 },
  { step: "restart", budget: "restarts", torn: 16, tornForEver: 17 },
  { step: "amnesia", budget: "amnesia", torn: 18, tornForEver: 19 },
] as const;

/** The name of a kind of steps of the reducer. */
export type StepName = (typeof tornSteps)[number]["step"];

/** The number of a kind of transitions of one process: from {@link transitionKinds} or {@link tornSteps}. */
export type TransitionKind =
  | (typeof transitionKinds)[keyof typeof transitionKinds]
  | (typeof tornSteps)[number]["torn" | "tornForEver"];

/** The kinds of crashes in the middle of a step. */
export const tearing: readonly TransitionKind[] = tornSteps.flatMap(({ torn, tornForEver }) => [torn, tornForEver]);

/** How many kinds of transitions of one process there are: their numbers are the integers below. */
export const kindCount: number = Object.keys(transitionKinds).length + tearing.length;

/** The kinds of transitions in which a message arrives and also stays in flight. */
export const duplicating: ReadonlySet<TransitionKind> = kindsWith("duplicate");

/** The kinds of transitions in which a crashed process returns, even if it crashes again in its start step. */
export const returning: ReadonlySet<TransitionKind> = kindsWith("restart", "amnesia");

function kindsWith(...names: readonly StepName[]): ReadonlySet<TransitionKind> {
  return new Set(tornSteps.filter(({ step }) => names.includes(step)).flatMap(kindsIn));
}

/** The kinds in a row of {@link tornSteps}: of the step itself, and of the crashes in the middle of it. */
export function kindsIn({ step, torn, tornForEver }: (typeof tornSteps)[number]): readonly TransitionKind[] {
  return [transitionKinds[step], torn, tornForEver];
}

/**
 * Identifies the transition from a state to a successor: the kind, the position of
 * the process, and the index in the list of that kind. In a transition of the
 * cluster, `position` is -1, and `index` is the number of the cut or the position
 * of the process whose clock errs.
 */
export interface TransitionId {
  readonly kind: TransitionKind | GlobalTransition;
  readonly position: number;
  readonly index: number;
}

/** The kinds of transitions of the whole cluster: ticks, and partitions that begin and heal. */
export const globalTransitions = {
  tick: -1,
  cut: -2,
  heal: -3,
  missedTick: -4,
  extraTick: -5,
  lateTick: -6,
} as const;

/** One of {@link globalTransitions}. */
export type GlobalTransition = (typeof globalTransitions)[keyof typeof globalTransitions];
