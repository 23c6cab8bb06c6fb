/** `interregnum matrix NAME --breaking-points`: the smallest amount of each fault that breaks a protocol. */

import { type Claim, isLiveness } from "../../../../spec/claim.ts";
import { somebodyLeads } from "../../../../spec/claims/election.ts";
import { isFurther } from "../../../catalogue/crises.ts";
import { changed, type Entry } from "../../../catalogue/entry.ts";
import { leadersClaims } from "../../../catalogue/leaders.ts";
import { exploring, InputError, type Progress } from "../../../checker/index.ts";
import { sharingChecks } from "../../../checker/semantics/checked-calls.ts";
import type { Run } from "../../../matrix/breaking/probe.ts";
import {
  type BreakingPoints,
  findBreakingPoints,
  planSearch,
  type Search,
  usualMostStates,
} from "../../../matrix/breaking/search.ts";
import { nameAmong, nameClaim } from "../../../output/text/claims.ts";
import { quoteAll } from "../../../output/text/declarations.ts";
import { columns, hanging, padded, wrapped } from "../../../output/text/layout.ts";
import { counted, printable } from "../../../output/text/words.ts";
import type { Subject } from "../../load/subject.ts";
import type { Context } from "../../options/command.ts";
import { findGiven } from "../../options/every-crisis.ts";
import { boundsFrom } from "../../options/scenario.ts";
import { compileFaster, memoryTaken } from "../../process/memory.ts";
import { watched } from "../../process/progress.ts";
import type { ExitStatus } from "../../process/stage.ts";
import type { Terminal } from "../../process/terminal.ts";
import { legendOf } from "../../report/answers.ts";
import {
  answerLeaders,
  claimAnswers,
  describeLimits,
  describeOthers,
  type Line,
  listLines,
  writeCommand,
} from "../../report/breaking-points.ts";
import { protocolFrom } from "./matrix-of.ts";

/** The options of `matrix` that have no meaning here. */
const refused = ["all", "safe", "recovers", "trace", "shard", "queue"] as const;

/** The options for scenarios that it takes. It chooses the faults itself. */
const taken = { nodes: undefined, set: {}, bound: {}, "relative-epochs": false };

type Given = Parameters<typeof protocolFrom>[1] & Readonly<Record<(typeof refused)[number], unknown>>;

/** The breaking points of a row for one question. */
interface Table {
  /** The entries of the row. */
  readonly entries: readonly Entry[];
  /** The claim of a user's protocol; `null` for the question how many can lead. */
  readonly claim: string | null;
  readonly points: BreakingPoints;
}

/**
 * Searches and prints the breaking points of one protocol.
 *
 * @throws InputError if no protocol is named, or if an option does not apply
 */
export async function showBreakingPoints(
  argument: string | undefined,
  given: Given,
  context: Context,
): Promise<ExitStatus> {
  const { terminal } = context;
  const other =
    refused.find((name) => given[name] !== undefined && given[name] !== false) ?? findGiven({ ...given, ...taken });
  if (other !== undefined) {
    throw new InputError(
      "option-conflict",
      `matrix: --breaking-points and --${other} do not work together\nLeave out one of them.`,
    );
  }
  if (argument === undefined) {
    throw new InputError(
      "matrix-protocol",
      "matrix: --breaking-points works only for one protocol\nName an algorithm or a file: interregnum matrix ./my-protocol.ts --breaking-points",
    );
  }
  const { subject, entries, mostSeconds } = await protocolFrom(argument, { ...given, safe: true }, context);
  const bounds = boundsFrom(given.bound, { ...subject, bounds: {} });
  const maxStates = given["max-states"] ?? usualMostStates;
  const tables: Table[] = [];
  compileFaster();
  const isFinished = await terminal.interruptible(async (signal) => {
    for (const row of new Set(entries.map((entry) => entry.row))) {
      const ofRow = entries.filter(
        (entry) => entry.row === row && !isFurther(entry) && entry.missingFault === undefined,
      );
      const plan = planSearch(ofRow, { maxStates, signal, memory: memoryTaken }, bounds);
      const model = subject.isBuiltIn ? sharingChecks(plan.setting.model) : plan.setting.model;
      const questions = await watched(
        chooseQuestions(plan, subject.isBuiltIn ? [] : (ofRow[0]!.own?.claims ?? [])),
        terminal,
      );
      for (const claim of questions) {
        if (signal.aborted) return false;
        const guarantees = claim === null ? plan.guarantees : [() => [[claim]]];
        const points = await searchWithProgress({ ...plan, setting: { ...plan.setting, model }, guarantees }, terminal);
        tables.push({ entries: ofRow, claim: claim?.name ?? null, points });
      }
    }
    return !signal.aborted;
  }, mostSeconds);
  const leftOut = describeLeftOut(subject);
  const data = { maxStates, finished: isFinished, tables: tables.map(toJson), ...(leftOut.length > 0 && { leftOut }) };
  const notes = leftOut.flatMap((sentence) => wrapped(sentence, terminal.width));
  terminal.out(
    given.json
      ? JSON.stringify(data, null, 2)
      : [writeText(tables, { maxStates, isFinished }, terminal), ...notes].join("\n"),
  );
  return isFinished ? 0 : 3;
}

/** The protocol's own claims about states and steps, after `null` for its leaders. A lock, for example, has none. */
function* chooseQuestions(
  { setting, calm }: Search,
  claims: readonly Claim[],
): Generator<Progress, readonly (Claim | null)[]> {
  const own = claims.filter((claim) => canBreak(claim) && !isAboutLeaders(claim));
  if (own.length === 0 || claims.some(isAboutLeaders)) return [null, ...own];
  const { model, ...options } = setting;
  const { verdicts } = yield* exploring(changed(model, { claims: [somebodyLeads] }), calm, options);
  return verdicts[0]!.verdict === "holds" ? [null, ...own] : own;
}

function canBreak(claim: Claim): boolean {
  return !isLiveness(claim) && claim.kind !== "sometimes";
}

/** Whether the question how many can lead includes a claim. One with other code under the same name gets a search. */
function isAboutLeaders({ name, holds }: Claim): boolean {
  return leadersClaims().some((common) => common.name === name && String(common.holds) === String(holds));
}

/** What the searches leave out of a user's model. */
function describeLeftOut({ isBuiltIn, model }: Subject): readonly string[] {
  if (isBuiltIn) return [];
  const others = model.claims.filter((claim) => !canBreak(claim)).map(nameClaim);
  const remedy = "For them, leave out --breaking-points.";
  return [
    ...(others.length === 0
      ? []
      : [`Claims about infinite runs and examples were not checked: ${quoteAll(others)}. ${remedy}`]),
    ...(model.requests === undefined ? [] : [`The model declares requests, and none was made. ${remedy}`]),
  ];
}

/** The progress line begins with the name of the running search. */
function searchWithProgress(search: Search, terminal: Terminal): Promise<BreakingPoints> {
  let name = "";
  const onSearch = (next: string): void => {
    name = next;
  };
  const { progress } = terminal;
  const named = progress && ((line: string | null) => progress(line === null ? null : `${name}: ${line}`));
  return watched(findBreakingPoints({ ...search, onSearch }), { ...terminal, progress: named }, { patience: 0 });
}

function linesOf({ entries, claim, points }: Table): ReturnType<typeof listLines> {
  return listLines(points, claim === null ? answerLeaders(entries) : claimAnswers);
}

/** Each breaking point also gets its printed answer as `text`, and the `commands` that show its runs. */
function toJson(table: Table): unknown {
  const { entries, claim, points } = table;
  const entry = entries[0]!;
  const lines = linesOf(table);
  const addWords = (all: readonly object[], key: keyof BreakingPoints): unknown =>
    all.map((one, i) => ({
      ...one,
      text: lines[key][i]!.answer,
      commands: lines[key][i]!.runs.map((run) => writeCommand(entry, run)),
    }));
  const { faults, pairs, oneMoreProcess } = points;
  return {
    ...{ row: entry.row, nodes: entry.scenario.nodes, parameters: entry.parameters ?? null, claim },
    faults: addWords(faults, "faults"),
    pairs: { ...pairs, found: addWords(pairs.found, "pairs") },
    oneMoreProcess: { ...oneMoreProcess, found: addWords(oneMoreProcess.found, "oneMoreProcess") },
  };
}

function writeText(
  tables: readonly Table[],
  { maxStates, isFinished }: { readonly maxStates: number; readonly isFinished: boolean },
  terminal: Terminal,
): string {
  const { width } = terminal;
  const commands: string[] = [];
  const cite = (entry: Entry, run: Run): number => {
    const command = writeCommand(entry, run);
    return commands.indexOf(command) + 1 || commands.push(command);
  };
  const body = tables.flatMap((table) => [
    ...writeTable(table, (run) => cite(table.entries[0]!, run), isFinished, terminal),
    "",
  ]);
  const answers = tables.flatMap((table) =>
    Object.values(linesOf(table)).flatMap((all) => all.map((one) => one.answer)),
  );
  const isLimited = /undecided| or /.test(body.join(" "));
  return [
    ...body,
    ...legendOf(answers, terminal),
    ...wrapped(
      `An amount is the most that a run may have, for all processes together. Below “from”, all amounts were explored completely. A refused leader is looked for only where two can lead; the matrix shows the others.${isLimited ? ` ${describeLimits(maxStates)} To explore more, raise --max-states.` : ""}`,
      width,
    ),
    ...(commands.length === 0 ? [] : ["", ...commands.map((command, i) => `[${i + 1}] ${command}`)]),
    ...(isFinished ? [] : ["", "Interrupted: only finished searches are shown."]),
  ].join("\n");
}

/** @param cite - returns the number of the command that shows a run */
function writeTable(
  table: Table,
  cite: (run: Run) => number,
  isFinished: boolean,
  { width, paint }: Terminal,
): readonly string[] {
  const { entries, claim, points } = table;
  const [entry, lines] = [entries[0]!, linesOf(table)];
  const { nodes } = entry.scenario;
  const writePart = (title: string, all: readonly Line[], rest: string): readonly string[] => {
    const indent = Math.max(0, ...all.map(({ name }) => columns(name))) + 2;
    return [
      ...wrapped(printable(title), width).map((line) => paint("bold", line)),
      ...all.flatMap(({ name, answer, runs }) => {
        const text = runs.length === 0 ? answer : `${answer} [${runs.map(cite).join(", ")}]`;
        return indent > width - 20
          ? hanging("", `${name}: ${text}`, width)
          : hanging(padded(name, indent), text, width);
      }),
      ...(rest === "" ? [] : wrapped(rest, width)),
    ];
  };
  const writeCombinations = (key: "pairs" | "oneMoreProcess", title: string, what: string): readonly string[] => {
    if (!isFinished && lines[key].length === 0) return [];
    return ["", ...writePart(title, lines[key], describeOthers(points[key], what))];
  };
  const question =
    claim === null ? "how many can lead at once?" : `does “${nameAmong(claim, entry.own?.claims ?? [])}” hold?`;
  return [
    ...writePart(`${entry.row}, ${counted(nodes, "process", "processes")}: ${question}`, lines.faults, ""),
    ...writeCombinations("pairs", "Further breaking points with two faults", "pair"),
    ...writeCombinations("oneMoreProcess", `Further breaking points with ${nodes + 1} processes`, "fault"),
  ];
}
