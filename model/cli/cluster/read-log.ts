/** Reads the lines of a log, whose format `impl/hosts/log.ts` describes. */

import * as v from "valibot";
import { checksum } from "../../../impl/hosts/checksum.ts";
import { type LogEntry, logFormat, type StepEntry } from "../../../impl/hosts/log.ts";
import { fromJson, toJson } from "../../../spec/values.ts";
import { shown } from "../../checker/util/errors.ts";
import { count, findMismatch, integer, name, parseJson, type Schema } from "../../output/input/json.ts";
import { checkHeap, formatSize, mostBytes } from "../../output/input/limits.ts";
import { effectSchema } from "../../output/trace/schemas.ts";

const at = v.number();

const event = v.variant("type", [
  v.object({ type: v.literal("start") }),
  v.object({ type: v.literal("receive"), from: integer, message: v.unknown() }),
  v.object({ type: v.literal("timeout"), timer: name }),
  v.object({ type: v.literal("request"), request: v.unknown() }),
]);

const entrySchema: Schema<LogEntry> = v.variant("type", [
  v.object({ type: v.literal("step"), event, effects: v.array(effectSchema), incarnation: v.nullable(count), at }),
  v.object({ type: v.literal("written"), durable: v.unknown(), at }),
  v.object({ type: v.literal("end"), isContinued: v.exactOptional(v.boolean()), at }),
  v.object({
    type: v.literal("boot"),
    format: v.literal(logFormat),
    protocol: name,
    cluster: v.string(),
    process: integer,
    processName: v.exactOptional(v.string()),
    processes: v.pipe(
      v.array(integer),
      v.check((ids) => new Set(ids).size === ids.length, "one that has no process twice"),
    ),
    parameters: v.unknown(),
    voters: v.exactOptional(
      v.object({
        identity: v.string(),
        clock: count,
        firstEpoch: v.nullable(count),
        mayOverride: v.exactOptional(v.boolean()),
      }),
    ),
    incarnation: count,
    durable: v.exactOptional(v.unknown()),
    isRaised: v.exactOptional(v.boolean()),
    held: v.exactOptional(v.unknown()),
    part: v.exactOptional(count),
    resumed: v.exactOptional(v.object({ state: v.unknown(), durable: v.unknown(), armed: v.array(name) })),
    isAfterGap: v.exactOptional(v.boolean()),
    at,
  }),
]);

const anyBoot = v.object({ type: v.literal("boot"), format: v.unknown() });

/** The reason why a line of a log is refused, and its number, from 1. */
export interface LogProblem {
  readonly line: number;
  readonly why: string;
}

/** The problem of a log without any line. */
export const emptyLog: LogProblem = { line: 1, why: "the log is empty" };

/** Editors add blank lines at the end. The limit ends a pipe that has nothing else. */
const mostBlankLines = 1000;

/**
 * Reads the text of a log, whole or in pieces. Returns the entries before the first invalid line, and what is wrong
 * with that line.
 *
 * @remarks
 * It does not check whether the entries are consistent, nor whether the log has an `end`.
 *
 * @throws InputError `input-memory` if the entries would fill the heap
 */
export function readLog(
  text: string | Iterable<string>,
  path = "the log",
): { readonly entries: readonly LogEntry[]; readonly problem: LogProblem | null } {
  const reader = new LineReader();
  const { entries } = reader;
  const refuse = (why: string): ReturnType<typeof readLog> => ({ entries, problem: { line: entries.length + 1, why } });
  let rest = "";
  for (const piece of typeof text === "string" ? [text] : text) {
    checkHeap(`${path}, line ${entries.length + 1}`, 2 * rest.length);
    const lines = piece.split("\n");
    lines[0] = rest + lines[0];
    if (lines[0].length > mostBytes.logLine)
      return refuse(`it is longer than the limit of ${formatSize(mostBytes.logLine)}`);
    rest = lines.pop()!;
    for (const line of lines) {
      const why = reader.read(line);
      if (why !== undefined) return refuse(why);
    }
  }
  // The last line is whole if it has its checksum, even without a line break.
  const why = reader.read(rest);
  if (why !== undefined) return refuse(why === noChecksum ? "it was cut off in the middle" : why);
  return { entries, problem: entries.length === 0 ? emptyLog : null };
}

const tail = /^,"sum":"([0-9a-f]{16})"\}$/;
const tailLength = ',"sum":"0123456789abcdef"}'.length;
/** A whole line with a checksum in another place or form, as a JSON library or a formatter writes it. */
const hasLooseSum = /"sum" *: *"[0-9a-f]{16}".*\}$/;
const noChecksum = "it does not end with a checksum: this is no line of a log";

/** Checks one line after the other, and collects their entries. */
class LineReader {
  readonly entries: LogEntry[] = [];
  readonly #recent = new Map<string, StepEntry>();
  #sum = "";
  #blankLines = 0;

  /** Adds the entry of a line. Returns why the line is refused, or undefined. */
  read(whole: string): string | undefined {
    // This also removes the carriage return of a line end from Windows.
    const line = whole.trim();
    if (line === "" && ++this.#blankLines <= mostBlankLines) return undefined;
    if (this.#blankLines > 0) return "it is blank, and is not the end of the log";
    if (line.includes("}\r{")) return "its line ends are CR, and must be LF or CRLF";
    const found = tail.exec(line.slice(-tailLength));
    if (found === null)
      return hasLooseSum.test(line) ? `its checksum must be the last field, without spaces: ,"sum":"…"}` : noChecksum;
    const body = `${line.slice(0, -tailLength)}}`;
    this.#sum = checksum(body, this.#sum);
    if (this.#sum !== found[1]) {
      return "its checksum does not fit: it was edited, or a line before it is missing";
    }
    let content: unknown;
    try {
      content = parseJson(body);
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      return `it is no entry of a log: ${error.message}`;
    }
    const mismatch = findMismatch(entrySchema, content);
    if (mismatch !== undefined) {
      return v.is(anyBoot, content) && content.format !== logFormat
        ? `its format is ${shown(content.format)}, and this version reads ${logFormat}`
        : `it is no entry of a log: ${mismatch}`;
    }
    const entry = (body.includes('"$') ? fromJson(content) : content) as LogEntry;
    if ((entry.type === "boot") !== (this.entries.length === 0)) return "a log begins with its only boot";
    this.entries.push(entry.type === "step" && body.length < 2000 ? this.#share(entry) : entry);
    return undefined;
  }

  /** Most steps of a long run repeat a heartbeat. Equal steps share their event and effects, to save memory. */
  #share(entry: StepEntry): StepEntry {
    const key = JSON.stringify(toJson([entry.event, entry.effects]));
    const known = this.#recent.get(key);
    if (known !== undefined) return { ...entry, event: known.event, effects: known.effects };
    if (this.#recent.size === 1000) this.#recent.clear();
    this.#recent.set(key, entry);
    return entry;
  }
}
