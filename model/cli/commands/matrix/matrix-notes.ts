/** The notes on the table of one protocol. `--notes` prints them, and the JSON always has them. */

import { somebodyLeads } from "../../../../spec/claims/election.ts";
import { oneCanLeadAgain } from "../../../../spec/claims/recovery.ts";
import { calm } from "../../../../spec/crisis.ts";
import { listCrises } from "../../../catalogue/crises.ts";
import { hasRequests, isFinished } from "../../../checker/decide/index.ts";
import type { Decision, Exploration } from "../../../checker/index.ts";
import { type CellResult, findLongRunIn, hasRecovery, recoveryOf, safetyOf } from "../../../matrix/cell-result.ts";
import { isBlank } from "../../../matrix/marks.ts";
import { nameClaim } from "../../../output/text/claims.ts";
import { describeDeadEnd } from "../../../output/text/dead-end.ts";
import { describeDeclarations, quoteAll } from "../../../output/text/declarations.ts";
import { counted, grouped, listed } from "../../../output/text/words.ts";
import { growthInWords } from "../../report/growth.ts";
import {
  describeBounds,
  describeHarmlessFault,
  describeIsolation,
  describeRowLeftOut,
  holdsWithinChosenBounds,
} from "../../report/left-out.ts";
import { howToClaim, unclaimedViolationsIn } from "../../report/own-claims.ts";
import { staysDown } from "../../report/report.ts";
import { listCells } from "./cells.ts";
import { isLeaderless } from "./matrix-table.ts";

/** The first advice for an open row. */
export const checkOneRow = "To search one row much further, run check with its --crisis.";

/** Sentences on all that the searches have left out, and on what would get further. */
export function listNotes(all: readonly CellResult[]): readonly string[] {
  const warnings = listWarnings(all);
  const unclaimed = all.flatMap(({ own }) => (own === undefined ? [] : unclaimedViolationsIn(own)));
  const names = quoteAll([...new Set(unclaimed.map(({ claim, title = claim }) => title))]);
  return [
    ...(unclaimed.length === 0 ? [] : [`Violated outside the premises: ${names}. ${howToClaim(unclaimed)}`]),
    ...describeSize(all),
    ...describeLeftOut(all),
    "Each fault has one amount here. For the smallest that breaks it, add --breaking-points.",
  ].filter((note) => !warnings.includes(note));
}

/** The notes without which the table would mislead, and the declarations that would decide more. */
export function listWarnings(all: readonly CellResult[]): readonly string[] {
  const isInterrupted = all.flatMap(listSearchesOfRow).some(({ stopped }) => stopped === "interrupted");
  const cells = all.flatMap(listCells);
  const isMostlyOpen = !isInterrupted && 2 * cells.filter(isBlank).length > cells.length;
  const nobody = all.every(({ exploration }) => isFinished(exploration)) ? "ever leads" : "was seen to lead";
  return [
    ...describeIsolation(all.flatMap(({ own }) => own ?? [])),
    ...(isInterrupted ? ["A search was interrupted, so rows and answers may be missing."] : []),
    ...(!isInterrupted && all.length > 0 && isLeaderless(all)
      ? [`No process ${nobody}, so there are no columns for leaders and recovery.`]
      : []),
    ...(!isInterrupted && !isLeaderless(all) && all.some(mayNeverElect)
      ? ["No process was seen to lead without faults, so the election may never finish."]
      : []),
    ...(isInterrupted ? [] : describeCalmLoop(all)),
    ...(isMostlyOpen ? describeSize(all) : []),
    ...describeDeclarations(listDecisions(all.filter(({ entry }) => entry.given !== undefined))),
  ];
}

/** A livelock without faults is in every row, and easily taken for a limit of the search. */
function describeCalmLoop(all: readonly CellResult[]): readonly string[] {
  const found = all.find(({ entry }) => entry.crisis === calm.name);
  if (found === undefined || !hasRecovery(found) || mayNeverElect(found) || isLeaderless(all)) return [];
  if (recoveryOf(found).outlook !== "may loop") return [];
  const { trace } = findLongRunIn(found.recovery)!;
  const cause = trace.steps.some(({ action }) => action.type === "request") ? ", in a run with a request" : "";
  const remedy = found.entry.model.epochs === undefined ? " For a verdict, declare “epochs” in your model." : "";
  return [`A livelock is suspected even without faults${cause}: --crisis calm --trace shows that livelock.${remedy}`];
}

/** A search with a low limit sees no leader either, so a long run must confirm it. */
function mayNeverElect(found: CellResult): boolean {
  if (found.entry.crisis !== calm.name || !hasRecovery(found)) return false;
  const somebody = found.exploration.verdicts.find(({ claim }) => claim === somebodyLeads.name);
  return somebody?.verdict === "undecided" && recoveryOf(found).outlook === "may loop";
}

/** Why there are too many states, if there are. */
function describeSize(all: readonly CellResult[]): readonly string[] {
  const searches = all.flatMap(listSearchesOfRow);
  const growth = searches.find((one) => one.growth !== undefined)?.growth;
  if (growth !== undefined) return [growthInWords(growth)];
  const limited = searches.find(({ stopped }) => stopped === "states");
  if (limited === undefined) return [];
  return [`Some cells have more than ${grouped(limited.states)} states. To explore more, raise --max-states.`];
}

/** The searches for leaders, for recovery and for the protocol's claims. */
export function listSearchesOfRow({ exploration, recovery, own }: CellResult): readonly Exploration[] {
  return [exploration, recovery?.exploration, own].filter((one) => one !== undefined);
}

function listDecisions(all: readonly CellResult[]): readonly Decision[] {
  return [...all.map(({ own, exploration }) => own ?? exploration), ...listOpenRecoveries(all)];
}

const openRecovery =
  "Recovery changes the exit status only where it is promised, or with --expect. To demand a verdict, run check with --recovers; for more effort here, raise --max-states.";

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
  const uncounted = (first.entry.own?.claims ?? []).filter(({ name }) => !isCounted(name)).map(nameClaim);
  return [
    ...(uncounted.length === 0 ? [] : [`Promised in none of these rows, so not counted: ${quoteAll(uncounted)}.`]),
    ...describeChosenBounds(all),
    ...describeRowLeftOut(
      listDecisions(all),
      all.flatMap(({ recovery }) => recovery?.exploration ?? []),
    ),
    ...describeHarmlessFaults(all),
    ...describeDeadEnds(all),
    ...describeRecoveryWithRequests(all),
    ...describeLoops(all),
    ...(listOpenRecoveries(all).length === 0 ? [] : [openRecovery]),
    ...(missing.length === 0 ? [] : [`Not explored with these options: ${listed(missing.map(({ name }) => name))}.`]),
  ];
}

/** A sentence for each row whose late or extra ticks were not seen to replace a leader. */
export function describeHarmlessFaults(all: readonly CellResult[]): readonly string[] {
  const harmless = isLeaderless(all) ? [] : all.filter(({ isFaultHarmless }) => isFaultHarmless);
  return harmless.map(({ entry }) => describeHarmlessFault(entry.crisis!, entry.fault!.budget));
}

/** The first deadlock, and the rows that have one. */
function describeDeadEnds(all: readonly CellResult[]): readonly string[] {
  const listBoth = ({ own, exploration }: CellResult): readonly Decision[] => [own ?? exploration, exploration];
  const rows = all.filter((found) => listBoth(found).some(({ deadEnd }) => deadEnd !== undefined));
  const names = rows.map(({ entry }) => entry.crisis).join(", ");
  return describeDeadEnd(rows.flatMap(listBoth)).map((note) => `${note} Deadlocks were found under: ${names}.`);
}

/** The searches that leave recovery undecided, with only what they say about the declarations of the model. */
function listOpenRecoveries(all: readonly CellResult[]): readonly Decision[] {
  const open = all.filter(hasRecovery).filter((found) => recoveryOf(found).word === "undecided");
  return open.map(({ recovery }) => {
    const { requests: _, longPauses: __, ...search }: Decision = recovery.exploration;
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
    const isShown = hasRecovery(found) && recoveryOf(found).outlook === "can recover";
    const chosen = Object.entries((isShown && found.recovery.wayBack?.bounds) || {}).filter(
      ([name]) => !(name in found.entry.scenario.bounds),
    );
    const ofRecovery = describeBounds(Object.fromEntries(chosen));
    if (chosen.length > 0 && ofRecovery !== ofLeaders) add(ofRecovery, `${crisis} (recovery)`);
  }
  if (rows.size === 0) return [];
  const areRequestsLeftOut = all.some(({ exploration }) => "requests" in exploration);
  return [
    "The checker has chosen these bounds, within which a leader can be replaced:",
    ...[...rows].map(([bounds, names]) => `${bounds}: ${names.join(", ")}.`),
    ...(areRequestsLeftOut ? ["These bounds are for runs without further requests."] : []),
    `${checkOneRow} Or raise --max-states. Status 0 needs --expect, or bounds that you give with --bound.`,
  ];
}

function nameChosenBounds({ verdicts }: Exploration): string | undefined {
  const bounds = verdicts.find((one) => holdsWithinChosenBounds(one) && one.notTested === undefined)?.bounds;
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
