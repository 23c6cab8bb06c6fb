/** Assigns its costs to each transition: the messages that it sends, and the ticks that pass. */
import type { Effect } from "../../../spec/effect.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { LabelOf } from "../liveness/edges.ts";
import type { TransitionId } from "../semantics/transition-kinds.ts";
import { globalTransitions, type TransitionKind, tearing, transitionKinds } from "../semantics/transition-kinds.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import type { Counts } from "./options.ts";

/** The number of counted messages among the effects of a step. */
export function sentBy<V extends Vocabulary>(effects: readonly unknown[], counts: Counts<V>): number {
  return (effects as readonly Effect<V>[]).filter((effect) => effect.type === "send" && counts(effect.message)).length;
}

/** The label of a transition that sends this many messages. */
export function labelOfMessages(messages: number): number {
  return messages * 4;
}

/** Reads a label: the messages, the ticks, and whether the transition is a crash. */
export const charged = {
  messages: (label: number): number => label >> 2,
  ticks: (label: number): number => (label >> 1) & 1,
  isCrash: (label: number): boolean => (label & 1) === 1,
} as const;

/** The kinds of transitions in which a process crashes. */
export const crashes: readonly number[] = [
  transitionKinds.crash,
  transitionKinds.crashForEver,
  transitionKinds.crashLosing,
  ...tearing,
];

/** The kinds of transitions in which a tick passes for all processes or all but one. */
const ticks: readonly number[] = [globalTransitions.tick, globalTransitions.lateTick, globalTransitions.missedTick];

/**
 * Computes the costs of each transition as one integer: see {@link charged}.
 *
 * @remarks
 * A message is counted when its step sends it, even if it is lost, merged with an equal one, or
 * sent over a missing link. A torn step counts the messages that it has sent. A late tick counts. A
 * tick that one process misses passes for the others, and counts. A tick that one process makes
 * alone does not count.
 */
export function chargesOf<V extends Vocabulary>({ cells, size }: StateSpace<V>, counts: Counts<V>): LabelOf {
  /** The labels of the transitions, by kind, position and cell. */
  const known = new Map<TransitionKind, Int32Array[][]>();
  const labelsOf = (kind: TransitionKind, position: number, cell: number): Int32Array =>
    Int32Array.from(cells.transitions(kind, position, cell), ({ effects }) => {
      return labelOfMessages(sentBy(effects, counts)) + (crashes.includes(kind) ? 1 : 0);
    });
  return (state, { kind, position, index }: TransitionId) => {
    if (ticks.includes(kind)) return 2;
    if (kind < 0) return 0;
    const transition = kind as TransitionKind;
    let ofKind = known.get(transition);
    if (ofKind === undefined) known.set(transition, (ofKind = Array.from({ length: size }, () => [])));
    const cell = state[position]!;
    return (ofKind[position]![cell] ??= labelsOf(transition, position, cell))[index]!;
  };
}

/**
 * The number of messages that a configuration sends in the start steps before its initial states.
 * It is 0 if processes start later, in steps of their own.
 */
export function sentAtTheStart<V extends Vocabulary>(
  { protocol, size, scenario }: StateSpace<V>,
  configuration: number,
  counts: Counts<V>,
): number {
  if (scenario.start === "staggered") return 0;
  let sent = 0;
  for (let position = 0; position < size; position++) {
    const { effects } = protocol.step(configuration, position, protocol.boot(configuration, position, -1), {
      type: "start",
    });
    sent += sentBy(effects, counts);
  }
  return sent;
}
