/**
 * How soon a predicate is true for good after the last fault, by brute force. The definition is in
 * docs/reference/semantics.md, and its details are in the comments of `StaysAfter`.
 */

import type { Model } from "../../../../spec/model.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { World } from "../../../../spec/world.ts";
import type { Scenario } from "../../semantics/scenario.ts";
import { settingOf } from "./explore.ts";
import { keyOf, type NaiveState } from "./state.ts";
import { type Cause, initialStates, type Row, successors } from "./successors.ts";
import { worldOf } from "./view.ts";

/** The same as `StaysAfter`. */
export interface NaiveStaysAfter {
  readonly since: "last fault" | "start";
  readonly worst: number | null;
  readonly mean: number | null;
}

/** A transition to a state by its number. */
export interface Edge {
  readonly to: number;
  readonly isTick: boolean;
  /** If it is a fault, its share of the step to which it belongs; else its probability. */
  readonly chance: number;
}

/** A state, as far as it matters here. */
export interface Node {
  readonly holds: boolean;
  readonly isPartitioned: boolean;
  /** The transitions that are faults. */
  readonly faults: readonly Edge[];
  readonly others: readonly Edge[];
}

/** All states, and the numbers of the initial ones. */
export interface Found {
  readonly nodes: readonly Node[];
  readonly initial: readonly number[];
}

/** The transitions that use no budget and do not heal. */
const faultless: readonly Row[] = ["start", "deliver", "drop", "timeout", "tick"];

/** Computes how soon `holds` is true for good. Bounds are ignored: nothing is known if they cut something. */
export function staysAfterNaively<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  { holds, mustHeal }: { readonly holds: (world: World<V>) => boolean; readonly mustHeal: boolean },
): NaiveStaysAfter {
  const found = graphOf(model as unknown as Model, scenario, holds as unknown as (world: World) => boolean);
  return staysAfterIn(found, mustHeal && scenario.failingLinks !== true);
}

/** The same in a graph. */
export function staysAfterIn({ nodes, initial }: Found, mustHeal: boolean): NaiveStaysAfter {
  const faults = nodes.flatMap((node) => node.faults);
  const starts: readonly (readonly [node: number, weight: number])[] =
    faults.length === 0
      ? initial.map((node) => [node, 1])
      : faults.filter(({ to }) => !mustHeal || !nodes[to]!.isPartitioned).map(({ to, chance }) => [to, chance]);
  const most = mostTicks(nodes);
  const worst = Math.max(0, ...starts.map(([node]) => most[node]!));
  // A predicate can only become false if some path leads to a state in which it is.
  const disturbed = starts.filter(([node]) => most[node]! >= 0);
  return {
    since: faults.length === 0 ? "start" : "last fault",
    worst: worst === Number.POSITIVE_INFINITY ? null : worst,
    mean: disturbed.length === 0 ? null : meanTicks(nodes, disturbed),
  };
}

/**
 * By node: the most ticks on a path without faults that count, because the predicate is false
 * before the last of them or after it. Less than 0 if it cannot become false.
 */
function mostTicks(nodes: readonly Node[]): readonly number[] {
  const never = Number.NEGATIVE_INFINITY;
  let most = nodes.map(() => never);
  const better = ({ holds, others }: Node): number =>
    Math.max(
      holds ? never : 0,
      ...others.map(({ to, isTick }) => (isTick ? 1 : 0) + (holds ? most[to]! : Math.max(0, most[to]!))),
    );
  // Without a cycle that has a tick, a path has at most as many ticks as there are nodes.
  for (let changes = true; changes; ) {
    const next = nodes.map(better).map((ticks) => (ticks > nodes.length ? Number.POSITIVE_INFINITY : ticks));
    changes = next.some((ticks, node) => ticks !== most[node]);
    most = next;
  }
  return most;
}

/** The expected number of ticks that count, over some starts with their weights. */
function meanTicks(nodes: readonly Node[], starts: readonly (readonly [node: number, weight: number])[]): number {
  const reached = new Set(starts.map(([node]) => node));
  // Iterating over a set also visits what is added meanwhile.
  for (const node of reached) for (const { to } of nodes[node]!.others) reached.add(to);
  const mayFall = new Set([...reached].filter((node) => !nodes[node]!.holds));
  for (let before = -1; before < mayFall.size; ) {
    before = mayFall.size;
    for (const node of reached) if (nodes[node]!.others.some(({ to }) => mayFall.has(to))) mayFall.add(node);
  }
  const unknown = [...mayFall];
  const mean = (node: number, of: (edge: Edge) => number): number =>
    nodes[node]!.others.reduce((sum, edge) => sum + edge.chance * of(edge), 0);
  const chanceTo = (from: number, target: number): number => mean(from, ({ to }) => (to === target ? 1 : 0));
  /** Solves x = constant + the mean of x over the next states, for the states in which `isFree` is true. */
  const solved = (
    constant: (node: number) => number,
    isFree: (node: number) => boolean,
  ): ReadonlyMap<number, number> => {
    const rows = unknown.map((from) => [
      ...unknown.map((to) => (from === to ? 1 : 0) - (isFree(from) ? chanceTo(from, to) : 0)),
      constant(from),
    ]);
    return new Map(solution(rows).map((value, i) => [unknown[i]!, value]));
  };
  const falls = solved(
    (node) => (nodes[node]!.holds ? 0 : 1),
    (node) => nodes[node]!.holds,
  );
  const ticks = solved(
    (node) => mean(node, ({ isTick, to }) => (!isTick ? 0 : nodes[node]!.holds ? (falls.get(to) ?? 0) : 1)),
    () => true,
  );
  const weight = starts.reduce((sum, [, share]) => sum + share, 0);
  return starts.reduce((sum, [node, share]) => sum + share * ticks.get(node)!, 0) / weight;
}

/** Solves linear equations by elimination. The last entry of each row is its right side. */
function solution(rows: number[][]): readonly number[] {
  for (const column of rows.keys()) {
    const pivot = rows.reduce(
      (best, row, i) => (i >= column && Math.abs(row[column]!) > Math.abs(rows[best]![column]!) ? i : best),
      column,
    );
    [rows[column], rows[pivot]] = [rows[pivot]!, rows[column]!];
    const divisor = rows[column]![column]!;
    for (const [i, row] of rows.entries()) {
      if (i === column || row[column] === 0) continue;
      const factor = row[column]! / divisor;
      for (let k = column; k < row.length; k++) row[k]! -= factor * rows[column]![k]!;
    }
  }
  return rows.map((row, i) => row.at(-1)! / row[i]!);
}

function graphOf(model: Model, scenario: Scenario, holds: (world: World) => boolean): Found {
  const setting = settingOf({ ...model, claims: [] }, scenario, undefined);
  const states: NaiveState[] = [];
  const numbers = new Map<string, number>();
  const numberOf = (state: NaiveState): number => {
    const key = keyOf(state);
    if (!numbers.has(key)) numbers.set(key, states.push(state) - 1);
    return numbers.get(key)!;
  };
  const initial = [...new Set(initialStates(setting).map(numberOf))];
  const nodes: Node[] = [];
  // Iterating over a list also visits what is added meanwhile.
  for (const state of states) {
    const moves = [...successors(setting, state)];
    const outcomesOf = ({ row, cause }: { row: Row; cause?: Cause }): number =>
      // A step that is torn after another message is another fault.
      cause === undefined || row === "tornStep" ? 1 : moves.filter((other) => other.cause === cause).length;
    const edgesOf = (isFault: boolean): readonly Edge[] =>
      moves
        .filter(({ row }) => faultless.includes(row) !== isFault)
        .map((move) => ({ to: numberOf(move.after), isTick: move.row === "tick", chance: 1 / outcomesOf(move) }));
    const others = edgesOf(false);
    const steps = others.reduce((sum, { chance }) => sum + chance, 0);
    nodes.push({
      holds: holds(worldOf(setting, state, undefined)),
      isPartitioned: state.cut !== null,
      faults: edgesOf(true),
      others: others.map((edge) => ({ ...edge, chance: edge.chance / steps })),
    });
  }
  return { nodes, initial };
}
