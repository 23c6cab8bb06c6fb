/** Prints the results of an exploration. */

import { type Circumstances, type Crisis, hasHazard } from "../../../spec/crisis.ts";
import { findSource } from "../../checker/decide/decision.ts";
import {
  circumstances,
  type Decision,
  type Exploration,
  type Scenario,
  type Trace,
  type Verdict,
} from "../../checker/index.ts";
import { claimInWords } from "../../output/text/claims.ts";
import { columns, hanging, padded, wrapped } from "../../output/text/layout.ts";
import { reasonInWords } from "../../output/text/not-tested.ts";
import { counted, grouped, listed, plainName, printable } from "../../output/text/words.ts";
import { type Page, traceLines } from "../../output/trace/lines.ts";
import { breachInWords, fairnessInWords, remarkOn, soonInWords } from "../options/fairness.ts";
import { scenarioInWords } from "../options/scenario.ts";
import { depthInWords, lengthInWords, strategyInWords } from "../options/strategy.ts";
import type { Format } from "../process/terminal.ts";
import { type Call, endingLines } from "./ending.ts";
import { partsInWords } from "./failed-parts.ts";
import { qualifyRequests } from "./left-out.ts";
import { profileLines } from "./profile.ts";
import { type Advice, isApart, isExpected, summaryLines, unitOf } from "./summary.ts";

/** What the report contains in addition to the exploration. */
export interface Told extends Advice {
  readonly title: string;
  /** The processor time, in seconds. */
  readonly seconds: number;
  /** The description of each claim, by its name. */
  readonly words: Readonly<Record<string, string>>;
  /** The claims whose counterexamples were already shown during the exploration. */
  readonly shown?: ReadonlySet<string>;
  /** The same exploration on a FIFO network, where a trace is easier to follow. */
  readonly onFifo?: Exploration;
  /** The call that is reported. The next command is derived from it. */
  readonly call?: Call;
}

/** The whole report, without a line break at the end. */
export function reportOf(result: Decision, told: Told, whole: Page): string {
  const page: Page = result.leaderless === true ? { ...whole, isLeaderless: true } : whole;
  return [
    ...headerLines(result, told, page),
    "",
    ...countLines(result, told, page),
    ...claimLines(result, told, page),
    ...otherLines(result, told, page),
    ...fairnessLines(result, page),
    ...exampleLines(result, page),
    ...(result.profile === undefined ? [] : profileLines(result.profile, result, page)),
    ...tracesLines(result, told, page),
    "",
    ...summaryLines(result, told, page),
    ...(told.call === undefined ? [] : endingLines(result, told.call, page)),
  ].join("\n");
}

function headerLines({ algorithm, scenario }: Exploration, { title }: Told, { width, paint }: Page): readonly string[] {
  const parts = scenarioInWords(scenario).flatMap((part) => hanging("  ", part, width));
  return [...hanging(`${paint("bold", printable(algorithm))}  `, printable(title), width), ...parts];
}

const oneVictim = "only runs in which a first fault hits the last process; by symmetry they stand for all";
const lowered = "with all epochs lowered after each tick or fault";

function countLines(result: Exploration, { seconds }: Told, { width, paint }: Page): readonly string[] {
  const initial = result.initial === 1 ? "" : ` (${grouped(result.initial)} initial)`;
  const strategy = strategyInWords(result);
  const what =
    result.strategy === "walk"
      ? `${counted(result.states, "different state")}${initial}, ${counted(result.transitions, "step")}, longest walk ${grouped(result.depth)}`
      : `${counted(result.states, unitOf(result))}${initial}, ${counted(result.transitions, "transition")}, ${depthInWords(result)}`;
  const facts = [
    ...(strategy === null ? [] : [["strategy", strategy] as const]),
    ["explored", what],
    [
      "distinct",
      `${counted(result.localStates, "local state")}, ${counted(result.messages, "message")}, ${counted(result.reducerCalls, "reducer call")}`,
    ],
    ...(result.symmetry
      ? [
          [
            "counted",
            result.rounds ? oneVictim : "once: states that differ only by the names of processes (an orbit)",
          ] as const,
        ]
      : []),
    ...(result.relativeEpochs
      ? [
          [
            "counted",
            `${result.rounds ? lowered : "once: states that differ only by a shift of all epochs"}; results are for all epochs`,
          ] as const,
        ]
      : []),
    ...(result.saturation === undefined
      ? []
      : [
          [
            "counted",
            `once: states that differ only in gaps of ${result.saturation} or more between epochs; a claim that does not hold is undecided`,
          ] as const,
        ]),
    ...(result.reduction
      ? [["counted", "once: states that differ only by steps whose order has no effect on the claims"] as const]
      : []),
    ["ends", `${counted(result.terminal, "terminal state")}, ${counted(result.cut, "successor")} cut by bounds`],
    [
      "time",
      `${seconds.toFixed(seconds < 10 ? 2 : 1)} s of processor time${result.workers === 1 ? "" : `, ${counted(result.workers, "worker")}`}`,
    ],
  ] as const;
  return facts.flatMap(([label, text]) => hanging(`  ${paint("dim", padded(label, 10))}`, text, width));
}

const marks: Readonly<Record<Verdict["verdict"], readonly [mark: string, format: Format]>> = {
  holds: ["✓", "green"],
  "holds within bounds": ["✓", "green"],
  violated: ["✗", "red"],
  undecided: ["?", "yellow"],
};

function claimLines(result: Exploration, told: Told, page: Page): readonly string[] {
  const claims = result.verdicts.filter((verdict) => verdict.kind !== "sometimes" && !isApart(verdict, told));
  if (claims.length === 0) return [];
  const rows = claims.map((verdict) => [verdict, claimOutcome(verdict, result)] as const);
  return ["", page.paint("bold", "Claims"), ...table(rows, page)];
}

/** The claims that were explored but are not made in this scenario. A violation is not a failure here. */
function otherLines(result: Exploration, told: Told, page: Page): readonly string[] {
  const others = result.verdicts.filter((verdict) => isApart(verdict, told));
  if (others.length === 0) return [];
  const rows = others.map((verdict) => [verdict, claimOutcome(verdict, result)] as const);
  const failing = others.find(({ verdict }) => verdict === "violated");
  const how = failing === undefined ? "" : `To see how: --claim ${plainName(failing.claim)}`;
  return [
    "",
    page.paint("bold", "Not claimed here"),
    ...table(rows, page, isKnownToFail),
    ...(how === "" ? [] : hanging("    ", how, page.width)),
  ];
}

/** Whether a claim that is not made here gets the mark of a known failure. */
const isKnownToFail = ({ verdict }: Verdict): boolean => verdict === "violated" || verdict === "undecided";

function claimOutcome(result: Verdict, decision: Decision): string {
  const { scenario } = decision;
  const { claimed, under, liveness, notTested } = result;
  if (notTested !== undefined) return `not tested: ${reasonInWords(notTested)}`;
  const remark = liveness === undefined ? "" : remarkOn(liveness);
  const soon = remark === "" && liveness?.staysAfter ? soonInWords(liveness.staysAfter) : "";
  const requests = result.verdict.startsWith("holds") ? qualifyRequests(decision) : "";
  const outcome = [outcomeOf(result) + conditionOf(result, scenario) + requests, remark, soon]
    .filter((part) => part !== "")
    .join("; ");
  return claimed ? outcome : `${outcome}; ${unclaimed(under, circumstances(scenario))}`;
}

/** The condition of a claim that holds with late messages: it may fail if messages take longer than was explored. */
function conditionOf({ verdict }: Verdict, { lateTicks = 0 }: Scenario): string {
  if (lateTicks === 0 || verdict === "violated" || verdict === "undecided") return "";
  return ` if at most ${counted(lateTicks, "tick passes", "ticks pass")} while messages are in flight`;
}

function outcomeOf(result: Verdict): string {
  const { verdict, steps, liveness, failed } = result;
  if (verdict === "violated")
    return liveness === undefined ? `violated ${inSteps(steps)}${partsInWords(failed)}` : breachInWords(result);
  return verdict === "holds" && liveness?.almostSurely === true ? "holds almost surely" : verdict;
}

/** The fairness assumptions of the explored runs, each with the claims that depend on it. */
function fairnessLines({ verdicts }: Exploration, { width, paint }: Page): readonly string[] {
  const claims = new Map<string, string[]>();
  for (const { claim, liveness } of verdicts) {
    if (liveness === undefined || liveness.fairness === null) continue;
    const words = fairnessInWords(liveness.fairness);
    claims.set(words, [...(claims.get(words) ?? []), `“${printable(claim)}”`]);
  }
  if (claims.size === 0) return [];
  const lines = [...claims].flatMap(([words, names]) => hanging("  ", `${words} (${listed(names)})`, width));
  return ["", paint("bold", "Fairness: what must happen in an infinite run"), ...lines];
}

/** Why a claim is not made here: it is made in no crisis with this fault, or the faults occur too often or together. */
function unclaimed(under: readonly Crisis[], { hazards, times }: Circumstances): string {
  if (under.length === 0) return "not claimed under any crisis";
  const never = hazards.filter((hazard) => !under.some((crisis) => hasHazard(crisis.hazards, hazard)));
  if (never.length > 0) return `not claimed under ${listed(never, "or")}`;
  const isCovered = under.some((crisis) => hazards.every((hazard) => hasHazard(crisis.hazards, hazard)));
  return isCovered
    ? `claimed where it happens once, not ${times} times`
    : `not claimed under ${listed(hazards)} together`;
}

/** The crises in which a `sometimes` claim is made, if it is not made here. */
function expected(under: readonly Crisis[]): string {
  if (under.length === 0) return "not expected under any crisis";
  return `expected under ${listed(
    under.map(({ name }) => printable(name)),
    "or",
  )}`;
}

function exampleLines(result: Exploration, page: Page): readonly string[] {
  const examples = result.verdicts.filter(({ kind }) => kind === "sometimes");
  if (examples.length === 0) return [];
  const rows = examples.map((verdict) => [verdict, exampleOutcome(verdict, result)] as const);
  return ["", page.paint("bold", "Seen at least once"), ...table(rows, page)];
}

function exampleOutcome(
  { verdict, steps, witnessOf = [], claimed, under, notTested }: Verdict,
  { saturation, stopped, verdicts }: Exploration,
): string {
  const kindOf = (name: string): Verdict["kind"] | undefined =>
    verdicts.find(({ claim: other }) => other === name)?.kind;
  const claims = listed(witnessOf.map((name) => `“${printable(claimInWords(name, kindOf(name)))}”`));
  const rest = claimed ? "" : `; ${expected(under)}`;
  if (verdict === "holds")
    return `after ${counted(steps ?? 0, "step")}${claims === "" ? "" : `; witness of ${claims}`}`;
  if (notTested !== undefined) return `not seen: ${reasonInWords(notTested)}`;
  if (verdict === "undecided" && saturation !== undefined && stopped === null)
    return `undecided: seen only with gaps of ${saturation} or more treated as equal${rest}`;
  if (verdict === "undecided") return `undecided: not seen so far${rest}`;
  return `never seen${claims === "" ? "" : `; witness of ${claims}`}${rest}`;
}

function table(
  rows: readonly (readonly [Verdict, string])[],
  { width, paint }: Page,
  isUnimportant: (verdict: Verdict) => boolean = (verdict) => !isExpected(verdict) && verdict.verdict !== "holds",
): readonly string[] {
  const nameWidth = Math.min(Math.max(...rows.map(([verdict]) => columns(nameOf(verdict)))), Math.floor(width / 2) - 4);
  return rows.flatMap(([result, outcome]) => {
    const { verdict, notTested } = result;
    const [mark, format] = notTested !== undefined || isUnimportant(result) ? (["–", "dim"] as const) : marks[verdict];
    const name = wrapped(nameOf(result), nameWidth);
    const text = wrapped(outcome, width - nameWidth - 6);
    return Array.from({ length: Math.max(name.length, text.length) }, (_, i) =>
      `  ${i === 0 ? paint(format, mark) : " "} ${padded(name[i] ?? "", nameWidth)}  ${paint(format === "red" ? "red" : "dim", text[i] ?? "")}`.trimEnd(),
    );
  });
}

function nameOf({ claim, kind }: Verdict): string {
  return printable(claimInWords(claim, kind));
}

function inSteps(steps: number | undefined): string {
  return steps === 0 ? "in the initial state" : `in ${counted(steps ?? 0, "step")}`;
}

function tracesLines(result: Decision, told: Told, page: Page): readonly string[] {
  const { words, onFifo, shown } = told;
  const lines: string[] = [];
  const printed: { claim: string; trace: Trace }[] = [];
  for (const verdict of result.verdicts) {
    const { claim, kind } = verdict;
    const easier = onFifo?.verdicts.find((other) => other.claim === claim && other.trace !== undefined);
    const { steps, trace } = easier ?? verdict;
    if (trace === undefined || isApart(verdict, told)) continue;
    const isExample = kind === "sometimes";
    const mark = isExample ? page.paint("green", `✓ ${nameOf(verdict)}`) : page.paint("red", `✗ ${nameOf(verdict)}`);
    const what = isExample ? `seen after ${counted(steps ?? 0, "step")}` : outcomeOf(easier ?? verdict);
    lines.push(
      "",
      ...hanging(
        "",
        `${mark}: ${what} (${lengthInWords(easier === undefined ? (findSource(claim, result.trial) ?? result) : onFifo!, easier ?? verdict)})`,
        page.width,
      ),
      ...(words[claim] === undefined || words[claim] === claim
        ? []
        : hanging("  ", printable(words[claim]), page.width)),
      ...(easier === undefined ? [] : hanging("  ", shownOnFifo, page.width)),
    );
    if (easier === undefined && shown?.has(claim)) {
      lines.push("", "      See its trace above.");
      continue;
    }
    const known = printed.find((other) => isBeginning(trace, other.trace));
    lines.push("");
    for (const line of known === undefined ? traceLines(trace, page) : [sameAs(trace, known)]) lines.push(line);
    if (staysDown(trace, verdict)) lines.push("", ...hanging("  ", returnsHint, page.width));
    if (known === undefined) printed.push({ claim, trace });
  }
  return lines;
}

const returnsHint =
  "Here a crashed process never restarts, although it could. If your processes always restart, add --fairness returns=weak.";

/** Whether a process stays down forever in an infinite run although it could restart. */
function staysDown({ steps, repeatsFrom }: Trace, { liveness }: Verdict): boolean {
  const processes = steps.at(-1)?.after.processes ?? [];
  const isOwed = liveness?.fairness?.returns !== undefined && liveness.fairness.returns !== "none";
  return (
    repeatsFrom !== undefined &&
    !isOwed &&
    processes.some(({ status, state }) => status === "down" && state !== undefined)
  );
}

const shownOnFifo = "Found on the duplicating network, shown on a FIFO network, where it is easier to follow.";

/** Whether a trace was already printed: the same trace, or its beginning. */
function isBeginning(trace: Trace, read: Trace): boolean {
  const beginning: Trace = { ...read, steps: read.steps.slice(0, trace.steps.length) };
  return (
    JSON.stringify({ ...trace, initial: bare(trace) }) === JSON.stringify({ ...beginning, initial: bare(beginning) })
  );
}

function bare({ initial }: Trace): unknown {
  return initial.processes;
}

function sameAs({ steps: { length } }: Trace, { claim, trace: read }: { claim: string; trace: Trace }): string {
  if (length === read.steps.length) return `      See the trace of “${printable(claim)}” above.`;
  const first = length === 1 ? "first step" : `first ${grouped(length)} steps`;
  return `      See the ${first} of the trace of “${printable(claim)}” above.`;
}
