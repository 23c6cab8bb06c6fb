/** Pins the size of some graphs, and counts their states again in the simplest way. */
import { expect, test } from "vitest";
import { raftModel } from "../../../../impl/algorithms/raft/model.ts";
import { always } from "../../../../spec/claim.ts";
import type { Model } from "../../../../spec/model.ts";
import { anyModel } from "../../../catalogue/registry.ts";
import { calmScenario, type Scenario } from "../../index.ts";
import { votingModelOf } from "../generators/voting-protocol.ts";
import { settingOf } from "../naive/explore.ts";
import { orbitOf } from "../naive/orbits.ts";
import { narrowed, waysFrom } from "../naive/saturation.ts";
import { clusterOf, type NaiveState, withProcess } from "../naive/state.ts";
import { initialStates } from "../naive/successors.ts";
import { searchGraph } from "./graph.ts";

/** The number of states with naive merged gaps, naive orbits and lazy timers. */
function countNaively(model: Model, scenario: Scenario): number {
  const { protocol } = model;
  const widest = model.epochs!.saturation!;
  // The naive checker arms each timer with its longest duration.
  const timers: typeof protocol.timers = (cluster) =>
    Object.fromEntries(
      Object.entries(protocol.timers(cluster)).map(([timer, ticks]) => [timer, Math.max(...[ticks].flat())]),
    );
  const setting = settingOf({ ...model, protocol: { ...protocol, timers }, claims: [] }, scenario, undefined);

  /** To let a timer run out early, it is set to zero, and only its timeout is taken from there. */
  const runOutEarly = (state: NaiveState): readonly NaiveState[] =>
    state.processes.flatMap((process, index) => {
      const cluster = clusterOf(state, index);
      return Object.entries(process.timers).flatMap(([timer, left]) => {
        const ticks = [protocol.timers(cluster)[timer]!].flat();
        if (Math.max(...ticks) - left! < Math.min(...ticks)) return [];
        const due = withProcess(state, index, { ...process, timers: { ...process.timers, [timer]: 0 } });
        return waysFrom(setting, due, widest)
          .filter(({ cause }) => cause?.row === "timeout" && cause.process === cluster.self && cause.what === timer)
          .map(({ after }) => after);
      });
    });

  const found = new Map<string, NaiveState>();
  const store = (state: NaiveState): void => {
    const orbit = orbitOf(model, scenario, state);
    if (!found.has(orbit)) found.set(orbit, state);
  };
  for (const state of initialStates(setting)) store(narrowed(setting, state, widest));
  // Iterating over a map also visits what is added meanwhile.
  for (const state of found.values()) {
    for (const { after } of waysFrom(setting, state, widest)) store(after);
    for (const after of runOutEarly(state)) store(after);
  }
  return found.size;
}

const voting = anyModel(votingModelOf({ bug: null, patience: [1, 2] }));

test.each<readonly [string, number, Model, Partial<Scenario>]>([
  ["Raft without faults", 316, anyModel(raftModel), {}],
  ["Raft with two processes and a restart", 300, anyModel(raftModel), { nodes: 2, crashes: 1, restarts: 1 }],
  ["an election of two under a partition", 169, voting, { nodes: 2, partitions: 1 }],
  ["an election of three with a crash", 311, voting, { crashes: 1 }],
])("the graph of %s has %i states", { tags: "long" }, (_name, states, given, faults) => {
  const model = { ...given, claims: [always("anything", () => true)] };
  const scenario = { ...calmScenario, ...faults };
  expect(searchGraph(model, scenario)).toMatchObject({ search: { states, symmetry: true } });
  expect(countNaively(model, scenario)).toBe(states);
});
