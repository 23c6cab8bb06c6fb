/** The filter by which traces find the parents of states must let every parent pass. */
import { expect, test } from "vitest";
import { raftModel } from "../../../../impl/algorithms/raft/model.ts";
import { calmScenario } from "../../index.ts";
import { StateSpace } from "../../state-space/state-space.ts";
import { SuccessorEnumerator } from "../../state-space/successors.ts";
import { parentFilter } from "../../trace/parent-filter.ts";
import { NumberedStates } from "../../util/numbered-states.ts";

test("every parent passes, also if a process that is down is gone afterwards, and most other states do not", () => {
  const scenario = { ...calmScenario, crashes: 2, restarts: 1, partitions: 1 };
  const space = new StateSpace(raftModel, [{ processes: [1, 2, 3], parameters: { log: {} } }], scenario, []);
  const states = new NumberedStates(4);
  const successors: Int32Array[] = [];
  const take = (cells: Int32Array, environment: number): void => {
    successors.push(states.at(states.numberOf(Int32Array.of(...cells, environment))));
  };
  Array.from(space.initial(take));
  const visitor = new SuccessorEnumerator(space, { take, beyond: () => {} });
  const expanded: Int32Array[] = [];
  while (expanded.length < 1_000) {
    const state = states.at(expanded.length);
    expanded.push(state);
    successors.length = 0;
    space.expand(state.subarray(0, 3), state[3]!, visitor);
    expect(successors.filter((successor) => !parentFilter(space, [successor])(state))).toEqual([]);
  }
  expect(expanded.filter(parentFilter(space, [states.at(states.size - 1)])).length).toBeLessThan(expanded.length / 2);
});
