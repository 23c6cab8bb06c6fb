/** Runs the reducer of `lifecycle.ts` for one process. It is the `lead`, `resign` and `close` of all hosts. */
import type { Leadership } from "../../spec/protocol.ts";
import type { ProcessId } from "../../spec/vocabulary.ts";
import type { Controller } from "./abort.ts";
import { Announcer } from "./announcer.ts";
import { mostWaitMs } from "./clock.ts";
import { Duty } from "./duty.ts";
import { HostError, markPassing } from "./error.ts";
import type { Grace } from "./grace.ts";
import { readSwitch } from "./known-options.ts";
import { type Destination, LeaderCalls } from "./leader-calls.ts";
import {
  abstains,
  computeRestMs,
  isStuck,
  type Life,
  type LifeEffect,
  type LifeEvent,
  type LifeTimer,
  newLife,
  routeCall,
  stepLife,
} from "./lifecycle.ts";
import { LocalCalls } from "./local-calls.ts";
import type { Family, Meter } from "./metrics.ts";
import type { CallOptions, Leader, Reign, Work } from "./participant.ts";

/** What the lifecycle needs from a host. */
export interface Office<Signal> {
  readonly self: ProcessId;
  /** Records each leader. The host counts renewals and errors. */
  readonly meter: Meter;
  readonly grace: Grace;
  /** The time without a leader that is reported, in milliseconds. */
  readonly vacancyMs: number;
  makeController(): Controller<Signal>;
  /** Calls `then` after `ms` milliseconds. Returns a function that cancels this. */
  wait(ms: number, then: () => void, timer: LifeTimer): () => void;
  /** Gives back the lead. The process stays in the election. */
  release(): void;
  /** Gives back the lead if the process has it, and frees everything. It is called once. */
  leave(): Promise<void> | void;
  /** Stops or continues to compete for the lead. Without it, the process passes on a lead that it cannot use. */
  abstain?(abstains: boolean): void;
  /** Throws if the host cannot keep `mayLead = false`. */
  checkCanAbstain?(): void;
  /** Runs overdue timers, so that a process that was paused does not act in its old reign. */
  catchUp?(): void;
  /** The likely reason why nobody leads, a line break, and the remedy. */
  explainVacancy(): string;
  /** For a host with simulated time: a duration in its own unit, and the name of its option for the limit. */
  readonly words?: { readonly grace: string; readonly vacancy: string; readonly option: string };
  /** Gets errors of listeners. */
  fail(error: unknown): void;
  /** Gets errors of the work. */
  report(error: unknown): void;
  /** Gets `no-leader` and `work-stuck`. Without an `onError`, these must not end the program. */
  complain(error: HostError): void;
  warn(warning: HostError): void;
}

const leadsAlthoughStuck =
  "this process leads although its earlier work still runs, since no other one took the lead. That work is not started again, and the lead is offered to the others every 30 seconds\nLet the work stop when its signal aborts.";

export class Lifecycle<Signal, Own extends Reign<Signal> = Reign<Signal>> {
  /** The events of this process, and its reign. */
  readonly announcer: Announcer<Signal, Own>;
  readonly #office: Office<Signal>;
  readonly #timers: Map<LifeTimer, () => void> = new Map();
  readonly #effects: LifeEffect[] = [];
  readonly #calls: LeaderCalls<Signal>;
  readonly #localCalls = new LocalCalls((event) => this.#feed(event));
  /** The program's last wish. It outlasts `close` and `reopen`. */
  #mayLead = true;
  /** The name of the leader for `withLeader`; `null` while that leader is doubtful. */
  #name: string | null = null;
  #life: Life = newLife;
  #duties: Duty<Own>[] = [];
  #leadership: Leadership = { leader: null };
  #isAbsent = false;
  /** The limit for the work that was aborted last, in milliseconds. */
  #graceMs = 0;
  /** Is fulfilled when the process has left; `null` until `close`. */
  #closed: Promise<void> | null = null;
  #hasLeft: () => void = () => {};

  constructor(office: Office<Signal>) {
    this.#office = office;
    this.announcer = new Announcer(office.self, office.makeController, office.fail);
    this.#calls = new LeaderCalls({
      makeController: office.makeController,
      catchUp: () => office.catchUp?.(),
      findDestination: () => this.#findDestination(),
    });
  }

  /** See `mayLead` of a participant. */
  get mayLead(): boolean {
    return this.#mayLead;
  }

  set mayLead(given: boolean) {
    const mayLead = readSwitch("mayLead", given);
    if (!mayLead) this.#office.checkCanAbstain?.();
    this.#office.catchUp?.();
    this.#mayLead = mayLead;
    this.#feed({ type: "permit", mayLead });
  }

  /** Whether the work has failed lately, or is stuck. Such a process should let others ask for the lead first. */
  get hasFailed(): boolean {
    return this.#life.failures > 0 || isStuck(this.#life);
  }

  /** Whether the process would not work if it were elected now. */
  get abstains(): boolean {
    return abstains(this.#life);
  }

  /** Whether the process waits for work to stop, before it gives back the lead or leaves. */
  get isDraining(): boolean {
    return this.#life.lead === "draining" || this.#life.stage === "closing";
  }

  /** Whether the process has a reign, or keeps the lead until its work has stopped. */
  get holdsLead(): boolean {
    return this.#life.lead === "reigning" || this.#life.lead === "draining";
  }

  /** Whether a work or a call runs that the process would wait for. */
  get isWorking(): boolean {
    const { runs, liveCalls, abortedCalls } = this.#life;
    return liveCalls + abortedCalls > 0 || runs.some((run) => run === "running" || run === "stopping");
  }

  /** Whether the process takes part, has no stuck work, and has not reported a vacancy that still lasts. */
  get isHealthy(): boolean {
    // Otherwise a probe would restart processes that all warm up.
    const missesLeader = this.#life.vacancy === "reported" && this.#life.mayLead;
    return this.#life.stage === "open" && !this.#isAbsent && !isStuck(this.#life) && !missesLeader;
  }

  /** Whether `close` was called. */
  get isClosed(): boolean {
    return this.#closed !== null;
  }

  /** Whether work still runs although its limit is over. */
  get isStuck(): boolean {
    return isStuck(this.#life);
  }

  /** Whether the process is healthy, and knows a leader. */
  get isReady(): boolean {
    return this.isHealthy && this.#leadership.leader !== null && this.#life.other !== "doubtful";
  }

  /** The metrics that all hosts have. */
  listMetrics(): readonly Family[] {
    if (this.#life.stage === "closed") this.#office.meter.noteLeader({ leader: null });
    return this.#office.meter.listFamilies(this.announcer.reign !== null, this.isHealthy);
  }

  /**
   * The leader as the algorithm knows it has changed, or its epoch. Call it at the start, too.
   *
   * @param name - the leader's name; `null` if calls must not go to that leader before `confirmLeader`
   */
  tell(leadership: Leadership, name: string | null = String(leadership.leader)): void {
    const [{ leader, epoch }, before] = [leadership, this.#leadership];
    const leads = leader === this.#office.self;
    if (leads && before.leader === leader && before.epoch === epoch) return;
    [this.#leadership, this.#isAbsent] = [leadership, false];
    this.#name = name;
    this.#office.meter.noteLeader(leadership);
    this.announcer.forgetLeader();
    this.#feed({ type: leads ? "elected" : leader === null ? "vacant" : "following", isDoubtful: name === null });
    // Where processes can abstain, one that cannot work never gets the lead.
    if (!leads && leader !== null && this.#office.abstain !== undefined) this.noteOtherReign();
    // A listener of `lost` may have closed the process.
    if (!leads && this.#leadership === leadership && this.#life.stage !== "closed") this.announcer.tell(leadership);
  }

  /** The leader that was told without a name is alive. */
  confirmLeader(name: string): void {
    if (this.#life.other !== "doubtful") return;
    this.#name = name;
    this.#feed({ type: "confirmed" });
  }

  /** Another process has a reign. */
  noteOtherReign(): void {
    if (this.#life.hasPassed) this.#feed({ type: "served" });
  }

  /** The process takes no part until the next `tell`: it has crashed, or is frozen. */
  suspend(): void {
    [this.#leadership, this.#isAbsent] = [{ leader: null }, true];
    this.#office.meter.noteLeader(this.#leadership);
    this.announcer.forgetLeader();
    this.#feed({ type: "absent" });
  }

  /** See `lead` of a participant. */
  lead(work: Work<Signal, Own>): Promise<void> {
    if (this.#closed !== null) return this.#closed;
    const duty = new Duty(work);
    this.#feed({ type: "start", work: this.#duties.push(duty) - 1 });
    return duty.over;
  }

  /** See `withLeader` of a participant. */
  withLeader<Result>(
    call: (leader: Leader<Signal> & Own) => Result,
    options?: CallOptions<Signal>,
  ): Promise<Awaited<Result>> {
    return this.#calls.run(call as (leader: Leader<Signal>) => Result, options, (local) => this.#localCalls.run(local));
  }

  /** See `resign` of a participant. */
  resign(): void {
    this.#feed({ type: "resign" });
  }

  /** See `close` of a participant. */
  close(): Promise<void> {
    // Work that waits for its own end would only be ended by the limit.
    const isFromWork = this.#duties.some((duty) => duty.isCaller()) || this.#localCalls.isCaller();
    this.#closed ??= new Promise((resolve) => {
      this.#hasLeft = resolve;
    });
    const closed = this.#closed;
    this.announcer.stopWaiting();
    this.#feed({ type: "close" });
    return isFromWork ? Promise.resolve() : closed;
  }

  /** Stops waiting for work whose signal has aborted. This is reported only if `isLate`. */
  abandon(isLate: boolean): void {
    if (isLate) this.#timers.get("grace")?.();
    this.#feed(isLate ? { type: "timeout", timer: "grace" } : { type: "abandon" });
  }

  /** Takes part again after `close`, without the earlier work. */
  reopen(): void {
    if (this.#closed === null) return;
    this.abandon(false);
    [this.#life, this.#duties, this.#closed] = [newLife, [], null];
    this.announcer.reopen();
    this.#feed({ type: "permit", mayLead: this.#mayLead });
  }

  #findDestination(): Destination<Signal> | "wait" | "stuck" | "closed" {
    const route = routeCall(this.#life);
    if (route !== "self" && route !== "other") return route;
    const reign = route === "self" ? this.announcer.reign : null;
    // A listener of `lost` runs before the next reign is announced.
    if (route === "self" && reign === null) return "wait";
    return { ...this.#leadership, name: this.#name!, reign };
  }

  /**
   * Takes a step at once, and carries out all waiting effects in order. An effect may call the user's code, which may
   * cause further steps. If `onError` throws, the remaining effects still happen.
   */
  #feed(event: LifeEvent): void {
    const [life, ...effects] = stepLife(this.#life, event);
    this.#life = life;
    this.#localCalls.follow(life);
    this.#effects.push(...effects);
    try {
      this.#carryOutAll();
    } finally {
      this.#calls.update();
    }
  }

  #carryOutAll(): void {
    const effect = this.#effects.shift();
    if (effect === undefined) return;
    try {
      this.#carryOut(effect);
    } finally {
      this.#carryOutAll();
    }
  }

  #carryOut(effect: LifeEffect): void {
    switch (effect.type) {
      case "begin":
        this.#begin();
        break;
      case "end":
        this.announcer.end(effect.reason);
        break;
      case "run":
        this.#run(effect.work, this.announcer.reign!);
        break;
      case "release":
        this.#office.release();
        break;
      case "leave":
        this.#leave();
        break;
      case "abstain":
        this.#office.abstain?.(effect.abstains);
        break;
      case "arm":
      case "disarm":
        this.#setTimer(effect.timer, effect.type === "arm");
        break;
      case "report":
        this.#office.complain(
          markPassing(effect.what === "vacancy" ? this.#describeVacancy() : this.#describeStuckWork(effect.what)),
        );
        break;
    }
  }

  #begin(): void {
    // A listener of `lost` may have caused further steps since this one.
    if (this.#life.lead !== "reigning" || this.#leadership.leader !== this.#office.self) return;
    const isLast = isStuck(this.#life);
    this.announcer.tell(this.#leadership);
    if (isLast) this.#office.warn(new HostError("work-stuck", leadsAlthoughStuck));
    for (const work of this.#duties.keys()) this.#feed({ type: "start", work });
  }

  #run(work: number, reign: Own): void {
    const duty = this.#duties[work]!;
    duty.run(reign, (failure) => {
      const hasFailed = failure !== null && (this.announcer.reign === reign || !isAbort(failure.error));
      const isKnown = (): boolean => this.#duties[work] === duty;
      try {
        if (isKnown()) this.#feed({ type: "ended", work, hasFailed });
        if (isKnown()) this.#feed({ type: "start", work });
      } finally {
        if (hasFailed) this.#office.report(failure.error);
      }
    });
  }

  #leave(): void {
    const [duties, hasLeft] = [this.#duties, this.#hasLeft];
    const leave = async (): Promise<void> => this.#office.leave();
    void leave()
      .catch(this.#office.report)
      .finally(() => {
        hasLeft();
        for (const duty of duties) duty.close();
      });
  }

  #setTimer(timer: LifeTimer, isOn: boolean): void {
    this.#timers.get(timer)?.();
    this.#timers.delete(timer);
    if (!isOn) return;
    const { grace, vacancyMs: vacancy, wait } = this.#office;
    if (timer === "grace") this.#graceMs = this.#life.lead === "draining" ? grace.handoverMs : grace.lossMs;
    const rest = computeRestMs(this.#life.failures);
    // A process that cannot abstain gives the others their turn when it is elected.
    const turn = this.#office.abstain === undefined ? vacancy : 1_000;
    const decline = Math.min(rest, 4_000);
    const ms = { grace: this.#graceMs, vacancy, rest, turn, decline, steady: 30_000, offer: 30_000 }[timer];
    this.#timers.set(
      timer,
      wait(Math.min(mostWaitMs, ms), () => this.#feed({ type: "timeout", timer }), timer),
    );
  }

  #describeStuckWork(what: "stuck" | "stuck call"): HostError {
    const { words: { grace = `${this.#graceMs} ms`, option = "graceMs" } = {} } = this.#office;
    if (what === "stuck call") {
      return new HostError(
        "work-stuck",
        `a call of withLeader() still runs ${grace} after its signal aborted: another process may lead now\nLet the call stop when its signal aborts, or raise ${option}.`,
      );
    }
    return new HostError(
      "work-stuck",
      `the work in lead() still runs ${grace} after its signal aborted: another process may lead now. Until the work has ended, this one only leads if no other does\nLet the work stop when its signal aborts, and not wait for close(); or raise ${option}.`,
    );
  }

  #describeVacancy(): HostError {
    const { vacancyMs, words: { vacancy = `${Math.round(vacancyMs)} ms` } = {} } = this.#office;
    return new HostError("no-leader", `this process has known no leader for ${vacancy}: ${this.#explainVacancy()}`);
  }

  #explainVacancy(): string {
    if (!this.#life.mayLead) {
      return "its mayLead is false, and it sees no other process take the lead\nSet mayLead to true in one process. If one may lead already, check its errors and the connections.";
    }
    return this.#life.isResting
      ? "its own work has failed, and it waits before the next try\nSee the earlier errors of the work."
      : this.#office.explainVacancy();
  }
}

/** Whether this is the error that `fetch`, timers and streams throw when their signal aborts. */
export function isAbort(error: unknown): boolean {
  return (error as Error | null | undefined)?.name === "AbortError";
}
