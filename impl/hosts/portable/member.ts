/**
 * A *member* is one process of an election between processes. It runs the algorithm, and connects it to the files, the
 * network and the clock. `Elector` is its public face. It leaves the decisions to its parts:
 *
 * - The *gate* decides when the algorithm boots. Each boot is an *incarnation*, with a higher number than the last.
 * - The *membership* decides who takes part. It reads the *terms*: the settings that two processes compare first.
 * - The *premises* keep what the algorithm assumes, and the *restraint* holds back votes after a restart.
 * - The *herald* passes the leader to the lifecycle, which runs the user's work.
 *
 * A member is in one of these states:
 *
 * - Waiting: it has no runner. It reads its files, rests after a resignation, or waits for other processes.
 * - Running: a runner feeds the algorithm. `#stop` leads back to waiting, as a crash and a restart would.
 * - Ended: the user has closed it, or `#end` has after a fatal error. It never boots again.
 *
 * Invariant: each report of the network, and each timer and finished write of the algorithm, enters through
 * `#guarded`. If anything throws there, the state is unknown. So the member ends before it sends another message, and
 * `onError` gets the first such error. No error goes back into the transport.
 *
 * Example: process b boots as incarnation 7, writes that number, and only then opens the network. Process a connects.
 * The network reports `agreed` for its terms, then `meeting`, `met` and `changed`. A heartbeat arrives as `message`, and
 * passes the test of messages. The algorithm names a as the leader, and `#tell` passes that to the herald. If the
 * algorithm throws instead, b closes its connections, and `onError` gets the error with `isFatal`.
 */
import type { Leadership, Protocol } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId, Vocabulary } from "../../../spec/vocabulary.ts";
import { findTraits } from "../../algorithms/requirements.ts";
import { canAbstain, checkCanAbstain } from "../candidacy.ts";
import { Clock } from "../clock.ts";
import { markFatal } from "../error.ts";
import { chooseGrace } from "../grace.ts";
import { Lifecycle } from "../lifecycle-runner.ts";
import { findResumption } from "../log.ts";
import { describeLacks, findRequirements, type Requirements } from "../needs.ts";
import { hasPreVotes, type Paced } from "../pacing.ts";
import { Premises } from "../premises.ts";
import { RefusedMessages } from "../refused-messages.ts";
import { findHeir, givesUpLead, type Leading } from "../requests.ts";
import { drawnTicks, Runner, restTicks, type Surroundings } from "../runner.ts";
import { AgreedVoters } from "./agreed-voters/agreed-voters.ts";
import type { ConnectionRefusal, Other } from "./connection.ts";
import type { Counters } from "./counters.ts";
import { type CountedErrors, describeOtherVersion, HostError, skipRepeats } from "./error.ts";
import { Files } from "./files.ts";
import { FixedList } from "./fixed-list/fixed-list.ts";
import type { Frame } from "./frames.ts";
import { Gate } from "./gate.ts";
import { Herald } from "./herald.ts";
import { mostWaiting } from "./limits.ts";
import type { Membership, Parts, Start } from "./membership.ts";
import { Network, type NetworkReports } from "./network.ts";
import type { Checked } from "./options.ts";
import { arrangeCluster } from "./order.ts";
import { Reporter } from "./reporter.ts";
import { Restraint } from "./restraint.ts";
import type { Services } from "./services.ts";
import type { MembershipTerms, Terms } from "./terms.ts";
import { Ticks } from "./ticks.ts";
import { hostTime, runSoon } from "./time.ts";
import { Transfer } from "./transfer.ts";

/** Stands in for terms that could not be computed. The member has ended then, so they are never sent. */
const noTerms: MembershipTerms = { members: [], parameters: null, epoch: null };

export class Member {
  readonly id: ProcessId;
  readonly lifecycle: Lifecycle<AbortSignal>;
  /** Whether an error has ended this process, and not a call of `close`. */
  hasFatalError = false;
  readonly #protocol: Protocol;
  readonly #gate: Gate;
  readonly #tickMs: number;
  readonly #network: Network;
  readonly #files: Files;
  #runner: Runner<Vocabulary> | null = null;
  #started: Start | null = null;
  #paced: Paced | null = null;
  #leadership: Leadership = { leader: null };
  readonly #clock = new Clock(hostTime);
  readonly #membership: Membership;
  readonly #ticks: Ticks;
  readonly #transfer: Transfer;
  readonly #requirements: Requirements;
  readonly #premises: Premises;
  readonly #restraint: Restraint;
  readonly #herald: Herald;
  readonly #errors: CountedErrors;
  readonly #warnOnce: (warning: HostError) => void;
  readonly #reporter: Reporter;
  readonly #refusedMessages: RefusedMessages;

  constructor(checked: Checked, services: Services, errors: CountedErrors) {
    const { options, id, cluster, ids, names, tickMs, queueMost, agreesOnVoters } = checked;
    const { transport, storage, mayLoadAgain, createLog } = services;
    const { algorithm, parameters } = options;
    this.id = id;
    this.#errors = errors;
    this.#warnOnce = skipRepeats<HostError>(errors.warn);
    this.#protocol = algorithm.protocol;
    this.#reporter = new Reporter(names, options.log, errors.report);
    const nameOf = (process: ProcessId): string => names.of(process);
    this.#refusedMessages = new RefusedMessages({ self: id, listed: ids, nameOf, warn: errors.warn });
    const first = arrangeCluster(algorithm, { self: id, processes: ids, parameters });
    const requirements = findRequirements(algorithm, first);
    this.#tickMs = tickMs;
    this.#requirements = requirements;
    this.#ticks = new Ticks(this.#protocol.name, requirements, first, tickMs, names);
    const owner = { cluster, process: id, protocol: this.#protocol.name };
    this.#files = new Files(storage, createLog(errors.report), owner, names.of(id), {
      stalled: (error) => {
        this.#herald.update();
        errors.report(error);
      },
      // The algorithm first gets what has waited for the storage.
      resumed: () => this.#guardSoon(() => this.#herald.update()),
      failed: (error) => this.#end(error),
      warn: errors.warn,
    });
    this.#restraint = new Restraint(findTraits(requirements).startRule ?? null, this.#protocol.timers(first));
    this.#premises = new Premises(id, requirements, {
      rest: (then) => this.#clock.arm(this.#restMs, then),
      tell: (leadership) => this.#tell(this.#membership.review(leadership)),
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
        awaitsAll: this.#membership.awaitsAll === true,
        files: this.#files,
        refusal: this.#reporter.lastRefusal,
      }),
      errors,
    );
    this.lifecycle = new Lifecycle({
      ...errors,
      self: id,
      grace: chooseGrace(options.graceMs),
      // Connections take their time, however short a tick is.
      vacancyMs: Math.max(3_000, 2 * restTicks(this.#protocol, first) * tickMs),
      makeController: () => new AbortController(),
      wait: hostTime.wait,
      release: () => this.#handOver(),
      leave: () => this.#leave(),
      explainVacancy: () => this.#herald.explain(this.#membership.explainWait?.() ?? null),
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
        admitsUnlisted: agreesOnVoters,
        news: () => ({ reigns: this.lifecycle.announcer.reign !== null, ...this.#membership.news }),
        takesOld: requirements.needs.includes("every message"),
        checksPorts: options.allowTwoLeadersOnDisconnect === true && hasPreVotes(requirements, first),
        terms: (to) => ({ ...(this.#guarded(() => this.#membership.describeTerms(to)) ?? noTerms), tickMs }),
      },
      this.#guardReports({
        agreed: (other, terms, hasDialled) => this.#agreed(other, terms, hasDialled),
        misunderstood: (other) => {
          this.#membership.noteOtherVersion?.(other);
          this.#reporter.reportOnce(describeOtherVersion(names.of(id), names.of(other)));
        },
        turnedAway: (by, why) => this.#giveWay(`process ${names.of(by)} refuses process ${names.of(id)}: ${why}`),
        foundUnlisted: (by) => this.#membership.noteUnlisted?.(by),
        foundTwin: () => this.#giveWay(`another program answers at the address of process ${names.of(id)}`),
        failed: (error) => this.#reporter.reportOnce(error),
        meeting: (other, incarnation) => {
          this.#reporter.log(`process ${names.of(other)} is connected`);
          this.#runner?.feed({ type: "meeting", with: other, incarnation });
        },
        met: (other, terms) => this.#membership.meet?.(other, terms),
        changed: (other, isConnected) => {
          if (!isConnected) this.#reporter.log(`process ${names.of(other)} is not connected any more`);
          if (!isConnected) this.#membership.lose?.(other);
          // The user's listeners must not run in the middle of a change of the network.
          this.#guardSoon(() => {
            this.#membership.noteConnections?.();
            this.#herald.update();
          });
        },
        foundClosed: (refusals) => this.#paced?.noteRefusals?.(refusals),
        message: (frame) => this.#receive(frame),
        heard: (news) => {
          if (news.reigns) this.lifecycle.noteOtherReign();
          this.#membership.hear?.(news);
        },
        welcomed: () => this.#guardSoon(() => this.#membership.noteConnections?.()),
        refused: (why) => this.#reporter.refuse(why),
      }),
    );
    this.#transfer = new Transfer({
      algorithm,
      tickMs,
      clock: this.#clock,
      network: this.#network,
      findCluster: () => this.#cluster,
      findLeading: () => this.#findLeading(),
      isWilling: (other) => this.#isWilling(other),
      hasFailed: () => this.lifecycle.hasFailed,
      isClosed: () => this.#gate.isClosed,
      feed: (request) => this.#feed(request),
      // The others may need its vote, so it does not rest.
      stepBack: () => this.#gate.reboot(),
    });
    this.#gate = new Gate(
      { mayLoadAgain, files: this.#files, network: this.#network, ticks: this.#ticks },
      {
        boot: (isOutdated) => this.#membership.boot(isOutdated),
        stop: () => this.#stop(),
        end: (error) => this.#end(error),
        restMs: () => this.#restMs,
      },
    );
    const parts = this.#describeParts();
    this.#membership = agreesOnVoters
      ? new AgreedVoters(checked, first, services, parts)
      : new FixedList(checked, first, parts);
  }

  get leadership(): Leadership {
    return this.#leadership;
  }

  get isReady(): boolean {
    return this.lifecycle.isReady && this.#membership.isSettling !== true;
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
    if (!this.#membership.allows(request)) return;
    const leading = this.lifecycle.holdsLead ? this.#findLeading() : null;
    const heir = findHeir(request);
    if (leading === null || !givesUpLead(leading, request)) {
      this.#membership.prepare?.({ type: "request", request });
      this.#runner?.feed({ type: "ask", request });
    } else if (heir === undefined || this.#isWilling(heir)) {
      this.#transfer.wish = request;
      this.lifecycle.resign();
    }
  }

  /** The others learn of a change at once, so that a leader that resigns offers the lead to the right process. */
  setMayLead(mayLead: boolean): void {
    const before = this.lifecycle.mayLead;
    this.lifecycle.mayLead = mayLead;
    if (this.lifecycle.mayLead === before) return;
    this.#membership.noteMayLead?.();
    this.#network.spreadNews();
  }

  cutOff(processes: readonly ProcessId[]): void {
    this.#network.cutOff(processes);
  }

  async begin(): Promise<void> {
    await this.#gate.open();
    const lacks = describeLacks(this.#protocol, this.#cluster, this.#requirements);
    if (lacks !== null) this.#errors.warn(lacks);
    this.#herald.update();
    // Boot later, so that the caller can add its listeners first.
    runSoon(() => this.#gate.boot());
  }

  get #cluster(): Cluster {
    return this.#membership.cluster;
  }

  get #restMs(): number {
    return restTicks(this.#protocol, this.#cluster) * this.#tickMs;
  }

  #describeParts(): Parts {
    return {
      requirements: this.#requirements,
      clock: this.#clock,
      files: this.#files,
      gate: this.#gate,
      lifecycle: this.lifecycle,
      network: this.#network,
      premises: this.#premises,
      reporter: this.#reporter,
      start: (describe) => this.#guarded(() => this.#start(describe())),
      stop: () => this.#stop(),
      findHosted: () => this.#runner?.hosted ?? null,
      findLeadership: () => this.#leadership,
      tell: (leadership) => this.#tell(leadership),
      receive: (frame) => this.#guarded(() => this.#receive(frame)),
      ask: (request) => this.#feed(request),
      handOver: (heir) => {
        if (this.lifecycle.announcer.reign !== null) this.ask({ type: "transfer", to: heir });
      },
      runSoon: (action) => this.#guardSoon(action),
      warn: this.#errors.warn,
      warnOnce: this.#warnOnce,
    };
  }

  #start(start: Start): void {
    const { protocol, cluster, durable } = start;
    const { incarnation } = this.#gate;
    const { kept } = this.#files;
    this.#started = start;
    this.#paced = start.surround(this.#surroundings(incarnation, start));
    const runner = new Runner(protocol, cluster, this.#paced);
    this.#runner = runner;
    this.#files.beginLog(this.#cluster, incarnation, start, () => findResumption(protocol, runner.hosted));
    // No leader counts on a process that has never taken part.
    if (kept?.durable === undefined) this.#restraint.end();
    this.#restraint.begin(this.#clock, this.#tickMs, (frame) => this.#guarded(() => this.#receive(frame)));
    runner.boot(incarnation, durable);
  }

  #feed(request: unknown): void {
    this.#guarded(() => this.#runner?.feed({ type: "ask", request }));
  }

  async #leave(): Promise<void> {
    this.#gate.close();
    this.#handOver();
    if (this.#transfer.over !== null) await this.#transfer.over;
    const removal = this.#membership.leave?.();
    if (removal) await removal;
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
    const { protocol, cluster } = this.#started!;
    return { protocol, cluster, state: hosted.state };
  }

  /** Another process has sent its terms. */
  #agreed(other: Other, terms: Terms, hasDialled: boolean): ConnectionRefusal | null {
    const mismatch = this.#ticks.judge(this.#gate.incarnation, other, terms);
    if (mismatch === null) return this.#membership.judge(other, terms, hasDialled);
    if (mismatch.withdraws) this.#gate.pause();
    this.#reporter.reportOnce(mismatch.error);
    return "other tick";
  }

  /** Another program has the number of this process. */
  #giveWay(what: string): void {
    const remedy = "It takes no part while the other one answers. Give each process an id of its own.";
    this.#gate.mustRead = true;
    this.#gate.pause();
    this.#reporter.reportOnce(new HostError("duplicate", `${what}\n${remedy}`));
  }

  #surroundings(incarnation: number, { describeFile }: Start): Surroundings<Vocabulary> {
    return {
      write: (durable, done) => {
        const isFirst = this.#files.kept?.incarnation !== incarnation;
        const kept = { incarnation, tickMs: this.#tickMs, ...describeFile(durable) };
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
    this.#network.audience.inform(leadership);
    this.#reporter.logLeader(leadership);
    if (leadership.leader !== null && leadership.leader !== this.id) this.#transfer.end();
    this.#herald.update();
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
      this.#guardSoon(() => runner?.feed(arrival));
    } else if (!this.#network.send(to, toIncarnation, message)) {
      this.#end(new RangeError(`a message to process ${to} is too long for a frame`));
    }
  }

  #receive(frame: Frame): void {
    const { from, incarnation, toIncarnation: to } = frame;
    const runner = this.#runner;
    this.#membership.keep?.(frame);
    if (runner === null) return;
    const read = this.#membership.read(frame);
    if (read === null) this.#refuseMessage(frame);
    else if (runner.backlog >= mostWaiting) this.#reporter.refuse("too busy");
    else if (!this.#restraint.hold(frame)) {
      this.#reporter.count.received += 1;
      this.#errors.meter.noteMessage(from, this.id);
      this.#membership.prepare?.({ type: "receive", from, message: read.message });
      runner.feed({ type: "arrival", from, incarnation, to, message: read.message });
    }
  }

  #refuseMessage({ from, content }: Frame): void {
    this.#reporter.refuse("not a message");
    this.#refusedMessages.note(from, content, this.#membership.objection);
  }

  /** If the action throws, the process ends as in a crash, and the result is `null`. */
  #guarded<Result>(action: () => Result): Result | null {
    try {
      return action();
    } catch (error) {
      // The end closes the connections, whose reports may throw again.
      if (!this.hasFatalError) this.#end(error);
      return null;
    }
  }

  #guardSoon(action: () => void): void {
    runSoon(() => this.#guarded(action));
  }

  /** Guards every report. If `agreed` throws, its `null` admits nobody, since the connection is closed by then. */
  #guardReports(reports: NetworkReports): NetworkReports {
    const guarded = Object.entries(reports).map(([name, report]) => [
      name,
      (...given: unknown[]) => this.#guarded(() => report(...given)),
    ]);
    return Object.fromEntries(guarded);
  }

  /** Stops the current incarnation. */
  #stop(): void {
    this.#runner?.stop();
    this.#runner = null;
    this.#membership.stop();
    this.#premises.stop();
    this.#clock.stop();
    this.#files.endLog();
    this.#leadership = { leader: null };
    this.#network.rest();
    this.#network.audience.inform(this.#leadership);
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
