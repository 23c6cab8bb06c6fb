/** The mood of a run: how hasty its timers are, and which processes and links are slow. */
import type { Dice } from "./dice.ts";
import type { Run } from "./run.ts";

export interface Mood {
  /** By position: the weight of a timeout. A message has 1, unless it is slow. */
  readonly hastes: readonly number[];
  /** Whether one timeout tends to follow another at once, so that two processes compete. */
  readonly hasRivals: boolean;
  /** The probability that a step sets its timers as short as possible. */
  readonly equalTimers: number;
  /** What is slow as a whole, how much of it, and its weight. */
  readonly scope: "link" | "kind" | "message";
  readonly slowShare: number;
  readonly slowness: number;
  /** The weight of a message that has arrived before, on a network that keeps it. */
  readonly repeats: number;
  /** The position of a process whose steps are slow, or -1. */
  readonly slowProcess: number;
  /**
   * The position of a process whose messages to the others are very slow, or -1. It acts like a partition that needs no
   * budget: the others go on without its news.
   */
  readonly remote: number;
  /** Whether the messages to that process are very slow, too. */
  readonly isRemoteDeaf: boolean;
}

export function drawMood({ scenario: { nodes, timing } }: Run, dice: Dice): Mood {
  const hastes = drawHastes(nodes, timing, dice);
  const common = dice.chance(0.5) ? dice.pick(hastes) : null;
  return {
    hastes: Array.from({ length: nodes }, () => common ?? dice.pick(hastes)),
    hasRivals: dice.chance(0.3),
    equalTimers: dice.pick([0, 0, 0.8, 1]),
    scope: dice.pick(["link", "kind", "message"] as const),
    slowShare: dice.pick([0, 0, 0.15, 0.3]),
    slowness: dice.pick([0.003, 0.02, 0.1]),
    repeats: dice.pick([0.0001, 0.001, 0.01, 0.3]),
    slowProcess: dice.chance(0.1) ? dice.below(nodes) : -1,
    remote: dice.chance(0.5) ? dice.below(nodes) : -1,
    isRemoteDeaf: dice.chance(0.5),
  };
}

function drawHastes(nodes: number, timing: Run["scenario"]["timing"], dice: Dice): readonly number[] {
  // Without time every timer is always due, and those of a large cluster would end every election.
  if (timing !== "timely") return [0.01, 0.03, 0.1, 0.4].map((haste) => (haste * 3) / nodes);
  // In a large cluster, dozens of timers end in one tick. That gives races, but hardly ever a leader.
  const isOrderly = nodes > 10 && dice.chance(0.5);
  return [0.03, 0.2, 1, 1, 30].map((haste) => (isOrderly ? haste * (10 / nodes) ** 3 : haste));
}

/** The weight of a message, or of all messages that are slow or fast together. */
export function drawWeight({ slowShare, slowness }: Mood, dice: Dice): number {
  return dice.chance(slowShare) ? slowness : 1;
}

/** The factor for the weight of a message between two positions. */
export function weighLink({ slowProcess, remote, isRemoteDeaf, slowness }: Mood, from: number, to: number): number {
  const isRemote = from !== to && (from === remote || (isRemoteDeaf && to === remote));
  if (isRemote) return slowness * slowness;
  return to === slowProcess ? slowness : 1;
}
