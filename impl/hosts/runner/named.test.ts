/** Runners whose ids are texts. The calls have no casts, so `npm run check:types` also tests the types. */
import { describe, expect, expectTypeOf, test } from "vitest";
import { registry } from "../../../model/catalogue/registry.ts";
import type { Protocol, Vocabulary } from "../../../spec/index.ts";
import { omniPaxos } from "../../algorithms/omni-paxos/index.ts";
import { paxos } from "../../algorithms/paxos/index.ts";
import { type Raft, raft } from "../../algorithms/raft/index.ts";
import { type RaftLog, raftLog } from "../../algorithms/raft-log/index.ts";
import { raftProduction } from "../../algorithms/raft-production/index.ts";
import { zookeeper } from "../../algorithms/zookeeper/index.ts";
import { Agenda, chances } from "../memory/agenda.ts";
import {
  boot,
  createRunner,
  feed,
  type NamedCluster,
  type NamedHosted,
  type NamedInput,
  type NamedRunner,
  type NamedTurn,
  type Runner,
} from "./index.ts";

const storage = { load: () => null, save() {} };
const names = ["web-a", "web-b", "web-c"];

/** Starts the processes, and lets 60 ticks pass. */
async function deploy<V extends Vocabulary>(
  protocol: Protocol<V>,
  parameters?: NamedCluster<V>["parameters"],
  processes = names,
) {
  const agenda = new Agenda();
  const random = chances(1);
  const leaders = new Set<string>();
  const warnings: string[] = [];
  const runners = new Map<string, NamedRunner<V>>();
  for (const self of processes) {
    const runner = createRunner({
      protocol,
      cluster: { self, processes, parameters },
      send: (to, text) => agenda.after(1, () => runners.get(to)!.receive(text)),
      storage,
      onLeader: ({ leader }) => (leader === self ? leaders.add(self) : leaders.delete(self)),
      onWarning: ({ message }) => warnings.push(message),
      tickMs: 100,
      clock: { now: () => agenda.now, wait: (ms, then) => agenda.after(ms, then) },
      random,
    });
    runners.set(self, runner);
  }
  await Promise.resolve();
  function settle(): readonly string[] {
    agenda.advance(6_000);
    return [...leaders];
  }
  return { leaders: settle(), runners, warnings, settle };
}

test.for(Object.keys(registry))("%s elects with texts as ids, or says that it needs numbers", async (name) => {
  const outcome = await deploy(registry[name]!.model.protocol).then(
    ({ leaders }) => `${leaders.length} leader`,
    String,
  );
  expect(outcome).toMatch(/^1 leader$|This algorithm compares processes, so give numbers/);
});

describe.for([[names], [["1", "2", "3"]]])("among %j", ([processes]) => {
  test.for(processes!)("the parameters can make %s the leader", async (chosen) => {
    const others = processes!.filter((process) => process !== chosen);
    const logs = { [chosen]: [{ type: "empty", term: 1 }] } as const;
    const clusters = [
      await deploy(raftProduction, { priority: { [chosen]: 1 } }, processes),
      await deploy(raftProduction, { learners: [others[0]!], witnesses: [others[1]!] }, processes),
      await deploy(omniPaxos, { priority: { [chosen]: 1 } }, processes),
      await deploy(raftLog, { voters: [chosen], logs, emptyEntry: false }, processes),
    ];
    expect(clusters.map(({ leaders }) => leaders)).toEqual(clusters.map(() => [chosen]));
    expect(clusters.flatMap(({ warnings }) => warnings)).toEqual([]);
  });
});

test("A process finds its initial log by its text", () => {
  const zxid = { epoch: 1, counter: 2 };
  const [hosted] = boot(zookeeper, { self: "web-a", processes: names, parameters: { log: { "web-a": zxid } } }, 1);
  expect(hosted.state.zxid).toEqual(zxid);
});

test("Quorums and requests name processes by their texts", async () => {
  const quorums = { phase1: [["web-a"]], phase2: [["web-a"]] };
  expect((await deploy(paxos, { quorums, backOff: true })).leaders).toHaveLength(1);

  const { runners, settle } = await deploy(raftProduction, { priority: { "web-a": 1 } });
  runners.get("web-a")!.request({ type: "transfer", to: "web-c" });
  expect(settle()).toEqual(["web-c"]);
});

test("A wrong name is refused for its true reason", async () => {
  await expect(deploy(raftProduction, { priority: { "web-x": 1 } })).rejects.toThrow('names the process "web-x"');
  await expect(deploy(raftProduction, { priority: { "web-b": 1 }, witnesses: ["web-b"] })).rejects.toThrow(
    "process web-b has a priority and never stands",
  );
  await expect(deploy(omniPaxos, { priority: { "web-x": 1 } })).rejects.toThrow(
    'createRunner: parameters.priority names "web-x", which is no process\nGive one of ["web-a","web-b","web-c"].',
  );
});

test("Omni-Paxos needs one order of texts, since that order gives each ballot its owner", () => {
  const findNeeds = (processes: readonly unknown[]): readonly string[] =>
    omniPaxos.hostRequirements!({ self: processes[0], processes, parameters: null } as never).needs;
  const findBallot = (processes: readonly string[]): number =>
    boot(omniPaxos, { self: "web-a", processes }, 1)[0].state.ballot;
  expect(findBallot(names)).not.toBe(findBallot(names.toReversed()));
  expect(findNeeds(names)).toContain("one order");
  expect(findNeeds([1, 2, 3])).not.toContain("one order");
});

test("The log of Raft commits with boot and feed", () => {
  const hosted = new Map<string, NamedHosted<RaftLog>>();
  const inputs: [string, NamedInput<RaftLog>][] = [];
  function carryOut(self: string, [next, ...commands]: NamedTurn<RaftLog>): void {
    hosted.set(self, next);
    for (const command of commands) {
      if (command.type === "write") inputs.push([self, { type: "written" }]);
      if (command.type !== "send") continue;
      inputs.push([command.to, { type: "arrival", from: self, incarnation: 1, to: null, message: command.message }]);
    }
  }
  function deliver(): void {
    for (let next = inputs.shift(); next !== undefined; next = inputs.shift()) {
      const [self, input] = next;
      carryOut(self, feed(raftLog, { self, processes: names }, hosted.get(self)!, input));
    }
  }
  for (const self of names) carryOut(self, boot(raftLog, { self, processes: names }, 1));
  deliver();
  inputs.push(["web-b", { type: "ring", timer: "election", arming: 1 }]);
  deliver();
  inputs.push(["web-b", { type: "ask", request: { type: "propose", command: "x" } }]);
  deliver();
  const { told, state } = hosted.get("web-b")!;
  expectTypeOf(told.leader).toEqualTypeOf<string | null>();
  expect([told.leader, state.commitIndex]).toEqual(["web-b", 2]);
});

test("The types give numbers to the callbacks, also if the cluster has no type", async () => {
  const cluster = { self: 1, processes: [1, 2, 3] };
  const runners = [
    createRunner({ protocol: raft, cluster, storage, send: (to) => expectTypeOf(to).toEqualTypeOf<number>() }),
    createRunner<Raft>({ protocol: raft, cluster, storage, send: (to) => expectTypeOf(to).toEqualTypeOf<number>() }),
    createRunner({
      protocol: raft,
      cluster: JSON.parse(JSON.stringify(cluster)),
      storage,
      send: (to) => expectTypeOf(to).toEqualTypeOf<number>(),
      onLeader: ({ leader }) => expectTypeOf(leader).toEqualTypeOf<number | null>(),
    }),
  ];
  expectTypeOf(runners).toEqualTypeOf<Runner<Raft>[]>();
  await Promise.all(runners.map((runner) => runner.stop()));
});

test("The types give texts to the callbacks, and refuse a mixture", async () => {
  const cluster = { self: "web-a", processes: names };
  const runner = createRunner<Raft, string>({
    protocol: raft,
    cluster,
    storage,
    send: (to) => expectTypeOf(to).toEqualTypeOf<string>(),
    onLeader: ({ leader }) => expectTypeOf(leader).toEqualTypeOf<string | null>(),
  });
  await runner.stop();
  // @ts-expect-error: `send` gets texts
  await createRunner({ protocol: raft, cluster, storage, send(_to: number) {} }).stop();
  // @ts-expect-error: `self` is not in the list
  expect(() => boot(raft, { self: "1", processes: [1, 2, 3] }, 1)).toThrow("Give both the same type");
  // @ts-expect-error: the parameter is misspelt
  expect(() => boot(raft, { ...cluster, parameters: { logs: {} } }, 1)).toThrow("there is no parameter logs");
});

test("The types of boot and feed follow self, and refuse ids of the other kind", () => {
  const texts = { self: "web-a", processes: names };
  const numbers = { self: 1, processes: [1, 2, 3] };
  const turn = boot(raft, { self: "web-a", processes: ["web-a", "web-b"] }, 1);
  expectTypeOf(turn).toEqualTypeOf<NamedTurn<Raft>>();
  const [named] = turn;
  const [numbered] = boot(raft, numbers, 1);
  // @ts-expect-error: the state has numbers
  feed(raft, texts, numbered, { type: "written" });
  // @ts-expect-error: the state has texts
  feed(raft, numbers, named, { type: "written" });
  // @ts-expect-error: the input has a number
  expect(() => feed(raft, texts, named, { type: "meeting", with: 2, incarnation: 1 })).toThrow("has with: 2");
  // @ts-expect-error: the input has a text
  expect(() => feed(raft, numbers, numbered, { type: "meeting", with: "2", incarnation: 1 })).toThrow('has with: "2"');
  // @ts-expect-error: the list has both kinds
  boot(raft, { self: "web-a", processes: ["web-a", 2] }, 1);
  // @ts-expect-error: `self` is neither a number nor a text
  expect(() => boot(raft, { ...numbers, self: true }, 1)).toThrow("self is true");
});
