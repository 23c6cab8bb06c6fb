/** Each host names the slip if its algorithm is the wrong thing. */
import { describe, expect, test, vi } from "vitest";
import * as leaseModule from "../algorithms/lease/index.ts";
import { leaseModel } from "../algorithms/lease/model.ts";
import * as raftModule from "../algorithms/raft/index.ts";
import * as modelModule from "../algorithms/raft/model.ts";
import { createTabElector } from "./browser/index.ts";
import { createMemoryCluster } from "./memory/index.ts";
import { createElector as createNodeElector } from "./node/index.ts";
import { createElector } from "./portable/index.ts";
import { createRunner } from "./runner/index.ts";
import { Bus, createMemoryStorage } from "./test/bus.ts";
import { Fleet } from "./test/fleet.ts";

const { raft, isRaftMessage: isMessage } = raftModule;
const { raftModel } = modelModule;

const inMemory = async (algorithm: unknown): Promise<unknown> => createMemoryCluster({ algorithm, size: 3 } as never);

function overBus(algorithm: unknown): Promise<unknown> {
  const services = { transport: new Bus().connect(), storage: createMemoryStorage() };
  return createElector({ id: 1, processes: [1], ...services, algorithm } as never);
}

/** Without a `dataDir`, it can open nothing. */
function overTcp(algorithm: unknown): Promise<unknown> {
  return createNodeElector({ id: 1, processes: { 1: "127.0.0.1:1" }, algorithm, isMessage } as never);
}

describe.each([
  ["createElector over any transport", overBus, { code: "option" }],
  ["createElector over TCP", overTcp, { code: "option" }],
  ["createMemoryCluster", inMemory, { name: "RangeError" }],
])("%s, which takes a model, refuses", (_, create, kind) => {
  test.each<[string, unknown, RegExp]>([
    ["a protocol", raft, /algorithm is a protocol, and not its model\nGive a model, such as raftModel/],
    ["the module of a model", modelModule, /algorithm is a whole module\nGive its export raftModel\./],
    ["the module of a protocol", raftModule, /a whole module\nGive a model, such as raftModel/],
    ["a module in CommonJS", { __esModule: true, default: raftModel }, /Give its export default\./],
    ["a name", "raft", /algorithm is a text\nGive a model, .*not its name/],
    ["a promise", Promise.resolve(raftModel), /algorithm is a promise\nAwait it/],
    ["a number", 3, /algorithm is 3\nGive a model/],
    ["a function", raft.step, /algorithm has no protocol\nGive a model/],
    ["a model in place of its protocol", { protocol: raftModel }, /algorithm.protocol has no function init/],
    ["half a protocol", { protocol: { ...raft, timers: undefined } }, /algorithm.protocol has no function timers/],
  ])("%s", async (_, algorithm, text) => {
    await expect(create(algorithm)).rejects.toMatchObject({ ...kind, message: expect.stringMatching(text) });
  });
});

test("createMemoryCluster points to the import if its algorithm is undefined", async () => {
  await expect(inMemory(undefined)).rejects.toThrow(/algorithm is missing\n.*check the name in its import/);
});

test("An object with only a protocol is a model, even if it is a module", async () => {
  await expect(inMemory({ [Symbol.toStringTag]: "Module", protocol: raft })).resolves.toBeDefined();
});

test("createElector runs its default without an algorithm, unless isMessage hints at a wrong import", async () => {
  const fleet = new Fleet();
  const wrong = fleet.start([1], [1], { algorithm: undefined, isMessage });
  await expect(wrong).rejects.toThrow(/algorithm is undefined\n.*its import/);
  await fleet.start([1], [1], { algorithm: undefined, isMessage: undefined });
  await fleet.whenReady([1]);
});

test.each<[string, unknown, RegExp]>([
  ["a model", leaseModel, /no function init\nGive a protocol, such as lease .*give model.protocol/],
  ["a module", leaseModule, /a whole module\nGive its export lease\./],
  ["a name", "lease", /is a text\nGive a protocol, such as lease/],
  ["a protocol that is no lease", raft, /algorithm is raft, which has no timer lease/],
])("createTabElector refuses %s", (_, algorithm, text) => {
  const create = (): unknown => createTabElector({ name: "sync", algorithm } as never);
  expect(create).toThrow(TypeError);
  expect(create).toThrow(text);
});

test.each<[string, unknown, RegExp]>([
  ["a module", raftModule, /the protocol is a whole module\nGive its export raft\./],
  ["a name", "raft", /the protocol is a text/],
  ["undefined", undefined, /the protocol is missing\n.*check the name in its import/],
])("createRunner refuses %s", (_, protocol, text) => {
  const options = { protocol, cluster: { self: 1, processes: [1] }, send: vi.fn(), storage: createMemoryStorage() };
  expect(() => createRunner(options as never)).toThrow(text);
});
