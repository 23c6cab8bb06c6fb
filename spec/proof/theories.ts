/** What is known about every cluster of any size: relations with their axioms. */

import { majority } from "../quorum.ts";
import { and, equal, exists, forall, implies, not, or, type Sort } from "./formula.ts";
import { type Relation, relation } from "./relation.ts";
import type { Theory } from "./specification.ts";

/** A theory whose relation is between things of these sorts. */
export interface TheoryOf<Sorts extends readonly Sort[]> extends Theory {
  readonly relation: Relation<Sorts>;
}

/** The things of a sort are ordered like numbers. */
export function totalOrder<S extends Sort>(sort: S): TheoryOf<readonly [S, S]> {
  const name = `${sort.name}-order`;
  const before: Relation<readonly [S, S]> = relation(name, [sort, sort], "{1} comes before {2}", "fixed", "<");
  return {
    relation: before,
    holds: ([a, b]) => a! < b!,
    isNumbering: true,
    axioms: [
      {
        name: `${name} is irreflexive`,
        words: `No ${sort.name} comes before itself.`,
        formula: forall([sort], (a) => not(before(a, a))),
      },
      {
        name: `${name} is transitive`,
        words: `What comes before an earlier ${sort.name} comes before a later one.`,
        formula: forall([sort, sort, sort], (a, b, c) => implies(before(a, b), before(b, c), before(a, c))),
      },
      {
        name: `${name} is total`,
        words: `Of two, one comes before the other.`,
        formula: forall([sort, sort], (a, b) => or(before(a, b), equal(a, b), before(b, a))),
      },
    ],
  };
}

/**
 * The smallest majorities of the processes 0 to `size - 1`.
 *
 * @param size - an integer of at least 1
 */
export function majoritiesOf(size: number): readonly (readonly number[])[] {
  const choose = (from: number, count: number): readonly (readonly number[])[] => {
    if (count === 0) return [[]];
    if (from + count > size) return [];
    return [...choose(from + 1, count - 1).map((rest) => [from, ...rest]), ...choose(from + 1, count)];
  };
  return (knownMajorities[size] ??= choose(0, majority(size)));
}

const knownMajorities: (readonly (readonly number[])[])[] = [];

/** Any two quorums share a process. */
export function quorums<P extends Sort, Q extends Sort>(process: P, quorum: Q): TheoryOf<readonly [P, Q]> {
  const isIn: Relation<readonly [P, Q]> = relation("member", [process, quorum], "{1} belongs to {2}", "fixed", "∈");
  return {
    relation: isIn,
    holds: ([p, q], sizeOf) => majoritiesOf(sizeOf(process))[q!]!.includes(p!),
    isNumbering: false,
    axioms: [
      {
        name: "quorums meet",
        words: "Any two quorums have a process in common.",
        formula: forall([quorum, quorum], (a, b) => exists([process], (p) => and(isIn(p, a), isIn(p, b)))),
      },
    ],
  };
}

/** The last thing in an order. Every cluster has a highest process, because it is finite. */
export function greatest<S extends Sort>({ relation: before }: TheoryOf<readonly [S, S]>): TheoryOf<readonly [S]> {
  const [sort] = before.declaration.sorts as readonly [S, S];
  const isGreatest: Relation<readonly [S]> = relation("highest", [sort], "{1} is the highest", "fixed");
  return {
    relation: isGreatest,
    holds: ([a], sizeOf) => a === sizeOf(sort) - 1,
    isNumbering: true,
    axioms: [
      {
        name: "there is a highest",
        words: `There is a highest ${sort.name}.`,
        formula: exists([sort], (a) => isGreatest(a)),
      },
      {
        name: "the highest is the highest",
        words: "It comes after every other.",
        formula: forall([sort, sort], (a, b) => implies(isGreatest(b), or(equal(a, b), before(a, b)))),
      },
    ],
  };
}

/**
 * The things of a sort form a ring: starting from `a`, `b` comes before `c`.
 *
 * @remarks
 * These axioms hold in rings of every size: O. Padon, K. McMillan, A. Panda, M. Sagiv and S. Shoham, "Ivy:
 * Safety Verification by Interactive Generalization", PLDI 2016.
 */
export function ring<S extends Sort>(sort: S): TheoryOf<readonly [S, S, S]> {
  const between: Relation<readonly [S, S, S]> = relation(
    "between",
    [sort, sort, sort],
    "{2} stands between {1} and {3}",
    "fixed",
  );
  return {
    relation: between,
    holds: ([a, b, c]) => (a! < b! && b! < c!) || (b! < c! && c! < a!) || (c! < a! && a! < b!),
    isNumbering: false,
    inWords: (isBetween, sizeOf) => {
      const others = Array.from({ length: sizeOf(sort) - 1 }, (_, i) => i + 1);
      others.sort((b, c) => (isBetween(0, b, c) ? -1 : 1));
      return `the ring is ${[0, ...others].map((thing) => thing + 1).join(", ")}`;
    },
    axioms: [
      {
        name: "rings go on",
        words: "What stands between a thing and an earlier one stands between it and a later one.",
        formula: forall([sort, sort, sort, sort], (a, b, c, d) =>
          implies(between(a, b, c), between(a, c, d), between(a, b, d)),
        ),
      },
      {
        name: "rings have a direction",
        words: "Of two things only one comes first.",
        formula: forall([sort, sort, sort], (a, b, c) => implies(between(a, b, c), not(between(a, c, b)))),
      },
      {
        name: "rings have no branches",
        words: "Of two other things one comes first.",
        formula: forall([sort, sort, sort], (a, b, c) =>
          or(between(a, b, c), between(a, c, b), equal(a, b), equal(a, c), equal(b, c)),
        ),
      },
      {
        name: "rings are closed",
        words: "A ring can be entered anywhere.",
        formula: forall([sort, sort, sort], (a, b, c) => implies(between(a, b, c), between(b, c, a))),
      },
    ],
  };
}

/** Each thing of the second sort belongs to one process, such as a ballot to the only process that may start it. */
export function owners<P extends Sort, S extends Sort>(process: P, sort: S): TheoryOf<readonly [P, S]> {
  const owns: Relation<readonly [P, S]> = relation("owns", [process, sort], "{2} belongs to {1}", "fixed");
  return {
    relation: owns,
    // They belong to the processes in turn, starting with the first.
    holds: ([p, thing], sizeOf) => (thing! + sort.first - 1) % sizeOf(process) === p,
    isNumbering: false,
    axioms: [
      {
        name: "one owner",
        words: `No ${sort.name} belongs to two processes.`,
        formula: forall([process, process, sort], (p, q, a) => implies(owns(p, a), owns(q, a), equal(p, q))),
      },
    ],
  };
}

/** Something that may be true of a cluster or not, such as a property of its network. */
export function premise(name: string, words: string): TheoryOf<readonly []> {
  return { relation: relation(name, [], words, "fixed"), axioms: [], holds: () => true, isNumbering: false };
}

/** Times that are counted from now: after a tick, each one is a tick nearer. The last one stands for never. */
export function clocks<S extends Sort>(tick: S): TheoryOf<readonly [S, S]> {
  const becomes: Relation<readonly [S, S]> = relation(
    "becomes",
    [tick, tick],
    "what was {1} from now is {2} from now after a tick",
    "fixed",
  );
  return {
    relation: becomes,
    // Nothing else is known of it except that it is the same for all clocks.
    axioms: [],
    holds: ([before, after], sizeOf) => before === after! + 1 || (before === after && after === sizeOf(tick) - 1),
    isNumbering: false,
  };
}
