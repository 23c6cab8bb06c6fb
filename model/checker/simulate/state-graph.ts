/** `stateGraph`: all states of a small model and the transitions between them, to be drawn. */
import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { Graph } from "../liveness/state-graph.ts";
import { readOptions } from "../semantics/known-keys.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Action, Snapshot, Trace } from "../semantics/trace-types.ts";
import { selectedClaims } from "../state-space/claims.ts";
import { openStateSpace } from "../state-space/open.ts";
import { actionOf, snapshotOf } from "../state-space/snapshots.ts";
import { InputError } from "../util/errors.ts";

/** The options of {@link stateGraph}. */
export interface StateGraphOptions {
  /** The greatest number of states; 1,000 by default. */
  readonly maxStates?: number;
  /** The names of the claims to evaluate; all claims of the model by default. */
  readonly claims?: readonly string[];
  /** The parameters of the configurations; the model's own by default. */
  readonly parameters?: unknown;
}

/** All reachable states and the transitions between them. */
export interface StateGraph {
  /** In the order of their distance from the initial states, which come first. */
  readonly states: readonly Snapshot[];
  /** How many of the states are initial. */
  readonly initial: number;
  /** By state: the claims about states that it violates. */
  readonly violated: readonly (readonly string[])[];
  /** Each from a state to a state, by their positions in `states`. Transitions beyond a bound are left out. */
  readonly transitions: readonly { readonly from: number; readonly to: number; readonly action: Action }[];
  /** What the processes are called, if the model names them. */
  readonly names?: NonNullable<Trace["names"]>;
}

/**
 * Finds all states of a small model, and all transitions between them.
 *
 * @throws InputError if there are more than `maxStates`, or if the model, the scenario or an option is invalid
 * @throws ProtocolError if the protocol breaks its contract
 */
export function stateGraph<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  options: StateGraphOptions = {},
): StateGraph {
  const { maxStates = 1_000, claims: chosen, parameters } = options;
  const claimsOf = (complete: Model<V>): ReturnType<typeof selectedClaims<V>> => selectedClaims(complete, chosen);
  const { model: complete, space } = openStateSpace("stateGraph", model, scenario, claimsOf, parameters);
  readOptions(options, ["maxStates", "claims", "parameters"], "stateGraph", complete);
  const claims = claimsOf(complete);
  const graph = new Graph(space);
  // One state more than is wanted shows that there are too many.
  for (const _ of graph.build(0, { maxStates: maxStates + 1 }));
  if (graph.size > maxStates || graph.unfinished !== null) {
    throw new InputError(
      "graph-size",
      `${space.name} has more than ${maxStates} states in this scenario, and a graph of so many cannot be read\n  Take fewer processes or faults, or give bounds.`,
    );
  }
  const vectors = Array.from({ length: graph.size }, (_, state) => graph.stateOf(state));
  const aboutStates = claims.reduce((bits, { kind }, i) => bits | (["always", "never"].includes(kind) ? 1 << i : 0), 0);
  const names = space.protocol.processNames(0);
  return {
    states: vectors.map((vector) => snapshotOf(space, vector)),
    initial: graph.initial,
    violated: vectors.map((vector) => {
      const found = space.evaluator.decidedByState(aboutStates, vector, vector[space.size]!);
      return claims.filter((_, i) => ((found >> i) & 1) === 1).map(({ name }) => name);
    }),
    transitions: vectors.flatMap((vector, from) =>
      Array.from({ length: graph.offsets[from + 1]! - graph.offsets[from]! }, (_, i) => graph.offsets[from]! + i)
        .filter((edge) => graph.targets[edge]! >= 0)
        .map((edge) => {
          const { transition } = graph.transitionOf(from, edge);
          return { from, to: graph.targets[edge]!, action: actionOf(space, vector, transition).action };
        }),
    ),
    ...(names === null ? {} : { names }),
  };
}
