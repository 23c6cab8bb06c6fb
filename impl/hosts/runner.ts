/**
 * Runs one incarnation of a process: it holds the state of the interpreter, and lets the runtime
 * carry out the commands. All hosts use it.
 */
import type { Event } from "../../spec/event.ts";
import type { Leadership, Protocol } from "../../spec/protocol.ts";
import type { Cluster, ProcessId, Ticks, Vocabulary } from "../../spec/vocabulary.ts";
import { boot, type Command, feed, type Hosted, type Input, type Refusal, type Turn } from "./interpreter.ts";
import type { StepEntry, WrittenEntry } from "./log.ts";

/** The services of a runtime: a disk, a network and a clock. */
export interface Surroundings<V extends Vocabulary> {
  /**
   * Puts `durable` and the incarnation on the disk, then calls `done`, at once or later. If it
   * cannot, it stops the runner and never calls `done`.
   */
  write(durable: V["Durable"], done: () => void): void;
  /** Sends a message to an incarnation of a process, `null` for any. It may get lost. */
  send(to: ProcessId, incarnation: number | null, message: V["Message"]): void;
  /** Calls `ring` after a duration from `ticks`. Returns a function that cancels this. */
  arm(timer: V["Timer"], ticks: Ticks, ring: () => void): () => void;
  /** The leader as this process knows it has changed, or its epoch. */
  tell(before: Leadership, after: Leadership): void;
  /** Whether a message or a request is to be lost before the algorithm gets it. */
  withholds?(event: Event<V>): boolean;
  /** Counts a message that was refused. */
  refuse(from: ProcessId, why: Refusal): void;
  /** Logs a step or a completed write, before it has any consequences. */
  note(entry: Omit<StepEntry<V>, "at"> | Omit<WrittenEntry<V>, "at">): void;
}

/** One incarnation of a process. */
export class Runner<V extends Vocabulary> {
  readonly #protocol: Protocol<V>;
  readonly #cluster: Cluster<V>;
  readonly #surroundings: Surroundings<V>;
  readonly #inputs: Input<V>[] = [];
  readonly #stops: Map<string, () => void> = new Map();
  #hosted: Hosted<V> | null = null;
  #isBusy = false;
  #isStopped = false;

  constructor(protocol: Protocol<V>, cluster: Cluster<V>, surroundings: Surroundings<V>) {
    this.#protocol = protocol;
    this.#cluster = cluster;
    this.#surroundings = surroundings;
  }

  /** What the interpreter keeps; `null` before the boot. */
  get hosted(): Hosted<V> | null {
    return this.#hosted;
  }

  /** The number of inputs that wait for the end of a write. A host can drop messages if there are too many. */
  get backlog(): number {
    return (this.#hosted?.waiting.length ?? 0) + this.#inputs.length;
  }

  /** Boots: see the interpreter's `boot`. */
  boot(incarnation: number, durable?: V["Durable"]): void {
    this.#carryOut(boot(this.#protocol, this.#cluster, incarnation, durable));
    this.#goOn();
  }

  /** Passes an input to the interpreter. Inputs before the boot or after the stop are lost. */
  feed(input: Input<V>): void {
    if (this.#hosted === null || this.#isStopped || this.#isWithheld(input)) return;
    this.#inputs.push(input);
    this.#goOn();
  }

  /** Stops at once, like a crash: timers, messages and reports to the user end. */
  stop(): void {
    this.#isStopped = true;
    for (const stop of this.#stops.values()) stop();
    this.#stops.clear();
  }

  #isWithheld(input: Input<V>): boolean {
    const { withholds } = this.#surroundings;
    if (withholds === undefined) return false;
    if (input.type === "ask") return withholds({ type: "request", request: input.request });
    return input.type === "arrival" && withholds({ type: "receive", from: input.from, message: input.message });
  }

  /**
   * Handles one input after the other. An input that a command causes waits until all earlier
   * commands are carried out.
   */
  #goOn(): void {
    if (this.#isBusy) return;
    for (let input = this.#inputs.shift(); input !== undefined; input = this.#inputs.shift()) {
      if (this.#isStopped || this.#hosted === null) return;
      this.#carryOut(feed(this.#protocol, this.#cluster, this.#hosted, input));
    }
  }

  #carryOut([hosted, ...commands]: Turn<V>): void {
    this.#hosted = hosted;
    this.#isBusy = true;
    try {
      for (const command of commands) if (!this.#isStopped) this.#carryOutOne(command);
    } finally {
      this.#isBusy = false;
    }
  }

  #carryOutOne(command: Command<V>): void {
    const surroundings = this.#surroundings;
    switch (command.type) {
      case "write":
        surroundings.write(command.durable, () => {
          if (this.#isStopped) return;
          surroundings.note({ type: "written", durable: command.durable });
          this.feed({ type: "written" });
        });
        break;
      case "send":
        surroundings.send(command.to, command.incarnation, command.message);
        break;
      case "arm":
        this.#arm(command.timer, command.arming);
        break;
      case "disarm":
        this.#disarm(command.timer);
        break;
      case "tell":
        surroundings.tell(command.before, command.after);
        break;
      case "refuse":
        surroundings.refuse(command.from, command.why);
        break;
      case "took": {
        const { event, effects, incarnation } = command;
        surroundings.note({ type: "step", event, effects, incarnation });
        break;
      }
    }
  }

  #arm(timer: V["Timer"], arming: number): void {
    this.#disarm(timer);
    const ticks = this.#protocol.timers(this.#cluster)[timer];
    this.#stops.set(
      timer,
      this.#surroundings.arm(timer, ticks, () => this.feed({ type: "ring", timer, arming })),
    );
  }

  #disarm(timer: V["Timer"]): void {
    this.#stops.get(timer)?.();
    this.#stops.delete(timer);
  }
}

/** The longest duration of a timer, in ticks. */
export function mostTicks(ticks: Ticks): number {
  return typeof ticks === "number" ? ticks : ticks[1];
}

/**
 * How long a process stays silent after it has resigned, in ticks: three times the longest timer.
 * This is long enough for the others to notice, and to elect another leader.
 */
export function restTicks<V extends Vocabulary>(protocol: Protocol<V>, cluster: Cluster<V>): number {
  const durations = Object.values(protocol.timers(cluster)) as readonly Ticks[];
  return 3 * Math.max(1, ...durations.map(mostTicks));
}

/** A duration from `ticks`: `chance`, from 0 to 1, selects a value between the shortest and the longest. */
export function drawnTicks(ticks: Ticks, chance: number): number {
  return typeof ticks === "number" ? ticks : ticks[0] + (ticks[1] - ticks[0]) * chance;
}
