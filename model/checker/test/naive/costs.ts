/**
 * Computes the highest and lowest costs of runs by brute force: numbers are improved until nothing changes
 * any more.
 */

import type { Model } from "../../../../spec/model.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { World } from "../../../../spec/world.ts";
import type { CountedFrom } from "../../costs/index.ts";
import { isBeyondBounds, settingOf } from "./explore.ts";
import type { NaiveScenario } from "./scenario.ts";
import { clusterOf, inFlight, keyOf, type NaiveState, type Setting } from "./state.ts";
import { initialStates, type Move, type Row, successors } from "./successors.ts";
import { worldOf } from "./view.ts";

/** The result, with the terms of `Cost`. */
export type NaiveCost =
  | { readonly kind: "exact"; readonly most: number; readonly least: number | null }
  | { readonly kind: "unbounded" | "open" | "never" };

/** What to compute. */
export interface NaiveCostOptions<V extends Vocabulary> {
  readonly from: CountedFrom;
  readonly until: (world: World<V>) => boolean;
  /** The most states to explore. */
  readonly limit: number;
}

type Currency = "messages" | "ticks";

/** A state in which counting starts, and the cost until then. */
type Begin = readonly [node: number, spent: number];

interface Found {
  readonly nodes: readonly Node[];
  readonly initial: readonly number[];
}

interface Edge {
  readonly to: number;
  readonly cost: number;
  readonly isCrash: boolean;
}

interface Node {
  readonly state: NaiveState;
  readonly isGoal: boolean;
  /** Whether successors were cut off, other than by a crash. */
  readonly isCut: boolean;
  readonly isCutAtCrash: boolean;
  readonly edges: readonly Edge[];
}

/**
 * Computes the costs in messages and in ticks.
 *
 * @returns `null` if there are more than `limit` states
 */
export function reckonNaively<V extends Vocabulary>(
  model: Model<V>,
  scenario: NaiveScenario,
  { from, until, limit }: NaiveCostOptions<V>,
): Readonly<Record<Currency, NaiveCost>> | null {
  const setting = settingOf(model as unknown as Model, scenario, []);
  const reckoned = (currency: Currency): NaiveCost | null => {
    const found = nodesOf(setting, until as (world: World) => boolean, currency, limit);
    return found === null ? null : reckon(setting, found, currency, from);
  };
  const messages = reckoned("messages");
  return messages === null ? null : { messages, ticks: reckoned("ticks")! };
}

/**
 * Each state starts with a cost of 0. In each round, its cost becomes the highest sum of the cost of a
 * transition and that of the next state. If a cost still grows after as many rounds as there are states, it
 * is unbounded (as in the algorithm of Bellman and Ford), and so are the costs of all states that lead there.
 */
function reckon(setting: Setting, { nodes, initial }: Found, currency: Currency, from: CountedFrom): NaiveCost {
  const begins: readonly Begin[] =
    from === "beginning"
      ? initial.map((node) => [node, sentAtTheStart(setting, nodes[node]!.state, currency)])
      : crashesIn(nodes, from === "crash at rest").map((node) => [node, 0]);
  const under = metFrom(
    nodes,
    begins.map(([node]) => node),
  );
  const most = nodes.map(() => 0);
  const better = (node: number): number =>
    Math.max(most[node]!, ...nodes[node]!.edges.map(({ to, cost }) => cost + most[to]!));
  for (let round = 0, grows = true; grows && round <= nodes.length; round++) {
    grows = false;
    for (const node of under) {
      const now = better(node);
      grows ||= now > most[node]!;
      most[node] = now;
    }
  }
  const endless = leadingTo(nodes, under, (node) => better(node) > most[node]!);
  if (begins.some(([node]) => endless.has(node))) return { kind: "unbounded" };
  const isBeforeOpen = from !== "beginning" && isOpenBefore(setting, { nodes, initial }, from === "crash at rest");
  if (isBeforeOpen || [...under].some((node) => isOpen(nodes[node]!))) return { kind: "open" };
  if (begins.length === 0) return { kind: "never" };
  return {
    kind: "exact",
    most: Math.max(...begins.map(([node, spent]) => spent + most[node]!)),
    least: leastOf(nodes, under, begins),
  };
}

/**
 * Whether a successor was cut off that may matter if counting starts with a crash. If there can be only one
 * crash, these are successors before the crash, and crashes that would be counted. If there can be several,
 * or if the depth is bounded, all successors matter. The states after the crash are checked separately.
 */
function isOpenBefore({ scenario }: Setting, { nodes, initial }: Found, isAtRest: boolean): boolean {
  const isOnlyOne = scenario.crashes === 1 && scenario.tornSteps === 0 && scenario.bounds["depth"] === undefined;
  if (!isOnlyOne) return nodes.some(isOpen);
  const found = new Set(initial);
  for (const node of found) for (const { to, isCrash } of nodes[node]!.edges) if (!isCrash) found.add(to);
  return [...found].some((number) => {
    const node = nodes[number]!;
    return node.isCut || (node.isCutAtCrash && isCounted(node, isAtRest));
  });
}

function isOpen({ isCut, isCutAtCrash }: Node): boolean {
  return isCut || isCutAtCrash;
}

function nodesOf(setting: Setting, until: (world: World) => boolean, currency: Currency, limit: number): Found | null {
  const numbers = new Map<string, number>();
  const queue: { readonly state: NaiveState; readonly depth: number }[] = [];
  const numberOf = (state: NaiveState, depth: number): number => {
    const key = keyOf(state);
    const known = numbers.get(key);
    if (known !== undefined) return known;
    numbers.set(key, queue.length);
    return queue.push({ state, depth }) - 1;
  };
  const initial = [...new Set(initialStates(setting).map((state) => numberOf(state, 0)))];
  const nodes: Node[] = [];
  for (const { state, depth } of queue) {
    if (queue.length > limit) return null;
    const isGoal = until(worldOf(setting, state, undefined));
    const isTooDeep = depth === setting.scenario.bounds["depth"];
    const moves = isTooDeep ? [] : [...successors(setting, state)];
    const within = moves.filter(({ after }) => !isBeyondBounds(setting, after));
    const edges = within.map((move): Edge => {
      return { to: numberOf(move.after, depth + 1), cost: costOf(move, currency), isCrash: crashes.includes(move.row) };
    });
    const beyond = moves.filter(({ after }) => isBeyondBounds(setting, after));
    const isCut = isTooDeep || beyond.some(({ row }) => !crashes.includes(row));
    nodes.push({ state, isGoal, isCut, isCutAtCrash: beyond.some(({ row }) => crashes.includes(row)), edges });
  }
  return { nodes, initial };
}

const crashes: readonly Row[] = ["crash", "tornStep", "lostWrite"];

function costOf({ row, sent = [] }: Move, currency: Currency): number {
  if (currency === "messages") return sent.length;
  return row === "tick" || row === "lateTick" || row === "missedTick" ? 1 : 0;
}

/** How many messages were sent before an initial state. */
function sentAtTheStart({ model: { protocol }, scenario }: Setting, state: NaiveState, currency: Currency): number {
  if (currency === "ticks" || scenario.start === "staggered") return 0;
  const sent = state.processes.flatMap((_, index) => {
    const cluster = clusterOf(state, index);
    const [, ...effects] = protocol.step(cluster, protocol.init(cluster), { type: "start" });
    return effects.filter(({ type }) => type === "send");
  });
  return sent.length;
}

/** Whether counting may start with a crash in this state. */
function isCounted({ state, isGoal }: Node, isAtRest: boolean): boolean {
  return isGoal && !(isAtRest && inFlight(state) > 0);
}

/** The states after a crash with which counting starts: the goal was reached before the crash, and is not after it. */
function crashesIn(nodes: readonly Node[], isAtRest: boolean): readonly number[] {
  return nodes.flatMap((node) => {
    if (!isCounted(node, isAtRest)) return [];
    return node.edges.filter(({ to, isCrash }) => isCrash && !nodes[to]!.isGoal).map(({ to }) => to);
  });
}

/** The states that can be reached from some states before the goal is reached. */
function metFrom(nodes: readonly Node[], begins: readonly number[]): ReadonlySet<number> {
  const met = new Set(begins.filter((node) => !nodes[node]!.isGoal));
  // Iterating over a set also visits what is added meanwhile.
  for (const node of met) for (const { to } of nodes[node]!.edges) if (!nodes[to]!.isGoal) met.add(to);
  return met;
}

/** The states from which a state can be reached for which `is` is true. */
function leadingTo(
  nodes: readonly Node[],
  under: ReadonlySet<number>,
  is: (node: number) => boolean,
): ReadonlySet<number> {
  const leads = new Set([...under].filter(is));
  for (let before = -1; before < leads.size; ) {
    before = leads.size;
    for (const node of under) if (nodes[node]!.edges.some(({ to }) => leads.has(to))) leads.add(node);
  }
  return leads;
}

/** The lowest cost of reaching the goal. */
function leastOf(nodes: readonly Node[], under: ReadonlySet<number>, begins: readonly Begin[]): number | null {
  const least = nodes.map(({ isGoal }) => (isGoal ? 0 : Number.POSITIVE_INFINITY));
  for (let shrinks = true; shrinks; ) {
    shrinks = false;
    for (const node of under) {
      const now = Math.min(...nodes[node]!.edges.map(({ to, cost }) => cost + least[to]!));
      shrinks ||= now < least[node]!;
      least[node] = now;
    }
  }
  const best = Math.min(...begins.map(([node, spent]) => spent + least[node]!));
  return best === Number.POSITIVE_INFINITY ? null : best;
}
