/** Connects the runner of all hosts to the storage, the network and the clock of a user. */
import type { Leadership } from "../../../spec/protocol.ts";
import type { ProcessId, Ticks, Vocabulary } from "../../../spec/vocabulary.ts";
import { findTraits } from "../../algorithms/requirements.ts";
import { watchClock } from "../clock-epochs.ts";
import { HostError, markFatal } from "../error.ts";
import { Premises } from "../premises.ts";
import { Revival } from "../revival.ts";
import { drawnTicks, Runner } from "../runner.ts";
import { Skips } from "../skips.ts";
import { findVoting } from "../voting.ts";
import { warn } from "../warnings.ts";
import { Admission } from "./admission.ts";
import { Disk, type Stored } from "./disk.ts";
import { describeMistake } from "./given.ts";
import type { Letter } from "./letters.ts";
import type { Settings } from "./options.ts";
import { Post } from "./post.ts";
import { WaitingRoom } from "./waiting-room.ts";

/** While this many events wait for the storage or for other processes, further messages are lost. */
const mostWaiting = 10_000;

/** How long a restart waits for an answer before it skips epochs. A network may have to connect first. */
const askingTicks = 8;

/** One process, from its start to its stop. */
export class RunningProcess {
  readonly #settings: Settings;
  readonly #disk: Disk;
  readonly #post: Post;
  readonly #admission: Admission;
  readonly #premises: Premises;
  readonly #revival: Revival;
  readonly #skips: Skips;
  /** The algorithm; `null` while the storage loads, and while the process waits for others. */
  #runner: Runner<Vocabulary> | null = null;
  /** `null` unless the process waits for others: see `admission.ts` and `../skips.ts`. */
  #waitingRoom: WaitingRoom | null = null;
  /** The value in the storage; `undefined` if the algorithm has never run. */
  #durable: unknown;
  /** What has happened and is not handled yet. The interpreter has such a queue too, but only once it has booted. */
  readonly #actions: (() => void)[] = [];
  /** Requests come last. If each of many takes a write, the heartbeats behind them would be late. */
  readonly #requests: (() => void)[] = [];
  /** What the actions wait for: the start, or a call of the storage. It never rejects. */
  #pending: Promise<void> | null = null;
  #isBusy = false;
  #isStopped = false;
  #isClosed = false;
  #hasFailed = false;
  #hasGreeted = false;
  #incarnation = 0;
  #told: Leadership = { leader: null };

  constructor(settings: Settings) {
    this.#settings = settings;
    this.#disk = new Disk(settings);
    this.#post = new Post(settings, (letter) => this.#enqueue(() => this.#answerStranger(letter)));
    this.#admission = new Admission(settings);
    const { protocol, epochs, hostEpochs, cluster, requirements, firstEpoch, clock, onWarning } = settings;
    const { self, processes, parameters } = cluster;
    const readClock = watchClock({ wallMs: () => clock.now() }, (warning) => warn(onWarning, warning));
    const algorithm = { protocol, epochs, hostEpochs };
    this.#skips = new Skips({ algorithm, cluster, requirements, firstEpoch, readClock });
    this.#revival = new Revival(self, findVoting(requirements, processes, parameters));
    this.#premises = new Premises(self, requirements, {
      // A runner never resigns.
      rest: () => () => {},
      tell: (leadership) => void this.#tell(this.#revival.judge(leadership)),
      reboot: () => this.#restart(),
      remember: () => this.#enqueue(() => this.#write(this.#durable, () => {})),
    });
    // It starts a moment later, so that the caller's functions can already use what `createRunner` returns.
    this.#after(Promise.resolve(), () => this.#after(this.#disk.load(), (stored) => this.#begin(stored)));
  }

  receive(text: unknown): void {
    if (this.#isStopped || this.#actions.length >= mostWaiting) return;
    const letter = this.#post.read(text);
    if (letter !== null) this.#enqueue(() => this.#take(letter));
  }

  request(request: unknown): void {
    if (this.#isStopped) throw new HostError("closed", "the runner has stopped\nCreate a new one for this request.");
    this.#requests.push(() => this.#runner?.feed({ type: "ask", request }));
    this.#work();
  }

  /** The user stops the process. */
  close(): Promise<void> {
    this.#isClosed = true;
    return this.#stop();
  }

  async #stop(): Promise<void> {
    this.#isStopped = true;
    this.#waitingRoom?.close();
    this.#stopAlgorithm();
    // If `save` itself has called this, its promise is not known yet.
    await Promise.resolve();
    await this.#pending;
  }

  #stopAlgorithm(): void {
    this.#runner?.stop();
    this.#runner = null;
    this.#premises.stop();
    this.#revival.stop();
    if (this.#told.leader !== null) void this.#tell({ ...this.#told, leader: null });
  }

  #begin(stored: Stored | null): void {
    this.#durable = stored?.durable;
    this.#admission.restore(stored);
    this.#reincarnate(stored?.incarnation ?? 0);
    this.#premises.hear(stored?.highestEpoch ?? 0);
    this.#startOrWait();
  }

  #startOrWait(): void {
    if (this.#mayStart(0)) this.#startAlgorithm();
    else this.#wait();
  }

  #mayStart(waitedTicks: number): boolean {
    if (!this.#admission.mayTakePart(waitedTicks)) return false;
    return waitedTicks >= askingTicks || this.#admission.hasChanged || !this.#skips.mustAsk(this.#durable);
  }

  #reincarnate(last: number): void {
    // With the time, the others also accept a process that has lost its storage.
    const nowMs = Math.floor(this.#settings.clock.now());
    if (!Number.isSafeInteger(nowMs))
      throw describeMistake("createRunner", `clock.now() is ${nowMs}\nReturn milliseconds.`);
    this.#incarnation = Math.max(nowMs, last + 1);
    this.#hasGreeted = false;
  }

  #startAlgorithm(): void {
    const early = this.#waitingRoom?.close() ?? [];
    // Others may still wait for an answer that names their incarnation.
    if (this.#waitingRoom !== null) this.#hasGreeted = false;
    this.#waitingRoom = null;
    const hasChanged = this.#durable !== undefined && this.#admission.hasChanged;
    const durable = this.#skips.boot(this.#durable, hasChanged, this.#premises.highestEpoch);
    if (findTraits(this.#settings.requirements).storesDecision) this.#revival.start(this.#findLeadership(durable));
    this.#admission.noteStart();
    const runner = new Runner(this.#settings.protocol, this.#settings.cluster, {
      write: (durable, done) => this.#write(durable, done),
      send: (to, incarnation, message) => this.#send(to, incarnation, message),
      arm: (_timer, ticks, ring) => this.#arm(ticks, ring),
      tell: (_before, after) => this.#premises.tell(after),
      refuse: (from) => this.#greet(from),
      note() {},
    });
    this.#runner = runner;
    const meetings = [...this.#admission.met].map(
      ([other, incarnation]) =>
        () =>
          runner.feed({ type: "meeting", with: other, incarnation }),
    );
    this.#actions.unshift(...meetings, ...early.map((letter) => () => this.#deliver(letter)));
    runner.boot(this.#incarnation, durable);
  }

  /** To the others, this is a crash and a restart. */
  #restart(): void {
    this.#stopAlgorithm();
    this.#actions.unshift(() => {
      this.#reincarnate(this.#incarnation);
      this.#startOrWait();
    });
  }

  /** The greetings name the incarnation, so it has to be stored first. */
  #wait(): void {
    if (!this.#admission.mayTakePart()) this.#admission.noteWait();
    this.#waitingRoom = new WaitingRoom(this.#settings, {
      afterTick: (then) => this.#setTimer(1, then),
      listMissing: () => [...new Set([...this.#admission.missing, ...this.#skips.unmet])],
      greet: (other) => this.#greet(other),
      reconsider: () => this.#enqueue(() => this.#startOrWithdraw()),
    });
    this.#write(this.#durable, () => {});
  }

  #write(durable: unknown, done: () => void): void {
    const { highestEpoch } = this.#premises;
    const stored = {
      incarnation: this.#incarnation,
      ...(durable !== undefined && { durable }),
      ...this.#admission.kept,
      ...(highestEpoch > 0 && { highestEpoch }),
    };
    this.#after(this.#disk.save(stored), () => {
      if (this.#isStopped) return;
      this.#durable = durable;
      this.#after(this.#disk.readBack(), () => {
        if (!this.#hasGreeted) this.#greetAll();
        done();
      });
    });
  }

  #greetAll(): void {
    const { self, processes } = this.#settings.cluster;
    this.#hasGreeted = true;
    for (const other of processes) if (other !== self) this.#greet(other);
  }

  /** Tells another process the incarnation of this one. Until it knows that, this one refuses its messages. */
  #greet(to: ProcessId, asksForAnswer = false): void {
    if (this.#isStopped || !this.#admission.mayGreet) return;
    const known = this.#runner === null ? this.#admission.met.get(to) : this.#runner.hosted?.known[to];
    const toIncarnation = asksForAnswer ? null : (known ?? null);
    this.#post.send({ incarnation: this.#incarnation, to, toIncarnation, ...this.#admission.terms, ...this.#news });
  }

  /** A process that lists this one, but is not listed here, must learn of that. It could elect a leader of its own. */
  #answerStranger({ from: to, incarnation: toIncarnation, toIncarnation: known }: Letter): void {
    if (known !== null || !this.#hasGreeted) return;
    this.#post.send({ incarnation: this.#incarnation, to, toIncarnation, ...this.#admission.terms, ...this.#news });
  }

  /** What each letter says about epochs. */
  get #news(): Pick<Letter, "floor" | "epoch" | "highestEpoch"> {
    const highestEpoch = Math.max(this.#premises.highestEpoch, this.#skips.own);
    const epoch = this.#epoch;
    return { ...this.#skips.terms, ...(epoch !== undefined && { epoch }), ...(highestEpoch > 0 && { highestEpoch }) };
  }

  /** The latest epoch that this process knows, if the others need it. */
  get #epoch(): number | undefined {
    const { requirements } = this.#settings;
    if (findTraits(requirements).storesDecision) return this.#findLeadership(this.#durable).epoch;
    return requirements.needs.includes("first process") ? this.#told.epoch : undefined;
  }

  /** The leader and the epoch in a durable value. */
  #findLeadership(durable: unknown): Leadership {
    const { protocol, cluster } = this.#settings;
    return protocol.leadership(cluster, protocol.init(cluster, durable));
  }

  /** Only a letter to this incarnation counts. Any other could have waited in the network since before a stop of all. */
  #hearNews(letter: Letter): void {
    const { from, toIncarnation, highestEpoch = 0 } = letter;
    if (toIncarnation !== this.#incarnation) return;
    this.#skips.meet(from, letter, this.#runner === null ? this.#durable : undefined);
    this.#premises.hear(highestEpoch);
    this.#revival.meet(from, letter.epoch ?? 0);
    const confirmed = this.#revival.confirm(this.#told);
    if (confirmed !== null) void this.#tell(confirmed);
    if (this.#runner !== null && this.#skips.hear(highestEpoch, this.#told)) this.#restart();
  }

  #send(to: ProcessId, toIncarnation: number | null, message: unknown): void {
    const incarnation = this.#incarnation;
    const runner = this.#runner;
    // Followers do not answer a heartbeat, and the network may have lost the first greeting.
    if (this.#revival.isInDoubt && to !== this.#settings.cluster.self) this.#greet(to, true);
    const terms = { ...this.#admission.findTermsFor(to, toIncarnation), ...this.#news };
    if (to !== this.#settings.cluster.self) this.#post.send({ incarnation, to, toIncarnation, ...terms, message });
    else this.#enqueue(() => runner?.feed({ type: "arrival", from: to, incarnation, to: incarnation, message }));
  }

  #take(letter: Letter): void {
    const { from, incarnation, toIncarnation, message } = letter;
    if (toIncarnation !== null && toIncarnation > this.#incarnation) throw this.#describeSuccessor(from);
    const isAccepted = this.#admission.judge(letter, this.#incarnation);
    // `onWarning` may have stopped the runner.
    if (this.#isStopped) return;
    if (isAccepted) this.#hearNews(letter);
    if (isAccepted && message !== undefined) this.#deliver(letter);
    else {
      this.#runner?.feed({ type: "meeting", with: from, incarnation });
      if (toIncarnation !== this.#incarnation) this.#greet(from);
    }
    this.#actions.unshift(() => this.#startOrWithdraw());
  }

  #deliver(letter: Letter): void {
    const { from, incarnation, toIncarnation, message } = letter;
    if (this.#waitingRoom === null)
      this.#runner?.feed({ type: "arrival", from, incarnation, to: toIncarnation, message });
    else if (this.#waitingRoom.size < mostWaiting) this.#waitingRoom.keep(letter);
  }

  #startOrWithdraw(): void {
    if (this.#waitingRoom !== null) {
      if (this.#mayStart(this.#waitingRoom.ticks)) this.#startAlgorithm();
    } else if (this.#runner !== null && !this.#admission.mayTakePart()) this.#restart();
  }

  /** The other process will refuse every message of this one. */
  #describeSuccessor(other: ProcessId): HostError {
    const { self } = this.#settings.cluster;
    const what = `process ${other} knows a later start of process ${self}, so this runner stops`;
    const remedy = `Run only one program as process ${self}. If it has lost its storage and its clock went back, restart the others.`;
    return new HostError("duplicate", `${what}\n${remedy}`);
  }

  #arm(ticks: Ticks, ring: () => void): () => void {
    const { random } = this.#settings;
    const chance = random();
    if (!(chance >= 0 && chance <= 1))
      throw describeMistake("createRunner", `random() is ${chance}\nReturn a number from 0 to 1.`);
    return this.#setTimer(drawnTicks(ticks, chance), ring);
  }

  #setTimer(ticks: number, ring: () => void): () => void {
    const { clock, tickMs } = this.#settings;
    const cancel = clock.wait(ticks * tickMs, () => this.#enqueue(ring));
    if (typeof cancel === "function") return cancel;
    throw describeMistake("createRunner", "clock.wait returns no function\nReturn a function that cancels the call.");
  }

  /** A leader whose work has failed must not keep the lead. The election does not wait for an async `onLeader`. */
  async #tell(leadership: Leadership): Promise<void> {
    this.#told = leadership;
    if (leadership.leader !== null) this.#admission.noteLeader();
    this.#skips.noteLeader(leadership);
    try {
      await this.#settings.onLeader?.({ ...leadership });
    } catch (error) {
      this.#fail(error);
    }
  }

  /** Goes on with a value at once. If the value is a promise, all other actions wait for it. */
  #after<Value>(value: Value | Promise<Value>, next: (value: Value) => void): void {
    if (!(value instanceof Promise)) {
      next(value);
      return;
    }
    const resume = (awaited: Value): void => {
      this.#pending = null;
      this.#actions.unshift(() => next(awaited));
      this.#work();
    };
    this.#pending = value.then(resume, (error: unknown) => this.#fail(error));
  }

  #enqueue(action: () => void): void {
    this.#actions.push(action);
    this.#work();
  }

  /** Every step begins here, so any error stops the process, and none reaches the caller of `receive`. */
  #work(): void {
    if (this.#isBusy) return;
    this.#isBusy = true;
    try {
      for (let action = this.#takeAction(); action !== undefined; action = this.#takeAction()) action();
    } catch (error) {
      this.#fail(error);
    }
    this.#isBusy = false;
  }

  #takeAction(): (() => void) | undefined {
    if (this.#isStopped || this.#pending !== null) return undefined;
    return this.#actions.shift() ?? (this.#runner === null ? undefined : this.#requests.shift());
  }

  /** `onError` may create the next runner, so it is called once, and only when the storage is free. */
  #fail(error: unknown): void {
    if (this.#hasFailed) return;
    this.#hasFailed = true;
    void this.#stop().then(() => this.#reportLater(error));
  }

  /** Without the timer, runners that fail at once and are restarted by `onError` would block the program. */
  #reportLater(error: unknown): void {
    try {
      this.#settings.clock.wait(0, () => this.#report(error));
    } catch {
      // The clock itself is what fails.
      this.#report(error);
    }
  }

  /** After `stop()`, an error is only a warning. Otherwise `onError` could restart a process that was shut down. */
  #report(cause: unknown): void {
    const { onError = rethrow, onWarning } = this.#settings;
    if (!this.#isClosed) onError(markFatal(cause));
    else warn(onWarning, new HostError("closed", `a runner that was stopped has failed: ${String(cause)}`, { cause }));
  }
}

function rethrow(error: unknown): never {
  throw error;
}
