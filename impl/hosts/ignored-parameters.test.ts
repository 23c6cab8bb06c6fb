import { describe, expect, test } from "vitest";
import { registry } from "../../model/catalogue/registry.ts";
import type { Model } from "../../spec/model.ts";
import { raftProductionModel } from "../algorithms/raft-production/model.ts";
import { createMemoryCluster } from "./memory/index.ts";
import { createElector } from "./portable/index.ts";
import { createRunner } from "./runner/index.ts";
import { NamedCluster } from "./test/named-cluster.ts";

type Host = (algorithm: Model, parameters: unknown, onWarning: (warning: Error) => void) => unknown;

const hosts: Readonly<Record<string, Host>> = {
  createMemoryCluster: (algorithm, parameters, onWarning) =>
    createMemoryCluster({ algorithm, parameters, size: 3, onWarning }),
  createElector: (algorithm, parameters, onWarning) =>
    createElector({ ...new NamedCluster().describe("3"), processes: [1, 2, 3], algorithm, parameters, onWarning }),
  createRunner: ({ protocol }, parameters, onWarning) =>
    createRunner({
      protocol,
      cluster: { self: 3, processes: [1, 2, 3], parameters: parameters as never },
      send() {},
      storage: { load: () => null, save() {} },
      onWarning,
    }).stop(),
};

async function listWarnings(host: string, algorithm: string, parameters: unknown): Promise<readonly string[]> {
  const warnings: string[] = [];
  await hosts[host]!(registry[algorithm]!.model, parameters, ({ message }) => warnings.push(message));
  return warnings;
}

describe.for(Object.keys(hosts))("%s", (host) => {
  test.for([
    ["omni-paxos", { priority: { 7: 5 } }, 'parameters.priority names "7", which is no process\nGive one of [1,2,3].'],
    ["omni-paxos", { priority: new Map([[1, 5]]) }, "parameters.priority is a Map or a Set, which omni-paxos does not"],
    ["raft-production", { priority: new Map([[1, 5]]), transfer: true }, "parameters.priority is a Map or a Set"],
    ["omni-paxos", new Map([["priority", { 1: 5 }]]), "parameters is a Map or a Set"],
    ["zookeeper", { log: { 1: 5 } }, "parameters.log has 5 for process 1, from which zookeeper gets no acceptedEpoch"],
    ["raft", { log: { 1: { term: 1 } } }, 'parameters.log has {"term":1} for process 1, from which raft gets no index'],
  ] as const)("refuses what %s would ignore, case %#", async ([algorithm, parameters, mistake]) => {
    await expect(listWarnings(host, algorithm, parameters)).rejects.toThrow(`${host}: ${mistake}`);
  });

  test.for(["paxos", "synod"])("suggests the name of a misspelt parameter of %s", async (algorithm) => {
    const complete = registry[algorithm]!.model.parameters as object;
    for (const parameters of [{ backoff: false }, { ...complete, backoff: false }]) {
      const refusal = `${host}: there is no parameter backoff in ${algorithm}\nDid you mean backOff?`;
      await expect(listWarnings(host, algorithm, parameters)).rejects.toThrow(refusal);
    }
  });

  test.for([
    [
      "omni-paxos",
      { priority: null },
      "init failed, and parameters.priority is null\nLeave it out to get its default.",
    ],
    [
      "chang-roberts",
      { initiators: new Set([1]) },
      "init failed, and parameters.initiators is a Set\nGive an array, such as [...set].",
    ],
    ["raft-production", { ...raftProductionModel.parameters, priority: null }, "priority is null: give something like"],
    ["raft-production", { learners: new Set([1]) }, "learners is a Set: give something like []"],
  ] as const)("names the parameter with which %s cannot start, case %#", async ([algorithm, parameters, mistake]) => {
    await expect(listWarnings(host, algorithm, parameters)).rejects.toThrow(`${algorithm}: ${mistake}`);
  });

  test("accepts right values", async () => {
    expect(await listWarnings(host, "zookeeper", { log: { 1: { epoch: 1, counter: 2 } } })).toEqual([]);
    expect(await listWarnings(host, "paxos", { backOff: false })).toEqual([]);
    expect(await listWarnings(host, "record-lease", { versions: 9, disconnects: true })).toEqual([]);
  });
});

test("A cluster in memory has no names, and says so", async () => {
  const creation = listWarnings("createMemoryCluster", "omni-paxos", { priority: { "web-0": 5 } });
  await expect(creation).rejects.toThrow('parameters.priority names "web-0", which is no process');
});

test("The types of a cluster in memory allow some of the parameters, but no wrong one", () => {
  const options = { algorithm: raftProductionModel, size: 3 };
  const cluster = createMemoryCluster({ ...options, parameters: { priority: { 2: 1 } } });
  cluster.advance(20);
  expect(cluster.leaders.map(({ id }) => id)).toEqual([2]);
  // @ts-expect-error: there is no such parameter
  expect(() => createMemoryCluster({ ...options, parameters: { priorty: {} } })).toThrow("priorty");
});

test.for([
  [{ parameters: { priority: new Map([["web-2", 5]]) } }, "parameters.priority is a Map"],
  [{ algorithm: registry["zookeeper"]!.model, parameters: { log: { "web-2": 5 } } }, "has 5 for process web-2,"],
] as const)("An elector with names shows them in its refusal: case %#", async ([options, mistake]) => {
  await expect(new NamedCluster().start("web-0", options)).rejects.toThrow(mistake);
});

test("A misspelt parameter gets its error, and no advice on the names in it", async () => {
  const creation = new NamedCluster().start("web-0", { parameters: { priorty: { "web-1": 1 } } });
  await expect(creation).rejects.toThrow("no parameter priorty in raft-production\nDid you mean priority?");
});

test.for(["createElector", "createMemoryCluster"])("%s names the switch that causes a lack", async (host) => {
  const remedies = async (algorithm: string, parameters: unknown): Promise<readonly unknown[]> =>
    (await listWarnings(host, algorithm, parameters)).map((warning) => warning.split("\n")[1]);
  expect(await remedies("token-ring", { generations: true, skip: false, regenerate: true })).toEqual([
    "For failover, put skip: true into parameters.",
  ]);
  expect(await remedies("token-ring", {})).toEqual([]);
  expect(await remedies("token-ring", { generations: false, skip: false, regenerate: false })).toEqual([
    expect.stringMatching(/skip: true.*generations: true/),
  ]);
  expect(await remedies("synod", { backOff: false })).toEqual(["Use Raft if you need that."]);
});
