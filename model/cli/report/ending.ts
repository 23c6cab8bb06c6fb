/** The last lines of a report: the result, what limits it, and the command to run next. */

import { atMostOneLeads } from "../../../spec/claims/election.ts";
import type { Decision } from "../../checker/index.ts";
import { listClaimArguments } from "../../output/text/claim-names.ts";
import { columns, wrapAdvice, wrapped } from "../../output/text/layout.ts";
import { quoted } from "../../output/text/shell.ts";
import { plainName, printable } from "../../output/text/words.ts";
import type { Page } from "../../output/trace/lines.ts";
import { namesScenario } from "../options/promises.ts";
import { settingOptions } from "../options/scenario.ts";
import { isStuck } from "./alarms.ts";
import { findWeakestLinks } from "./elsewhere.ts";
import { listLimits } from "./limits.ts";
import { describeResult, lacksOnlyBounds } from "./result.ts";
import { judgeCheck } from "./status.ts";
import type { Advice } from "./summary.ts";
import { findFirstViolation, isExpected } from "./verdicts.ts";

/** A call of `check`, as it was typed. */
export interface Call {
  /** The algorithm or the file. */
  readonly subject: string;
  /** The options in their order. A flag has no value. */
  readonly options: readonly (readonly [name: string, value?: string])[];
}

/** What follows the verdicts and traces of a call. */
export function endingLines(result: Decision, advice: Advice, call: Call, { width, paint }: Page): readonly string[] {
  const sentences = [...describeResult(result, advice, paint), ...listLimits(result, advice)];
  const next = nextLines(suggestNext(result, advice, call), width);
  return ["", ...sentences.flatMap((sentence) => wrapAdvice(sentence, width)), ...next];
}

/** What to do next, and the arguments of the commands that do it. */
export type NextStep = readonly [purpose: string, ...commands: (readonly string[])[]];

/** The next step, after an empty line. A command is never wrapped, so that it can be copied. */
export function nextLines([purpose, ...calls]: NextStep, width: number): readonly string[] {
  const commands = calls.map((words) => `npx interregnum ${printable(words.map(quoted).join(" "))}`);
  const head = `Next, ${purpose}:`;
  const whole = `${head} ${commands[0]}`;
  if (commands.length === 1 && columns(whole) <= width) return ["", whole];
  return ["", ...wrapped(head, width), ...commands.map((command) => `  ${command}`)];
}

/** The options that choose claims or write something. A suggested command has its own. */
const notRepeated = "claim claimed trace trace-out junit github graph vectors profile checkpoint resume";

/** The options that describe the cluster and the model. Any other would remove a fault from the matrix, or a whole row. */
const ofEveryRow: readonly string[] = ["nodes", "start", "requests", "set", "bound", "relative-epochs"];

function isNotCheckpoint(option: string): boolean {
  return option !== "checkpoint" && option !== "resume";
}

/** Some options of a call, as they were typed. */
export function repeatOptions({ options }: Call, isKept: (name: string) => boolean): readonly string[] {
  return options.filter(([name]) => isKept(name)).flatMap(([name, ...value]) => [`--${name}`, ...(value as string[])]);
}

/**
 * The commands that play a counterexample.
 *
 * @param finding - the arguments of a command that finds it again
 */
export function suggestPlaying({ foreign }: Decision, { options }: Call, finding: readonly string[]): NextStep {
  const purpose = foreign ? "step through the counterexample" : "play the counterexample in your browser";
  const player = foreign ? "replay" : "explore";
  const { trace, "trace-out": file } = Object.fromEntries(options as Iterable<readonly [string, string]>);
  if (trace === "json" && file !== undefined) return [purpose, [player, file]];
  return [purpose, [...finding, "--trace", "json", "--trace-out", "trace.json"], [player, "trace.json"]];
}

function suggestNext(result: Decision, advice: Advice, call: Call): NextStep {
  const { verdicts, stopped } = result;
  const { subject, options } = call;
  const typed = (isKept: (name: string) => boolean): readonly string[] => repeatOptions(call, isKept);
  const repeat = (isKept: (name: string) => boolean): readonly string[] => {
    const calm = namesScenario(options.filter(([name]) => isKept(name))) ? [] : ["--crisis", "calm"];
    return ["check", subject, ...calm, ...typed(isKept)];
  };
  const again = repeat((name) => !notRepeated.split(" ").includes(name));
  const violated = verdicts.filter((one) => isExpected(one) && one.verdict === "violated");
  const first = findFirstViolation(verdicts);
  if (first !== undefined)
    return suggestPlaying(result, call, [...again, ...listClaimArguments(first.claim, advice.claims ?? [])]);
  const removing = advice.missingFault?.option;
  if (removing !== undefined) return ["try it with the fault", repeat((name) => `--${name}` !== removing)];
  if (violated.length > 0) return ["see which events never come", [...again, "--profile"]];
  if (stopped === "interrupted" && verdicts.length > 0 && verdicts.every(({ verdict }) => verdict !== "undecided"))
    return ["let it finish", repeat(isNotCheckpoint)];
  if (advice.hasSplitBrain === true)
    return ["see the run with two leaders", [...again, "--claim", plainName(atMostOneLeads().name)]];
  if (isStuck(result, advice) && !options.some(([name]) => name === "recovers"))
    return ["see a run that stays without a leader", [...again, "--recovers"]];
  const { reasons = [] } = judgeCheck(result, advice);
  if (reasons.length === 1 && reasons[0] === "no faults")
    return ["try all promised faults", ["check", subject, ...typed((name) => ["nodes", "set"].includes(name))]];
  if (reasons.length === 1 && reasons[0] === "requests")
    return ["give the runs with a request a search of their own", [...repeat(isNotCheckpoint), "--requests", "1"]];
  const hasOutlook = verdicts.some(({ longWalk, wayBack }) => longWalk ?? wayBack);
  if (stopped !== null && stopped !== "decided" && !hasOutlook && !lacksOnlyBounds(result)) {
    // Walks decide nothing about recovery. The matrix can say that the protocol can recover, or may loop.
    if (options.some(([name]) => name === "recovers")) {
      const row = options.some(([name]) => name === "crisis") ? [] : ["--crisis", "calm"];
      const settings = typed((name) => name in settingOptions);
      return ["see what is known about its recovery within bounds", ["matrix", subject, ...row, ...settings]];
    }
    const [links] = verdicts.flatMap((one) => findWeakestLinks(one, result) ?? []);
    return [
      "look for violations with many random walks",
      ["walks", subject, ...typed((name) => name in settingOptions), ...(links ? ["--links", links] : [])],
    ];
  }
  return ["try every kind of fault", ["matrix", subject, ...typed((name) => ofEveryRow.includes(name))]];
}
