/** Writes a trace as text, as a diagram, as a file for `replay`, or as a test. */

import { writeFileSync } from "node:fs";
import { dirname, relative, resolve } from "node:path";
import type { Model } from "../../../spec/model.ts";
import { addEvidence, isElsewhere } from "../../checker/decide/index.ts";
import {
  type ClaimResult,
  type Decision,
  type Exploration,
  InputError,
  type Trace,
  type Verdict,
  withWitnesses,
} from "../../checker/index.ts";
import { said } from "../../checker/util/errors.ts";
import { nameVerdict } from "../../output/text/claims.ts";
import { counted, listed, printable } from "../../output/text/words.ts";
import { writtenTrace } from "../../output/trace/file.ts";
import { traceLines } from "../../output/trace/lines.ts";
import { type ModelImport, regressionTestOf } from "../../output/trace/regression-test.ts";
import { diagramOf, type Shown } from "../../output/trace/svg/diagram.ts";
import { statusOf } from "../load/load.ts";
import type { Subject } from "../load/subject.ts";
import { breachInWords } from "../options/fairness.ts";
import type { Given } from "../options/options.ts";
import { scenarioInWords } from "../options/scenario.ts";
import { plainly } from "../process/terminal.ts";

/** The options for traces. */
export const traceOptions = {
  trace: {
    takes: "choice",
    choices: ["text", "short", "svg", "json", "test"],
    words: "The form of the trace; json is for explore and replay, and test for Vitest",
  },
  "trace-out": {
    takes: "word",
    value: "FILE",
    words: "Write the trace to this file. Otherwise svg, json and test replace the report",
  },
} as const;

/** The trace that was requested. */
export interface TraceRequest {
  readonly format: (typeof traceOptions.trace.choices)[number];
  /** The file to write to, as it was typed and as an absolute path; absent if the trace goes to standard output. */
  readonly out?: { readonly path: string; readonly file: string };
}

/**
 * Reads the options for traces; `null` if no trace was requested.
 *
 * @param command - the name of the command, for messages
 * @throws InputError if the options contradict each other, or if the directory of the file does not exist
 */
export function traceRequestFrom(
  given: Given<typeof traceOptions> & { readonly json: boolean },
  directory: string,
  command: "check" | "museum" = "check",
): TraceRequest | null {
  const { trace: format, "trace-out": path, json } = given;
  if (format === undefined) {
    if (path === undefined) return null;
    throw new InputError("option-missing", `${command}: --trace-out needs --trace\nAdd a format, such as --trace svg.`);
  }
  if (path === undefined) {
    if (!json || format === "text" || format === "short") return { format };
    throw new InputError(
      "option-conflict",
      `${command}: --json and --trace ${format} cannot both write to standard output\nWrite the trace to a file: --trace-out FILE.`,
    );
  }
  const file = resolve(directory, path);
  const problem = (what: string): InputError =>
    new InputError(
      "trace-out",
      `${command}: --trace-out ${path}: ${what}\nGive the path of a file in a directory that exists.`,
    );
  if (statusOf(dirname(file), dirname(path))?.isDirectory() !== true) throw problem("there is no such directory");
  if (statusOf(file, path)?.isDirectory() === true) throw problem("it is a directory");
  return { format, out: { path, file } };
}

/** Whether the report already contains the requested trace. */
export function isWithinReport({ format, out }: TraceRequest): boolean {
  return (format === "text" || format === "short") && out === undefined;
}

/** A trace, with the claim and the exploration that it belongs to. */
export interface Found {
  readonly verdict: ClaimResult;
  readonly trace: Trace;
  /** The results for all claims that were asked in its scenario. */
  readonly others: readonly Verdict[];
}

/**
 * The traces of an exploration: first those of violated claims that are made here, then those of
 * other violated claims, then those of `sometimes` claims.
 *
 * @param onFifo - the same exploration on a FIFO network, where a trace is easier to follow
 */
export function tracesOf(result: Decision, onFifo: Exploration | undefined): readonly Found[] {
  const found = result.verdicts.flatMap((verdict): readonly Found[] => {
    const shown = findEasier(verdict, onFifo) ?? verdict;
    const others = isElsewhere(verdict, result.scenario) ? [verdict] : result.verdicts;
    return shown.trace === undefined ? [] : [{ verdict: shown, trace: shown.trace, others }];
  });
  const rank = ({ verdict: { kind, claimed } }: Found): number => (kind === "sometimes" ? 2 : claimed ? 0 : 1);
  return found.toSorted((a, b) => rank(a) - rank(b));
}

/** The same counterexample on a FIFO network, if it was found there. */
export function findEasier({ claim }: Verdict, onFifo: Exploration | undefined): ClaimResult | undefined {
  const easier = onFifo?.verdicts.find((one) => one.claim === claim && one.trace !== undefined);
  return easier && addEvidence(easier, onFifo!);
}

/** A trace in the requested format. */
export function renderedTrace(
  { format, out }: TraceRequest,
  found: Found,
  subject: Subject,
  directory: string,
): string {
  const { verdict, trace, others } = found;
  const { claim, kind } = verdict;
  const { scenario, parameters } = verdict.evidence;
  const { heading, about, end } = captionOf(found, subject.name, subject.model);
  const base = out === undefined ? directory : dirname(out.file);
  switch (format) {
    case "text":
    case "short": {
      const lines = traceLines(trace, { width: 100, paint: plainly, isShort: format === "short" });
      return `${[heading, ...about, "", ...lines].join("\n")}\n`;
    }
    case "svg":
      return diagramOf(trace, { heading, about, end });
    case "json": {
      const claims = listClaimsOf(trace, others, subject.model);
      const model = subject.loaded === undefined ? subject.name : pathFrom(base, subject.loaded.file);
      const protocol = subject.model.protocol.name;
      const fairness = verdict.liveness?.fairness ?? undefined;
      return writtenTrace({
        ...{ model, protocol, claim, kind, claims, scenario, parameters },
        ...(fairness === undefined ? {} : { fairness }),
        trace,
      });
    }
    case "test": {
      if (verdict.liveness !== undefined) {
        throw new InputError(
          "trace-test",
          `check: --trace test does not work for “${verdict.title ?? claim}”, which is about infinite runs: a test must end\nUse --trace svg or --trace json, or select a claim about states with --claim.`,
        );
      }
      const model = importFrom(subject, base);
      return regressionTestOf({
        trace,
        claim,
        kind: end.is,
        about: [heading, ...about],
        scenario,
        parameters,
        model,
      });
    }
  }
}

/**
 * The text above and below a trace.
 *
 * @param name - the name of the algorithm or the exhibit
 */
export function captionOf(
  { verdict, trace }: Pick<Found, "verdict" | "trace">,
  name: string,
  { claims }: Pick<Model, "claims">,
): Shown {
  const { claim, kind } = verdict;
  const is = kind === "sometimes" ? "seen" : "violated";
  const steps = trace.steps.length;
  const how =
    trace.repeatsFrom === undefined
      ? `${is} ${steps === 0 ? "in the beginning" : `in ${counted(steps, "step")}`}`
      : breachInWords({ steps, trace });
  const words = withWitnesses(claims).find((other) => other.name === claim)?.words ?? claim;
  return {
    heading: `${printable(name)}: “${printable(nameVerdict(verdict))}” is ${how}`,
    about: [...(words === claim ? [] : [words]), ...scenarioInWords(verdict.evidence.scenario)].map(printable),
    end: { is, words: `${nameVerdict(verdict)}: ${is}` },
  };
}

/** Writes the text of a trace to the requested file. */
export function writeTrace(
  text: string,
  { path, file }: NonNullable<TraceRequest["out"]>,
  option = "--trace-out",
): void {
  try {
    writeFileSync(file, text);
  } catch (error) {
    throw new InputError(
      "trace-out",
      `check: ${option} ${path} cannot be written: ${said(error)}\nGive the path of a writable file.`,
    );
  }
}

/** Says which trace was chosen, and how to get the others; empty if there is nothing to say. */
export function choiceInWords([first, ...others]: readonly Found[], { out }: TraceRequest, isRecovery = false): string {
  if (first === undefined)
    return "There is no trace: no claim is violated, and no state that should be seen was found.";
  const rest = others.filter(({ verdict: { kind } }) => kind !== "sometimes").map(({ verdict }) => quoted(verdict));
  if (out === undefined && rest.length === 0) return "";
  const trace = `the trace of ${quoted(first.verdict)}`;
  const more =
    rest.length === 0
      ? ""
      : ` For the trace of ${listed(rest, "or")}, use --claim${isRecovery ? " without --recovers" : ""}.`;
  return `${out === undefined ? `This is ${trace}` : `${out.path} contains ${trace}`}.${more}`;
}

function quoted({ claim, title = claim }: Verdict): string {
  return `“${printable(title)}”`;
}

function importFrom({ name, loaded, exported }: Subject, base: string): ModelImport {
  if (loaded !== undefined) {
    const from = pathFrom(base, loaded.file);
    const { exported: as, parts } = loaded;
    return "model" in as ? { from, model: as.model } : { from, protocol: as.protocol, parts };
  }
  if (exported !== undefined) return { from: `${exported.from}/model`, model: exported.model };
  throw new InputError(
    "trace-test",
    `check: the package does not export the model of ${name}\nUse --trace json instead.`,
  );
}

/** The path of a file relative to a directory, in the form of an import. */
function pathFrom(directory: string, file: string): string {
  const path = relative(directory, file).replaceAll("\\", "/");
  return path.startsWith(".") ? path : `./${path}`;
}

/**
 * The claims with which a trace is taken again: they have exactly its history variables. The search that has found it
 * may have had other claims than the report.
 */
function listClaimsOf({ initial }: Trace, verdicts: readonly Verdict[], model: Model): readonly string[] {
  const all = withWitnesses(model.claims);
  const recorded = Object.keys(initial.histories ?? {});
  const findHistory = (name: string): string | undefined => all.find((claim) => claim.name === name)?.history?.name;
  const fitting = verdicts
    .map(({ claim }) => claim)
    .filter((name) => [undefined, ...recorded].includes(findHistory(name)));
  const missing = recorded.filter((history) => !fitting.some((name) => findHistory(name) === history));
  return [...fitting, ...missing.flatMap((name) => all.find(({ history }) => history?.name === name)?.name ?? [])];
}
