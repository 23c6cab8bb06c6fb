import type { Leadership, Protocol } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId, Vocabulary } from "../../../spec/vocabulary.ts";
import { Clock } from "../clock.ts";
import { markFatal } from "../error.ts";
import { checkFirstEpoch, raised } from "../first-epoch.ts";
import { defaultGraceMs, Lifecycle } from "../lifecycle-runner.ts";
import { findResumption } from "../log.ts";
import { type Bargain, describeLacks, findBargain, findBuiltIn } from "../needs.ts";
import { Premises } from "../premises.ts";
import { drawnTicks, Runner, restTicks, type Surroundings } from "../runner.ts";
import { Admission } from "./admission.ts";
import type { ConnectionRefusal, Other } from "./connection.ts";
import type { Counters } from "./counters.ts";
import { type Errors, HostError } from "./error.ts";
import { Files } from "./files.ts";
import type { Frame } from "./frames.ts";
import { Herald } from "./herald.ts";
import { Network } from "./network.ts";
import type { Checked, CommonOptions } from "./options.ts";
import { arrangeCluster } from "./order.ts";
import { Reporter } from "./reporter.ts";
import type { Services } from "./services.ts";
import type { Terms } from "./terms.ts";
import { Ticks } from "./ticks.ts";
import { hostTime, runSoon } from "./time.ts";
import { Transfer, transferTo } from "./transfer.ts";

/** The number of events that may wait for the disk. If there are more, messages are dropped. */
const mostWaiting = 10_000;

/** The core of an elector: it boots the algorithm, and connects it to files, network and clock. */
export class Member {
  readonly id: ProcessId;
  readonly lifecycle: Lifecycle<AbortSignal>;
  readonly #protocol: Protocol;
  /** It changes when a process that has kept its earlier list of processes takes the new one. */
  #cluster: Cluster;
  readonly #options: CommonOptions<Vocabulary>;
  readonly #tickMs: number;
  readonly #network: Network;
  readonly #files: Files;
  #runner: Runner<Vocabulary> | null = null;
  #rest: ReturnType<typeof setTimeout> | null = null;
  #leadership: Leadership = { leader: null };
  #isClosed = false;
  readonly #clock = new Clock(hostTime);
  readonly #admission: Admission;
  readonly #ticks: Ticks;
  /** The number of this boot. */
  #incarnation = 0;
  readonly #transfer = new Transfer();
  /** How often a boot was begun. Only the latest one continues after a wait. */
  #boots = 0;
  /** While this boot has met the others and waits for enough of them: the messages that have arrived. */
  #early: { readonly frame: Frame; readonly atMs: number }[] | null = null;
  /** The processes that this boot would like to reach before it starts. */
  #awaited: readonly ProcessId[] = [];
  /** Whether the storage may have something that this process has not read. */
  #mustRead = true;
  readonly #mayLoadAgain: boolean;
  #hasOutwaitedTick = false;
  readonly #bargain: Bargain;
  readonly #premises: Premises;
  readonly #herald: Herald;
  readonly #errors: Errors;
  readonly #reporter: Reporter;

  constructor(
    { options, id, cluster, ids, names, tickMs, queueMost }: Checked,
    { transport, storage, mayLoadAgain, createLog }: Services,
    errors: Errors,
  ) {
    const { algorithm } = options;
    const parameters = options.parameters ?? algorithm.parameters ?? null;
    this.id = id;
    this.#options = options;
    this.#errors = errors;
    this.#protocol = algorithm.protocol;
    this.#reporter = new Reporter(names, options.log, errors.report);
    this.#cluster = arrangeCluster(algorithm, { self: id, processes: ids, parameters });
    this.#admission = new Admission(id, ids, parameters, names, this.#protocol.name);
    this.#tickMs = tickMs;
    const tick = { tickMs, isDefault: options.tickMs === undefined };
    const bargain = findBargain(algorithm, this.#cluster);
    this.#bargain = bargain;
    this.#ticks = new Ticks(this.#protocol.name, bargain, id, tick, names);
    const owner = { cluster, process: id, protocol: this.#protocol.name };
    this.#mayLoadAgain = mayLoadAgain;
    this.#files = new Files(storage, createLog(errors.report), owner, names.of(id), {
      stalled: (error) => {
        this.#herald.update();
        errors.report(error);
      },
      // The algorithm first gets what has waited for the storage.
      resumed: () => runSoon(() => this.#herald.update()),
      failed: (error) => this.#end(error),
    });
    this.#premises = new Premises(id, bargain, {
      rest: (then) => this.#clock.arm(this.#restMs, then),
      tell: (leadership) => this.#tell(leadership),
      reboot: () => this.#reboot(),
      remember: (epoch) => this.#files.saveEpoch(epoch),
    });
    this.#herald = new Herald(
      () => this.lifecycle,
      () => ({
        protocol: this.#protocol.name,
        bargain,
        names,
        cluster: this.#cluster,
        connected: this.connected,
        leadership: this.#leadership,
        isLeaving: this.#transfer.over !== null,
        files: this.#files,
        refusal: this.#reporter.lastRefusal,
      }),
      errors,
    );
    this.lifecycle = new Lifecycle({
      ...errors,
      self: id,
      graceMs: options.graceMs ?? defaultGraceMs,
      // Connections take their time, however short a tick is.
      vacancyMs: Math.max(3_000, 2 * this.#restMs),
      makeController: () => new AbortController(),
      wait: hostTime.wait,
      release: () => this.#handOver(),
      leave: () => this.#leave(),
      explainVacancy: () => this.#herald.explain(),
      complain: (error) => this.#herald.complain(error),
    });
    this.#network = new Network(
      {
        self: id,
        cluster,
        names,
        protocol: this.#protocol.name,
        others: ids.filter((other) => other !== id),
        transport,
        tickMs,
        queueMost,
        reigns: () => this.lifecycle.announcer.reign !== null,
        takesOld: bargain.needs.includes("every message"),
        terms: () => ({ ...this.#admission.terms(this.#epoch()), tickMs, ...this.#highest }),
      },
      {
        agreed: (other, terms) => this.#agreed(other, terms),
        turnedAway: (by, why) => this.#giveWay(`process ${names.of(by)} refuses process ${names.of(id)}: ${why}`),
        foundTwin: () => this.#giveWay(`another program answers at the address of process ${names.of(id)}`),
        failed: (error) => this.#reporter.reportOnce(error),
        meeting: (other, incarnation) => {
          this.#reporter.log(`process ${names.of(other)} is connected`);
          this.#runner?.feed({ type: "meeting", with: other, incarnation });
        },
        changed: (other, isConnected) => {
          if (!isConnected) this.#reporter.log(`process ${names.of(other)} is not connected any more`);
          // The user's listeners must not run in the middle of a change of the network.
          runSoon(() => {
            this.#herald.update();
            this.#startIfSafe();
          });
        },
        message: (frame) => this.#guarded(() => this.#receive(frame)),
        reigned: () => this.lifecycle.noteOtherReign(),
        refused: (why) => this.#reporter.refuse(why),
      },
    );
  }

  /** The leader as this process knows it, and its epoch. */
  get leadership(): Leadership {
    return this.#leadership;
  }

  /** Runs all overdue timers. */
  catchUp(): void {
    this.#clock.catchUp();
  }

  /** The other processes to which there is a connection. */
  get connected(): readonly ProcessId[] {
    return this.#network.connected;
  }

  /** The numbers of messages, writes and refusals so far. */
  get counters(): Counters {
    return this.#reporter.count.all(this.#network.dropped);
  }

  /** Sends a request of the protocol to the process. */
  ask(request: unknown): void {
    this.#runner?.feed({ type: "ask", request });
  }

  /**
   * For tests of failures: drops all traffic between this process and these ones from now on. An
   * empty list ends this.
   */
  cutOff(processes: readonly ProcessId[]): void {
    this.#network.cutOff(processes);
  }

  async begin(): Promise<void> {
    await this.#network.listen();
    try {
      // A storage that is read once must be read after the last write of the program that this one replaces.
      if (this.#mayLoadAgain || (await this.#network.isAloneAtFirst())) {
        this.#mustRead = false;
        await this.#files.open();
      }
    } catch (error) {
      this.#isClosed = true;
      if (this.#rest !== null) clearTimeout(this.#rest);
      await this.#network.close();
      await this.#files.close();
      throw error;
    }
    const isFirst = !this.#mustRead && this.#files.kept?.durable === undefined;
    if (isFirst) checkFirstEpoch(this.#options.algorithm, this.#cluster, this.#options, "createElector");
    const lacks = describeLacks(this.#protocol.name, this.#bargain);
    if (lacks !== null) this.#errors.warn(lacks);
    this.#herald.update();
    // Boot later, so that the caller can add its listeners first.
    runSoon(() => this.#bootOrEnd());
  }

  /** Three times the longest timer, in milliseconds. */
  get #restMs(): number {
    return restTicks(this.#protocol, this.#cluster) * this.#tickMs;
  }

  /** The highest epoch for the terms and the disk, if the algorithm needs it. */
  get #highest(): Pick<Terms, "highestEpoch"> {
    const { highestEpoch } = this.#premises;
    return highestEpoch === 0 ? {} : { highestEpoch };
  }

  /** @param awaited - the processes that may be up; by default all */
  #bootOrEnd(awaited?: readonly ProcessId[]): void {
    this.#boot(awaited).catch((error: unknown) => this.#end(error));
  }

  async #boot(awaited: readonly ProcessId[] = this.#cluster.processes): Promise<void> {
    const boot = ++this.#boots;
    // It may pause in the meantime.
    const isOutdated = (): boolean => this.#isClosed || this.#rest !== null || boot !== this.#boots;
    await this.#files.idle;
    if (isOutdated()) return;
    await this.#network.whenAlone();
    // Even if no other program has answered, one may have saved and left since the last read.
    if (!isOutdated() && (this.#mustRead || (this.#mayLoadAgain && this.#network.mayHaveTwin))) {
      this.#mustRead = false;
      await this.#files.read();
    }
    if (isOutdated()) return;
    const { kept } = this.#files;
    const rest = this.#hasOutwaitedTick ? 0 : this.#ticks.restAfter(kept?.tickMs);
    this.#hasOutwaitedTick = true;
    if (rest > 0) return this.#restFor(rest, () => this.#bootOrEnd());
    this.#premises.hear(kept?.highestEpoch ?? 0);
    // A process that lost its disk does not know its last incarnation. The clock gives a later one, unless it was set
    // back.
    this.#incarnation = Math.max((kept?.incarnation ?? 0) + 1, Date.now());
    const { algorithm } = this.#options;
    const hasEpochs = this.#epoch() !== null;
    this.#admission.boot(kept, hasEpochs, hasEpochs || algorithm.epochs?.durable !== undefined);
    const { change, lists, order, mustWait } = this.#admission;
    this.#cluster = arrangeCluster(algorithm, { ...this.#cluster, processes: order });
    // A user's protocol starts at once, as programs of earlier releases expect.
    const needsAnswers = findBuiltIn(this.#protocol.name)?.needs.includes("answers in time") === true;
    this.#awaited = needsAnswers ? awaited.filter((other) => other !== this.id) : [];
    if (change === null && !mustWait && this.#awaited.length === 0) return this.#start();
    if (change !== null || mustWait) {
      this.#reporter.log(
        change === null
          ? "this process waits for a majority that lists the processes in the same order"
          : "the list of processes has changed: this one waits for a majority of the earlier list to have the new one",
      );
    }
    // The others must know that this process has a new list before it takes part.
    const moved = { durable: undefined, ...kept, incarnation: this.#incarnation, members: lists.members };
    const former = change === null ? {} : { former: change.former };
    this.#files.save({ ...moved, ...former }, () => {
      if (isOutdated()) return;
      this.#early = [];
      this.#clock.arm(this.#network.meetingMs, () => {
        this.#awaited = [];
        this.#startIfSafe();
      });
      this.#network.open(moved.incarnation);
      this.#startIfSafe();
    });
  }

  #startIfSafe(): void {
    if (this.#isClosed || this.#rest !== null) return;
    if (this.#admission.mustMove && this.#runner !== null) {
      this.#reporter.log("a majority of the new list of processes is ready: this one changes to it");
      this.#stop();
      this.#bootOrEnd();
    }
    const early = this.#early;
    const isConnected = this.#awaited.every((other) => this.connected.includes(other));
    if (early === null || this.#admission.mustWait || !isConnected) return;
    this.#early = null;
    const start = (): void =>
      this.#guarded(() => {
        this.#start();
        const oldestMs = performance.now() - this.#network.mostAgeMs;
        for (const { frame, atMs } of early) if (atMs >= oldestMs) this.#receive(frame);
      });
    if (this.#admission.change === null) start();
    // A leader of the old list may not have noticed yet that it has lost its majority.
    else this.#restFor(1 / 3, start);
  }

  #start(): void {
    const [incarnation, { kept }] = [this.#incarnation, this.#files];
    const { algorithm, firstEpoch } = this.#options;
    const first = Math.max(this.#admission.firstEpoch(kept, firstEpoch), this.#premises.highestEpoch);
    const durable = raised(algorithm, this.#cluster, kept?.durable, first);
    const runner = new Runner(this.#protocol, this.#cluster, this.#surroundings(incarnation));
    this.#runner = runner;
    this.#guarded(() => {
      this.#files.beginLog(this.#cluster, incarnation, durable, () => findResumption(this.#protocol, runner.hosted));
      if (durable === undefined) runner.boot(incarnation);
      else runner.boot(incarnation, durable);
    });
  }

  async #leave(): Promise<void> {
    this.#isClosed = true;
    if (this.#rest !== null) clearTimeout(this.#rest);
    this.#handOver();
    if (this.#transfer.over !== null) await this.#transfer.over;
    this.#stop();
    // A program that replaces this one reads the storage as soon as this one no longer answers.
    await this.#files.settle();
    await this.#network.close();
    await this.#files.close();
  }

  /** Transfers the lead if this process has it. If that is impossible or takes 3 ticks, the process steps back. */
  #handOver(): void {
    if (this.#leadership.leader !== this.id || this.#transfer.over !== null) return;
    this.#guarded(() => {
      const request = transferTo(this.#options.algorithm, this.#cluster, this.connected);
      if (request === undefined) return this.#isClosed || this.#premises.standAside() ? undefined : this.#pause();
      this.#transfer.begin(this.#clock, 3 * this.#tickMs, () => this.#pause());
      this.ask(request);
    });
  }

  /** The latest epoch that this process knows; `null` if its algorithm has none. */
  #epoch(): number | null {
    const { kept } = this.#files;
    const state =
      this.#runner?.hosted?.state ??
      (kept === null ? this.#protocol.init(this.#cluster) : this.#protocol.init(this.#cluster, kept.durable));
    return this.#protocol.leadership(this.#cluster, state).epoch ?? null;
  }

  /** Another process has sent its terms. */
  #agreed(other: Other, terms: Terms | null): ConnectionRefusal | null {
    const mismatch = this.#ticks.judge(this.#incarnation, other, terms);
    if (mismatch?.withdraws) this.#pause();
    if (mismatch?.error) this.#errors.report(mismatch.error);
    if (mismatch !== null) return "other tick";
    if (terms === null) return null;
    const { refusal, error } = this.#admission.judge(this.#incarnation, other, terms);
    // Otherwise processes with this list could elect one of them, in addition to the leader of the list in use.
    if (error !== null && refusal === "other members") this.#pause();
    if (error !== null) this.#reporter.reportOnce(error);
    if (refusal === null) {
      this.#premises.hear(terms.highestEpoch ?? 0);
      this.#premises.meet(terms.epoch ?? 0);
    }
    // The terms of a process that is refused may also allow a change of the list.
    runSoon(() => this.#startIfSafe());
    return refusal;
  }

  /** Another program has the number of this process. */
  #giveWay(what: string): void {
    const remedy = "It takes no part while the other one answers. Give each process an id of its own.";
    this.#mustRead = true;
    this.#pause();
    this.#reporter.reportOnce(new HostError("duplicate", `${what}\n${remedy}`));
  }

  /** Stays silent until the others have elected another leader, and boots again. */
  #pause(): void {
    if (this.#isClosed || this.#rest !== null) return;
    // A listener of `lost` may close the process, which cancels this timer.
    this.#restFor(1, () => this.#bootOrEnd());
    this.#stop();
  }

  #reboot(): void {
    const { connected } = this;
    this.#stop();
    this.#bootOrEnd(connected);
  }

  #restFor(part: number, then: () => void): void {
    this.#rest = setTimeout(() => {
      this.#rest = null;
      then();
    }, part * this.#restMs);
  }

  #surroundings(incarnation: number): Surroundings<Vocabulary> {
    return {
      write: (durable, done) => {
        const isFirst = this.#files.kept?.incarnation !== incarnation;
        const kept = { incarnation, durable, ...this.#admission.lists, tickMs: this.#tickMs, ...this.#highest };
        this.#files.save(kept, () => this.#written(isFirst, done));
      },
      send: (to, toIncarnation, message) => this.#send(incarnation, to, toIncarnation, message),
      arm: (_timer, ticks, ring) =>
        this.#clock.arm(drawnTicks(ticks, Math.random()) * this.#tickMs, () => this.#guarded(ring)),
      tell: (_before, after) => this.#premises.tell(after),
      refuse: (_from, why) => this.#reporter.refuse(why),
      note: (entry) => this.#files.note(entry),
    };
  }

  #tell(leadership: Leadership): void {
    this.#leadership = leadership;
    this.#network.inform(leadership);
    this.#reporter.logLeader(leadership);
    if (leadership.leader !== null && leadership.leader !== this.id) this.#transfer.end(true);
    this.#herald.update();
  }

  /** The first write of an incarnation also stores its number. Only after that may other processes learn of it. */
  #written(isFirst: boolean, done: () => void): void {
    this.#reporter.count.writes += 1;
    if (isFirst && this.#runner !== null) this.#network.open(this.#incarnation);
    this.#guarded(done);
  }

  #send(incarnation: number, to: ProcessId, toIncarnation: number | null, message: unknown): void {
    if (this.#premises.isSilent) return;
    this.#reporter.count.sent += 1;
    if (to === this.id) {
      const runner = this.#runner;
      const arrival = { type: "arrival", from: to, incarnation, to: incarnation, message } as const;
      runSoon(() => this.#guarded(() => runner?.feed(arrival)));
    } else if (!this.#network.send(to, toIncarnation, message)) {
      this.#end(new RangeError(`a message to process ${to} is too long for a frame`));
    }
  }

  #receive(frame: Frame): void {
    const { from, incarnation, toIncarnation: to, content } = frame;
    const runner = this.#runner;
    if (this.#early !== null && this.#early.length < mostWaiting) this.#early.push({ frame, atMs: performance.now() });
    if (runner === null) return;
    if (!this.#options.isMessage(this.#cluster, content)) this.#reporter.refuse("not a message");
    else if (runner.backlog >= mostWaiting) this.#reporter.refuse("too busy");
    else {
      this.#reporter.count.received += 1;
      runner.feed({ type: "arrival", from, incarnation, to, message: content });
    }
  }

  /** If a protocol throws, it is broken: the process stops, as in a crash. */
  #guarded(action: () => void): void {
    try {
      action();
    } catch (error) {
      this.#end(error);
    }
  }

  /** Stops the current incarnation. */
  #stop(): void {
    this.#runner?.stop();
    this.#runner = null;
    this.#early = null;
    this.#premises.stop();
    this.#clock.stop();
    this.#files.endLog();
    this.#leadership = { leader: null };
    this.#network.rest();
    this.#network.inform(this.#leadership);
    this.#herald.update(true);
    this.#transfer.end(false);
  }

  /** The process cannot continue: the content of the disk is unknown, or the protocol has thrown. */
  #end(error: unknown): void {
    this.#isClosed = true;
    this.#stop();
    void this.lifecycle.close();
    this.#errors.fail(markFatal(error));
  }
}
