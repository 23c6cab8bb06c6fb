import type {
  LeaseRecord,
  RecordLease,
  RecordLeaseMessage,
  RecordLeaseState,
} from "../../../spec/algorithms/record-lease/vocabulary.ts";
import type { Leadership, Protocol } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { recordLease } from "../../algorithms/record-lease/record-lease.ts";
import type { Announcer } from "../announcer.ts";
import { Clock, mostWaitMs } from "../clock.ts";
import { type ReadClock, watchClock } from "../clock-epochs.ts";
import { Closable } from "../closable.ts";
import { Lifecycle } from "../lifecycle-runner.ts";
import { formatMetrics, Meter } from "../metrics.ts";
import type { CallOptions, ElectionEvents, Leader, Participant, ReignWithEpoch, Work } from "../participant.ts";
import { hostTime } from "../portable/time.ts";
import { mostTicks, Runner } from "../runner.ts";
import { identityOf, labelOf, type Naming, numberOf, resignMark, storeId } from "./identity.ts";
import { checkedOptions, type StoreElectorOptions } from "./options.ts";
import { atMost } from "./own-connection.ts";
import { explainVacancy, measureToBeat, Questions } from "./questions.ts";
import { isOutdated, isRequestToResign, judgeHolder, noteRead, type Sighting } from "./sighting.ts";
import { startHost } from "./start.ts";
import type { StoredRecord } from "./store.ts";
import { WakeUps } from "./wake-ups.ts";

/** The version if there is no record. No store uses it. */
const none = "";

/** After this many versions, the holder is no dead predecessor. The last write of one may arrive after the first read. */
const versionsOfProof = 3;

/** One process of an election over a store. */
export class StoreElector extends Closable implements Participant<AbortSignal> {
  /** The name of this process in the store: its label and a random part. No other process has it. */
  readonly identity: string;
  readonly #id: ProcessId;
  readonly #options: ReturnType<typeof checkedOptions>;
  readonly #questions: Questions;
  readonly #wakeUps: WakeUps;
  readonly #announcer: Announcer<AbortSignal, ReignWithEpoch<AbortSignal>>;
  readonly #lifecycle: Lifecycle<AbortSignal, ReignWithEpoch<AbortSignal>>;
  readonly #runner: Runner<RecordLease>;
  readonly #protocol = rememberLeadership();
  readonly #clock = new Clock(hostTime);
  readonly #meter = new Meter(hostTime.steadyMs);
  readonly #cluster: Cluster<RecordLease>;
  readonly #findLeastEpoch: ReadClock;
  /** How long the holder of the record asks the others to wait, in milliseconds. */
  #leaseMs = 0;
  #leadership: Leadership = { leader: null };
  /** What the lifecycle was told last. */
  #told: Leadership = { leader: null };
  /** The holder in the record. */
  #holder: string | null = null;
  #holderId: ProcessId | null = null;
  /** The version in the last answer. */
  #version: string | undefined;
  /** The time of that answer. */
  #answeredAtMs = 0;
  /** The first versions that this process has seen, up to `versionsOfProof`. */
  readonly #firstVersions: Set<string> = new Set();
  /** Whether the holder was seen alive, by the rule of an observer. */
  #sighting: Sighting | null = null;
  /** Whether the program has chosen the label. All processes of a machine share the default. */
  readonly #hasOwnLabel: boolean;
  /** Whether this process leaves a free record to the others. */
  #abstains = false;
  /** Whether it does so because it has just resigned. */
  #isResting = false;
  /** Whether it has done so with the last record that it read. */
  #hasPassed = false;
  /** Is called after the first request to the store. */
  #answered: () => void = () => {};
  /** Is called after each answer. */
  #heard: () => void = () => {};

  /** @internal */
  constructor(options: StoreElectorOptions, naming: Naming) {
    super();
    this.#options = checkedOptions(options, "createStoreElector", naming);
    const { store, name, label, grace, tickMs, onWarning } = this.#options;
    const onError = this.#meter.count(this.#options.onError);
    this.#hasOwnLabel = options.label !== undefined && options.label !== null;
    const { firstEpoch } = this.#options;
    this.#findLeastEpoch =
      firstEpoch === undefined ? watchClock(hostTime, onWarning, store.mostEpoch) : () => firstEpoch;
    this.identity = identityOf(label, naming);
    this.#id = numberOf(this.identity);
    const parameters = { versions: 2 ** 31, disconnects: store.watchDisconnects !== undefined };
    this.#cluster = { self: this.#id, processes: [storeId, this.#id], parameters };
    this.#questions = new Questions(store, name, tickMs, {
      onError,
      onWarning,
      onRepeat: () => this.#meter.noteError(),
    });
    this.#lifecycle = new Lifecycle({
      self: this.#id,
      meter: this.#meter,
      grace,
      vacancyMs: 3 * this.#ms("lease"),
      makeController: () => new AbortController(),
      wait: hostTime.wait,
      release: () => this.#ask("resign"),
      leave: () => this.#leave(),
      abstain: (abstains) => {
        this.#abstains = abstains;
      },
      catchUp: () => {
        this.#clock.catchUp();
        this.#forgetOutdatedLeader();
      },
      explainVacancy: () => explainVacancy(this.#questions.failure),
      fail: onError,
      report: onError,
      complain: onError,
      warn: onWarning,
    });
    this.#announcer = this.#lifecycle.announcer;
    this.#lifecycle.mayLead = this.#options.mayLead;
    this.#runner = new Runner(this.#protocol, this.#cluster, {
      // A candidate has no durable state.
      write: (_durable, done) => done(),
      send: (_store, _incarnation, message) => void this.#send(message),
      arm: (timer, _ticks, ring) => this.#arm(timer, ring),
      tell: () => this.#tell(),
      refuse: () => {},
      note: () => {},
    });
    this.#wakeUps = new WakeUps(store, name, tickMs, {
      read: () => this.#wake(),
      gone: (version) => this.#noteDisconnect(version),
    });
  }

  /** Starts, and returns when the store has answered or failed for the first time. @internal */
  begin(): Promise<void> {
    const begin = (): Promise<void> =>
      new Promise((resolve) => {
        this.#answered = resolve;
        this.#lifecycle.tell(this.#leadership);
        this.#wakeUps.listen(this.#options.wakeUps);
        this.#runner.boot(1);
      });
    return startHost(this.#questions, { begin, close: () => this.close(), onError: this.#options.onError });
  }

  /** The leader as this process knows it, and its epoch. The leader is a number that is computed from its name. */
  get leadership(): Leadership {
    this.#clock.catchUp();
    return this.#leadership;
  }

  /**
   * The label of the leader as this process knows it; `null` if it knows none.
   *
   * @remarks
   * It is the `label` that you gave this process only during its reign, or if another process with that label was seen alive.
   */
  get leaderName(): string | null {
    const { leader } = this.leadership;
    if (leader === this.#id) return this.#announcer.reign === null ? null : this.#options.label;
    if (this.#hasOwnLabel && this.#mayFollowPredecessor()) return null;
    return this.#told.leader === null || this.#holder === null ? null : labelOf(this.#holder);
  }

  /**
   * The epoch in which this process leads, and a signal that aborts when it no longer leads; `null`
   * if it does not lead.
   *
   * @remarks
   * Read it before each action that only the leader may take. It checks the time, so a process that
   * was paused for too long does not find its old reign here.
   */
  get reign(): ReignWithEpoch<AbortSignal> | null {
    this.#clock.catchUp();
    return this.#announcer.reign;
  }

  /** The state of this process in the text format of Prometheus. `joinMetrics` makes one text of several. */
  get metrics(): string {
    this.#clock.catchUp();
    return formatMetrics(this.#options.name, this.#options.label, this.#lifecycle.listMetrics());
  }

  /** For a probe that restarts the process: `false` only after a fatal error, or for stuck work while the store answers. */
  get isLive(): boolean {
    this.#clock.catchUp();
    if (this.#questions.refusal !== null) return false;
    // Work often waits for the same database as the election, and then a restart does not help.
    const isStoreSilent = hostTime.steadyMs() - this.#answeredAtMs > this.#ms("tenure");
    return !this.#lifecycle.isStuck || isStoreSilent;
  }

  /** For an alarm: `false` if this process takes no part, has stuck work, or has known no leader for too long. */
  get isHealthy(): boolean {
    this.#clock.catchUp();
    return this.#lifecycle.isHealthy;
  }

  /** For a rolling restart: `true` while this process is healthy and knows the leader, which may be itself. */
  get isReady(): boolean {
    this.#clock.catchUp();
    return this.#lifecycle.isReady;
  }

  /**
   * Calls `listener` on every event of this name, and at once if it already applies, until you call
   * the returned function.
   */
  on<Name extends keyof ElectionEvents<AbortSignal>>(
    name: Name,
    listener: (event: ElectionEvents<AbortSignal, ReignWithEpoch<AbortSignal>>[Name]) => void,
  ): () => void {
    this.#clock.catchUp();
    return this.#announcer.on(name, listener);
  }

  /** Runs `work` each time this process becomes the leader, until it is closed: see `Participant`. */
  lead(work: Work<AbortSignal, ReignWithEpoch<AbortSignal>>): Promise<void> {
    this.#clock.catchUp();
    return this.#lifecycle.lead(work);
  }

  /** Whether this process competes for the lead. A leader resigns if you set it to `false`: see `Participant`. */
  get mayLead(): boolean {
    return this.#lifecycle.mayLead;
  }

  set mayLead(mayLead: boolean) {
    const before = this.mayLead;
    this.#lifecycle.mayLead = mayLead;
    if (this.mayLead && !before) this.#wake();
  }

  /** Waits until a leader is known, and calls `call` once with it: see `Participant`. */
  withLeader<Result>(
    call: (leader: Leader<AbortSignal> & ReignWithEpoch<AbortSignal>) => Result,
    options?: CallOptions<AbortSignal>,
  ): Promise<Awaited<Result>> {
    return this.#lifecycle.withLeader(call, options);
  }

  /** Waits until this process leads. The result is `null` if it is closed before that. */
  whenLeader(): Promise<ReignWithEpoch<AbortSignal> | null> {
    this.#clock.catchUp();
    return this.#announcer.whenLeader();
  }

  /**
   * Gives up the lead if this process leads. It may lead again after 3 ticks.
   *
   * @remarks
   * The signal of the functions that were given to `lead` aborts first. The record is free when
   * they have returned, or after `graceMs`.
   */
  resign(): void {
    if (this.reign !== null) this.#lifecycle.resign();
  }

  /**
   * Leaves the election for good. A leader gives back the lease as in `resign`, and another process
   * leads within a tick, or at once if the store has wake-ups.
   */
  close(): Promise<void> {
    this.#clock.catchUp();
    return this.#lifecycle.close();
  }

  /** Tells the lifecycle of a change. A holder whose lease has run out does not count as a leader there. */
  #tell(): void {
    const { state } = this.#runner.hosted!;
    // A record that has gone back has no epoch that is worth telling.
    const isInDoubt = state.role === "watching" && state.seen.holder === null && this.#questions.hasGoneBack;
    // Nor has an attempt: the process that wins may have a slower clock, and so a lower epoch.
    const hasNoEpoch = this.#hasPassed || isInDoubt || state.role === "taking";
    this.#leadership = hasNoEpoch ? { leader: null } : this.#protocol.leadership(this.#cluster, state);
    this.#wakeUps.listen(this.#options.wakeUps && !this.#abstains && this.#leadership.leader !== this.#id);
    const isOver = state.role === "watching" && state.isOver === true;
    const [before, after] = [this.#told, isOver ? { leader: null } : this.#leadership];
    this.#told = after;
    const name = this.#findName(after);
    if (before.leader !== after.leader || before.epoch !== after.epoch) this.#lifecycle.tell(after, name);
    else if (name !== null) this.#lifecycle.confirmLeader(name);
  }

  /** After a pause, a call can come before the timer that ends the lease of another process. */
  #forgetOutdatedLeader(): void {
    const sighting = this.#sighting;
    if (!sighting?.record || this.#told.leader === null || this.#told.leader === this.#id) return;
    if (!isOutdated(sighting, sighting.record, hostTime.steadyMs(), this.#options.tickMs)) return;
    this.#told = { leader: null };
    this.#lifecycle.tell(this.#told);
  }

  /** The label to which calls may go; `null` if there is none. */
  #findName({ leader }: Leadership): string | null {
    if (leader === this.#id) return this.#options.label;
    if (this.#holder === null || leader !== this.#holderId || this.#mayFollowPredecessor()) return null;
    return judgeHolder(this.#sighting, hostTime.steadyMs()) === "alive" ? labelOf(this.#holder) : null;
  }

  /** Whether the holder has the label of this process, and may have died before this process started. */
  #mayFollowPredecessor(): boolean {
    if (this.#holder === null || this.#firstVersions.size === versionsOfProof) return false;
    return labelOf(this.#holder) === this.#options.label;
  }

  #noteRecord(record: StoredRecord | null): void {
    this.#answeredAtMs = hostTime.steadyMs();
    this.#sighting = noteRead(this.#sighting, record, this.#answeredAtMs, this.#options.tickMs);
    if (record !== null && isRequestToResign(record)) return;
    if (this.#firstVersions.size < versionsOfProof) this.#firstVersions.add(record?.version ?? none);
  }

  /** Reads the record now. A process whose work has failed leaves the record to the others for a tick. */
  #wake(): void {
    if (!this.#abstains && !this.#lifecycle.hasFailed) this.#ask("wake");
  }

  #ask(type: RecordLease["Request"]["type"]): void {
    this.#clock.catchUp();
    this.#runner.feed({ type: "ask", request: { type } });
  }

  #noteDisconnect(version: string): void {
    const state = this.#runner.hosted?.state;
    if (state === undefined || !("seen" in state) || state.seen.version !== version || "isOver" in state) return;
    this.#ask("gone");
    this.#tell();
  }

  async #leave(): Promise<void> {
    this.#abstains = true;
    // A write that makes this process the holder may be in flight. Then the lease must be given back, too.
    await this.#outOf("taking");
    this.#ask("resign");
    await this.#outOf("leaving");
    this.#runner.stop();
    this.#clock.stop();
    this.#wakeUps.close();
    this.#questions.close();
  }

  /**
   * Waits until the algorithm has left a role. If the store does not answer, this ends after some
   * time, and the lease runs out.
   */
  async #outOf(role: RecordLeaseState["role"]): Promise<void> {
    const isOut = (): boolean => this.#runner.hosted?.state.role !== role;
    if (isOut()) return;
    const left = new Promise<void>((resolve) => {
      this.#heard = () => {
        if (isOut()) resolve();
      };
    });
    await atMost(this.#ms("tenure"), left);
  }

  /** The duration of a timer in milliseconds. */
  #ms(timer: RecordLease["Timer"]): number {
    return mostTicks(recordLease.timers(this.#cluster)[timer]) * this.#options.tickMs;
  }

  /**
   * Sets a timer. A timer that ends a reign runs out as soon as one of two clocks says so. The
   * timer for the lease of another process must never run out early. So it uses only the clock that
   * cannot be set, and the duration that the holder asks for.
   */
  #arm(timer: RecordLease["Timer"], ring: () => void): () => void {
    const ms = this.#ms(timer);
    // A store never uses a version twice, so a record can be trusted after an outage of any length.
    if (timer === "memory") return () => {};
    if (timer === "rest") return this.#rest(ms, ring);
    // A beat may come early. If all elections beat at the same moment, their requests share a round trip.
    if (timer === "beat" && this.#options.store.gathersRequests === true) {
      return this.#clock.arm(measureToBeat(ms), ring);
    }
    if (timer === "tenure" || timer === "extension") {
      return this.#clock.arm(ms, () => {
        ring();
        this.#questions.reportSlowness();
      });
    }
    if (timer !== "lease") return this.#clock.arm(ms, ring);
    return hostTime.wait(Math.min(mostWaitMs, Math.max(ms, this.#leaseMs)), () => {
      ring();
      this.#tell();
    });
  }

  /**
   * The algorithm does not read while it rests, but calls must find the next leader. So its timer runs out after one
   * tick, and for the remaining time this process only leaves a free record to the others.
   */
  #rest(ms: number, ring: () => void): () => void {
    this.#isResting = true;
    this.#clock.arm(ms, () => {
      this.#isResting = false;
      this.#wake();
    });
    return this.#clock.arm(this.#options.tickMs, ring);
  }

  /** Sends a request of the algorithm to the store. If there is no answer, the message is lost. */
  async #send(message: RecordLeaseMessage): Promise<void> {
    await this.#wakeUps.follow(message.type === "write" ? this.#write(message) : this.#read());
    this.#answered();
  }

  async #read(): Promise<void> {
    const record = await this.#questions.read();
    if (record === undefined) return;
    if (record?.holder === this.identity + resignMark) this.resign();
    if (record?.holder && record.version !== this.#version) this.#meter.noteRenewal();
    this.#version = record?.version;
    this.#noteRecord(record);
    const seen = this.#recordOf(record);
    const hadPassed = this.#hasPassed;
    // After a failure of its work, a process lets one tick pass, in which all others read the record.
    const yieldsTurn = this.#lifecycle.hasFailed && !hadPassed;
    this.#hasPassed = (this.#abstains || this.#isResting || yieldsTurn) && this.#wouldTake(seen);
    // For the algorithm, the answer is then lost.
    if (!this.#hasPassed) this.#deliver({ type: "record", record: seen, leastEpoch: this.#findLeastEpoch(seen.epoch) });
    this.#tell();
  }

  /** Whether the algorithm would begin to compete for the lease if it got this record. */
  #wouldTake(record: LeaseRecord): boolean {
    const { state } = this.#runner.hosted!;
    const event = { type: "receive", from: storeId, message: { type: "record", record } } as const;
    return state.role !== "taking" && recordLease.step(this.#cluster, state, event)[0].role === "taking";
  }

  async #write({ over, epoch, holder }: RecordLeaseMessage & { readonly type: "write" }): Promise<void> {
    const leaseMs = this.#ms("lease");
    const record = { epoch, holder: holder === null ? null : this.identity, leaseMs };
    const version = await this.#questions.write(record, over.version === none ? null : String(over.version));
    if (version === undefined) return;
    if (version === null) {
      // A write that was repeated is refused after the first one has succeeded. That needs no read.
      const { state } = this.#runner.hosted!;
      return "seen" in state && state.seen.version === over.version ? this.#read() : undefined;
    }
    [this.#leaseMs, this.#version] = [leaseMs, version];
    this.#noteRecord({ ...record, version });
    if (holder !== null) this.#meter.noteRenewal();
    this.#deliver({ type: "written", over, record: { epoch, version, holder } });
  }

  /** Runs overdue timers first, so that a late answer cannot extend a reign that has ended. */
  #deliver(message: RecordLeaseMessage): void {
    this.#clock.catchUp();
    this.#runner.feed({ type: "arrival", from: storeId, incarnation: 1, to: null, message });
    this.#heard();
  }

  /**
   * The record for the algorithm. A missing one counts as free in the epoch 0, so it has gone back for a
   * process that has seen another.
   */
  #recordOf(stored: StoredRecord | null): LeaseRecord {
    const { epoch, version, holder, leaseMs } = stored ?? { epoch: 0, version: none, holder: null, leaseMs: 0 };
    if (holder !== this.#holder) this.#holderId = holder === null ? null : numberOf(holder);
    this.#holder = holder;
    // The holder that the store has forgotten may have asked for a long lease.
    this.#leaseMs = this.#questions.hasGoneBack ? Math.max(leaseMs, this.#leaseMs) : leaseMs;
    return { epoch, version, holder: this.#holderId };
  }
}

/** The algorithm for one process. Its leadership is asked for several times in each state, so it is computed once. */
function rememberLeadership(): Protocol<RecordLease> {
  let last: { readonly state: RecordLeaseState; readonly leadership: Leadership } | undefined;
  return {
    ...recordLease,
    leadership(cluster, state) {
      if (last?.state !== state) last = { state, leadership: recordLease.leadership(cluster, state) };
      return last.leadership;
    },
  };
}
