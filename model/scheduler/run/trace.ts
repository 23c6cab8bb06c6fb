/** What happened in a run, for people. */
import { dirname, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { inspect } from "node:util";

export interface TraceEntry {
  readonly timeMs: number;
  /** The number of the process; 0 for the shared object and for the run as a whole. */
  readonly process: number;
  readonly type: "step" | "send" | "deviation" | "leadership" | "note" | "violation";
  readonly text: string;
  /** The line of the checked code, as `file:line`; empty if there is none. */
  readonly place: string;
}

const ownFolder = dirname(dirname(fileURLToPath(import.meta.url)));

/** Captures the stack. `findPlace` reads it after the run, since reading may load source maps. */
export function captureStack(): Error {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 30;
  const error = new Error();
  Error.stackTraceLimit = stackTraceLimit;
  return error;
}

/** The first line in the stack of an error that belongs neither to Node nor to the scheduler. */
export function findPlace(error: unknown): string {
  const stack = (error as Partial<Error> | null | undefined)?.stack;
  for (const line of typeof stack === "string" ? stack.split("\n") : []) {
    const [, location, row] = /^\s+at (?:.*? \()?(?:async )?((?:file:|\/|\w:\\).*):(\d+):\d+\)?$/.exec(line) ?? [];
    if (location === undefined || line.includes("(eval at ")) continue;
    const file = location.startsWith("file:") ? fileURLToPath(location) : location;
    // Below this frame is only the scheduler's caller.
    if (/^runtime.control\./.test(relative(ownFolder, file))) break;
    if (!/^(runtime|run|search)[\\/][\w-]+\.[jt]s$/.test(relative(ownFolder, file))) {
      return `${relative(process.cwd(), file)}:${row}`;
    }
  }
  return "";
}

/** A value in one line. */
export function showValue(value: unknown): string {
  if (value instanceof Error) return `${value.name}: ${value.message}`;
  if (value instanceof AbortSignal) return "signal";
  return inspect(value, { breakLength: Number.POSITIVE_INFINITY, compact: true, depth: 4 });
}

export function formatEntry({ timeMs, process, type, text, place }: TraceEntry): string {
  const mark = { step: " ", send: " ", note: " ", deviation: "!", leadership: "*", violation: "✗" }[type];
  const who = process > 0 ? `process ${process}` : type === "violation" ? "" : "shared";
  const line = text.replace(/\p{Cc}+/gu, " ");
  const short = line.length > 160 && type !== "violation" ? `${line.slice(0, 159)}…` : line;
  return `${`${timeMs}`.padStart(7)} ms  ${who.padEnd(9)} ${mark} ${short}${place === "" ? "" : `  (${place})`}`;
}

/** The trace as lines. Of a long one, it shows what is near a deviation, a change of the leader, or the end. */
export function formatTrace(trace: readonly TraceEntry[]): string {
  const isShown = trace.map((_, i) => trace.length <= 80 || i >= trace.length - 20);
  trace.forEach(({ type }, i) => {
    if (type === "deviation") isShown.fill(true, Math.max(0, i - 4), i + 10);
    if (type === "leadership") isShown.fill(true, Math.max(0, i - 2), i + 1);
  });
  const lines = trace.flatMap((entry, i) => {
    if (isShown[i]) return [formatEntry(entry)];
    return i === 0 || isShown[i - 1] ? [`${" ".repeat(24)}… ${isShown.indexOf(true, i) - i} more`] : [];
  });
  return lines.join("\n");
}
