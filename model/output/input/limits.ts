/** The limits on files that the command line reads. docs/generator/command-topics.ts states them. */
import { getHeapStatistics } from "node:v8";
import { InputError } from "../../checker/util/errors.ts";

const megabyte = 2 ** 20;

/** The largest sizes, in bytes. */
export const mostBytes: Readonly<Record<"json" | "log" | "logLine" | "script", number>> = {
  json: 256 * megabyte,
  log: 4096 * megabyte,
  logLine: 64 * megabyte,
  script: megabyte,
};

/** The deepest nesting of lists and objects. The explorer has the same limit for states. */
export const mostLevels = 500;

/** A size for a message, such as `256 MB`. */
export function formatSize(bytes: number): string {
  return `${Math.ceil(bytes / megabyte)} MB`;
}

/** The part of the heap that V8 keeps for new objects by default. Data that stays cannot use it. */
const youngBytes = 48 * megabyte;

/** The bytes of the heap that input may still take. A quarter stays free: Node aborts if the heap is full. */
function measureFreeHeap(): number {
  const { used_heap_size: used, heap_size_limit: limit } = getHeapStatistics();
  return 0.75 * (limit - youngBytes) - used;
}

/**
 * Checks that the heap has room for more input.
 *
 * @param place - the file, and the line if there is one
 * @throws InputError `input-memory` if it has not
 */
export function checkHeap(place: string, bytes = 0): void {
  if (bytes < measureFreeHeap()) return;
  const limit = getHeapStatistics().heap_size_limit - youngBytes;
  const enough = 2 ** Math.ceil(Math.log2((1.5 * (limit + bytes)) / megabyte));
  throw new InputError(
    "input-memory",
    `${place}: there is too much data for Node's heap of ${formatSize(limit)}\nIf the file is not damaged, allow more memory: NODE_OPTIONS=--max-old-space-size=${enough}`,
  );
}
