import { describe, expect, test } from "vitest";
import type {
  LeaseRecord,
  RecordLease,
  RecordLeaseMessage,
  RecordLeaseState,
} from "../../../spec/algorithms/record-lease/vocabulary.ts";
import { cancelTimer, type Effect, send, setTimer } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { recordLease } from "./record-lease.ts";

const cluster = (self: ProcessId): Cluster<RecordLease> => ({
  self,
  processes: [1, 2, 3],
  parameters: { versions: 10 },
});
const record = (epoch: number, version: number, holder: ProcessId | null): LeaseRecord => ({ epoch, version, holder });
const start: Event<RecordLease> = { type: "start" };
const timeout = (timer: RecordLease["Timer"]): Event<RecordLease> => ({ type: "timeout", timer });
const receive = (from: ProcessId, message: RecordLeaseMessage): Event<RecordLease> => ({
  type: "receive",
  from,
  message,
});
const resign: Event<RecordLease> = { type: "request", request: { type: "resign" } };
const shown = (seen: LeaseRecord): Event<RecordLease> => receive(1, { type: "record", record: seen });
const written = ({ epoch, version }: LeaseRecord, now: LeaseRecord): Event<RecordLease> =>
  receive(1, { type: "written", over: { epoch, version }, record: now });
const toRead = [setTimer("beat"), send(1, { type: "read" })] as const;
const toWrite = (
  { epoch: of, version }: LeaseRecord,
  epoch: number,
  holder: ProcessId | null,
): readonly Effect<RecordLease>[] => [
  setTimer("beat"),
  send(1, { type: "write", over: { epoch: of, version }, epoch, holder }),
];

type Case = readonly [
  name: string,
  before: RecordLeaseState,
  event: Event<RecordLease>,
  after: RecordLeaseState,
  ...effects: Effect<RecordLease>[],
];

/** Process 2 takes the step; process 1 does, if it is the store. */
function check(...[_name, before, event, ...after]: Case): void {
  const [state, ...effects] = recordLease.step(cluster(before.role === "store" ? 1 : 2), before, event);
  expect([state, ...effects]).toEqual(after);
  // "Nothing happened" is the same state, not an equal one.
  if (effects.length === 0 && JSON.stringify(state) === JSON.stringify(before)) expect(state).toBe(before);
}

const theirs = record(4, 7, 3);
const free = record(4, 8, null);
const mine = record(5, 0, 2);
const renewed = record(5, 1, 2);

describe.each<[string, RecordLeaseState, LeaseRecord, number]>([
  ["has just started", { role: "reading", epoch: null }, free, 5],
  ["has seen a later epoch", { role: "reading", epoch: 8 }, free, 9],
  ["has waited for a lease", { role: "watching", epoch: 4, seen: theirs, isOver: true }, theirs, 5],
  ["has lost a race to a leader that has resigned", { role: "taking", epoch: 4, seen: record(3, 0, null) }, free, 5],
  ["leads, and finds that the record has gone back", { role: "renewing", seen: mine }, free, 6],
])("a process that %s", (_, before, seen, counted) => {
  test.each([0, counted - 1, counted, counted + 1, 1_000])("takes no epoch below a leastEpoch of %i", (leastEpoch) => {
    const [after] = recordLease.step(cluster(2), before, receive(1, { type: "record", record: seen, leastEpoch }));
    expect(after).toEqual({ role: "taking", epoch: leastEpoch > counted ? leastEpoch : counted, seen });
  });
});

describe("the store", () => {
  const store = (kept: LeaseRecord): RecordLeaseState => ({ role: "store", ...kept });
  const write = (over: LeaseRecord, epoch: number, holder: ProcessId | null): Event<RecordLease> =>
    receive(2, { type: "write", over: { epoch: over.epoch, version: over.version }, epoch, holder });
  const answer = (message: RecordLeaseMessage): Effect<RecordLease> => send(2, message);
  const over = { epoch: 4, version: 7 };

  test.each<[...Case]>([
    [
      "answers with the record",
      store(theirs),
      receive(2, { type: "read" }),
      store(theirs),
      answer({ type: "record", record: theirs }),
    ],
    [
      "writes a record that no other process has changed",
      store(theirs),
      write(theirs, 5, 2),
      store(mine),
      answer({ type: "written", over, record: mine }),
    ],
    [
      "gives another version to a record in the same epoch",
      store(theirs),
      write(theirs, 4, null),
      store(free),
      answer({ type: "written", over, record: free }),
    ],
    [
      "refuses a write over an earlier version, and answers with the record",
      store(free),
      write(theirs, 5, 2),
      store(free),
      answer({ type: "record", record: free }),
    ],
  ])("%s", check);

  test("keeps its record after a restart", () => {
    expect(recordLease.init(cluster(1), recordLease.durable(store(theirs)))).toEqual(store(theirs));
    expect(recordLease.init(cluster(1))).toEqual(store(record(0, 0, null)));
  });
});

describe("a candidate", () => {
  const reading: RecordLeaseState = { role: "reading", epoch: null };
  const watching: RecordLeaseState = { role: "watching", epoch: 4, seen: theirs };
  const over: RecordLeaseState = { ...watching, isOver: true };
  const taking: RecordLeaseState = { role: "taking", epoch: 5, seen: theirs };
  const lost = record(0, 0, null);
  const doubting: RecordLeaseState = { role: "watching", epoch: 4, seen: lost };
  const take = (seen: LeaseRecord, epoch: number): readonly Effect<RecordLease>[] => [
    cancelTimer("lease"),
    cancelTimer("memory"),
    setTimer("tenure"),
    ...toWrite(seen, epoch, 2),
  ];
  const watch = [cancelTimer("tenure"), cancelTimer("memory"), setTimer("lease")] as const;

  test.each<[...Case]>([
    ["reads the record", reading, start, reading, ...toRead],
    ["reads it again and again", watching, timeout("beat"), watching, ...toRead],
    ["starts the lease timer when it sees the record for the first time", reading, shown(theirs), watching, ...watch],
    ["waits while the record stays the same", watching, shown(theirs), watching],
    [
      "restarts the lease timer when the record has changed",
      over,
      shown(record(4, 8, 3)),
      { role: "watching", epoch: 4, seen: record(4, 8, 3) },
      ...watch,
    ],
    ["takes a record without a holder", watching, shown(free), { ...taking, seen: free }, ...take(free, 5)],
    ["waits for a lease if the record has gone back, although it is free", watching, shown(lost), doubting, ...watch],
    ["goes on waiting while that record stays", doubting, shown(lost), doubting],
    ["also waits if it was about to take the record", taking, shown(lost), { ...doubting, epoch: 5 }, ...watch],
    [
      "takes that record after the lease, in a later epoch than it has seen",
      { ...doubting, isOver: true },
      shown(lost),
      { ...taking, seen: lost },
      ...take(lost, 5),
    ],
    [
      "reads again when the record has not changed for a whole lease",
      watching,
      timeout("lease"),
      over,
      setTimer("memory"),
      ...toRead,
    ],
    ["takes the record if it still has not changed", over, shown(theirs), taking, ...take(theirs, 5)],
    ["forgets a record that it could not read again", over, timeout("memory"), { role: "reading", epoch: 4 }],
    [
      "continues from the greatest epoch that it knows, even if the store has forgotten it",
      { role: "reading", epoch: 9 },
      shown(free),
      { role: "taking", epoch: 10, seen: free },
      ...take(free, 10),
    ],
    [
      "treats an unexpected record with its own name like any other",
      reading,
      shown(mine),
      { role: "watching", epoch: 5, seen: mine },
      ...watch,
    ],
    ["leads when its write is answered", taking, written(theirs, mine), { role: "holding", seen: mine }],
    ["does not lead because of an answer to an earlier write", taking, written(record(4, 6, 3), mine), taking],
    [
      "does not lead because of an answer about another epoch",
      { ...taking, epoch: 6 },
      written(theirs, mine),
      {
        ...taking,
        epoch: 6,
      },
    ],
    ["repeats its write", taking, timeout("beat"), taking, ...toWrite(theirs, 5, 2)],
    [
      "renews its own write if the answer to it was lost",
      taking,
      shown(mine),
      { ...taking, seen: mine },
      ...take(mine, 5),
    ],
    [
      "watches the record if another process was faster",
      taking,
      shown(record(5, 0, 3)),
      { role: "watching", epoch: 5, seen: record(5, 0, 3) },
      ...watch,
    ],
    ["ignores an older state of the record", taking, shown(theirs), taking],
    [
      "reads the record if its write is not answered for a long time",
      taking,
      timeout("tenure"),
      { role: "watching", epoch: 5, seen: theirs, isOver: true },
      setTimer("memory"),
      ...toRead,
    ],
  ])("%s", check);

  test("has no durable state", () => {
    expect(recordLease.durable(taking)).toBeNull();
    expect(recordLease.init(cluster(2), null)).toEqual(reading);
  });

  test("does not lead because the record names it", () => {
    const named: RecordLeaseState = { role: "watching", epoch: 5, seen: mine };
    expect(recordLease.leadership(cluster(2), named)).toEqual({ leader: null, epoch: 5 });
    expect(recordLease.leadership(cluster(3), named)).toEqual({ leader: 2, epoch: 5 });
  });
});

describe("a leader", () => {
  const holding: RecordLeaseState = { role: "holding", seen: mine };
  const renewing: RecordLeaseState = { role: "renewing", seen: mine };
  const extended: RecordLeaseState = { role: "holding", seen: renewed, until: "extension" };
  const leaving: RecordLeaseState = { role: "leaving", seen: mine };
  const resting: RecordLeaseState = { role: "resting", epoch: 5 };
  const toRest = [cancelTimer("tenure"), cancelTimer("beat"), setTimer("rest")] as const;
  const given = record(5, 2, null);

  test.each<[...Case]>([
    [
      "writes the record again, and the next tenure counts from here",
      holding,
      timeout("beat"),
      renewing,
      setTimer("extension"),
      ...toWrite(mine, 5, 2),
    ],
    [
      "begins the next tenure when the answer arrives",
      renewing,
      written(mine, renewed),
      extended,
      cancelTimer("tenure"),
    ],
    [
      "uses both timers in turn",
      extended,
      timeout("beat"),
      { ...extended, role: "renewing" },
      setTimer("tenure"),
      ...toWrite(renewed, 5, 2),
    ],
    [
      "repeats a write without an answer, and no tenure counts from here",
      renewing,
      timeout("beat"),
      renewing,
      ...toWrite(mine, 5, 2),
    ],
    ["ignores the answer to an earlier write", renewing, written(theirs, renewed), renewing],
    [
      "writes over its own write if the answer was lost",
      renewing,
      shown(renewed),
      { role: "renewing", seen: renewed },
      setTimer("extension"),
      ...toWrite(renewed, 5, 2),
    ],
    [
      "stops if another process has the record",
      renewing,
      shown(record(6, 0, 3)),
      { role: "watching", epoch: 6, seen: record(6, 0, 3) },
      cancelTimer("extension"),
      cancelTimer("tenure"),
      cancelTimer("memory"),
      setTimer("lease"),
    ],
    [
      "stops when its tenure is over, and may take its own record again",
      renewing,
      timeout("tenure"),
      { role: "watching", epoch: 5, seen: mine, isOver: true },
      cancelTimer("tenure"),
      cancelTimer("extension"),
      setTimer("memory"),
      ...toRead,
    ],
    [
      "stops before it gives the lease back",
      holding,
      resign,
      leaving,
      cancelTimer("extension"),
      setTimer("tenure"),
      ...toWrite(mine, 5, null),
    ],
    [
      "gives the lease back again if a renewal arrived first",
      leaving,
      shown(renewed),
      { ...leaving, seen: renewed },
      ...toWrite(renewed, 5, null),
    ],
    ["rests when the lease is given back", leaving, written(mine, given), resting, ...toRest],
    ["rests when the store does not answer for a long time", leaving, timeout("tenure"), resting, ...toRest],
    ["leaves the record to others while it rests", resting, shown(given), resting],
    ["becomes a candidate again after that", resting, timeout("rest"), { role: "reading", epoch: 5 }, ...toRead],
  ])("%s", check);

  test("has a tenure that is shorter than the lease, and outlasts two lost renewals", () => {
    const { tenure, extension, beat, lease } = recordLease.timers(cluster(2)) as Readonly<Record<string, number>>;
    expect(tenure).toBe(extension);
    expect(tenure).toBeLessThan(lease!);
    expect(3 * beat!).toBeLessThan(tenure!);
  });
});
