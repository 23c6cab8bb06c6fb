/** Verdicts in the formats that CI systems show. */

import { type ClaimResult, type Decision, judge } from "../../checker/index.ts";
import { claimInWords, nameVerdict } from "../../output/text/claims.ts";
import { reasonInWords } from "../../output/text/not-tested.ts";
import { reasonsInWords } from "../../output/text/reasons.ts";
import { printable } from "../../output/text/words.ts";
import { type Page, traceLines } from "../../output/trace/lines.ts";
import { element, text } from "../../output/trace/svg/elements.ts";
import { plainly } from "../process/terminal.ts";
import { partsInWords } from "./failed-parts.ts";
import { describeBounds, describeLeftOut, holdsWithinChosenBounds } from "./left-out.ts";
import { judgeCheck } from "./status.ts";
import type { Advice } from "./summary.ts";
import { describeSkipped } from "./verdicts.ts";

/** The result of a claim as that of a test: a reason if it failed or was not decided. */
function describeTest(
  verdict: ClaimResult,
  decision: Decision,
  { isNamed = false, narrowedBy }: Advice,
): { readonly failed?: string; readonly skipped?: string } {
  const { verdict: name, steps, kind, failed, notTested } = verdict;
  if (notTested !== undefined) return { skipped: `not tested: ${reasonInWords(notTested)}` };
  // The exit status gives no pass for these bounds either.
  if (holdsWithinChosenBounds(verdict)) return { skipped: `undecided beyond ${describeBounds(verdict.bounds!)}` };
  if (name === "undecided") return { skipped: "undecided" };
  const alone = { ...decision, verdicts: [verdict] };
  if (name.startsWith("holds")) {
    // The other reasons are about the whole check.
    const reason = judgeCheck(alone, { narrowedBy }).reasons?.find(
      (one) => one !== "nothing tested" && one !== "unfinished",
    );
    return reason === undefined ? {} : { skipped: `undecided: ${reasonsInWords[reason]}` };
  }
  if (judge(alone, { countsUnclaimed: isNamed }).outcome !== "failed") {
    return { skipped: kind === "sometimes" ? "not tested: outside its premises" : "violated outside its premises" };
  }
  if (kind === "sometimes") return { failed: "violated: it never happens" };
  return { failed: (steps === undefined ? "violated" : `violated in ${steps} steps`) + partsInWords(failed) };
}

/**
 * The verdicts as JUnit XML: a test for each claim, with the counterexample as text.
 *
 * @param seconds - the processor time
 */
export function junitOf(decision: Decision, advice: Advice, seconds: number): string {
  const { algorithm, verdicts } = decision;
  const tests = verdicts.map((verdict): Test => {
    const { claim, kind, trace } = verdict;
    const lines = trace === undefined ? [] : traceLines(trace, junitPage);
    return { classname: algorithm, name: claimInWords(claim, kind), lines, ...describeTest(verdict, decision, advice) };
  });
  const notes = [...describeSkipped(advice), ...(advice.caveats ?? []), ...describeLeftOut(decision)];
  return writeJunit(algorithm, tests, notes, seconds);
}

/** How a counterexample is laid out in the XML. */
export const junitPage: Page = { width: 100, paint: plainly };

/** A test of a JUnit file. It has passed unless it has one of the two reasons. */
export interface Test {
  readonly classname: string;
  readonly name: string;
  readonly failed?: string;
  readonly skipped?: string;
  /** What shows the failure. */
  readonly lines?: readonly string[];
}

/** One suite as JUnit XML. */
export function writeJunit(
  title: string,
  outcomes: readonly Test[],
  sentences: readonly string[],
  seconds: number,
): string {
  const tests = outcomes.map(({ classname, name, failed, skipped, lines = [] }) =>
    element(
      "testcase",
      { classname, name },
      ...(failed === undefined ? [] : [element("failure", { message: failed }, text(lines.join("\n")))]),
      ...(skipped === undefined ? [] : [element("skipped", { message: skipped })]),
    ),
  );
  const counts = {
    name: title,
    tests: tests.length,
    failures: outcomes.filter(({ failed }) => failed !== undefined).length,
    skipped: outcomes.filter(({ skipped }) => skipped !== undefined).length,
    time: seconds,
  };
  const notes = sentences.join("\n");
  const suite = element(
    "testsuite",
    counts,
    ...tests,
    ...(notes === "" ? [] : [element("system-out", {}, text(notes))]),
  );
  return `<?xml version="1.0" encoding="UTF-8"?>\n${element("testsuites", {}, suite)}\n`;
}

/**
 * A line for each failed claim. GitHub Actions shows it as an annotation of a file.
 *
 * @param file - the protocol's file, relative to the current directory; `undefined` for a built-in algorithm
 */
export function annotationsOf(result: Decision, advice: Advice, file: string | undefined): readonly string[] {
  const { algorithm, verdicts } = result;
  return verdicts.flatMap((verdict) => {
    const { failed } = describeTest(verdict, result, advice);
    if (failed === undefined) return [];
    const where = file === undefined ? "" : `file=${property(file)},`;
    return [`::error ${where}title=${property(`${algorithm}: ${nameVerdict(verdict)}`)}::${data(failed)}`];
  });
}

/** Escapes text for GitHub's runner, which would read a line break as the start of another command. */
function data(value: string): string {
  return printable(value.replaceAll("%", "%25").replaceAll("\r", "%0D").replaceAll("\n", "%0A"));
}

function property(value: string): string {
  return data(value).replaceAll(":", "%3A").replaceAll(",", "%2C");
}
