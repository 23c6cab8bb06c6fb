import { expect, test } from "vitest";
import { bullyModel } from "../../../impl/algorithms/bully/model.ts";
import { raftModel } from "../../../impl/algorithms/raft/model.ts";
import { explore } from "../explore/explore.ts";
import { calmScenario, choosingBy, type ExploreOptions, type Scenario, type Verdict } from "../index.ts";
import { walk } from "./simulate.ts";
import { type Place, pathTo, Simulation } from "./simulation.ts";

const crashing: Scenario = { ...calmScenario, crashes: 1, restarts: 1 };

test("The successors are those that a walk chooses from", () => {
  const { trace } = walk(bullyModel, crashing, choosingBy(7), { steps: 40 });
  const simulation = new Simulation(bullyModel, crashing);
  let [place] = simulation.initial() as [Place];
  for (const { action, after } of trace.steps) {
    const next = simulation.successors(place).find((other) => {
      const { taken } = other.from!;
      return JSON.stringify([taken.action, simulation.snapshot(other)]) === JSON.stringify([action, after]);
    });
    expect(next, JSON.stringify(action)).toBeDefined();
    place = next!;
  }
  expect(pathTo(place)).toHaveLength(trace.steps.length + 1);
  expect(simulation.trace(place)).toEqual(trace);
});

test("An exploration from an initial state finds what explore finds", () => {
  const whole = explore(bullyModel, crashing, { claims: ["at most one leads"] });
  const simulation = new Simulation(bullyModel, crashing, { claims: ["at most one leads"] });
  const found = finished(simulation.exploringFrom(simulation.initial()[0]!));
  expect(found.states).toBe(whole.states);
  expect(found.verdicts[0]!.steps).toBe(whole.verdicts[0]!.steps);
});

test("From a later state, a counterexample begins there, and its end violates the claim", () => {
  const options = { claims: ["at most one leads"] };
  const simulation = new Simulation(bullyModel, crashing, options);
  const crash = simulation.successors(simulation.initial()[0]!).find(({ from }) => {
    const { action } = from!.taken;
    return action.type === "crash" && action.process === 3;
  })!;
  const [verdict] = finished(simulation.exploringFrom(crash)).verdicts;
  const { trace } = verdict!;
  expect(trace!.initial).toEqual(simulation.snapshot(crash));
  let place = crash;
  for (const { action, after } of trace!.steps) {
    expect(simulation.violatedAt(place)).toBe(0);
    place = simulation.successors(place).find((other) => {
      return JSON.stringify([other.from!.taken.action, simulation.snapshot(other)]) === JSON.stringify([action, after]);
    })!;
  }
  expect(simulation.violatedAt(place)).toBe(1);
});

test.for<ExploreOptions>([
  {},
  { strategy: "depth" },
  { strategy: "diagrams" },
  { strategy: "walk", walks: 300, steps: 60 },
])("With %j, a search of the model from a place begins there, and has only the faults that are left", (options) => {
  const simulation = new Simulation(bullyModel, crashing, { claims: ["at most one leads"] });
  const take = (place: Place, type: string, process: number): Place =>
    simulation.successors(place).find(({ from }) => {
      const { action } = from!.taken;
      return action.type === type && "process" in action && action.process === process;
    })!;
  const [start] = simulation.initial() as [Place];
  const verdictFrom = (place: Place): Verdict => explore(simulation.modelFrom(place), crashing, options).verdicts[0]!;
  // Two lead only if the highest process returns.
  const highestDown = take(start, "crash", 3);
  expect(verdictFrom(highestDown)).toMatchObject({
    verdict: "violated",
    trace: { initial: simulation.snapshot(highestDown) },
  });
  expect(verdictFrom(take(start, "crash", 1)).verdict).toBe(options.strategy === "walk" ? "undecided" : "holds");
});

test("The model from a place is refused in a scenario that cannot reach it", () => {
  const simulation = new Simulation(bullyModel, crashing);
  const crash = simulation
    .successors(simulation.initial()[0]!)
    .find(({ from }) => from!.taken.action.type === "crash")!;
  expect(() => explore(simulation.modelFrom(crash), calmScenario)).toThrow("step 1 is not possible");
});

test("Bounds end an exploration, and no steps", () => {
  const simulation = new Simulation(raftModel, { ...calmScenario, bounds: { term: 0 } });
  const [start] = simulation.initial() as [Place];
  const terms = new Set<unknown>();
  let place = start;
  for (let step = 0; step < 12; step++) {
    place = simulation.successors(place)[0]!;
    for (const { state } of simulation.snapshot(place).processes) terms.add((state as { term: number }).term);
  }
  expect(terms).toContain(1);
  expect(finished(simulation.exploringFrom(start)).cut).toBeGreaterThan(0);
});

function finished<T>(search: Generator<unknown, T>): T {
  for (;;) {
    const { done, value } = search.next();
    if (done === true) return value as T;
  }
}
