/**
 * One process and one seat. The process has up to two writes or answers in flight, and each can be late or lost.
 * Other processes take the seat if it is free, and free it otherwise. The only premise is that the tenure of a write
 * runs out before they free the same or a later version.
 */
import type * as reducer from "../../../../impl/hosts/store/spread/reducer/seat.ts";
import type { Seat, SeatEffect, SeatEvent } from "../../../../impl/hosts/store/spread/reducer/seat.ts";
import type { Model } from "../../../../spec/model.ts";
import { createMachine, type Machine } from "./machine.ts";

type Flight = (SeatEffect & { readonly type: "write" }) | (SeatEvent & { readonly type: "answer" });

interface Whole {
  readonly state: Seat;
  readonly flights: readonly Flight[];
  /** The record; it is missing in the version 0. */
  readonly lease: string | null;
  readonly version: number;
  /** How often the process has begun to take the seat. */
  readonly leases: number;
  /** These follow from effects alone: the lease that it works under, and the version that its tenure counts from. */
  readonly seated: string | null;
  readonly tenure: number;
  readonly stage: "open" | "leaving" | "left";
  /** The lease that it was taking or holding when it began to leave. */
  readonly last: string | null;
}

/** @param writes - how many writes the store accepts */
export function createSeatModel({ noSeat, stepSeat }: typeof reducer, writes: number): Model<Machine> {
  const feed = (whole: Whole, event: SeatEvent): Whole => {
    const [state, ...effects] = stepSeat(whole.state, event);
    const version = event.type === "answer" ? Number(event.version) : 0;
    return effects.reduce((each, effect) => carryOut(each, effect, version), { ...whole, state });
  };
  const put = (whole: Whole, lease: string | null): Whole =>
    whole.version === writes ? whole : { ...whole, lease, version: whole.version + 1 };
  const lose = (whole: Whole, at: number): Whole => ({ ...whole, flights: whole.flights.toSpliced(at, 1) });

  const fly = (whole: Whole, at: number): Whole => {
    const flight = whole.flights[at];
    if (flight === undefined) return whole;
    if (flight.type === "answer") return feed(lose(whole, at), flight);
    const { attempt, frees } = flight;
    const isInTime = attempt.over === showVersion(whole);
    if (isInTime && whole.version === writes) return whole;
    const next = isInTime ? put(whole, frees ? null : attempt.lease) : whole;
    const answer = { type: "answer", attempt, lease: next.lease, version: showVersion(next), isInTime } as const;
    return { ...next, flights: next.flights.with(at, answer) };
  };

  /** The tenures of the writes up to a version run out. */
  const expire = (whole: Whole, version: number): Whole => {
    const flights = whole.flights.map((flight) =>
      flight.type === "answer" && Number(flight.version) <= version ? { ...flight, isInTime: false } : flight,
    );
    return whole.tenure === 0 ? { ...whole, flights } : feed({ ...whole, flights, tenure: 0 }, { type: "tenure" });
  };

  const take = (whole: Whole): Whole => {
    if (whole.stage !== "open" || whole.state.phase !== "none" || whole.lease === "other" || whole.leases === 2)
      return whole;
    const places = [{ seat: 0, over: showVersion(whole), ...(whole.lease === null ? {} : { lease: whole.lease }) }];
    return feed({ ...whole, leases: whole.leases + 1 }, { type: "take", lease: `own ${whole.leases}`, places });
  };

  const leave = (whole: Whole): Whole => {
    const last = whole.state.phase === "none" ? null : whole.state.attempt.lease;
    return whole.stage === "open" ? feed({ ...whole, stage: "leaving", seated: null, last }, { type: "leave" }) : whole;
  };

  return createMachine<Whole>("spread-seat", {
    first: {
      state: noSeat,
      flights: [],
      lease: null,
      version: 0,
      leases: 0,
      seated: null,
      tenure: 0,
      stage: "open",
      last: null,
    },
    steps: {
      take,
      leave,
      tick: (whole) => feed(whole, { type: "tick" }),
      tenure: (whole) => expire(whole, whole.tenure || writes),
      "first flight": (whole) => fly(whole, 0),
      "second flight": (whole) => fly(whole, 1),
      "first is lost": (whole) => lose(whole, 0),
      "second is lost": (whole) => lose(whole, 1),
      "another writes": (whole) =>
        whole.lease === null ? put(whole, "other") : put(expire(whole, whole.version), null),
    },
    invariants: [
      [
        "while a process relies on a lease, its seat has that lease",
        ({ seated, lease }) => seated === null || seated === lease,
        "a process relies on its second lease, while a write of the first is in flight",
        ({ seated, flights }) => seated === "own 1" && flights.some(({ attempt }) => attempt.lease === "own 0"),
      ],
      [
        "after a process has given back a lease, its seat never has that lease",
        ({ stage, last, lease }) => stage !== "left" || last === null || last !== lease,
        "a process has left, while a write of its lease is in flight",
        ({ stage, last, flights }) =>
          stage === "left" &&
          flights.some((each) => each.type === "write" && !each.frees && each.attempt.lease === last),
      ],
    ],
  });
}

function showVersion({ version }: Whole): string | null {
  return version === 0 ? null : `${version}`;
}

function carryOut(whole: Whole, effect: SeatEffect, version: number): Whole {
  switch (effect.type) {
    case "write":
      return { ...whole, flights: [...whole.flights, effect].slice(0, 2) };
    case "extend":
      return { ...whole, tenure: version };
    case "seated":
      return { ...whole, seated: effect.member.lease };
    case "unseated":
      return { ...whole, seated: null };
    case "left":
      return { ...whole, stage: "left" };
  }
}
