/** The searches behind `interregnum docs`: the claims and recovery under each fault, and the roles. */

import type { Claim } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { findCrisis, isFurther, isIncludedIn } from "../../catalogue/crises.ts";
import { type Entry, hasItsFault } from "../../catalogue/entry.ts";
import { describeMissingFault } from "../../catalogue/missing-fault.ts";
import { type Decision, InputError, withWitnesses } from "../../checker/index.ts";
import { checkModel } from "../../checker/semantics/check-model.ts";
import { entriesFor } from "../../matrix/any-protocol.ts";
import { isElection } from "../../matrix/election.ts";
import { countAllRuns } from "../../matrix/shared-runs.ts";
import { roleDiagram } from "../../output/pages/pictures/role-diagram.ts";
import { type Change, joinChanges, type Role } from "../../output/pages/pictures/roles.ts";
import { shorten } from "../../output/pages/pictures/words.ts";
import type { FaultAnswers, ImpliedPromise } from "../../output/pages/subject.ts";
import { listImpliedOf } from "../load/implied.ts";
import type { Subject } from "../load/subject.ts";
import { type everyCrisisOptions, findGiven, readAs, readProtocol } from "../options/every-crisis.ts";
import type { Given } from "../options/options.ts";
import { watched } from "../process/progress.ts";
import type { Terminal } from "../process/terminal.ts";
import { describeRowLeftOut } from "../report/left-out.ts";
import { judgeImplied, listAnswers, writeRecovery } from "./docs-recovery.ts";
import { gathered } from "./matrix/matrix-runs.ts";
import { canLoadAgain } from "./matrix/matrix-source.ts";
import { listRefusedCells } from "./matrix/refused-rows.ts";

/** The options that say how the protocol is explored. */
interface DocsGiven extends Given<typeof everyCrisisOptions> {
  readonly "max-states": number | undefined;
  readonly "max-call": number | undefined;
}

/** What the explorations found. */
export interface Found {
  /** The claims and their witnesses, with defaults for their missing parts. */
  readonly claims: readonly Claim[];
  readonly faults: readonly { readonly entry: Entry; readonly decision: Decision }[];
  /** Markdown: the section on recovery; `undefined` if the protocol is no election. */
  readonly recovery: readonly string[] | undefined;
  /** The answers of `matrix`; `undefined` if the protocol is no election. */
  readonly answers: readonly FaultAnswers[] | undefined;
  readonly implied: readonly ImpliedPromise[];
  /** Whether the epoch of a process was seen to rise. */
  readonly hasEpochs: boolean;
  /** Which results are missing because of an interruption, as sentences. */
  readonly gaps: readonly string[];
  /** What the searches left out, as sentences. */
  readonly leftOut: readonly string[];
  /** The role diagram, and the Markdown that shows it from a path; `undefined` if no process ever started. */
  readonly roles: { readonly svg: string; show(path: string): string } | undefined;
}

/**
 * Explores a protocol under every fault; `null` if this was interrupted during the first.
 *
 * @param name - the algorithm or file, as it was typed
 * @throws InputError if an option does not suit the protocol, or a text of a claim is no string
 */
export async function exploreForPage(
  name: string,
  subject: Subject,
  given: DocsGiven,
  terminal: Terminal,
): Promise<Found | null> {
  const claims = listClaims(subject.model);
  const asked = readAs("docs", () => readProtocol(name, subject, given));
  const mostSeconds = given["max-call"] ?? 10;
  const entries = await terminal.interruptible(async (signal) => {
    const all = readAs("docs", () => entriesFor(asked, true, signal));
    return signal.aborted ? null : all;
  }, mostSeconds);
  if (entries === null) return null;
  if (!entries.some(hasItsFault))
    throw new InputError(
      "option-conflict",
      `docs: no fault is left to check, since ${describeMissingFault(entries[0]!.missingFault!)}\nLeave out that option, or name another crisis.`,
    );
  const { model } = asked;
  // Bounds that the user gives keep their meaning, as in `check`.
  const testsBounds = Object.values(given.bound).every((most) => most === "none");
  const elects = await terminal.interruptible(async (signal) => {
    const answer = await watched(isElection({ ...asked, requests: asked.changes?.requests }, { signal }), terminal);
    return signal.aborted ? null : answer;
  }, mostSeconds);
  if (elects === null) return null;
  const page = {
    testsBounds,
    isRecorded: subject.isBuiltIn && findGiven(given) === undefined,
    needsAll: entries.filter(hasItsFault).every(isFurther),
  };
  const question = { safety: true, recovery: elects, isBrief: true, mostStates: given["max-states"], page };
  const source = { argument: name, directory: terminal.directory, given };
  const loadable = canLoadAgain(subject) ? { source, entries } : undefined;
  const begun = await gathered({ ...question, entries, loadable, mostSeconds }, terminal);
  const decided = begun.flatMap((one) => (one.answer.page === undefined ? [] : { ...one, ...one.answer.page }));
  const refused = listRefusedCells(begun);
  const refusals = refused.map(({ crisis, word, reason }) => `Under ${crisis}, ${word}: ${reason!.words}`);
  if (decided.length === 0) return null;
  const faults = decided.map(({ entry, decision }) => {
    const milder = decided.filter((other) => isIncludedIn(findCrisis(other.entry.crisis!), findCrisis(entry.crisis!)));
    return {
      entry,
      decision: countAllRuns(
        entry.own ?? model,
        decision,
        milder.flatMap((other) => other.decision.verdicts),
      ),
    };
  });
  const missing = entries
    .filter((entry) => ![...decided, ...refused].some((one) => one.entry === entry))
    .map(({ crisis }) => crisis);
  const open = decided.filter(({ isInterrupted }) => isInterrupted).map(({ entry }) => entry.crisis);
  const gaps = [
    ...(missing.length > 0
      ? [`The check was interrupted, so the page lacks these faults: ${missing.join(", ")}.`]
      : []),
    ...(open.length > 0 ? [`The search for recovery was interrupted under: ${open.join(", ")}.`] : []),
  ];
  const changes = joinChanges(decided.flatMap((one) => one.changes));
  return {
    claims,
    faults,
    recovery: elects ? writeRecovery(decided, question) : undefined,
    answers: elects ? listAnswers(decided, question) : undefined,
    implied: elects ? judgeImplied(decided, question, listImpliedOf(subject)) : [],
    hasEpochs: raisesEpoch(changes),
    gaps,
    leftOut: [
      ...refusals,
      ...describeRowLeftOut(
        faults.map(({ decision }) => decision),
        decided.flatMap(({ answer }) => answer.recovery?.exploration ?? []),
      ),
    ],
    roles: drawRoles(changes),
  };
}

function listClaims(model: Model): readonly Claim[] {
  const claims = withWitnesses(checkModel(model, "docs").claims);
  for (const { name, words, formula, reason, source, history } of claims) {
    const texts = { words, formula, reason, source, "history.words": history?.words };
    const [wrong] = Object.entries(texts).find(([, text]) => text !== undefined && typeof text !== "string") ?? [];
    if (wrong === undefined) continue;
    throw new InputError(
      "docs-text",
      `docs: “${wrong}” of the claim “${name}” is not a string\nGive a string, or leave it out.`,
    );
  }
  return claims;
}

function raisesEpoch(changes: readonly Change[]): boolean {
  return changes.some(({ causes }) => causes.some(({ isNewEpoch }) => isNewEpoch));
}

/** A diagram with more roles, or an arrow with more events, cannot be read. */
const mostRoles = 16;
const mostCauses = 6;

function drawRoles(seen: readonly Change[]): Found["roles"] {
  if (seen.length === 0) return undefined;
  const isMerged = new Set(seen.map(({ to }) => to.name)).size > mostRoles;
  const changes = (isMerged ? mergeRoles(seen) : seen).map(({ from, to, causes }) => {
    const shown = causes.slice(0, mostCauses).map((cause) => ({ ...cause, event: shorten(cause.event, 32) }));
    const more = causes.length > mostCauses ? [{ event: `${causes.length - mostCauses} more`, isNewEpoch: false }] : [];
    return { from, to, causes: [...shown, ...more] };
  });
  const nameOf = ({ name, leads }: Role): string => {
    const isBoth = changes.some(({ to }) => to.name === name && to.leads !== leads);
    return shorten(name, 32) + (isBoth && leads ? ", leads" : "");
  };
  const alt = "The roles of a process, and the events that lead from one to another";
  const signs = [
    "A process starts at the dot, also after a crash.",
    ...(changes.some(({ to }) => to.leads) ? ["It leads in a filled role."] : []),
    ...(raisesEpoch(changes) ? ["↑: its epoch rises."] : []),
    ...(isMerged ? [`The states name more than ${mostRoles} roles, so these are merged.`] : []),
  ];
  return {
    svg: roleDiagram(changes, nameOf, alt),
    show: (path) => `![${alt}](${path})\n\nEvery change of role that the checker saw. ${signs.join(" ")}`,
  };
}

/** The same changes, between only two roles. */
function mergeRoles(changes: readonly Change[]): readonly Change[] {
  const roles: readonly Role[] = [
    { name: "does not lead", leads: false },
    { name: "leads", leads: true },
  ];
  return [null, ...roles].flatMap((from) =>
    roles.flatMap((to) => {
      const some = changes.filter((change) => change.from?.leads === from?.leads && change.to.leads === to.leads);
      const events = [...new Set(some.flatMap(({ causes }) => causes.map(({ event }) => event)))];
      const causes = events.map((event) => ({ event, isNewEpoch: false }));
      return some.length === 0 || from === to ? [] : [{ from, to, causes }];
    }),
  );
}
