/** The names of processes in texts: their numbers, or the names that the model gives them. */

import type { ProcessId } from "../../../spec/vocabulary.ts";
import type { Trace } from "../../checker/index.ts";
import { listed, printable } from "./words.ts";

/** The names of processes in the forms that sentences need. */
export interface Names {
  /** As a subject: `process 2`. */
  readonly whole: (process: ProcessId) => string;
  /** For places where it is clear that a process is meant, as in `from 2`. */
  readonly short: (process: ProcessId) => string;
}

/** The names of processes that have only a number. */
export const numbered: Names = { whole: (process) => `process ${process}`, short: String };

/** The names of the processes in a trace. */
export function namesIn({ names }: Pick<Trace, "names">): Names {
  if (names === undefined) return numbered;
  const named =
    (otherwise: (process: ProcessId) => string) =>
    (process: ProcessId): string => {
      const name = names[process];
      return name === undefined ? otherwise(process) : printable(name);
    };
  return { whole: named(numbered.whole), short: named(numbered.short) };
}

/** A name that contains the number, so that the reader finds the lane with that number: `server (1)`, `client 2`. */
export function withNumber(process: ProcessId, names: Names): string {
  const name = names.whole(process);
  return new RegExp(`(^|\\D)${process}(\\D|$)`).test(name) ? name : `${name} (${process})`;
}

/** Several processes, such as `processes 1 and 3` or `server and client 2`. */
export function groupInWords(
  processes: readonly ProcessId[],
  names: Names,
  nameOf: (process: ProcessId) => string = names.whole,
): string {
  if (processes.some((process) => names.whole(process) !== numbered.whole(process))) {
    return listed(processes.map(nameOf));
  }
  return `${processes.length === 1 ? "process" : "processes"} ${listed(processes)}`;
}
