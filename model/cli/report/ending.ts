/** The last lines of a report: the command to run next. */
import type { Exploration } from "../../checker/index.ts";
import { plainName, printable } from "../../output/text/words.ts";
import { budgetOptions, settingOptions } from "../options/scenario.ts";
import { quoted } from "./check-command.ts";
import { isExpected } from "./verdicts.ts";

/** A call of `check`, as it was typed. */
export interface Call {
  /** The algorithm or the file. */
  readonly subject: string;
  /** The options in their order. A flag has no value. */
  readonly options: readonly (readonly [name: string, value?: string])[];
}

/** The lines that end the report of a call. */
export function endingLines(result: Exploration, call: Call): readonly string[] {
  const [purpose, ...commands] = suggestNext(result, call);
  return [
    "",
    `Next, ${purpose}:`,
    ...commands.map((words) => `  npx interregnum ${printable(words.map(quoted).join(" "))}`),
  ];
}

/** The options that choose claims or write something. A suggested command has its own. */
const notRepeated = "claim claimed trace trace-out junit github graph vectors profile checkpoint resume";

/** What to do next, and the arguments of the commands that do it. */
function suggestNext(
  { verdicts, stopped, foreign }: Exploration & { readonly foreign?: true },
  { subject, options }: Call,
): readonly [purpose: string, ...commands: (readonly string[])[]] {
  const typed = (isKept: (name: string) => boolean): readonly string[] =>
    options.filter(([name]) => isKept(name)).flatMap(([name, ...value]) => [`--${name}`, ...(value as string[])]);
  const again = ["check", subject, ...typed((name) => !notRepeated.split(" ").includes(name))];
  const violated = verdicts.filter((one) => isExpected(one) && one.verdict === "violated");
  const shown = violated.filter(({ trace }) => trace !== undefined);
  const first = shown.find(({ claimed }) => claimed) ?? shown[0];
  if (first !== undefined) {
    const purpose = foreign ? "step through the counterexample" : "play the counterexample in your browser";
    const player = foreign ? "replay" : "explore";
    const { trace, "trace-out": file } = Object.fromEntries(options as Iterable<readonly [string, string]>);
    if (trace === "json" && file !== undefined) return [purpose, [player, file]];
    const write = ["--claim", plainName(first.claim) || first.claim, "--trace", "json", "--trace-out", "trace.json"];
    return [purpose, [...again, ...write], [player, "trace.json"]];
  }
  if (violated.length > 0) return ["see which events never come", [...again, "--profile"]];
  const hasOutlook = verdicts.some(({ longWalk, wayBack }) => longWalk ?? wayBack);
  if (stopped !== null && stopped !== "decided" && !hasOutlook) {
    // Walks decide nothing about recovery. The matrix can say that the protocol can recover, or may loop.
    if (options.some(([name]) => name === "recovers")) {
      const row = options.some(([name]) => name === "crisis") ? [] : ["--crisis", "calm"];
      const settings = typed((name) => name in settingOptions);
      return ["see what is known about its recovery within bounds", ["matrix", subject, ...row, ...settings]];
    }
    return [
      "look for violations with many random walks",
      ["walks", subject, ...typed((name) => name in settingOptions)],
    ];
  }
  // The matrix chooses the faults, and keeps all else.
  const isKept = (name: string): boolean =>
    name === "requests" ||
    name === "relative-epochs" ||
    (name in settingOptions && !(name in budgetOptions) && name !== "crisis");
  return ["try every kind of fault", ["matrix", subject, ...typed(isKept)]];
}
