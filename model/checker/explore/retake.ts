/** `retake`: takes the steps of a schedule again, on the same model or a changed one. */

import type { Claim } from "../../../spec/claim.ts";
import type { Fairness } from "../../../spec/fairness.ts";
import type { Model } from "../../../spec/model.ts";
import { fillFromModel } from "../../../spec/parameters.ts";
import type { ProcessId, Vocabulary } from "../../../spec/vocabulary.ts";
import { refutationOf } from "../liveness/check-lasso.ts";
import { testGaps } from "../reduction/epochs/index.ts";
import { Saturation } from "../reduction/epochs/saturation.ts";
import { completeFairness, fitFairness } from "../semantics/check-fairness.ts";
import { readOptions } from "../semantics/known-keys.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Snapshot, Trace } from "../semantics/trace-types.ts";
import { questionsOf, selectedClaims, withPredicates } from "../state-space/claims.ts";
import { openStateSpace } from "../state-space/open.ts";
import { snapshotOf, type TakenAction } from "../state-space/snapshots.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import type { ActionPath } from "../trace/minimise.ts";
import { successorsBy } from "../trace/minimise.ts";
import type { Schedule, ScheduledStep } from "../trace/schedule.ts";
import { whyImpossible } from "../trace/schedule.ts";
import { traceOfActions } from "../trace/trace.ts";
import { canonical } from "../util/canonical-json.ts";
import { InputError, shown } from "../util/errors.ts";
import { checkSaturation } from "./options.ts";

/** The options of {@link retake}. */
export interface RetakeOptions {
  /** The names of the claims to evaluate; all claims of the model by default. Their witnesses are included. */
  readonly claims?: readonly string[];
  /** The parameters of the configurations; those of the model by default. */
  readonly parameters?: unknown;
  /** The liveness claim that the schedule is expected to violate, and the part of it that repeats. */
  readonly endless?: {
    /** The name of the claim. */
    readonly claim: string;
    /** The number of steps before the part that repeats; absent for `recoverable`. */
    readonly repeatsFrom?: number;
    /** Whether epochs are higher after each repetition; `false` by default. */
    readonly epochsRise?: boolean;
    /** The field `saturation` of the trace, if it has one. */
    readonly saturation?: number;
    /** The fairness to assume instead of that of the claim. */
    readonly fairness?: Partial<Fairness>;
  };
}

/** The result of {@link retake}. */
export interface Retaken {
  /** The steps that could be taken, with the states that they lead to now. */
  readonly trace: Trace;
  /** The claims that were violated, or for a `sometimes` seen, in order; each with the number of steps before that. */
  readonly decided: readonly { readonly claim: string; readonly step: number }[];
  /** The first step that could not be taken, counted from 1, and why; 0 is the initial state. `null` if all steps were taken. */
  readonly refused: { readonly step: number; readonly why: string } | null;
  /** Why the run does not violate the claim of `endless`, or `null` if it does. Only present with that option, and if all steps were taken. */
  readonly doubt?: string | null;
}

/**
 * Takes the steps of a schedule again, one by one, with the reducers of the protocol.
 *
 * @remarks
 * It stops at the first step that the semantics do not allow in the state that was
 * reached. So a counterexample can be tried on a changed protocol: either it is no
 * longer possible, or the result shows where it leads now. If a step can have several
 * outcomes that match the schedule, all of them are followed.
 *
 * @throws InputError if the model, the scenario or an option is invalid
 * @throws ProtocolError if the protocol breaks its contract
 */
export function retake<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  schedule: Schedule,
  options: RetakeOptions = {},
): Retaken {
  const claimsOf = (complete: Model<V>): readonly Claim<V>[] => selectedClaims(complete, options.claims);
  const watched = (complete: Model<V>): readonly Claim<V>[] => withPredicates(claimsOf(complete));
  const { model: complete, space } = openStateSpace("retake", model, scenario, watched, options.parameters);
  readOptions(options, ["claims", "parameters", "endless"], "retake", complete);
  checkSaturation(options.endless?.saturation);
  const claims = claimsOf(complete);
  const retaking = new Retaking(space, claims);
  const refused = retaking.begin(schedule, complete) ?? retaking.follow(schedule.steps);
  const { endless } = options;
  if (endless?.saturation !== undefined && space.epochs?.period === 1)
    testGaps(space, complete, endless.saturation).run();
  return {
    trace: retaking.trace(),
    decided: [...retaking.decided].map(([claim, step]) => ({ claim: claims[claim]!.name, step })),
    refused,
    ...(endless === undefined || refused !== null ? {} : { doubt: doubtOf(space, claims, endless, retaking.path()) }),
  };
}

/** The predicates of a liveness claim in the initial state, and after each step; `null` if a step is not possible. */
export function retakeWithPredicates(
  model: Model,
  scenario: Scenario,
  schedule: Schedule,
  claim: string,
): readonly { readonly isGood: boolean; readonly calls: boolean }[] | null {
  const claims = withPredicates(model.claims.filter(({ name }) => name === claim));
  const { space } = openStateSpace("retake", model, scenario, () => claims, schedule.parameters);
  const retaking = new Retaking(space, claims);
  if ((retaking.begin(schedule, model) ?? retaking.follow(schedule.steps)) !== null) return null;
  const isTrue = (predicate: number, state: Int32Array): boolean =>
    predicate < claims.length && space.evaluator.decidedByState(1 << predicate, state, state[space.size]!) !== 0;
  return retaking.path().states.map((state) => ({ isGood: isTrue(0, state), calls: isTrue(1, state) }));
}

/** Why a run does not violate a liveness claim, or `null` if it does. */
function doubtOf<V extends Vocabulary>(
  space: StateSpace<V>,
  claims: readonly Claim<V>[],
  { claim: name, repeatsFrom, epochsRise = false, saturation, fairness = {} }: NonNullable<RetakeOptions["endless"]>,
  path: ActionPath,
): string | null {
  const question = questionsOf(claims).find(({ claim }) => claim.name === name);
  if (question === undefined) {
    throw new InputError(
      "claim-unknown",
      `retake: there is no liveness claim ${shown(name)}\n  Name one of the claims that are evaluated.`,
    );
  }
  const own = completeFairness(question.claim.fairness, `the fairness of the claim ${shown(name)}`);
  const premises = fitFairness(completeFairness(fairness, "fairness", own), space.scenario);
  if (saturation !== undefined && space.epochs?.period !== 1) return "the model has no epochs whose gaps can be merged";
  return refutationOf(space, question, premises, {
    ...path,
    ...(saturation !== undefined && { gaps: new Saturation(space, space.epochs!, saturation) }),
    epochsRise,
    ...(repeatsFrom === undefined ? {} : { repeatsFrom }),
  });
}

/** A state that the schedule may have reached, and the step before. */
interface Reached {
  readonly state: Int32Array;
  readonly change: number;
  /** For an initial state: the claims that its start steps violate, as bits. */
  readonly violated?: number;
  readonly from: { readonly before: Reached; readonly taken: TakenAction } | null;
}

/** Takes the steps of one schedule, and keeps all states that it may have reached. */
class Retaking<V extends Vocabulary> {
  /** By claim, the number of steps before it was decided, in the order of decisions. */
  readonly decided: Map<number, number> = new Map();
  readonly #space: StateSpace<V>;
  #reached: readonly Reached[] = [];

  /** The claims about states, and those about steps, as bits. */
  readonly #aboutStates: number;
  readonly #aboutSteps: number;

  constructor(space: StateSpace<V>, claims: readonly Claim<V>[]) {
    this.#space = space;
    const bitsOf = (...kinds: readonly Claim["kind"][]): number =>
      claims.reduce((bits, { kind }, i) => (kinds.includes(kind) ? bits | (1 << i) : bits), 0);
    this.#aboutStates = bitsOf("always", "never", "sometimes");
    this.#aboutSteps = bitsOf("everyStep", "monotone");
  }

  /** Starts in the initial states that match the schedule; if there are none, in the first initial state. */
  begin({ processes, parameters, timers, states }: Schedule, model: Model<V>): Retaken["refused"] {
    const space = this.#space;
    const all: Reached[] = [];
    for (const _ of space.initial((vector, environment, violated) => {
      all.push({ state: Int32Array.of(...vector, environment), change: 0, violated, from: null });
    }));
    const order = canonical(processes);
    const wanted = canonical(fillFromModel(model, parameters ?? null));
    const fitting = all.filter(({ state }) => {
      const { configuration } = space.environments.faultState(state[space.size]!);
      const { parameters: own, processes: ids } = space.protocol.configurations[configuration]!;
      return canonical(own ?? null) === wanted && canonical(ids) === order;
    });
    const begun = fitting.filter(({ state }) => {
      const snapshot = snapshotOf(space, state);
      return hasTimers(snapshot, timers ?? {}) && hasStates(snapshot, states);
    });
    this.#reached = distinct(begun.length > 0 ? begun : all.slice(0, 1));
    this.#evaluate(0);
    if (begun.length > 0) return null;
    const why =
      fitting.length > 0
        ? "no initial state has these timers and local states"
        : "no configuration has these processes and parameters";
    return { step: 0, why };
  }

  /** Takes the steps in order, until one is not possible. */
  follow(steps: readonly ScheduledStep[]): Retaken["refused"] {
    for (const [index, step] of steps.entries()) {
      const next: Reached[] = [];
      let isBeyond = false;
      let isOtherwise = false;
      for (const before of this.#reached) {
        const found = successorsBy(this.#space, before.state, step.action);
        isBeyond ||= found.isBeyond;
        isOtherwise ||= found.successors.length > 0;
        for (const { state, change, taken } of found.successors) {
          if (this.#hasTimers(state, step)) next.push({ state, change, from: { before, taken } });
        }
      }
      if (next.length === 0) {
        const { state } = this.#reached[0]!;
        const why = isOtherwise
          ? "its timers cannot be set to these durations"
          : isBeyond
            ? "it leads beyond a bound of the scenario"
            : whyImpossible(step.action, snapshotOf(this.#space, state), this.#space.scenario);
        return { step: index + 1, why };
      }
      this.#reached = distinct(next);
      this.#evaluate(index + 1);
    }
    return null;
  }

  /** The trace to the first of the states that were reached. */
  trace(): Trace {
    const { states, actions } = this.path();
    return traceOfActions(this.#space, states, actions);
  }

  /** The path to the first of the states that were reached. */
  path(): ActionPath {
    const states: Int32Array[] = [];
    const actions: TakenAction[] = [];
    for (let last: Reached | undefined = this.#reached[0]; last !== undefined; last = last.from?.before) {
      states.unshift(last.state);
      if (last.from !== null) actions.unshift(last.from.taken);
    }
    return { states, actions };
  }

  #hasTimers(state: Int32Array, { action, timers = {} }: ScheduledStep): boolean {
    if (!("process" in action) || Object.keys(timers).length === 0) return true;
    return hasTimers(snapshotOf(this.#space, state), { [action.process]: timers });
  }

  #evaluate(step: number): void {
    const { evaluator, size } = this.#space;
    for (const { state, change, from, violated = 0 } of this.#reached) {
      const environment = state[size]!;
      let found = violated | evaluator.decidedByState(this.#aboutStates, state, environment);
      if (change !== 0 && from !== null) {
        found |= evaluator.violatedByStep(this.#aboutSteps, change, from.before.state, state, environment);
      }
      for (let left = found; left !== 0; left &= left - 1) {
        const claim = 31 - Math.clz32(left & -left);
        if (!this.decided.has(claim)) this.decided.set(claim, step);
      }
    }
  }
}

function hasTimers(
  { processes }: Snapshot,
  wanted: Readonly<Record<ProcessId, Readonly<Record<string, number>>>>,
): boolean {
  return Object.entries(wanted).every(([id, ticks]) => {
    const timers = processes.find(({ process }) => String(process) === id)?.timers;
    return Object.entries(ticks).every(([timer, left]) => timers?.[timer] === left);
  });
}

function hasStates({ processes }: Snapshot, wanted: Schedule["states"]): boolean {
  if (wanted === undefined) return true;
  return processes.every(
    ({ process, state }) => wanted[process] !== undefined && canonical(state) === canonical(wanted[process]),
  );
}

/** Keeps each state once. Otherwise their number could grow exponentially with the steps. */
function distinct(reached: readonly Reached[]): readonly Reached[] {
  const known = new Map<string, Reached>();
  for (const state of reached) {
    const key = `${state.state.join()}/${state.change}/${state.violated}`;
    if (!known.has(key)) known.set(key, state);
  }
  return [...known.values()];
}
