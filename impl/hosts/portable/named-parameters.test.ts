import { describe, expect, test, vi } from "vitest";
import { registry } from "../../../model/catalogue/registry.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import { isOmniPaxosMessage } from "../../algorithms/omni-paxos/index.ts";
import { omniPaxosModel } from "../../algorithms/omni-paxos/model.ts";
import { NamedCluster, names } from "../test/named-cluster.ts";
import { createElector, numberOf } from "./index.ts";

type Id = (name: string) => string | number;

/** Each of our parameters that names processes. */
const cases: readonly (readonly [algorithm: string, write: (id: Id) => object])[] = [
  ["chang-roberts", (id) => ({ initiators: [id("web-1")] })],
  ["omni-paxos", (id) => ({ priority: { [id("web-1")]: 5 } })],
  ["paxos", (id) => ({ quorums: { phase1: [[id("web-1"), id("web-2")]], phase2: "majorities" } })],
  ["synod", (id) => ({ quorums: { phase1: [[id("web-1")]], phase2: [[id("web-1")]] } })],
  ["raft", (id) => ({ log: { [id("web-1")]: { term: 1, index: 1 } } })],
  ["raft-log", (id) => ({ voters: [id("web-1")] })],
  [
    "raft-log",
    (id) => ({ logs: { [id("web-1")]: [{ type: "configuration", term: 1, voters: { current: [id("web-1")] } }] } }),
  ],
  ["raft-production", (id) => ({ priority: { [id("web-1")]: 1 }, log: { [id("web-1")]: { term: 1, index: 1 } } })],
  ["raft-production", (id) => ({ learners: [id("web-1")], witnesses: [id("web-2")] })],
  ["zookeeper", (id) => ({ log: { [id("web-1")]: { epoch: 0, counter: 1 } } })],
];

/** Starts one process of a wrapper with another name, and returns the parameters that its reducer gets. */
async function start(algorithm: string, given: object, changes: Partial<Protocol> = {}) {
  const { model } = registry[algorithm]!;
  const cluster = new NamedCluster();
  let read: unknown;
  const init: Protocol["init"] = (own, durable) => {
    read = own.parameters;
    return model.protocol.init(own, durable);
  };
  await cluster.start("web-0", {
    algorithm: { ...model, protocol: { ...model.protocol, name: "mine", init, ...changes } },
    isMessage: () => true,
    parameters: { ...Object(model.parameters), ...given },
  });
  return { read, warnings: cluster.warnings.map(({ message }) => message) };
}

describe.for(cases)("%s, case %#", ([algorithm, write]) => {
  test.for([String, numberOf])("the reducer gets numbers, whether the program writes names or numbers", async (id) => {
    const { read, warnings } = await start(algorithm, write(id));
    expect(read).toMatchObject(write(numberOf));
    expect([JSON.stringify(read).includes("web-"), warnings]).toEqual([false, []]);
  });

  const misspelt = write((name) => name.replace("-1", "-l"));
  const message = expect.stringMatching(
    /parameters\.\w+ names "web-l", which is no process\nGive one of \[?web-0, ?web-1/,
  );

  test("a name that is no process is refused", async () => {
    await expect(start(algorithm, misspelt)).rejects.toMatchObject({ code: "option", message });
  });
});

test.for([
  { priority: { gone: 1 } },
  { log: { gone: { term: 1, index: 1 } } },
  { learners: ["gone"] },
  { witnesses: ["gone"] },
])("The default algorithm refuses %j", async (parameters) => {
  await expect(new NamedCluster().start("web-0", { parameters })).rejects.toThrow('"gone", which is no process');
});

describe("Omni-Paxos beside a protocol that does not read names", () => {
  const ignoring = {
    ...omniPaxosModel,
    protocol: { ...omniPaxosModel.protocol, namesInParameters: { priority: "text" } },
  };

  async function meet(earlier: object, later: object): Promise<NamedCluster> {
    const cluster = new NamedCluster();
    await cluster.start("web-0", { algorithm: ignoring, parameters: { priority: earlier } });
    await vi.advanceTimersByTimeAsync(1000);
    await cluster.start("web-1", { algorithm: omniPaxosModel, parameters: { priority: later } });
    await vi.advanceTimersByTimeAsync(10_000);
    return cluster;
  }

  test("is refused, since the two would give a ballot to different owners", async () => {
    const { errors } = await meet({ "web-1": 5 }, { "web-1": 5 });
    expect(errors[0]).toMatchObject({ code: "parameters", message: expect.stringContaining("parameters, protocol") });
  });

  test("is refused with both values if these differ", async () => {
    const { errors } = await meet({ "web-1": 5 }, { "web-1": 6 });
    expect(errors.map(({ message }) => message)).toEqual([expect.stringContaining('{"web-1":6}} here')]);
  });
});

test.for(names)("Omni-Paxos elects %s if that name has the priority", async (name) => {
  const options = { algorithm: omniPaxosModel, isMessage: isOmniPaxosMessage, parameters: { priority: { [name]: 5 } } };
  expect(await new NamedCluster().elect(options)).toEqual([name]);
});

test("Paxos elects with quorums of names", async () => {
  const { model, isMessage } = registry["paxos"]!;
  const quorums = { phase1: [["web-0", "web-2"]], phase2: [["web-0"], ["web-2"]] };
  const cluster = new NamedCluster();
  const leaders = await cluster.elect({ algorithm: model, isMessage, parameters: { quorums, backOff: true } });
  expect([leaders.length, cluster.errors]).toEqual([1, []]);
});

test("The types allow a name as a key, but not as a priority", async () => {
  const cluster = new NamedCluster();
  const algorithm = { algorithm: omniPaxosModel, isMessage: isOmniPaxosMessage };
  await createElector({ ...cluster.describe("web-0"), ...algorithm, parameters: { priority: { "web-0": 5 } } });
  // @ts-expect-error: a priority is a number
  await createElector({ ...cluster.describe("web-1"), ...algorithm, parameters: { priority: { "web-0": "5" } } });
  expect(cluster.warnings).toEqual([]);
});

describe("a parameter that a program has added", () => {
  test.for([{ zone: "web-1" }, { weights: { "web-1": 5 } }, { sites: { east: ["web-1"] } }, { "web-1": 5 }])(
    "is refused if it has a name, and the protocol does not describe it: %j",
    async (given) => {
      await expect(start("bully", given)).rejects.toThrow('Write numberOf("web-1")');
    },
  );

  test.for([
    ["values", numberOf("web-1")],
    ["text", "web-1"],
  ] as const)("is read as the protocol declares: %s", async ([place, favourite]) => {
    const started = await start("raft", { favourite: "web-1" }, { namesInParameters: { favourite: place } });
    expect(started).toEqual({ read: { log: {}, favourite }, warnings: [] });
  });

  test("is refused if the name is not in the declared place", async () => {
    const creation = start("raft", { weights: { "web-1": 5 } }, { namesInParameters: { weights: "values" } });
    await expect(creation).rejects.toThrow('parameters.weights has the name "web-1"');
  });

  test("is refused if the protocol declares that it has no names, or declares an unknown place", async () => {
    await expect(start("raft", { zone: "web-1" }, { namesInParameters: { zone: [] } })).rejects.toThrow(
      'createElector: parameters.zone has the name "web-1", but mine knows processes only by their numbers\nWrite numberOf("web-1"), or add zone: "keys" or "values" to the protocol\'s namesInParameters. If the protocol wants the text, add zone: "text".',
    );
    await expect(start("raft", { zone: 1 }, { namesInParameters: { zone: "key" as never } })).rejects.toThrow(
      'namesInParameters of mine has zone: "key"',
    );
  });
});

test("numberOf says what it needs if a variable is not set", () => {
  expect(() => numberOf(undefined as never)).toThrow("numberOf: the name is undefined");
});
