/**
 * Looks for a run that ends with no leader, no timer and no message. A timer that is not set again ends runs early, and
 * claims then hold only because the later states are missing.
 */
import { livenessKinds } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { CheckedWalk } from "../explicit/random-walk.ts";
import { isException } from "../explore/exception.ts";
import type { Exploration } from "../explore/result.ts";
import type { Trace } from "../semantics/trace-types.ts";
import type { TransitionId } from "../semantics/transition-kinds.ts";
import type { Limits } from "../state-space/limits.ts";
import { openStateSpace } from "../state-space/open.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { SuccessorEnumerator } from "../state-space/successors.ts";
import { traceOf, traceOfActions } from "../trace/trace.ts";
import { NumberedStates } from "../util/numbered-states.ts";
import { choosingBy } from "../util/random.ts";
import { isRefutable } from "./decision.ts";

type Space = StateSpace<Vocabulary>;

const mostWalks = 10;
const mostStepsOfAWalk = 300;
const mostStates = 200_000;

const leastStates = 500;

/** Many protocols come to rest once they have a leader. Their check may take twice as long only if it is this small. */
const statesOfASmallCheck = 20_000;
const shareOfStates = 1 / 50;

/** A run to a dead end in the scenario of a search. This costs nothing unless the search has met a terminal state. */
export function findDeadEnd(model: Model, search: Exploration, signal: Limits["signal"]): Trace | undefined {
  const { terminal, verdicts, scenario, parameters } = search;
  // The `leadership` of a lock or a queue takes no argument.
  if (terminal === 0 || model.protocol.leadership.length === 0) return undefined;
  const violated = verdicts.filter(({ kind, verdict }) => kind !== "sometimes" && verdict === "violated");
  const isShown = violated.some(({ kind }) => livenessKinds.some((one) => one === kind));
  if (isShown || (violated.length > 0 && !verdicts.some(isRefutable))) return undefined;
  try {
    return searchDeadEnd(openStateSpace("decide", model, scenario, () => [], parameters).space, search, signal);
  } catch (error) {
    // The search may have left out that step, or all requests. A note must not replace its verdicts.
    if (isException(error)) return undefined;
    throw error;
  }
}

/** A few walks show how runs usually end. That decides how far the search for a shortest run goes. */
function searchDeadEnd(space: Space, search: Exploration, signal: Limits["signal"]): Trace | undefined {
  const depth = search.scenario.bounds["depth"] ?? Number.POSITIVE_INFINITY;
  const steps = Math.min(mostStepsOfAWalk, depth, search.rounds ? mostStepsOfAWalk : 2 * search.depth);
  const isCountExact = search.stopped === null && !search.symmetry && !search.relativeEpochs;
  const choose = choosingBy(1);
  const otherEnds = new Set<string>();
  const share = Math.max(Math.min(search.states, statesOfASmallCheck), search.states * shareOfStates);
  const few = Math.min(mostStates, Math.max(leastStates, share));
  for (let walks = 0; walks < mostWalks; walks++) {
    const walk = new CheckedWalk(space, choose);
    while (!isDeadEnd(space, walk.state) && walk.actions.length < steps && walk.step() !== null);
    if (isDeadEnd(space, walk.state))
      return findShortest(space, few, depth, signal) ?? traceOfActions(space, walk.states, walk.actions);
    if (walk.isQuiet) otherEnds.add(walk.state.join());
    if (isCountExact && otherEnds.size === search.terminal) return undefined;
  }
  // The answers of a program are the slow part, and they are known by now.
  const isBrief = otherEnds.size > 0 && space.protocol.foreign === undefined;
  return findShortest(space, isBrief ? few : Math.min(mostStates, Math.max(leastStates, search.states)), depth, signal);
}

/** The step by which a state was first reached. */
interface Arrival {
  readonly parent: number;
  readonly transition: TransitionId;
  readonly depth: number;
}

function findShortest(space: Space, most: number, mostSteps: number, signal: Limits["signal"]): Trace | undefined {
  const seen = new NumberedStates(space.size + 1);
  const arrivals: (Arrival | null)[] = [];
  const added = new Int32Array(space.size + 1);
  const add = (cells: Int32Array, environment: number, arrival: Arrival | null): void => {
    added.set(cells);
    added[space.size] = environment;
    if (seen.numberOf(added) === arrivals.length) arrivals.push(arrival);
  };
  for (const _ of space.initial((cells, environment) => space.isBeyond(cells) || add(cells, environment, null)))
    if (seen.size > most) break;
  let parent = 0;
  let depth = 0;
  const successors = new SuccessorEnumerator(space, {
    take: (cells, environment, _, transition) => add(cells, environment, { parent, transition, depth }),
    beyond: () => {},
  });
  for (; parent < seen.size; parent++) {
    if (parent % 1024 === 1023 && signal?.aborted === true) break;
    const state = seen.at(parent);
    if (isDeadEnd(space, state)) {
      const way: Arrival[] = [];
      for (let arrival = arrivals[parent]; arrival; arrival = arrivals[arrival.parent]) way.unshift(arrival);
      const states = [...way.map((arrival) => seen.at(arrival.parent)), state];
      return traceOf(space, { states, transitions: way.map(({ transition }) => transition) });
    }
    depth = (arrivals[parent]?.depth ?? 0) + 1;
    if (seen.size <= most && depth <= mostSteps)
      space.expand(state.subarray(0, space.size), state[space.size]!, successors);
  }
  return undefined;
}

/** Whether some process runs, none leads, and only a further fault could make one act. */
function isDeadEnd({ size, cells, protocol }: Space, state: Int32Array): boolean {
  for (let i = 0; i < size; i++) {
    if (cells.tables[i]!.inFlight[state[i]!]! > 0 || cells.core(i, state[i]!).timers.length > 0) return false;
  }
  const cores = Array.from({ length: size }, (_, i) => cells.core(i, state[i]!));
  if (!cores.some(({ status }) => status === "up")) return false;
  return cores.every(({ status, configuration, local }, i) => {
    if (status !== "up") return status === "gone";
    if (protocol.leadershipOf(configuration, i, local).leader === protocol.process(configuration, i)) return false;
    // An election may wait for a request on purpose.
    return protocol.requests(configuration, i).every((request) => {
      const after = protocol.step(configuration, i, local, { type: "request", request });
      return (
        after.effects.length === 0 &&
        protocol.leadershipOf(configuration, i, after.local).leader !== protocol.process(configuration, i)
      );
    });
  });
}
