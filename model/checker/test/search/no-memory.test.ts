/** A search in a process whose addresses are limited, so that there is no memory for compiled code. */
import { expect, test, vi } from "vitest";
import { raftModel } from "../../../../impl/algorithms/raft/model.ts";
import { calmScenario, type Exploration, explore } from "../../index.ts";

/** What the runtime does if it has no addresses left. */
class NoMemory {
  constructor() {
    throw new RangeError("WebAssembly.Memory(): could not allocate memory");
  }
}

test("finds the same without compiled code if there is no memory for it", { tags: "long" }, () => {
  const scenario = { ...calmScenario, partitions: 1, bounds: { term: 2 } };
  const options = { generate: true, toTheEnd: true };
  const refused = vi.spyOn(WebAssembly, "Memory").mockImplementation(NoMemory as unknown as typeof WebAssembly.Memory);
  const without = explore(raftModel, scenario, options);
  expect(refused).toHaveBeenCalled();
  refused.mockRestore();
  expect(without.states).toBeGreaterThan(10_000);
  expect(comparable(without)).toEqual(comparable(explore(raftModel, scenario, options)));
});

/** A result without its traces, which may be different ones of the same length. */
function comparable({ states, transitions, depth, cut, terminal, verdicts }: Exploration): unknown {
  return {
    states,
    transitions,
    depth,
    cut,
    terminal,
    told: verdicts.map(({ claim, verdict, steps }) => [claim, verdict, steps]),
  };
}
