/** `interregnum matrix ./my-protocol.ts`: one protocol under every crisis. */

import { somebodyLeads } from "../../../../spec/claims/election.ts";
import type { Entry } from "../../../catalogue/index.ts";
import { findProvedClaim } from "../../../catalogue/proved.ts";
import { calmScenario, InputError } from "../../../checker/index.ts";
import { electsSomebody, entriesFor } from "../../../matrix/any-protocol.ts";
import { asExplored, type Question } from "../../../matrix/findings.ts";
import { hanging, layOutTable, wrapped } from "../../../output/text/layout.ts";
import { counted, grouped, listed, plainName, printable } from "../../../output/text/words.ts";
import type { Context } from "../../options/command.ts";
import { parametersFrom } from "../../options/parameters.ts";
import { boundsFrom } from "../../options/scenario.ts";
import { type Subject, subjectOf } from "../../options/subject.ts";
import type { Terminal } from "../../process/terminal.ts";
import { amountsLegend } from "../../report/amounts.ts";
import { leadersLegend, recoveryLegend } from "../../report/answers.ts";
import { checkCommand, recoveryCommand } from "../../report/check-command.ts";
import { cellOf, commandOf, type Found, leadersOf, shownOf } from "../../report/found.ts";
import { growthInWords } from "../../report/growth.ts";
import { claimsMark, failuresIn, howToClaim, unclaimedViolationsIn } from "../../report/own-claims.ts";
import { explainProved } from "../../report/proved.ts";
import { entriesOfTheMatrix } from "./matrix-runs.ts";

/** The options that say how the protocol is explored. */
interface ProtocolGiven {
  readonly nodes: number | undefined;
  readonly "late-ticks": number | undefined;
  readonly set: Readonly<Record<string, string>>;
  readonly bound: Readonly<Record<string, string>>;
  readonly "max-states": number | undefined;
  readonly "max-call": number | undefined;
  readonly safe: boolean;
  readonly json: boolean;
}

const usualMostStates = 100_000;
const usualMostCall = 10;

/** One protocol, and its cells. */
interface OneProtocol {
  readonly subject: Subject;
  readonly entries: readonly Entry[];
  readonly question: Question;
  /** The time limit for one call of a user's function, in seconds. */
  readonly mostSeconds?: number;
}

/**
 * The named protocol under every crisis: its rows of the whole matrix, or a new row for it.
 *
 * @throws InputError if there is no such protocol, or if an option does not suit it
 */
export async function protocolFrom(argument: string, given: ProtocolGiven, context: Context): Promise<OneProtocol> {
  const subject = await subjectOf(argument, context);
  const question = { safety: true, recovery: !given.safe, mostStates: given["max-states"] ?? usualMostStates };
  const lateTicks = given["late-ticks"];
  const isUsual =
    given.nodes === undefined &&
    lateTicks === undefined &&
    [given.set, given.bound].every((all) => Object.keys(all).length === 0);
  const known = entriesOfTheMatrix.filter(({ algorithm }) => algorithm === argument);
  if (isUsual && known.length > 0) {
    return {
      subject,
      entries: known,
      question: { ...question, mostStates: given["max-states"], isBrief: !given.json },
    };
  }
  try {
    const { nodes = calmScenario.nodes } = given;
    const processes = Array.from({ length: nodes }, (_, i) => i + 1);
    const parameters = parametersFrom(given.set, subject.model, subject.isBuiltIn ? processes : undefined);
    const bounds = boundsFrom(given.bound, subject);
    const protocol = { name: argument, model: subject.model, nodes, lateTicks, bounds, parameters };
    // This calls the protocol's functions for the first time. If one never returns, the error must name it.
    const elects = async (signal: { readonly aborted: boolean }): Promise<boolean> => electsSomebody(protocol, signal);
    const mostSeconds = given["max-call"] ?? usualMostCall;
    const recovery = question.recovery && (await context.terminal.interruptible(elects, mostSeconds));
    return {
      subject,
      entries: entriesFor(protocol),
      question: { ...question, recovery, isLimited: true },
      ...(subject.isBuiltIn ? {} : { mostSeconds }),
    };
  } catch (error) {
    // Functions of `check` read these options, so their messages name `check`.
    if (!(error instanceof InputError)) throw error;
    throw new InputError(error.code, error.message.replace(/^check: /, "matrix: "));
  }
}

/** A column of the matrix of one protocol. */
interface Column {
  readonly title: string;
  readonly cell: (found: Found) => string;
}

/** The columns for leaders, recovery and the protocol's own claims. Columns without content are left out. */
function columnsFor(all: readonly Found[], paint: Terminal["paint"]): readonly Column[] {
  const leaders: Column = { title: "leaders", cell: (found) => cellOf(found, paint)[0] };
  const recovery: Column = { title: "after the last fault", cell: (found) => cellOf(found, paint)[1] };
  const claims: Column = {
    title: "its claims",
    cell: ({ own }) => (own === undefined ? "" : claimsMark(own, paint)),
  };
  const proved: Column = { title: "proved", cell: ({ entry }) => findProvedClaim(entry) ?? "" };
  return [
    ...(isLeaderless(all) ? [] : [leaders]),
    ...(all.some((found) => found.recovery !== undefined) ? [recovery] : []),
    ...(all.some((found) => proved.cell(found) !== "") ? [proved] : []),
    ...(all.some(({ own }) => own !== undefined) ? [claims] : []),
  ];
}

/** Whether no process ever leads, and the protocol has claims of its own. */
function isLeaderless(all: readonly Found[]): boolean {
  return all.every(({ own, recovery, exploration: { verdicts } }) => {
    const somebody = verdicts.find(({ claim }) => claim === somebodyLeads.name);
    return own !== undefined && recovery === undefined && somebody?.verdict !== "holds";
  });
}

/** The matrix of one protocol: a line for each crisis. */
export function textOf({ title }: Subject, all: readonly Found[], terminal: Terminal): string {
  const { width, paint } = terminal;
  const rows = [...new Set(all.map(({ entry }) => entry.row!))];
  const size = all.length === 0 ? "" : `, ${counted(all[0]!.entry.scenario.nodes, "process", "processes")}`;
  const columns = columnsFor(all, paint);
  const titles = columns.map((column) => column.title);
  const head = ["crisis", ...titles];
  const cellsOf = (found: Found): readonly string[] => [found.entry.crisis!, ...columns.map(({ cell }) => cell(found))];
  const linesOf = layOutTable([head, ...all.map(cellsOf)], width);
  return [
    ...rows.flatMap((row, i) => [
      ...(i === 0 ? [] : [""]),
      ...wrapped(printable(row === title ? `${row}${size}` : `${row}: ${title}${size}`), width),
      ...linesOf(head).map((line) => paint("dim", line)),
      ...all.filter(({ entry }) => entry.row === row).flatMap((found) => linesOf(cellsOf(found))),
    ]),
    ...legendLines(all, terminal),
    ...wrapped("Each fault has one amount here. For the smallest that breaks it, add --breaking-points.", width),
    ...commandLines(all),
  ].join("\n");
}

function legendLines(all: readonly Found[], terminal: Terminal): readonly string[] {
  const recoveries = all.flatMap(({ recovery }) => recovery ?? []);
  const leaders = isLeaderless(all) ? [] : all.map(leadersOf);
  const parts = all.flatMap(({ exploration, recovery, own }) => [exploration, recovery?.exploration, own]);
  const explorations = parts.filter((one) => one !== undefined);
  const limited = explorations.find(({ stopped }) => stopped === "states");
  const growth = explorations.find((one) => one.growth !== undefined)?.growth;
  const { width } = terminal;
  const unclaimed = all.flatMap(({ own }) => (own === undefined ? [] : unclaimedViolationsIn(own)));
  const names = listed([...new Set(unclaimed.map(({ claim }) => `“${printable(claim)}”`))]);
  const legend = [
    ...new Set([
      ...leadersLegend(leaders, terminal),
      ...recoveryLegend(recoveries, terminal),
      ...explainProved(
        all.map(({ entry }) => entry),
        width,
      ),
      ...amountsLegend(
        all.map(({ entry }) => entry),
        recoveries.map(({ entry }) => entry),
        terminal,
      ),
    ]),
    ...(unclaimed.length === 0
      ? []
      : hanging("  ", `Violated, not claimed here: ${names}. ${howToClaim(unclaimed)}`, width)),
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

/** Commands that show the shortest traces to two leaders and to violated claims, and a run without a lasting leader. */
function commandLines(all: readonly Found[]): readonly string[] {
  const twos = all.filter((found) => leadersOf(found).leaders === "two");
  const stepsOf = (found: Found): number => shownOf(found, leadersOf(found).because!).verdict.steps ?? 0;
  const [two] = twos.toSorted((a, b) => stepsOf(a) - stepsOf(b));
  const lost = all.find(({ recovery }) => recovery?.stays === "not always")?.recovery;
  const commands = [
    ...(two === undefined ? [] : [commandOf(two, leadersOf(two).because!)]),
    ...(lost === undefined ? [] : [recoveryCommand(lost.entry)]),
    ...ownCommands(all),
  ];
  return commands.length === 0 ? [] : ["", "Next, see a counterexample:", ...new Set(commands)];
}

/** For each of the protocol's own claims that is violated, the command that shows the shortest trace. */
function ownCommands(all: readonly Found[]): readonly string[] {
  const shortest = new Map<string, { readonly steps: number; readonly command: string }>();
  for (const { entry, own } of all) {
    for (const { claim, steps = Number.POSITIVE_INFINITY } of own === undefined
      ? []
      : [...failuresIn(own), ...unclaimedViolationsIn(own)]) {
      if (steps >= (shortest.get(claim)?.steps ?? Number.POSITIVE_INFINITY) && shortest.has(claim)) continue;
      shortest.set(claim, { steps, command: `${checkCommand(asExplored(entry, own!))} --claim ${plainName(claim)}` });
    }
  }
  return [...shortest.values()].map(({ command }) => command);
}
