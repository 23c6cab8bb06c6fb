import { describe, expect, test } from "vitest";
import type {
  Log,
  Normal,
  Recovering,
  ViewChange,
  Viewstamped,
  ViewstampedMessage,
  ViewstampedState,
} from "../../../spec/algorithms/viewstamped/vocabulary.ts";
import { cancelTimer, type Effect, send, setTimer } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { viewstamped } from "./viewstamped.ts";

/** Five processes. Process 1 is the primary of views 0 and 5, process 2 of view 1, and so on. */
const processes = [1, 2, 3, 4, 5];
const cluster = (self: ProcessId): Cluster<Viewstamped> => ({ self, processes, parameters: null });

/** A log with one letter for each operation. */
const log = (letters: string, committed: number): Log => ({ operations: [...letters], committed });
const a = log("a", 1);
const ab = log("ab", 1);

function normal(view: number, own: Log, acks: Readonly<Record<ProcessId, number>> = {}): Normal {
  const listed = Object.entries(acks).map(([from, count]) => ({ from: Number(from), count }));
  return { status: "normal", view, nonce: 1, ...own, acks: listed };
}

/** A process that wants a view. It was last normal in view 0, and has the log `ab`. */
function changing(view: number, joined: readonly ProcessId[] = [], ...changes: ViewChange["changes"]): ViewChange {
  return { status: "view-change", view, nonce: 1, lastNormal: 0, ...ab, joined, changes };
}

function recovering(view: number, ...answers: Recovering["answers"]): Recovering {
  return { status: "recovering", view, nonce: 1, answers };
}

const change = (from: ProcessId, lastNormal: number, own: Log) => ({ from, lastNormal, ...own });
const answer = (from: ProcessId, view: number, own: Log | null = null) => ({ from, view, log: own });

const startView = (view: number, own: Log) => ({ type: "StartView", view, ...own }) as const;
const prepareOk = (view: number, count: number) => ({ type: "PrepareOk", view, count }) as const;
const wish = (view: number) => ({ type: "StartViewChange", view }) as const;
const doViewChange = (view: number, lastNormal: number, own: Log) =>
  ({ type: "DoViewChange", view, lastNormal, ...own }) as const;
const recovery = (view: number, nonce = 1) => ({ type: "Recovery", view, nonce }) as const;
const response = (view: number, own: Log | null = null, nonce = 1) =>
  ({ type: "RecoveryResponse", view, nonce, log: own }) as const;

const from = (sender: ProcessId, message: ViewstampedMessage) => ({ type: "receive", from: sender, message }) as const;
const start = { type: "start" } as const;
const heartbeat = { type: "timeout", timer: "heartbeat" } as const;
const silence = { type: "timeout", timer: "progress" } as const;
const request = { type: "request", request: "b" } as const;

type Effects = readonly Effect<Viewstamped>[];

const toOthers = (self: ProcessId, message: ViewstampedMessage): Effects =>
  processes.filter((process) => process !== self).map((process) => send(process, message));
const waits = setTimer("progress");
const tells = (self: ProcessId, view: number, own: Log): Effects => [
  ...toOthers(self, startView(view, own)),
  setTimer("heartbeat"),
];
const begins = (self: ProcessId, view: number, own: Log): Effects => [
  ...tells(self, view, own),
  cancelTimer("progress"),
];
const leaves = (self: ProcessId, view: number): Effects => [
  ...toOthers(self, wish(view)),
  waits,
  cancelTimer("heartbeat"),
];

type Given = [self: ProcessId, before: ViewstampedState, event: Event<Viewstamped>];

function expectStep(...[self, before, event, after, effects = []]: [...Given, ViewstampedState, Effects?]): void {
  expect(viewstamped.step(cluster(self), before, event)).toEqual([after, ...effects]);
}

/** Expects the same object as before, and no effect. */
function expectIgnored(...[_name, self, before, event]: [string, ...Given]): void {
  const [after, ...effects] = viewstamped.step(cluster(self), before, event);
  expect(after).toBe(before);
  expect(effects).toEqual([]);
}

describe("Liskov and Cowling 2012, §4.1: normal operation", () => {
  test("the first primary begins view 0 with an operation of its own", () => {
    const first = { operations: ["begun by 1"], committed: 0 };
    expectStep(1, viewstamped.init(cluster(1)), start, { ...normal(0, first), nonce: 0 }, begins(1, 0, first));
  });

  test("a backup starts in view 0, and waits for the primary", () => {
    expectStep(2, viewstamped.init(cluster(2)), start, { ...normal(0, log("", 0)), nonce: 0 }, [waits]);
  });

  test("the primary appends a request, and sends its log", () => {
    expectStep(1, normal(0, a), request, normal(0, ab), tells(1, 0, ab));
  });

  test("a primary that is alone commits a request at once", () => {
    const [after] = viewstamped.step({ ...cluster(1), processes: [1] }, normal(0, a), request);
    expect(after).toEqual(normal(0, log("ab", 2)));
  });

  test("the primary repeats its log as a heartbeat", () => {
    expectStep(1, normal(5, ab), heartbeat, normal(5, ab), tells(1, 5, ab));
  });

  test("a backup takes new operations, and acknowledges them", () => {
    expectStep(2, normal(0, a), from(1, startView(0, ab)), normal(0, ab), [waits, send(1, prepareOk(0, 2))]);
  });

  test("a backup learns the commit-number, and does not acknowledge a committed log", () => {
    expectStep(2, normal(0, ab), from(1, startView(0, log("ab", 2))), normal(0, log("ab", 2)), [waits]);
  });

  test("a late message takes back no operation and no commit", () => {
    expectStep(2, normal(0, ab), from(1, startView(0, log("a", 0))), normal(0, ab), [waits, send(1, prepareOk(0, 2))]);
  });

  test("the primary notes an acknowledgement, and commits nothing without a majority", () => {
    expectStep(1, normal(0, ab), from(2, prepareOk(0, 2)), normal(0, ab, { 2: 2 }));
  });

  test("a backup that acknowledges more is still counted once", () => {
    const abc = log("abc", 1);
    expectStep(1, normal(0, abc, { 2: 2 }), from(2, prepareOk(0, 3)), normal(0, abc, { 2: 3 }));
  });

  test("the primary commits the operations that a majority has", () => {
    expectStep(1, normal(0, log("abc", 0), { 2: 3 }), from(3, prepareOk(0, 2)), normal(0, log("abc", 2), { 2: 3 }));
  });

  test.each<[string, ...Given]>([
    ["a request to a backup", 2, normal(0, a), request],
    ["a request to the primary of a view that has not begun", 2, changing(1), request],
    ["the heartbeat timer of a backup", 2, normal(0, a), heartbeat],
    ["the log of an earlier view", 3, normal(1, a), from(1, startView(0, ab))],
    ["an acknowledgement to a backup", 2, normal(0, ab), from(3, prepareOk(0, 2))],
    ["an acknowledgement from another view", 1, normal(5, ab), from(2, prepareOk(0, 2))],
    ["an acknowledgement of committed operations", 1, normal(0, ab), from(2, prepareOk(0, 1))],
    ["a repeated acknowledgement", 1, normal(0, ab, { 2: 2 }), from(2, prepareOk(0, 2))],
  ])("%s is ignored", expectIgnored);
});

describe("Liskov and Cowling 2012, §4.2: view changes", () => {
  test("a backup that hears nothing asks for the next view, and remembers its last normal view", () => {
    expectStep(4, normal(1, ab), silence, { ...changing(2), lastNormal: 1 }, leaves(4, 2));
  });

  test("a process repeats its request until a majority wants the view", () => {
    expectStep(3, changing(1, [4]), silence, changing(1, [4]), [...toOthers(3, wish(1)), waits]);
  });

  test("a view that a majority wants and that does not begin is followed by the next one", () => {
    expectStep(3, changing(1, [4, 5]), silence, changing(2), leaves(3, 2));
  });

  test("a process joins the request for a later view, even as the primary", () => {
    expectStep(1, normal(0, ab), from(4, wish(1)), changing(1, [4]), leaves(1, 1));
  });

  test("those who wanted an earlier view do not count for a later one", () => {
    expectStep(4, changing(1, [1]), from(5, wish(2)), changing(2, [5]), leaves(4, 2));
  });

  test("a process sends its log to the new primary once a majority wants the view", () => {
    expectStep(3, changing(1, [5]), from(4, wish(1)), changing(1, [4, 5]), [send(2, doViewChange(1, 0, ab))]);
  });

  test("the new primary does not begin with requests alone", () => {
    expectStep(2, changing(1, [4]), from(5, wish(1)), changing(1, [4, 5]));
  });

  test("a log also tells the new primary of the view change", () => {
    expectStep(2, normal(0, ab), from(4, doViewChange(1, 0, a)), changing(1, [4], change(4, 0, a)), leaves(2, 1));
  });

  test.each<[name: string, first: ViewChange["changes"][number], second: Log, chosen: Log]>([
    ["the log of the latest normal view, even if it is shorter", change(4, 1, a), log("abc", 1), a],
    ["the longest log of that view", change(4, 0, a), log("abc", 1), log("abc", 1)],
    ["its own log if that is the longest", change(4, 0, a), a, ab],
    ["the highest commit-number of all logs", change(4, 0, log("ab", 2)), log("abc", 1), log("abc", 2)],
  ])("with the logs of a majority, the new primary begins with %s", (_name, first, second, chosen) => {
    const event = from(5, doViewChange(2, 0, second));
    expectStep(3, changing(2, [4], first), event, normal(2, chosen), begins(3, 2, chosen));
  });

  test("a process enters the view that it wanted, and acknowledges the operations that are not committed", () => {
    const effects = [waits, cancelTimer("heartbeat"), send(2, prepareOk(1, 2))];
    expectStep(3, changing(1), from(2, startView(1, log("ac", 1))), normal(1, log("ac", 1)), effects);
  });

  test("an old primary takes the log of a later view, even if it is shorter", () => {
    expectStep(1, normal(0, ab, { 3: 2 }), from(2, startView(1, a)), normal(1, a), [waits, cancelTimer("heartbeat")]);
  });

  test.each<[string, ...Given]>([
    ["a request for an earlier view", 4, changing(2), from(5, wish(1))],
    ["a request for a view that has begun", 3, normal(1, a), from(4, wish(1))],
    ["a repeated request", 3, changing(1, [4]), from(4, wish(1))],
    ["a request beyond the majority", 3, changing(1, [4, 5]), from(1, wish(1))],
    ["a repeated log", 2, changing(1, [4], change(4, 0, a)), from(4, doViewChange(1, 0, a))],
    ["the primary of the view that a process has left", 3, changing(1), from(1, startView(0, ab))],
  ])("%s is ignored", expectIgnored);
});

describe("Liskov and Cowling 2012, §4.3: recovery", () => {
  test("only the view and the nonce survive a crash, and each recovery has a new nonce", () => {
    const durable = viewstamped.durable!(normal(3, ab));
    expect(durable).toEqual({ view: 3, nonce: 1 });
    expect(viewstamped.init(cluster(2), durable)).toEqual({ ...recovering(3), nonce: 2 });
  });

  test.each([start, silence])("a process without its log asks all others at each $type", (event) => {
    expectStep(1, recovering(0), event, recovering(0), [...toOthers(1, recovery(0)), waits]);
  });

  test("the primary answers with its view, its log and the nonce of the question", () => {
    expectStep(2, normal(1, ab), from(3, recovery(0, 7)), normal(1, ab), [send(3, response(1, ab, 7))]);
  });

  test("a backup answers without a log", () => {
    expectStep(4, normal(1, ab), from(3, recovery(1, 7)), normal(1, ab), [send(3, response(1, null, 7))]);
  });

  test("a question from a later view starts a view change, unlike in the report", () => {
    expectStep(1, normal(0, ab), from(3, recovery(2)), changing(2), leaves(1, 2));
  });

  test("a process recovers with a majority of answers, among them that of the latest primary", () => {
    expectStep(5, recovering(0, answer(1, 0, a), answer(2, 1, ab)), from(3, response(1)), normal(1, ab), [waits]);
  });

  test.each<[name: string, view: number, answers: Recovering["answers"]]>([
    ["for a majority without itself", 0, [answer(1, 0, a), answer(2, 0)]],
    ["for the primary", 0, [answer(2, 0), answer(3, 0), answer(4, 0)]],
    ["for the primary of the latest view", 0, [answer(1, 0, a), answer(3, 0), answer(4, 1)]],
    ["for the view that it had reached before its crash", 1, [answer(1, 0, a), answer(3, 0), answer(4, 0)]],
  ])("a process waits %s", (_name, view, answers) => {
    const last = answers.at(-1)!;
    const event = from(last.from, response(last.view, last.log));
    expectStep(5, recovering(view, ...answers.slice(0, -1)), event, recovering(view, ...answers));
  });

  test("a new answer replaces the sender's earlier one", () => {
    const before = recovering(0, answer(1, 0, a), answer(2, 0));
    expectStep(5, before, from(1, response(0, ab)), recovering(0, answer(1, 0, ab), answer(2, 0)));
  });

  test.each<[string, ...Given]>([
    ["a question during a view change", 3, changing(1), from(4, recovery(1))],
    ["a question during a recovery", 3, recovering(0), from(4, recovery(1))],
    ["a log during a recovery", 3, recovering(0), from(1, startView(0, ab))],
    ["a view change during a recovery", 3, recovering(0), from(4, wish(1))],
    ["an answer with another nonce", 3, recovering(0), from(1, response(0, a, 0))],
    ["a repeated answer", 3, recovering(0, answer(1, 0, a)), from(1, response(0, a))],
    ["an answer after the recovery", 3, normal(0, a), from(1, response(0, ab))],
  ])("%s is ignored", expectIgnored);
});

test.each<[ViewstampedState, ProcessId | null]>([
  [normal(6, a), 2],
  [changing(6), null],
  [recovering(6), null],
])("§4: the view is the epoch, and determines the leader only in status normal (%#)", (state, leader) => {
  expect(viewstamped.leadership(cluster(3), state)).toEqual({ leader, epoch: 6 });
});
