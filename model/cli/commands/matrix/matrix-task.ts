/** The work for one entry of the matrix, in any thread. */

import { isFurther } from "../../../catalogue/crises.ts";
import { changed, type Entry, hasItsFault, hasPartOfItsFault } from "../../../catalogue/entry.ts";
import { describeMissingFault } from "../../../catalogue/missing-fault.ts";
import { listPromises } from "../../../catalogue/promised.ts";
import { createFacts, usualStatesOfACell } from "../../../checker/decide/index.ts";
import { type Decision, InputError, type Limits, type Progress } from "../../../checker/index.ts";
import { decideClaims } from "../../../matrix/any-entry.ts";
import { foundIn } from "../../../matrix/cell-result.ts";
import { decideEntry } from "../../../matrix/findings.ts";
import { memoryTaken } from "../../process/memory.ts";
import { decideForPage, type PageAnswer, type PageQuestion } from "../docs-fault.ts";
import { type BrokenPromise, listBrokenPromises } from "./cells.ts";
import { isUnfinished } from "./unfinished.ts";

/** The results for one entry, as plain data. */
export interface RowAnswer extends PageAnswer {
  /** What the early search has reported, so that `merge` prints the same. */
  readonly early?: BrokenPromise;
  /** Beside a refusal: the promises that are violated before the error, or under the faults that are left. */
  readonly broken?: readonly BrokenPromise[];
  /** Beside a refusal: whether a promise lacks a verdict under the faults that are left. */
  readonly isRestOpen?: boolean;
}

/** What a thread is asked. */
export interface Task extends PageQuestion {
  readonly index: number;
}

/** A message from a thread: its progress with an entry and the seconds since the start, a first bug, or the results. */
export type Message =
  | { readonly progress: Progress; readonly seconds: number }
  | { readonly broken: BrokenPromise }
  | { readonly answer: RowAnswer };

/** A row that lacks its fault has no answer. Of the faults that are left, it keeps only what counts for the status. */
export function leaveUnanswered(entry: Entry, answer: RowAnswer): RowAnswer {
  if (entry.missingFault === undefined) return answer;
  const refusal = `${describeMissingFault(entry.missingFault)}.`;
  if (!hasPartOfItsFault(entry)) return { refusal, broken: [] };
  const [rest] = foundIn([{ entry, answer }]);
  const { own, broken = own === undefined ? [] : listBrokenPromises(entry, own) } = answer;
  return { refusal, broken, isRestOpen: rest === undefined || isUnfinished(rest) };
}

/** Answers the question for one entry. Yields progress. */
export function* answerQuestion(
  entry: Entry,
  task: Omit<Task, "index">,
  signal: NonNullable<Limits["signal"]>,
  onBroken: (broken: BrokenPromise) => void,
): Generator<Progress, RowAnswer> {
  if (hasItsFault(entry)) return yield* searchRow(entry, task, signal, onBroken);
  if (!hasPartOfItsFault(entry)) return leaveUnanswered(entry, {});
  const { page: _, ...forStatus } = { ...task, recovery: false };
  return leaveUnanswered(entry, yield* searchRow(entry, forStatus, signal, () => undefined));
}

function* searchRow(
  entry: Entry,
  question: Omit<Task, "index">,
  signal: NonNullable<Limits["signal"]>,
  onBroken: (broken: BrokenPromise) => void,
): Generator<Progress, RowAnswer> {
  const limits = { signal, memory: memoryTaken };
  const limitsOfOne = { ...limits, maxStates: question.mostStates ?? usualStatesOfACell };
  const decide = question.page === undefined ? decideEntry : decideForPage;
  const facts = createFacts();
  const recorded = question.recorded?.get(entry.crisis!);
  let broken: readonly BrokenPromise[] | undefined;
  const onClaims = (own: Decision): void => {
    broken = listBrokenPromises(entry, own);
    if (broken.length > 0) onBroken(broken[0]!);
  };
  try {
    return yield* decide({ ...entry, facts, onClaims, ...(recorded && { recorded }) }, question, limits);
  } catch (error) {
    if (!(error instanceof InputError) || !isFurther(entry) || question.page?.needsAll === true) throw error;
    broken ??= yield* decideSingly({ ...entry, facts }, limitsOfOne);
    return { refusal: error.message.split("\n")[0]!, broken };
  }
}

/** An error ends a search with all that it has found. A search for one promise ends earlier, at its violation. */
function* decideSingly(entry: Entry, limits: Limits): Generator<Progress, readonly BrokenPromise[]> {
  const broken: BrokenPromise[] = [];
  for (const claim of listPromises(entry)) {
    try {
      const model = changed(entry.own!, { claims: [claim] });
      broken.push(...listBrokenPromises(entry, yield* decideClaims(model, entry, () => limits)));
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
    }
  }
  return broken;
}
