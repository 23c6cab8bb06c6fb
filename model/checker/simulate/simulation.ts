/** Interactive simulation: all successors of a state, one of which is chosen, and explorations that begin at any state. */
import type { Claim } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { copyWith } from "../../../spec/plain-state.ts";
import { toJson } from "../../../spec/values.ts";
import type { Configuration, ProcessId, Vocabulary } from "../../../spec/vocabulary.ts";
import { breadthFirst } from "../explore/breadth-first.ts";
import type { ExploreOptions } from "../explore/options.ts";
import type { Exploration } from "../explore/result.ts";
import { unmetNeedOf } from "../explore/tested.ts";
import { checkModel, configurationsOf } from "../semantics/check-model.ts";
import { checkScenario } from "../semantics/check-scenario.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Snapshot, Trace } from "../semantics/trace-types.ts";
import { isAboutSteps, selectedClaims, withPredicates } from "../state-space/claims.ts";
import type { Progress } from "../state-space/limits.ts";
import { actionOf, snapshotOf, type TakenAction } from "../state-space/snapshots.ts";
import { StateSpace, withRoot } from "../state-space/state-space.ts";
import { SuccessorEnumerator } from "../state-space/successors.ts";
import { traceOfActions } from "../trace/trace.ts";
import { canonical } from "../util/canonical-json.ts";
import { InputError } from "../util/errors.ts";
import { bitsOf } from "../util/int-arrays.ts";
import { type GivenProcess, numberState } from "./given-state.ts";

/** A state that was reached, and how. */
export interface Place {
  readonly state: Int32Array;
  /** The number of the change of the process's observation in the last step, or 0. */
  readonly change: number;
  /** For an initial state: the claims that its start steps violate, as bits. */
  readonly violated?: number;
  /** The place before, and the step from there; `null` in an initial state. */
  readonly from: { readonly place: Place; readonly taken: TakenAction } | null;
}

/** The options of a {@link Simulation}. */
export interface SimulationOptions {
  /** The names of the claims to evaluate; all claims of the model by default. Their witnesses are included. */
  readonly claims?: readonly string[];
  /** The parameters of the configurations; those of the model by default. */
  readonly parameters?: unknown;
  /** The only initial state; those of the model by default. */
  readonly start?: readonly GivenProcess[];
}

/**
 * A state space in which somebody else chooses each step.
 *
 * @remarks
 * Bounds of the scenario do not limit the steps that can be chosen, only {@link Simulation.exploringFrom}.
 */
export class Simulation<V extends Vocabulary = Vocabulary> {
  /** The claims that are evaluated. */
  readonly claims: readonly Claim<V>[];
  readonly #model: Model<V>;
  readonly #space: StateSpace<V>;
  readonly #parameters: unknown;
  readonly #configurations: readonly Configuration<V>[];
  readonly #given: SimulationOptions["start"];
  readonly #start: Int32Array | null;
  readonly #aboutStates: number;
  readonly #aboutSteps: number;

  /**
   * @throws InputError if the model, the scenario or an option is invalid
   */
  constructor(model: Model<V>, scenario: Scenario, options: SimulationOptions = {}) {
    const complete = checkModel<V>(model, "simulate");
    checkScenario(complete, scenario);
    this.#parameters = options.parameters ?? complete.parameters ?? null;
    this.#configurations = configurationsOf(complete, scenario.nodes, this.#parameters);
    this.claims = selectedClaims(complete, options.claims);
    this.#model = complete;
    this.#space = new StateSpace(complete, this.#configurations, scenario, withPredicates(this.claims));
    this.#given = options.start;
    this.#start = options.start === undefined ? null : numberState(this.#space, options.start);
    this.#space.root = this.#start;
    this.#aboutStates = bitsOf(this.claims, ({ kind }) => kind === "always" || kind === "never");
    this.#aboutSteps = bitsOf(this.claims, isAboutSteps);
  }

  /**
   * The initial states, each once.
   *
   * @param most - how many are looked at; all by default
   */
  initial(most: number = Number.POSITIVE_INFINITY): readonly Place[] {
    const found = new Map<string, Place>();
    const states = this.#space.initial((vector, environment, violated) => {
      const state = Int32Array.of(...vector, environment);
      found.set(state.join(), { state, change: 0, from: null, ...(violated !== 0 && { violated }) });
    });
    for (const _ of states) if (found.size >= most) break;
    return [...found.values()];
  }

  /** Everything that can happen next. An action with several outcomes, such as durations of timers, is there several times. */
  successors(place: Place): readonly Place[] {
    return listSuccessors(this.#space, place);
  }

  /** The most ticks for which a timer of a process can be set. */
  findLongest(process: ProcessId, timer: string): number {
    const { protocol } = this.#space;
    const position = this.#configurations[0]!.processes.indexOf(process);
    const number = protocol.timerNames.number(timer, () => timer);
    return Math.max(...[protocol.durations(0, Math.max(0, position)).get(number) ?? 1].flat());
  }

  /** What a claim needs to say anything, in words, if these parameters and faults lack it. */
  findUnmetNeed(claim: Claim<V>): string | undefined {
    return unmetNeedOf(claim, { scenario: this.#space.scenario, configurations: this.#configurations });
  }

  /** The state in the protocol's values. */
  snapshot(place: Place): Snapshot {
    return snapshotOf(this.#space, place.state);
  }

  /** All steps to a place. */
  trace(place: Place): Trace {
    const path = pathTo(place);
    const actions = path.flatMap(({ from }) => (from === null ? [] : [from.taken]));
    return traceOfActions(
      this.#space,
      path.map(({ state }) => state),
      actions,
    );
  }

  /** The numbers of the claims that this state, or the step to it, violates: as bits. */
  violatedAt({ state, change, from, violated = 0 }: Place): number {
    const { evaluator, size } = this.#space;
    const environment = state[size]!;
    const byState = violated | evaluator.decidedByState(this.#aboutStates, state, environment);
    if (change === 0 || from === null) return byState;
    return byState | evaluator.violatedByStep(this.#aboutSteps, change, from.place.state, state, environment);
  }

  /**
   * The model with the claims of this simulation, for `decide`: all its searches begin at a place. Their scenario may
   * have other bounds than that of the simulation, but must have the same faults.
   */
  modelFrom(place: Place): Model<V> {
    const trace = this.trace(place);
    const given = this.#given;
    // Each search numbers states in its own way, and may have other history variables. So it takes the steps again.
    return withRoot(copyWith(this.#model, { claims: this.claims }), (space) => {
      if (given !== undefined) space.root = numberState(space, given);
      return findEnd(space, trace);
    });
  }

  /**
   * Explores breadth first what can follow a place: counterexamples begin there, and are shortest.
   *
   * @remarks
   * Use a simulation for one exploration only. Claims such as `eventually`, which depend on what was before, are decided as
   * if the run began at the place.
   *
   * @param place - `null` for all initial states
   */
  exploringFrom(place: Place | null, options: ExploreOptions = {}): Generator<Progress, Exploration> {
    this.#space.root = place?.state ?? this.#start;
    return breadthFirst({
      model: this.#model,
      space: this.#space,
      claims: this.claims,
      parameters: this.#parameters,
      configurations: this.#configurations,
      options: { ...options, claims: this.claims.map(({ name }) => name) },
    });
  }
}

/** The places from the initial state to this one. */
export function pathTo(place: Place): readonly Place[] {
  const path: Place[] = [];
  for (let at: Place | undefined = place; at !== undefined; at = at.from?.place) path.push(at);
  return path.reverse();
}

function listSuccessors<V extends Vocabulary>(space: StateSpace<V>, place: Place): readonly Place[] {
  const found: Place[] = [];
  const known = new Set<string>();
  const { size } = space;
  const visitor = new SuccessorEnumerator(
    space,
    {
      take: (next, environment, change, transition) => {
        const state = Int32Array.of(...next, environment);
        const taken = actionOf(space, place.state, transition);
        found.push({ state, change, from: { place, taken } });
      },
      beyond: () => {},
    },
    { isBounded: false },
  );
  space.expand(place.state.subarray(0, size), place.state[size]!, visitor);
  // Equal messages on the same way give equal steps.
  return found.filter(({ state, from }) => {
    const key = `${state.join()} ${JSON.stringify(from!.taken.action)}`;
    return !known.has(key) && known.add(key);
  });
}

/** The state at the end of a trace. Bounds do not limit its steps. */
export function findEnd<V extends Vocabulary>(space: StateSpace<V>, trace: Trace): Int32Array {
  let place: Place = { state: findBeginning(space, trace), change: 0, from: null };
  for (const { step, action, after } of trace.steps) {
    const wanted = canonical(action);
    const next = listSuccessors(space, place).find(
      ({ state, from }) => canonical(toJson(from!.taken.action)) === wanted && looksLike(space, state, after),
    );
    if (next === undefined) throw refuseScenario(`step ${step} is not possible`);
    place = next;
  }
  return place.state;
}

/** The initial state in which a trace begins. There may be very many, so the others are not kept. */
function findBeginning<V extends Vocabulary>(space: StateSpace<V>, { initial, parameters }: Trace): Int32Array {
  let state = new Int32Array();
  const states = space.initial((vector, environment) => {
    state = Int32Array.of(...vector, environment);
  });
  for (const _ of states) {
    const { configuration } = space.environments.faultState(state[space.size]!);
    const own = space.protocol.configurations[configuration]!.parameters;
    if (looksLike(space, state, initial) && canonical(own ?? null) === canonical(parameters ?? null)) return state;
  }
  throw refuseScenario("it has other initial states");
}

function refuseScenario(reason: string): InputError {
  const remedy = "Use the scenario of the simulation.";
  return new InputError(
    "scenario-start",
    `the first state of the search is not reached in its scenario: ${reason}\n  ${remedy}`,
  );
}

function looksLike<V extends Vocabulary>(space: StateSpace<V>, state: Int32Array, { processes }: Snapshot): boolean {
  return canonical(snapshotOf(space, state).processes) === canonical(processes);
}
