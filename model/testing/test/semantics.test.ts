/** Runs have the semantics of the explorer: they take all its steps, and no others. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { anyModel } from "../../catalogue/registry.ts";
import { Setting } from "../../checker/hunt/setting.ts";
import { Teams } from "../../checker/hunt/teams.ts";
import { canonical, choosingBy } from "../../checker/index.ts";
import { type Place, Simulation } from "../../checker/simulate/simulation.ts";
import { snapshotOf } from "../../checker/state-space/snapshots.ts";
import { arbitraryModel, arbitraryScenario } from "../../checker/test/generators/random-protocol.ts";
import type { Faults } from "../index.ts";
import { createScenario } from "../options.ts";
import { Runs } from "../run.ts";
import { checkRun, drawRun } from "../runs/draw.ts";
import { createStage } from "../runs/stepper.ts";
import { createVotes, pingModel } from "./models.ts";

test.each<readonly [number, Faults]>([
  [2, { start: "staggered" }],
  [2, { crashes: 1, restarts: 1, lostWrites: 1 }],
  [2, { crashes: 1, amnesia: 1, tornSteps: 1, crashing: [2] }],
  [2, { losses: 1, duplicates: 1 }],
  [2, { requests: 1, timing: "asynchronous", network: "duplicating" }],
  [2, { missedTicks: 1 }],
  [2, { extraTicks: 1 }],
  [2, { lateTicks: 1, links: [[1, 2]] }],
  [2, { partitions: 1, cutMessages: "wait" }],
  [
    3,
    {
      partitions: 1,
      timing: "asynchronous",
      links: [
        [1, 2],
        [2, 3],
      ],
    },
  ],
])("Runs of %i processes with %j take exactly the explorer's steps", { tags: "long" }, (nodes, faults) => {
  const scenario = createScenario(nodes, faults, {});
  const simulation = new Simulation(pingModel, scenario);
  const expected = new Set<string>();
  const places = new Map<string, Place>(simulation.initial().map((place) => [place.state.join(), place]));
  for (const place of places.values()) {
    for (const next of simulation.successors(place)) {
      expected.add(canonical([simulation.snapshot(place), next.from!.taken.action, simulation.snapshot(next)]));
      if (!places.has(next.state.join())) places.set(next.state.join(), next);
    }
  }

  const stage = createStage(anyModel(pingModel), scenario, null, []);
  const setting = new Setting(new Teams(anyModel(pingModel), nodes, null), scenario, []);
  const [taken, known] = [new Set<string>(), new Set<string>()];
  for (let seed = 0; seed < 30_000 && (seed < 200 || taken.size < expected.size); seed++) {
    const drawn = drawRun(setting, choosingBy(seed), 30);
    const { states, actions } = checkRun(stage, drawn);
    if (actions.length < drawn.moves.length) expect.unreachable(`The stepper refuses a step with the seed ${seed}`);
    for (const [i, { action }] of actions.entries()) {
      const key = `${states[i]} ${states[i + 1]} ${JSON.stringify(action)}`;
      if (known.has(key)) continue;
      known.add(key);
      taken.add(canonical([snapshotOf(stage.space, states[i]!), action, snapshotOf(stage.space, states[i + 1]!)]));
    }
  }
  expect([...taken].filter((step) => !expected.has(step))).toEqual([]);
  expect([...expected].filter((step) => !taken.has(step)).slice(0, 3)).toEqual([]);
});

test("A stepper takes all moves of a drawn run, and ends in the same states", { tags: "random" }, () => {
  fc.assert(
    fc.property(arbitraryModel, arbitraryScenario, fc.nat(), (given, { failingLinks: _, ...scenario }, seed) => {
      const model = anyModel(given);
      const setting = new Setting(new Teams(model, scenario.nodes, null), scenario, []);
      const drawn = drawRun(setting, choosingBy(seed), 25);
      const { stage, state, moves } = checkRun(createStage(model, scenario, model.parameters, []), drawn);
      expect(moves).toHaveLength(drawn.moves.length);
      const { processes } = snapshotOf(stage.space, state);
      expect(processes.map(({ state }) => state)).toEqual(drawn.watch.views.map(({ state }) => state));
    }),
    { numRuns: Number(process.env["INTERREGNUM_RUNS"] ?? 300), endOnFailure: true },
  );
});

test("Among 100 processes, no message crosses a partition or a missing link", { tags: "long" }, () => {
  const processes = Array.from({ length: 100 }, (_, i) => i + 1);
  const links = processes
    .slice(1)
    .flatMap((other) => [[other, 1] as const, ...(other === 70 ? [] : [[1, other] as const])]);
  const source = new Runs("test", createVotes(), { nodes: 100, faults: { partitions: 1, links } });
  const kinds = new Set<string>();
  for (let index = 0; index < 200 && (index < 6 || kinds.size < 2); index++) {
    let side: readonly number[] = [];
    for (const action of source.present(source.generate(1, index)).actions) {
      if (action.type === "cut" || action.type === "heal") side = action.type === "cut" ? action.sides[0] : [];
      if (!("message" in action)) continue;
      expect(action.type).toBe(side.includes(action.from) === side.includes(action.process) ? "deliver" : "drop");
      expect(action.process).not.toBe(70);
      if (action.process > 32) kinds.add(action.type);
    }
  }
  expect([...kinds].sort()).toEqual(["deliver", "drop"]);
});
