/** Writes the run to an exception in every form that was asked of `check`. The error itself goes to standard error. */
import { asDecided } from "../../checker/decide/index.ts";
import type { StepError } from "../../checker/index.ts";
import type { Subject } from "../load/subject.ts";
import type { Given } from "../options/options.ts";
import type { Terminal } from "../process/terminal.ts";
import { type otherForms, writeForCi } from "../report/other-forms.ts";
import { isWithinReport, renderedTrace, type TraceRequest, tracesOf, writeTrace } from "../report/trace-output.ts";

interface Outputs {
  readonly given: Given<typeof otherForms> & { readonly json: boolean };
  readonly request: TraceRequest | null;
  readonly subject: Subject;
  /** The algorithm or the file, as it was typed. */
  readonly argument: string;
  readonly terminal: Terminal;
}

/** @throws InputError if a file cannot be written */
export function writeException(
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
