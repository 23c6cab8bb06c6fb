/** Whether bounds are wide enough, and a fault long enough: a leader must be replaced within them. */

import type { Model } from "../../../spec/model.ts";
import { copyWith } from "../../../spec/plain-state.ts";
import { exploring } from "../explore/explore.ts";
import type { ExploreOptions } from "../explore/options.ts";
import type { Exploration } from "../explore/result.ts";
import { calmScenario, hazards, type Scenario } from "../semantics/scenario.ts";
import type { Limits, Progress } from "../state-space/limits.ts";
import { InputError, ProtocolError } from "../util/errors.ts";
import { areAlike, type Facts } from "./facts.ts";
import { countWalkSteps, leaderStaysAfterFaults } from "./failover.ts";
import { fitBounds } from "./fit-bounds.ts";
import type { OpenFault } from "./open-fault.ts";
import { withOnly } from "./search.ts";

/** A protocol, the options of its searches, and what is known about it. */
interface Subject {
  readonly model: Model;
  readonly options: Pick<ExploreOptions, "parameters" | "signal" | "memory">;
  readonly facts: Facts;
  /** How often the walks without bounds may call the reducer in each scenario; no limit by default. */
  readonly mostCalls?: number;
}

/** The usual limit of the search that follows if walks see no leader replaced. */
export const statesForAFailover = 400_000;

/** It may have one state of a single process for this many global ones, since those take most of the time. */
const statesPerCell = 8;

/** The number of aimed walks in each scenario. */
const walks = 30;

/**
 * Looks for a run in which a leader is replaced after the faults, without any bounds. Yields progress.
 *
 * @remarks
 * Some faults never cost a leader its place, such as one duplicated message. The bounds must still have room for a
 * second leader. So a crash is tried next, and then a slow network.
 *
 * Walks that are cut short by `mostCalls` do not show that the given faults replace no leader. So no other scenario
 * takes the place of these faults then.
 *
 * @returns the walks that have found the run, or were cut short, with their scenario; `null` if none has
 */
export function* findReplacement(subject: Subject, given: Scenario): Generator<Progress, Exploration | null> {
  const { nodes, start, requests } = given;
  const calm = { ...calmScenario, nodes, start, requests };
  const crash: Scenario = { ...calm, crashes: 1 };
  const harsher: readonly Scenario[] = [crash, { ...calm, timing: "asynchronous" }];
  for (const scenario of hazards(given).length === 0 ? harsher : [{ ...given, bounds: {} }, ...harsher]) {
    const found = yield* search(subject, scenario, walkIn(scenario), subject.mostCalls);
    if (found !== null && (hasRun(found) || scenario !== crash)) return found;
  }
  return null;
}

/** Whether a leader is also replaced within the bounds of a scenario. Yields progress. */
export function* isReplacedWithin(
  subject: Subject,
  given: Scenario,
  maxStates: number = statesForAFailover,
): Generator<Progress, boolean> {
  const { bounds } = given;
  const known = yield* findReplacement(subject, given);
  if (known === null) return false;
  if (hasRun(known) && hasRoomFor(subject.model, known, bounds)) return true;
  const scenario = { ...known.scenario, requests: given.requests, bounds };
  if ((yield* search(subject, scenario, { ...walkIn(scenario), traces: false })) !== null) return true;
  // Without time, heartbeats pile up in a queue, and each state would be slower than the one before.
  const { nodes, timing, network } = scenario;
  const pilesUp = timing === "asynchronous" && (network === "fifo" || network === "unordered");
  const narrow = pilesUp ? { ...scenario, bounds: { inflight: 2 * nodes * nodes, ...bounds } } : scenario;
  return (yield* search(subject, narrow, { maxStates, maxCells: maxStates / statesPerCell, traces: false })) !== null;
}

/** Whether the run of {@link findReplacement} stays within bounds. */
export function hasRoomFor(model: Model, known: Exploration, bounds: Scenario["bounds"]): boolean {
  const needed = fitBounds(model, { ...known.scenario, bounds }, known.verdicts[0]!.trace!).bounds;
  return Object.entries(bounds).every(([name, most]) => needed[name] === most);
}

/** Whether walks within the bounds of a scenario see a leader replaced. If they do, that is the quickest test. Yields progress. */
export function* isSoonReplaced(subject: Subject, given: Scenario): Generator<Progress, boolean> {
  const scenario = hazards(given).length === 0 ? { ...given, crashes: 1 } : given;
  return (yield* search(subject, scenario, { ...walkIn(scenario), traces: false })) !== null;
}

/** Whether walks without bounds see a leader replaced after the faults of a scenario. Yields progress. */
export function* isReplacedInWalks(subject: Subject, given: Scenario): Generator<Progress, boolean> {
  const scenario = { ...given, bounds: {} };
  // A walk needs as much room for late or extra ticks as for a pause.
  const missedTicks = Math.max(given.missedTicks, given.extraTicks, given.lateTicks ?? 0);
  return (yield* search(subject, scenario, { ...walkIn({ ...scenario, missedTicks }), traces: false })) !== null;
}

/**
 * The scenario that gets the main search: its fault lasts until walks see it replace a leader. Yields progress.
 *
 * @returns `null` if even the longest fault replaces none
 */
export function* lengthenFault(
  subject: Subject,
  given: Scenario,
  fault?: OpenFault,
): Generator<Progress, Scenario | null> {
  if (fault?.mayBeCounted !== true) return given;
  const { budget, longer } = fault;
  // A leader that another fault has replaced says nothing about this one.
  const { nodes, start, requests, network, links } = given;
  const alone = { ...calmScenario, nodes, start, requests, network, links };
  // A step that throws counts, too: a broken takeover does.
  function* isEnough(ticks: number): Generator<Progress, boolean> {
    const long = { ...alone, [budget]: ticks };
    if (yield* isReplacedInWalks(subject, long)) return true;
    return subject.facts.failovers.some(({ scenario, hasThrown }) => hasThrown && areAlike(scenario, long));
  }
  let ticks = given[budget]!;
  for (const most of [ticks, ...longer]) {
    if (yield* isEnough(most)) {
      while (ticks < most && !(yield* isEnough(ticks))) ticks = Math.min(most, Math.ceil(1.5 * ticks));
      return { ...given, [budget]: ticks };
    }
    ticks = Math.max(ticks, most);
  }
  return null;
}

function walkIn(scenario: Scenario): ExploreOptions {
  return { strategy: "walk", aimed: true, walks, steps: Math.max(200, countWalkSteps(scenario)) };
}

function hasRun({ verdicts }: Exploration): boolean {
  return verdicts[0]!.verdict === "violated";
}

/** The model, and a signal that is also set after so many calls of its reducer. */
function limitCalls(model: Model, most: number, outer: Limits["signal"]): { model: Model } & Pick<Limits, "signal"> {
  const { protocol } = model;
  let calls = 0;
  const step: typeof protocol.step = (...given) => {
    calls++;
    return protocol.step(...given);
  };
  const signal = {
    get aborted(): boolean {
      // Each call is made twice, to test that it is pure.
      return calls > 2 * most || outer?.aborted === true;
    },
  };
  return { model: copyWith(model, { protocol: copyWith(protocol, { step }) }), signal };
}

/**
 * The search that has seen a leader replaced or was cut short by `mostCalls`, or `null`. A run with fewer requests
 * counts, too.
 */
function* search(
  { model, options, facts }: Subject,
  scenario: Scenario,
  how: ExploreOptions,
  mostCalls?: number,
): Generator<Progress, Exploration | null> {
  const { failovers } = facts;
  const way = JSON.stringify(how);
  const known = failovers.find((fact) => {
    const requests = Math.max(fact.scenario.requests, fact.found === null ? 0 : scenario.requests);
    return fact.way === way && areAlike({ ...fact.scenario, requests }, scenario);
  });
  if (known !== undefined) return known.found;
  const { parameters, signal, memory } = options;
  const limits = { parameters, ...(signal && { signal }), ...(memory && { memory }) };
  const whole = withOnly(model, [leaderStaysAfterFaults(scenario)]);
  const { model: asked, ...ofCalls } =
    mostCalls === undefined ? { model: whole } : limitCalls(whole, mostCalls, signal);
  let found: Exploration | null = null;
  let hasThrown = false;
  try {
    const all = { ...limits, ...ofCalls, ...how, endAtViolation: true, findsGrowth: false };
    const result = yield* exploring(asked, scenario, all);
    // Such walks are no fact: longer ones may find a run.
    if (mostCalls !== undefined && result.stopped === "interrupted" && signal?.aborted !== true) return result;
    if (hasRun(result)) found = result;
  } catch (error) {
    // Nobody has asked about these faults, so a step may throw under them.
    if (!(error instanceof InputError)) throw error;
    hasThrown = error instanceof ProtocolError;
  }
  if (signal?.aborted !== true) failovers.push({ scenario, way, found, hasThrown });
  return found;
}
