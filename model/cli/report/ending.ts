/** The last lines of a report: the claims by name, their verdicts, and the command to run next. */
import type { Exploration, Verdict } from "../../checker/index.ts";
import { claimInWords } from "../../output/text/claims.ts";
import { hanging } from "../../output/text/layout.ts";
import { counted, listed, plainName, printable } from "../../output/text/words.ts";
import type { Page } from "../../output/trace/lines.ts";
import { budgetOptions, settingOptions } from "../options/scenario.ts";
import type { Format } from "../process/terminal.ts";
import { quoted } from "./check-command.ts";
import { isExpected } from "./summary.ts";

/** A call of `check`, as it was typed. */
export interface Call {
  /** The algorithm or the file. */
  readonly subject: string;
  /** The options in their order. A flag has no value. */
  readonly options: readonly (readonly [name: string, value?: string])[];
}

/** The lines that end the report of a call. */
export function endingLines(result: Exploration, call: Call, page: Page): readonly string[] {
  const [purpose, ...commands] = suggestNext(result, call);
  return [
    "",
    ...verdictLines(result.verdicts, page),
    `Next, ${purpose}:`,
    ...commands.map((words) => `  npx interregnum ${printable(words.map(quoted).join(" "))}`),
  ];
}

/** Claims with the same verdict share a line. Violations come last, and claims that hold are left out beside them. */
function verdictLines(verdicts: readonly Verdict[], { width, paint }: Page): readonly string[] {
  const violated = findViolated(verdicts);
  const claims = verdicts.filter(({ kind }) => kind !== "sometimes");
  const shown = violated.length > 0 ? violated : claims.length > 0 ? claims : verdicts.filter(isExpected);
  const groups = new Map<string, Verdict[]>();
  for (const one of shown) groups.set(describeVerdict(one), [...(groups.get(describeVerdict(one)) ?? []), one]);
  return [...groups].flatMap(([words, group]) => {
    const [mark, format] = chooseMark(group[0]!);
    const names = group.map(({ claim, kind }) => printable(claimInWords(claim, kind)));
    const text = names.length === 1 ? names[0] : listed(names.map((name) => `“${name}”`));
    const outcome = names.length === 1 ? words : words.replace(/^holds/, "hold");
    return hanging(`${paint(format, mark)} `, `${text}: ${outcome}`, width);
  });
}

function findViolated(verdicts: readonly Verdict[]): readonly Verdict[] {
  return verdicts.filter((one) => isExpected(one) && one.verdict === "violated");
}

function describeVerdict({ verdict, kind, steps, liveness, notTested, claimed }: Verdict): string {
  if (verdict !== "violated" && notTested !== undefined) return "not tested";
  if (kind === "sometimes" && verdict !== "undecided") return verdict === "violated" ? "never seen" : "seen";
  if (verdict !== "violated") return verdict === "holds" && liveness?.almostSurely ? "holds almost surely" : verdict;
  const length = steps === 0 ? " in the initial state" : ` in ${counted(steps ?? 0, "step")}`;
  return `violated${liveness === undefined ? length : ""}${claimed ? "" : "; not claimed here"}`;
}

function chooseMark({ verdict, notTested }: Verdict): readonly [string, Format] {
  if (verdict === "violated") return ["✗", "red"];
  if (notTested !== undefined) return ["–", "yellow"];
  return verdict === "undecided" ? ["?", "yellow"] : ["✓", "green"];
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
  const violated = findViolated(verdicts);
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
  if (stopped !== null && stopped !== "decided") {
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
