/** Measures the memory for an exploration. The engine itself cannot do this. */
import { totalmem } from "node:os";
import { getHeapStatistics, setFlagsFromString } from "node:v8";

/** The lowest limit, in bytes. With less, the program would reach its limit before it starts. */
export const leastMemory: number = 64 * 2 ** 20;

/** The available memory in bytes: that of the machine, or less if the program is confined, as in a container. */
export function memoryThere(): number {
  const confined = process.constrainedMemory();
  return confined > 0 ? Math.min(confined, totalmem()) : totalmem();
}

/**
 * The share of the memory that is in use, from 0 to 1. It is the higher one of two shares:
 * that of JavaScript's heap, which holds the states and messages of protocols, and that of
 * all memory that the process may use, which includes the visited set.
 *
 * @param most - the memory that the process may use, in bytes; all available memory by default
 */
export function memoryTaken(most: number = Number.POSITIVE_INFINITY): number {
  const now = performance.now();
  if (now - known.at > freshFor) {
    const { used_heap_size: used, heap_size_limit: limit } = getHeapStatistics();
    known = { at: now, heap: used / limit, bytes: process.memoryUsage.rss(), there: memoryThere() };
  }
  return Math.max(known.heap, known.bytes / Math.min(most, known.there));
}

/**
 * What was full at the last measurement: the heap, which Node limits, or all memory that the process may use.
 *
 * @returns undefined if neither was full, for example because another thread ran out of memory
 */
export function whatWasFull(most: number = Number.POSITIVE_INFINITY): "heap" | "process" | undefined {
  if (known.heap >= 0.9) return "heap";
  return known.bytes >= 0.9 * Math.min(most, known.there) ? "process" : undefined;
}

/** How long a measurement is reused, in milliseconds. Measuring takes longer than exploring a small model. */
const freshFor = 20;
let known = { at: Number.NEGATIVE_INFINITY, heap: 0, bytes: 0, there: Number.POSITIVE_INFINITY };

/**
 * Sets the runtime up for one large search. Call it before the search begins.
 *
 * @remarks
 * - The young generation of JavaScript's heap does not grow. A search makes little garbage after it has met all
 *   cells, and V8 does not return the memory. The reference model of the benchmark took 53 MB instead of 79 MB,
 *   and a tenth less processor time.
 * - V8 compiles faster: see {@link compileFaster}. Raft under a partition took a seventh less processor time, and the
 *   reference model a twentieth.
 * - Node 20 optimises a function later, since the inner loops of a search are WebAssembly. Raft under a partition took
 *   3 to 6 % less. Later versions do not know this flag.
 *
 * If cells are most of the work, as in the matrix, the first costs a tenth more processor time.
 */
export function prepareForSearch(): void {
  setFlagsFromString("--semi-space-growth-factor=1");
  compileFaster();
  if (process.versions.node.startsWith("20.")) setFlagsFromString("--interrupt-budget=300000");
}

/**
 * Makes V8 inline and copy less code, in this thread and in those that start later, so that it compiles faster.
 *
 * @remarks
 * Compiling takes a quarter of the time of the short matrix. It took a tenth less processor time with the first flag.
 * Each of the others saves 2 to 3 % for Raft under a partition.
 */
export function compileFaster(): void {
  setFlagsFromString("--max-inlined-bytecode-size-cumulative=150");
  setFlagsFromString("--no-turbo-loop-peeling");
  setFlagsFromString("--no-turbo-inline-array-builtins");
}
