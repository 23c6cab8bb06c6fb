/** Prints the results of an exploration. */

import { listDecisiveSteps } from "../../checker/explore/decisive-steps.ts";
import type { Decision, Exploration, Search, Trace, Verdict } from "../../checker/index.ts";
import { describeLongRun } from "../../output/text/claims.ts";
import { hanging, padded, wrapped } from "../../output/text/layout.ts";
import { counted, grouped, listed, printable } from "../../output/text/words.ts";
import { type Folding, foldedLines } from "../../output/trace/fold/folded-lines.ts";
import { cutToOneTurn } from "../../output/trace/fold/one-turn.ts";
import type { Page } from "../../output/trace/lines.ts";
import { fairnessInWords } from "../options/fairness.ts";
import { describeScenarioBriefly, scenarioInWords } from "../options/scenario.ts";
import { depthInWords, lengthInWords, strategyInWords } from "../options/strategy.ts";
import { describeGrowth } from "./growth.ts";
import { describeIsolatedLeaders, holdsWithinChosenBounds } from "./left-out.ts";
import { profileLines } from "./profile.ts";
import { lacksOnlyBounds } from "./result.ts";
import { type Advice, describeOtherSearches, findMainSearch, unitOf } from "./summary.ts";
import { findEasier } from "./trace-output.ts";
import { findFirstViolation, isApart, nameOf, verdictLines } from "./verdicts.ts";

/** What the report contains in addition to the exploration. */
export interface Told extends Advice {
  /** The states of all searches together. Set if a graph in all epochs has said yes, since no one search then has all verdicts. */
  readonly statesInAll?: number;
  readonly title: string;
  /** The processor time, in seconds. */
  readonly seconds: number;
  /** The description of each claim, by its name. */
  readonly words: Readonly<Record<string, string>>;
  /** The claims whose counterexamples were already shown during the exploration. */
  readonly shown?: ReadonlySet<string>;
  /** The same exploration on a FIFO network, where a trace is easier to follow. */
  readonly onFifo?: Exploration;
}

/** A report up to its conclusion, without a line break at the end. */
export function reportOf(result: Decision, told: Told, whole: Page): string {
  const page: Page = result.leaderless === true ? { ...whole, isLeaderless: true } : whole;
  const isDetailed = told.hasNotes === true || result.profile !== undefined;
  return [
    ...headerLines(result, told, page),
    "",
    ...verdictLines(result, told, page),
    ...(told.hasNotes ? fairnessLines(result, page) : []),
    "",
    ...(isDetailed ? countLines(findMainSearch(result), told, page) : sizeLines(result, told, page)),
    ...(told.hasNotes ? noteLines(result, told, page) : []),
    ...(result.profile === undefined ? [] : profileLines(result.profile, result, page)),
    ...tracesLines(result, told, page),
    ...longRunLines(result, told, page),
  ].join("\n");
}

function headerLines(result: Decision, told: Told, { width, paint }: Page): readonly string[] {
  const { algorithm, scenario } = findMainSearch(result);
  const { coversAllLinks } = result;
  const name = `${paint("bold", printable(algorithm))}  `;
  const title = printable(told.title);
  const store = scenario.crashing && told.model?.store;
  const why = store === undefined ? "" : ` (process ${store} is the store)`;
  if (told.hasNotes !== true)
    return hanging(name, `${title}: ${describeScenarioBriefly(scenario, coversAllLinks)}${why}`, width);
  const parts = scenarioInWords(scenario, coversAllLinks);
  return [...hanging(name, title, width), ...parts.flatMap((part) => hanging("  ", part, width))];
}

/** The size of the search that the result rests on, and the time of all searches. */
function sizeLines(result: Decision, { seconds, statesInAll }: Told, { width, paint }: Page): readonly string[] {
  const search = findMainSearch(result);
  const covered = result.verdicts.some(holdsWithinChosenBounds) ? result.covered : undefined;
  const size =
    statesInAll === undefined ? counted((covered ?? search).states, unitOf(search)) : counted(statesInAll, "state");
  const threads = search.workers === 1 ? "" : ` of processor time, ${counted(search.workers, "worker")}`;
  return hanging(
    `  ${paint("dim", "explored")}  `,
    `${size} in ${seconds.toFixed(seconds < 1 ? 2 : 1)} s${threads}`,
    width,
  );
}

function noteLines(result: Decision, told: Told, { width }: Page): readonly string[] {
  // That result names only the field that grows.
  const growth = result.growth !== undefined && lacksOnlyBounds(result) ? [describeGrowth(result.growth)] : [];
  return [...growth, ...describeOtherSearches(result, told)].flatMap((sentence) => wrapped(sentence, width));
}

const oneVictim = "only runs in which a first fault hits the last process; by symmetry they stand for all";
const lowered = "with all epochs lowered after each tick or fault";

function countLines(result: Decision, { seconds }: Told, { width, paint }: Page): readonly string[] {
  const initial = result.initial === 1 ? "" : ` (${grouped(result.initial)} initial)`;
  const strategy = strategyInWords(result);
  const what =
    result.strategy === "walk"
      ? `${counted(result.states, "different state")}${initial}, ${counted(result.transitions, "step")}, longest walk ${grouped(result.depth)}`
      : result.isOneTerm === true
        ? `${counted(result.states, "state")} of single processes, ${counted(result.transitions, "step")}`
        : `${counted(result.states, unitOf(result))}${initial}, ${counted(result.transitions, "transition")}, ${depthInWords(result)}`;
  const details = [
    [
      "distinct",
      `${counted(result.localStates, "local state")}, ${counted(result.messages, "message")}, ${counted(result.reducerCalls, "reducer call")}`,
    ],
    ["ends", `${counted(result.terminal, "terminal state")}, ${counted(result.cut, "successor")} cut by bounds`],
  ] as const;
  const facts = [
    ...(strategy === null ? [] : [["strategy", strategy] as const]),
    ["explored", what],
    ...(result.symmetry
      ? [["counted", result.rounds ? oneVictim : "once: states that differ only by the names of processes"] as const]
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
            `once: states that differ only in gaps of ${result.saturation} or more between epochs; a claim that does not hold may stay undecided`,
          ] as const,
        ]),
    ...(result.tracked === undefined ? [] : [["counted", describeTracked(result.tracked)] as const]),
    ...(result.isOneGraph === true && result.scenario.timing === "timely"
      ? [["counted", "once: states that differ only by the durations that timers have drawn"] as const]
      : []),
    ...(result.reduction
      ? [["counted", "once: states that differ only by steps whose order has no effect on the claims"] as const]
      : []),
    ...(result.profile === undefined ? [] : details),
    [
      "time",
      `${seconds.toFixed(seconds < 10 ? 2 : 1)} s of processor time${result.workers === 1 ? "" : `, ${counted(result.workers, "worker")}`}`,
    ],
  ] as const;
  return facts.flatMap(([label, text]) => hanging(`  ${paint("dim", padded(label, 10))}`, text, width));
}

/** The fairness assumptions of the explored runs, each with the claims that depend on it. */
export function fairnessLines({ verdicts }: Exploration, { width, paint }: Page): readonly string[] {
  const claims = new Map<string, string[]>();
  for (const { claim, title = claim, liveness } of verdicts) {
    if (liveness === undefined || liveness.fairness === null) continue;
    const words = fairnessInWords(liveness.fairness);
    claims.set(words, [...(claims.get(words) ?? []), `“${printable(title)}”`]);
  }
  if (claims.size === 0) return [];
  const lines = [...claims].flatMap(([words, names]) => hanging("  ", `${words} (${listed(names)})`, width));
  return ["", paint("bold", "Fairness: what must happen in an infinite run"), ...lines];
}

export function tracesLines(result: Decision, told: Told, page: Page): readonly string[] {
  const { words, onFifo, shown } = told;
  const hasViolation = result.verdicts.some(({ verdict, trace }) => verdict === "violated" && trace !== undefined);
  const first = findFirstViolation(result.verdicts);
  const lines: string[] = [];
  const printed: { claim: string; trace: Trace }[] = [];
  for (const verdict of result.verdicts) {
    const { claim, kind } = verdict;
    const easier = findEasier(verdict, onFifo);
    const { steps = 0, trace, evidence: source } = easier ?? verdict;
    // Of the violations outside their premises, one is shown briefly, unless there is a broken promise to read.
    const isAside = isApart(verdict, told);
    if (trace === undefined || (isAside && verdict !== first)) continue;
    // Beside a violation, the run to a witness would look like its counterexample.
    if (verdict.witnessOf !== undefined && hasViolation && told.hasNotes !== true) continue;
    const length = lengthInWords(easier ?? verdict);
    const { nodes } = source.scenario;
    const size = nodes === result.scenario.nodes ? "" : ` with ${nodes} processes`;
    const count = trace.repeatsFrom === undefined ? steps : cutToOneTurn(trace).steps.length;
    const title = `${kind === "sometimes" ? "Example of" : "Counterexample to"} “${nameOf(verdict)}”`;
    lines.push(
      "",
      ...hanging("", `${page.paint("bold", title)}, ${counted(count, "step")}${size} (${length})`, page.width),
      ...(words[claim] === undefined || words[claim] === claim
        ? []
        : hanging("  ", printable(words[claim]), page.width)),
      ...(easier === undefined ? [] : hanging("  ", shownOnFifo, page.width)),
    );
    if (easier === undefined && shown?.has(claim)) {
      lines.push("", "      See its trace above.");
      continue;
    }
    const folding = chooseFolding(told, source, easier ?? verdict);
    const known = printed.find((other) => isBeginning(trace, other.trace));
    lines.push("");
    const form = { ...page, isShort: page.isShort ?? isAside };
    for (const line of known === undefined ? foldedLines(trace, form, folding) : [sameAs(trace, known)])
      lines.push(line);
    const isolated =
      verdict.liveness && !known ? describeIsolatedLeaders(trace, source.scenario, told.model?.store) : [];
    for (const sentence of isolated) lines.push("", ...hanging("  ", sentence, page.width));
    if (staysDown(trace, verdict)) lines.push("", ...hanging("  ", returnsHint, page.width));
    if (known === undefined) printed.push({ claim: verdict.title ?? claim, trace });
  }
  return lines;
}

function chooseFolding({ model }: Told, { scenario }: Search, verdict: Verdict): Folding {
  return { listDecisive: model && (() => listDecisiveSteps(model, scenario, verdict)) };
}

const lacksSaturation =
  "Its loop was replayed on the protocol many times. It could still end at some gap between epochs that was not tried, so it is no verdict. If saturation: 2 is true of the protocol and you add it to epochs, this is a counterexample.";

/** The first run that only lacks a declaration to be a counterexample, and the long walks of the other claims. */
export function longRunLines(result: Decision, told: Told, page: Page): readonly string[] {
  const open = result.verdicts.filter(({ verdict }) => verdict !== "violated");
  const loop = open.find(({ longRun }) => longRun !== undefined);
  return open
    .filter((one) => one === loop || (one.longWalk !== undefined && one.longRun === undefined))
    .flatMap((one) => [
      "",
      ...hanging("", page.paint("bold", `A long run that seems to violate “${nameOf(one)}”`), page.width),
      ...hanging("  ", one === loop ? lacksSaturation : describeLongRun(one.longWalk!), page.width),
      "",
      ...foldedLines(
        one.longRun ?? one.longWalk!.trace,
        { ...page, isSuspected: true },
        chooseFolding(told, result, one),
      ),
    ]);
}

const returnsHint =
  "Here a crashed process never restarts, although it could. If your processes always restart, add --fairness returns=weak.";

/** Whether a process stays down forever in an infinite run although it could restart. */
export function staysDown({ steps, repeatsFrom }: Trace, { liveness }: Verdict): boolean {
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

function describeTracked({ symmetry, saturation }: NonNullable<Exploration["tracked"]>): string {
  const names = symmetry ? " by the names of processes, or" : "";
  return `once: states that differ only${names} in gaps of ${saturation} or more between terms`;
}
