/**
 * Finds the processes that a failure does not need. The shared object is the user's code, so nothing says which call
 * writes what another call reads. An experiment decides instead: the run is repeated without the process.
 */
import { builtInClaims } from "./election.ts";
import type { TraceEntry } from "./trace.ts";

/** The trace of the same schedule if these processes never start; `null` if that run has no result. */
export type TraceWithout = (absent: readonly number[]) => Promise<readonly TraceEntry[] | null>;

/**
 * The processes that have no fault, never lead, and without which all others take the same steps: at the same times,
 * with the same arguments and replies, up to the same violation.
 */
export async function findUninvolved(
  claim: string,
  trace: readonly TraceEntry[],
  traceWithout: TraceWithout,
): Promise<readonly number[]> {
  // If nobody leads, each process has failed to take over, and its calls show why.
  if (claim === builtInClaims.returns) return [];
  let uninvolved: readonly number[] = [];
  for (const process of listCandidates(trace)) {
    // They are left out together, since a failure may need either of two processes.
    const absent = [...uninvolved, process];
    const other = await traceWithout(absent);
    if (other === null) break;
    if (describeOthers(other, absent) === describeOthers(trace, absent)) uninvolved = absent;
  }
  return uninvolved;
}

/** Whether an entry is by one of these processes, or is the arrival of its call at the shared object. */
export function belongsTo(processes: readonly number[], { process, sent }: TraceEntry): boolean {
  return processes.includes(process === 0 ? (sent?.process ?? 0) : process);
}

function listCandidates(trace: readonly TraceEntry[]): readonly number[] {
  const candidates = new Set(trace.map(({ process }) => process));
  candidates.delete(0);
  for (const { process, type } of trace) {
    if (type === "deviation" || type === "leadership" || type === "violation") candidates.delete(process);
  }
  return [...candidates].sort((a, b) => a - b);
}

function describeOthers(trace: readonly TraceEntry[], absent: readonly number[]): string {
  const others = trace.filter((entry) => !belongsTo(absent, entry));
  return JSON.stringify(others.map(({ timeMs, process, text }) => [timeMs, process, text]));
}
