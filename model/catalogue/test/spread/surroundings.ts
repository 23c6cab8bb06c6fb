/**
 * Processes of `spread`, their work and their store. Any process may take any time between two steps, and each record
 * is read or written in a step of its own. Answers arrive with the last read of their request, except that the
 * assignment arrives in a later step.
 *
 * Two layers are replaced by what they promise. A seat is taken and freed in one step, and counts as expired only when
 * its process no longer relies on it: see `seat.ts`. The assignment and each report are one record.
 */
import type * as rounds from "../../../../impl/hosts/store/spread/reducer/round.ts";
import type {
  Round,
  RoundEffect,
  RoundEvent,
  RoundRequest,
} from "../../../../impl/hosts/store/spread/reducer/round.ts";
import type { Place } from "../../../../impl/hosts/store/spread/reducer/seat.ts";
import type * as shares from "../../../../impl/hosts/store/spread/reducer/share.ts";
import type { Share, ShareEffect, ShareEvent } from "../../../../impl/hosts/store/spread/reducer/share.ts";
import {
  type Assignment,
  emptyAssignment,
  type Report,
  type SeenSeat,
} from "../../../../impl/hosts/store/spread/reducer/vocabulary.ts";
import type { Actions } from "./machine.ts";

export type Reducers = typeof rounds & typeof shares;

/** Work is `stopping` while a move must wait for it, and `overdue` after its limit, or after the lease has expired. */
export type Work = "running" | "returned" | "stopping" | "overdue";

/** A process. Except for `share` and `round`, it follows from events and effects alone. */
export interface Process {
  share: Share;
  round: Round;
  isAlive: boolean;
  /** Whether its renewals are late, so that others take it for dead although it has its lease. */
  isQuiet: boolean;
  keys: readonly string[];
  leases: number;
  /** How often it has taken a seat. Each time gives the seat another version. */
  renewals: number;
  /** The request of its round, or the assignment on its way; and what the request has read so far. */
  flight: RoundRequest | (RoundEvent & { readonly type: "assignment" }) | null;
  found: (SeenSeat | Report | null)[];
  /** The report on its way to the store. */
  sent: { readonly seat: number; readonly report: Report } | null;
  work: Record<string, Work>;
  resting: string[];
}

export interface Whole {
  assignment: Assignment;
  seats: (string | null)[];
  reports: (Report | null)[];
  processes: Process[];
  /** For the claims: the last start of each key, and what was wrong with a start. */
  starts: Record<string, { readonly epoch: number }>;
  wrong: "epoch" | "place" | null;
}

export type Fault =
  | "crashes"
  | "pauses"
  | "is quiet"
  | "is new again"
  | "closes"
  | "drops a key"
  | "gets no answer"
  | "has a clock that is ahead"
  | "throws"
  | "returns"
  | "hangs";

export interface Setting {
  /** The keys of each process, one letter for each. */
  readonly keys: readonly string[];
  /** So many processes have come to rest in the first state. The others join at any moment. */
  readonly settled: number;
  readonly kinds: readonly Fault[];
  /** The number of faults in a run. */
  readonly faults: number;
  /** Whether all reads of a round are one step, and so is the way of a report. That leaves room for more faults. */
  readonly isCoarse?: true;
  /** Whether processes count as new for some time. */
  readonly areNew?: true;
  /** Whether the name gives odd keys to the last seats, and not to the first. */
  readonly prefersLast?: true;
}

/** Changes a copy of the state by one step of one process. */
class Turn {
  readonly #reducers: Reducers;
  readonly #at: number;
  readonly #name: string;
  readonly whole: Whole;
  readonly own: Process;

  constructor(reducers: Reducers, whole: Whole, at: number, name: string) {
    this.#name = name;
    this.#reducers = reducers;
    this.#at = at;
    const processes = whole.processes.map((each) => ({
      ...each,
      found: [...each.found],
      work: { ...each.work },
      resting: [...each.resting],
    }));
    this.whole = { ...whole, processes, seats: [...whole.seats], reports: [...whole.reports] };
    this.own = this.whole.processes[at]!;
  }

  feed(event: ShareEvent): void {
    const { member } = this.own.share;
    const [share, ...effects] = this.#reducers.stepShare(this.own.share, event);
    this.own.share = share;
    for (const effect of effects) this.#carryOut(effect, member?.seat);
  }

  /** A report that is on its way can still arrive. */
  end(work: Process["work"]): void {
    Object.assign(this.own, createProcess(this.#reducers, []), {
      isAlive: false,
      renewals: this.own.renewals,
      sent: this.own.sent,
      work,
    });
  }

  /** The next read or write of the round. */
  ask(isAnswered: boolean): void {
    if (this.own.flight === null) this.#feedRound({ type: "tick" });
    const answer = this.#serve(this.own.flight!, isAnswered);
    if (answer === null) return;
    this.own.flight = null;
    this.own.found = [];
    this.#feedRound(answer);
  }

  /** The assignment that is on its way gets an epoch from the clock, far above all that exist. */
  jump(): void {
    const { own, whole } = this;
    if (own.flight === null) this.ask(true);
    if (own.flight?.type !== "assignment") return;
    const firstEpoch = Math.max(...listEpochs(JSON.stringify(whole))) + 9;
    own.flight = { ...own.flight, basis: { ...own.flight.basis, firstEpoch } };
  }

  publish(): void {
    const { own, whole } = this;
    if (own.sent !== null) {
      whole.reports[own.sent.seat] = own.sent.report;
      own.sent = null;
      return;
    }
    const report = this.#reducers.composeReport(own.share);
    if (report === null) return;
    const { seat } = own.share.member!;
    if (JSON.stringify(report) !== JSON.stringify(whole.reports[seat])) own.sent = { seat, report };
  }

  /** Aborted work ends, or a rest does. */
  finish(key: string): void {
    const { work, resting } = this.own;
    if (work[key] === "stopping" || work[key] === "overdue") {
      delete work[key];
      this.feed({ type: "work", outcome: "returned", keys: [key] });
    } else if (resting.includes(key)) {
      this.own.resting = resting.filter((other) => other !== key);
      this.feed({ type: "work", outcome: "rested", keys: [key] });
    }
  }

  /** Something happens to the last work that is in the state `from`. */
  strike(from: Work, to: Work, outcome: shares.Outcome): void {
    const key = Object.keys(this.own.work).findLast((each) => this.own.work[each] === from);
    if (key === undefined) return;
    this.own.work[key] = to;
    this.feed({ type: "work", outcome, keys: [key] });
  }

  #carryOut(effect: ShareEffect, seat: number | undefined): void {
    const { own, whole } = this;
    if (effect.type === "leave") {
      if (seat !== undefined) whole.seats[seat] = null;
      this.end(own.work);
      return;
    }
    for (const { key, epoch } of effect.runs) {
      if (effect.type === "start") this.#start(key, epoch);
      else if (effect.type === "rest") own.resting.push(key);
      else if (effect.type === "abort" && own.work[key] === "running") own.work[key] = "stopping";
      else if (effect.type === "abort") delete own.work[key];
    }
  }

  #start(key: string, epoch: number): void {
    const { own, whole } = this;
    if (epoch <= (whole.starts[key]?.epoch ?? 0)) whole.wrong = "epoch";
    if (key in own.work || own.resting.includes(key) || !own.keys.includes(key)) whole.wrong = "place";
    whole.starts = sortKeys({ ...whole.starts, [key]: { epoch } });
    own.work = sortKeys<Work>({ ...own.work, [key]: "running" });
  }

  #feedRound(event: RoundEvent): void {
    const [round, ...effects] = this.#reducers.stepRound(this.own.share, this.own.round, event);
    this.own.round = round;
    for (const effect of effects) this.#carryOutOfRound(effect);
  }

  #carryOutOfRound(effect: RoundEffect): void {
    if (effect.type === "follow") this.feed(effect);
    else if (!("places" in effect)) this.own.flight = effect;
    else {
      const unchanged = effect.places.slice(0, 8).filter(({ seat, over }) => this.#see(seat).version === over);
      if (effect.type === "take") this.#take(unchanged[0]!);
      else for (const place of unchanged) this.#evict(place);
    }
  }

  #take({ seat, lease: former }: Place): void {
    const lease = former ?? `process ${this.#at}, lease ${this.own.leases}`;
    if (former === undefined) this.own.leases += 1;
    this.own.renewals += 1;
    this.whole.seats[seat] = lease;
    this.whole.reports[seat] ??= null;
    this.feed({ type: "seated", member: { seat, lease } });
  }

  #evict({ seat }: Place): void {
    const { seats, processes } = this.whole;
    const { work } = processes.find((_, at) => seats[seat]!.startsWith(`process ${at}`))!;
    for (const key in work) if (work[key] === "stopping") work[key] = "overdue";
    seats[seat] = null;
  }

  #see(seat: number): SeenSeat {
    const { seats, processes } = this.whole;
    const lease = seats[seat] ?? null;
    const holder = processes.find(({ share }) => share.member?.lease === lease);
    const age = holder === undefined ? "expired" : holder.isQuiet ? "quiet" : "fresh";
    const writer = processes.find((_, at) => lease?.startsWith(`process ${at}`));
    const version = seat < seats.length ? `${lease}, ${writer?.renewals}` : null;
    return { seat, lease, version, isOwn: lease?.startsWith(`process ${this.#at}`) === true, age };
  }

  /** Returns the answer once the request is complete. */
  #serve(flight: NonNullable<Process["flight"]>, isAnswered: boolean): RoundEvent | null {
    const { own, whole } = this;
    const version = `${whole.assignment.epoch}`;
    switch (flight.type) {
      case "read":
        own.flight = {
          type: "assignment",
          basis: { assignment: whole.assignment, version, firstEpoch: 0, name: this.#name },
        };
        return null;
      case "assignment":
        return isAnswered ? flight : { type: "end", hasFailed: true };
      case "watch":
        return { type: "seats", seats: isAnswered ? [this.#see(flight.seat)] : [] };
      case "survey":
        if (whole.seats.length > 0) own.found.push(isAnswered ? this.#see(own.found.length) : null);
        return own.found.length < whole.seats.length
          ? null
          : { type: "seats", seats: own.found.filter(Boolean) as SeenSeat[] };
      case "gather":
        own.found.push(isAnswered ? whole.reports[flight.members[own.found.length]!.seat]! : null);
        return own.found.length < flight.members.length
          ? null
          : { type: "reports", reports: own.found.filter(Boolean) as Report[] };
      case "write":
        if (isAnswered && flight.over === version) whole.assignment = flight.assignment;
        return { type: "end", hasFailed: whole.assignment !== flight.assignment };
    }
  }
}

const faults: Readonly<Record<Fault, (turn: Turn) => void>> = {
  crashes: (turn) => turn.end({}),
  // Any process may be slow. This pause is so long that the tenure runs out.
  pauses: (turn) => turn.feed({ type: "unseated" }),
  "is quiet"({ own }) {
    own.isQuiet = true;
  },
  "is new again": (turn) => turn.feed({ type: "probation", isNew: true }),
  closes(turn) {
    turn.own.keys = [];
    turn.feed({ type: "close" });
  },
  "drops a key"(turn) {
    turn.own.keys = turn.own.keys.slice(0, -1);
    turn.feed({ type: "accept", keys: turn.own.keys });
  },
  "gets no answer": (turn) => turn.ask(false),
  "has a clock that is ahead": (turn) => turn.jump(),
  throws: (turn) => turn.strike("running", "returned", "failed"),
  returns: (turn) => turn.strike("running", "returned", "returned"),
  hangs: (turn) => turn.strike("stopping", "overdue", "overdue"),
};

function sortKeys<Value>(record: Record<string, Value>): Record<string, Value> {
  return Object.fromEntries(Object.entries(record).sort(([a], [b]) => (a < b ? -1 : 1)));
}

function createProcess({ newShare, noRound }: Reducers, keys: readonly string[], isNew = false): Process {
  const idle = { flight: null, found: [], sent: null, work: {}, resting: [] };
  return {
    share: { ...newShare, keys, isNew },
    round: noRound,
    isAlive: true,
    isQuiet: false,
    keys,
    leases: 0,
    renewals: 0,
    ...idle,
  };
}

const epochPattern = /("(?:epoch|firstEpoch|seen|version|over)":"?)(\d+)/g;

/** The epochs in a state as JSON, in rising order. One below each epoch from a clock counts too, so that a jump stays one. */
function listEpochs(text: string): readonly number[] {
  const found = [...text.matchAll(epochPattern)].map((match) => Number(match[2]));
  const skipped = [...text.matchAll(/"firstEpoch":([1-9]\d*)/g)].map((match) => Number(match[1]) - 1);
  return [...new Set([0, ...found, ...skipped])].sort((a, b) => a - b);
}

/**
 * Replaces each epoch by its rank, so that keys that move without end show as a loop. The reducers only compare epochs,
 * and add 1 to the highest that they know. The version of an assignment is its epoch.
 */
function rankEpochs(whole: Whole): Whole {
  const text = JSON.stringify(whole);
  const epochs = listEpochs(text);
  if (epochs.at(-1) === epochs.length - 1) return whole;
  return JSON.parse(
    text.replace(epochPattern, (_, field: string, epoch: string) => field + epochs.indexOf(Number(epoch))),
  );
}

export function surround(
  reducers: Reducers,
  setting: Setting,
): { first: Whole; normalize: (whole: Whole) => Whole; steps: Actions<Whole>; faults: Actions<Whole> } {
  type Action = readonly [string, (whole: Whole) => Whole];
  const act = (
    at: number,
    name: string,
    isPossible: (own: Process) => boolean,
    change: (turn: Turn) => unknown,
  ): Action => [
    `${at} ${name}`,
    (whole) => {
      if (!isPossible(whole.processes[at]!)) return whole;
      const turn = new Turn(reducers, whole, at, setting.prefersLast ? "orders" : "queues");
      change(turn);
      return turn.whole;
    },
  ];
  const isAlive = (own: Process): boolean => own.isAlive;
  const listSteps = (keys: string, at: number): readonly Action[] => [
    act(at, "asks", isAlive, (turn) => {
      do turn.ask(true);
      while (setting.isCoarse && turn.own.flight !== null && turn.own.flight.type !== "write");
    }),
    act(
      at,
      "reports",
      (own) => own.isAlive || own.sent !== null,
      (turn) => {
        do turn.publish();
        while (setting.isCoarse && turn.own.sent !== null);
      },
    ),
    ...(setting.kinds.includes("is quiet")
      ? [
          act(
            at,
            "renews",
            (own) => own.isQuiet,
            ({ own }) => (own.isQuiet = false),
          ),
        ]
      : []),
    ...(setting.areNew
      ? [
          act(
            at,
            "is established",
            (own) => own.share.isNew,
            (turn) => turn.feed({ type: "probation", isNew: false }),
          ),
        ]
      : []),
    ...[...keys].map((key) =>
      act(
        at,
        `finishes ${key}`,
        (own) => (own.work[key] ?? "running") !== "running" || own.resting.length > 0,
        (turn) => turn.finish(key),
      ),
    ),
  ];

  const processes = setting.keys.map((keys) => createProcess(reducers, [...keys], setting.areNew));
  let first: Whole = { assignment: emptyAssignment, seats: [], reports: [], processes, starts: {}, wrong: null };
  const settling = setting.keys.slice(0, setting.settled).flatMap(listSteps);
  for (let rounds = 0; rounds < 60; rounds++) for (const [, step] of settling) first = rankEpochs(step(first));
  return {
    first,
    normalize: rankEpochs,
    steps: Object.fromEntries(setting.keys.flatMap(listSteps)),
    faults: Object.fromEntries(
      processes.flatMap((_, at) => setting.kinds.map((kind) => act(at, kind, isAlive, faults[kind]))),
    ),
  };
}
