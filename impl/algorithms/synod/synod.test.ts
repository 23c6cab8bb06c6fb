import { describe, expect, test } from "vitest";
import {
  ballotAfter,
  ownerOf,
  type Proposal,
  type Synod,
  type SynodState,
} from "../../../spec/algorithms/synod/vocabulary.ts";
import { cancelTimer, type Effect, send, setTimer } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import { majorities } from "../../../spec/quorum-system.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { synodModel } from "../synod/model.ts";
import { synod } from "./synod.ts";

/** The cluster as process 1 of three knows it. */
const cluster = (parameters: Partial<Synod["Parameters"]> = {}): Cluster<Synod> => {
  return { self: 1, processes: [1, 2, 3], parameters: { quorums: majorities, backOff: true, ...parameters } };
};

const proposal = (ballot: number, value: ProcessId): Proposal => ({ ballot, value });
const acceptor = (promised: number, accepted: Proposal | null = null): SynodState => {
  return { role: "acceptor", promised, accepted };
};
const preparing = (promised: number, more: { accepted?: Proposal; highest?: Proposal } = {}): SynodState => {
  return { role: "preparing", promised, accepted: null, promises: [1], highest: null, ...more };
};
const proposing = (ballot: number, value: ProcessId): SynodState => {
  return { role: "proposing", promised: ballot, accepted: proposal(ballot, value), votes: [1] };
};
const learner = (ballot: number, value: ProcessId): SynodState => {
  return { role: "learner", chosen: proposal(ballot, value) };
};

const timeout: Event<Synod> = { type: "timeout", timer: "proposal" };
const receive = (from: ProcessId, message: Synod["Message"]): Event<Synod> => ({ type: "receive", from, message });
const prepare = (ballot: number): Synod["Message"] => ({ type: "prepare", ballot });
const promise = (ballot: number, accepted: Proposal | null = null): Synod["Message"] => {
  return { type: "promise", ballot, accepted };
};
const accept = (ballot: number, value: ProcessId): Synod["Message"] => ({ type: "accept", ballot, value });
const accepted = (ballot: number): Synod["Message"] => ({ type: "accepted", ballot });
const chosen = (ballot: number, value: ProcessId): Synod["Message"] => ({ type: "chosen", ballot, value });
const both = (message: Synod["Message"]): readonly Effect<Synod>[] => [send(2, message), send(3, message)];

interface Case {
  readonly name: string;
  readonly before: SynodState;
  readonly event: Event<Synod>;
  /** By default, the state before the step. */
  readonly after?: SynodState;
  readonly effects?: readonly Effect<Synod>[];
  readonly parameters?: Partial<Synod["Parameters"]>;
}

function check({ before, event, after = before, effects = [], parameters = {} }: Case): void {
  const [state, ...rest] = synod.step(cluster(parameters), before, event);
  expect(state).toEqual(after);
  expect(rest).toEqual(effects);
  if (after === before) expect(state).toBe(before);
}

describe("Lamport 2001, section 2.2, phase 1: a proposer asks for promises", () => {
  test.each<Case>([
    {
      name: "with a number of its own that is higher than any that it has promised",
      before: acceptor(2, proposal(2, 2)),
      event: timeout,
      after: preparing(4, { accepted: proposal(2, 2), highest: proposal(2, 2) }),
      effects: [...both(prepare(4)), setTimer("proposal")],
    },
    {
      name: "and begins a higher ballot if too few answer",
      before: preparing(1),
      event: timeout,
      after: preparing(4),
      effects: [...both(prepare(4)), setTimer("proposal")],
    },
    {
      name: "and an acceptor promises the higher number, and reports what it has accepted",
      before: acceptor(2, proposal(2, 2)),
      event: receive(3, prepare(3)),
      after: acceptor(3, proposal(2, 2)),
      effects: [send(3, promise(3, proposal(2, 2))), setTimer("proposal")],
    },
    { name: "but not if it has promised the same number", before: acceptor(3), event: receive(3, prepare(3)) },
    { name: "but not if it has promised a higher number", before: acceptor(3), event: receive(2, prepare(2)) },
    {
      name: "and an outdated proposer abandons its ballot",
      before: proposing(1, 1),
      event: receive(2, prepare(2)),
      after: acceptor(2, proposal(1, 1)),
      effects: [send(2, promise(2, proposal(1, 1))), setTimer("proposal")],
    },
    {
      name: "and begins another one at once without back-off",
      parameters: { backOff: false },
      before: preparing(1),
      event: receive(2, prepare(2)),
      after: preparing(4),
      effects: [send(2, promise(2)), ...both(prepare(4)), setTimer("proposal")],
    },
    {
      name: "and without back-off an acceptor does not reset its timer",
      parameters: { backOff: false },
      before: acceptor(0),
      event: receive(2, prepare(2)),
      after: acceptor(2),
      effects: [send(2, promise(2))],
    },
  ])("$name", check);
});

describe("Lamport 2001, section 2.2, phase 2: a proposer with the promises of a quorum proposes", () => {
  test.each<Case>([
    {
      name: "itself, if nothing was accepted",
      before: preparing(1),
      event: receive(3, promise(1)),
      after: proposing(1, 1),
      effects: [...both(accept(1, 1)), setTimer("proposal")],
    },
    {
      name: "the accepted value, if there is one (P2c)",
      before: preparing(4),
      event: receive(3, promise(4, proposal(3, 3))),
      after: proposing(4, 3),
      effects: [...both(accept(4, 3)), setTimer("proposal")],
    },
    {
      name: "the accepted value with the highest number, even if that is its own",
      before: preparing(7, { accepted: proposal(5, 2), highest: proposal(5, 2) }),
      event: receive(3, promise(7, proposal(3, 3))),
      after: proposing(7, 2),
      effects: [...both(accept(7, 2)), setTimer("proposal")],
    },
    {
      name: "the accepted value with the highest number, even if it has accepted another one itself",
      before: preparing(7, { accepted: proposal(3, 3), highest: proposal(3, 3) }),
      event: receive(3, promise(7, proposal(5, 2))),
      after: proposing(7, 2),
      effects: [...both(accept(7, 2)), setTimer("proposal")],
    },
    { name: "and does not count promises of an earlier ballot", before: preparing(4), event: receive(3, promise(1)) },
    { name: "and does not count a promise twice", before: preparing(4), event: receive(1, promise(4)) },
    { name: "and ignores further promises", before: proposing(4, 1), event: receive(3, promise(4)) },
    {
      name: "only with more than a majority, if the quorums are larger",
      parameters: { quorums: { phase1: [[1, 2, 3]], phase2: [[1]] } },
      before: preparing(1),
      event: receive(3, promise(1)),
      after: { ...preparing(1), promises: [1, 3] } as SynodState,
    },
    {
      name: "and an acceptor accepts unless it has promised a higher number (P1a)",
      before: acceptor(2),
      event: receive(2, accept(2, 2)),
      after: acceptor(2, proposal(2, 2)),
      effects: [send(2, accepted(2))],
    },
    {
      name: "and an acceptor that accepts without a promise has then promised this number",
      before: acceptor(0),
      event: receive(2, accept(2, 2)),
      after: acceptor(2, proposal(2, 2)),
      effects: [send(2, accepted(2))],
    },
    {
      name: "and an acceptor that has already accepted repeats its answer",
      before: acceptor(2, proposal(2, 2)),
      event: receive(2, accept(2, 2)),
      effects: [send(2, accepted(2))],
    },
    {
      name: "and an acceptor with a higher promise does not accept",
      before: acceptor(3),
      event: receive(2, accept(2, 2)),
    },
  ])("$name", check);
});

describe("Lamport 2001, section 2.3: a value that a quorum has accepted", () => {
  test.each<Case>([
    {
      name: "is chosen, and the proposer tells all others",
      before: proposing(4, 3),
      event: receive(2, accepted(4)),
      after: learner(4, 3),
      effects: [cancelTimer("proposal"), ...both(chosen(4, 3))],
    },
    { name: "does not include votes from an earlier ballot", before: proposing(4, 3), event: receive(2, accepted(1)) },
    { name: "does not count a process twice", before: proposing(4, 3), event: receive(1, accepted(4)) },
    {
      name: "is learned by a process that receives it",
      before: preparing(4),
      event: receive(2, chosen(2, 2)),
      after: learner(2, 2),
      effects: [cancelTimer("proposal")],
    },
    {
      name: "is a learner's only answer to Prepare",
      before: learner(2, 2),
      event: receive(3, prepare(6)),
      effects: [send(3, chosen(2, 2))],
    },
    {
      name: "is a learner's only answer to Accept",
      before: learner(2, 2),
      event: receive(3, accept(3, 3)),
      effects: [send(3, chosen(2, 2))],
    },
    { name: "stays chosen", before: learner(2, 2), event: receive(3, chosen(3, 3)) },
    { name: "needs no further proposals", before: learner(2, 2), event: timeout },
  ])("$name", check);

  test("is the leader", () => {
    expect(synod.leadership(cluster(), learner(4, 3))).toEqual({ leader: 3 });
    expect(synod.leadership(cluster(), proposing(4, 3))).toEqual({ leader: null });
  });
});

test("the order of answers makes no difference: acceptors are listed in ascending order", () => {
  const ofFive: Cluster<Synod> = { ...cluster(), self: 3, processes: [1, 2, 3, 4, 5] };
  const begun: SynodState = { ...preparing(3), promises: [3] } as SynodState;
  expect(synod.step(ofFive, begun, receive(1, promise(3)))[0]).toMatchObject({ promises: [1, 3] });
  const issued: SynodState = { ...proposing(3, 3), votes: [3] } as SynodState;
  expect(synod.step(ofFive, issued, receive(2, accepted(3)))[0]).toMatchObject({ votes: [2, 3] });
});

describe("Lamport 2001, section 2.5: a crash", () => {
  test.each([acceptor(3, proposal(2, 2)), learner(2, 2)])("takes nothing from %o", (state) => {
    expect(synod.init(cluster(), synod.durable(state))).toEqual(state);
  });

  test.each([preparing(4, { accepted: proposal(2, 2) }), proposing(4, 1)])(
    "does not delete the promise and the vote of %o, so it uses no ballot twice",
    (state) => {
      const back = synod.init(cluster(), synod.durable(state));
      const { promised, accepted: vote } = state as Extract<SynodState, { readonly role: "preparing" }>;
      expect(back).toEqual(acceptor(promised, vote));
      expect(synod.step(cluster(), back, timeout)[0]).toMatchObject({ promised: 7 });
    },
  );
});

test("Lamport 2001, section 2.5: proposers have disjoint sets of numbers, and there is always a higher one", () => {
  const processes = [1, 2, 3];
  expect([0, 1, 2, 3, 4].map((ballot) => ballotAfter(processes, ballot, 1))).toEqual([1, 4, 4, 4, 7]);
  expect([0, 1, 2, 3, 4].map((ballot) => ballotAfter(processes, ballot, 3))).toEqual([3, 3, 3, 6, 6]);
  for (let ballot = 0; ballot < 20; ballot++) {
    for (const self of processes) expect(ownerOf(processes, ballotAfter(processes, ballot, self))).toBe(self);
  }
});

test("the reducer and the model refuse quorums that do not overlap", () => {
  const quorums = { phase1: [[1]], phase2: [[2, 3]] };
  expect(() => synod.init(cluster({ quorums }))).toThrow("quorums: [1] of phase1 and [2, 3] of phase2");
  expect(() => synodModel.configurations!(3, { quorums, backOff: true })).toThrow(RangeError);
});

test("if one process is a quorum in both phases, it chooses itself at once", () => {
  const quorums = { phase1: [[1]], phase2: [[1]] };
  const effects = synod.step(cluster({ quorums }), acceptor(0), timeout);
  expect(effects).toEqual([learner(1, 1), cancelTimer("proposal"), ...both(chosen(1, 1))]);
});
