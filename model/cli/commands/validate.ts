/** `interregnum validate`: compares the logs of real hosts with the reducers and the claims. */

import { existsSync, readdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { toJson } from "../../../spec/values.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { describeChange } from "../../catalogue/earlier/index.ts";
import { InputError } from "../../checker/index.ts";
import { said } from "../../checker/util/errors.ts";
import { actionInWords } from "../../output/text/actions.ts";
import { nameVerdict } from "../../output/text/claims.ts";
import { hanging } from "../../output/text/layout.ts";
import { inWords } from "../../output/text/values.ts";
import { abridge, counted, printable } from "../../output/text/words.ts";
import { type Page, traceLines } from "../../output/trace/lines.ts";
import { markEarlierLogs, translateLog } from "../cluster/earlier-logs.ts";
import type { Journals, LogPath } from "../cluster/logs.ts";
import {
  type Deviation,
  type Judgement,
  journalsOf,
  readLogs,
  type Validation,
  validated,
} from "../cluster/validate.ts";
import { statusOf } from "../load/load.ts";
import { subjectOf } from "../load/subject.ts";
import { type Command, type Context, helpOption } from "../options/command.ts";
import { parsed } from "../options/options.ts";
import type { ExitStatus } from "../process/stage.ts";
import { effectsInWords, journalLines } from "../report/journals.ts";

const options = {
  model: {
    takes: "word",
    value: "NAME",
    names: "algorithm",
    words: "The algorithm or file that repeats the steps; by default the one that the logs name",
  },
  crashed: {
    takes: "flag",
    words: "Accept logs without a last line, of processes that were killed or are still running",
  },
  steps: { takes: "flag", words: "Also print every step in the logs, in the order of the clocks" },
  json: { takes: "flag", words: "Print the result as JSON" },
  ...helpOption,
} as const;

/** The command `validate`. */
export const validate: Command = {
  name: "validate",
  summary: "Check the logs of real processes",
  usage: "validate <log | directory>... [options]",
  description: [
    "Repeats every logged step with the algorithm, and evaluates the claims that are made under all faults. It reports the first impossible step, message or disk content, and every violated claim. A lost disk does not excuse two leaders of one epoch.",
    "Give log files, a directory with .ndjson files, or the directory of run --out. A log that was edited or truncated, or that belongs to another cluster, is refused.",
    "Logs from an older release are checked against the built-in algorithm of that release. Steps after a wrong one cannot be checked.",
    "Exit status: 0 no problem was found, 1 a step or a claim is wrong, 2 bad input.",
  ],
  options: [["Options", options]],
  examples: [["interregnum validate logs --crashed", "Check all logs in a directory, also of killed processes."]],
  run,
};

async function run(args: readonly string[], context: Context): Promise<ExitStatus> {
  const { given, positionals } = parsed("validate", options, Number.POSITIVE_INFINITY, args);
  const { terminal } = context;
  const files = positionals.flatMap((path) => filesIn(path, terminal.directory));
  const logs = readLogs(files, given.crashed);
  const { boot, path } = logs[0]!;
  const { protocol } = boot;
  const { model, isBuiltIn } = await subjectOf(given.model ?? protocol, context).catch((error: unknown) => {
    if (given.model === undefined && error instanceof InputError) error.message = `${path}, line 1: ${error.message}`;
    throw error;
  });
  const journals = journalsOf(logs.map((log) => translateLog(model.protocol, log)));
  const today = validated(model, journals);
  const marked = isBuiltIn && today.deviation !== null ? markEarlierLogs(model.protocol, journals) : null;
  const validation = marked === null ? today : validated(model, marked.journals);
  const changed = marked === null ? undefined : describeChange(marked.earlier);
  if (given.steps && !given.json) {
    for (const line of journalLines(journals, validation.deviation, terminal)) terminal.out(line);
    terminal.out("");
  }
  if (changed !== undefined && !given.json) terminal.out([...hanging("", changed, terminal.width), ""].join("\n"));
  terminal.out(
    given.json
      ? JSON.stringify(toJson({ ...validation, changed }), null, 2)
      : validationLines(protocol, validation, terminal, readNames(journals)).join("\n"),
  );
  const examples = isBuiltIn ? [] : model.claims.filter(({ kind }) => kind === "sometimes");
  for (const { name } of examples)
    terminal.err(`Not tested: “${printable(name)}”. Logs need not show everything that can happen.`);
  return validation.deviation !== null || validation.judgements.some(({ isKept }) => isKept === false) ? 1 : 0;
}

/** The log files that an argument names. */
export function filesIn(path: string, directory: string): readonly LogPath[] {
  const absolute = resolve(directory, path);
  const status = statusOf(absolute, path);
  if (status === undefined) {
    throw new InputError(
      "log-unreadable",
      `${path} cannot be read: there is no such file\nName log files, or a directory with logs.`,
    );
  }
  try {
    if (!status.isDirectory()) return [{ path, absolute }];
    // `run --out` writes the logs to a directory of their own, `logs`.
    for (const within of [".", "logs"].filter((name) => existsSync(join(absolute, name)))) {
      const names = readdirSync(join(absolute, within)).filter((name) => name.endsWith(".ndjson"));
      if (names.length === 0) continue;
      return names
        .sort()
        .map((name) => join(within, name))
        .map((name) => ({ path: join(path, name), absolute: join(absolute, name) }));
    }
  } catch (error) {
    throw new InputError(
      "log-unreadable",
      `${path} cannot be read: ${said(error)}\nName log files, or a directory with logs.`,
    );
  }
  throw new InputError("log-unreadable", `${path} contains no .ndjson files\nName the directory with the logs.`);
}

/** The names of those processes whose logs have one. */
function readNames(journals: Journals): ReadonlyMap<ProcessId, string> {
  const boots = [...journals.values()].flat().map(({ boot }) => boot);
  return new Map(boots.flatMap(({ process, processName }) => (processName ? [[process, printable(processName)]] : [])));
}

const lowInWords =
  "so a fence would refuse it. That order may rest on the clocks. The claim that epochs never go back is only about each single process.";

const gapInWords =
  "earlier steps are missing: their files were deleted to stay within logBytesMost, were not written, or were not named. So messages are not compared with the logs of their senders.";

/** The result of a validation, as lines of text. */
export function validationLines(
  protocol: string,
  { deviation, judgements, boots, steps, messages, leaders, hasGaps }: Validation,
  page: Page,
  names: ReadonlyMap<ProcessId, string> = new Map(),
): readonly string[] {
  const { width, paint } = page;
  // Steps and states have the numbers that the reducer sees.
  const numbers = [...names].map(([process, name]) => `${name} is process ${process}`).join(", ");
  const legend = numbers === "" ? [] : hanging("  who  ", numbers, width);
  if (deviation !== null) return [...deviationLines(protocol, deviation, page), ...legend];
  const epochs = leaders.map(
    ({ process, epoch }) => `${names.get(process) ?? process}${epoch === undefined ? "" : ` (epoch ${epoch})`}`,
  );
  const late = leaders.findIndex(({ epoch }, i) => Number(epoch) < Number(leaders[i - 1]?.epoch));
  return [
    ...hanging(
      "",
      `${paint("bold", printable(protocol))}: ${counted(boots, "boot")}, ${counted(steps, "step")}${hasGaps ? "" : `, ${counted(messages, "message")} received`}; every step is a step of the algorithm`,
      width,
    ),
    ...hanging("  led  ", epochs.length === 0 ? "nobody" : epochs.join(", "), width),
    ...(late < 0 ? [] : hanging("  low  ", `${epochs[late]} began after ${epochs[late - 1]}, ${lowInWords}`, width)),
    ...legend,
    ...(hasGaps ? hanging("  gap  ", gapInWords, width) : []),
    "",
    ...judgements.flatMap(({ trace, ...about }) =>
      trace === undefined
        ? []
        : [
            ...hanging("", `How “${printable(nameVerdict(about))}” is violated:`, width),
            "",
            ...traceLines(trace, page),
            "",
          ],
    ),
    ...judgements.flatMap((check) => judgementLines(check, page)),
  ];
}

/** A step that the checked code does not take, as lines of text: the steps before it, and the reason. */
function deviationLines(protocol: string, deviation: Deviation, { width, paint }: Page): readonly string[] {
  const { path, line, process, why, state, recent = [], answers, isBetweenLogs } = deviation;
  const what = isBetweenLogs
    ? "did something that the other logs do not explain. Check that you have the whole log of every boot, also of removed processes"
    : `took a step that ${printable(protocol)} does not take`;
  return [
    ...hanging(
      "",
      `${paint("red", "✗")} ${paint("bold", printable(path))}, line ${line}: process ${process} ${what}`,
      width,
    ),
    ...recent.flatMap((step) =>
      hanging(
        `  line ${String(step.line).padEnd(6)}`,
        abridge(`${actionInWords(step.action)}: ${effectsInWords(step.effects)}`),
        width,
      ),
    ),
    ...(state === undefined ? [] : hanging("  its state  ", abridge(inWords(state)), width)),
    ...hanging(`  line ${String(line).padEnd(6)}`, paint("bold", printable(abridge(why))), width),
    ...(answers === undefined
      ? []
      : [
          ...hanging("  expected     ", effectsInWords(answers.reducer), width),
          ...hanging("  in the log   ", effectsInWords(answers.log), width),
        ]),
  ];
}

function judgementLines({ isKept, why, trace, skipped = 0, ...about }: Judgement, page: Page): readonly string[] {
  const { width, paint } = page;
  const name = printable(nameVerdict(about));
  if (why !== undefined) return hanging("  ", `${name}: not tested, since ${why}`, width);
  if (isKept) return hanging(`${paint("green", "✓")} `, `${name}: holds at every step of the logs`, width);
  const steps = counted(skipped + (trace?.steps.length ?? 0), "step");
  const rest = skipped > 0 ? ", of which the last are shown" : "";
  return hanging(`${paint("red", "✗")} `, `${name}: violated after ${steps}${rest}`, width);
}
