/** Writes a result of `check`, or the run to an exception, in every form that was asked for. */
import type { Model } from "../../../spec/model.ts";
import { asDecided } from "../../checker/decide/index.ts";
import {
  type Decision,
  type Exploration,
  InputError,
  ProtocolError,
  StepError,
  withWitnesses,
} from "../../checker/index.ts";
import type { Subject } from "../load/subject.ts";
import type { Terminal } from "../process/terminal.ts";
import { writeForCi } from "../report/other-forms.ts";
import type { Told } from "../report/report.ts";
import {
  choiceInWords,
  isWithinReport,
  renderedTrace,
  type TraceRequest,
  tracesOf,
  writeTrace,
} from "../report/trace-output.ts";
import type { GivenToCheck } from "./check-options.ts";

interface Outputs {
  readonly given: GivenToCheck;
  readonly request: TraceRequest | null;
  readonly subject: Subject;
  /** The algorithm or the file, as it was typed. */
  readonly argument: string;
  readonly terminal: Terminal;
}

/**
 * Prints the report, and writes the trace. A trace without a file takes the place of the report.
 *
 * @throws InputError if a file cannot be written
 */
export function writeOutputs(
  { given, request, subject, terminal }: Outputs,
  { result, onFifo }: { readonly result: Decision; readonly onFifo?: Exploration | undefined },
  report: () => void,
): void {
  if (request === null || isWithinReport(request)) {
    report();
    return;
  }
  const traces = tracesOf(result, onFifo);
  const [first] = traces;
  const text = first === undefined ? null : renderedTrace(request, first, subject, terminal.directory);
  if (text !== null && request.out !== undefined) writeTrace(text, request.out);
  if (text !== null && request.out === undefined) terminal.out(text.trimEnd());
  else report();
  const choice = choiceInWords(traces, request, given.recovers);
  if (choice !== "") terminal.err(choice);
}

/** Writes the run to an exception. Returns the error, with the parameters if some were set: they may be its cause. */
export function explainFailure(error: unknown, outputs: Outputs, parameters: unknown): unknown {
  if (error instanceof StepError) writeException(error, outputs);
  if (!(error instanceof ProtocolError) || Object.keys(outputs.given.set).length === 0) return error;
  const [what, ...rest] = error.message.split("\n");
  const lines = [what, `The parameters were: ${JSON.stringify(parameters)}`, ...rest];
  return error instanceof StepError
    ? new StepError(lines.join("\n"), error.exploration, error.code)
    : new InputError(error.code, lines.join("\n"));
}

/** @throws InputError if a file cannot be written */
function writeException(
  { code, message, exploration }: StepError,
  { given, request, subject, argument, terminal }: Outputs,
): void {
  const verdicts = exploration.verdicts.map((verdict) => ({ ...verdict, failed: message.split("\n", 1) }));
  writeForCi(
    given,
    asDecided({ ...exploration, verdicts }),
    { noClaims: "", seconds: 0 },
    subject.isBuiltIn ? undefined : argument,
    terminal,
  );
  if (given.json) terminal.out(JSON.stringify({ ...exploration, error: { code, message } }, null, 2));
  if (request === null || isWithinReport(request)) return;
  const text = renderedTrace(request, tracesOf(asDecided(exploration), undefined)[0]!, subject, terminal.directory);
  if (request.out === undefined) terminal.out(text.trimEnd());
  else writeTrace(text, request.out);
}

/** The description of each claim, by its name. */
function wordsOf({ claims }: Model): Readonly<Record<string, string>> {
  return Object.fromEntries(withWitnesses(claims).map(({ name, words }) => [name, words]));
}

/** What every report knows about its subject. */
export function describeSubject({ title, model, isBuiltIn }: Subject, seconds: number): Told {
  return {
    title,
    model,
    claims: model.claims,
    seconds,
    isOwn: !isBuiltIn,
    words: wordsOf(model),
    hasEpochs: model.epochs !== undefined && model.epochs.period === undefined,
    noClaims: `${model.claims.length === 0 ? "There are no claims" : "No claim is made in this scenario"}. The states were only counted.`,
  };
}
