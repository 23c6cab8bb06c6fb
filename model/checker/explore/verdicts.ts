/** Makes the result of an exploration from counts and decisions, whatever the strategy. */

import { type Claim, isLiveness } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { identifyClaim } from "../../../spec/titles.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { type LivenessFinding, type LivenessFindings, noFindings } from "../liveness/decide.ts";
import type { Graph } from "../liveness/state-graph.ts";
import { findField, measuresOf } from "../semantics/measures.ts";
import type { Trace } from "../semantics/trace-types.ts";
import type { VerdictName } from "../state-space/claims.ts";
import { growthIn } from "../state-space/growth.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { retaken, traceOf } from "../trace/trace.ts";
import { shown } from "../util/errors.ts";
import { failedParts } from "./failed-parts.ts";
import { withholdForgotten } from "./forgotten.ts";
import { describeIgnoredDisk } from "./ignored-disk.ts";
import type { Job } from "./options.ts";
import type { Exploration, Profile, Verdict } from "./result.ts";
import { isClaimedIn, markUntested } from "./tested.ts";

/** How many reducer calls are repeated at the end, to detect a protocol that keeps hidden state or reads a clock. */
const mostRepeatedCalls = 5_000;

/** The counts of a strategy: see the fields of the same names in {@link Exploration}. */
export type Counted = Pick<Exploration, "states" | "initial" | "transitions" | "cut" | "terminal" | "depth">;

/** The counts of a graph. Its states are numbered breadth first, so that the last one has the greatest depth. */
export function countsOf<V extends Vocabulary>(graph: Graph<V>): Counted {
  const { size, initial, expanded, offsets, targets, cut } = graph;
  let terminal = 0;
  for (let state = 0; state < expanded; state++) if (offsets[state] === offsets[state + 1]) terminal++;
  const depth = graph.depthOf(size - 1);
  return { states: size, initial, transitions: targets.length - cut, cut, terminal, depth };
}

/** The path that decided a claim. */
export interface Decider {
  readonly steps: number;
  /** Undefined if the exploration was interrupted before the trace was found. */
  trace(): Trace | undefined;
}

/** The other parts of a result. */
export interface Outcome extends Pick<Exploration, "stopped" | "strategy" | "walks"> {
  /** The results for liveness claims; none by default. */
  readonly findings?: LivenessFindings;
  /** Whether states represented their orbits under symmetry; `false` by default. */
  readonly symmetry?: boolean;
  /** Whether states represented all that differ by a shift of epochs; `false` by default. */
  readonly relativeEpochs?: boolean;
  /** Whether states represented those from which silent steps lead to them; `false` by default. */
  readonly reduction?: boolean;
  /** The number of threads; 1 by default. */
  readonly workers?: number;
  readonly profile?: Profile | undefined;
}

/**
 * Makes the result of an exploration.
 *
 * @throws ProtocolError if a repeated call of a reducer gives another result than before
 */
export function resultOf<V extends Vocabulary>(
  job: Job<V>,
  counted: Counted,
  deciderOf: (claim: number) => Decider | undefined,
  {
    findings = noFindings,
    stopped,
    strategy,
    symmetry = false,
    relativeEpochs = false,
    reduction = false,
    workers = 1,
    walks,
    profile,
  }: Outcome,
): Exploration {
  const { model, space, claims, parameters, configurations } = job;
  const { examples = false, traces = true, findsGrowth = true } = job.options;
  space.protocol.askAgain(mostRepeatedCalls);
  const { states, initial, transitions, cut, terminal, depth } = counted;
  const hasEpochs = (): boolean => space.observations.hasEpochs;
  const explored = { scenario: space.scenario, configurations, hasEpochs };
  const verdictOf = (claim: Claim<V>, index: number): Verdict => {
    const found = findings.of.get(index);
    const decider = isLiveness(claim) ? deciderIn(found, space, model) : deciderOf(index);
    const needsTrace = traces && (claim.kind !== "sometimes" || examples);
    const trace = needsTrace ? decider?.trace() : undefined;
    const witnessOf = claims.filter(({ witness }) => witness?.name === claim.name).map(({ name }) => name);
    const verdict: Verdict = {
      ...identifyClaim(claim),
      kind: claim.kind,
      verdict: isLiveness(claim)
        ? (found?.verdict ?? "undecided")
        : verdictName(claim, decider !== undefined, { stopped: stopped !== null, cut: cut > 0 }),
      claimed: isClaimedIn(claim, explored, model),
      under: claim.under,
      ...(witnessOf.length > 0 ? { witnessOf } : {}),
      ...(decider === undefined ? {} : { steps: decider.steps }),
      ...(trace === undefined ? {} : { trace }),
      ...(trace === undefined ? {} : failedParts(model, space.scenario, claim, trace)),
      ...(found === undefined ? {} : { liveness: found.about }),
    };
    return relativeEpochs ? withholdForgotten(job, claim, verdict, () => trace ?? decider?.trace()) : verdict;
  };
  const isEndless = stopped !== null && !["decided", "violated", "walks"].includes(stopped);
  const growth = isEndless && findsGrowth ? growthIn({ space, model, configurations }) : null;
  const unknown = [...space.observations.keysOfLeaderships].filter((key) => key !== "leader" && key !== "epoch");
  const unused = unknown.map((key) => `The key ${shown(key)} of a leadership is unknown: it has leader and epoch.`);
  unused.push(...describeUselessBounds(job), ...describeIgnoredDisk(job));
  const result: Exploration = {
    algorithm: space.name,
    scenario: space.scenario,
    parameters,
    strategy,
    symmetry,
    relativeEpochs,
    reduction,
    workers,
    states,
    initial,
    transitions,
    generated: transitions + initial,
    depth,
    levels: depth + 1,
    cut,
    terminal,
    cells: space.cells.size,
    localStates: space.protocol.locals.size,
    messages: relativeEpochs ? space.protocol.sent : space.protocol.envelopes.size,
    reducerCalls: space.protocol.steps,
    exhaustive: stopped === null && cut === 0,
    stopped,
    ...(walks === undefined ? {} : { walks }),
    ...(growth === null ? {} : { growth }),
    // After the counts: making a trace calls the reducer, too.
    verdicts: markUntested(claims.map(verdictOf), claims, explored),
    ...(profile === undefined ? {} : { profile }),
    ...(unused.length > 0 && { unused }),
  };
  // Only traces speak of leaders. Of several workers each knows only what it saw itself.
  const hasTraces = result.verdicts.some(({ trace }) => trace !== undefined);
  const isLeaderless = hasTraces && workers === 1 && !space.protocol.knowsLeaders(mostRepeatedCalls);
  return isLeaderless ? { ...result, leaderless: true } : result;
}

/** A sentence for each bound on a field that no state has had, or that every state exceeds. */
function describeUselessBounds<V extends Vocabulary>({ model, space }: Job<V>): readonly string[] {
  const { locals } = space.protocol;
  return Object.entries(space.scenario.bounds).flatMap(([name, most]) => {
    const field = findField(model, name);
    if (field === undefined) return [];
    let least = Number.POSITIVE_INFINITY;
    for (let local = 0; local < locals.size && least > most; local++)
      least = Math.min(least, measuresOf(locals.value(local)).get(field) ?? least);
    if (least <= most) return [];
    return Number.isFinite(least)
      ? [`The bound ${shown(name)} is too low: the least value of that field is ${least}. Raise the bound.`]
      : [`The bound ${shown(name)} limits nothing: no state that was explored has a number there.`];
  });
}

/** The infinite run that violates a liveness claim. */
function deciderIn<V extends Vocabulary>(
  found: LivenessFinding | undefined,
  space: StateSpace<V>,
  model: Model<V>,
): Decider | undefined {
  if (found?.counterexample === undefined) return undefined;
  const { path, repeatsFrom, epochsRise = 0, saturation } = found.counterexample;
  const repeats = repeatsFrom === undefined ? {} : { repeatsFrom, ...(epochsRise === 0 ? {} : { epochsRise }) };
  const trace = (): Trace => retaken(model, { ...traceOf(space, path), ...repeats, ...(saturation && { saturation }) });
  return { steps: path.transitions.length, trace };
}

function verdictName<V extends Vocabulary>(
  claim: Claim<V>,
  isDecided: boolean,
  end: { readonly stopped: boolean; readonly cut: boolean },
): VerdictName {
  const isSometimes = claim.kind === "sometimes";
  if (isDecided) return isSometimes ? "holds" : "violated";
  if (end.stopped) return "undecided";
  if (end.cut) return isSometimes ? "undecided" : "holds within bounds";
  return isSometimes ? "violated" : "holds";
}
