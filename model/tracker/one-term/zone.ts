/**
 * What is known about some terms: an upper bound for the difference of any two. This is a difference-bound matrix
 * (Dill, "Timing Assumptions and Verification of Finite-State Concurrent Systems", 1989).
 *
 * **Invariant.** Each bound is as tight as the others allow. So a zone is never empty, a new bound is decided by one
 * lookup, and the least values of all variables fit together.
 *
 * **Example.** With `a - b <= -1` and `b - c <= 0`, the zone also has `a - c <= -1`. So `c - a <= 0` is impossible.
 */

/** A variable plus a constant. */
export interface Term {
  readonly variable: number;
  readonly offset: number;
}

/** The variable 0 is the number 0. */
export function fixTerm(number: number): Term {
  return { variable: 0, offset: number };
}

export class Zone {
  /** The zone without any other variable. */
  static readonly origin: Zone = new Zone(1, [0]);
  /** The number of variables. */
  readonly size: number;
  /** At `plus * size + minus`: the most that `plus - minus` can be. */
  readonly #bounds: readonly number[];

  private constructor(size: number, bounds: readonly number[]) {
    this.size = size;
    this.#bounds = bounds;
  }

  /** The zone with further variables, of which it only knows that they are not negative. */
  extend(count: number): Zone {
    const size = this.size + count;
    const bounds: number[] = [];
    for (let plus = 0; plus < size; plus++) {
      for (let minus = 0; minus < size; minus++) {
        const isNew = plus >= this.size;
        const known = isNew ? Number.POSITIVE_INFINITY : this.#find(plus, minus < this.size ? minus : 0);
        bounds.push(plus === minus ? 0 : known);
      }
    }
    return new Zone(size, bounds);
  }

  /** The part in which `plus - minus <= most`; `null` if that is impossible. */
  narrow(plus: Term, minus: Term, most: number): Zone | null {
    const bound = most - plus.offset + minus.offset;
    if (this.#find(plus.variable, minus.variable) <= bound) return this;
    if (this.#find(minus.variable, plus.variable) + bound < 0) return null;
    const { size } = this;
    const bounds = this.#bounds.slice();
    for (let one = 0; one < size; one++) {
      const start = this.#find(one, plus.variable) + bound;
      for (let other = 0; other < size; other++)
        bounds[one * size + other] = Math.min(bounds[one * size + other]!, start + this.#find(minus.variable, other));
    }
    return new Zone(size, bounds);
  }

  /** The other part. */
  exceed(plus: Term, minus: Term, most: number): Zone | null {
    return this.narrow(minus, plus, -most - 1);
  }

  /** The number of a term if all variables are as low as they can be. */
  sample({ variable, offset }: Term): number {
    return offset - this.#find(0, variable);
  }

  #find(plus: number, minus: number): number {
    return this.#bounds[plus * this.size + minus]!;
  }
}
