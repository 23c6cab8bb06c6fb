/** Numbers a state that was reached elsewhere, so that a simulation can begin in it. */
import type { ProcessId, Vocabulary } from "../../../spec/vocabulary.ts";
import type { ArmedTimer, Cell } from "../semantics/cell.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { canonical, frozen } from "../util/canonical-json.ts";
import { InputError } from "../util/errors.ts";

/** A process of the first configuration, in the values of the protocol. */
export interface GivenProcess {
  readonly isUp: boolean;
  /** Its local state if it is up, and otherwise its durable value. */
  readonly value: unknown;
  /** The remaining ticks of its armed timers. */
  readonly timers: Readonly<Record<string, number>>;
  /** The messages in flight to it, in the order of sending. */
  readonly inbox: readonly (readonly [from: ProcessId, message: unknown])[];
}

/**
 * The cells and the environment of a given state. All budgets are full. History variables know only this state: each
 * is updated as if the processes had got here in one step.
 *
 * @throws InputError if the number of processes differs from the scenario's
 */
export function numberState<V extends Vocabulary>(space: StateSpace<V>, given: readonly GivenProcess[]): Int32Array {
  const { cells, environments, evaluator, observations, protocol, scenario, size } = space;
  if (given.length !== size) {
    throw new InputError(
      "scenario-nodes",
      `nodes is ${size}, but the first state has ${given.length} processes: give ${given.length}`,
    );
  }
  const { processes } = protocol.configurations[0]!;
  const [waiting] = cells.waiting(0);
  let environment = environments.initial(0, evaluator.historyValues.initial());
  const down = environments.mayReturn[environment] === 1 ? "down" : "gone";
  const vector = given.map(({ isUp, value, timers, inbox }, position) => {
    const text = canonical(value);
    const values = isUp ? protocol.locals : protocol.durables;
    const cell: Cell = {
      configuration: 0,
      status: isUp ? "up" : down,
      local: isUp || down === "down" ? values.number(text, () => frozen(text)) : -1,
      overwritten: -1,
      timers: Object.entries(timers)
        .map(([name, ticks]): ArmedTimer => {
          return [protocol.timerNames.number(name, () => name), scenario.timing === "timely" ? ticks : 0];
        })
        .sort(([a], [b]) => a - b),
      inbox: inbox.map(([from, message]) => {
        const sent = canonical(message);
        return protocol.envelope(
          processes.indexOf(from),
          protocol.messages.number(sent, () => frozen(sent)),
        );
      }),
    };
    const before = observations.of(cells.cell(position, waiting![position]!), position);
    const change = evaluator.changeOf(position, before, observations.of(cell, position));
    if (change !== 0) environment = evaluator.afterChange(environment, change);
    return cells.number(position, cell);
  });
  return Int32Array.of(...vector, environment);
}
