/** The searches of `interregnum docs` under one fault. They may run in a thread, so their results are plain data. */

import { changed, type Entry } from "../../catalogue/entry.ts";
import { catalogue } from "../../catalogue/index.ts";
import { hasRequests, mostRequests, usualStatesOfACell } from "../../checker/decide/index.ts";
import { type Decision, exploring, InputError, type Limits, type Progress } from "../../checker/index.ts";
import type { Answer } from "../../matrix/answer.ts";
import { decideClaims, lengthenEntry } from "../../matrix/any-entry.ts";
import { decideEntry, type Question } from "../../matrix/findings.ts";
import { countAllRuns, listResults } from "../../matrix/shared-runs.ts";
import { type Change, recordRoles } from "../../output/pages/pictures/roles.ts";

/** A question of the matrix, or of a page. */
export interface PageQuestion extends Question {
  readonly page?: {
    readonly testsBounds: boolean;
    /** Whether `matrix` would show the recorded row: the algorithm is built in, and no option changes it. */
    readonly isRecorded: boolean;
    /** Whether an error in a further row ends the command, since the page has no other rows. */
    readonly needsAll?: boolean;
  };
}

/** The answer of the matrix if recovery was asked, and what else a page needs. */
export interface PageAnswer extends Answer {
  /** Missing if the search for the claims or the roles was interrupted. */
  readonly page?: {
    readonly decision: Decision;
    readonly changes: readonly Change[];
    /** Whether the search for recovery was interrupted. */
    readonly isInterrupted?: boolean;
    /** The error of the protocol in that search. */
    readonly problem?: string;
  };
}

/** The entry by which `matrix` decides recovery. A recorded one with parameters of its own is another protocol. */
export function findMatrixEntry({ own: _, ...entry }: Entry, { page }: PageQuestion): Entry {
  const isSame = ({ row, crisis, parameters }: Entry): boolean =>
    row === entry.row && crisis === entry.crisis && parameters === undefined;
  return (page?.isRecorded === true && catalogue.find(isSame)) || entry;
}

/** The limit of the search for the roles that only a request leads to. */
const mostStatesWithRequests = 10_000;

/** Decides the claims, records the roles and, if asked, decides recovery. Yields progress. */
export function* decideForPage(
  row: Entry,
  question: PageQuestion,
  given: Required<Pick<Limits, "signal" | "memory">>,
): Generator<Progress, PageAnswer> {
  const entry = yield* lengthenEntry(row, given);
  const { scenario, parameters, own: model = changed(entry.model, { claims: [] }) } = entry;
  const limits = { ...given, maxStates: question.mostStates ?? usualStatesOfACell };
  const decision = yield* decideClaims(model, entry, () => limits, { testsBounds: question.page!.testsBounds });
  // A search of its own records the roles: those above end early, and call the protocol with other names and epochs.
  const { protocol, listChanges } = recordRoles(model.protocol);
  const recording = changed(model, { protocol, claims: [] });
  const options = { ...limits, parameters, findsGrowth: false };
  yield* exploring(recording, scenario, options);
  if (!entry.given?.includes("requests") && hasRequests(model, decision)) {
    const maxStates = Math.min(limits.maxStates, mostStatesWithRequests);
    try {
      yield* exploring(recording, { ...scenario, requests: mostRequests }, { ...options, maxStates });
    } catch (error) {
      // This search only adds to a picture. The roles that it has seen so far are real.
      if (!(error instanceof InputError)) throw error;
    }
  }
  if (given.signal.aborted) return {};
  const page = { decision, changes: listChanges() };
  if (!question.recovery) return { page };
  try {
    const asked = findMatrixEntry(entry, question);
    // Where recovery stays undecided, its searches use up any limit. One that was raised for the claims would cost minutes.
    const usual = asked.given === undefined ? undefined : usualStatesOfACell;
    const mostStates = limits.maxStates < usualStatesOfACell ? limits.maxStates : usual;
    const answer = yield* decideEntry(asked, { ...question, mostStates }, given);
    // What the searches of the matrix have found counts for the protocol's own claims, as in `matrix`.
    const found = asked.given && answer.safety ? listResults({ ...answer, ...answer.safety }) : [];
    const all = countAllRuns(model, decision, found);
    return limits.signal.aborted
      ? { page: { ...page, isInterrupted: true } }
      : { ...answer, page: { ...page, decision: all } };
  } catch (error) {
    // These searches reach states that those for the claims do not. The page is still written.
    if (!(error instanceof InputError)) throw error;
    return { page: { ...page, problem: error.message.split("\n")[0]! } };
  }
}
