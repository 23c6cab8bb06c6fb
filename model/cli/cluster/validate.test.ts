/** Validates the logs of real clusters and of clusters in memory, both unchanged and with errors. */
import { mkdtempSync, renameSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { raft } from "../../../impl/algorithms/raft/raft.ts";
import { type LogEntry, LogWriter, type StepEntry } from "../../../impl/hosts/log.ts";
import { createMemoryCluster, type MemoryCluster } from "../../../impl/hosts/memory/index.ts";
import { always, oneLeaderPerEpoch, sometimes } from "../../../spec/index.ts";
import { anyModel, registry } from "../../catalogue/registry.ts";
import { recorded } from "../test/fixtures/recorder.ts";
import { readLog } from "./read-log.ts";
import { journalOf, journalsOf, type Validation, validated } from "./validate.ts";

const model = registry["raft"]!.model;

/** A cluster with many faults. */
function stormy(seed: number, algorithm = model, canForget = false, firstEpoch = 0): MemoryCluster {
  const cluster = createMemoryCluster({ algorithm, size: 3, seed, lossPercent: 5, diskTicks: 0.1, firstEpoch });
  cluster.advance(12.05);
  cluster.leaders[0]?.crash();
  cluster.advance(9.1);
  for (const process of cluster.processes) if (!process.isUp) process.restart();
  cluster.cut([1], [2, 3]);
  cluster.advance(10.03);
  cluster.heal();
  cluster.process(2).pause();
  cluster.advance(8.2);
  cluster.process(2).resume();
  if (canForget) cluster.process(3).wipe();
  cluster.process(3).restart();
  cluster.advance(15.1);
  return cluster;
}

const textsOf = (cluster: MemoryCluster): readonly string[] => cluster.processes.flatMap(({ logs }) => logs);

function judgement(texts: readonly string[], of = model): Validation {
  return validated(of, journalsOf(texts.map((text, i) => journalOf(`log ${i}`, text, true))));
}

test("Raft's claim about logs is checked although no log was set at the start", () => {
  expect(judgement(textsOf(stormy(1)))).toMatchObject({
    judgements: expect.arrayContaining([expect.objectContaining({ claim: "leaders are up to date", isKept: true })]),
  });
});

test("A skip from the stored value is no lost disk, so the claims are still checked", () => {
  const stoller = registry["stoller"]!.model;
  const texts = textsOf(stormy(1, stoller));
  expect(texts.some((text) => text.includes('"isRaised":true,"held":'))).toBe(true);
  expect(judgement(texts, stoller)).toMatchObject({
    judgements: expect.arrayContaining([expect.objectContaining({ claim: "one leader per epoch", isKept: true })]),
  });
});

/** Changes the entries of a log, and writes it with correct checksums. */
function rewritten(text: string, change: (entries: readonly LogEntry[]) => readonly LogEntry[]): string {
  const writer = new LogWriter();
  return change(readLog(text).entries)
    .map((entry) => writer.line(entry))
    .join("");
}

describe("logs of a cluster with many faults", () => {
  test.each(["token-ring", "bully", "raft"])("%s: every step agrees with the reducer, and no claim fails", (name) => {
    const { model: algorithm } = registry[name]!;
    for (const seed of [1, 2, 3, 4, 5]) {
      const { deviation, judgements, steps, leaders } = judgement(textsOf(stormy(seed, algorithm)), algorithm);
      expect(deviation).toBeNull();
      expect(judgements.filter(({ isKept }) => isKept === false)).toEqual([]);
      expect(steps).toBeGreaterThan(100);
      expect(leaders.length).toBeGreaterThan(1);
    }
  });

  test("may start at a later epoch than the one on the disk, also after the disk was wiped", () => {
    for (const canForget of [false, true]) {
      const { deviation, judgements } = judgement(textsOf(stormy(1, model, canForget, 1_000)));
      expect(deviation).toBeNull();
      expect(judgements.filter(({ isKept }) => isKept === false)).toEqual([]);
    }
  });

  test("are not checked for claims about the first epoch if they start at a later one", {
    tags: ["long", "gate"],
  }, () => {
    const { model: algorithm } = registry["raft-production"]!;
    const [whole, later] = [0, 1_000].map((firstEpoch) =>
      judgement(textsOf(stormy(1, algorithm, false, firstEpoch)), algorithm).judgements.find(
        ({ claim }) => claim === "a pre-vote changes no term",
      ),
    );
    expect([whole?.isKept, later?.isKept]).toEqual([true, null]);
    expect(later?.why).toMatch(/the logs begin later/);
  });

  test("are checked for two leaders of one epoch if they start at a later epoch", () => {
    const { judgements } = judgement(textsOf(stormy(1, model, false, 1_000)));
    expect(judgements.find(({ claim }) => claim === "one leader per epoch")?.isKept).toBe(true);
  });

  test.each([0, 1_000])("show two leaders of one epoch after disks were wiped, from epoch %i", (firstEpoch) => {
    const cluster = createMemoryCluster({ algorithm: model, size: 3, seed: 1, firstEpoch });
    cluster.advance(20);
    const [leader] = cluster.leaders;
    leader!.crash();
    cluster.advance(0.5);
    const others = cluster.processes.filter(({ isUp }) => isUp);
    for (const process of others) process.wipe();
    for (const process of others) process.restart();
    cluster.advance(20);
    const { judgements, leaders } = judgement(textsOf(cluster));
    expect(leaders[1]!.epoch).toBe(leaders[0]!.epoch);
    expect(judgements.filter(({ isKept }) => isKept === false)).toMatchObject([{ claim: "one leader per epoch" }]);
  });

  test("are not checked for claims that are not made if a disk is wiped", () => {
    const asked = (texts: readonly string[]): readonly string[] =>
      judgement(texts)
        .judgements.filter(({ isKept }) => isKept !== null)
        .map(({ claim }) => claim);
    expect(asked(textsOf(stormy(1)))).toContain("one leader per epoch");
    expect(asked(textsOf(stormy(1, model, true)))).not.toContain("one leader per epoch");
  });
});

describe("a model that can hide a failure", () => {
  const texts = textsOf(stormy(1));
  const { protocol } = model;

  test("is refused if its reducer changes the state that it gets", () => {
    const step: typeof protocol.step = (cluster, state, event) => {
      const [next, ...effects] = protocol.step(cluster, structuredClone(state), event);
      return [Object.assign(state as object, next), ...effects];
    };
    const init: typeof protocol.init = (...given) => structuredClone(protocol.init(...given));
    const changing = { protocol: { ...protocol, init, step }, claims: [] };
    expect(() => judgement(texts, changing)).toThrow("step has changed the state that it was given");
  });

  test("has no tick for a claim that lacks epochs, or whose witness is not seen", () => {
    const leadership: typeof protocol.leadership = (...given) => ({ leader: protocol.leadership(...given).leader });
    const claims = [oneLeaderPerEpoch(), always("empty", () => true, { witness: sometimes("never", () => false) })];
    const { judgements } = judgement(texts, { protocol: { ...protocol, leadership }, claims });
    expect(judgements.map(({ why }) => why)).toEqual([
      "it needs a leadership with an epoch",
      "its witness “never” was not seen",
    ]);
  });
});

describe("a difference to the checked code is found", () => {
  const texts = textsOf(stormy(3));
  const long = texts.reduce((best, text, i) => (text.length > texts[best]!.length ? i : best), 0);
  const changed = (change: (entries: readonly LogEntry[]) => readonly LogEntry[]): Validation =>
    judgement(texts.with(long, rewritten(texts[long]!, change)));
  const steps = (entries: readonly LogEntry[]): readonly (readonly [number, StepEntry])[] =>
    entries.flatMap((entry, i) => (entry.type === "step" ? [[i, entry] as const] : []));

  test("effects that differ from those of the reducer, in any step", { tags: ["long", "gate"] }, () => {
    fc.assert(
      fc.property(fc.nat(), (n) => {
        let line = 0;
        const { deviation } = changed((entries) => {
          const all = steps(entries);
          const [at, step] = all[n % all.length]!;
          line = at + 1;
          return entries.with(at, { ...step, effects: [...step.effects, { type: "cancelTimer", timer: "heartbeat" }] });
        });
        expect(deviation).toMatchObject({ line, why: expect.stringMatching(/the reducer answers otherwise/) });
      }),
      { numRuns: 30 },
    );
  });

  test("a timer that was not armed fires", () => {
    const { deviation } = changed((entries) => {
      const [at, step] = steps(entries).find(([, { event }]) => event.type === "timeout")!;
      return entries.toSpliced(at + 1, 0, step);
    });
    expect(deviation?.why).toMatch(/was not armed|during a write/);
  });

  test("a step during a write", () => {
    const { deviation } = changed((entries) =>
      entries.filter(
        ({ type }, i) =>
          i < 5 || type !== "written" || entries.findIndex((other, j) => j >= 5 && other.type === "written") !== i,
      ),
    );
    expect(deviation?.why).toMatch(/during a write/);
  });

  test("a write with other content", () => {
    const { deviation } = changed((entries) =>
      entries.map((entry) =>
        entry.type === "written" ? { ...entry, durable: { ...(entry.durable as object), term: 77 } } : entry,
      ),
    );
    expect(deviation).toMatchObject({ why: expect.stringMatching(/was written in place of/) });
  });

  test("a boot from another disk content", () => {
    const at = texts.findIndex((text) => (readLog(text).entries[0] as { durable?: unknown }).durable !== undefined);
    const durable = { term: 0, votedFor: null, log: { term: 0, index: 0 } };
    const other = rewritten(texts[at]!, ([boot, ...rest]) => [{ ...boot!, durable } as LogEntry, ...rest]);
    expect(judgement(texts.with(at, other)).deviation).toMatchObject({
      line: 1,
      why: expect.stringMatching(/it boots from/),
    });
  });

  test("a message that no log shows as sent, because the sender's log lacks its last lines", () => {
    const { deviation } = changed((entries) => entries.slice(0, Math.floor(entries.length / 2)));
    expect(deviation?.why).toMatch(/that log is cut off|no log|it boots from/);
  });

  test("a missing log", () => {
    expect(judgement(texts.filter((_, i) => i !== long)).deviation?.why).toMatch(/no log/);
  });

  test("a violated claim about several processes is shown with the steps before it: a vote is given twice", () => {
    // The hosts and the validation use the same reducer, which forgets its vote. So all steps agree, but two processes
    // lead in the same term.
    const forgetful = anyModel({
      ...(model as never as { claims: [] }),
      protocol: {
        ...raft,
        durable: (state: Parameters<typeof raft.durable>[0]) => ({ ...raft.durable(state), votedFor: null }),
      },
    } as never);
    const isBroken = ({ judgements }: Validation): boolean => judgements.some(({ isKept }) => isKept === false);
    let found: Validation | undefined;
    for (let seed = 0; seed < 300 && found === undefined; seed++) {
      const cluster = createMemoryCluster({ algorithm: forgetful, size: 3, seed, latencyTicks: [0.3, 1.2] });
      for (let i = 0; i < 20; i++) {
        cluster.advance(1.7);
        cluster.process(1 + (i % 3)).restart();
      }
      const validation = judgement(textsOf(cluster), forgetful);
      if (isBroken(validation)) found = validation;
    }
    const broken = found?.judgements.find(({ isKept }) => isKept === false);
    expect(broken?.claim).toMatch(/one leader per epoch|one vote per term|followers agree/);
    expect(broken?.trace?.steps.length).toBeGreaterThan(0);
  });
});

describe("interregnum validate", () => {
  const logs = textsOf(stormy(2));
  const written = (texts: readonly string[]): string => {
    const directory = mkdtempSync(join(tmpdir(), "interregnum-validate-"));
    for (const [i, text] of texts.entries()) writeFileSync(join(directory, `log-${i}.ndjson`), text);
    return directory;
  };
  const run = (texts: readonly string[], ...more: readonly string[]) =>
    recorded(["validate", written(texts), ...more], { algorithms: registry });

  test("prints the results, and ends with 0", async () => {
    const { out, err, status } = await run(logs, "--crashed");
    expect({ err, status }).toEqual({ err: "", status: 0 });
    expect(out).toContain("✓ one leader per epoch: holds at every step of the logs");
    expect(out).toMatch(/led {2}\d \(epoch 1\)/);
  });

  test("accepts the directory of `run --out`, which contains the directory `logs`", async () => {
    const kept = mkdtempSync(join(tmpdir(), "interregnum-validate-"));
    renameSync(written(logs), join(kept, "logs"));
    const { out, status } = await recorded(["validate", kept, "--crashed"], { algorithms: registry });
    expect(status).toBe(0);
    expect(out).toContain("✓ one leader per epoch: holds at every step of the logs");
  });

  test("does not blame the algorithm if the logs of a sender are missing", async () => {
    const own = logs.filter((text) => JSON.parse(text.split("\n")[0]!).process === 1);
    const { out, status } = await run(own, "--crashed");
    expect(status).toBe(1);
    expect(out.replaceAll(/\s+/g, " ")).toContain("process 1 did something that the other logs do not explain");
  });

  test("shows a step that the reducer does not take, with its file and line, and ends with 1", async () => {
    const wrong = rewritten(logs[0]!, (entries) =>
      entries.map((entry, i) => (i === 3 && entry.type === "step" ? { ...entry, effects: [] } : entry)),
    );
    const { out, status } = await run(logs.with(0, wrong), "--crashed");
    expect(status).toBe(1);
    expect(out.replaceAll(/\s+/g, " ")).toMatch(
      /✗ [^✗]*log-0\.ndjson, line 4: process 1 took a step that raft does not take/,
    );
  });

  test.each([
    [
      "that was edited",
      () => logs.with(0, logs[0]!.replace('"term":1', '"term":2')),
      ["--crashed"],
      /log-0\.ndjson, line \d+: its checksum does not fit/,
    ],
    [
      "that was cut off",
      () => logs.with(0, logs[0]!.slice(0, -9)),
      ["--crashed"],
      /log-0\.ndjson, line \d+: it was cut off/,
    ],
    ["without its end", () => logs, [], /line \d+: the log has no last line/],
    [
      "of another cluster",
      () => [...logs, rewritten(logs[0]!, ([boot, ...rest]) => [{ ...boot!, cluster: "other" } as LogEntry, ...rest])],
      ["--crashed"],
      /line 1: its cluster is "other"/,
    ],
    ["that is there twice", () => [...logs, logs[0]!], ["--crashed"], /line 1: .* is of the same boot of process 1/],
    ["that is none", () => ["what is this\n"], ["--crashed"], /line 1: it does not end with a checksum/],
  ])("refuses a log %s, with the line, and ends with 2", async (_, texts, options, message) => {
    const { out, err, status } = await run(texts(), ...options);
    expect({ out, status }).toEqual({ out: "", status: 2 });
    expect(err.replaceAll(/\s+/g, " ")).toMatch(message);
  });

  test("refuses a missing argument, a missing file, and a directory without logs", async () => {
    for (const args of [["validate"], ["validate", "nothing-here"], ["validate", written([])]]) {
      const { status, err } = await recorded(args, { algorithms: registry });
      expect(status).toBe(2);
      expect(err).toMatch(/no log|no such file|no \.ndjson files/);
    }
  });
});
