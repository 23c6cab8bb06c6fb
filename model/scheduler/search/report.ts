/** The result of a check, for programs and for people. */
import { printable } from "../../output/text/words.ts";
import { drawRun, printRun } from "../run/drawing.ts";
import { builtInClaims } from "../run/election.ts";
import { describeDeviation, knownFaults, overtaken, racingStop, type Schedule } from "../run/schedule.ts";
import { reignEnds, shortenText, type TraceEntry } from "../run/trace.ts";
import { withFault } from "./expected.ts";
import type { Options } from "./options.ts";
import { saveDiagram } from "./save-diagram.ts";
import type { Search } from "./search.ts";
import { findSafety, identify, type Row, stateRows } from "./table.ts";

/** A run that violates a claim. */
export interface Counterexample {
  readonly claim: string;
  /** Give it as the option `replay` to run it again. */
  readonly schedule: Schedule;
  readonly trace: readonly TraceEntry[];
}

/** What the schedules that were tried have shown. It says nothing about others. Without `table`, the search ends at a counterexample. */
export interface ElectionReport {
  /** `one`: never two leaders at a time. `fenced`: two at a time, but each new leader has a higher epoch. Otherwise `two`. */
  readonly safety: "one" | "fenced" | "two";
  /** Whether somebody led at the end of each run in which a leader was expected. */
  readonly leaderReturns: boolean;
  /** All with few deviations; those with an action such as `stop`, or a lost connection, and a fault right after it; those of the walks. */
  readonly schedules: { readonly systematic: number; readonly afterActions: number; readonly random: number };
  /** Whether `mostDelays` has left out durations. */
  readonly isThinned: boolean;
  /** Whether `budgetMs` has ended the search. */
  readonly isCutShort: boolean;
  /** The faults that no run has had: they were not asked for, or the code gave no occasion. */
  readonly notTried: readonly string[];
  /** The options and events of a client that a fake has ignored, if there are any. */
  readonly ignored?: readonly string[];
  /** The claims that some run has checked. A claim of yours that is missing here was never reached. */
  readonly checked: readonly string[];
  /** With `table`: a row for each kind of deviation that was tried. */
  readonly rows?: readonly Row[];
  /** With `table`: the first failure that it does not allow. */
  readonly counterexample: Counterexample | null;
  /** The result for people, with the trace of a counterexample. */
  readonly text: string;
}

/** What a search has found. */
export interface Findings {
  readonly search: Search;
  readonly counterexample: Counterexample | null;
  /** The processes that the counterexample does not need. */
  readonly uninvolved: readonly number[];
  /** Whether a process still has a long timer at the end of the counterexample. */
  readonly hasPendingTimer: boolean;
  readonly rows: readonly Row[] | undefined;
  /** The methods that were found to run at once. */
  readonly immediate: readonly string[];
}

function count(n: number, noun: string): string {
  return `${n.toLocaleString("en-US")} ${noun}${n === 1 ? "" : "s"}`;
}

export function createReport(options: Options, findings: Findings): ElectionReport {
  const { search, counterexample, rows } = findings;
  const { systematic, afterActions, random, isThinned, isCutShort, violated } = search;
  const safety = findSafety(
    (claim) =>
      violated.has(claim) && (claim === builtInClaims.one || rows !== undefined || violated.has(builtInClaims.one)),
  );
  const notTried = knownFaults.filter((fault) => !search.tried.has(fault));
  const tried = count(search.schedules, "schedule");
  const scope = `${tried} (${describeScope(options, search)})`;
  const ignored = [...search.ignored];
  const caveats = listCaveats({ isCutShort, ignored }, options.budgetMs);
  const leftOut = [...caveats, ...(options.replay === undefined ? describeLeftOut(options, findings, notTried) : [])];
  const failure =
    counterexample === null ? [] : describeCounterexample(counterexample, findings, tried, options, safety);
  const passed = [`No claim is violated in ${scope}. Leaders at a time: ${safety}.`, ...leftOut];
  const lines =
    rows === undefined
      ? counterexample === null
        ? passed
        : [...failure, ...caveats]
      : [...failure, ...(failure.length > 0 ? [""] : []), ...describeRows(rows, scope), ...leftOut];
  return {
    safety,
    leaderReturns: !violated.has(builtInClaims.returns),
    schedules: { systematic, afterActions, random },
    isThinned,
    isCutShort,
    notTried,
    ...(ignored.length > 0 && { ignored }),
    checked: [...search.checked].sort(),
    ...(rows && { rows }),
    counterexample,
    text: lines.join("\n"),
  };
}

/** The sentences about what the search has left out although the test has asked for it. */
export function listCaveats(
  { isCutShort, ignored = [] }: Pick<ElectionReport, "isCutShort" | "ignored">,
  budgetMs = 0,
): readonly string[] {
  return [
    isCutShort &&
      `The search is incomplete: it ended after ${count(budgetMs, "millisecond")} (budgetMs). An unfinished search can miss a bug that a faster machine finds, so limit walks, mostDelays or faults instead.`,
    ignored.length > 0 && `The fake ignores ${printable(ignored.join(", "))}. The verdict is for code without that.`,
  ].filter((line) => line !== false);
}

function describeScope(
  { replay, deviations, mostDelays }: Options,
  { systematic, afterActions, random, isThinned }: Search,
): string {
  if (replay !== undefined) return "a replay";
  return (
    `${systematic.toLocaleString("en-US")} with at most ${count(deviations, "deviation")}` +
    `${isThinned ? ` and ${count(mostDelays, "duration")} of a fault at each point` : ""}, ` +
    `${afterActions > 0 ? `${afterActions.toLocaleString("en-US")} with a fault after an action, ` : ""}` +
    `${random.toLocaleString("en-US")} at random`
  );
}

function describeLeftOut(
  { faults, processes, table }: Options,
  { search, immediate }: Findings,
  notTried: readonly string[],
): readonly string[] {
  const isAsked = (fault: string): boolean => (faults as readonly string[]).includes(fault);
  const list = (heading: string, names: readonly string[]): readonly string[] =>
    names.length === 0 ? [] : [`${heading}: ${printable(names.join(", "))}.`];
  return [
    ...list(
      "Not tried, since faults does not name them",
      notTried.filter((fault) => !isAsked(fault)),
    ),
    ...list(search.isCutShort ? "Not tried until then" : "Not tried, since they were possible in no run", [
      ...notTried.filter(isAsked),
      ...(search.tried.has("stop") ? [] : ["stop"]),
    ]),
    ...list("These calls ran at once and without faults, since their results are used without waiting", immediate),
    ...[
      !search.hasReplacedLeader &&
        "No leader was ever replaced by another process, so no run has tested a failover or compared the epochs of two leaders.",
      search.apart === 0 && processes > 1 && "In every run, all processes started in the same millisecond.",
      search.hasKeptOrder &&
        "Calls and messages stayed in order behind a late one. If they can overtake, as in a pool of connections, also try ordered: false.",
      search.hasDiedOut &&
        "Some runs ended without a leader, since processes had called process.exit. Something must start them again.",
      search.hasOutlivedError &&
        "A listener got an uncaught error, and its process was still up when the run ended. If that listener ends your program, leave it out of the test to see the error.",
      search.hasLeftProcessTimer &&
        "Some runs ended while a process had a long timer. To wait for it in every run, raise windowMs.",
      search.hasLeftTimer &&
        "Some runs ended while the shared object had a long timer. To wait for it, raise recoveryMs.",
      table === undefined &&
        search.violated.has(builtInClaims.rises) &&
        'The epochs do not always rise, so they are no fencing tokens. To see such a run, give safety: "fenced".',
    ].filter((line) => line !== false),
  ];
}

function describeRows(rows: readonly Row[], scope: string): readonly string[] {
  const ids = [...new Set(rows.flatMap(({ failures }) => failures.map(({ claim, why }) => identify(claim, why))))];
  const cells = rows.map(({ fault, safety, overlapMs, longestOverlap, leaderReturns, schedules, failures }) => [
    printable(fault),
    safety,
    longestOverlap === null ? "" : `${overlapMs.toLocaleString("en-US")} ms`,
    fault.endsWith(withFault) ? "" : leaderReturns ? "yes" : "no",
    schedules.toLocaleString("en-US"),
    failures
      .map(({ claim, why }) => ids.indexOf(identify(claim, why)) + 1)
      .sort((a, b) => a - b)
      .join(", "),
  ]);
  const all = [["fault", "leaders", "two led for", "leader returns", "schedules", "failures"], ...cells];
  const widths = all[0]!.map((_, i) => Math.max(...all.map((row) => row[i]!.length)));
  const failures = ids.flatMap((id, i) => {
    const { claim, why, schedule } = rows
      .flatMap((row) => row.failures)
      .find((each) => identify(each.claim, each.why) === id)!;
    return [
      `${i + 1}. Violated: ${shortenText(why === "" ? claim : `${claim}: ${why}`)}`,
      `   replay: ${JSON.stringify(schedule)}`,
    ];
  });
  const overlaps = rows.flatMap(({ fault, longestOverlap }) =>
    longestOverlap === null ? [] : `  ${printable(fault)}: ${JSON.stringify(longestOverlap)}`,
  );
  const state = (isStrict: boolean): string => `  table: ${JSON.stringify(stateRows(rows, isStrict))}`;
  const accepting = ["To accept these rows, give this option:", state(false)];
  const advice =
    overlaps.length === 0
      ? accepting
      : [
          "The replays in which two led longest:",
          ...overlaps,
          "",
          ...accepting,
          "Or this one, which also limits how long two lead in each row but together:",
          state(true),
        ];
  return [
    `Found in ${scope}:`,
    "",
    ...all.map((row) => `  ${row.map((cell, i) => cell.padEnd(widths[i]!)).join("  ")}`.trimEnd()),
    "",
    ...(ids.length === 0 ? [] : [...failures, "", ...advice]),
  ];
}

/** Whether a reign has begun and ended with no deviation in between. */
function hasFinishedJob(trace: readonly TraceEntry[]): boolean {
  const events = trace.filter(({ type }) => type === "leadership" || type === "deviation");
  const isBegin = ({ type, text }: TraceEntry): boolean => type === "leadership" && text !== reignEnds;
  return events.some((entry, i) => isBegin(entry) && events[i + 1]?.text === reignEnds);
}

/** What a job demands of `recoveryMs`. */
function adviseOnJob({ windowMs, recoveryMs }: Options): string {
  return (
    `If the lock guards a job, the job must begin again later than windowMs (${windowMs} ms) after the start and after each deviation. ` +
    `So recoveryMs (${recoveryMs} ms) must be more than windowMs plus the longest time between two runs of the job.`
  );
}

function describeCounterexample(
  { claim, schedule, trace }: Counterexample,
  { uninvolved, hasPendingTimer }: Findings,
  tried: string,
  options: Options,
  safety: ElectionReport["safety"],
): readonly string[] {
  const { processes, quorum, diagram, isAlwaysOrdered } = options;
  const heading = `Violated: ${printable(claim)}`;
  const listed = schedule.deviations.map((deviation) => printable(describeDeviation(deviation)));
  const starts = schedule.startsMs === undefined ? [] : [`the processes start at ${schedule.startsMs.join(", ")} ms`];
  const deviations = [...starts, ...(listed.length === 0 ? ["without any deviation"] : listed)];
  const has = (...kinds: readonly string[]): boolean => schedule.deviations.some(({ kind }) => kinds.includes(kind));
  const hints = [
    claim === builtInClaims.one && safety === "fenced" && 'Their epochs differ. To allow that, give safety: "fenced".',
    claim === builtInClaims.returns &&
      has("crash", "stop", racingStop) &&
      quorum === 1 &&
      "If a leader needs a majority, give that as quorum.",
    claim === builtInClaims.returns &&
      listed.length === 0 &&
      "If the lock guards a job, the job must wait for a timer or a call while leads() is true.",
    // A job that has not run yet shows only by its timer.
    claim === builtInClaims.returns && (hasPendingTimer || hasFinishedJob(trace)) && adviseOnJob(options),
    claim === builtInClaims.returns &&
      listed.length === 0 &&
      "If a library has its own task queue, an earlier run may have left it stuck. For Bluebird, call Bluebird.setScheduler((task) => queueMicrotask(task)) before the check.",
    claim === builtInClaims.rises &&
      "Fenced data would refuse this leader. Draw the epoch in the call that takes the lock, and step down if the lock is lost.",
    has(...overtaken.values()) && "A later fetch overtakes the late one, since each may have a connection of its own.",
    has(racingStop) &&
      !isAlwaysOrdered &&
      "In a racing stop, the calls of stop overtake a request. If your client rules that out, give ordered: true.",
  ];
  return [
    `${heading} (after ${tried})`,
    ...deviations.map((line) => `  ${line}`),
    "",
    ...printRun(trace, processes, uninvolved),
    "",
    ...hints.filter((hint) => hint !== false),
    ...(diagram === undefined ? [] : [saveDiagram(diagram, drawRun(trace, processes, heading, deviations))]),
    "To run it again, add this option:",
    `  replay: ${JSON.stringify(schedule)}`,
  ];
}
