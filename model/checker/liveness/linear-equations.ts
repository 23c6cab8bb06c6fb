/** Solves linear equations between expected values, of which each is a weighted mean of others and a constant. */

/** The estimated error, as a part of the greatest value. The result has about seven correct digits at least. */
const precision = 1e-10;

/** Changes below this part of the greatest value are rounding errors. */
const rounding = 1e-14;

/** By default, coefficients are used at most this many times for one solution: this takes seconds. */
const usualWork = 1_000_000_000;

/**
 * Equations x[row] = constant + the sum of weight * x[column], with weights of at least 0 whose sum
 * is at most 1.
 *
 * @remarks
 * They are solved by the method of Gauss and Seidel, from the last row to the first. In the end all
 * changes shrink by the same ratio in each round. So their sum is that of a geometric series, which
 * is added at once after 8, 16, 32 and so on rounds. The arrays are used again for the next equations, because most
 * of a million components have a single state.
 */
export class LinearEquations {
  readonly #mostWork: number;
  #size = 0;
  #entries = 0;
  #ends = new Int32Array(16);
  #constants = new Float64Array(16);
  #values = new Float64Array(16);
  /** By row: by how much its value changed in the last round. */
  #changes = new Float64Array(16);
  #columns = new Int32Array(16);
  #weights = new Float64Array(16);

  /** @param mostWork - how many multiplications a solution may take */
  constructor(mostWork: number = usualWork) {
    this.#mostWork = mostWork;
  }

  /** Forgets all equations. */
  begin(): void {
    this.#size = this.#entries = 0;
  }

  /** Adds a term to the current equation. */
  add(column: number, weight: number): void {
    if (this.#entries === this.#columns.length) {
      this.#columns = withSpace(this.#columns, new Int32Array(this.#entries * 2));
      this.#weights = withSpace(this.#weights, new Float64Array(this.#entries * 2));
    }
    this.#columns[this.#entries] = column;
    this.#weights[this.#entries++] = weight;
  }

  /** Ends the current equation. */
  end(constant: number): void {
    if (this.#size === this.#ends.length) {
      this.#ends = withSpace(this.#ends, new Int32Array(this.#size * 2));
      this.#constants = withSpace(this.#constants, new Float64Array(this.#size * 2));
      this.#values = new Float64Array(this.#size * 2);
      this.#changes = new Float64Array(this.#size * 2);
    }
    this.#constants[this.#size] = constant;
    this.#ends[this.#size++] = this.#entries;
  }

  /** The solution, which is valid until the next equations begin; `null` if it takes too long to be precise. */
  solution(): Float64Array | null {
    const values = this.#values.fill(0, 0, this.#size);
    let [before, slowest] = [0, 0];
    let work = 0;
    for (let round = 1; work <= this.#mostWork; round++) {
      const { change, greatest } = this.#improve(values);
      if (this.#size === 1 || change <= rounding * greatest) return values;
      const ratio = change / before;
      before = change;
      if (ratio < 1) {
        slowest = Math.max(slowest, ratio);
        if ((change * slowest) / (1 - slowest) <= precision * greatest) return values;
        if (round >= 8 && (round & (round - 1)) === 0) {
          for (let row = 0; row < this.#size; row++) values[row]! += (this.#changes[row]! * ratio) / (1 - ratio);
          before = 0;
        }
      }
      work += this.#entries + this.#size;
    }
    return null;
  }

  /** Computes each value once from the others. */
  #improve(values: Float64Array): { readonly change: number; readonly greatest: number } {
    const [ends, columns, weights] = [this.#ends, this.#columns, this.#weights];
    let [change, greatest] = [0, 0];
    for (let row = this.#size - 1; row >= 0; row--) {
      let [sum, own] = [this.#constants[row]!, 0];
      for (let i = row === 0 ? 0 : ends[row - 1]!; i < ends[row]!; i++) {
        const column = columns[i]!;
        if (column === row) own += weights[i]!;
        else sum += weights[i]! * values[column]!;
      }
      const value = sum / (1 - own);
      this.#changes[row] = value - values[row]!;
      change = Math.max(change, Math.abs(this.#changes[row]!));
      greatest = Math.max(greatest, value);
      values[row] = value;
    }
    return { change, greatest };
  }
}

function withSpace<T extends Int32Array | Float64Array>(array: T, longer: T): T {
  longer.set(array);
  return longer;
}
