import { setImmediate as settle } from "node:timers/promises";
import fc from "fast-check";
import { describe, expect, test, vi } from "vitest";
import type { Raft } from "../../../spec/algorithms/raft/vocabulary.ts";
import { send, setTimer } from "../../../spec/effect.ts";
import type { Leadership, Protocol } from "../../../spec/protocol.ts";
import type { Cluster } from "../../../spec/vocabulary.ts";
import { bully } from "../../algorithms/bully/bully.ts";
import { raft } from "../../algorithms/raft/raft.ts";
import { Agenda } from "../memory/agenda.ts";
import { formatKept } from "../stored-text.ts";
import { createRunner, type HostError, type RunnerOptions } from "./index.ts";
import { formatLetter, type Letter, parseLetter } from "./letters.ts";

/** Process 2 of three, by default with Raft. It records all that it does. */
function create(changes: object = {}, nowMs = 100) {
  const agenda = new Agenda();
  const saved: string[] = [];
  const sent: Letter[] = [];
  const told: Leadership[] = [];
  const errors: unknown[] = [];
  const warnings: HostError[] = [];
  const usual: RunnerOptions = {
    protocol: raft,
    cluster: { self: 2, processes: [1, 2, 3] },
    send: (_to, text) => sent.push(parseLetter(text)!),
    storage: { load: () => null, save: (text) => void saved.push(text) },
    onLeader: (leadership) => told.push(leadership),
    onError: (error) => errors.push(error),
    onWarning: (warning) => warnings.push(warning),
    clock: { now: () => nowMs, wait: (ms, then) => agenda.after(ms, then) },
  };
  const listMessages = (): unknown[] => sent.flatMap(({ message }) => (message === undefined ? [] : [message]));
  function listErrors(): unknown[] {
    agenda.advance(0);
    return errors;
  }
  return { ...createRunner({ ...usual, ...changes }), agenda, saved, sent, told, warnings, listErrors, listMessages };
}

/** A storage whose writes end when the test says so. */
function createSlowStorage() {
  const writes: (() => void)[] = [];
  return {
    writes,
    load: () => null,
    save: () => new Promise<void>((resolve) => writes.push(resolve)),
    async finish(): Promise<void> {
      await settle();
      writes.shift()!();
      await settle();
    },
  };
}

function write(letter: Partial<Letter>): string {
  return formatLetter({ protocol: "raft", from: 1, incarnation: 1, to: 2, toIncarnation: null, ...letter });
}

/** A protocol with this reaction, and nothing else. */
function define(step: Protocol["step"]): Protocol {
  return {
    name: "raft",
    init: () => null,
    step,
    durable: (state) => state,
    leadership: () => ({ leader: null }),
    timers: () => ({}),
    hostRequirements: () => ({ needs: [], lacks: [] }),
  };
}

function fail(): never {
  throw new Error("broken");
}

const plea = { type: "RequestVote", term: 1, lastLogTerm: 0, lastLogIndex: 0 };
const vote = (voteGranted: boolean): object => ({ type: "RequestVoteResponse", term: 1, voteGranted });
const alone = { cluster: { self: 2, processes: [2] } };
const failures = [fail, async () => fail()];

describe("With an async storage,", () => {
  test("nothing is sent before its write has ended, and events keep their order", async () => {
    const storage = createSlowStorage();
    const { receive, sent, listMessages } = create({ storage });
    receive(write({ from: 1, message: plea }));
    receive(write({ from: 3, message: plea }));
    await settle();
    expect(sent).toEqual([]);
    await storage.finish();
    expect([listMessages(), storage.writes.length]).toEqual([[], 1]);
    await storage.finish();
    expect(listMessages()).toEqual([vote(true), vote(false)]);
  });

  test("stop waits for the write in progress, whose messages are never sent", async () => {
    const storage = createSlowStorage();
    const { stop, sent } = create({ storage });
    await settle();
    const stopped = vi.fn();
    void stop().then(stopped);
    await settle();
    expect(stopped).not.toHaveBeenCalled();
    await storage.finish();
    expect([stopped.mock.calls.length, sent]).toEqual([1, []]);
  });

  test("a write that hangs gives a warning, and a limited number of messages wait", { tags: "long" }, async () => {
    const storage = createSlowStorage();
    const { receive, agenda, warnings, listMessages } = create({ storage });
    await settle();
    for (let count = 0; count < 10_050; count++) receive(write({ message: { type: "AppendEntries", term: 0 } }));
    agenda.advance(10_000);
    expect(warnings).toMatchObject([{ code: "store", message: expect.stringContaining("save for 10 seconds") }]);
    await storage.finish();
    expect(listMessages()).toHaveLength(10_000);
  });
});

describe("After a restart,", () => {
  async function restart() {
    const first = create();
    first.receive(write({ message: plea }));
    await settle();
    await first.stop();
    // The clock has gone back.
    const second = create({ storage: { load: async () => first.saved.at(-1), save() {} } }, 50);
    await settle();
    return second;
  }

  test("the process greets with a greater incarnation, and keeps its vote", async () => {
    const { receive, sent, listMessages } = await restart();
    expect(sent).toMatchObject([1, 3].map((to) => ({ to, incarnation: 101 })));
    receive(write({ from: 3, message: plea }));
    expect(listMessages()).toEqual([vote(false)]);
  });

  test("a message to the earlier incarnation is dropped, and its sender is told", async () => {
    const { receive, sent, listMessages } = await restart();
    receive(write({ toIncarnation: 100, message: plea }));
    expect([listMessages(), sent.slice(2)]).toMatchObject([[], [{ to: 1, incarnation: 101 }]]);
  });

  test("a message from the earlier incarnation of another process is dropped", async () => {
    const { receive, listMessages } = create();
    receive(write({ incarnation: 8 }));
    receive(write({ incarnation: 7, message: plea }));
    await settle();
    expect(listMessages()).toEqual([]);
  });

  test("a greeting is answered only if its sender lacks the incarnation", async () => {
    const { receive, sent } = await restart();
    receive(write({ incarnation: 7 }));
    receive(write({ incarnation: 7, toIncarnation: 101 }));
    expect(sent.slice(2)).toMatchObject([{ to: 1, toIncarnation: 7 }]);
  });

  test("the earlier program stops when it hears of the later one", async () => {
    const { receive, listErrors } = create();
    receive(write({ toIncarnation: 101 }));
    await settle();
    expect(listErrors()).toMatchObject([{ code: "duplicate" }]);
  });
});

describe("A failure", () => {
  test.each(failures)("of send loses messages, with one warning for each outage: %s", async (failing) => {
    const transmit = vi.fn<() => unknown>(failing);
    const cluster = { self: 2, processes: [1, 2] };
    const { agenda, told, warnings, listErrors } = create({ protocol: bully, cluster, send: transmit });
    for (const next of [failing, () => {}, failing]) {
      await settle();
      transmit.mockImplementation(next);
      agenda.advance(1_000);
    }
    await settle();
    expect([told, listErrors(), warnings]).toMatchObject([[{ leader: 2 }], [], [{ code: "transport" }, {}]]);
  });

  test.each(failures)("of save ends the lead and the runner: %s", async (failing) => {
    const save = vi.fn();
    const { agenda, request, told, listErrors } = create({ ...alone, storage: { load: () => null, save } });
    await settle();
    agenda.advance(1_000);
    save.mockImplementationOnce(failing);
    request({ type: "appended", lastLogTerm: 1, lastLogIndex: 1 });
    await settle();
    agenda.advance(60_000);
    expect(told.map(({ leader }) => leader)).toEqual([null, 2, null]);
    expect(listErrors()).toMatchObject([{ code: "disk-unwritable", isFatal: true, cause: { message: "broken" } }]);
    expect(() => request({})).toThrow("has stopped");
  });

  const owner = { cluster: "(runner)", process: 2, protocol: "raft" };
  test.each<readonly [string, () => unknown]>([
    ...failures.map((load) => ["disk-unreadable", load] as const),
    ["disk-unreadable", () => ({ term: 1 })],
    ["disk-damaged", () => ""],
    ["disk-damaged", async () => formatKept({ incarnation: 1 }, owner).replace(":1}", ":2}")],
    ["disk-foreign", () => formatKept({}, { ...owner, process: 1 })],
    ["disk-foreign", () => formatKept({}, { ...owner, protocol: "bully" })],
    ["disk-foreign", () => formatKept({}, { ...owner, cluster: "default" })],
  ])("of load gives %s, and overwrites nothing: %s", async (code, load) => {
    const save = vi.fn();
    const { listErrors, sent } = create({ storage: { load, save } });
    await settle();
    expect([listErrors(), sent, save.mock.calls]).toMatchObject([[{ code }], [], []]);
  });

  test.each([
    [{ protocol: define(fail) }, "broken"],
    [{ onLeader: fail }, "broken"],
    [{ onLeader: async () => fail() }, "broken"],
    [{ storage: { load: () => null, save: () => ({ onsuccess: null }) } }, "a request of IndexedDB"],
    [{ storage: { load: () => null, save: () => Promise.reject({ target: { error: new Error("quota") } }) } }, "quota"],
    [{ storage: { load: () => "", save() {} } }, "return null if nothing was ever saved"],
    [{ protocol: { ...define((_, state) => [Object.assign(state!, { vote: 1 })]), init: () => ({}) } }, "in place"],
    [{ protocol: define(() => ({}) as never) }, "returns no array"],
    [{ protocol: define(() => [null, [send(1, "hello")] as never]) }, "unknown effect"],
    [{ protocol: define(() => [null, setTimer("other")]) }, "unknown timer other"],
    [{ clock: { now: () => 0, wait: fail } }, "broken"],
    [
      { clock: { now: () => 0, wait: (ms: number, then: () => void) => ms === 0 && then() } },
      "clock.wait returns no function",
    ],
    [{ clock: { now() {}, wait: fail } }, "clock.now() is NaN"],
    [{ random: () => 17 }, "random() is 17"],
  ])("of the user's other code stops the runner: %#", async (changes, message) => {
    const { listErrors, request } = create(changes);
    await settle();
    expect(listErrors()).toMatchObject([{ message: expect.stringContaining(message) }]);
    expect(() => request({})).toThrow("has stopped");
  });

  test("is thrown from a timer if there is no onError", async () => {
    const { agenda } = create({ onError: undefined, storage: { load: () => null, save: fail } });
    await settle();
    expect(() => agenda.advance(0)).toThrow("cannot save");
  });
});

test.each([
  [{ protocol: { protocol: raft } }, "give model.protocol"],
  [{ cluster: undefined }, "the cluster is undefined"],
  [{ cluster: { self: "2", processes: [1, 2, 3] } }, "Give both the same type"],
  [{ cluster: { self: 2, processes: [2], params: {} } }, "the cluster has params"],
  [
    { protocol: { ...raft, init: ({ parameters }: Cluster<Raft>) => parameters.log } },
    "add parameters: model.parameters",
  ],
  [{ protocol: { ...raft, timers: () => ({ election: Number.NaN }) } }, "a timer has no duration"],
  [{ send: undefined }, "no function send"],
  [{ storage: undefined }, "no function load in storage"],
  [{ clock: { wait() {} } }, "no function now in clock"],
  [{ tickMs: Number.NaN }, "tickMs is NaN"],
  [{ tickMs: 2 ** 30 }, "from 1 to 536870911"],
])("A wrong option is refused at once: %#", (changes, message) => {
  expect(() => create(changes)).toThrow(message);
});

test("A runner that is stopped at once never touches its storage", async () => {
  const use = vi.fn();
  await create({ storage: { load: use, save: use } }).stop();
  await settle();
  expect(use).not.toHaveBeenCalled();
});

test("Sets and maps survive the network and the storage, and a message to oneself needs no network", async () => {
  const value = new Map([[1, new Set([2])]]);
  const protocol = define((_cluster, state, event) => {
    if (event.type === "request") return [state, send(2, event.request)];
    return event.type === "receive" ? [event.message, send(1, event.message)] : [state];
  });
  const { request, saved, listMessages } = create({ protocol });
  request(value);
  await settle();
  expect(listMessages()).toEqual([value]);
  const init = vi.fn();
  create({ protocol: { ...protocol, init }, storage: { load: () => saved.at(-1), save() {} } });
  await settle();
  expect(init).toHaveBeenLastCalledWith({ self: 2, processes: [1, 2, 3], parameters: null }, value);
});

test.each([
  [write({ to: 3, message: plea }), []],
  [write({ from: 4, message: plea }), ["not in its list"]],
  [write({ protocol: "bully", message: plea }), ["the protocol bully"]],
  [JSON.stringify(plea), ["no text of a runner"]],
])("A text that is not for this process is dropped, with at most one warning: %s", async (text, expected) => {
  const { receive, warnings, listMessages } = create();
  receive(text);
  receive(text);
  await settle();
  expect(listMessages()).toEqual([]);
  expect(warnings.map(({ message }) => message)).toEqual(expected.map((part) => expect.stringContaining(part)));
});

test("No value, cut text or wrong address stops a runner", async () => {
  const { receive, listErrors } = create();
  await settle();
  const whole = write({ message: plea });
  const field = fc.constantFrom("runner", "protocol", "from", "incarnation", "to");
  const changed = fc.tuple(field, fc.jsonValue()).map(([name, value]) => write({ [name]: value, message: plea }));
  const cut = fc.nat(whole.length).map((length) => whole.slice(0, length));
  const anything = fc.oneof(fc.anything({ withNullPrototype: true }), fc.json(), changed, cut);
  fc.assert(fc.property(anything, (value) => receive(value as string)));
  expect(listErrors()).toEqual([]);
});

test("onError comes from a timer, after the write in progress, so that it may create the next runner", async () => {
  const storage = createSlowStorage();
  const onError = vi.fn();
  const { receive, agenda } = create({ storage, onError, onLeader: async () => fail() });
  receive(write({ message: plea }));
  await storage.finish();
  agenda.advance(0);
  await storage.finish();
  expect(onError).not.toHaveBeenCalled();
  agenda.advance(0);
  expect(onError).toHaveBeenCalledOnce();
});

test("After stop, an error is a warning, so that onError restarts nothing", async () => {
  const onLeader = async ({ leader, epoch }: Leadership): Promise<unknown> => leader === null && epoch === 1 && fail();
  const { agenda, stop, listErrors, warnings } = create({ ...alone, onLeader });
  await settle();
  agenda.advance(1_000);
  await stop();
  await settle();
  expect([listErrors(), warnings]).toMatchObject([[], [{ code: "closed", cause: { message: "broken" } }]]);
});

test("Requests that wait for their writes hold up no message", async () => {
  const storage = createSlowStorage();
  const { request, receive, listMessages } = create({ storage });
  await storage.finish();
  for (const lastLogIndex of [1, 2, 3]) request({ type: "appended", lastLogTerm: 0, lastLogIndex });
  receive(write({ message: { type: "AppendEntries", term: 0 } }));
  await storage.finish();
  expect([listMessages().length, storage.writes.length]).toEqual([1, 1]);
});

test.each<readonly [string, (text: string | undefined) => unknown, boolean]>([
  ["returns nothing", () => {}, true],
  ["resolves with nothing", async () => {}, true],
  ["returns what was saved", (text) => text, false],
  ["resolves with what was saved", async (text) => text, false],
])("The first save is read back from a load that %s", async (_, answer, stops) => {
  const saved: string[] = [];
  const load = vi.fn(() => answer(saved.at(-1)));
  const { agenda, sent, listErrors } = create({ storage: { load, save: (text: string) => saved.push(text) } });
  await settle();
  agenda.advance(1_000);
  expect(load).toHaveBeenCalledTimes(2);
  const refusal = { code: "disk-unreadable", message: expect.stringContaining("would lose the votes") };
  expect([listErrors(), sent.length > 0]).toMatchObject(stops ? [[refusal], false] : [[], true]);
});

test.each([
  [[1_100, 1_100, 1_100, 1_100, 1_100], 1],
  [[1_100, 1_100, 10, 1_100, 1_100], 0],
])("Saves that take %j ms give %i warnings", async (durations, count) => {
  let nowMs = 0;
  const storage = createSlowStorage();
  const protocol = define((_, state, event) => [event.type === "request" ? event.request : state]);
  const { request, warnings } = create({ protocol, storage, clock: { now: () => nowMs, wait: () => () => {} } });
  await settle();
  for (const ms of durations) {
    nowMs += ms;
    request(nowMs);
    await storage.finish();
  }
  expect(warnings).toMatchObject(Array(count).fill({ message: expect.stringContaining("Raise tickMs") }));
});
