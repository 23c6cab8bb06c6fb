/**
 * Values as seen from the watched term T. Of each term, they keep only its *rank*: whether it is below T, T itself, or above.
 *
 * **Invariant.** If some real input has the ranks of a call, the real answer has the ranks of one of its answers.
 *
 * **Example.** A timeout raises the term by 1. From the rank "below", the answers have the ranks "below" and "T".
 */
import { type Callee, followPaths, limitOutcomes, type Outcome } from "./paths.ts";
import type { Shape, Shapes, Symbolic } from "./shapes.ts";
import { fixTerm, type Term, Zone } from "./zone.ts";

/** A number that does not belong with the epoch of `leadership`, such as the length of a log, can be anything. */
export type Rank = "below" | "T" | "above" | "any";

export interface Ranked {
  readonly id: number;
  readonly shape: Shape;
  readonly ranks: readonly Rank[];
}

/** The numbers that T can have in one case. */
export type Range = readonly [least: number, most: number];

/** Each fixed term is a case of its own, and so is each range between them. Then each has one rank in a whole run. */
export function listRanges(fixed: readonly number[]): readonly Range[] {
  const sorted = [...new Set(fixed)].sort((one, other) => one - other);
  const ranges = [-1, ...sorted].flatMap((term, i): readonly Range[] => [
    [term, term],
    [term + 1, (sorted[i] ?? Number.POSITIVE_INFINITY) - 1],
  ]);
  return ranges.filter(([least, most]) => least >= 0 && least <= most).toReversed();
}

const watched: Term = { variable: 1, offset: 0 };

/** The values and the calls of one case. */
export class Ranks {
  readonly shapes: Shapes;
  /** How often a function was followed. */
  calls = 0;
  readonly #zone: Zone;
  readonly #values = new Map<string, Ranked>();
  readonly #answers = new Map<Callee, Map<string, readonly (readonly Ranked[])[]>>();

  constructor(shapes: Shapes, [least, most]: Range) {
    this.shapes = shapes;
    this.#zone = Zone.origin.extend(1).narrow(fixTerm(least), watched, 0)!.narrow(watched, fixTerm(0), most)!;
  }

  /** Stores each value once. */
  find(shape: Shape, ranks: readonly Rank[] = []): Ranked {
    const key = `${shape.id} ${ranks.join()}`;
    if (!this.#values.has(key)) this.#values.set(key, { id: this.#values.size, shape, ranks });
    return this.#values.get(key)!;
  }

  /** All answers of a call. */
  call(callee: Callee, given: readonly Ranked[]): readonly (readonly Ranked[])[] {
    const known = this.#answers.get(callee) ?? this.#answers.set(callee, new Map()).get(callee)!;
    const key = given.map(({ id }) => id).join();
    if (known.has(key)) return known.get(key)!;
    this.calls++;
    const opened = this.open(given);
    const outcomes = opened === null ? [] : followPaths(this.shapes, callee, opened.answer, opened.zone);
    const answers = outcomes.flatMap(({ zone, answer }) => this.rank(answer, zone));
    const distinct = new Map(answers.map((parts) => [parts.map(({ id }) => id).join(), parts]));
    return known.set(key, [...distinct.values()]).get(key)!;
  }

  /** Gives each term a variable; `null` if no terms have these ranks. */
  open(values: readonly Ranked[]): Outcome | null {
    let variable = this.#zone.size;
    let zone: Zone | null = this.#zone.extend(values.reduce((sum, { ranks }) => sum + ranks.length, 0));
    const answer = values.map(({ shape, ranks }): Symbolic => {
      const terms = ranks.map((): Term => ({ variable: variable++, offset: 0 }));
      for (const [i, term] of terms.entries()) zone &&= assumeRank(zone, term, ranks[i]!);
      return { shape, terms };
    });
    return zone && { zone, answer };
  }

  /** All ranks that some values can have together. */
  rank(values: readonly Symbolic[], whole: Zone = this.#zone): readonly (readonly Ranked[])[] {
    let ways = [{ zone: whole, ranks: [] as readonly Rank[] }];
    for (const { shape, terms } of values) {
      for (const [i, term] of terms.entries()) {
        const possible: readonly Rank[] = shape.isWatched[i] ? ["below", "T", "above"] : ["any"];
        ways = ways.flatMap(({ zone, ranks }) =>
          possible.flatMap((rank) => {
            const part = assumeRank(zone, term, rank);
            return part === null ? [] : [{ zone: part, ranks: [...ranks, rank] }];
          }),
        );
        limitOutcomes(ways.length);
      }
    }
    return ways.map(({ ranks }) => {
      let next = 0;
      return values.map(({ shape, terms }) => this.find(shape, ranks.slice(next, (next += terms.length))));
    });
  }
}

function assumeRank(zone: Zone, term: Term, rank: Rank): Zone | null {
  if (rank === "below") return zone.narrow(term, watched, -1);
  if (rank === "above") return zone.exceed(term, watched, 0);
  return rank === "any" ? zone : (zone.narrow(term, watched, 0)?.exceed(term, watched, -1) ?? null);
}
