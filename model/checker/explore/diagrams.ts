/** The strategy `diagrams`: runs a symbolic search within its limits, and makes the result. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { SearchCounts, Stopped } from "../state-space/limits.ts";
import { limitReached, type Progress, untilRefused } from "../state-space/limits.ts";
import { DiagramSearch, pathByDiagrams } from "../symbolic/search.ts";
import { traceOf } from "../trace/trace.ts";
import { InputError } from "../util/errors.ts";
import { isDecided, type Job } from "./options.ts";
import type { Exploration } from "./result.ts";
import { type Decider, resultOf } from "./verdicts.ts";
import { Violations } from "./violations.ts";

/** The default limit on states, 70 million million, so that numbers of transitions stay exact. */
const mostStates = 2 ** 46;

/**
 * Explores breadth first, with sets of states as decision diagrams: what many states
 * have in common is stored once, and its successors are computed once. Counts,
 * verdicts and lengths of traces are those of the strategy `breadth`.
 *
 * @throws InputError with the code `diagrams-count` if there are too many states to count exactly
 */
export function* diagrams<V extends Vocabulary>(job: Job<V>): Generator<Progress, Exploration> {
  const { space, claims, options } = job;
  const { maxStates = mostStates, maxCells = Number.POSITIVE_INFINITY } = options;
  const limits = { ...options, maxStates: Math.min(maxStates, Number.MAX_SAFE_INTEGER) };
  const search = new DiagramSearch(space, claims);
  let stopped: Stopped = null;
  let isRefused = false;
  const deciderOf = (claim: number): Decider | undefined => {
    const decision = search.decisions.find((candidate) => candidate.claim === claim);
    if (decision === undefined) return undefined;
    return { steps: decision.depth, trace: () => traceOf(space, pathByDiagrams(space, search, decision)) };
  };
  const violations = new Violations(job);
  for (const isLevelComplete of untilRefused(search.run())) {
    const { states, depth, frontier } = search.counts;
    const found = violations.note(isLevelComplete === true ? search.decisions : [], deciderOf);
    yield { states, transitions: 0, depth, frontier, ...found };
    if (isLevelComplete === true && frontier === 0) break;
    isRefused = isLevelComplete === "memory";
    stopped = isRefused ? "memory" : limitReached(space, states, limits);
    if (stopped === null && search.fields.values >= maxCells) stopped = "cells";
    if (stopped === null && isLevelComplete === true && isDecided(job, search.decisions)) stopped = "decided";
    if (stopped === null && violations.isEnough) stopped = "violated";
    if (stopped !== null) break;
  }
  // Counting needs new tables, too: there is no memory for them if the runtime has just refused one.
  if (!isRefused) search.count();
  checkCounts(search.counts);
  const { counts, decisions } = search;
  const depth = Math.max(counts.depth, ...decisions.map((decision) => decision.depth));
  const result = resultOf(job, { ...counts, depth }, deciderOf, { stopped, strategy: "diagrams" });
  return { ...result, cells: search.fields.values };
}

/** Checks that every count is exact: the last level may have been far larger than all before it. */
function checkCounts({ states, transitions, cut }: SearchCounts): void {
  if (Math.max(states, transitions, cut) <= Number.MAX_SAFE_INTEGER) return;
  throw new InputError(
    "diagrams-count",
    "there are more states or transitions than can be counted exactly\n  Explore a smaller scenario, or fewer states.",
  );
}
