/** Connects the runner of all hosts to the storage, the network and the clock of a user. */
import type { Leadership } from "../../../spec/protocol.ts";
import type { ProcessId, Ticks, Vocabulary } from "../../../spec/vocabulary.ts";
import { HostError, markFatal } from "../error.ts";
import { drawnTicks, Runner } from "../runner.ts";
import { Disk, type Stored } from "./disk.ts";
import { describeMistake } from "./given.ts";
import type { Letter } from "./letters.ts";
import type { Settings } from "./options.ts";
import { Post } from "./post.ts";

/** While this many events wait for the storage, further messages are lost. */
const mostWaiting = 10_000;

/** One process, from its start to its stop. */
export class RunningProcess {
  readonly #settings: Settings;
  readonly #disk: Disk;
  readonly #post: Post;
  readonly #runner: Runner<Vocabulary>;
  /** What has happened and is not handled yet. The interpreter has such a queue too, but only once it has booted. */
  readonly #actions: (() => void)[] = [];
  /** What the actions wait for: the start, or a call of the storage. It never rejects. */
  #pending: Promise<void> | null = null;
  #isBusy = false;
  #isStopped = false;
  #hasGreeted = false;
  #incarnation = 0;
  #told: Leadership = { leader: null };

  constructor(settings: Settings) {
    this.#settings = settings;
    this.#disk = new Disk(settings);
    this.#post = new Post(settings);
    this.#runner = new Runner(settings.protocol, settings.cluster, {
      write: (durable, done) => this.#write(durable, done),
      send: (to, incarnation, message) => this.#send(to, incarnation, message),
      arm: (timer, ticks, ring) => this.#arm(timer, ticks, ring),
      tell: (_before, after) => this.#tell(after),
      refuse: (from) => this.#greet(from),
      note() {},
    });
    // It starts a moment later, so that the caller's functions can already use what `createRunner` returns.
    this.#after(Promise.resolve(), () => this.#after(this.#disk.load(), (stored) => this.#boot(stored)));
  }

  receive(text: unknown): void {
    if (this.#isStopped || this.#actions.length >= mostWaiting) return;
    const letter = this.#post.read(text);
    if (letter !== null) this.#enqueue(() => this.#take(letter));
  }

  request(request: unknown): void {
    if (this.#isStopped) throw new HostError("closed", "the runner has stopped\nCreate a new one for this request.");
    this.#enqueue(() => this.#runner.feed({ type: "ask", request }));
  }

  async stop(): Promise<void> {
    this.#halt();
    // If `save` itself has called this, its promise is not known yet.
    await Promise.resolve();
    await this.#pending;
  }

  #boot(stored: Stored | null): void {
    // With the time, the others also accept a process that has lost its storage.
    const nowMs = Math.floor(this.#settings.clock.now());
    if (!Number.isSafeInteger(nowMs))
      throw describeMistake("createRunner", `clock.now() is ${nowMs}\nReturn milliseconds.`);
    this.#incarnation = Math.max(nowMs, (stored?.incarnation ?? 0) + 1);
    this.#runner.boot(this.#incarnation, stored?.durable);
  }

  #write(durable: unknown, done: () => void): void {
    this.#after(this.#disk.save({ incarnation: this.#incarnation, durable }), () => {
      if (!this.#hasGreeted) this.#greetAll();
      done();
    });
  }

  #greetAll(): void {
    const { self, processes } = this.#settings.cluster;
    this.#hasGreeted = true;
    for (const other of processes) if (other !== self) this.#greet(other);
  }

  /** Tells another process the incarnation of this one. Until it knows that, this one refuses its messages. */
  #greet(to: ProcessId): void {
    if (this.#isStopped) return;
    this.#post.send({ incarnation: this.#incarnation, to, toIncarnation: this.#runner.hosted?.known[to] ?? null });
  }

  #send(to: ProcessId, toIncarnation: number | null, message: unknown): void {
    const incarnation = this.#incarnation;
    if (to !== this.#settings.cluster.self) this.#post.send({ incarnation, to, toIncarnation, message });
    else this.#enqueue(() => this.#runner.feed({ type: "arrival", from: to, incarnation, to: incarnation, message }));
  }

  #take({ from, incarnation, toIncarnation, message }: Letter): void {
    if (toIncarnation !== null && toIncarnation > this.#incarnation) throw this.#describeSuccessor(from);
    if (message !== undefined) {
      this.#runner.feed({ type: "arrival", from, incarnation, to: toIncarnation, message });
      return;
    }
    this.#runner.feed({ type: "meeting", with: from, incarnation });
    if (toIncarnation !== this.#incarnation) this.#greet(from);
  }

  /** The other process will refuse every message of this one. */
  #describeSuccessor(other: ProcessId): HostError {
    const { self } = this.#settings.cluster;
    const what = `process ${other} knows a later start of process ${self}, so this runner stops`;
    const remedy = `Run only one program as process ${self}. If it has lost its storage and its clock went back, restart the others.`;
    return new HostError("duplicate", `${what}\n${remedy}`);
  }

  #arm(timer: string, ticks: Ticks | undefined, ring: () => void): () => void {
    const { protocol, clock, random, tickMs } = this.#settings;
    if (ticks === undefined) {
      throw new HostError("algorithm", `${protocol.name} sets the unknown timer ${timer}\nAdd it to timers().`);
    }
    const chance = random();
    if (!(chance >= 0 && chance <= 1))
      throw describeMistake("createRunner", `random() is ${chance}\nReturn a number from 0 to 1.`);
    const cancel = clock.wait(drawnTicks(ticks, chance) * tickMs, () => this.#enqueue(ring));
    if (typeof cancel === "function") return cancel;
    throw describeMistake("createRunner", "clock.wait returns no function\nReturn a function that cancels the call.");
  }

  #tell(leadership: Leadership): void {
    this.#told = leadership;
    this.#settings.onLeader?.({ ...leadership });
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
      while (!this.#isStopped && this.#pending === null && this.#actions.length > 0) this.#actions.shift()?.();
    } catch (error) {
      this.#fail(error);
    }
    this.#isBusy = false;
  }

  #fail(error: unknown): void {
    this.#halt();
    this.#report(error);
  }

  #halt(): void {
    this.#isStopped = true;
    this.#actions.length = 0;
    this.#runner.stop();
    try {
      if (this.#told.leader !== null) this.#tell({ ...this.#told, leader: null });
    } catch (error) {
      this.#report(error);
    }
  }

  /** An error that nobody handles is thrown from a timer. Some engines would not show a rejected promise. */
  #report(error: unknown): void {
    const { onError = rethrow, clock } = this.#settings;
    try {
      onError(markFatal(error));
    } catch (thrown) {
      clock.wait(0, () => rethrow(thrown));
    }
  }
}

function rethrow(error: unknown): never {
  throw error;
}
