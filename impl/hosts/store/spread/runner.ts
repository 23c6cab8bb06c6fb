/** Runs the reducers of one process of `spread`, and passes the effects of each to the others and to the store. */
import { Clock } from "../../clock.ts";
import type { ReignWithEpoch } from "../../participant.ts";
import { hostTime } from "../../portable/time.ts";
import type { Settings } from "../options.ts";
import { measureToBeat } from "../questions.ts";
import { startHost } from "../start.ts";
import { Assignments } from "./assignments.ts";
import { Documents } from "./documents.ts";
import { Monitor } from "./monitor.ts";
import { mostLapses, Probation } from "./probation.ts";
import { Records } from "./records.ts";
import {
  noRound,
  type Round,
  type RoundEffect,
  type RoundEvent,
  type RoundRequest,
  stepRound,
} from "./reducer/round.ts";
import type { Place } from "./reducer/seat.ts";
import { newShare, type Share, type ShareEffect, type ShareEvent, stepShare } from "./reducer/share.ts";
import { Reports } from "./reports.ts";
import { SeatRunner } from "./seat-runner.ts";
import { leaseTicks, Seats } from "./seats.ts";
import { Workers } from "./workers.ts";

/** After so many failed rounds or reports in a row, a process lets its lease run out: it cannot take or pass on keys. */
const mostFailures = 3 * leaseTicks;

interface Program {
  /** The keys that the program has given, also while it may not lead. */
  getKeys(): ReadonlyMap<string, unknown>;
  work(key: string, reign: ReignWithEpoch<AbortSignal>): unknown;
}

export class SpreadRunner {
  readonly clock: Clock = new Clock(hostTime);
  readonly workers: Workers;
  readonly monitor: Monitor;
  /** Is fulfilled when the process has left. */
  readonly closed: Promise<void>;
  readonly #tickMs: number;
  readonly #program: Program;
  readonly #records: Records;
  readonly #seats: Seats;
  readonly #seat: SeatRunner;
  readonly #reports: Reports;
  readonly #assignments: Assignments;
  readonly #probation: Probation;
  readonly #effects: ShareEffect[] = [];
  #isCarryingOut = false;
  #share: Share;
  #round: Round = noRound;
  #lastSeat: number | undefined;
  #failedRounds = 0;
  /** Whether another round follows this one at once, and how many more may begin before the next tick. */
  #isRoundWanted = false;
  #roundsLeft = 0;
  /** No round begins and no lease is written before this time. */
  #absentUntilMs = 0;
  #cancelTick: () => void = () => {};
  #cancelExpiry: () => void = () => {};
  #answered: () => void = () => {};
  #hasLeft: () => void = () => {};

  constructor(settings: Settings, program: Program) {
    const { store, name, label, tickMs, grace, firstEpoch, onWarning } = settings;
    const { clock } = this;
    this.#tickMs = tickMs;
    this.#program = program;
    this.#probation = new Probation(tickMs);
    this.#share = { ...newShare, seen: (firstEpoch ?? 1) - 1 };
    this.monitor = new Monitor(settings, () => ({
      share: this.#share,
      assignment: this.#assignments.last,
      keys: program.getKeys(),
      isUnsteady: this.#probation.isUnsteady,
    }));
    const onError = (error: unknown): void => this.monitor.report(error);
    this.#records = new Records(store, name, tickMs, {
      onError: (error) => this.monitor.reportOfStore(error),
      onWarning,
      onRepeat: () => this.monitor.noteRepeat(),
    });
    const documents = new Documents(this.#records);
    this.#assignments = new Assignments(this.#records, documents, settings);
    this.#reports = new Reports(
      this.#records,
      documents,
      () => this.#share,
      () => this.#beginRound(),
    );
    this.#seats = new Seats(this.#records, label, tickMs);
    this.#seat = new SeatRunner(this.#seats, clock, tickMs, {
      seated: (member) => {
        this.#seats.forget();
        this.#lastSeat = member.seat;
        this.feed({ type: "seated", member });
      },
      unseated: () => {
        this.feed({ type: "unseated" });
        if (!this.#isAbsent()) this.monitor.warnOfLapse();
        this.#noteLapse();
      },
      missed: () => this.#noteLapse(),
      isAbsent: () => this.#isAbsent(),
      renewed: () => this.monitor.noteRenewal(),
      late: () => this.#records.reportSlowness(),
    });
    this.workers = new Workers({
      clock,
      grace,
      onError,
      work: program.work,
      tell: (outcome, keys) => this.feed({ type: "work", outcome, keys }),
    });
    this.closed = new Promise((resolve) => {
      this.#hasLeft = resolve;
    });
  }

  get share(): Share {
    return this.#share;
  }

  get isLive(): boolean {
    return this.#records.refusal === null && this.monitor.isLive;
  }

  /** Starts, and returns when the store has answered or failed for the first time. */
  begin(): Promise<void> {
    const begin = (): Promise<void> =>
      new Promise((resolve) => {
        this.#answered = resolve;
        this.#tick();
      });
    const close = (): Promise<void> => {
      this.feed({ type: "close" });
      return this.closed;
    };
    return startHost(this.#records, { begin, close, onError: (error) => this.monitor.report(error) });
  }

  /** Takes a step at once. An effect may call the user's code, and the effects of its steps then wait for their turn. */
  feed(event: ShareEvent): void {
    const [share, ...effects] = stepShare(this.#share, event);
    this.#share = share;
    this.#effects.push(...effects);
    if (this.#isCarryingOut) return;
    this.#isCarryingOut = true;
    while (this.#effects.length > 0) this.#carryOut(this.#effects.shift()!);
    this.#isCarryingOut = false;
    if (this.#share.stage === "closing") this.workers.beginClosing();
    void this.#reports.publish();
  }

  #carryOut(effect: ShareEffect): void {
    switch (effect.type) {
      case "start":
        this.monitor.noteStarts(effect.runs.length);
        this.workers.start(effect.runs);
        break;
      case "abort":
        this.workers.abort(effect.runs, effect.reason);
        break;
      case "rest":
        this.workers.rest(effect.runs);
        break;
      case "stuck":
        this.monitor.reportStuck(effect.runs);
        break;
      case "leave":
        void this.#leave();
        break;
    }
  }

  #tick(): void {
    // All users of a store in this process ask at the same moment, so that their requests can share a round trip.
    this.#cancelTick = hostTime.wait(measureToBeat(this.#tickMs) + 1, () => this.#tick());
    this.clock.catchUp();
    if (Math.max(this.#failedRounds, this.#reports.failures) >= mostFailures) this.#withdraw(5 * leaseTicks);
    this.#seat.feed({ type: "tick" });
    this.#reports.tick();
    this.#probation.tick();
    this.#roundsLeft = 4;
    this.#beginRound();
    this.workers.prune(this.#share.runs, this.#program.getKeys());
    this.monitor.tick();
  }

  #isAbsent(): boolean {
    return hostTime.steadyMs() < this.#absentUntilMs;
  }

  /** An unsteady process may not be able to report anything in time. So it gives up its keys by falling silent. */
  #noteLapse(): void {
    const lapses = this.#probation.noteLapse(this.#assignments.last, this.#lastSeat);
    if (lapses % mostLapses !== 0) return;
    const { members, entries } = this.#assignments.last;
    const isNeeded =
      members[0]?.seat === this.#lastSeat ||
      entries.some(({ home, owner }) => home === this.#lastSeat || owner === this.#lastSeat);
    if (isNeeded && members.length > 1 && !this.#isAbsent()) this.#withdraw(2 * leaseTicks);
    this.feed({ type: "probation", isNew: true });
    if (lapses === mostLapses) this.monitor.reportUnsteadiness();
  }

  /** Ends the tenure early, and takes no seat for some ticks. */
  #withdraw(ticks: number): void {
    this.#failedRounds = 0;
    this.#reports.failures = 0;
    this.#absentUntilMs = hostTime.steadyMs() + ticks * this.#tickMs;
    this.#seat.feed({ type: "tenure" });
  }

  /** A round may begin at any time. One begins in each tick, and after this process has changed something. */
  #beginRound(): void {
    this.#isRoundWanted = this.#round.phase !== "idle";
    if (this.#isRoundWanted || this.#roundsLeft === 0 || this.#isAbsent()) return;
    this.#roundsLeft -= 1;
    this.#feedRound({ type: "tick" });
  }

  #feedRound(event: RoundEvent): void {
    this.clock.catchUp();
    if (this.#share.stage === "closed") return;
    const [round, ...effects] = stepRound(this.#share, this.#round, event);
    this.#round = round;
    for (const effect of effects) this.#carryOutOfRound(effect);
    if (round.phase !== "idle") return;
    const hasFailed = event.type === "end" && event.hasFailed && this.#share.member !== null;
    this.#failedRounds = hasFailed ? this.#failedRounds + 1 : 0;
    if (this.#isRoundWanted) this.#beginRound();
  }

  #carryOutOfRound(effect: RoundEffect): void {
    switch (effect.type) {
      case "follow":
        this.feed(effect);
        break;
      case "take":
        this.monitor.isFull = effect.places.length === 0;
        this.#seat.feed({ type: "take", lease: this.#seats.drawLease(), places: effect.places });
        break;
      case "evict":
        void this.#evict(effect.places);
        break;
      default:
        void this.#ask(effect).then((event) => {
          this.#answered();
          this.#feedRound(event);
        });
    }
  }

  async #ask(request: RoundRequest): Promise<RoundEvent> {
    switch (request.type) {
      case "read": {
        const basis = await this.#assignments.read();
        // Other processes may work on keys of the lost assignment until their leases run out.
        if (basis === "lost") this.#withdraw(leaseTicks);
        return typeof basis === "object" ? { type: "assignment", basis } : { type: "end", hasFailed: true };
      }
      case "watch":
        return { type: "seats", seats: [await this.#seats.read(request.seat)].filter((seen) => seen !== undefined) };
      case "survey": {
        const seats = await this.#seats.survey(request.seats);
        this.#probation.note(seats, this.#seats.hasSeenEviction);
        if (this.#share.isNew && this.#probation.isOver) this.feed({ type: "probation", isNew: false });
        this.#awaitExpiry(this.#seats.measureToExpiry(seats));
        return { type: "seats", seats };
      }
      case "gather":
        return { type: "reports", reports: await this.#reports.gather(request.members) };
      case "write": {
        if (this.#assignments.isTooEarly(request.assignment)) return { type: "end", hasFailed: false };
        const isWritten = await this.#assignments.write(request.assignment, request.over);
        this.#isRoundWanted ||= isWritten;
        return { type: "end", hasFailed: !isWritten };
      }
    }
  }

  #awaitExpiry(ms: number): void {
    this.#cancelExpiry();
    if (ms >= this.#tickMs || this.#share.stage === "closed") return;
    this.#cancelExpiry = hostTime.wait(Math.max(0, ms) + 1, () => this.#beginRound());
  }

  async #evict(places: readonly Place[]): Promise<void> {
    const versions = await this.#records.map(places, (place) => this.#seats.evict(place));
    const freed = versions.filter((version) => typeof version === "string").length;
    this.monitor.noteEvictions(freed);
    if (freed > 0) this.#beginRound();
  }

  async #leave(): Promise<void> {
    this.workers.close();
    this.#cancelExpiry();
    await this.#seat.leave();
    this.#cancelTick();
    this.clock.stop();
    try {
      this.#records.close();
    } catch (error) {
      this.monitor.report(error);
    }
    this.#hasLeft();
  }
}
