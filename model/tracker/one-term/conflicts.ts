/**
 * Whether one run can have some facts together. The search looks at one process at a time, as conflict-based search does
 * for robots (Sharon, Stern, Felner and Sturtevant, 2015).
 *
 * Each process looks for a path that gives all its *duties*. The messages that this path needs become duties of their
 * senders. If a process has no such path, then one of these messages is never delivered, and each is a case of its own.
 *
 * **Invariant.** A case stands for all runs that have its `certain` facts and deliver none of its `lost` messages. Its
 * subcases cover it. So if every case fails, no run has the facts. A case that does not fail proves nothing, since the
 * search ignores the order in time between processes.
 *
 * **Example.** Processes 1 and 2 are to lead in T, and each asks 3 for its vote. Process 3 has no path that sends both. If
 * its vote for 1 is lost, 1 needs the vote of 2, which has no path that votes and leads. The other case fails alike.
 */
import { giveUp } from "../learner.ts";
import type { Edge, Fact, Graph, Node } from "./graphs.ts";

/** The duties of a process are the bits of a number. */
const mostDuties = 30;

interface Case {
  /** A message is certain if it is delivered. */
  readonly certain: readonly Fact[];
  readonly lost: ReadonlySet<Fact>;
}

/** The end of a path. */
interface Visit {
  readonly node: Node;
  /** The duties that the path has given, as bits. */
  readonly done: number;
  readonly edge: Edge | undefined;
  readonly before: Visit | undefined;
}

export class ConflictSearch {
  /** How many edges were tried. */
  edges = 0;

  /** Returns false if no run has all these facts. Yields after each case. */
  *mayFit(facts: readonly Fact[]): Generator<void, boolean> {
    const open: Case[] = [{ certain: facts, lost: new Set() }];
    for (let next = open.pop(); next !== undefined; next = open.pop()) {
      const { certain, lost } = next;
      const conflict = this.#findConflict(next);
      if (conflict === null) return true;
      for (const [i, message] of conflict.entries())
        open.push({ certain: [...certain, ...conflict.slice(0, i)], lost: new Set([...lost, message]) });
      yield;
    }
    return false;
  }

  /** Messages of one process of which no run of a case delivers all; `null` if the paths of all processes fit together. */
  #findConflict({ certain, lost }: Case): readonly Fact[] | null {
    const wanted = new Set(certain);
    const asked = new Set(certain.map(({ graph }) => graph));
    // A process that is asked again goes to the end of the set.
    for (const graph of asked) {
      asked.delete(graph);
      const duties = [...wanted].filter((fact) => fact.graph === graph);
      const path = this.#findPath(graph, duties, wanted, lost);
      if (path === null) return this.#narrowConflict(graph, duties, wanted, { certain, lost });
      for (let visit: Visit | undefined = path; visit !== undefined; visit = visit.before) {
        const needs = visit.edge?.needs;
        if (needs === undefined || wanted.has(needs)) continue;
        wanted.add(needs);
        asked.add(needs.graph);
      }
    }
    return null;
  }

  /** Those duties that are not certain, and without which there would be a path. */
  #narrowConflict(
    graph: Graph,
    all: readonly Fact[],
    wanted: ReadonlySet<Fact>,
    { certain, lost }: Case,
  ): readonly Fact[] {
    const isOptional = (fact: Fact): boolean => !certain.includes(fact);
    let duties = all;
    for (const duty of all.filter(isOptional).toReversed()) {
      const fewer = duties.filter((other) => other !== duty);
      if (this.#findPath(graph, fewer, wanted, lost) === null) duties = fewer;
    }
    return duties.filter(isOptional);
  }

  /** A path that gives all duties, and needs as few messages as possible that are not wanted anyway. */
  #findPath(graph: Graph, duties: readonly Fact[], wanted: ReadonlySet<Fact>, lost: ReadonlySet<Fact>): Visit | null {
    if (duties.length > mostDuties) throw giveUp("a leader needs too many messages of one process");
    const bits = new Map(duties.map((duty, i) => [duty, 1 << i]));
    const seen = new Set<number>();
    const number = (node: Node, done: number): number => done * graph.nodes.length + node.id;
    // The paths of one level need equally many messages that are not wanted.
    let level: Visit[] = [{ node: graph.nodes[0]!, done: 0, edge: undefined, before: undefined }];
    while (level.length > 0) {
      const nextLevel: Visit[] = [];
      // The list grows while it is read.
      for (const visit of level) {
        if (visit.done === 2 ** duties.length - 1) return visit;
        if (seen.has(number(visit.node, visit.done))) continue;
        seen.add(number(visit.node, visit.done));
        this.edges += visit.node.edges.length;
        for (const edge of visit.node.edges) {
          const { target, needs, gives } = edge;
          if (needs !== undefined && lost.has(needs)) continue;
          let { done } = visit;
          for (const fact of gives) done |= bits.get(fact) ?? 0;
          const list = needs === undefined || wanted.has(needs) ? level : nextLevel;
          if (!seen.has(number(target, done))) list.push({ node: target, done, edge, before: visit });
        }
      }
      level = nextLevel;
    }
    return null;
  }
}
