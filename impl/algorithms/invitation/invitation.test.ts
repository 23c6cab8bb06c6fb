import { describe, expect, test } from "vitest";
import type { Invitation, InvitationState } from "../../../spec/algorithms/invitation/vocabulary.ts";
import { cancelTimer, type Effect, send, setTimer } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { invitation } from "./invitation.ts";

const cluster = (self: ProcessId): Cluster<Invitation> => ({ self, processes: [1, 2, 3], parameters: null });
const start: Event<Invitation> = { type: "start" };
const timeout = (timer: Invitation["Timer"]): Event<Invitation> => ({ type: "timeout", timer });
const receive = (from: ProcessId, message: Invitation["Message"]): Event<Invitation> => ({
  ...{ type: "receive", from, message },
});

const coordinator = (
  counter: number,
  members: readonly ProcessId[] = [],
  others: readonly ProcessId[] = [],
): InvitationState => ({ role: "coordinator", counter, members, others });
const inviter = (counter: number, members: readonly ProcessId[] = []): InvitationState => ({
  ...{ role: "inviter", counter, members },
});
/** The second group that process 3 forms has this number: 2 · 3 + 2. */
const group = 8;
const accepting: InvitationState = { role: "accepting", counter: 1, coordinator: 3, group };
const member: InvitationState = { role: "member", counter: 1, coordinator: 3, group };
const invited = { type: "Invitation", coordinator: 3, group } as const;

type Case = readonly [
  name: string,
  self: ProcessId,
  before: InvitationState,
  event: Event<Invitation>,
  after: InvitationState,
  ...effects: readonly Effect<Invitation>[],
];

/** A test for each case, by its name. */
function cases(all: readonly Case[]): void {
  for (const [name, ...rest] of all) test(name, () => check(name, ...rest));
}

function check(...[, self, before, event, after, ...effects]: Case): void {
  const [state, ...rest] = invitation.step(cluster(self), before, event);
  expect([state, ...rest]).toEqual([after, ...effects]);
  // "Nothing happened" is the same state, not an equal one.
  if (after === before) expect(state).toBe(before);
}

/** Events that change nothing and have no answer. */
function ignored(all: readonly (readonly [name: string, self: ProcessId, InvitationState, Event<Invitation>])[]): void {
  cases(all.map(([name, self, state, event]) => [name, self, state, event, state]));
}

describe("Garcia-Molina 1982, Recovery: a process is a group by itself", () => {
  const alone = coordinator(2);
  const [answer, check1] = [cancelTimer("answer"), setTimer("check")];
  cases([
    ["when it starts", 1, coordinator(1), start, alone, cancelTimer("check"), check1],
    [
      "when the group that it has accepted is not ready in time",
      1,
      accepting,
      timeout("ready"),
      alone,
      cancelTimer("ready"),
      check1,
    ],
    ["when its coordinator does not answer", 1, member, timeout("answer"), alone, cancelTimer("check"), answer, check1],
    [
      "when its coordinator does not know it",
      1,
      member,
      receive(3, { type: "Gone", group }),
      alone,
      cancelTimer("check"),
      answer,
      check1,
    ],
  ]);
});

describe("Garcia-Molina 1982, Check and Merge: a coordinator", () => {
  const ask = { type: "AreYouCoordinator" } as const;
  cases([
    [
      "looks for others",
      3,
      coordinator(1),
      timeout("check"),
      coordinator(1),
      send(1, ask),
      send(2, ask),
      setTimer("check"),
    ],
    [
      "answers a coordinator that looks for others",
      1,
      coordinator(1),
      receive(3, ask),
      coordinator(1),
      send(3, { type: "Coordinator" }),
    ],
    ["notes who answers", 3, coordinator(1, [], [2]), receive(1, { type: "Coordinator" }), coordinator(1, [], [1, 2])],
    [
      "invites the coordinators that it found, and its own members",
      3,
      coordinator(1, [1], [2]),
      timeout("check"),
      inviter(2),
      send(1, invited),
      send(2, invited),
      setTimer("answer"),
    ],
    ["counts the processes that accept", 3, inviter(2, [2]), receive(1, { type: "Accept", group }), inviter(2, [1, 2])],
    ["but not those that accept another group", 3, inviter(2), receive(1, { type: "Accept", group: 5 }), inviter(2)],
    [
      "makes the group ready",
      3,
      inviter(2, [1]),
      timeout("answer"),
      coordinator(2, [1]),
      send(1, { type: "Ready", group }),
      setTimer("check"),
    ],
  ]);
});

describe("Garcia-Molina 1982, Check and Merge: nothing happens", () => {
  ignored([
    ["when a known coordinator answers again", 3, coordinator(1, [], [2]), receive(2, { type: "Coordinator" })],
    ["when a process accepts again", 3, inviter(2, [1]), receive(1, { type: "Accept", group })],
    ["when a process accepts after the group is ready", 3, coordinator(2, [2]), receive(1, { type: "Accept", group })],
    ["when the ready timer of a coordinator runs out", 1, coordinator(1), timeout("ready")],
    ["when a timer of another role runs out", 3, coordinator(1), timeout("answer")],
    ["when the check timer runs out while it forms a group", 3, inviter(2), timeout("check")],
    ["when a member is asked whether it is a coordinator", 1, member, receive(2, { type: "AreYouCoordinator" })],
    ["when a member gets a coordinator's answer", 1, member, receive(2, { type: "Coordinator" })],
  ]);
});

describe("Garcia-Molina 1982, Invitation: an invited process", () => {
  const accepts = [send(3, { type: "Accept", group }), setTimer("ready")] as const;
  cases([
    ["accepts", 1, coordinator(1), receive(3, invited), accepting, cancelTimer("check"), ...accepts],
    [
      "first forwards the invitation to its members",
      2,
      coordinator(1, [1]),
      receive(3, invited),
      accepting,
      cancelTimer("check"),
      send(1, invited),
      ...accepts,
    ],
    [
      "leaves its group, whichever process forwarded the invitation",
      1,
      { role: "member", counter: 1, coordinator: 2, group: 7 },
      receive(2, invited),
      accepting,
      cancelTimer("check"),
      cancelTimer("answer"),
      ...accepts,
    ],
    [
      "does not forward the invitation to the process that invites, even if that was its member",
      2,
      coordinator(1, [1, 3]),
      receive(3, invited),
      accepting,
      cancelTimer("check"),
      send(1, invited),
      ...accepts,
    ],
    [
      "does not accept if it has accepted another one",
      1,
      accepting,
      receive(2, { ...invited, coordinator: 2, group: 7 }),
      accepting,
    ],
    ["does not accept while it forms a group itself", 2, inviter(2), receive(3, invited), inviter(2)],
    ["does not accept its own invitation", 3, coordinator(2), receive(2, invited), coordinator(2)],
    ["does not accept twice", 1, member, receive(3, invited), member],
    [
      "belongs to the group once the group is ready",
      1,
      accepting,
      receive(3, { type: "Ready", group }),
      member,
      cancelTimer("ready"),
      setTimer("check"),
    ],
    ["ignores a second Ready", 1, member, receive(3, { type: "Ready", group }), member],
    ["ignores Here before it is a member", 1, accepting, receive(3, { type: "Here", group }), accepting],
    ["ignores Gone before it is a member", 1, accepting, receive(3, { type: "Gone", group }), accepting],
    ["ignores Ready from another group", 1, accepting, receive(3, { type: "Ready", group: 5 }), accepting],
  ]);
});

describe("Garcia-Molina 1982, Timeout: a member", () => {
  const question = receive(1, { type: "AreYouThere", group });
  const [here, gone] = [send(1, { type: "Here", group }), send(1, { type: "Gone", group })];
  cases([
    [
      "asks its coordinator",
      1,
      member,
      timeout("check"),
      member,
      send(3, { type: "AreYouThere", group }),
      setTimer("answer"),
    ],
    ["is answered by a coordinator that knows it", 3, coordinator(2, [1]), question, coordinator(2, [1]), here],
    ["gets Gone from a coordinator that does not know it", 3, coordinator(2, [2]), question, coordinator(2, [2]), gone],
    ["gets Gone from a process that is a member itself", 2, member, question, member, gone],
    ["gets Gone from a process that has left the group", 3, coordinator(3, [1]), question, coordinator(3, [1]), gone],
    [
      "stays if its coordinator knows it",
      1,
      member,
      receive(3, { type: "Here", group }),
      member,
      cancelTimer("answer"),
      setTimer("check"),
    ],
    ["ignores Here from another group", 1, member, receive(3, { type: "Here", group: 5 }), member],
    ["ignores Gone from another group", 1, member, receive(3, { type: "Gone", group: 5 }), member],
  ]);
});

test("only the counter survives a crash", () => {
  expect(invitation.durable(member)).toBe(1);
  expect(invitation.init(cluster(2), 4)).toEqual(coordinator(4));
});

test("higher processes look for others sooner", () => {
  const checks = [1, 2, 3].map((self) => invitation.timers(cluster(self)));
  expect(checks).toEqual([3, 2, 1].map((ticks) => ({ check: ticks, answer: 1, ready: 2 })));
});

test("only members of a group that is ready know its coordinator, with the group's number", () => {
  expect(invitation.leadership(cluster(1), member)).toEqual({ leader: 3, epoch: group });
  expect(invitation.leadership(cluster(3), coordinator(2))).toEqual({ leader: 3, epoch: group });
  for (const state of [accepting, inviter(2)])
    expect(invitation.leadership(cluster(2), state)).toEqual({ leader: null });
});
