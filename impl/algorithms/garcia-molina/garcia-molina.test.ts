import { describe, expect, test } from "vitest";
import type {
  GarciaMolina,
  GarciaMolinaCall,
  GarciaMolinaState,
} from "../../../spec/algorithms/garcia-molina/vocabulary.ts";
import { cancelTimer, type Effect, send, setTimer } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { garciaMolina } from "./garcia-molina.ts";

const cluster = (self: ProcessId): Cluster<GarciaMolina> => ({ self, processes: [1, 2, 3], parameters: null });
const start: Event<GarciaMolina> = { type: "start" };
const timeout = (timer: GarciaMolina["Timer"]): Event<GarciaMolina> => ({ type: "timeout", timer });
const receive = (from: ProcessId, message: GarciaMolina["Message"]): Event<GarciaMolina> => {
  return { type: "receive", from, message };
};
const called = (from: ProcessId, type: GarciaMolinaCall): Event<GarciaMolina> => receive(from, { type });
const answered = (from: ProcessId, call: GarciaMolinaCall): Event<GarciaMolina> => {
  return receive(from, { type: "Answer", call });
};

const candidate: GarciaMolinaState = { role: "candidate" };
const halting = (pending: ProcessId, ...up: readonly ProcessId[]): GarciaMolinaState => ({
  ...{ role: "halting", pending, up },
});
const reorganizer = (call: "NewCoordinator" | "Ready", ...pending: readonly ProcessId[]): GarciaMolinaState => ({
  ...{ role: "reorganizer", call, up: [2, 1], pending },
});
const coordinator: GarciaMolinaState = { role: "coordinator" };
const halted = (by: ProcessId | null): GarciaMolinaState => ({ role: "halted", by });
const reorganized = (by: ProcessId): GarciaMolinaState => ({ role: "reorganized", coordinator: by });
const memberOf = (of: ProcessId): GarciaMolinaState => ({ role: "member", coordinator: of });

const answers = (to: ProcessId, call: GarciaMolinaCall) => send(to, { type: "Answer", call });
const [answer, check, silence] = [setTimer("answer"), setTimer("check"), setTimer("silence")];
const [noAnswer, noCheck, noSilence] = [cancelTimer("answer"), cancelTimer("check"), cancelTimer("silence")];

type Case = readonly [
  name: string,
  self: ProcessId,
  before: GarciaMolinaState,
  event: Event<GarciaMolina>,
  after: GarciaMolinaState,
  ...effects: readonly Effect<GarciaMolina>[],
];

/** A test for each case, by its name. */
function cases(all: readonly Case[]): void {
  for (const [name, self, before, event, after, ...effects] of all) {
    test(name, () => {
      const [state, ...rest] = garciaMolina.step(cluster(self), before, event);
      expect([state, ...rest]).toEqual([after, ...effects]);
      // "Nothing happened" is the same state, not an equal one.
      if (after === before) expect(state).toBe(before);
    });
  }
}

describe("Garcia-Molina 1982, Election, first part: a process asks all higher ones", () => {
  const asks = [send(2, { type: "AreYouThere" }), send(3, { type: "AreYouThere" }), answer] as const;
  cases([
    ["when it starts", 1, candidate, start, { ...candidate }, noAnswer, ...asks],
    ["when it has halted and the asker does not lead", 1, halted(3), timeout("silence"), candidate, noSilence, ...asks],
    [
      "when its coordinator does not answer",
      1,
      memberOf(3),
      timeout("answer"),
      candidate,
      noSilence,
      noAnswer,
      ...asks,
    ],
    [
      "when its coordinator does not answer before it is ready",
      1,
      reorganized(3),
      timeout("answer"),
      candidate,
      noSilence,
      noAnswer,
      ...asks,
    ],
    ["and halts if one answers", 1, candidate, answered(3, "AreYouThere"), halted(null), noAnswer, silence],
  ]);
});

describe("Garcia-Molina 1982, Election, second part: a process halts all lower ones", () => {
  const halts = (to: ProcessId) => [send(to, { type: "Halt" }), answer] as const;
  const tells = (type: "NewCoordinator" | "Ready") => [send(2, { type }), send(1, { type }), answer] as const;
  cases([
    ["at once if it is the highest", 3, candidate, start, halting(2), noAnswer, ...halts(2)],
    ["if no higher one has answered", 2, candidate, timeout("answer"), halting(1), noAnswer, ...halts(1)],
    ["from the highest to the lowest", 3, halting(2), answered(2, "Halt"), halting(1, 2), noAnswer, ...halts(1)],
    ["and skips one that is down", 3, halting(2), timeout("answer"), halting(1), noAnswer, ...halts(1)],
    ["and waits only for the one that it called last", 3, halting(1), answered(2, "Halt"), halting(1)],
    [
      "and tells them who their new coordinator is",
      3,
      halting(1, 2),
      answered(1, "Halt"),
      reorganizer("NewCoordinator", 2, 1),
      noAnswer,
      ...tells("NewCoordinator"),
    ],
    ["and leads if all others are down", 3, halting(1), timeout("answer"), coordinator, noAnswer, check],
    [
      "and leads if it is the lowest, and no higher one has answered",
      1,
      candidate,
      timeout("answer"),
      coordinator,
      noAnswer,
      check,
    ],
  ]);
});

describe("Garcia-Molina 1982, Election: the new coordinator", () => {
  const ready = [send(2, { type: "Ready" }), send(1, { type: "Ready" }), answer] as const;
  const [first, second] = [reorganizer("NewCoordinator", 1), reorganizer("Ready", 2)];
  cases([
    [
      "counts the processes that know it",
      3,
      reorganizer("NewCoordinator", 2, 1),
      answered(2, "NewCoordinator"),
      reorganizer("NewCoordinator", 1),
    ],
    [
      "then tells all that they are ready",
      3,
      first,
      answered(1, "NewCoordinator"),
      reorganizer("Ready", 2, 1),
      noAnswer,
      ...ready,
    ],
    ["leads once all have answered", 3, second, answered(2, "Ready"), coordinator, noAnswer, check],
    ["does not count the answer to another call", 3, second, answered(2, "NewCoordinator"), second],
    [
      "holds another election if one that had halted is down",
      3,
      second,
      timeout("answer"),
      halting(2),
      noAnswer,
      send(2, { type: "Halt" }),
      answer,
    ],
  ]);
});

describe("Garcia-Molina 1982, Halt, NewCoordinator and Ready: a process that is called answers", () => {
  cases([
    ["that it is there", 1, memberOf(3), called(2, "AreYouThere"), memberOf(3), answers(2, "AreYouThere")],
    [
      "when it stops its work",
      1,
      memberOf(2),
      called(3, "Halt"),
      halted(3),
      noSilence,
      noAnswer,
      answers(3, "Halt"),
      silence,
    ],
    [
      "when it leads itself, and stops leading",
      2,
      coordinator,
      called(3, "Halt"),
      halted(3),
      noCheck,
      answers(3, "Halt"),
      silence,
    ],
    [
      "when it has a new coordinator",
      1,
      halted(3),
      called(3, "NewCoordinator"),
      reorganized(3),
      answers(3, "NewCoordinator"),
      silence,
    ],
    ["when it is ready", 1, reorganized(3), called(3, "Ready"), memberOf(3), answers(3, "Ready"), noAnswer, silence],
    [
      "but does not accept a coordinator that did not halt it last",
      1,
      halted(3),
      called(2, "NewCoordinator"),
      halted(3),
      answers(2, "NewCoordinator"),
    ],
    [
      "but is not ready if another process says so",
      1,
      reorganized(3),
      called(2, "Ready"),
      reorganized(3),
      answers(2, "Ready"),
    ],
    ["and is ready once", 1, memberOf(3), called(3, "Ready"), memberOf(3), answers(3, "Ready")],
    [
      "but does not accept a coordinator while it asks others",
      1,
      candidate,
      called(3, "NewCoordinator"),
      candidate,
      answers(3, "NewCoordinator"),
    ],
    ["but is not ready without a coordinator", 1, halted(3), called(3, "Ready"), halted(3), answers(3, "Ready")],
  ]);
});

describe("Garcia-Molina 1982, Check: the coordinator asks whether all are normal", () => {
  const question = receive(3, { type: "AreYouNormal" });
  const no = send(3, { type: "NotNormal" });
  cases([
    [
      "again and again",
      2,
      coordinator,
      timeout("check"),
      coordinator,
      send(1, { type: "AreYouNormal" }),
      send(3, { type: "AreYouNormal" }),
      check,
    ],
    ["and its members hear from it", 1, memberOf(3), question, memberOf(3), noAnswer, silence],
    ["but not the members of another coordinator", 1, memberOf(2), question, memberOf(2)],
    ["and another coordinator is normal", 2, coordinator, question, coordinator],
    ["and a process that has halted is not normal", 1, halted(3), question, halted(3), no],
    ["and a process that is not ready is not normal", 1, reorganized(3), question, reorganized(3), no],
    [
      "and holds another election if one is not normal",
      3,
      coordinator,
      receive(1, { type: "NotNormal" }),
      halting(2),
      noCheck,
      send(2, { type: "Halt" }),
      answer,
    ],
  ]);
});

describe("Garcia-Molina 1982, Timeout: a member that does not hear from its coordinator", () => {
  const ask = send(3, { type: "AreYouThere" });
  cases([
    ["asks whether it is there", 1, memberOf(3), timeout("silence"), memberOf(3), ask, answer],
    ["asks before it is ready, too", 1, reorganized(3), timeout("silence"), reorganized(3), ask, answer],
    ["stays if it is", 1, memberOf(3), answered(3, "AreYouThere"), memberOf(3), noAnswer, silence],
  ]);
});

describe("nothing happens", () => {
  cases([
    ["when a coordinator gets a late answer", 3, coordinator, answered(1, "Ready"), coordinator],
    ["when a halted process gets a late answer", 1, halted(3), answered(2, "AreYouThere"), halted(3)],
    ["when a candidate gets an answer to an earlier Halt", 2, candidate, answered(1, "Halt"), candidate],
    [
      "when a process is already holding an election and another one is not normal",
      3,
      halting(2),
      receive(1, { type: "NotNormal" }),
      halting(2),
    ],
    ["when a timer of another role runs out", 3, coordinator, timeout("answer"), coordinator],
    ["when the check timer of a candidate runs out", 1, candidate, timeout("check"), candidate],
    ["when the silence timer of a process that halts others runs out", 3, halting(2), timeout("silence"), halting(2)],
  ]);
});

test("a process has no durable state, and starts with an election", () => {
  expect(garciaMolina.name).toBe("garcia-molina");
  expect(garciaMolina.durable(memberOf(3))).toBeNull();
  expect(garciaMolina.init(cluster(2))).toEqual(candidate);
});

test("a process that is alone leads as soon as it starts", () => {
  const alone: Cluster<GarciaMolina> = { self: 1, processes: [1], parameters: null };
  expect(garciaMolina.step(alone, candidate, start)).toEqual([coordinator, noAnswer, check]);
});

test("only processes that work normally know the leader", () => {
  expect(garciaMolina.leadership(cluster(3), coordinator)).toEqual({ leader: 3 });
  expect(garciaMolina.leadership(cluster(1), memberOf(3))).toEqual({ leader: 3 });
  for (const state of [candidate, halting(1), reorganizer("Ready", 1), halted(3), reorganized(3)]) {
    expect(garciaMolina.leadership(cluster(2), state)).toEqual({ leader: null });
  }
});

test("the more processes can be down, the longer a process waits for its coordinator", () => {
  const timersOf = (size: number) =>
    garciaMolina.timers({ self: 1, processes: Array.from({ length: size }, (_, i) => i + 1), parameters: null });
  expect(timersOf(2)).toEqual({ answer: 1, check: 1, silence: 3 });
  expect(timersOf(5)).toEqual({ answer: 1, check: 1, silence: 5 });
});
