/** The first violated promise is reported before the table is finished. */
import { crashAndPartition } from "../../../catalogue/crises.ts";
import type { Entry } from "../../../catalogue/entry.ts";
import { listPromises } from "../../../catalogue/promised.ts";
import { type Decision, InputError, type Limits, type Progress } from "../../../checker/index.ts";
import { findForeign } from "../../../checker/semantics/foreign.ts";
import { searchEarly } from "../../../matrix/early-search.ts";
import type { Question } from "../../../matrix/findings.ts";
import { countAllRuns } from "../../../matrix/shared-runs.ts";
import { hanging } from "../../../output/text/layout.ts";
import { capitalize, printable } from "../../../output/text/words.ts";
import { memoryTaken } from "../../process/memory.ts";
import { watched } from "../../process/progress.ts";
import type { Terminal } from "../../process/terminal.ts";
import { type BrokenPromise, listBrokenPromises, nameFaults } from "./cells.ts";
import type { RowAnswer } from "./matrix-task.ts";

export interface EarlyViolation {
  readonly entry: Entry;
  readonly found: Decision;
  readonly broken: BrokenPromise;
}

/** Searches first under a crash and a partition, which contain four other rows. */
export async function findEarlyViolation(
  entries: readonly Entry[],
  { mostStates }: Question,
  terminal: Terminal,
  signal: NonNullable<Limits["signal"]>,
): Promise<EarlyViolation | undefined> {
  const entry = entries.find(({ crisis }) => crisis === crashAndPartition.name);
  if (entry === undefined || entry.missingFault !== undefined) return undefined;
  const search = searchRow(entry, { signal, memory: memoryTaken, ...(mostStates && { maxStates: mostStates }) });
  const found = await watched(search, terminal, { what: `${entry.id}: `, patience: 0 });
  const broken = found && listBrokenPromises(entry, found)[0];
  return broken ? { entry, found, broken } : undefined;
}

/** Looks for a violation of the promises about states and steps. Yields progress. */
function* searchRow(entry: Entry, limits: Limits): Generator<Progress, Decision | null> {
  const { own, scenario, parameters, given = [] } = entry;
  // After an error, another program answers no more, and all other rows would be lost.
  if (own === undefined || findForeign(own.protocol) !== undefined) return null;
  const options = { ...limits, parameters, triesRequests: !given.includes("requests") };
  try {
    return yield* searchEarly(own, listPromises(entry), scenario, options);
  } catch (error) {
    // The rows report a faulty protocol, each with its own faults.
    if (error instanceof InputError) return null;
    throw error;
  }
}

/** The answer of that row with this run, which its own searches may have missed. */
export function addEarlyViolation(answer: RowAnswer, { entry, found, broken }: EarlyViolation): RowAnswer {
  const { own, page } = answer;
  const add = (decision: Decision): Decision => countAllRuns(entry.own!, decision, found.verdicts);
  return {
    ...answer,
    early: broken,
    ...(own && { own: add(own) }),
    ...(page && { page: { ...page, decision: add(page.decision) } }),
  };
}

/** Which row finds a bug first depends on the threads. So only that of the early search goes to standard output. */
export function announce(broken: BrokenPromise, isEarly: boolean, terminal: Terminal): void {
  const { words, command } = broken;
  const text = printable(`${capitalize(nameFaults(broken))}, the promise ${words} To see the run:`);
  const lines = [...hanging("✗ ", text, terminal.width), printable(command)].join("\n");
  terminal.progress?.(null);
  if (isEarly) terminal.out(`${lines}\n`);
  else terminal.err(lines);
}
