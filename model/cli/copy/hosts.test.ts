/** An unchanged copy behaves as its original in every host. A changed one works, or gets an error at the start. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { epochAt } from "../../../impl/hosts/first-epoch.ts";
import { createMemoryCluster } from "../../../impl/hosts/memory/index.ts";
import { standard } from "../../../impl/hosts/portable/standard.ts";
import { isRaftMessage } from "../../../spec/algorithms/raft/messages.ts";
import type { Model } from "../../../spec/model.ts";
import { registry } from "../../catalogue/registry.ts";
import { calmScenario, explore } from "../../checker/index.ts";
import { packageRoot } from "../../package-root.ts";
import { loadModel } from "../load/load.ts";
import { parametersFrom } from "../options/parameters.ts";
import { recorded } from "../test/fixtures/one-scenario.ts";
import { copyAlgorithm } from "./copy.ts";
import {
  amongTabs,
  betweenProcesses,
  Electors,
  inMemory,
  inRunners,
  names,
  passTicks,
  record,
} from "./test/scripts.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-copy-hosts-"));
afterAll(() => rmSync(directory, { recursive: true }));

let files = 0;

async function load(text: string): Promise<Model> {
  const file = `copy-${++files}.ts`;
  writeFileSync(join(directory, file), text);
  return (await loadModel(file, directory)).model;
}

type Edit = readonly [from: string | RegExp, to: string];

/** A copy in which each edit is made everywhere. */
function copy(algorithm: string, ...edits: readonly Edit[]): Promise<Model> {
  let text = copyAlgorithm(algorithm, algorithm);
  for (const [from, to] of edits) {
    expect(text).toMatch(from);
    text = text.replaceAll(from, to);
  }
  return load(text);
}

/** Parameters to try beside none at all: some of them, and a misspelt one. */
const someParameters: Readonly<Record<string, readonly object[]>> = {
  raft: [{}, { logs: {} }, { log: { "web-2": 5 } }],
  "raft-production": [{ leaderLease: true }, { learners: ["web-1"], transfer: true }, { lease: true }],
  "raft-log": [{ emptyEntry: true }],
  paxos: [{ backOff: true }, {}],
  synod: [{ backOff: true }],
  "omni-paxos": [{}],
  zookeeper: [{}, { log: { "web-2": 5 } }, { log: { 1: 5 } }],
  "record-lease": [{ disconnects: true }],
  "token-ring": [{ skip: true }],
  "chang-roberts": [{ announce: true }],
  "itai-rodeh": [{ rounds: true }, { identities: 3 }],
};

const inGate = ["raft-production", "token-ring"];

for (const [name, { model: original, isMessage }] of Object.entries(registry)) {
  const tags = inGate.includes(name) ? ["long", "gate"] : ["long"];

  test(`An unchanged copy of ${name} sends, stores and reports what the original does`, { tags }, async () => {
    const unchanged = await copy(name);
    const scripts = [betweenProcesses, inMemory, inRunners, ...(name === "lease" ? [amongTabs] : [])];
    for (const script of scripts) {
      for (const parameters of [undefined, ...(someParameters[name] ?? [])]) {
        const tell = (model: Model): Promise<readonly string[]> =>
          record(model, (story) => script(story, model, parameters));
        const expected = await tell(original);
        const where = `${script.name} with ${JSON.stringify(parameters)}`;
        expect(await tell(unchanged), where).toEqual(expected);
        expect(
          expected.filter((line) => line.includes(": TypeError undefined")),
          where,
        ).toEqual([]);
        const isRun = parameters === undefined && (isMessage !== null || script !== betweenProcesses);
        if (isRun) expect(expected.join("\n"), where).toMatch(/leads:|"leader":\d/);
        if (script !== inRunners) expect(expected.join("\n"), where).not.toContain("stored-state");
      }
    }
  });
}

test.for(Object.keys(registry))(
  "An unchanged copy of %s starts as the original does",
  { tags: ["long", "gate"] },
  async (name) => {
    const start = (algorithm: Model): Promise<readonly string[]> =>
      record(algorithm, async (story) => {
        const { protocol } = algorithm;
        for (const processes of [[1, 2, 3], names]) {
          const cluster = { self: processes[0], processes, parameters: null };
          const { needs, lacks } = protocol.hostRequirements!(cluster as never);
          story.note("requirements", { needs, lacks });
        }
        const cluster = createMemoryCluster({ algorithm, size: 3, ...story.listen("cluster") });
        cluster.advance(10);
        story.note(
          "leaders",
          cluster.leaders.map(({ id }) => id),
        );
        const electors = new Electors(story, { algorithm });
        await electors.start("web-0");
        await electors.close("web-0");
      });
    expect(await start(await copy(name))).toEqual(await start(registry[name]!.model));
  },
);

/** Starts three processes, lets them run, and closes them. */
function run(algorithm: Model, options: object = {}): Promise<readonly string[]> {
  return record(algorithm, async (story) => {
    const electors = new Electors(story, { algorithm, ...options });
    await electors.startAll();
    await passTicks(20);
    await electors.close(...names);
  });
}

const listComplaints = (lines: readonly string[]): readonly string[] =>
  lines.filter((line) => /^\d+ (error|warning|start) of/.test(line));
const listEpochs = (lines: readonly string[]): readonly number[] =>
  lines.flatMap((line) => /leads: .*"epoch":(\d+)/.exec(line)?.[1] ?? []).map(Number);
/** The epoch from the clock, after a few elections. */
const firstEpoch = expect.closeTo(epochAt(Date.UTC(2026, 0, 1)), -1);

describe("A changed copy", { tags: "long" }, () => {
  const sendsLoad: Edit = ['{ type: "AppendEntries", term }', '{ type: "AppendEntries", term, load: 0 }'];
  const acceptsLoad: Edit = ["AppendEntries: { term: natural }", "AppendEntries: { term: natural, load: natural }"];

  test("with a further field keeps one leader, whose epoch comes from the clock", { tags: "gate" }, async () => {
    const lines = await run(await copy("raft", sendsLoad, acceptsLoad));
    expect([listEpochs(lines), listComplaints(lines)]).toEqual([[firstEpoch], []]);
  });

  test("uses the option isMessage instead of its own test", async () => {
    const lines = await run(await copy("raft", sendsLoad), { isMessage: () => true });
    expect(listEpochs(lines)).toEqual([firstEpoch]);
    const refusing = await run(await copy("raft", sendsLoad, acceptsLoad), { isMessage: isRaftMessage });
    expect(listEpochs(refusing).length).toBeGreaterThan(1);
  });

  const restartDiffers: Edit = ["leader: null, ...durable }", "leader: null, ...durable, hasRestarted: true }"];
  const storesRound: Edit[] = [
    ["=> ({ term, votedFor, log }),", "=> ({ round: term, votedFor, log }),"],
    ["leader: null, ...durable }", "leader: null, term: durable.round, votedFor: durable.votedFor, log: durable.log }"],
  ];

  test.each<[string, string, readonly Edit[]]>([
    ["raft", '"load":0}, which the isMessage of its model refuses', [sendsLoad]],
    ["raft", "has no timer election", [[/\belection\b(?=[":])/g, "vote"]]],
    ["raft", "has no message AppendEntries with the field term", [[/\bAppendEntries\b/g, "Beat"]]],
    ["raft", 'returns like: "rafts"', [['like: "raft"', 'like: "rafts"']]],
    ["raft", "hostEpochs.durable misses an epoch", storesRound],
    ["raft", "would behave as after a restart", [restartDiffers]],
    ["raft-production", "has no message RequestPreVote", [[/\bRequestPreVote\b/g, "Poll"]]],
    ["raft-production", "has no state with the field votedFor", [[/\bvotedFor\b/g, "choice"]]],
    ["raft-production", "has no parameter learners", [[/\blearners\b/g, "observers"]]],
    ["zookeeper", "has no message leaderInfo", [[/\bleaderInfo\b/g, "offer"]]],
    ["paxos", "has no parameter quorums", [[/\bquorums\b/g, "sets"]]],
  ])("of %s is refused at the start: %s", async (name, mistake, edits) => {
    const algorithm = await copy(name, ...edits);
    const lines = await run(algorithm);
    expect(lines).toEqual(names.map(() => expect.stringContaining(mistake)));
    expect(lines[0]).toContain("throws: HostError option");
    // A cluster in memory has no network, and so no test of messages.
    if (edits[0] !== sendsLoad) expect(() => createMemoryCluster({ algorithm, size: 3 })).toThrow(mistake);
  });

  test("with a renamed message runs without like, as the error advises", async () => {
    const lines = await run(await copy("raft", [/\bAppendEntries\b/g, "Beat"], ['like: "raft", ', ""]));
    expect([listEpochs(lines), listComplaints(lines)]).toEqual([[firstEpoch], []]);
  });

  test("whose leader steps down later also holds back its votes longer after a restart", async () => {
    const countTicks = async (algorithm: Model): Promise<number> => {
      const lines = await record(algorithm, async (story) => {
        const electors = new Electors(story, { algorithm });
        await electors.startAll();
        await electors.close(...names);
        story.note("restart", "");
        await electors.startAll();
        await electors.close(...names);
      });
      const [restart, led] = [/restart:/, /leads:/].map((what) =>
        Number.parseInt(lines.findLast((line) => what.test(line))!, 10),
      );
      return (led! - restart!) / 250;
    };
    expect(await countTicks(await copy("raft-production"))).toBeLessThan(9);
    expect(await countTicks(await copy("raft-production", ["quorum: 3", "quorum: 9"]))).toBeGreaterThanOrEqual(9);
  });

  test.each([[false], [""], [{}], [[]]])("can store %j", async (value) => {
    const { protocol } = await copy(
      "bully",
      [/^ {2}init: .*/gm, "  init: (_cluster, durable) => ({ durable }),"],
      [/^ {2}durable: .*/gm, `  durable: () => (${JSON.stringify(value)}),`],
    );
    expect(protocol.init({ self: 1, processes: [1, 2], parameters: null }, value)).toEqual({ durable: value });
  });
});

describe("A copy with an added parameter", { tags: "long" }, () => {
  const adds: Edit = [/^const (tokenRingDefaults|usualParameters): .* = \{/gm, "$& patience: 2,"];

  test("elects if it gets only that parameter", { tags: "gate" }, async () => {
    const lines = await run(await copy("token-ring", adds), { parameters: { patience: 3 } });
    expect([listEpochs(lines).length, listComplaints(lines)]).toEqual([1, []]);
  });

  test("keeps the switches on, with that parameter and without it", async () => {
    const { protocol } = await copy("paxos", adds);
    expect(protocol.completeParameters!({ patience: 3 })).toMatchObject({ backOff: true, patience: 3 });
    expect(protocol.completeParameters!({ patience: undefined })).toMatchObject({ backOff: true, patience: 2 });
    expect(protocol.completeParameters!({})).toMatchObject({ backOff: true, patience: 2 });
  });

  const addsToRaft: Edit = [/^const raftDefaults: .* = \{/gm, "$& beat: 1, load: null,"];

  test("is refused if that parameter makes it send what its test refuses", async () => {
    const field = "...(cluster.parameters.load && { load: cluster.parameters.load })";
    const sends: Edit = ['{ type: "AppendEntries", term }', `{ type: "AppendEntries", term, ${field} }`];
    const algorithm = await copy("raft", addsToRaft, sends);
    expect(listComplaints(await run(algorithm))).toEqual([]);
    expect((await run(algorithm, { parameters: { load: 7 } }))[0]).toContain('"load":7}, which the isMessage');
  });

  test("is refused if a text sets a timer", async () => {
    const timers: Edit = [
      /timers: \(\) =>(.*)heartbeat: 1/g,
      "timers: ({ parameters }) =>$1heartbeat: parameters.beat",
    ];
    const options = { algorithm: await copy("raft", addsToRaft, timers), size: 3, parameters: { beat: "2" } };
    expect(() => createMemoryCluster(options)).toThrow('the timer heartbeat of my-raft lasts "2" ticks');
  });

  test("takes it from --set, although its model has no parameters", async () => {
    const model = await copy("bully", [/^ {2}usesList: /gm, "  defaults: { patience: 1 },\n$&"]);
    expect(parametersFrom({ patience: "2" }, model)).toEqual({ patience: 2 });
  });
});

test("A copy of raft-production hands over with the parameters that its reader is told", { tags: "long" }, async () => {
  const { out } = await recorded(["new", "handover.mts", "--from", "raft-production"], { directory });
  const text = readFileSync(join(directory, "handover.mts"), "utf8");
  const page = readFileSync(join(packageRoot(), "docs/reference/checker/protocols.md"), "utf8");
  const places = [out, text, page.slice(page.indexOf("### Run a copy"))];
  const switches = places.map((place) => /parameters: \{ (\w+): true \}/.exec(place)?.[1]);
  expect(switches).toEqual(places.map(() => switches[0]));
  const algorithm = await load(text);
  const parameters = { [switches[0]!]: true };
  expect({ ...Object(algorithm.parameters), ...parameters }).toEqual(standard.parameters);

  /** Whether another process leads one tick after a request, and one tick after `close()`. */
  async function tryHandovers(options: object): Promise<readonly boolean[]> {
    const results: boolean[] = [];
    await record(algorithm, async (story) => {
      const electors = new Electors(story, options);
      await electors.startAll();
      const [, first] = electors.leader!;
      const heir = [...electors.running.values()].find((other) => other !== first)!;
      first.ask({ type: "transfer", to: heir.id });
      await passTicks(1);
      results.push(heir.reign !== null);
      await passTicks(8);
      const [, last] = electors.leader!;
      void last.close();
      await passTicks(1);
      results.push(electors.leader !== undefined && electors.leader[1] !== last);
      await electors.close(...names);
    });
    return results;
  }
  expect(await tryHandovers({})).toEqual([true, true]);
  expect(await tryHandovers({ algorithm, parameters })).toEqual([true, true]);
  expect(await tryHandovers({ algorithm })).toEqual([false, false]);
});

describe("A copy with another durable state, on the disks of its earlier version", { tags: "long" }, () => {
  const storesObject: Edit[] = [
    ["durable: ({ generation }) => generation,", "durable: ({ generation }) => ({ generation }),"],
    ["(generation, shift) => shift(generation)", "({ generation }, shift) => ({ generation: shift(generation) })"],
  ];
  const init = /^ {2}init: .*/gm;

  /** What happens before and after the upgrade. */
  async function upgrade(newInit: string): Promise<readonly (readonly string[])[]> {
    const before = await copy("token-ring");
    const after = await copy("token-ring", ...storesObject, [init, newInit]);
    let count = 0;
    const lines = await record(before, async (story) => {
      const electors = new Electors(story, {});
      // These epochs are above the clock, so later ones can only come from the disks.
      await electors.startAll({ algorithm: before, firstEpoch: 2e9 });
      await electors.close(...names);
      count = story.lines.length;
      await electors.startAll({ algorithm: after });
      await electors.close(...names);
    });
    return [lines.slice(0, count), lines.slice(count)];
  }

  test("stops with a code and the remedy if init does not read the old form", async () => {
    const [, after] = await upgrade(
      'init: (_ring, stored) => ({ role: "waiting", generation: stored?.generation ?? 0 }),',
    );
    const error = expect.stringMatching(
      /RangeError stored-state .*\nIf you have changed durable\(\), let init also read/,
    );
    expect([listEpochs(after!), listComplaints(after!)]).toEqual([[], names.map(() => error)]);
  });

  test("does not overwrite a stored number that has another name now", async () => {
    const { protocol } = await copy(
      "raft",
      ["=> ({ term, votedFor, log }),", "=> ({ currentTerm: term, votedFor, log }),"],
      ["leader: null, ...durable }", "leader: null, ...durable, term: durable.currentTerm }"],
    );
    const stored = { term: 7, votedFor: 2, log: { term: 0, index: 0 } };
    expect(() => protocol.init({ self: 1, processes: [1, 2], parameters: null }, stored)).toThrow(
      "gets no currentTerm",
    );
  });

  test("continues its epochs with the init of the manual", async () => {
    const page = readFileSync(join(packageRoot(), "docs/reference/checker/protocols.md"), "utf8");
    const [before, after] = await upgrade(/^init\(_ring, stored[\s\S]*?^\},$/m.exec(page)![0]);
    expect(listComplaints(after!)).toEqual([]);
    expect(listEpochs(after!)[0]).toBeGreaterThan(Math.max(2e9, ...listEpochs(before!)));
  });
});

test("The checker fills in the defaults before the model reads the parameters", () => {
  const seen = new Set<unknown>();
  const { model } = registry["raft"]!;
  const requests: Model["requests"] = (process, configuration) => {
    seen.add(configuration.parameters);
    return model.requests!(process, configuration);
  };
  const scenario = { ...calmScenario, nodes: 2, requests: 1, bounds: { term: 1 } };
  explore({ ...model, requests }, scenario, { parameters: {} });
  expect([...seen]).toEqual([{ log: {} }]);
});

test("The terms have the parameters as they were given, if these name each switch", async () => {
  const lines = await run(registry["paxos"]!.model, { parameters: { backOff: true } });
  expect(lines.join("").replaceAll("\\", "")).toContain('"parameters":{"backOff":true}');
});

test("A copy that 0.5.0 has written is checked and runs as before", { tags: ["long", "gate"] }, async () => {
  const old = await load(readFileSync(join(packageRoot(), ".ci/test/stored/released/0.5.0-copy.txt"), "utf8"));
  expect(
    (await recorded(["check", `./copy-${files}.ts`, "--bound", "term=2", "--requests", "0"], { directory })).status,
  ).toBe(0);
  const lines = await run(old, { isMessage: isRaftMessage });
  expect([listEpochs(lines), listComplaints(lines)]).toEqual([[1], []]);
  // It keeps its defaults to itself, so its requests need all parameters.
  const partial = await run(old, { isMessage: isRaftMessage, parameters: {} });
  expect(partial).toEqual(names.map(() => expect.stringContaining("createElector: ")));
  expect(await run(old)).toEqual(names.map(() => expect.stringContaining("isMessage is missing")));
});

test("A copy that 0.6.0 has written is checked, and runs with its own guards", { tags: ["long", "gate"] }, async () => {
  const old = await load(readFileSync(join(packageRoot(), ".ci/test/stored/released/0.6.0-copy.txt"), "utf8"));
  expect(
    (await recorded(["check", `./copy-${files}.ts`, "--bound", "term=2", "--requests", "0"], { directory })).status,
  ).toBe(0);
  const lines = await run(old);
  expect([listEpochs(lines), listComplaints(lines)]).toEqual([[firstEpoch], []]);
});
