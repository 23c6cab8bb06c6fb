/**
 * The check that `init` of every algorithm makes. Without it, a wrong cluster often elects once and fails much later.
 * The algorithms differ in what they can work with, and nothing that works is refused.
 */
import type { Cluster } from "../../spec/vocabulary.ts";

/**
 * What an algorithm reads from the list of processes.
 *
 * - `numbers`: it compares processes by their numbers, so names do not work.
 * - `places`: it gives each process a part by its place, so the list must have each process once.
 * - `majorities`: it counts votes, so the list must have each process once.
 * - `first`: the first process serves the others, which need not be listed.
 */
export type ListUse = "numbers" | "places" | "majorities" | "first";

/** What is wrong with a cluster, a line break, and the remedy; `null` if nothing is. */
export function findClusterMistake(cluster: Omit<Cluster, "parameters">, uses: readonly ListUse[]): string | null {
  if (Object(cluster) !== cluster) return `the cluster is ${show(cluster)}\nGive { self, processes }.`;
  const { self, processes } = cluster;
  if (!Array.isArray(processes)) return "processes is no array\nGive all processes, such as [1, 2, 3].";
  if (isMissing(self)) return `self is ${show(self)}\nGive the number of this process, such as 1.`;
  if (processes.some(isMissing)) return `processes is ${show(processes)}\nGive a number for each process.`;
  if (uses.includes("numbers") && !areComparable(self, processes)) {
    const remedy = "This algorithm compares processes, so give numbers, such as 1 and [1, 2, 3].";
    return `self is ${show(self)}, and processes is ${show(processes)}\n${remedy}`;
  }
  if (uses.includes("first") && processes.length === 0) return "processes is empty\nGive all processes.";
  const needsAll = uses.includes("places") || uses.includes("majorities");
  if (!processes.includes(self)) {
    const place = processes.map(String).indexOf(String(self));
    const remedy =
      place < 0
        ? "List all processes, this one included."
        : "Give both the same type. Number() converts a text, such as an environment variable.";
    const isNeeded = needsAll || (uses.includes("first") && place === 0);
    if (isNeeded) return `self is ${show(self)}, which is not in processes ${show(processes)}\n${remedy}`;
  }
  return needsAll ? findRepetition(cluster, uses) : null;
}

function findRepetition({ self, processes }: Omit<Cluster, "parameters">, uses: readonly ListUse[]): string | null {
  const repeated = processes.filter((process, place) => processes.indexOf(process) < place);
  if (repeated.length === 0) return null;
  // With `[self, ...all]` and an odd number of processes, the second own vote is just what the longer list asks for.
  const keepsMajority = repeated.length === 1 && repeated[0] === self && processes.length % 2 === 0;
  if (keepsMajority && !uses.includes("places")) return null;
  return `processes ${show(processes)} has ${show(repeated[0])} twice\nList each process once.`;
}

/** JavaScript compares a number with a numeral such as `"10"` rightly, but not two texts. */
function areComparable(self: unknown, processes: readonly unknown[]): boolean {
  if ([self, ...processes].map(Number).includes(Number.NaN)) return false;
  return typeof self === "number" || processes.every((process) => typeof process === "number");
}

function isMissing(process: unknown): boolean {
  return process === undefined || process === null || Number.isNaN(process);
}

function show(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(show).join(", ")}]`;
  return typeof value === "string" ? JSON.stringify(value) : String(value);
}
