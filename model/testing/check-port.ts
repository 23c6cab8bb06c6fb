/** Compares a port with the reducer that it was written from. */
import type { Model } from "../../spec/model.ts";
import { copyWith } from "../../spec/plain-state.ts";
import type { Protocol } from "../../spec/protocol.ts";
import type { Cluster, Vocabulary } from "../../spec/vocabulary.ts";
import { StepError } from "../checker/explore/exception.ts";
import { explore } from "../checker/explore/explore.ts";
import type { Exploration } from "../checker/explore/result.ts";
import { checkModel } from "../checker/semantics/check-model.ts";
import { differenceName } from "../checker/semantics/foreign.ts";
import { canonical } from "../checker/util/canonical-json.ts";
import { InputError } from "../checker/util/errors.ts";
import { counted } from "../output/text/words.ts";
import { type CheckAllStatesOptions, explainException, measureHeap } from "./check-states.ts";
import { describeScenario } from "./failure.ts";
import { aNumberFrom, checkOptions, createScenario } from "./options.ts";

/** The options of {@link checkPort}. `maxStates` is 2,000,000 by default. */
export type CheckPortOptions = Omit<CheckAllStatesOptions, "claims" | "diagram">;

/**
 * Explores every state of a model, and compares each step with a port: the next state, the effects, the durable value
 * and the leadership; and each boot and the timers. It says nothing about steps that the scenario does not have.
 *
 * @param port - usually a program, from `foreign` of `interregnum/foreign`
 * @returns the exploration, which has no verdicts
 * @throws ProtocolError `protocol-throws` at the first difference, with a shortest run to it
 * @throws InputError if an argument is wrong, and `testing-undecided` if there are too many states
 */
export function checkPort<V extends Vocabulary>(
  model: Model<V>,
  port: Protocol,
  options: CheckPortOptions = {},
): Exploration {
  const complete = checkModel<Vocabulary>(model, "checkPort");
  const { initialStates } = complete;
  checkModel({ protocol: port, claims: [], initialStates }, "checkPort, the port");
  checkOptions(options, { nodes: aNumberFrom(1), maxStates: aNumberFrom(1) });
  const { nodes = 3, faults = {}, bounds = {}, maxStates = 2_000_000, parameters } = options;
  const scenario = createScenario(nodes, faults, bounds);
  const both = copyWith(complete, { protocol: pair(complete.protocol, port), claims: [] });
  try {
    const result = explore(both, scenario, { parameters, maxStates, memory: measureHeap });
    if (result.stopped === null) return result;
    throw new InputError(
      "testing-undecided",
      `no difference in ${counted(result.states, "state")}, but there are more (${describeScenario(scenario)})\nGive fewer nodes or faults, bounds, or a higher maxStates.`,
    );
  } catch (error) {
    throw error instanceof StepError ? explainException(error) : error;
  }
}

/** The reducer, but it throws where the port differs. */
function pair(reducer: Protocol, port: Protocol): Protocol {
  const compare = (part: string, expected: unknown, found: unknown): void => {
    const [one, other] = [canonical(expected), canonical(found)];
    if (one === other) return;
    const message = `differs from the port in ${part}\n  reducer  ${one}\n  port     ${other}`;
    throw Object.assign(new Error(message), { name: differenceName });
  };
  const compareStates = (cluster: Cluster, expected: unknown, found: unknown): void => {
    compare("the state", expected, found);
    compare("the durable value", reducer.durable(expected), port.durable(found));
    compare("the leadership", reducer.leadership(cluster, expected), port.leadership(cluster, found));
  };
  return {
    name: reducer.name,
    init(cluster, ...disk) {
      const state = reducer.init(cluster, ...disk);
      compareStates(cluster, state, port.init(cluster, ...disk));
      return state;
    },
    step(cluster, state, event) {
      const [expected, found] = [reducer.step(cluster, state, event), port.step(cluster, state, event)];
      compareStates(cluster, expected[0], found[0]);
      compare("the effects", expected.slice(1), found.slice(1));
      return expected;
    },
    durable: (state) => reducer.durable(state),
    leadership: (cluster, state) => reducer.leadership(cluster, state),
    timers(cluster) {
      compare("the durations", reducer.timers(cluster), port.timers(cluster));
      return reducer.timers(cluster);
    },
  };
}
