/**
 * Translates the parts of `matrix` that versions up to 0.6.0 have written.
 *
 * @remarks
 * Today each result names its row. In those parts it has only a number, and each version has numbered its new rows after
 * all others. So the lists below have the rows in the order of their addition, and must never change.
 *
 * For example, `matrix lease` had 15 runs in version 0.1.0-6bd1388, and 16 once the crash of the store was added. A part
 * with 15 runs is reported for those 15 rows. A part is refused if its number of runs is that of no version, or if a
 * search in it has other faults than the row of its number.
 */

import { ledEpochsAreKnown } from "../../../../spec/claims/fencing.ts";
import { type Entry, isSearched } from "../../../catalogue/entry.ts";
import { steppingDownClaims } from "../../../catalogue/leaders.ts";
import { lookedAtForRecovery } from "../../../catalogue/recoveries.ts";
import type { Decision, Exploration, Scenario, Verdict } from "../../../checker/index.ts";
import { mostNodes } from "../../../checker/semantics/check-scenario.ts";
import { readVerdict } from "../../../matrix/cell.ts";
import type { Context, Merged } from "../../options/command.ts";
import { build } from "../../process/version.ts";
import { refuseResults } from "../../sweep/sweep.ts";
import { listFaults } from "./cells.ts";
import { type EarlierAnswer, restoreEvidence } from "./earlier-evidence.ts";
import type { RowResult } from "./matrix-runs.ts";
import { leaveUnanswered, type RowAnswer } from "./matrix-task.ts";

const firstCrises = [
  "calm",
  "leader crash",
  "crash and return",
  "amnesia",
  "lost message",
  "duplicated message",
  "reordered messages",
  "slow network",
  "partition",
  "torn step",
  "lost write",
  "paused process",
  "fast clock",
  "missing link",
  "late messages",
];

const furtherCrises = ["crash and partition", "failing link", "four nodes"];

const firstRows = [
  "lelann",
  "chang-roberts",
  "hirschberg-sinclair",
  "dolev-klawe-rodeh",
  "itai-rodeh",
  "itai-rodeh (no rounds)",
  "token-ring (bare)",
  "token-ring (skip)",
  "token-ring (skip, regenerate)",
  "token-ring",
  "bully",
  "garcia-molina",
  "stoller",
  "invitation",
  "raft",
  "raft-production",
  "raft-log",
  "synod",
  "paxos",
  "omni-paxos",
  "viewstamped",
  "zookeeper",
  "lease",
  "record-lease",
];

/** The rows of a command, and the context that has their merged results. */
export interface Merging {
  readonly entries: readonly Entry[];
  readonly context: Context;
  /** Set for translated parts. The oldest versions always printed the notes, so their commands cannot ask for them. */
  readonly hasNotes?: true;
}

/**
 * The merged results in today's format, and the rows that they have. Anything but the parts of an earlier version is
 * returned as it is.
 *
 * @param entries - the rows that the command has today
 * @throws InputError `part-version` if the results do not fit these rows
 */
export function translateParts(entries: readonly Entry[], context: Context): Merging {
  const { merged, terminal } = context;
  if (merged === undefined || !isEarlier(merged)) return { entries, context };
  const numbered = numberRows(entries, merged.runs);
  if (numbered === undefined)
    throw refuseResults(merged, `there are ${merged.runs} runs, and the command has ${entries.length}`);
  const present = entries.filter((entry) => numbered.includes(entry));
  const found = present.map((entry, run): readonly [number, RowResult] => {
    const [number, stored] = merged.found[numbered.indexOf(entry)]!;
    if (!hasFaultsOf(entry, stored as EarlierAnswer))
      throw refuseResults(merged, `run ${number} is not about ${entry.id}`);
    return [run, { id: entry.id, answer: translateAnswer(entry, stored as EarlierAnswer) }];
  });
  const lacking = entries.filter((entry) => isSearched(entry) && !present.includes(entry));
  if (lacking.length > 0)
    terminal.err(`These parts are older than these rows: ${lacking.map(({ id }) => id).join("; ")}.`);
  return { entries: present, context: { ...context, merged: { ...merged, found } }, hasNotes: true };
}

function isEarlier({ interregnum, found }: Merged): boolean {
  return interregnum !== build() && found.every(([, result]) => !Object.hasOwn(result as object, "id"));
}

/** The rows by their numbers, in the version that had so many; `undefined` if none had. */
function numberRows(entries: readonly Entry[], runs: number): readonly Entry[] | undefined {
  const numbered: Entry[] = [];
  for (const added of listAdditions(entries)) {
    numbered.push(...added);
    if (runs > 0 && numbered.length === runs) return numbered;
  }
  return undefined;
}

/** The rows that each version has added, the oldest first. */
function listAdditions(entries: readonly Entry[]): readonly (readonly Entry[])[] {
  const select = (rows: readonly string[], crises: readonly string[]): readonly Entry[] =>
    rows.flatMap((row) =>
      crises.flatMap((crisis) => entries.filter((one) => one.row === row && one.crisis === crisis)),
    );
  const { row, given } = entries[0]!;
  const isRecorded = given === undefined;
  if (isRecorded) {
    return [
      select(firstRows, firstCrises),
      [...select(["raft-production (priorities)"], firstCrises), ...select(["lease", "record-lease"], ["store crash"])],
      select(["record-lease (disconnects)"], [...firstCrises, "store crash"]),
    ];
  }
  const additions = [firstCrises, ["store crash"], furtherCrises].map((crises) => select([row!], crises));
  // Version 0.6.0 was the first to list a row that the options contradict.
  const isImpossible = ({ missingFault }: Entry): boolean => missingFault?.isImpossible === true;
  const possible = additions.map((added) => added.filter((entry) => !isImpossible(entry)));
  return [...possible, additions.flat().filter(isImpossible)];
}

/** Whether a result has the kinds of fault of a row. Their amounts differ between versions. */
function hasFaultsOf(entry: Entry, { safety, recovery }: EarlierAnswer): boolean {
  const searched = (safety ?? recovery)?.exploration.scenario;
  // Recovery may assume a further restart.
  const candidates = safety === undefined ? [entry, lookedAtForRecovery(entry)] : [entry];
  return (
    searched === undefined || candidates.some(({ scenario }) => describeFaults(scenario) === describeFaults(searched))
  );
}

function describeFaults(scenario: Scenario): string {
  const { nodes, timing, network, links, failingLinks = false } = scenario;
  const budgets = Object.keys(listFaults(scenario)).filter((name) => name !== "requests");
  // Recovery replaces a duplicating network by an unordered one.
  return JSON.stringify([nodes, timing, network === "fifo", links === null, failingLinks, budgets]);
}

function translateAnswer(entry: Entry, stored: EarlierAnswer): RowAnswer {
  const answer = moveLongPauses(restoreEvidence(replaceOutdatedLeaders(stored)));
  // Up to version 0.5.0, a row had results even if the options had removed a fault of it.
  return answer.isRestOpen === undefined ? leaveUnanswered(entry, answer) : answer;
}

/** Version 0.4.0 noted the longest pause of the search for recovery in the search for safety. */
function moveLongPauses(answer: RowAnswer): RowAnswer {
  const { safety, recovery } = answer;
  const noted = safety?.exploration as { readonly longPauses?: { readonly recovery?: number } } | undefined;
  const liveness = noted?.longPauses?.recovery;
  if (recovery === undefined || liveness === undefined) return answer;
  const exploration: Decision = { ...recovery.exploration, longPauses: { liveness } };
  return { ...answer, recovery: { ...recovery, exploration } };
}

/**
 * Up to version 0.5.0, some rows compared a leader only with the epochs that are known. That shows that no refused leader
 * stays only as far as every epoch that had a leader is known, which another search has decided.
 */
function replaceOutdatedLeaders(answer: EarlierAnswer): EarlierAnswer {
  const { safety, recovery, trial } = answer;
  const others = [...(trial?.runs ?? []), ...(safety ? [safety.exploration] : [])].flatMap(({ verdicts }) => verdicts);
  const known = readVerdict({ isUnearned: trial?.isUnearned === true }, others, ledEpochsAreKnown().name);
  const replaceVerdict = (one: Verdict): Verdict => {
    const claim = refusedByOutdated.get(one.claim);
    if (claim === undefined || one.verdict === "violated") return one;
    if (one.verdict === "undecided" || !known.startsWith("holds")) return { ...one, claim, verdict: "undecided" };
    return { ...one, claim, verdict: known === "holds" ? one.verdict : known };
  };
  const replace = (search: Exploration): Exploration => ({ ...search, verdicts: search.verdicts.map(replaceVerdict) });
  return {
    ...answer,
    ...(recovery && { recovery: { ...recovery, exploration: replace(recovery.exploration) } }),
    ...(trial && { trial: { ...trial, runs: trial.runs.map(replace) } }),
  };
}

const refusedClaims = steppingDownClaims(mostNodes);

const refusedByOutdated: ReadonlyMap<string, string> = new Map(
  steppingDownClaims(mostNodes, false).map(({ name }, position) => [name, refusedClaims[position]!.name]),
);
