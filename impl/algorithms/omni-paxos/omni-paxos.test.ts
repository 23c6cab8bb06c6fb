import fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Heard, OmniPaxos, OmniPaxosState } from "../../../spec/algorithms/omni-paxos/vocabulary.ts";
import { type Effect, send, setTimer } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { arbitraryIds, renameSender } from "../test/arbitrary-ids.ts";
import { omniPaxos } from "./omni-paxos.ts";

/** The cluster as a process knows it, by default of three. */
const cluster = (self: ProcessId, size = 3, priority: Readonly<Record<ProcessId, number>> = {}): Cluster<OmniPaxos> => {
  return { self, processes: Array.from({ length: size }, (_, i) => i + 1), parameters: { priority } };
};

/** A ballot of a process, among three with equal priorities. */
const ballot = (number: number, process: ProcessId): number => 3 * number + process - 1;

type Told = Omit<Heard, "isNew">;

/** Heartbeats from candidates or leaders, and from followers. All are happy by default. */
const stands = (from: ProcessId, of: number, happy = true): Told => ({ from, ballot: of, stands: true, happy });
const follows = (from: ProcessId, of: number, happy = true): Told => ({ from, ballot: of, stands: false, happy });
const inThisRound = (...told: readonly Told[]): readonly Heard[] => told.map((one) => ({ ...one, isNew: true }));
const earlier = (...told: readonly Told[]): readonly Heard[] => told.map((one) => ({ ...one, isNew: false }));

const state = (
  role: OmniPaxosState["role"],
  of: number,
  heard: readonly Heard[] = [],
  happy = true,
): OmniPaxosState => ({ role, ballot: of, happy, heard });

const start: Event<OmniPaxos> = { type: "start" };
const endOfRound: Event<OmniPaxos> = { type: "timeout", timer: "round" };
const receive = ({ from, ...heartbeat }: Told): Event<OmniPaxos> => {
  return { type: "receive", from, message: { type: "Heartbeat", ...heartbeat } };
};

type Case = readonly [
  name: string,
  self: ProcessId,
  before: OmniPaxosState,
  event: Event<OmniPaxos>,
  after: OmniPaxosState,
  ...effects: Effect<OmniPaxos>[],
];

function check(...[_name, self, from, event, ...after]: Case): void {
  const [next, ...effects] = omniPaxos.step(cluster(self), from, event);
  expect([next, ...effects]).toEqual(after);
  if (effects.length === 0 && JSON.stringify(next) === JSON.stringify(from)) expect(next).toBe(from);
}

const newRound = [setTimer("heartbeat"), setTimer("round")] as const;

describe("Ng, Haridi and Carbone 2023: rounds of heartbeats", () => {
  const told = { type: "Heartbeat", ballot: ballot(1, 3), happy: true } as const;
  test.each<[...Case]>([
    [
      "begin when a process starts and stands in its own first ballot",
      2,
      omniPaxos.init(cluster(2)),
      start,
      state("candidate", ballot(1, 2)),
      ...newRound,
    ],
    [
      "tell all others which ballot a follower follows",
      2,
      state("follower", ballot(1, 3)),
      { type: "timeout", timer: "heartbeat" },
      state("follower", ballot(1, 3)),
      send(1, { ...told, stands: false }),
      send(3, { ...told, stands: false }),
    ],
    [
      "tell all others that a leader stands in its ballot",
      3,
      state("leader", ballot(1, 3)),
      { type: "timeout", timer: "heartbeat" },
      state("leader", ballot(1, 3)),
      send(1, { ...told, stands: true }),
      send(2, { ...told, stands: true }),
    ],
    [
      "take the latest heartbeat of each process, in the order of their names",
      1,
      state("follower", ballot(1, 3), [...earlier(stands(3, ballot(1, 3)))]),
      receive(follows(2, ballot(1, 3))),
      state("follower", ballot(1, 3), [...inThisRound(follows(2, ballot(1, 3))), ...earlier(stands(3, ballot(1, 3)))]),
    ],
    [
      "are not changed by a heartbeat that arrives twice",
      1,
      state("follower", ballot(1, 3), inThisRound(stands(3, ballot(1, 3)))),
      receive(stands(3, ballot(1, 3))),
      state("follower", ballot(1, 3), inThisRound(stands(3, ballot(1, 3)))),
    ],
    [
      "keep the heartbeats of one round for the next one, and no longer",
      1,
      state("follower", ballot(1, 3), [...earlier(follows(2, ballot(1, 3))), ...inThisRound(stands(3, ballot(1, 3)))]),
      endOfRound,
      state("follower", ballot(1, 3), earlier(stands(3, ballot(1, 3)))),
      ...newRound,
    ],
  ])("%s", check);
});

/** The state of a process at the end of a round with these heartbeats. */
function judged(self: ProcessId, from: OmniPaxosState, size = 3): Omit<OmniPaxosState, "heard"> {
  const [{ heard: _, ...rest }] = omniPaxos.step(cluster(self, size), from, endOfRound);
  return rest;
}

describe("Ng, Haridi and Carbone 2023: the leader of a process", () => {
  const last = ballot(1, 3);

  test("is the highest candidate that it hears", () => {
    const heard = inThisRound(stands(2, ballot(1, 2)), stands(3, last));
    expect(judged(1, state("candidate", ballot(1, 1), heard))).toEqual({ role: "follower", ballot: last, happy: true });
  });

  test("never has a lower ballot, even if there is no other candidate", () => {
    const heard = inThisRound(stands(2, ballot(1, 2)));
    expect(judged(1, state("follower", last, heard))).toEqual({ role: "follower", ballot: last, happy: false });
  });

  test("is not a candidate that others follow and that it does not hear: ballots are not forwarded", () => {
    const heard = inThisRound(follows(1, last));
    expect(judged(2, state("candidate", ballot(1, 2), heard))).toEqual({
      role: "candidate",
      ballot: ballot(1, 2),
      happy: true,
    });
  });

  test("is the process itself as soon as a majority follows its ballot", () => {
    const followed = (heard: readonly Heard[]): unknown => judged(3, state("candidate", last, heard)).role;
    expect(followed(inThisRound(follows(1, last)))).toBe("leader");
    expect(followed(earlier(follows(1, last)))).toBe("leader");
    expect(followed(inThisRound(stands(1, ballot(1, 1)), stands(2, ballot(1, 2))))).toBe("candidate");
    expect(judged(3, state("candidate", 5 + 2, inThisRound(follows(1, 5 + 2))), 5).role).toBe("candidate");
  });

  test("stops leading at once if a majority no longer follows it, or if it hears a higher candidate", () => {
    const leading = state("leader", last, inThisRound(follows(1, last)));
    const role = (...told: readonly Told[]): unknown =>
      told.reduce((now, one) => omniPaxos.step(cluster(3), now, receive(one))[0], leading).role;
    expect(role(follows(2, last))).toBe("leader");
    expect(role(follows(1, ballot(2, 2)))).toBe("candidate");
    expect(role(follows(2, last), follows(1, ballot(2, 2)))).toBe("leader");
    expect(role(follows(2, last), stands(1, ballot(2, 1)))).toBe("candidate");
  });
});

describe("ballot_leader_election.rs, check_takeover: a process begins an election", () => {
  const gone = ballot(1, 3);
  const over = { role: "candidate", ballot: ballot(2, 1), happy: true };

  test("if it does not hear its leader, and the majority that it hears is as unhappy", () => {
    expect(judged(1, state("follower", gone, inThisRound(follows(2, gone, false))))).toEqual(over);
  });

  test("if its leader is up, but no longer has a majority", () => {
    expect(judged(1, state("follower", gone, inThisRound(stands(3, gone, false))))).toEqual(over);
  });

  test("but not if another process knows of a leader", () => {
    expect(judged(1, state("follower", gone, inThisRound(follows(2, gone, true))))).toMatchObject({ ballot: gone });
  });

  test("but not if it hears no majority: a disconnected process changes no ballot", () => {
    expect(judged(1, state("follower", gone))).toEqual({ role: "follower", ballot: gone, happy: false });
    const oneOfFive = judged(1, state("follower", 9, inThisRound(follows(2, 9, false))), 5);
    expect(oneOfFive).toEqual({ role: "follower", ballot: 9, happy: false });
  });

  test("but not if it already stands, and the others have a leader that it does not hear", () => {
    const heard = inThisRound(follows(1, gone));
    expect(judged(2, state("candidate", ballot(1, 2), heard))).toMatchObject({ ballot: ballot(1, 2), happy: true });
    const unhappy = inThisRound(follows(1, gone, false));
    expect(judged(2, state("candidate", ballot(1, 2), unhappy))).toMatchObject({ ballot: ballot(2, 2) });
  });
});

describe("Ballots", () => {
  test("are ordered by number, then by priority, then by name", () => {
    const first = (priority: Readonly<Record<ProcessId, number>>): readonly number[] =>
      [1, 2, 3].map((self) => omniPaxos.init(cluster(self, 3, priority)).ballot);
    expect(first({})).toEqual([3, 4, 5]);
    expect(first({ 1: 2, 2: 1 })).toEqual([5, 4, 3]);
    expect(first({ 1: 1 })).toEqual([5, 3, 4]);
    expect(first({ 3: -1 })).toEqual([4, 5, 3]);
  });

  test("survive a crash, but leadership does not: a process that restarts waits for the next ballot", () => {
    const leading = state("leader", ballot(1, 3), inThisRound(follows(1, ballot(1, 3))));
    const back = omniPaxos.init(cluster(3), omniPaxos.durable(leading));
    expect(back).toEqual(state("follower", ballot(1, 3), [], false));
    expect(omniPaxos.leadership(cluster(3), back)).toEqual({ leader: null, epoch: ballot(1, 3) });
    const heard = inThisRound(follows(1, ballot(1, 3), false));
    expect(judged(3, { ...back, heard })).toEqual({ role: "candidate", ballot: ballot(2, 3), happy: true });
  });
});

test("a process knows itself, a leader that it hears, or no process as the leader", () => {
  const known = [state("leader", 5), state("candidate", 5), state("follower", 4), state("follower", 4, [], false)].map(
    (one) => omniPaxos.leadership(cluster(3), one),
  );
  expect(known).toEqual([
    { leader: 3, epoch: 5 },
    { leader: null, epoch: 5 },
    { leader: 2, epoch: 4 },
    { leader: null, epoch: 4 },
  ]);
});

test("a process that is alone leads after its first round, and again after a crash", () => {
  const alone = cluster(1, 1);
  const after = (from: OmniPaxosState, rounds: number): OmniPaxosState =>
    Array.from({ length: rounds }).reduce<OmniPaxosState>((now) => omniPaxos.step(alone, now, endOfRound)[0], from);
  const leading = after(omniPaxos.init(alone), 1);
  expect(leading).toEqual(state("leader", 1));
  expect(after(omniPaxos.init(alone, omniPaxos.durable(leading)), 2)).toEqual(state("leader", 2));
});

test("whatever a process hears, its ballot never decreases, and it stands only in its own ballots", () => {
  const heartbeat = fc
    .record({
      from: fc.integer({ min: 2, max: 5 }),
      ballot: fc.nat({ max: 30 }),
      stands: fc.boolean(),
      happy: fc.boolean(),
    })
    .map(receive);
  const events = fc.array(fc.oneof({ weight: 3, arbitrary: heartbeat }, fc.constant(endOfRound)), { maxLength: 40 });
  fc.assert(
    fc.property(arbitraryIds(5), events, (processes, happenings) => {
      const rising = processes.toSorted((a, b) => a - b);
      const lowest = { ...cluster(rising[0]!), processes };
      let now = omniPaxos.init(lowest);
      for (const event of happenings) {
        const [next] = omniPaxos.step(lowest, now, renameSender(event, rising));
        expect(next.ballot).toBeGreaterThanOrEqual(now.ballot);
        if (next.role !== "follower") expect(next.ballot % 5).toBe(0);
        now = next;
      }
    }),
  );
});
