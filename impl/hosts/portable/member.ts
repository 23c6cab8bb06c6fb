import type { Leadership, Protocol } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId, Vocabulary } from "../../../spec/vocabulary.ts";
import { findStartRule } from "../../algorithms/requirements.ts";
import { canAbstain, checkCanAbstain, restrictCandidacy } from "../candidacy.ts";
import { Clock } from "../clock.ts";
import { markFatal } from "../error.ts";
import { checkFirstEpoch, raised, startsFromDisk } from "../first-epoch.ts";
import { defaultGraceMs, Lifecycle } from "../lifecycle-runner.ts";
import { findResumption } from "../log.ts";
import { describeLacks, findRequirements, type Requirements } from "../needs.ts";
import { hasPreVotes, type Paced, pace } from "../pacing.ts";
import { Premises } from "../premises.ts";
import { findHeir, givesUpLead, type Leading } from "../requests.ts";
import { drawnTicks, Runner, restTicks, type Surroundings } from "../runner.ts";
import { Admission } from "./admission.ts";
import type { ConnectionRefusal, Other } from "./connection.ts";
import type { Counters } from "./counters.ts";
import { type CountedErrors, HostError, skipRepeats } from "./error.ts";
import { Files } from "./files.ts";
import type { Frame } from "./frames.ts";
import { Gate, mostWaiting } from "./gate.ts";
import { Herald } from "./herald.ts";
import type { Kept } from "./kept.ts";
import { Network } from "./network.ts";
import type { Checked, CommonOptions } from "./options.ts";
import { arrangeCluster } from "./order.ts";
import { Reporter } from "./reporter.ts";
import { Restraint } from "./restraint.ts";
import { Revival } from "./revival.ts";
import type { Services } from "./services.ts";
import { Skips } from "./skips.ts";
import type { Terms } from "./terms.ts";
import { Ticks } from "./ticks.ts";
import { hostTime, runSoon } from "./time.ts";
import { Transfer } from "./transfer.ts";

/** The core of an elector: it boots the algorithm, and connects it to files, network and clock. */
export class Member {
  readonly id: ProcessId;
  readonly lifecycle: Lifecycle<AbortSignal>;
  /** Whether an error has ended this process, and not a call of `close`. */
  hasFatalError = false;
  readonly #protocol: Protocol;
  readonly #gate: Gate;
  readonly #options: CommonOptions<Vocabulary>;
  readonly #tickMs: number;
  readonly #network: Network;
  readonly #files: Files;
  #runner: Runner<Vocabulary> | null = null;
  #paced: Paced | null = null;
  #leadership: Leadership = { leader: null };
  readonly #clock = new Clock(hostTime);
  readonly #admission: Admission;
  readonly #ticks: Ticks;
  readonly #transfer: Transfer;
  readonly #requirements: Requirements;
  readonly #premises: Premises;
  readonly #restraint: Restraint;
  readonly #revival: Revival;
  readonly #skips: Skips;
  readonly #herald: Herald;
  readonly #errors: CountedErrors;
  readonly #warnOnce: (warning: HostError) => void;
  readonly #reporter: Reporter;

  constructor(
    { options, id, cluster, ids, names, tickMs, queueMost }: Checked,
    { transport, storage, mayLoadAgain, createLog }: Services,
    errors: CountedErrors,
  ) {
    const { algorithm } = options;
    const parameters = options.parameters ?? algorithm.parameters ?? null;
    this.id = id;
    this.#options = options;
    this.#errors = errors;
    this.#warnOnce = skipRepeats<HostError>(errors.warn);
    this.#protocol = algorithm.protocol;
    this.#reporter = new Reporter(names, options.log, errors.report);
    const first = arrangeCluster(algorithm, { self: id, processes: ids, parameters });
    const requirements = findRequirements(algorithm, first);
    this.#admission = new Admission(id, ids, parameters, names, requirements);
    this.#tickMs = tickMs;
    const tick = { tickMs, isDefault: options.tickMs === undefined };
    this.#requirements = requirements;
    this.#ticks = new Ticks(this.#protocol.name, requirements, id, tick, names);
    const owner = { cluster, process: id, protocol: this.#protocol.name };
    this.#files = new Files(storage, createLog(errors.report), owner, names.of(id), {
      stalled: (error) => {
        this.#herald.update();
        errors.report(error);
      },
      // The algorithm first gets what has waited for the storage.
      resumed: () => runSoon(() => this.#herald.update()),
      failed: (error) => this.#end(error),
      warn: errors.warn,
    });
    this.#skips = new Skips(requirements);
    this.#restraint = new Restraint(findStartRule(requirements));
    this.#revival = new Revival(id);
    this.#premises = new Premises(id, requirements, {
      rest: (then) => this.#clock.arm(this.#restMs, then),
      tell: (leadership) => this.#tell(this.#revival.judge(leadership, this.#admission.voting)),
      reboot: () => this.#gate.reboot(),
      remember: (epoch) => {
        this.#files.saveEpoch(epoch);
        this.#network.spreadNews();
      },
    });
    this.#herald = new Herald(
      () => this.lifecycle,
      () => ({
        protocol: this.#protocol.name,
        requirements,
        names,
        cluster: this.#cluster,
        listed: ids,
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
      vacancyMs: Math.max(3_000, 2 * restTicks(this.#protocol, first) * tickMs),
      makeController: () => new AbortController(),
      wait: hostTime.wait,
      release: () => this.#handOver(),
      leave: () => this.#leave(),
      explainVacancy: () => this.#herald.explain(this.#admission.explainWait()),
      checkCanAbstain: () => checkCanAbstain(this.#protocol.name, requirements),
      // A follower first reads the messages that have waited, or it would miss a healthy leader.
      catchUp: () => {
        if (this.lifecycle.announcer.reign !== null) this.catchUp();
      },
      complain: (error) => this.#herald.complain(error),
    });
    this.lifecycle.mayLead = options.mayLead ?? true;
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
        news: () => ({
          reigns: this.lifecycle.announcer.reign !== null,
          abstains: !this.lifecycle.mayLead,
          highestEpoch: Math.max(this.#premises.highestEpoch, this.#skips.own),
        }),
        takesOld: requirements.needs.includes("every message"),
        checksPorts: options.allowTwoLeadersOnDisconnect === true && hasPreVotes(requirements, first),
        terms: () => ({ ...this.#admission.terms(this.#epoch()), tickMs, ...this.#highest }),
      },
      {
        agreed: (other, terms) => this.#agreed(other, terms),
        turnedAway: (by, why) => this.#giveWay(`process ${names.of(by)} refuses process ${names.of(id)}: ${why}`),
        foundUnlisted: () => this.#warnOnce(this.#admission.describeUnlisted()),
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
            this.#confirmLead();
            this.#herald.update();
            this.#gate.startIfSafe();
          });
        },
        foundClosed: (refusals) => this.#paced?.noteRefusals?.(refusals),
        message: (frame) => this.#guarded(() => this.#receive(frame)),
        heard: ({ reigns, highestEpoch }) => {
          if (reigns) this.lifecycle.noteOtherReign();
          if (reigns) this.#gate.stayOutIfUnfit();
          this.#premises.hear(highestEpoch);
          if (this.#skips.hear(highestEpoch, this.#leadership, this.#cluster)) this.#gate.reboot();
        },
        welcomed: () => runSoon(() => this.#gate.startIfSafe()),
        refused: (why) => this.#reporter.refuse(why),
      },
    );
    this.#transfer = new Transfer({
      algorithm,
      tickMs,
      clock: this.#clock,
      network: this.#network,
      findLeading: () => this.#findLeading(),
      isWilling: (other) => this.#isWilling(other),
      hasFailed: () => this.lifecycle.hasFailed,
      isClosed: () => this.#gate.isClosed,
      feed: (request) => this.#guarded(() => this.#runner?.feed({ type: "ask", request })),
      // The others may need its vote, so it does not rest.
      stepBack: () => this.#gate.reboot(),
    });
    const parts = {
      ...{ algorithm, requirements, mayLoadAgain, admission: this.#admission, clock: this.#clock, files: this.#files },
      ...{ lifecycle: this.lifecycle, network: this.#network, premises: this.#premises, ticks: this.#ticks },
      firstEpoch: options.firstEpoch,
    };
    this.#gate = new Gate(first, parts, {
      start: (frames) => this.#guarded(() => this.#start(frames)),
      stop: () => this.#stop(),
      isRunning: () => this.#runner !== null,
      end: (error) => this.#end(error),
      epoch: () => this.#epoch(),
      restMs: () => this.#restMs,
      log: (line) => this.#reporter.log(line),
      warn: errors.warn,
    });
  }

  get leadership(): Leadership {
    return this.#leadership;
  }

  /** Runs all overdue timers. */
  catchUp(): void {
    this.#clock.catchUp();
  }

  get connected(): readonly ProcessId[] {
    return this.#network.connected;
  }

  get counters(): Counters {
    return this.#reporter.count.all(this.#network.dropped);
  }

  /** A request that gives up the lead waits for the end of the work, as a resignation does. */
  ask(request: unknown): void {
    const leading = this.lifecycle.holdsLead ? this.#findLeading() : null;
    const heir = findHeir(request);
    if (leading === null || !givesUpLead(leading, request)) this.#runner?.feed({ type: "ask", request });
    else if (heir === undefined || this.#isWilling(heir)) {
      this.#transfer.wish = request;
      this.lifecycle.resign();
    }
  }

  /** The others learn of a change at once, so that a leader that resigns offers the lead to the right process. */
  setMayLead(mayLead: boolean): void {
    const before = this.lifecycle.mayLead;
    this.lifecycle.mayLead = mayLead;
    if (this.lifecycle.mayLead !== before) this.#network.spreadNews();
  }

  cutOff(processes: readonly ProcessId[]): void {
    this.#network.cutOff(processes);
  }

  async begin(): Promise<void> {
    await this.#gate.open();
    const isFirst = !this.#gate.mustRead && this.#files.kept?.durable === undefined;
    if (isFirst) checkFirstEpoch(this.#options.algorithm, this.#cluster, this.#options, "createElector");
    const lacks = describeLacks(this.#protocol.name, this.#requirements);
    if (lacks !== null) this.#errors.warn(lacks);
    this.#herald.update();
    // Boot later, so that the caller can add its listeners first.
    runSoon(() => this.#gate.boot());
  }

  get #cluster(): Cluster {
    return this.#gate.cluster;
  }

  get #restMs(): number {
    return restTicks(this.#protocol, this.#cluster) * this.#tickMs;
  }

  /** The highest epoch for the terms and the disk, if the algorithm needs it. */
  get #highest(): Pick<Terms, "highestEpoch"> {
    const { highestEpoch } = this.#premises;
    return highestEpoch === 0 ? {} : { highestEpoch };
  }

  #start(frames: readonly Frame[]): void {
    const [incarnation, { kept }] = [this.#gate.incarnation, this.#files];
    const { algorithm, firstEpoch } = this.#options;
    const isIgnored =
      firstEpoch !== undefined &&
      (kept?.durable === undefined ? !startsFromDisk(this.#protocol, this.#cluster) : kept.ignoredEpoch === firstEpoch);
    const first = Math.max(
      this.#admission.firstEpoch(kept, isIgnored ? 0 : firstEpoch),
      this.#premises.highestEpoch,
      this.#skips.least,
    );
    const shifted = raised(algorithm, this.#cluster, kept?.durable, first);
    const isPaxos = this.#requirements.of === "paxos";
    // Paxos stores the decision of one epoch. Two processes must not carry different decisions into the same later one.
    const isDropped = isPaxos && shifted !== kept?.durable;
    const durable = isDropped ? raised(algorithm, this.#cluster, undefined, first) : shifted;
    if (isPaxos)
      this.#revival.start(this.#protocol.leadership(this.#cluster, this.#protocol.init(this.#cluster, durable)));
    const fixed = { incarnation, tickMs: this.#tickMs, ...(isIgnored ? { ignoredEpoch: firstEpoch } : {}) };
    const findState = (): unknown => runner.hosted?.state;
    this.#paced = pace(this.#surroundings(fixed), this.#requirements, this.#cluster, findState, () => Math.random());
    const restricted = restrictCandidacy(this.#paced, () => this.lifecycle.mayLead);
    const runner: Runner<Vocabulary> = new Runner(this.#protocol, this.#cluster, restricted);
    this.#runner = runner;
    this.#files.beginLog(this.#cluster, incarnation, durable, () => findResumption(this.#protocol, runner.hosted));
    // No leader counts on a process that has never taken part.
    if (kept?.durable === undefined) this.#restraint.end();
    this.#restraint.begin(this.#clock, this.#tickMs, (frame) => this.#guarded(() => this.#receive(frame)));
    runner.boot(incarnation, durable);
    if (this.#admission.change !== null || this.#skips.least > 0) this.#skips.note(this.#epoch() ?? 0);
    for (const frame of frames) this.#receive(frame);
  }

  async #leave(): Promise<void> {
    this.#gate.close();
    this.#handOver();
    if (this.#transfer.over !== null) await this.#transfer.over;
    this.#stop();
    // A program that replaces this one reads the storage as soon as this one no longer answers.
    await this.#files.settle();
    await this.#network.close();
    await this.#files.close();
  }

  /** Transfers the lead if this process has it. If that is impossible, the process steps back. */
  #handOver(): void {
    if (this.#leadership.leader !== this.id || this.#transfer.over !== null) return;
    this.#guarded(() => {
      if (this.#transfer.begin() || this.#gate.isClosed) return;
      // A process that will not stand again needs no rest, and the others may need its vote.
      if (!this.lifecycle.mayLead) this.#gate.reboot();
      else if (!this.#premises.standAside()) this.#gate.pause();
    });
  }

  #isWilling(other: ProcessId): boolean {
    const abstains = canAbstain(this.#requirements) && this.#network.isAbstaining(other);
    return this.connected.includes(other) && !abstains;
  }

  #findLeading(): Leading | null {
    const hosted = this.#runner?.hosted;
    if (!hosted || this.#leadership.leader !== this.id) return null;
    return { protocol: this.#protocol, cluster: this.#cluster, state: hosted.state };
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
    const split = terms === null ? null : this.#admission.describeRisk(other.id, terms);
    if (split !== null) this.#warnOnce(split);
    const mismatch = this.#ticks.judge(this.#gate.incarnation, other, terms);
    if (mismatch?.withdraws) this.#gate.pause();
    if (mismatch?.error) this.#errors.report(mismatch.error);
    if (mismatch !== null) return "other tick";
    if (terms === null) {
      // The first release does not say its epoch. To wait for that would leave the cluster without a leader.
      this.#revival.meet(other.id, 0);
      return null;
    }
    const { refusal, error } = this.#admission.judge(this.#gate.incarnation, other, terms);
    // Otherwise processes with this list could elect one of them, in addition to the leader of the list in use.
    if (error !== null && refusal === "other members") this.#gate.pause();
    if (error !== null) this.#reporter.reportOnce(error);
    if (refusal === null) {
      const risk = this.#ticks.describeRisk(other.id, terms);
      if (risk !== null) this.#warnOnce(risk);
      this.#revival.meet(other.id, terms.epoch ?? 0);
      this.#premises.hear(terms.highestEpoch ?? 0);
      this.#premises.meet(terms.epoch ?? 0);
    }
    // The terms of a process that is refused may also allow a change of the list.
    runSoon(() => this.#gate.startIfSafe());
    return refusal;
  }

  /** Another program has the number of this process. */
  #giveWay(what: string): void {
    const remedy = "It takes no part while the other one answers. Give each process an id of its own.";
    this.#gate.mustRead = true;
    this.#gate.pause();
    this.#reporter.reportOnce(new HostError("duplicate", `${what}\n${remedy}`));
  }

  /** @param fixed - what each write of this incarnation stores */
  #surroundings(fixed: Omit<Kept, "durable">): Surroundings<Vocabulary> {
    const { incarnation } = fixed;
    return {
      write: (durable, done) => {
        const isFirst = this.#files.kept?.incarnation !== incarnation;
        const kept = { ...fixed, durable, ...this.#admission.lists, voting: this.#admission.voting, ...this.#highest };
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
    if (leadership.leader !== null) this.#restraint.end();
    this.#transfer.wish = undefined;
    this.#network.inform(leadership);
    this.#reporter.logLeader(leadership);
    if (leadership.leader !== null && leadership.leader !== this.id) this.#transfer.end();
    this.#herald.update();
  }

  /** Reports a lead that was held back, once the others have confirmed it. */
  #confirmLead(): void {
    const { doubted } = this.#revival;
    if (doubted === null || this.#leadership.epoch !== doubted.epoch) return;
    if (this.#revival.judge(doubted, this.#admission.voting).leader !== null) this.#tell(doubted);
  }

  /** The first write of an incarnation also stores its number. Only after that may other processes learn of it. */
  #written(isFirst: boolean, done: () => void): void {
    this.#reporter.count.writes += 1;
    if (isFirst && this.#runner !== null) this.#network.open(this.#gate.incarnation);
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
    this.#gate.keep(frame);
    if (runner === null) return;
    if (!this.#options.isMessage(this.#cluster, content)) this.#reporter.refuse("not a message");
    else if (runner.backlog >= mostWaiting) this.#reporter.refuse("too busy");
    else if (!this.#restraint.hold(frame)) {
      this.#reporter.count.received += 1;
      this.#errors.meter.noteMessage(from, this.id);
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
    this.#gate.stopWaiting();
    this.#premises.stop();
    this.#revival.stop();
    this.#clock.stop();
    this.#files.endLog();
    this.#leadership = { leader: null };
    this.#network.rest();
    this.#network.inform(this.#leadership);
    this.#herald.update(true);
    this.#transfer.end();
  }

  /** The process cannot continue: the content of the disk is unknown, or the protocol has thrown. */
  #end(error: unknown): void {
    this.hasFatalError = true;
    this.#gate.close();
    this.#stop();
    void this.lifecycle.close();
    this.#errors.fail(markFatal(error));
  }
}
