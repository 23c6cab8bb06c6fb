/** What happened in a run, for people. */
import { inspect, types } from "node:util";
import { printable } from "../../output/text/words.ts";

/** One line of the trace of async code. */
export interface TraceEntry {
  /** Lines with the same number belong to the same step. The numbers grow, with gaps. */
  readonly step: number;
  readonly timeMs: number;
  /** The number of the process; 0 for the shared object and for the run as a whole. */
  readonly process: number;
  readonly type: "step" | "send" | "deviation" | "leadership" | "note" | "violation";
  readonly text: string;
  /** The line of the checked code, as `file:line`; empty if there is none. */
  readonly place: string;
  /** In the first line of a step: what has arrived or ended, such as `reply to get` or `timer`. */
  readonly name?: string;
  /** If something has arrived: who sent it, and in which step. */
  readonly sent?: { readonly process: number; readonly step: number };
}

/** The text of the entry in which a process is seen to lead no longer. */
export const reignEnds = "no longer leads";

/** A value in one line. */
export function showValue(value: unknown): string {
  if (value instanceof Error || types.isNativeError(value)) return `${value.name}: ${value.message}`;
  if (value instanceof AbortSignal) return "signal";
  // Its time stamp is from a real clock.
  if (value instanceof Event) return `event ${value.type}${"data" in value ? ` ${showValue(value.data)}` : ""}`;
  const text = inspect(value, { breakLength: Number.POSITIVE_INFINITY, compact: true, depth: 4, maxStringLength: 60 });
  // Node numbers promises, and goes on counting in the next run.
  return text.replace(/, \[?Symbol\((trigger_)?async_id_symbol\)\]?: \d+/g, "");
}

/** A text of the checked code in one line of limited length. */
export function shortenText(text: string): string {
  const line = text.replace(/\s*\n\s*/g, " ");
  return printable(line.length > 160 ? `${line.slice(0, 110)} … ${line.slice(-46)}` : line);
}

export function formatEntry({ timeMs, process, type, text, place }: TraceEntry): string {
  const mark = { step: " ", send: " ", note: " ", deviation: "!", leadership: "*", violation: "✗" }[type];
  const who = process > 0 ? `process ${process}` : type === "violation" ? "" : "shared";
  return `${`${timeMs}`.padStart(7)} ms  ${who.padEnd(9)} ${mark} ${shortenText(text)}${place === "" ? "" : `  (${place})`}`;
}
