/** The report of a plain `check`: a line for each promise, the run that breaks one, and the result. */
import { calm } from "../../../spec/crisis.ts";
import { leaveUndecided } from "../../checker/decide/index.ts";
import type { Verdict } from "../../checker/index.ts";
import { hanging, wrapAdvice } from "../../output/text/layout.ts";
import { reasonInWords } from "../../output/text/not-tested.ts";
import { listed, printable } from "../../output/text/words.ts";
import type { Page } from "../../output/trace/lines.ts";
import { isCombination } from "../../promises/questions.ts";
import type { FaultResult, PromiseDecision } from "../../promises/summary.ts";
import { describeScenarioBriefly } from "../options/scenario.ts";
import { type Call, nextLines } from "./ending.ts";
import { type AboutPromises, describePromises, suggestNextStep } from "./promises-result.ts";
import { fairnessLines, longRunLines, tracesLines } from "./report.ts";
import { nameOf, outcomeOf, verdictLines } from "./verdicts.ts";

/** The whole report, without a line break at the end. */
export function reportPromises(result: PromiseDecision, told: AboutPromises, call: Call, whole: Page): string {
  const page: Page = result.leaderless === true ? { ...whole, isLeaderless: true } : whole;
  const { width, paint } = page;
  const isFailure = result.stopped === "violated";
  const subject = isFailure ? describeScenarioBriefly(result.scenario) : "all promises";
  const next = suggestNextStep(result, told, call);
  return [
    ...hanging(`${paint("bold", printable(result.algorithm))}  `, `${printable(told.title)}: ${subject}`, width),
    "",
    ...verdictLines(markOpen(result), { ...told, hasNotes: false }, page, (one) => describePromise(one, result)),
    ...(told.hasNotes === true ? [...questionLines(result, page), ...fairnessLines(result, page)] : []),
    ...tracesLines(result, told, page),
    ...longRunLines(result, told, page),
    "",
    ...describePromises(result, told, paint).flatMap((sentence) => wrapAdvice(sentence, width)),
    ...(next === undefined ? [] : nextLines(next, width)),
  ].join("\n");
}

/** A yes within bounds that leave no room gets no check mark. */
function markOpen(result: PromiseDecision): PromiseDecision {
  const open = result.promises.filter(({ verdict }) => verdict === "undecided").map(({ claim }) => claim);
  const isOpen = ({ claim, verdict }: Verdict): boolean => verdict !== "violated" && open.includes(claim);
  return { ...result, verdicts: result.verdicts.map((one) => (isOpen(one) ? leaveUndecided(one) : one)) };
}

/** The verdict on a claim, and the faults under which it has it. */
function describePromise(verdict: Verdict, { promises, verdicts, implied }: PromiseDecision): string {
  const { claim, notTested, longWalk, longRun } = verdict;
  if (notTested !== undefined) return `not tested: ${reasonInWords(notTested, verdicts)}`;
  const results = promises.filter((one) => one.claim === claim);
  const holding = results.filter(({ crisis }) =>
    results.every((one) => one.crisis !== crisis || one.verdict.startsWith("holds")),
  );
  const open = results.filter((one) => one.verdict === "undecided");
  const describeOpen = (): readonly string[] => [
    (longWalk ?? longRun) ? "may loop" : open.length > 0 ? `undecided ${nameFaults(open)}` : "undecided",
    ...(holding.length === 0 ? [] : [`holds ${nameFaults(holding)}`]),
  ];
  const isWhole = holding.length === results.length && (longWalk ?? longRun) === undefined && holding.length > 0;
  const parts =
    verdict.verdict === "violated"
      ? [outcomeOf(verdict)]
      : isWhole
        ? [`${outcomeOf(verdict)} ${nameFaults(holding)}`]
        : describeOpen();
  return [...parts, ...(implied.includes(claim) ? ["implied"] : [])].join("; ");
}

/** Such as `under lost message and partition`. A yes for all faults at once has a sentence of its own. */
function nameFaults(results: readonly FaultResult[]): string {
  const faults = results.filter(({ crisis }) => crisis !== calm.name);
  if (faults.length === 0) return "without faults";
  const names = [...new Set(faults.map(({ crisis }) => printable(crisis)))];
  const kinds = names.filter((name) => !isCombination(name));
  if (kinds.length > 8 && faults.every(({ verdict }) => verdict.startsWith("holds")))
    return `under ${kinds.length} kinds of fault`;
  const hasCalm = faults.length < results.length && results[0]!.verdict === "undecided";
  // Commas join them, since a name may have an “and”.
  return `${hasCalm ? "without faults, and " : ""}under ${names.length === 2 ? listed(names) : names.join(", ")}`;
}

/** For `--notes`: the scenario and the answer of each question. */
function questionLines({ promises, verdicts }: PromiseDecision, { width, paint }: Page): readonly string[] {
  return verdicts.flatMap((one) => [
    "",
    paint("bold", nameOf(one)),
    ...promises
      .filter(({ claim }) => claim === one.claim)
      .flatMap(({ crisis, scenario, verdict }) =>
        hanging("  ", `${printable(crisis)}: ${verdict} (${describeScenarioBriefly(scenario)})`, width),
      ),
  ]);
}
