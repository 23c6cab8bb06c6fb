/** Shows the progress of an exploration on one line, or on several in a pipe, and lets Ctrl-C interrupt it. */

import { setImmediate } from "node:timers/promises";
import type { Progress } from "../../checker/index.ts";
import { counted, grouped, short } from "../../output/text/words.ts";
import { Pace, timeInWords } from "./pace.ts";
import type { Terminal } from "./terminal.ts";
import { noteProgress } from "./watchdog.ts";

/** The milliseconds between two progress lines: rewritten on a terminal, printed one below the other elsewhere. */
const pauses = { rewritten: 100, printed: 10_000 } as const;

/** How to show the progress of an exploration. */
export interface Watching {
  /** A text before the progress line, if one of several explorations is shown. */
  readonly what?: string | (() => string);
  /** The milliseconds before the first line on a terminal, so that a short exploration does not flicker. */
  readonly patience?: number;
  /** Whether to print lines on standard error if it is not a terminal. */
  readonly isAsked?: boolean;
  /** Returns a result to print on standard output already during the exploration, or `null`. */
  readonly tell?: (progress: Progress, now: number) => string | null;
  /** Returns a warning to print on standard error, or `null`. */
  readonly warn?: (progress: Progress, now: number) => string | null;
  /** Results that may still change: lines above the progress line of a terminal, or else news for a log. */
  readonly provisional?: { listLines(): readonly string[]; log(now: number): void };
  /** Returns milliseconds, for tests. */
  readonly clock?: () => number;
}

/**
 * Runs an exploration to its end and shows its progress.
 *
 * @remarks
 * The event loop gets a turn after each part of the exploration. Only then can a Ctrl-C
 * be noticed.
 */
export async function watched<R>(
  exploration: Generator<Progress, R>,
  { progress, out, err, width }: Pick<Terminal, "progress" | "out" | "err" | "width">,
  {
    what = "",
    patience = 400,
    isAsked = false,
    tell,
    warn,
    provisional,
    clock = () => performance.now(),
  }: Watching = {},
): Promise<R> {
  const begun = clock();
  const pace = new Pace();
  const print = progress ?? (isAsked ? err : undefined);
  const pause = progress === undefined ? pauses.printed : pauses.rewritten;
  let due = begun + (progress === undefined ? pause : patience);
  let isShown = false;
  try {
    for (;;) {
      const next = exploration.next();
      if (next.done === true) return next.value;
      noteProgress(next.value.states);
      const now = clock();
      pace.note(next.value, (now - begun) / 1000);
      const news = tell?.(next.value, now) ?? null;
      if (news !== null) {
        progress?.(null);
        out(news);
      }
      const warning = warn?.(next.value, now) ?? null;
      if (warning !== null) {
        progress?.(null);
        err(warning);
      }
      provisional?.log(now);
      if (print !== undefined && now >= due) {
        due = now + pause;
        isShown = true;
        const above = progress && provisional ? provisional.listLines() : [];
        const head = typeof what === "string" ? what : what();
        const line = head + progressLine(next.value, pace, process.memoryUsage.rss(), width - head.length);
        print([...above, line].join("\n"));
      }
      await setImmediate();
    }
  } finally {
    if (isShown) progress?.(null);
  }
}

/**
 * The progress of an exploration in one line. The most important parts come first, and
 * parts that do not fit into `width` columns are left out.
 *
 * @param taken - the memory that the program uses, in bytes
 */
export function progressLine(progress: Progress, pace: Pace, taken: number, width: number): string {
  const { states, depth, frontier, walks, violations = [] } = progress;
  const estimate = pace.secondsLeft();
  const parts = [
    `${grouped(states)} states`,
    ...(violations.length === 0 ? [] : [`${counted(violations.length, "claim")} violated`]),
    `${short(Math.round(pace.rate))}/s`,
    walks === undefined ? `depth ${grouped(depth)}` : `walk ${grouped(walks.done + 1)} of ${grouped(walks.all)}`,
    ...(walks === undefined ? [`frontier ${short(frontier)}`] : []),
    size(taken),
    timeInWords(pace.seconds),
    ...(estimate === null ? [] : [`perhaps ${timeInWords(estimate)} left`]),
    "Ctrl-C ends it",
  ];
  let line = parts[0]!;
  for (const part of parts.slice(1)) {
    if (line.length + 2 + part.length > width - 1) break;
    line += `, ${part}`;
  }
  return line;
}

function size(bytes: number): string {
  return bytes < 2 ** 30 ? `${Math.round(bytes / 2 ** 20)} MB` : `${(bytes / 2 ** 30).toFixed(1)} GB`;
}
