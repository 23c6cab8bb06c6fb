/** Explores a table with a line for each fault and a column for each algorithm. */
import { type CellResult, foundIn } from "../../../matrix/cell-result.ts";
import type { Question } from "../../../matrix/findings.ts";
import type { Terminal } from "../../process/terminal.ts";
import { entriesOfTheMatrix, type Gathered, gathered } from "./matrix-runs.ts";

/** The cells of such a table, and how they are shown. */
export interface FaultLines extends Pick<Question, "liftsBounds" | "triesWholeFault"> {
  /** The names of the crises. */
  readonly faults: readonly string[];
  /** The ids of the algorithms' rows in the matrix. */
  readonly algorithms: readonly string[];
  /** The number of processes, if more than three. Recovery is left out then. */
  readonly nodes?: number | undefined;
  writeLine(fault: string, cells: readonly CellResult[]): string;
}

/** The results, and the number of cells. There are fewer results after an interruption. */
export interface ExploredLines {
  readonly all: readonly CellResult[];
  readonly count: number;
}

/** Prints each line as soon as it and the lines above it are decided. */
export async function printFaultLines(
  { faults, algorithms, nodes, writeLine, ...effort }: FaultLines,
  terminal: Terminal,
): Promise<ExploredLines> {
  const lines = faults.map((fault) =>
    algorithms.map((id) => entriesOfTheMatrix.find(({ row, crisis }) => row === id && crisis === fault)!),
  );
  const sofar: Gathered[] = [];
  let printed = 0;
  const onFound = (one: Gathered): void => {
    sofar.push(one);
    const all = foundIn(sofar);
    for (; printed < lines.length; printed++) {
      const cells = lines[printed]!.flatMap(({ id }) => all.find(({ entry }) => entry.id === id) ?? []);
      if (cells.length < algorithms.length) return;
      terminal.progress?.(null);
      terminal.out(writeLine(faults[printed]!, cells));
    }
  };
  const entries = lines.flat();
  // With its requests, one cell of Raft takes as long as the whole table. So the headings say that they are left out.
  const quickly = { isBrief: true, isTimed: false, triesRequests: false };
  const question = { safety: true, recovery: true, ...quickly, ...(nodes && { nodes }) };
  const all = foundIn(await gathered({ ...question, ...effort, entries, onFound }, terminal));
  terminal.progress?.(null);
  if (printed < lines.length) terminal.out(`Interrupted after ${printed} of ${lines.length} faults.`);
  return { all, count: entries.length };
}
