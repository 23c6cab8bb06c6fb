/** The usual slips of somebody who hosts a reducer in JavaScript: each one either works, or `init` says what to change. */
import { describe, expect, test } from "vitest";
import { registry } from "../../../../model/catalogue/registry.ts";
import type { Event } from "../../../../spec/event.ts";
import type { Protocol } from "../../../../spec/protocol.ts";
import type { Cluster } from "../../../../spec/vocabulary.ts";
import { raftProduction } from "../../../algorithms/raft-production/index.ts";
import { tokenRing } from "../../../algorithms/token-ring/index.ts";
import { Agenda } from "../../memory/agenda.ts";
import { drawnTicks } from "../../runner.ts";
import { seedRandom } from "../bus.ts";
import { requirementsByName } from "./requirements.ts";

const three = [1, 2, 3];

interface Attempt {
  readonly processes?: readonly unknown[];
  /** What differs in the cluster of each process. */
  change?(self: number): object;
  readonly disk?: unknown;
}

/** The number of leaders, and that after the leader has stopped. */
function countLeaders(protocol: Protocol, { processes = three, change, disk }: Attempt): readonly number[] {
  const agenda = new Agenda();
  const random = seedRandom(1);
  const up = new Map<unknown, { cluster: Cluster; state: unknown; timers: Map<string, () => void> }>();
  function take(self: number, event: Event): void {
    const process = up.get(self);
    if (process === undefined) return;
    const [state, ...effects] = protocol.step(process.cluster, process.state, event);
    process.state = state;
    for (const effect of effects) {
      if (effect.type === "send") {
        agenda.after(0.05, () =>
          take(effect.to, { type: "receive", from: process.cluster.self, message: effect.message }),
        );
        continue;
      }
      const { timer } = effect;
      process.timers.get(timer)?.();
      if (effect.type === "cancelTimer") continue;
      const ticks = drawnTicks(protocol.timers(process.cluster)[timer]!, random());
      process.timers.set(
        timer,
        agenda.after(ticks, () => take(self, { type: "timeout", timer })),
      );
    }
  }
  for (const self of processes as number[]) {
    const cluster = { self, processes, ...change?.(self) } as Cluster;
    up.set(self, { cluster, state: protocol.init(cluster, disk), timers: new Map() });
    take(self, { type: "start" });
  }
  return [40, 40].map((ticks) => {
    agenda.advance(ticks);
    const leaders = [...up].filter(
      ([, { cluster, state }]) => protocol.leadership(cluster, state).leader === cluster.self,
    );
    up.delete(leaders[0]?.[0]);
    return leaders.length;
  });
}

const all = Object.keys(registry);
const except = (...names: readonly string[]): readonly string[] => all.filter((name) => !names.includes(name));
const rings = ["lelann", "chang-roberts", "hirschberg-sinclair", "dolev-klawe-rodeh"];
const bullies = ["bully", "garcia-molina"];
const leases = ["lease", "record-lease"];
const voting = ["raft", "raft-log", "raft-production", "zookeeper"];

describe.each<readonly [string, Attempt, worksWith: readonly string[], remedy: RegExp | undefined]>([
  ["no parameters, and false on the disk", { disk: false }, all, undefined],
  ["null as the parameters and on the disk", { change: () => ({ parameters: null }), disk: null }, all, undefined],
  ["numbers from 0, and {} on the disk", { processes: [0, 1, 2], disk: {} }, all, undefined],
  ["names", { processes: ["a", "b", "c"] }, except(...rings, ...bullies, "stoller"), /give numbers/],
  ["self as a text", { change: (self) => ({ self: `${self}` }) }, bullies, /same type/],
  ["self from a variable that is not set", { change: () => ({ self: Number.NaN }) }, [], /Give the number/],
  ["a set of processes", { change: () => ({ processes: new Set(three) }) }, [], /no array/],
  ["a process that is listed twice", { change: () => ({ processes: [1, 2, 2, 3] }) }, [...bullies, ...leases], /once/],
  [
    "self added to all",
    { change: (self) => ({ processes: [...three, self] }) },
    [...bullies, ...leases, ...voting],
    /once/,
  ],
  ["self added to two", { processes: [1, 2], change: (self) => ({ processes: [1, 2, self] }) }, bullies, /once/],
  [
    "a list without self",
    { change: (self) => ({ processes: three.filter((id) => id === 1 || id !== self) }) },
    [...bullies, ...leases],
    /this one included/,
  ],
  ["a stored row", { disk: { value: 1 } }, [...rings, ...bullies, "itai-rodeh"], /out of a row/],
  ["a stored text", { disk: "{}" }, [...rings, ...bullies, "itai-rodeh"], /JSON.parse/],
])("With %s,", (_, attempt, worksWith, remedy) => {
  // A lease needs three processes for a failover.
  test.each(attempt.processes?.length === 2 ? except(...leases) : all)("%s works or says what to change", (name) => {
    const run = (): unknown => countLeaders(registry[name]!.model.protocol, attempt);
    if (!worksWith.includes(name)) return expect(run).toThrow(remedy);
    expect(run()).toEqual([1, requirementsByName[name]!.lacks.includes("failover") ? 0 : 1]);
  });
});

test.each(except("raft-production", "record-lease"))("The defaults of %s are those of its model", (name) => {
  const { protocol, parameters } = registry[name]!.model;
  const step: Protocol["step"] = (cluster, state, event) => {
    const taken = protocol.step(cluster, state, event);
    expect(taken).toEqual(protocol.step({ ...cluster, parameters }, state, event));
    return taken;
  };
  expect(countLeaders({ ...protocol, step }, {})[0]).toBe(1);
});

test("Some parameters are enough, and a misspelt one does not get a default", () => {
  const cluster = { self: 1, processes: three };
  expect(raftProduction.init({ ...cluster, parameters: { leaderLease: true } })).toMatchObject({ heard: true });
  // @ts-expect-error: the compiler refuses this, too.
  expect(() => raftProduction.init({ ...cluster, parameters: { preVote: true, lease: true } })).toThrow(/no parameter/);
  // @ts-expect-error: and this.
  expect(() => raftProduction.init({ ...cluster, leaderLease: true })).toThrow(/the cluster has leaderLease/);
});

test("A switch of the token ring that an object leaves out has its default", () => {
  const cluster = { self: 1, processes: three, parameters: { skip: true } };
  expect(tokenRing.leadership(cluster, tokenRing.init(cluster))).toEqual({ leader: null, epoch: 0 });
});

test("A wrapper with the type of our protocol sees a whole cluster, and a caller's types are checked", () => {
  const wrapper: typeof raftProduction = {
    ...raftProduction,
    init: (cluster, durable) => raftProduction.init(cluster, durable && { ...durable, term: durable.term + 1 }),
    timers: (cluster) => ({ ...raftProduction.timers(cluster), silence: cluster.parameters.learners.length }),
  };
  expect(wrapper.init({ self: 1, processes: three }).term).toBe(0);
  // @ts-expect-error: a process is a number.
  expect(() => wrapper.init({ self: "1", processes: three })).toThrow(RangeError);
});
