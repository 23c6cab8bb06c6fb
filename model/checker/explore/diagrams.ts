/** The strategy `diagrams`: runs a symbolic search within its limits, and makes the result. */
import { isLiveness } from "../../../spec/claim.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { saturatingGaps } from "../reduction/epochs/index.ts";
import { checkAll } from "../reduction/index.ts";
import { withPredicates } from "../state-space/claims.ts";
import type { Growth } from "../state-space/growth.ts";
import type { SearchCounts, Stopped } from "../state-space/limits.ts";
import { countLearning, limitReached, type Progress, untilRefused } from "../state-space/limits.ts";
import { actionOf } from "../state-space/snapshots.ts";
import { RoundSearch } from "../symbolic/rounds.ts";
import { DiagramSearch, type SetSearch } from "../symbolic/search.ts";
import { minimised } from "../trace/minimise.ts";
import type { Path } from "../trace/path.ts";
import { traceOf, traceOfActions } from "../trace/trace.ts";
import { pathToDecision } from "../trace/violating-step.ts";
import { InputError } from "../util/errors.ts";
import { representativesOf } from "./breadth-first.ts";
import { isDecided, type Job } from "./options.ts";
import { PileWatch } from "./pile-up.ts";
import type { Exploration } from "./result.ts";
import { RunsInSets } from "./runs-in-sets.ts";
import { type Decider, resultOf } from "./verdicts.ts";
import { Violations } from "./violations.ts";

/** The default limit on states, 70 million million, so that numbers of transitions stay exact. */
export const mostStatesInSets: number = 2 ** 46;

const operationsPerMillisecond = 1_000;

/** How often counting may yield if a limit has ended the search: after about half a second. */
const mostYieldsAfterLimit = 4;

/**
 * Explores with sets of states as decision diagrams: what many states have in common is stored once, and its
 * successors are computed once. Counts and verdicts of invariants are those of the strategy `breadth`. Without `rounds`,
 * so are the depth and the lengths of their traces. A claim about infinite runs can remain undecided, and its
 * counterexample need not be a shortest one. If messages pile up without end, the search stops by itself.
 *
 * @throws InputError with the code `diagrams-count` if there are too many states to count exactly
 */
export function* diagrams<V extends Vocabulary>(job: Job<V>): Generator<Progress, Exploration> {
  const { space, claims, options } = job;
  const { maxStates = mostStatesInSets, maxCells = Number.POSITIVE_INFINITY, rounds = false } = options;
  const limits = { ...options, maxStates: Math.min(maxStates, Number.MAX_SAFE_INTEGER) };
  const { saturation } = options;
  const watched = withPredicates(claims);
  const { symmetry, normalisation } =
    saturation === undefined
      ? representativesOf(job, space)
      : {
          symmetry: undefined,
          normalisation: {
            check: saturatingGaps(space, job.model, watched, { widest: saturation, needsMark: options.needsMark }),
          },
        };
  const search: SetSearch<V> = new (rounds ? RoundSearch : DiagramSearch)(space, claims);
  const runs = claims.some(isLiveness) ? new RunsInSets(job, search) : null;
  const { counts, sets } = search;
  const { decisions, fields } = sets;
  let stopped: Stopped = null;
  let isRefused = false;
  let pile: Growth | null = null;
  const piles = new PileWatch(job, sets);
  const violations = new Violations(job);
  const deciderOf = (claim: number): Decider | undefined =>
    violations.deciderOf(claim) ?? findDecider(job, search, claim);
  // A round adds its states at its end. Each node that it makes until then stands for as many different states.
  const countFound = (): number =>
    rounds ? Math.max(counts.states, sets.diagrams.greatestSize, sets.mostCores) : counts.states;
  const countWork = (): number => countLearning(space) + sets.diagrams.cache.work / operationsPerMillisecond;
  const describe = (isComplete: boolean): Progress => {
    if (isComplete) checkAll(symmetry, normalisation);
    const found = violations.note(isComplete ? decisions : [], deciderOf);
    const work = countWork();
    return { states: countFound(), transitions: 0, depth: counts.depth, frontier: counts.frontier, work, ...found };
  };
  for (const isComplete of untilRefused(search.run())) {
    isRefused = isComplete === "memory";
    if (!isRefused) yield describe(isComplete === true);
    if (isComplete === true && counts.frontier === 0) break;
    stopped = isRefused ? "memory" : limitReached(space, countFound(), limits);
    if (stopped === null && fields.values >= maxCells) stopped = "cells";
    if (stopped === null && isComplete === true && runs === null && isDecided(job, decisions)) stopped = "decided";
    if (stopped === null && violations.isEnough) stopped = "violated";
    if (stopped === null) pile = piles.findPile(countWork());
    if (pile !== null) stopped = "states";
    if (stopped !== null) break;
  }
  const states = stopped === null || isRefused ? counts.states : countFound();
  let yields = 0;
  // Counting needs new tables, too: there is no memory for them if the runtime has just refused one.
  for (const _ of isRefused ? [] : search.counting()) {
    yield describe(false);
    if (options.signal?.aborted === true) stopped = "interrupted";
    if (options.countsAll === false && (counts.cut > 0 || stopped !== null)) break;
    const isLimited = stopped !== null && stopped !== "decided" && stopped !== "violated";
    if (isLimited && ++yields >= mostYieldsAfterLimit) break;
  }
  for (const next of stopped === null && runs !== null ? untilRefused(runs.deciding()) : []) {
    if (next !== "memory") yield describe(false);
    stopped = next === "memory" ? next : limitReached(space, 0, options);
    if (stopped !== null) break;
  }
  stopped ??= runs?.findings.unfinished ?? null;
  // Orbits test the bounds of their cells.
  for (const [position, table] of symmetry === undefined ? [] : space.cells.tables.entries()) {
    for (let cell = 0; cell < table.size; cell++) symmetry!.orbits.find(position, cell);
  }
  checkAll(symmetry, normalisation);
  checkCounts({ ...counts, states });
  const depth = Math.max(counts.depth, ...decisions.map((decision) => decision.depth));
  const merged = { symmetry: symmetry !== undefined, relativeEpochs: normalisation !== undefined };
  const outcome = { stopped, strategy: "diagrams", ...merged, ...(runs && { findings: runs.findings }) } as const;
  const result = resultOf(job, { ...counts, states, depth }, deciderOf, outcome);
  const givenUp = pile && ({ growth: pile, piledUp: true } as const);
  return { ...result, cells: fields.values, ...(rounds && { rounds }), ...(saturation && { saturation }), ...givenUp };
}

/** The path that decided a claim. One that was found in rounds loses the steps that it does not need. */
function findDecider<V extends Vocabulary>(
  { space, claims, options }: Job<V>,
  search: SetSearch<V>,
  claim: number,
): Decider | undefined {
  const decision = search.sets.decisions.find((candidate) => candidate.claim === claim);
  if (decision === undefined) return undefined;
  const findPath = (): Path => pathToDecision(space, decision, () => search.pathTo(decision));
  if (options.rounds !== true) return { steps: decision.depth, trace: () => traceOf(space, findPath()) };
  const path = findPath();
  const taken = path.transitions.map((transition, i) => actionOf(space, path.states[i]!, transition));
  const { states, actions } = minimised(space, claims[claim]!, claim, { states: path.states, actions: taken });
  return { steps: actions.length, trace: () => traceOfActions(space, states, actions) };
}

/** Checks that every count is exact: the last level may have been far larger than all before it. */
function checkCounts({ states, transitions, cut }: SearchCounts): void {
  if (Math.max(states, transitions, cut) <= Number.MAX_SAFE_INTEGER) return;
  throw new InputError(
    "diagrams-count",
    "there are more states or transitions than can be counted exactly\n  Explore a smaller scenario, or fewer states.",
  );
}
