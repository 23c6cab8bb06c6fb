/** Malicious input from the network changes nothing, and is counted. */
import { mkdtempSync, readFileSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import fc from "fast-check";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { until } from "../../../model/cli/cluster/leader-watch.ts";
import { isRaftMessage } from "../../../spec/algorithms/raft/messages.ts";
import { raftModel } from "../../algorithms/raft/model.ts";
import { type Frame, greeting, mostBytes } from "../portable/frames.ts";
import { encoded } from "../test/frames.ts";
import { freePorts } from "../test/ports.ts";
import { createElector, type Elector } from "./index.ts";

/** Process 2 of three. Its timers are so long that only incoming frames have an effect. */
let victim: Elector;
let port: number;
let disk: string;
let incarnation: number;

beforeAll(async () => {
  const [one, two, three] = await freePorts(3);
  port = two!;
  const dataDir = mkdtempSync(join(tmpdir(), "interregnum-hostile-"));
  disk = join(dataDir, "process-2.json");
  const processes = { 1: `127.0.0.1:${one}`, 2: `127.0.0.1:${two}`, 3: `127.0.0.1:${three}` };
  victim = await createElector({
    id: 2,
    processes,
    algorithm: raftModel,
    isMessage: isRaftMessage,
    dataDir,
    tickMs: 1e6,
    firstEpoch: 0,
  });
  await until(() => victim.counters.writes === 1, 15_000);
  incarnation = (JSON.parse(readFileSync(disk, "utf8").split("\n")[0]!) as { incarnation: number }).incarnation;
});
afterAll(() => victim.close());

const hello: Frame = {
  cluster: "interregnum",
  from: 1,
  incarnation: 50,
  to: 2,
  toIncarnation: greeting,
  kind: "hello",
  content: "raft",
};
const terms = { members: [1, 2, 3], parameters: raftModel.parameters, epoch: 0, beatMs: 1e6, tickMs: 1e6 };

/** The hello and the terms of an incarnation of process 1, after which messages may follow. */
function greet(incarnation = hello.incarnation): Buffer {
  const frames: readonly Frame[] = [hello, { ...hello, kind: "terms", content: terms }];
  return Buffer.concat(frames.map((frame) => encoded({ ...frame, incarnation })!));
}

const candidacy = { type: "RequestVote", term: 9, lastLogTerm: 0, lastLogIndex: 0 };
const message = (change: object): Frame => ({
  ...hello,
  kind: "message",
  toIncarnation: incarnation,
  content: candidacy,
  ...change,
});

const countRefused = (): number => Object.values(victim.counters.refused).reduce((sum, count) => sum + count, 0);

/** Writes bytes to the process, waits until it has counted another refusal, and closes. */
async function attack(bytes: Buffer, isAnswered = false): Promise<void> {
  const before = countRefused();
  const wasConnected = victim.connected.includes(1);
  const socket = connect({ port, host: "127.0.0.1" });
  socket.on("error", () => {});
  let answer = 0;
  socket.on("data", (data) => {
    answer += data.length;
  });
  socket.write(bytes);
  expect(await until(() => countRefused() > before, 115_000)).toBe(true);
  // The answer may arrive after the refusal was counted.
  if (isAnswered) expect(await until(() => answer > 0, 115_000)).toBe(true);
  socket.destroy();
  // A standing connection would hold back the next one.
  if (!wasConnected) expect(await until(() => !victim.connected.includes(1), 115_000)).toBe(true);
}

/** The state that must not change, whatever arrives. */
const standing = (): unknown => [
  readFileSync(disk, "utf8"),
  victim.leadership,
  victim.counters.writes,
  victim.counters.sent,
];

function framed(body: string): Buffer {
  const bytes = Buffer.from(`0000${body}`);
  bytes.writeUInt32BE(bytes.length - 4);
  return bytes;
}

describe("refused input changes nothing, and is counted by its reason", () => {
  test.each<[reason: string, bytes: () => readonly (Frame | Buffer)[]]>([
    ["garbage", () => [framed("{}")]],
    ["garbage", () => [hello, framed("[1]")]],
    ["oversized frame", () => [Buffer.from([0xff, 0xff, 0xff, 0xff])]],
    ["another version", () => [framed('[2,"interregnum",1,50,2,null,"hello","raft"]')]],
    ["no hello", () => [message({})]],
    ["no hello", () => [hello, hello]],
    ["garbage", () => [hello, message({})]],
    ["another cluster", () => [{ ...hello, cluster: "other" }]],
    ["another protocol", () => [{ ...hello, content: "bully" }]],
    ["stranger", () => [{ ...hello, from: 9 }]],
    // The process with the lower number connects.
    ["stranger", () => [{ ...hello, from: 3 }]],
    ["stranger", () => [{ ...hello, from: 2 }]],
    ["stranger", () => [{ ...hello, to: 1 }]],
    ["stranger", () => [greet(), message({ from: 3 })]],
    ["stranger", () => [greet(), message({ incarnation: 51 })]],
    ["not a message", () => [greet(), message({ content: { ...candidacy, term: -1 } })]],
    ["not a message", () => [greet(), message({ content: { ...candidacy, extra: 1 } })]],
    ["not a message", () => [greet(), message({ content: null })]],
    ["for another incarnation", () => [greet(), message({ toIncarnation: incarnation - 1 })]],
    ["for another incarnation", () => [greet(), message({ toIncarnation: incarnation + 1 })]],
  ])("%s", async (reason, parts) => {
    const before = standing();
    const count = victim.counters.refused[reason as "garbage"] ?? 0;
    const bytes = parts().map((part) => (Buffer.isBuffer(part) ? part : encoded(part)!));
    await attack(Buffer.concat(bytes), bytes.length > 1);
    expect(victim.counters.refused[reason as "garbage"]).toBe(count + 1);
    expect(standing()).toEqual(before);
  });

  test("an older incarnation is refused after a newer one, even over a separate connection", async () => {
    const before = standing();
    const socket = connect({ port, host: "127.0.0.1" });
    socket.write(greet(60));
    expect(await until(() => victim.connected.includes(1), 115_000)).toBe(true);
    await attack(greet(59));
    expect(victim.counters.refused["an older incarnation connects"]).toBe(1);
    expect(victim.connected).toContain(1);
    socket.destroy();
    await until(() => !victim.connected.includes(1), 115_000);
    // The connection has ended, but the incarnation is still known.
    await attack(Buffer.concat([greet(), encoded(message({}))!]));
    expect(victim.counters.refused["from an older incarnation"]).toBe(1);
    expect(standing()).toEqual(before);
  });

  test("random input: noise, broken frames, and almost valid messages", async () => {
    const before = standing();
    const noise = fc.uint8Array({ minLength: 4, maxLength: 100 }).map((bytes) => {
      const long = Buffer.from(bytes);
      long.writeUInt32BE(mostBytes + 1 + (long[0] ?? 0), 0);
      return long;
    });
    const nearly = fc
      .record({
        type: fc.constantFrom("RequestVote", "AppendEntries", "Vote"),
        term: fc.oneof(fc.constant(-1), fc.double({ noInteger: true }), fc.string()),
      })
      .map((content) => Buffer.concat([greet(100), encoded(message({ incarnation: 100, content }))!]));
    await fc.assert(
      fc.asyncProperty(fc.oneof(noise, fc.json().map(framed), nearly), async (bytes) => {
        await attack(bytes);
        expect(standing()).toEqual(before);
      }),
      { numRuns: 60 },
    );
  });

  test("and a valid message is still accepted after that", async () => {
    const { writes } = victim.counters;
    const socket = connect({ port, host: "127.0.0.1" });
    socket.write(Buffer.concat([greet(200), encoded(message({ incarnation: 200 }))!]));
    expect(await until(() => victim.counters.writes > writes, 115_000)).toBe(true);
    expect(victim.leadership.epoch).toBe(9);
    socket.destroy();
  });

  test("a hundred silent connections are too many", async () => {
    const sockets = Array.from({ length: 100 }, () => connect({ port, host: "127.0.0.1" }).on("error", () => {}));
    expect(await until(() => (victim.counters.refused["too many strangers"] ?? 0) >= 36, 115_000)).toBe(true);
    for (const socket of sockets) socket.destroy();
  });
});
