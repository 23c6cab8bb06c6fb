/** Stores sets of vectors as decision diagrams, with union, difference and size. */
import { grown, OperationCache } from "./operation-cache.ts";

/** The diagram of the empty set. */
export const none = 0;

/** The diagram of the set that contains only the vector without fields: every path ends in it. */
export const end = 1;

/** The work that each operation counts for, even if its result is known. */
const workOfCall = 8;

/** Above this many numbers, edges are sorted by the runtime, below by insertion. */
const manyEdges = 64;

/** From this many numbers in its edges on, making a node counts as several units of work. */
const lengthOfWideNode = 4_096;

/**
 * Sets of vectors as decision diagrams.
 *
 * @remarks
 * A node is an ascending list of edges. An edge is a value of the current field and the node of
 * what may follow it. Equal sets are the same node. So similar sets share most of their nodes, and
 * an operation is done once for all vectors with the same end.
 *
 * All vectors of a set have the same length, and a node does not store to which field it belongs.
 * The list decision diagrams of LTSmin and Sylvan (T. van Dijk and J. van de Pol, "Sylvan:
 * multi-core framework for decision diagrams", 2017) have a node for each edge, which shares the
 * edges after it. Here a node stores all of its edges side by side. Fields have few values, so
 * following a list costs more than it saves.
 */
export class Diagrams {
  /** The edges of all nodes: a value and a node for each. */
  edges: Int32Array = new Int32Array(0);
  /** By node: where its edges begin in {@link edges}. Those of the last node end at the last entry. */
  starts: Int32Array = new Int32Array(0);
  /** The number of nodes, including {@link none} and {@link end}, which are not stored. */
  count = 2;
  /** The edges of all nodes that were finished, also of those that existed already. */
  edgesMade = 0;
  /** The results of earlier operations: see {@link OperationCache}. */
  readonly cache: OperationCache = new OperationCache();

  /** The edges of unfinished nodes, one node after the other. */
  #pending = new Int32Array(0);
  #pendingEnd = 0;
  /** The nodes by hash: open addressing, 0 in free slots. */
  #table = new Int32Array(0);
  /** By node: the number of vectors, for the first {@link Diagrams.#sized} nodes. */
  #sizes = Float64Array.of(0, 1);
  #sized = 2;
  #greatestSize = 0;
  readonly #workAtOnce: number;
  #yieldedAt = 0;

  /** @param workAtOnce - the work after which {@link Diagrams.computing} yields; by default, that of a tenth of a second */
  constructor(workAtOnce: number = 1 << 17) {
    this.#workAtOnce = workAtOnce;
    // These arrays are assigned here, and begin small, so that they are replaced early. If this first happens with
    // thousands of nodes, the runtime must recompile code that it had optimised for arrays that never change. This took
    // a tenth of the time of a first run.
    this.edges = new Int32Array(1 << 7);
    this.starts = new Int32Array(1 << 6);
    this.#pending = new Int32Array(1 << 6);
    this.#table = new Int32Array(1 << 7);
  }

  /** Runs an operation that may take long, and yields `false` a few times a second. It may be run several times. */
  *computing(compute: () => number): Generator<false, number> {
    const { cache } = this;
    cache.work += workOfCall;
    for (let pauses = 0; ; pauses++) {
      if (cache.work - this.#yieldedAt >= this.#workAtOnce) {
        this.#yieldedAt = cache.work;
        yield false;
      }
      // It may work a little longer each time, so that it ends even if the cache forgets.
      const result = cache.attempt(compute, this.#workAtOnce + Math.ceil((this.#workAtOnce * pauses) / 256));
      if (result >= 0) return result;
      this.#pendingEnd = 0;
    }
  }

  /** Begins a node and returns the argument for {@link close}. Nodes may be nested. */
  get open(): number {
    return this.#pendingEnd;
  }

  /** Adds an edge to the node that was begun last. */
  edge(value: number, node: number): void {
    if (this.#pendingEnd + 2 > this.#pending.length) this.#pending = longer(this.#pending);
    this.#pending[this.#pendingEnd++] = value;
    this.#pending[this.#pendingEnd++] = node;
  }

  /**
   * Finishes a node with the edges since `from`, which are in ascending order, each value once.
   *
   * @remarks
   * This is a single function so that it is too large to be inlined. If parts of it are copied into
   * a dozen callers, the compiler of the runtime takes half as long again.
   */
  close(from: number): number {
    const pending = this.#pending;
    const past = this.#pendingEnd;
    const length = past - from;
    this.#pendingEnd = from;
    if (length === 0) return none;
    this.edgesMade += length >> 1;
    // An inbox that grows within a round makes ever wider nodes. As one unit of work each, they would delay a pause.
    if (length > lengthOfWideNode) this.cache.work += length >> 4;
    // The same hash as in {@link hashOf}.
    let hash = length;
    for (let i = from; i < past; i += 2) {
      hash = Math.imul(hash ^ (pending[i]! << 20) ^ pending[i + 1]!, 0x85ebca6b);
      hash ^= hash >>> 15;
    }
    if (this.count * 2 > this.#table.length) this.#growTable();
    const { edges, starts } = this;
    const table = this.#table;
    const mask = table.length - 1;
    let slot = hash & mask;
    for (let node = table[slot]!; node !== 0; slot = (slot + 1) & mask, node = table[slot]!) {
      const start = starts[node]!;
      if (starts[node + 1]! - start !== length) continue;
      let i = 0;
      while (i < length && edges[start + i] === pending[from + i]) i++;
      if (i === length) return node;
    }
    const node = this.count++;
    table[slot] = node;
    if (node + 2 > starts.length) this.starts = longer(starts);
    const start = starts[node]!;
    while (start + length > this.edges.length) this.edges = longer(this.edges);
    const to = this.edges;
    for (let i = 0; i < length; i++) to[start + i] = pending[from + i]!;
    this.starts[node + 1] = start + length;
    return node;
  }

  /**
   * Finishes a node with the edges since `from`, in any order, and unites what follows equal
   * values.
   *
   * @remarks
   * This is a single function for the same reason as {@link Diagrams.close}.
   */
  closeUnordered(from: number): number {
    const pending = this.#pending;
    const past = this.#pendingEnd;
    if (past - from > manyEdges) {
      const keys = new Float64Array((past - from) / 2);
      for (let i = 0; i < keys.length; i++) keys[i] = pending[from + 2 * i]! * 2 ** 32 + pending[from + 2 * i + 1]!;
      keys.sort();
      for (let i = 0; i < keys.length; i++) {
        const value = Math.floor(keys[i]! / 2 ** 32);
        pending[from + 2 * i] = value;
        pending[from + 2 * i + 1] = keys[i]! - value * 2 ** 32;
      }
    }
    // Sorts by insertion: most lists are short, and already in order.
    let isAscending = true;
    for (let i = from + 2; i < past; i += 2) {
      const value = pending[i]!;
      if (pending[i - 2]! < value) continue;
      isAscending = false;
      const node = pending[i + 1]!;
      let to = i;
      for (; to > from && pending[to - 2]! > value; to -= 2) {
        pending[to] = pending[to - 2]!;
        pending[to + 1] = pending[to - 1]!;
      }
      pending[to] = value;
      pending[to + 1] = node;
    }
    if (isAscending) return this.close(from);
    let to = from;
    for (let i = from; i < past; ) {
      // Read again each time: `union` makes nodes, and may replace the array.
      const value = this.#pending[i]!;
      let node = this.#pending[i + 1]!;
      for (i += 2; i < past && this.#pending[i] === value; i += 2) {
        const other = this.#pending[i + 1]!;
        if (other !== node) node = this.union(node, other);
      }
      this.#pending[to++] = value;
      this.#pending[to++] = node;
    }
    this.#pendingEnd = to;
    return this.close(from);
  }

  /** The set with only this vector. */
  single(vector: ArrayLike<number>): number {
    let node = end;
    for (let i = vector.length - 1; i >= 0; i--) {
      const from = this.open;
      this.edge(vector[i]!, node);
      node = this.close(from);
    }
    return node;
  }

  /** What may follow a value in a node. */
  follow(node: number, value: number): number {
    const { starts, edges } = this;
    for (let i = starts[node]!; i < starts[node + 1]!; i += 2) if (edges[i] === value) return edges[i + 1]!;
    return none;
  }

  /** The union of two sets. */
  union(a: number, b: number): number {
    if (a === b || b === none) return a;
    if (a === none) return b;
    if (a > b) return this.union(b, a);
    const known = this.cache.get(a, b);
    if (known >= 0) return known;
    const begun = this.cache.work;
    const from = this.open;
    const { starts } = this;
    let i = starts[a]!;
    let j = starts[b]!;
    const pastA = starts[a + 1]!;
    const pastB = starts[b + 1]!;
    while (i < pastA && j < pastB) {
      // Read again each time: the calls below may replace the arrays.
      const { edges } = this;
      const v = edges[i]!;
      const w = edges[j]!;
      if (v < w) this.edge(v, edges[i + 1]!);
      else if (w < v) this.edge(w, edges[j + 1]!);
      else {
        const x = edges[i + 1]!;
        const y = edges[j + 1]!;
        this.edge(v, x === y ? x : this.union(x, y));
      }
      if (v <= w) i += 2;
      if (w <= v) j += 2;
    }
    const { edges } = this;
    for (; i < pastA; i += 2) this.edge(edges[i]!, edges[i + 1]!);
    for (; j < pastB; j += 2) this.edge(edges[j]!, edges[j + 1]!);
    const result = this.close(from);
    this.cache.set(a, b, result, begun);
    return result;
  }

  /** The difference of two sets: the vectors of `a` that are not in `b`. */
  minus(a: number, b: number): number {
    if (a === b || a === none) return none;
    if (b === none) return a;
    const known = this.cache.get(a, -b);
    if (known >= 0) return known;
    const begun = this.cache.work;
    const from = this.open;
    const { starts } = this;
    const pastA = starts[a + 1]!;
    const pastB = starts[b + 1]!;
    for (let i = starts[a]!, j = starts[b]!; i < pastA; i += 2) {
      const v = this.edges[i]!;
      while (j < pastB && this.edges[j]! < v) j += 2;
      let node = this.edges[i + 1]!;
      if (j < pastB && this.edges[j] === v) node = this.minus(node, this.edges[j + 1]!);
      if (node !== none) this.edge(v, node);
    }
    const result = this.close(from);
    this.cache.set(a, -b, result, begun);
    return result;
  }

  /** The number of vectors in a set: exact up to 2^53. */
  size(node: number): number {
    if (node >= this.#sized) this.#findSizes();
    return this.#sizes[node]!;
  }

  /** The greatest size of any set so far. */
  get greatestSize(): number {
    this.#findSizes();
    return this.#greatestSize;
  }

  /** Computes the missing sizes. The nodes after an edge are older than its own node, so one pass is enough. */
  #findSizes(): void {
    const { starts, edges, count } = this;
    if (count > this.#sizes.length) {
      const before = this.#sizes;
      this.#sizes = new Float64Array(starts.length);
      this.#sizes.set(before);
    }
    const sizes = this.#sizes;
    for (let node = this.#sized; node < count; node++) {
      let size = 0;
      const past = starts[node + 1]!;
      for (let i = starts[node]!; i < past; i += 2) size += sizes[edges[i + 1]!]!;
      sizes[node] = size;
      if (size > this.#greatestSize) this.#greatestSize = size;
    }
    this.#sized = count;
  }

  /** Yields every vector of a set in ascending order. The same array is yielded each time. */
  *vectors(node: number, length: number): Generator<Int32Array, void> {
    yield* this.#vectorsFrom(node, 0, new Int32Array(length));
  }

  *#vectorsFrom(node: number, field: number, vector: Int32Array): Generator<Int32Array, void> {
    if (node === none) return;
    if (field === vector.length) {
      yield vector;
      return;
    }
    const past = this.starts[node + 1]!;
    for (let i = this.starts[node]!; i < past; i += 2) {
      vector[field] = this.edges[i]!;
      yield* this.#vectorsFrom(this.edges[i + 1]!, field + 1, vector);
    }
  }

  /**
   * Removes every node that no root needs.
   *
   * @returns the new numbers, by the old ones
   */
  sweep(roots: Iterable<number>): Int32Array {
    const renamed = new Int32Array(this.count);
    for (const root of roots) renamed[root] = 1;
    // The nodes after an edge are older than its own node, so one pass marks all.
    for (let node = this.count - 1; node > end; node--) {
      if (renamed[node] === 0) continue;
      for (let i = this.starts[node]!; i < this.starts[node + 1]!; i += 2) renamed[this.edges[i + 1]!] = 1;
    }
    renamed[none] = none;
    renamed[end] = end;
    let count = 2;
    let past = 0;
    for (let node = 2; node < this.count; node++) {
      if (renamed[node] === 0) continue;
      const before = this.starts[node]!;
      const length = this.starts[node + 1]! - before;
      this.starts[count] = past;
      for (let i = 0; i < length; i += 2) {
        this.edges[past++] = this.edges[before + i]!;
        this.edges[past++] = renamed[this.edges[before + i + 1]!]!;
      }
      renamed[node] = count++;
    }
    this.starts[count] = past;
    this.count = count;
    this.#sized = 2;
    this.cache.clear();
    this.#rehash(this.#table.length);
    return renamed;
  }

  #growTable(): void {
    this.#rehash(this.#table.length * 2);
    this.cache.growTo(this.count);
  }

  #rehash(length: number): void {
    const table = new Int32Array(length);
    const mask = length - 1;
    for (let node = 2; node < this.count; node++) {
      const start = this.starts[node]!;
      let slot = hashOf(this.edges, start, this.starts[node + 1]! - start) & mask;
      while (table[slot] !== 0) slot = (slot + 1) & mask;
      table[slot] = node;
    }
    this.#table = table;
  }
}

/** Hashes the edges of a node: a value and its node together, because hashing each on its own takes longer. */
function hashOf(edges: Int32Array, from: number, length: number): number {
  let hash = length;
  for (let i = from; i < from + length; i += 2) {
    hash = Math.imul(hash ^ (edges[i]! << 20) ^ edges[i + 1]!, 0x85ebca6b);
    hash ^= hash >>> 15;
  }
  return hash;
}

function longer(numbers: Int32Array): Int32Array<ArrayBuffer> {
  const copy = new Int32Array(grown(numbers.length, numbers.length + 1));
  copy.set(numbers);
  return copy;
}

/** A set of states, as a diagram for each environment. */
export type States = Map<number, number>;
