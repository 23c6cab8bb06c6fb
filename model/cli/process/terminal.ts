/** The environment of the command line. All its input and output goes through here. */

import { availableParallelism } from "node:os";
import { styleText } from "node:util";
import { clipped, fitLines } from "../../output/text/layout.ts";
import { printable } from "../../output/text/words.ts";
import type { End } from "./watchdog.ts";

/** The colours in use, by what they mean to `styleText`. */
export type Format = "bold" | "dim" | "red" | "green" | "yellow" | "cyan";

/** Colours a text, or returns it unchanged if there are no colours. */
export type Paint = (format: Format, text: string) => string;

/** The environment of a command. It is injected, so that tests can check everything. */
export interface Terminal {
  /** Writes to standard output, and adds a line break. */
  out(text: string): void;
  /** Writes to standard error, and adds a line break. */
  err(text: string): void;
  /** Writes a command for GitHub's runner to standard error. `out` and `err` write none, whatever their text is. */
  readonly annotate?: (line: string) => void;
  /** Whether standard output is a terminal, and not a pipe or a file. */
  readonly isTerminal: boolean;
  /** The width of standard output in columns, from 40 to 120. */
  readonly width: number;
  /** The height of standard output in lines; absent if it is not a terminal. */
  readonly height?: number | undefined;
  readonly paint: Paint;
  /** Colours for standard error. */
  readonly paintError: Paint;
  /** Rewrites the lines of progress, or removes them with `null`; absent if standard error is not a terminal. */
  readonly progress?: ((line: string | null) => void) | undefined;
  /** Writes news that depend on timing to standard error; absent if that is a terminal, which has `progress`. */
  readonly log?: ((text: string) => void) | undefined;
  /** The keys that are typed, one by one: a letter or an escape sequence; absent if there is no terminal. */
  readonly keys?: (() => AsyncIterable<string>) | undefined;
  /** The directory that paths are relative to. */
  readonly directory: string;
  /** The number of processors for work that can be done in parallel. */
  readonly processors: number;
  /**
   * Runs `work` with a signal that the first Ctrl-C sets. A second Ctrl-C kills the program as usual.
   *
   * @remarks
   * `work` must read the signal to notice a Ctrl-C. Until it does so for the first time, a
   * Ctrl-C kills the program as usual, so that a first step that never returns can be
   * ended. With `seconds`, a later step that hangs can be ended as well.
   *
   * @param seconds - the time limit for one call, if user's functions are called; after it, the program is ended
   */
  interruptible<T>(work: (signal: { readonly aborted: boolean }) => Promise<T>, seconds?: number): Promise<T>;
}

/** Returns a text without colours. */
export const plainly: Paint = (_format, text) => text;

/** Whether a stream gets colours: only on a terminal that supports them, and never with NO_COLOR (see no-color.org). */
export function hasColours(
  stream: { readonly isTTY?: boolean },
  environment: Readonly<Record<string, string | undefined>>,
): boolean {
  const { NO_COLOR: noColour, TERM: kind } = environment;
  return stream.isTTY === true && (noColour === undefined || noColour === "") && kind !== "dumb";
}

/** The line width: that of the terminal, but at least 40 and at most 120 columns; 80 in a pipe. */
export function widthOf(stream: { readonly isTTY?: boolean; readonly columns?: number }): number {
  const { columns } = stream;
  return stream.isTTY === true && columns !== undefined ? Math.min(120, Math.max(40, columns)) : 80;
}

/** Whether a command line prints something for programs to read, which must not be changed. */
export function isForPrograms(args: readonly string[]): boolean {
  const line = ` ${args.join(" ")} `;
  const hasTrace = / --trace[ =](svg|json|test) /i.test(line) && !/ --trace-out[ =]/.test(line);
  return hasTrace || / --(json|shard)[ =]/.test(line);
}

/** A text as a stream shows it. A terminal gets lines that fit; a pipe or a file gets them as they are. */
export function fitToStream(text: string, stream: { readonly isTTY?: boolean; readonly columns?: number }): string {
  const isKept = stream.isTTY !== true || !stream.columns;
  return isKept ? text : fitLines(text, Math.max(40, stream.columns!));
}

/**
 * Escapes what a CI runner or a terminal would take for a command. Names in the text come from users' files, and a
 * line can be wrapped before any of their words. JSON keeps its meaning.
 *
 * @remarks
 * GitHub's runner reads `::` after the indentation of a line, and `##[` anywhere in it (`ActionCommand.cs` in
 * actions/runner). Our own escape sequences go only to a terminal.
 */
export function escapeCommands(text: string, stream: { readonly isTTY?: boolean }): string {
  const kept = stream.isTTY === true ? "\n\t\u001b" : "\n\t";
  return text
    .replaceAll(/[^ -~\n]/g, (letter) => (kept.includes(letter) ? letter : printable(letter)))
    .replaceAll(/^([^\S\n]*):(?=:)/gm, "$1\\u003a")
    .replaceAll("##[", "#\\u0023[");
}

/**
 * What replaces the lines of progress on a terminal. The cursor ends in their first line, so that the next call finds
 * them. For that, no line may wrap or scroll out of the window.
 */
export function drawProgress(
  text: string | null,
  { columns, rows }: Pick<NodeJS.WriteStream, "columns" | "rows">,
): string {
  const erase = "\r\u001b[J";
  if (text === null) return erase;
  const all = text.split("\n").map((line) => clipped(line, Math.max(1, (columns || 80) - 1)));
  const above = all.slice(0, -1).slice(0, Math.max(0, (rows || 24) - 2));
  return erase + [...above, all.at(-1)].join("\n") + (above.length === 0 ? "" : `\r\u001b[${above.length}A`);
}

function colours(format: Format, text: string): string {
  return styleText(format, text);
}

/** Splits input into keys. A terminal may send several at once, and sends an arrow as three characters. */
export function keysIn(typed: string): readonly string[] {
  return typed.match(/\p{Cc}(?:\[|O)[A-Z]|[\s\S]/gu) ?? [];
}

/** The keys that are typed at a terminal, without waiting for the end of a line. Ctrl-C is a normal key here. */
async function* keysOf(stdin: NodeJS.ReadStream): AsyncIterable<string> {
  stdin.setRawMode(true);
  stdin.setEncoding("utf8");
  try {
    for await (const typed of stdin) yield* keysIn(String(typed));
  } finally {
    stdin.setRawMode(false);
    stdin.pause();
  }
}

/**
 * The environment of this process.
 *
 * @param end - ends the process at once, whatever it is doing
 * @param args - the command line
 */
export function thisTerminal(args: readonly string[], end: End): Terminal {
  const { stdin, stdout, stderr } = process;
  const write = (text: string, stream: NodeJS.WriteStream): void =>
    void stream.write(`${escapeCommands(text, stream)}\n`);
  return {
    out: (text) => write(isForPrograms(args) ? text : fitToStream(text, stdout), stdout),
    err: (text) => write(fitToStream(text, stderr), stderr),
    annotate: (line) => void stderr.write(`${line}\n`),
    isTerminal: stdout.isTTY === true,
    // The size of a window can change during a replay.
    get width() {
      return widthOf(stdout);
    },
    get height() {
      return stdout.isTTY === true ? stdout.rows : undefined;
    },
    paint: hasColours(stdout, process.env) ? colours : plainly,
    paintError: hasColours(stderr, process.env) ? colours : plainly,
    ...(stderr.isTTY === true
      ? { progress: (text) => void stderr.write(drawProgress(text, stderr)) }
      : { log: (text) => write(text, stderr) }),
    ...(stdin.isTTY === true && stdout.isTTY === true ? { keys: () => keysOf(stdin) } : {}),
    directory: process.cwd(),
    processors: availableParallelism(),
    interruptible: async (work, seconds) => {
      // Some builds of Node have no inspector. There, running calls cannot be checked.
      if (seconds !== undefined && process.features.inspector) {
        const { watchedOver } = await import("./watchdog.ts");
        return watchedOver(work, seconds, end);
      }
      let isAborted = false;
      let isListening = false;
      const abort = (): void => {
        isAborted = true;
      };
      const signal = {
        get aborted(): boolean {
          if (!isListening) process.once("SIGINT", abort);
          isListening = true;
          return isAborted;
        },
      };
      try {
        return await work(signal);
      } finally {
        process.off("SIGINT", abort);
      }
    },
  };
}
