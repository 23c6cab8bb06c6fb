/** `interregnum replay`: steps through a trace that was written to a file. */

import { dirname, relative, resolve } from "node:path";
import { livenessKinds } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { describeChange } from "../../catalogue/earlier/index.ts";
import { isTracked, withTrackedEpochs } from "../../checker/all-epochs/index.ts";
import { finish } from "../../checker/explore/explore.ts";
import { InputError, withWitnesses } from "../../checker/index.ts";
import { configurationsOf } from "../../checker/semantics/check-model.ts";
import { mostBytes } from "../../output/input/limits.ts";
import { nameClaim } from "../../output/text/claims.ts";
import { hanging } from "../../output/text/layout.ts";
import { portraitOf } from "../../output/text/states.ts";
import { counted, printable } from "../../output/text/words.ts";
import { type CausalTrace, causalTraceOf } from "../../output/trace/causes.ts";
import type { TraceFile } from "../../output/trace/file.ts";
import {
  beginningLines,
  lanesFor,
  type Page,
  type Remark,
  remarkLines,
  stepLines,
  traceLines,
} from "../../output/trace/lines.ts";
import { readTrace } from "../../output/trace/read-file.ts";
import { type OpenedTrace, opened } from "../../output/trace/verify-file.ts";
import { readText } from "../input/read-text.ts";
import { isPath } from "../load/load.ts";
import { type Subject, subjectOf } from "../load/subject.ts";
import { withFurtherClaims, withRecoveryClaims } from "../options/claims.ts";
import { type Command, type Context, helpOption } from "../options/command.ts";
import { breachInWords } from "../options/fairness.ts";
import { parsed } from "../options/options.ts";
import { scenarioInWords } from "../options/scenario.ts";
import type { ExitStatus } from "../process/stage.ts";
import type { Terminal } from "../process/terminal.ts";
import { openBuiltInTrace, type ReplayedTrace, translateTrace } from "./replay-earlier.ts";

const options = {
  model: {
    takes: "word",
    value: "NAME",
    names: "algorithm",
    words: "The algorithm or file that repeats the steps; by default the one that the trace file names",
  },
  json: { takes: "flag", words: "Print the repeated trace as JSON" },
  ...helpOption,
} as const;

/** The command `replay`. */
export const replay: Command = {
  name: "replay",
  summary: "Step through a trace that check wrote to a file",
  usage: "replay <file.json> [options]",
  description: [
    "Takes every step of a trace again. If the protocol has changed, the first different step is marked. A file with an impossible step is refused.",
    "A trace from an older release is checked against the built-in algorithm of that release.",
    "On a terminal, n, space or → go forward, p or ← back, g to the start and G to the end; j, k, ↓ and ↑ scroll, and q quits.",
    "Exit status: 0 all steps are the same, or match an older release, 1 the protocol has changed, 2 bad input.",
  ],
  options: [["Options", options]],
  examples: [
    ["interregnum check raft --crisis partition --trace json --trace-out raft.json", "Write a trace."],
    ["interregnum replay raft.json", "Step through it."],
  ],
  run,
};

async function run(args: readonly string[], context: Context): Promise<ExitStatus> {
  const { given, positionals } = parsed("replay", options, 1, args);
  const { terminal } = context;
  const [path] = positionals;
  if (path === undefined || path.trim() === "") {
    throw new InputError(
      "argument-missing",
      "replay: the trace file is missing\nName a file that check --trace json has written: interregnum replay raft.json",
    );
  }
  const { file: read, title, trace, difference, earlier } = await openedTrace(path, given.model, context);
  const file = { ...read, title };
  const changed = earlier && describeChange(earlier);
  const remark = difference && { ...difference, words: `The protocol has changed: ${difference.words}` };
  const status = difference === null || changed !== undefined ? 0 : 1;
  if (given.json) {
    const { protocol, claim, kind, scenario, parameters } = file;
    const shown = { protocol, claim, kind, scenario, parameters, trace, ...(difference && { difference }), changed };
    terminal.out(JSON.stringify(shown, null, 2));
    return status;
  }
  if (terminal.keys === undefined) {
    // If the protocol has changed, the verdict of the file may no longer be true.
    const end = difference === null ? ["", ...headingLines(file, terminal)] : [];
    terminal.out([...aboutLines(file, terminal), "", ...traceLines(trace, terminal, remark), ...end].join("\n"));
  } else await stepThrough(file, causalTraceOf(trace), remark, terminal, terminal.keys());
  if (changed !== undefined) terminal.out(["", ...hanging("", changed, terminal.width)].join("\n"));
  return status;
}

/** Reads a trace file, finds its protocol, and replays the steps. */
export async function openedTrace(
  path: string,
  name: string | undefined,
  context: Context,
): Promise<ReplayedTrace & { readonly file: TraceFile; readonly subject: Subject; readonly title: string }> {
  const { terminal } = context;
  const absolute = resolve(terminal.directory, path);
  const stored = readTrace(readText({ path, absolute, ...traceFiles }), path);
  const rises = (stored.trace.epochsRise ?? stored.trace.saturation) !== undefined;
  const subject = await subjectOf(name ?? modelFrom(stored, absolute, terminal), context, rises).catch(
    (error: unknown) => {
      if (name === undefined && error instanceof InputError) error.message = `${path}, “model”: ${error.message}`;
      throw error;
    },
  );
  // A trace of `check --recovers` is about a claim that the model itself may not have.
  const { model } = await withFurtherClaims(withRecoveryClaims(subject), stored.claims);
  const file = translateTrace(stored, model);
  const claim = withWitnesses(model.claims).find((one) => one.name === file.claim && one.kind === file.kind);
  const title = nameClaim(claim ?? { name: file.claim, kind: file.kind });
  return { file, subject, title, ...(subject.isBuiltIn ? openBuiltInTrace : openOwnTrace)(file, model, path) };
}

/** If a model declares no epochs, its tracker confirms that a loop goes on while they rise. */
function openOwnTrace(file: TraceFile, model: Model, path: string): OpenedTrace {
  const plain = opened(file, model, path);
  const step = file.trace.steps.length;
  if (plain.difference?.step !== step || !isTracked(model)) return plain;
  const { scenario, parameters } = file;
  const setting = { model, scenario, parameters, configurations: configurationsOf(model, scenario.nodes, parameters) };
  // biome-ignore lint/correctness/useYield: a replay has no progress.
  const open = function* (declared: Model): Generator<never, OpenedTrace> {
    return opened(file, declared, path);
  };
  try {
    return finish(withTrackedEpochs(setting, open)) ?? plain;
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const [why] = error.message.split("\n");
    return { ...plain, difference: { step, words: `its loop may end in a higher term: ${why}` } };
  }
}

const traceFiles = {
  mostBytes: mostBytes.json,
  code: "trace-unreadable",
  remedy: "Give the path of a file that check wrote.",
};

/** The algorithm or the file that a trace file names. A path in it is relative to the trace file. */
function modelFrom({ model }: TraceFile, absolute: string, { directory }: Terminal): string {
  if (!isPath(model)) return model;
  const path = relative(directory, resolve(dirname(absolute), model));
  return path.startsWith(".") ? path : `./${path}`;
}

/** A trace file, with what reports call its claim. */
interface TitledFile extends TraceFile {
  readonly title: string;
}

function aboutLines(file: TitledFile, page: Page): readonly string[] {
  const circumstances = scenarioInWords(file.scenario).flatMap((part) => hanging("  ", printable(part), page.width));
  return [...headingLines(file, page), ...circumstances];
}

function headingLines({ protocol, title, kind, trace }: TitledFile, { width, paint }: Page): readonly string[] {
  const steps = trace.steps.length;
  const length = steps === 0 ? "in the beginning" : `after ${counted(steps, "step")}`;
  const isEndless = livenessKinds.some((endless) => endless === kind);
  const how = isEndless ? breachInWords({ steps, trace }) : `${kind === "sometimes" ? "seen" : "violated"} ${length}`;
  return hanging("", `${paint("bold", printable(protocol))}: “${printable(title)}” is ${how}`, width);
}

/** The step that a key leads to from step `at` of `last`; `null` if it ends the replay. Other keys stay at the step. */
export function afterKey(key: string, at: number, last: number): number | null {
  switch (key) {
    case "n":
    case " ":
    case "\r":
    case "\u001b[C":
    case "\u001bOC":
      return Math.min(last, at + 1);
    case "p":
    case "\u001b[D":
    case "\u001bOD":
      return Math.max(0, at - 1);
    case "g":
      return 0;
    case "G":
      return last;
    case "q":
    case "\u0003":
    case "\u0004":
      return null;
    default:
      return at;
  }
}

async function stepThrough(
  file: TitledFile,
  story: CausalTrace,
  remark: Remark | null,
  terminal: Terminal,
  keys: AsyncIterable<string>,
): Promise<void> {
  const last = story.episodes.length;
  let at = 0;
  let down = 0;
  const show = (): void => {
    const screen = screenOf(file, story, remark, { at, down }, terminal);
    down = screen.down;
    terminal.out(`${clear}${screen.lines.join("\n")}`);
  };
  show();
  for await (const key of keys) {
    const next = afterKey(key, at, last);
    if (next === null) return;
    const scrolled = next === at ? scroll[key] : 0;
    if (scrolled === undefined) continue;
    down = next === at ? Math.max(0, down + scrolled) : 0;
    at = next;
    show();
  }
}

/** The number of lines that a key scrolls within a step. */
const scroll: Readonly<Record<string, number>> = {
  ...{ j: 1, "\u001b[B": 1, "\u001bOB": 1 },
  ...{ k: -1, "\u001b[A": -1, "\u001bOA": -1 },
};

/** Which steps repeat forever, if any. */
function repeatingInWords({ trace: { repeatsFrom, steps } }: TraceFile): string {
  if (repeatsFrom === undefined) return "";
  const first = repeatsFrom + 1;
  if (first > steps.length) return ", after which nothing happens any more";
  return first === steps.length ? ", which repeats forever" : `; steps ${first} to ${steps.length} repeat forever`;
}

/** Clears the screen and moves the cursor to the upper left corner. */
const clear = "\u001b[2J\u001b[H";

/**
 * The screen for a step: all of it if it fits, otherwise the part below the heading that fits.
 *
 * @param where - the step, and the number of lines scrolled down
 * @returns the lines, and the number of lines scrolled down, which is limited by the end of the step
 */
function screenOf(
  file: TitledFile,
  story: CausalTrace,
  remark: Remark | null,
  { at, down }: { readonly at: number; readonly down: number },
  page: Page & Pick<Terminal, "height">,
): { readonly lines: readonly string[]; readonly down: number } {
  const lanes = lanesFor(story, page);
  const step = story.episodes[at - 1];
  const lines =
    step === undefined
      ? [...beginningLines(story, page, lanes), ...remarkLines(remark, 0, page)]
      : [
          ...(lanes.names === "" ? [] : [`      ${lanes.names}`]),
          ...stepLines(step, page, lanes),
          ...remarkLines(remark, at, page),
          "",
          ...portraitOf(step.after, page.width - 6, page.isLeaderless, step.names).map((line) => `      ${line}`),
        ];
  const where = `step ${at} of ${story.episodes.length}${repeatingInWords(file)}`;
  const help = [where, "n next   p back   g beginning   G end   q leave"].map((line) => page.paint("dim", line));
  const whole = [...aboutLines(file, page), "", ...lines, "", ...help];
  // The line break after the last line also takes a line.
  const height = (page.height ?? Number.POSITIVE_INFINITY) - 1;
  if (whole.length <= height) return { lines: whole, down: 0 };
  const heading = headingLines(file, page);
  const room = Math.max(1, height - heading.length - 3 - help.length);
  const first = Math.min(down, lines.length - room);
  const below = lines.length - room - first;
  const more = `… ${below === 0 ? "the end of this step" : counted(below, "more line")}: j down, k up`;
  const part = [...lines.slice(first, first + room), page.paint("dim", more)];
  return { lines: [...heading, "", ...part, "", ...help], down: first };
}
