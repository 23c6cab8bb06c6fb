import { describe, expect, test } from "vitest";
import type { Lease, LeaseMessage, LeaseState } from "../../../spec/algorithms/lease/vocabulary.ts";
import { cancelTimer, type Effect, send, setTimer } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { lease } from "./lease.ts";

const granted = (epoch: number, holder: ProcessId | null): LeaseState => ({ role: "grantor", epoch, holder });
const waiting = (epoch: number, leader: ProcessId | null): LeaseState => ({ role: "waiting", epoch, leader });
const asking = (epoch: number, leader: ProcessId | null): LeaseState => ({ role: "asking", epoch, leader });
const holding = (epoch: number): LeaseState => ({ role: "holding", epoch });
const renewing = (epoch: number): LeaseState => ({ role: "renewing", epoch });
const claiming = (epoch: number): LeaseState => ({ role: "asking", epoch, leader: null, isGranted: true });

const start: Event<Lease> = { type: "start" };
const timeout = (timer: Lease["Timer"]): Event<Lease> => ({ type: "timeout", timer });
const receive = (from: ProcessId, message: LeaseMessage): Event<Lease> => ({ type: "receive", from, message });
const ask = (gone: ProcessId | null = null): LeaseMessage => ({ type: "ask", gone });
const resign: Event<Lease> = { type: "request", request: { type: "resign" } };
const gone = (process: ProcessId): Event<Lease> => ({ type: "request", request: { type: "gone", process } });
const cluster = (self: ProcessId): Cluster<Lease> => ({ self, processes: [1, 2, 3], parameters: null });

type Case = readonly [
  name: string,
  self: ProcessId,
  before: LeaseState,
  event: Event<Lease>,
  after: LeaseState,
  ...effects: Effect<Lease>[],
];

function check(...[_name, self, before, event, ...after]: Case): void {
  const [state, ...effects] = lease.step(cluster(self), before, event);
  expect([state, ...effects]).toEqual(after);
  // "Nothing happened" is the same state, not an equal one.
  if (effects.length === 0 && JSON.stringify(state) === JSON.stringify(before)) expect(state).toBe(before);
}

const grantTo = (to: ProcessId, epoch: number): readonly Effect<Lease>[] => [
  setTimer("lease"),
  send(to, { type: "granted", epoch }),
];

describe("Gray and Cheriton 1989, section 2: the grantor", () => {
  test.each<[...Case]>([
    [
      "grants a lease that no process has, in a new epoch",
      1,
      granted(4, null),
      receive(3, ask()),
      granted(5, 3),
      ...grantTo(3, 5),
    ],
    [
      "refuses while another process has it",
      1,
      granted(4, 2),
      receive(3, ask()),
      granted(4, 2),
      send(3, { type: "refused", epoch: 4, holder: 2 }),
    ],
    [
      "refuses a holder that asks, since it waits like all others until the lease is over",
      1,
      granted(4, 3),
      receive(3, ask()),
      granted(4, 3),
      send(3, { type: "refused", epoch: 4, holder: 3 }),
    ],
    [
      "grants it if the holder is known to be gone",
      1,
      granted(4, 2),
      receive(3, ask(2)),
      granted(5, 3),
      ...grantTo(3, 5),
    ],
    [
      "grants a lease that no process has, whichever process is known to be gone",
      1,
      granted(4, null),
      receive(3, ask(2)),
      granted(5, 3),
      ...grantTo(3, 5),
    ],
    [
      "refuses if a process other than the holder is known to be gone",
      1,
      granted(4, 2),
      receive(3, ask(7)),
      granted(4, 2),
      send(3, { type: "refused", epoch: 4, holder: 2 }),
    ],
    [
      "extends the lease of its holder, in the same epoch",
      1,
      granted(4, 2),
      receive(2, { type: "renew", epoch: 4 }),
      granted(4, 2),
      ...grantTo(2, 4),
    ],
    [
      "repeats the number of a renewal",
      1,
      granted(4, 2),
      receive(2, { type: "renew", epoch: 4, question: 6 }),
      granted(4, 2),
      setTimer("lease"),
      send(2, { type: "granted", epoch: 4, question: 6 }),
    ],
    [
      "does not extend a lease of an earlier epoch",
      1,
      granted(4, 2),
      receive(2, { type: "renew", epoch: 3 }),
      granted(4, 2),
      send(2, { type: "refused", epoch: 4, holder: 2 }),
    ],
    [
      "does not extend a lease that has run out",
      1,
      granted(4, null),
      receive(2, { type: "renew", epoch: 4 }),
      granted(4, null),
      send(2, { type: "refused", epoch: 4, holder: null }),
    ],
    [
      "takes a lease back",
      1,
      granted(4, 2),
      receive(2, { type: "resign", epoch: 4 }),
      granted(4, null),
      cancelTimer("lease"),
    ],
    ["takes back no lease of another one", 1, granted(4, 2), receive(3, { type: "resign", epoch: 4 }), granted(4, 2)],
    [
      "does not take back a later lease than the one that was given up",
      1,
      granted(4, 2),
      receive(2, { type: "resign", epoch: 3 }),
      granted(4, 2),
    ],
    [
      "forgets the holder when the lease runs out, but never the epoch",
      1,
      granted(4, 2),
      timeout("lease"),
      granted(4, null),
    ],
    ["ignores the lease timer if no process has the lease", 1, granted(4, null), timeout("lease"), granted(4, null)],
    ["lets the lease run for its full time after a restart", 1, granted(4, 2), start, granted(4, 2), setTimer("lease")],
    ["sets no timer after a restart if no process had the lease", 1, granted(4, null), start, granted(4, null)],
  ])("%s", check);

  test("remembers the lease after a restart, but not if its disk is wiped", () => {
    expect(lease.init(cluster(1), { epoch: 4, holder: 2 })).toEqual(granted(4, 2));
    expect(lease.init(cluster(1))).toEqual(granted(0, null));
    expect(lease.durable(granted(4, 2))).toEqual({ epoch: 4, holder: 2 });
  });
});

const asks = (message = ask()): readonly Effect<Lease>[] => [send(1, message), setTimer("answer")];
const claims = (epoch: number): readonly Effect<Lease>[] => [
  setTimer("tenure"),
  setTimer("renewal"),
  send(1, { type: "renew", epoch }),
];
const stopLeading = [cancelTimer("tenure"), cancelTimer("extension"), cancelTimer("renewal")] as const;
const refused = (epoch: number, holder: ProcessId | null): Event<Lease> =>
  receive(1, { type: "refused", epoch, holder });
const answer = (epoch: number, question?: number): Event<Lease> =>
  receive(1, { type: "granted", epoch, ...(question === undefined ? {} : { question }) });

describe("Gray and Cheriton 1989, section 2: a process that wants the lease", () => {
  test.each<[...Case]>([
    ["asks when it starts", 2, waiting(0, null), start, asking(0, null), cancelTimer("patience"), ...asks()],
    [
      "asks again after a while",
      2,
      waiting(4, 3),
      timeout("patience"),
      asking(4, 3),
      cancelTimer("patience"),
      ...asks(),
    ],
    [
      "does not lead when the lease is granted, but renews it first",
      2,
      asking(4, 3),
      answer(5),
      claiming(5),
      cancelTimer("answer"),
      ...claims(5),
    ],
    [
      "renews a lease that is granted after it has stopped waiting",
      2,
      waiting(4, 3),
      answer(5),
      claiming(5),
      cancelTimer("patience"),
      ...claims(5),
    ],
    ["ignores a grant of an epoch that it knows", 2, asking(4, 3), answer(4), asking(4, 3)],
    ["leads when its first renewal is answered", 2, claiming(5), answer(5), holding(5)],
    [
      "repeats its first renewal",
      2,
      claiming(5),
      timeout("renewal"),
      { ...claiming(5), isRepeated: true } as LeaseState,
      setTimer("renewal"),
      send(1, { type: "renew", epoch: 5 }),
    ],
    [
      "gives its next renewal a number if the first one may have a second answer",
      2,
      { ...claiming(5), isRepeated: true } as LeaseState,
      answer(5),
      { role: "holding", epoch: 5, question: 6 },
    ],
    [
      "renews the later one of two granted leases",
      2,
      claiming(5),
      answer(6),
      claiming(6),
      cancelTimer("tenure"),
      cancelTimer("renewal"),
      ...claims(6),
    ],
    [
      "asks anew if the tenure is over before the first renewal is answered",
      2,
      claiming(5),
      timeout("tenure"),
      asking(5, null),
      cancelTimer("tenure"),
      cancelTimer("renewal"),
      ...asks(),
    ],
    [
      "follows the process that has the lease",
      2,
      asking(0, null),
      refused(4, 3),
      waiting(4, 3),
      cancelTimer("answer"),
      setTimer("patience"),
    ],
    ["waits for its grant if a refusal names it as the holder", 2, asking(0, null), refused(4, 2), asking(0, null)],
    ["ignores a refusal of an earlier epoch", 2, asking(4, 3), refused(3, 1), asking(4, 3)],
    [
      "waits if there is no answer",
      2,
      asking(4, 3),
      timeout("answer"),
      waiting(4, 3),
      cancelTimer("answer"),
      setTimer("patience"),
    ],
    [
      "asks at once when the process that it follows is gone",
      2,
      waiting(4, 3),
      gone(3),
      asking(4, null),
      cancelTimer("patience"),
      ...asks(ask(3)),
    ],
    [
      "asks again if it had asked before it learned this",
      2,
      asking(4, 3),
      gone(3),
      asking(4, null),
      cancelTimer("answer"),
      ...asks(ask(3)),
    ],
    ["does nothing when another process is gone", 2, waiting(4, 3), gone(7), waiting(4, 3)],
  ])("%s", check);

  test("remembers the latest epoch after a restart, and ignores earlier grants", () => {
    const durable = lease.durable(claiming(5));
    expect(lease.init(cluster(2), durable)).toEqual(waiting(5, null));
    // Version 0.1.0-79de08a wrote `null`.
    expect(lease.init(cluster(2), null)).toEqual(waiting(0, null));
  });
});

describe("Gray and Cheriton 1989, section 5: a leader", () => {
  const extended: LeaseState = { role: "holding", epoch: 5, until: "extension" };
  test.each<[...Case]>([
    [
      "renews in time, and the next tenure counts from here",
      2,
      holding(5),
      timeout("renewal"),
      renewing(5),
      setTimer("extension"),
      setTimer("renewal"),
      send(1, { type: "renew", epoch: 5 }),
    ],
    [
      "repeats a renewal without an answer, and no tenure counts from here",
      2,
      renewing(5),
      timeout("renewal"),
      { role: "renewing", epoch: 5, isRepeated: true },
      setTimer("renewal"),
      send(1, { type: "renew", epoch: 5 }),
    ],
    ["begins the next tenure when the answer arrives", 2, renewing(5), answer(5), extended, cancelTimer("tenure")],
    [
      "uses both timers in turn",
      2,
      extended,
      timeout("renewal"),
      { ...extended, role: "renewing" },
      setTimer("tenure"),
      setTimer("renewal"),
      send(1, { type: "renew", epoch: 5 }),
    ],
    [
      "uses the first timer again after the next answer",
      2,
      { ...extended, role: "renewing" },
      answer(5),
      holding(5),
      cancelTimer("extension"),
    ],
    [
      "increases the number after a repeated renewal",
      2,
      { role: "renewing", epoch: 5, question: 6, isRepeated: true },
      answer(5, 6),
      { ...extended, question: 7 },
      cancelTimer("tenure"),
    ],
    [
      "ignores an answer to an earlier renewal",
      2,
      { role: "renewing", epoch: 5, question: 6 },
      answer(5),
      { role: "renewing", epoch: 5, question: 6 },
    ],
    ["ignores an answer when it is not waiting for one", 2, holding(5), answer(5), holding(5)],
    ["ignores an answer that belongs to an earlier lease of its own", 2, renewing(5), answer(4), renewing(5)],
    [
      "stops leading when its tenure is over, and asks like all others",
      2,
      holding(5),
      timeout("tenure"),
      asking(5, null),
      ...stopLeading,
      ...asks(),
    ],
    [
      "stops leading when its tenure is over during a renewal",
      2,
      { ...extended, role: "renewing" },
      timeout("extension"),
      asking(5, null),
      ...stopLeading,
      ...asks(),
    ],
    [
      "stops leading if another process has the lease",
      2,
      renewing(5),
      refused(6, 3),
      waiting(6, 3),
      ...stopLeading,
      setTimer("patience"),
    ],
    [
      "gives the lease back when it resigns",
      2,
      holding(5),
      resign,
      waiting(5, null),
      ...stopLeading,
      setTimer("patience"),
      send(1, { type: "resign", epoch: 5 }),
    ],
    ["continues to lead when another process is gone", 2, holding(5), gone(3), holding(5)],
    ["has nothing to give back if it does not lead", 2, waiting(5, 3), resign, waiting(5, 3)],
  ])("%s", check);

  test("has a tenure that is shorter than the lease, and outlasts two lost renewals", () => {
    const { tenure, extension, renewal, lease: run } = lease.timers(cluster(1)) as Readonly<Record<string, number>>;
    expect(tenure).toBe(extension);
    expect(tenure).toBeLessThan(run!);
    expect(3 * renewal!).toBeLessThan(tenure!);
  });
});
