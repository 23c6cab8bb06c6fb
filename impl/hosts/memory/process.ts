import type { Leadership, Protocol } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId, Vocabulary } from "../../../spec/vocabulary.ts";
import type { Announcer } from "../announcer.ts";
import { checkCanAbstain, restrictCandidacy } from "../candidacy.ts";
import { Closable } from "../closable.ts";
import { recogniseCopies } from "../copies.ts";
import { type HostError, markFatal } from "../error.ts";
import { raised, type Skipping } from "../first-epoch.ts";
import { chooseGrace } from "../grace.ts";
import { Lifecycle } from "../lifecycle-runner.ts";
import { type BootEntry, bootEntry, type EndEntry, LogWriter, type StepEntry, type WrittenEntry } from "../log.ts";
import { formatMetrics, Meter } from "../metrics.ts";
import { explainLack, findRequirements, type Requirements } from "../needs.ts";
import { pace } from "../pacing.ts";
import type { CallOptions, ElectionEvents, Leader, Participant, Reign, Work } from "../participant.ts";
import { Premises } from "../premises.ts";
import { givesUpLead, transferTicks } from "../requests.ts";
import { drawnTicks, Runner, restTicks, type Surroundings } from "../runner.ts";
import type { Agenda } from "./agenda.ts";
import { guardProtocol } from "./guard.ts";
import type { Mail } from "./mail.ts";
import { watchForTurn } from "./turn.ts";

/** The length of a tick for the delays after failures, in milliseconds. */
const tickMs = 250;

/** How long `close` waits for the work by the real clock, in milliseconds. A test that awaits it advances no time. */
const realGraceMs = 1_000;

/** The parts of a cluster that all processes share. */
export interface Shared {
  readonly name: string;
  readonly agenda: Agenda;
  /** A number from 0 to 1, 1 excluded. */
  readonly chance: () => number;
  /** How long a write takes, in ticks. */
  readonly diskTicks: number;
  readonly firstEpoch: number;
  readonly graceTicks: number;
  readonly mayLead: boolean;
  post(mail: Mail): void;
  /** Reports a new boot to all others, as real processes do when they connect. */
  introduce(from: MemoryProcess): void;
  find(process: ProcessId): MemoryProcess | undefined;
  /** The leader that a process knows has changed, or a process has crashed. */
  changed(): void;
  /** Gets errors of listeners and of the leader's work. */
  fail(error: unknown): void;
  /** Gets `no-leader` and `work-stuck`. */
  complain(error: HostError): void;
  warn(warning: HostError): void;
}

/**
 * A process of a cluster in memory. Tests can use it like any other participant, and can also
 * crash, pause or restart it.
 */
export class MemoryProcess extends Closable implements Participant<AbortSignal> {
  readonly id: ProcessId;
  readonly #algorithm: Skipping;
  readonly #protocol: Protocol;
  readonly #cluster: Cluster;
  readonly #shared: Shared;
  readonly #announcer: Announcer<AbortSignal>;
  readonly #lifecycle: Lifecycle<AbortSignal>;
  readonly #requirements: Requirements;
  readonly #premises: Premises;
  readonly #meter: Meter;
  /** Whether the lifecycle was told that the known leader is down. */
  #isLeaderGone = false;
  /** Cancels the boot that follows a resignation. */
  #cancelBoot: () => void = () => {};
  /** The content of the disk; `null` if it is empty. */
  #disk: { readonly incarnation: number; readonly durable: unknown } | null = null;
  /** Counts the boots, even if the disk is wiped. */
  #boots = 0;
  #runner: Runner<Vocabulary> | null = null;
  #leadership: Leadership = { leader: null };
  #logs: string[] = [];
  #writer = new LogWriter();
  /** The inputs that arrived during a pause; `null` if the process is not paused. */
  #missed: (() => void)[] | null = null;
  #refused = 0;
  /** A request that gives up the lead, while it waits for the end of the work. */
  #wish: unknown;
  /** The timers of `close` on the real clock. */
  readonly #timeouts: ReturnType<typeof setTimeout>[] = [];

  /** @internal */
  constructor(algorithm: Skipping, cluster: Cluster, shared: Shared) {
    super();
    this.id = cluster.self;
    this.#algorithm = algorithm;
    this.#protocol = algorithm.protocol;
    this.#cluster = cluster;
    this.#shared = shared;
    this.#requirements = findRequirements(algorithm, cluster);
    this.#premises = new Premises(this.id, this.#requirements, {
      rest: (then) => this.#wait(restTicks(this.#protocol, cluster), then, () => true),
      tell: (leadership) => this.#tell(leadership),
      reboot: () => {
        this.#cancelBoot = shared.agenda.after(0, () => this.#boot());
        this.crash();
      },
      // It is kept until the disk is wiped.
      remember: () => {},
    });
    const vacancyTicks = 2 * restTicks(this.#protocol, cluster);
    this.#meter = new Meter(() => shared.agenda.now * tickMs);
    this.#lifecycle = new Lifecycle({
      self: this.id,
      meter: this.#meter,
      grace: chooseGrace(shared.graceTicks * tickMs),
      vacancyMs: vacancyTicks * tickMs,
      words: { grace: `${shared.graceTicks} ticks`, vacancy: `${vacancyTicks} ticks`, option: "graceTicks" },
      makeController: () => new AbortController(),
      wait: (ms, then, timer) => this.#wait(ms / tickMs, then, timer === "grace" ? watchForTurn() : () => true),
      release: () => this.#release(),
      leave: () => this.#leave(),
      checkCanAbstain: () => checkCanAbstain(this.#protocol.name, this.#requirements),
      explainVacancy: () =>
        explainLack(this.#protocol.name, this.#requirements) ??
        "too many processes are down, paused or cut off, or too many messages are lost\nRestart or resume processes, or heal the cluster.",
      fail: this.#meter.count(shared.fail),
      report: this.#meter.count(shared.fail),
      complain: this.#meter.count(shared.complain),
      warn: shared.warn,
    });
    this.#announcer = this.#lifecycle.announcer;
    this.#lifecycle.mayLead = shared.mayLead;
    this.#boot();
  }

  /** The leader as this process knows it, and its epoch. */
  get leadership(): Leadership {
    return this.#leadership;
  }

  /** The number of the leader, as text. A process names itself only during its reign. */
  get leaderName(): string | null {
    const { leader } = this.#leadership;
    if (leader === this.id && this.reign === null) return null;
    return leader === null ? null : String(leader);
  }

  /**
   * The epoch in which this process leads, and a signal that aborts when it no longer leads; `null`
   * if it does not lead.
   */
  get reign(): Reign<AbortSignal> | null {
    return this.#announcer.reign;
  }

  /** The state of this process in the text format of Prometheus. A tick counts as 250 ms. */
  get metrics(): string {
    return formatMetrics(this.#shared.name, String(this.id), this.#lifecycle.listMetrics());
  }

  /** For a probe that restarts the process: `false` only if it has stuck work, or has crashed. */
  get isLive(): boolean {
    return (this.isUp || this.#lifecycle.isClosed) && !this.#lifecycle.isStuck;
  }

  /** For an alarm: `false` if this process takes no part, has stuck work, or has known no leader for too long. */
  get isHealthy(): boolean {
    return this.#lifecycle.isHealthy;
  }

  /** For a rolling restart: `true` while this process is healthy and knows the leader, which may be itself. */
  get isReady(): boolean {
    return this.#lifecycle.isReady;
  }

  /** Whether the process runs: it has not crashed, and it is not closed. */
  get isUp(): boolean {
    return this.#runner !== null;
  }

  /** The number of messages that it has refused. */
  get refused(): number {
    return this.#refused;
  }

  /** The logs of all its boots so far, for `interregnum validate`. */
  get logs(): readonly string[] {
    return this.#logs;
  }

  /**
   * Calls `listener` on every event of this name, and at once if it already applies, until you call
   * the returned function.
   */
  on<Name extends keyof ElectionEvents<AbortSignal>>(
    name: Name,
    listener: (event: ElectionEvents<AbortSignal>[Name]) => void,
  ): () => void {
    return this.#announcer.on(name, listener);
  }

  /**
   * Runs `work` each time this process becomes the leader, until it is closed: see `Participant`.
   * This continues after a crash and a restart.
   */
  lead(work: Work<AbortSignal>): Promise<void> {
    return this.#lifecycle.lead(work);
  }

  /** Whether this process competes for the lead. A leader resigns if you set it to `false`: see `Participant`. */
  get mayLead(): boolean {
    return this.#lifecycle.mayLead;
  }

  set mayLead(mayLead: boolean) {
    this.#lifecycle.mayLead = mayLead;
  }

  /** Waits until a leader is known, and calls `call` once with it: see `Participant`. */
  withLeader<Result>(
    call: (leader: Leader<AbortSignal>) => Result,
    options?: CallOptions<AbortSignal>,
  ): Promise<Awaited<Result>> {
    return this.#lifecycle.withLeader(call, options);
  }

  /** Waits until this process leads. The result is `null` if it is closed before that. */
  whenLeader(): Promise<Reign<AbortSignal> | null> {
    return this.#announcer.whenLeader();
  }

  /** Sends a request of the protocol to the process. One that gives up the lead first waits for work that runs. */
  ask(request: unknown): void {
    this.#happens(() => {
      const leading = { protocol: this.#protocol, cluster: this.#cluster, state: this.#runner?.hosted?.state };
      const mustWait = this.#lifecycle.holdsLead && this.#lifecycle.isWorking && givesUpLead(leading, request);
      if (!mustWait) return this.#runner?.feed({ type: "ask", request });
      this.#wish = request;
      this.#lifecycle.resign();
    });
  }

  /** Crashes the process. Only the content of its disk is left. */
  crash(): void {
    this.#runner?.stop();
    this.#runner = null;
    this.#missed = null;
    this.#wish = undefined;
    this.#premises.stop();
    this.#leadership = { leader: null };
    this.#isLeaderGone = false;
    this.#lifecycle.suspend();
    this.#shared.changed();
  }

  /** Boots the process from its disk. If it is running, it crashes first. */
  restart(): void {
    this.crash();
    this.#boot();
  }

  /** Wipes the disk. If the process is running, it crashes first. */
  wipe(): void {
    this.crash();
    this.#disk = null;
    this.#premises.forget();
  }

  /** Pauses the process. It does not notice, and all events for it wait. */
  pause(): void {
    if (this.isUp) this.#missed ??= [];
  }

  /** Continues after a pause, with all events that have waited. */
  resume(): void {
    const missed = this.#missed ?? [];
    this.#missed = null;
    for (const happened of missed) happened();
  }

  /**
   * Gives up the lead: when the work has ended, the process stops, stays silent until the others
   * have elected another leader, and boots again. If a restart would harm the algorithm, it keeps its state.
   */
  resign(): void {
    this.#lifecycle.resign();
  }

  /**
   * Stops the process normally: at once if no work runs, and otherwise when it has ended.
   *
   * @remarks
   * It waits for the work for at most one real second.
   */
  close(): Promise<void> {
    const closed = this.#lifecycle.close();
    if (this.#lifecycle.isDraining) {
      const timeout = setTimeout(() => this.#lifecycle.abandon(true), realGraceMs);
      this.#timeouts.push(timeout);
    }
    return closed;
  }

  /** @internal */
  deliver({ from, incarnation, toIncarnation: to, message }: Mail): void {
    this.#happens(() => {
      const sender = this.#shared.find(from);
      if (this.isUp && sender !== undefined) this.#premises.hear(sender.#premises.highestEpoch);
      if (from !== this.id) this.#meter.noteMessage(from, this.id);
      this.#runner?.feed({ type: "arrival", from, incarnation, to, message });
    });
  }

  /** @internal */
  meet(other: MemoryProcess): void {
    const meeting = { type: "meeting", with: other.id, incarnation: other.#boots } as const;
    this.#happens(() => this.#runner?.feed(meeting));
    if (this.isUp) other.#premises.hear(this.#premises.highestEpoch);
  }

  /** Learns what real processes learn from their connections: whether the leader works, or is down. @internal */
  lookAtLeader(): void {
    const { leader } = this.#leadership;
    const found = leader === null ? undefined : this.#shared.find(leader);
    if (found !== this && found?.reign) this.#lifecycle.noteOtherReign();
    // An algorithm without failover does not notice that by itself.
    const isGone = leader !== null && this.#requirements.lacks.includes("failover") && found?.isUp === false;
    if (isGone === this.#isLeaderGone) return;
    this.#isLeaderGone = isGone;
    this.#lifecycle.tell(isGone ? { leader: null } : this.#leadership);
  }

  #tell(leadership: Leadership): void {
    this.#leadership = leadership;
    this.#isLeaderGone = false;
    this.#wish = undefined;
    this.#lifecycle.tell(leadership);
    this.#shared.changed();
  }

  #release(): void {
    if (this.#wish !== undefined) this.#passOnWish();
    // It will not stand again, and the others may need its vote.
    else if (!this.mayLead) this.#stepBack();
    else if (!this.#premises.standAside()) {
      this.#bootAfterRest();
      this.crash();
    }
  }

  /** Boots again without a rest, once the current step is over. */
  #stepBack(): void {
    const runner = this.#runner;
    const reboot = (): void => {
      const isUnused = this.#leadership.leader === this.id && !this.#lifecycle.holdsLead;
      if (this.#runner === runner && isUnused) this.restart();
    };
    this.#shared.agenda.after(0, () => this.#happens(reboot));
  }

  /** If the request has no effect in time, the process gives up the lead as it does without one. */
  #passOnWish(): void {
    const request = this.#wish;
    const before = this.#leadership;
    this.#wish = undefined;
    const giveUp = (): void => (this.#leadership === before ? this.#release() : undefined);
    this.#shared.agenda.after(transferTicks, () => this.#happens(giveUp));
    this.#happens(() => this.#runner?.feed({ type: "ask", request }));
  }

  #bootAfterRest(): void {
    const { agenda, find } = this.#shared;
    this.#cancelBoot = agenda.after(restTicks(this.#protocol, this.#cluster), () => {
      const isServed =
        this.#requirements.needs.includes("fit to lead") && this.#cluster.processes.some((id) => find(id)?.reign);
      if (isServed) this.#lifecycle.noteOtherReign();
      if (isServed && this.#lifecycle.abstains) this.#bootAfterRest();
      else this.#boot();
    });
  }

  #leave(): void {
    for (const timeout of this.#timeouts.splice(0)) clearTimeout(timeout);
    this.#cancelBoot();
    if (this.isUp) this.#note({ type: "end" });
    this.crash();
  }

  /**
   * A timer of the lifecycle. Asynchronous work cannot end while the test runs without an `await`. So its limit does
   * not expire until it has had a turn, and the process does not keep the lead for it if more than a tick passes.
   */
  #wait(ticks: number, then: () => void, hadTurn: () => boolean): () => void {
    const { agenda } = this.#shared;
    const [begun, end] = [agenda.now, agenda.now + ticks];
    const look = (): void => {
      if (this.#missed !== null) cancel = agenda.after(1, look);
      else if (hadTurn() && agenda.now >= end - 1e-9) then();
      else if (hadTurn()) cancel = agenda.after(end - agenda.now, look);
      else if (this.#lifecycle.isDraining && agenda.until > begun + 1.001) this.#lifecycle.abandon(false);
      else cancel = agenda.after(1.01, look);
    };
    let cancel = agenda.after(hadTurn() ? ticks : 0, look);
    return () => cancel();
  }

  #boot(): void {
    this.#lifecycle.reopen();
    this.#cancelBoot();
    this.#lifecycle.tell(this.#leadership);
    this.#boots += 1;
    const incarnation = this.#boots;
    this.#shared.introduce(this);
    const held = this.#disk?.durable;
    const first = Math.max(this.#shared.firstEpoch, this.#premises.highestEpoch);
    const durable = raised(this.#algorithm, this.#cluster, held, first);
    this.#writer = new LogWriter();
    this.#logs = [...this.#logs, ""];
    const names = { protocol: this.#protocol.name, cluster: this.#shared.name };
    this.#note(bootEntry(names, this.#cluster, incarnation, { durable, held }));
    const guarded = guardProtocol(this.#protocol, (error) => {
      this.crash();
      this.#meter.count(this.#shared.fail)(markFatal(error));
    });
    const findState = (): unknown => this.#runner?.hosted?.state;
    const paced = pace(
      this.#surroundings(incarnation),
      this.#requirements,
      this.#cluster,
      findState,
      this.#shared.chance,
    );
    this.#runner = new Runner(
      guarded,
      this.#cluster,
      restrictCandidacy(paced, () => this.mayLead),
    );
    if (durable === undefined) this.#runner.boot(incarnation);
    else this.#runner.boot(incarnation, durable);
    this.#shared.changed();
  }

  #surroundings(incarnation: number): Surroundings<Vocabulary> {
    const { agenda, chance, diskTicks, post } = this.#shared;
    return {
      write: (durable, done) => {
        const runner = this.#runner;
        agenda.after(diskTicks, () => {
          // If the process has crashed in the meantime, the write is lost.
          if (runner !== this.#runner) return;
          this.#disk = { incarnation, durable };
          this.#happens(done);
        });
      },
      send: (to, toIncarnation, message) => {
        if (!this.#premises.isSilent) post({ from: this.id, incarnation, to, toIncarnation, message });
      },
      arm: (_timer, ticks, ring) => agenda.after(drawnTicks(ticks, chance()), () => this.#happens(ring)),
      tell: (_before, after) => this.#premises.tell(after),
      refuse: () => {
        this.#refused += 1;
      },
      note: (entry) => this.#note(entry),
    };
  }

  /** Handles an event now, or after a pause. */
  #happens(happened: () => void): void {
    if (this.#missed === null) happened();
    else this.#missed.push(happened);
  }

  #note(entry: Omit<BootEntry, "at"> | Omit<StepEntry, "at"> | Omit<WrittenEntry, "at"> | Omit<EndEntry, "at">): void {
    const { now: at } = this.#shared.agenda;
    const last = this.#logs.length - 1;
    this.#logs = this.#logs.with(last, this.#logs[last] + this.#writer.line({ ...entry, at }));
  }
}

recogniseCopies(MemoryProcess, "MemoryProcess");
