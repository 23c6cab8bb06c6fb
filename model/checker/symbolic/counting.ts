/** Counts the transitions from sets of states. The time depends on the nodes of diagrams, not on the number of states. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { SearchCounts } from "../state-space/limits.ts";
import { type Diagrams, none, type States } from "./decision-diagrams.ts";
import { identity, PairCounts, type Relation, type Relations } from "./relations.ts";
import type { StateSets } from "./state-sets.ts";
import type { RelationStep } from "./transition-relation.ts";

const unlimited = Number.POSITIVE_INFINITY;

/** Adds the transitions within the bounds to `counts`, those that are cut, and the states that have neither. */
export function* countingSteps<V extends Vocabulary>(
  { diagrams, relations, steps, fields, mostInFlight }: StateSets<V>,
  states: States,
  counts: SearchCounts,
): Generator<false, void> {
  const known = new PairCounts(diagrams.count);
  const merge = mergingGuards(relations, fields.coreOf);
  const paths = new Float64Array(diagrams.count);
  for (const [environment, root] of states) {
    if (root === none) continue;
    const nodes = countPaths(diagrams, root, fields.length, paths);
    const countEnabled = (guard: number): number => {
      const field = guard === identity ? 0 : relations.fieldOf(guard);
      let sum = 0;
      for (const node of nodes[field]!) sum += paths[node]! * relations.pairs(node, guard, unlimited, known, field);
      return sum;
    };
    // A message in flight can arrive or be dropped, or its receiver can start, unless the network keeps messages.
    const quiet = fields.network.keeps ? identity : steps.whereNoMessages;
    let left = yield* diagrams.computing(() => relations.domain(root, quiet));
    for (const { chain, guard, isBeyond } of mostInFlight === unlimited
      ? merge(steps.of(environment))
      : steps.of(environment)) {
      const count = yield* diagrams.computing(() => countEnabled(guard));
      if (count === 0) continue;
      const taken = isBeyond
        ? 0
        : mostInFlight === unlimited
          ? count
          : relations.pairs(root, chain, mostInFlight, known);
      counts.transitions += taken;
      counts.cut += count - taken;
      left = yield* diagrams.computing(() => diagrams.minus(left, relations.domain(left, guard)));
    }
    counts.terminal += diagrams.size(left);
    for (const ofField of nodes) for (const node of ofField) paths[node] = 0;
  }
}

/** Joins the steps whose guards differ only in the cores, so that a diagram is read once for all of them. */
function mergingGuards(
  relations: Relations,
  coreOf: readonly number[],
): (steps: readonly RelationStep[]) => readonly RelationStep[] {
  const anyCore: Relation = (core) => core;
  const merged = new Map<string, number>();
  return (steps) => {
    const alike = new Map<string, RelationStep[]>();
    for (const step of steps) {
      const { group, guard, kind, isBeyond } = step;
      const rest = group === null ? guard : relations.replace(guard, coreOf[group.position]!, anyCore);
      const key = group === null ? `${alike.size}` : `${kind} ${rest} ${isBeyond}`;
      if (alike.has(key)) alike.get(key)!.push(step);
      else alike.set(key, [step]);
    }
    return [...alike.values()].map((some) => {
      const [first] = some as [RelationStep];
      if (some.length === 1) return first;
      const key = some.map(({ guard }) => guard).join();
      if (!merged.has(key)) {
        const all: number[][] = [];
        for (const { group } of some)
          group!.targets.forEach((after, core) => void (all[core] ??= []).push(...[after].flat()));
        merged.set(
          key,
          relations.replace(first.guard, coreOf[first.group!.position]!, (core) => all[core] ?? null),
        );
      }
      return { ...first, guard: merged.get(key)! };
    });
  };
}

/**
 * Writes the number of paths from the root to each node to `paths`, which is 0 everywhere.
 *
 * @returns the nodes, by field
 */
function countPaths(
  { starts, edges }: Diagrams,
  root: number,
  length: number,
  paths: Float64Array,
): readonly (readonly number[])[] {
  const nodes = [[root]];
  paths[root] = 1;
  while (nodes.length < length) {
    const next: number[] = [];
    for (const node of nodes.at(-1)!) {
      for (let i = starts[node]!; i < starts[node + 1]!; i += 2) {
        const below = edges[i + 1]!;
        if (paths[below] === 0) next.push(below);
        paths[below]! += paths[node]!;
      }
    }
    nodes.push(next);
  }
  return nodes;
}
