/** `interregnum matrix ./my-protocol.ts`: one protocol under every crisis. */

import { oneCanLeadAgain } from "../../../../spec/claims/recovery.ts";
import { listCrises } from "../../../catalogue/crises.ts";
import type { Entry } from "../../../catalogue/index.ts";
import { findSource } from "../../../checker/decide/decision.ts";
import { hasRequests } from "../../../checker/decide/inputs.ts";
import { isFinished } from "../../../checker/decide/judge.ts";
import { type Decision, type Exploration, judge } from "../../../checker/index.ts";
import { asExplored } from "../../../matrix/answer.ts";
import { usualStatesOfACell } from "../../../matrix/any-entry.ts";
import { entriesFor, isElection } from "../../../matrix/any-protocol.ts";
import { type CellResult, hasRecovery, recoveryOf, safetyOf, shownOf } from "../../../matrix/cell-result.ts";
import type { Question } from "../../../matrix/findings.ts";
import { describeDeadEnd } from "../../../output/text/dead-end.ts";
import { quoteAll } from "../../../output/text/declarations.ts";
import { hanging, wrapped } from "../../../output/text/layout.ts";
import { counted, grouped, listed, plainName, printable } from "../../../output/text/words.ts";
import { type Subject, subjectOf } from "../../load/subject.ts";
import type { Context } from "../../options/command.ts";
import { type everyCrisisOptions, findGiven, readAs, readProtocol } from "../../options/every-crisis.ts";
import type { Given } from "../../options/options.ts";
import type { Terminal } from "../../process/terminal.ts";
import { plainly } from "../../process/terminal.ts";
import { amountsLegend } from "../../report/amounts.ts";
import { legendOf, marksOf } from "../../report/answers.ts";
import { breachCommandOf, commandForRun, commandOf, longRunCommandOf } from "../../report/found.ts";
import { growthInWords } from "../../report/growth.ts";
import { describeBounds, describeRowLeftOut, holdsWithinChosenBounds } from "../../report/left-out.ts";
import { claimsMark, howToClaim, unclaimedViolationsIn } from "../../report/own-claims.ts";
import { staysDown } from "../../report/report.ts";
import { entriesOfTheMatrix, type Loadable } from "./matrix-runs.ts";
import { canLoadAgain } from "./matrix-source.ts";
import { isLeaderless, nameProved } from "./matrix-table.ts";

/** The options that say how the protocol is explored. */
interface ProtocolGiven extends Given<typeof everyCrisisOptions> {
  readonly "max-states": number | undefined;
  readonly "max-call": number | undefined;
  readonly safe: boolean;
  readonly json: boolean;
}

const usualMostCall = 10;

/** One protocol, and its cells. */
interface OneProtocol {
  readonly subject: Subject;
  readonly entries: readonly Entry[];
  readonly loadable?: Loadable | undefined;
  readonly question: Question;
  /** The time limit for one call of a user's function, in seconds. */
  readonly mostSeconds?: number;
}

/**
 * The named protocol under every crisis: its rows of the whole matrix, or a new row for it.
 *
 * @param hasReport - whether the caller's report says which parts of the model have no effect
 * @throws InputError if there is no such protocol, or if an option does not suit it
 */
export async function protocolFrom(
  argument: string,
  given: ProtocolGiven,
  context: Context,
  hasReport = false,
): Promise<OneProtocol> {
  const subject = await subjectOf(argument, context, hasReport);
  const question = { safety: true, recovery: !given.safe, mostStates: given["max-states"] ?? usualStatesOfACell };
  const isUsual = findGiven(given) === undefined;
  const known = entriesOfTheMatrix.filter(({ algorithm }) => algorithm === argument);
  if (isUsual && known.length > 0) {
    return {
      subject,
      entries: known,
      question: { ...question, mostStates: given["max-states"], isBrief: !given.json },
    };
  }
  const protocol = readAs("matrix", () => readProtocol(argument, subject, given));
  const entries = readAs("matrix", () => entriesFor(protocol));
  // This calls the protocol's functions for the first time. If one never returns, the error must name it.
  const elects = async (signal: { readonly aborted: boolean }): Promise<boolean> => isElection(protocol, signal);
  const mostSeconds = given["max-call"] ?? usualMostCall;
  const recovery = question.recovery && (await context.terminal.interruptible(elects, mostSeconds));
  const source = { argument, directory: context.terminal.directory, given };
  const loadable = canLoadAgain(subject) ? { source, entries } : undefined;
  return {
    subject,
    entries,
    loadable,
    question: { ...question, recovery },
    ...(subject.isBuiltIn ? {} : { mostSeconds }),
  };
}

/** What follows the table of one protocol: the legend, what was left out, and commands that show counterexamples. */
export function explainTable(all: readonly CellResult[], terminal: Terminal): readonly string[] {
  const { width } = terminal;
  return [
    ...legendLines(all, terminal),
    ...describeLeftOut(all).flatMap((sentence) => wrapped(sentence, width)),
    ...wrapped("Each fault has one amount here. For the smallest that breaks it, add --breaking-points.", width),
    ...longRunLines(all, width),
    ...commandLines(all),
  ];
}

const openRecovery =
  "An undecided recovery does not change the exit status. To demand a verdict, run check with --recovers; for more effort here, raise --max-states.";

/** What the searches left out. A recorded row makes no requests, and changed options may rule out a crisis. */
function describeLeftOut(all: readonly CellResult[]): readonly string[] {
  const [first] = all;
  if (first === undefined) return [];
  const { model, given } = first.entry;
  if (given === undefined) {
    const areLeftOut = first.entry.scenario.requests === 0 && hasRequests(model, first.exploration);
    return areLeftOut ? ["No requests are made here. To make some, add --requests 1."] : [];
  }
  const isShown = ({ name }: { readonly name: string }): boolean => all.some(({ entry }) => entry.crisis === name);
  const missing = given.length === 0 || all.length === 1 ? [] : listCrises(model).filter((crisis) => !isShown(crisis));
  const decisions = all.flatMap(({ own }) => own ?? []);
  const isCounted = (name: string): boolean =>
    decisions.some(({ verdicts }) => verdicts.some(({ claim, claimed }) => claim === name && claimed));
  const uncounted = (first.entry.own?.claims ?? []).map(({ name }) => name).filter((name) => !isCounted(name));
  const isInterrupted = all.some(({ exploration, own, recovery }) =>
    [exploration, own, recovery?.exploration].some((search) => search?.stopped === "interrupted"),
  );
  const nobody = all.every(({ exploration }) => isFinished(exploration)) ? "ever leads" : "was seen to lead";
  return [
    ...(isInterrupted ? ["A search was interrupted, so rows and answers may be missing."] : []),
    ...(isLeaderless(all) ? [`No process ${nobody}, so there are no columns for leaders and recovery.`] : []),
    ...(uncounted.length === 0 ? [] : [`Promised in none of these rows, so not counted: ${quoteAll(uncounted)}.`]),
    ...describeChosenBounds(all),
    ...describeRowLeftOut([...all.map(({ own, exploration }) => own ?? exploration), ...listOpenRecoveries(all)]),
    ...describeDeadEnds(all),
    ...describeRecoveryWithRequests(all),
    ...describeLoops(all),
    ...(listOpenRecoveries(all).length === 0 ? [] : [openRecovery]),
    ...(missing.length === 0 ? [] : [`Not explored with these options: ${listed(missing.map(({ name }) => name))}.`]),
  ];
}

/** The first dead end, and the rows that have one. */
function describeDeadEnds(all: readonly CellResult[]): readonly string[] {
  const listDecisions = ({ own, exploration }: CellResult): readonly Decision[] => [own ?? exploration, exploration];
  const rows = all.filter((found) => listDecisions(found).some(({ deadEnd }) => deadEnd !== undefined));
  const names = rows.map(({ entry }) => entry.crisis).join(", ");
  return describeDeadEnd(rows.flatMap(listDecisions)).map((note) => `${note} Dead ends were found under: ${names}.`);
}

/** The searches that leave recovery undecided, with only what they say about the declarations of the model. */
function listOpenRecoveries(all: readonly CellResult[]): readonly Decision[] {
  const open = all.filter(hasRecovery).filter((found) => recoveryOf(found).word === "undecided");
  return open.map(({ recovery }) => {
    const { requests: _, ...search }: Decision = recovery.exploration;
    // The claims on recovery are not the user's, so their marks are nothing to advise.
    return { ...search, verdicts: search.verdicts.filter(({ undeclared }) => undeclared === "epochs.saturation") };
  });
}

/** The bounds that the checker has chosen for the cells with ≤, and the rows of each. */
function describeChosenBounds(all: readonly CellResult[]): readonly string[] {
  const rows = new Map<string, string[]>();
  const add = (bounds: string, row: string): void => void rows.set(bounds, [...(rows.get(bounds) ?? []), row]);
  for (const found of all) {
    const crisis = found.entry.crisis!;
    const ofLeaders = safetyOf(found).isWithinBounds ? nameChosenBounds(found.exploration) : undefined;
    const ofClaims = found.own && nameChosenBounds(found.own);
    if (ofLeaders !== undefined) add(ofLeaders, crisis);
    if (ofClaims !== undefined && ofClaims !== ofLeaders) add(ofClaims, `${crisis} (its claims)`);
  }
  if (rows.size === 0) return [];
  const areRequestsLeftOut = all.some(({ exploration }) => "requests" in exploration);
  return [
    "The checker has chosen these bounds, within which a leader can be replaced:",
    ...[...rows].map(([bounds, names]) => `${bounds}: ${names.join(", ")}.`),
    ...(areRequestsLeftOut ? ["These bounds are for runs without further requests."] : []),
    "For more effort, raise --max-states. Only bounds that you give with --bound can lead to status 0.",
  ];
}

function nameChosenBounds({ verdicts }: Exploration): string | undefined {
  const bounds = verdicts.find(holdsWithinChosenBounds)?.bounds;
  return bounds && describeBounds(bounds);
}

/** With how many of the requests that were tried the rows are known to recover. */
export function describeRecoveryWithRequests(all: readonly CellResult[]): readonly string[] {
  return [0, 1, 2].flatMap((most) => {
    const rows = all.filter(({ recovery }) => recovery?.withRequests === most).map(({ entry }) => entry.crisis!);
    const decided = most === 0 ? "without requests" : `with up to ${counted(most, "request")}`;
    const open = most === 0 ? "requests" : "more";
    return rows.length === 0
      ? []
      : [`It recovers ${decided}, and is undecided with ${open}, under: ${rows.join(", ")}.`];
  });
}

/** What the word *loops* leaves open: the run may need a process that stays down, and the cell may also be stuck. */
export function describeLoops(all: readonly CellResult[]): readonly string[] {
  const down: string[] = [];
  const open: string[] = [];
  for (const found of all.filter(hasRecovery)) {
    const { word, because } = recoveryOf(found);
    if (word !== "loops") continue;
    const { verdicts, scenario } = found.recovery.exploration;
    const loop = verdicts.find(({ claim }) => claim === because);
    const again = verdicts.find(({ claim }) => claim === oneCanLeadAgain().name);
    // Fairness can only require a restart with the disk.
    if (scenario.restarts > 0 && loop?.trace && staysDown(loop.trace, loop)) down.push(found.entry.crisis!);
    if (again?.verdict === "undecided") open.push(found.entry.crisis!);
  }
  const remedy = "If your processes always restart, run check with --recovers --fairness returns=weak.";
  return [
    ...(down.length === 0 ? [] : [`A crashed process never restarts in the loop under: ${down.join(", ")}. ${remedy}`]),
    ...(open.length === 0 ? [] : [`It loops, and whether it also gets stuck is undecided, under: ${open.join(", ")}.`]),
  ];
}

function legendLines(all: readonly CellResult[], terminal: Terminal): readonly string[] {
  const recoveries = all.flatMap(({ recovery }) => recovery ?? []);
  const marks = all.flatMap((found) => [
    ...(isLeaderless(all) ? [] : marksOf(found)),
    nameProved(found) === "" ? "" : "proved",
    // The names of claims are no verdicts.
    found.own === undefined ? "" : claimsMark(found.own, plainly).replace(/^(✗|holds).*?( ≤)?$/, "$2"),
  ]);
  const parts = all.flatMap(({ exploration, recovery, own }) => [exploration, recovery?.exploration, own]);
  const explorations = parts.filter((one) => one !== undefined);
  const limited = explorations.find(({ stopped }) => stopped === "states");
  const growth = explorations.find((one) => one.growth !== undefined)?.growth;
  const { width } = terminal;
  const unclaimed = all.flatMap(({ own }) => (own === undefined ? [] : unclaimedViolationsIn(own)));
  const names = listed([...new Set(unclaimed.map(({ claim }) => `“${printable(claim)}”`))]);
  const legend = [
    ...legendOf(marks, terminal),
    ...amountsLegend(
      all.map(({ entry }) => entry),
      recoveries.map(({ entry }) => entry),
      terminal,
    ),
    ...(unclaimed.length === 0
      ? []
      : hanging("  ", `Violated outside the premises: ${names}. ${howToClaim(unclaimed)}`, width)),
    ...(limited === undefined || growth !== undefined
      ? []
      : hanging(
          "  ",
          `Some cells have more than ${grouped(limited.states)} states. To explore more, raise --max-states.`,
          width,
        )),
  ];
  return [
    ...(legend.length === 0 ? [] : ["", ...legend]),
    ...(growth === undefined ? [] : ["", ...wrapped(growthInWords(growth), width)]),
  ];
}

/** The rows that seem not to recover, and the command that shows the run of the first. */
function longRunLines(all: readonly CellResult[], width: number): readonly string[] {
  const rows = all.filter(hasRecovery).filter((found) => longRunCommandOf(found) !== undefined);
  if (rows.length === 0) return [];
  const names = rows.map(({ entry }) => entry.crisis).join(", ");
  const words = `It seems not to recover under: ${names}. That is a verdict only with saturation: 2 in epochs. See the run:`;
  return ["", ...wrapped(words, width), longRunCommandOf(rows[0]!)!];
}

/** Commands that show the shortest traces to two leaders and to violated claims, and a run without a lasting leader. */
function commandLines(all: readonly CellResult[]): readonly string[] {
  const twos = all.filter((found) => safetyOf(found).word === "two");
  const stepsOf = (found: CellResult): number => shownOf(found, safetyOf(found).because!).verdict.steps ?? 0;
  const [two] = twos.toSorted((a, b) => stepsOf(a) - stepsOf(b));
  const explored = all.filter(hasRecovery);
  const breaches = [true, false].flatMap((isRefused) => {
    const some = explored.filter((found) => (recoveryOf(found).word === "refused") === isRefused);
    return some.flatMap((found) => breachCommandOf(found) ?? []).slice(0, 1);
  });
  const commands = [
    ...(two === undefined ? [] : [commandOf(two, safetyOf(two).because!)]),
    ...breaches,
    ...ownCommands(all),
  ];
  return commands.length === 0 ? [] : ["", "Next, see a counterexample:", ...new Set(commands)];
}

/** For each of the protocol's own claims that is violated, the command that shows the shortest trace. */
function ownCommands(all: readonly CellResult[]): readonly string[] {
  const shortest = new Map<string, { readonly steps: number; readonly command: string }>();
  const failed = all.flatMap(({ own }) => (own === undefined ? [] : judge(own).failed)).map(({ claim }) => claim);
  for (const { entry, own } of all) {
    for (const verdict of own === undefined ? [] : [...judge(own).failed, ...unclaimedViolationsIn(own)]) {
      const { claim, steps = Number.POSITIVE_INFINITY } = verdict;
      // A shorter run with a wiped disk would lead away from the bug.
      if (!verdict.claimed && failed.includes(claim)) continue;
      if (steps >= (shortest.get(claim)?.steps ?? Number.POSITIVE_INFINITY) && shortest.has(claim)) continue;
      const explored = asExplored(entry, findSource(claim, own!.trial) ?? own!);
      shortest.set(claim, {
        steps,
        command: `${commandForRun(explored, verdict)} --claim ${plainName(claim)}`,
      });
    }
  }
  return [...shortest.values()].map(({ command }) => command);
}
