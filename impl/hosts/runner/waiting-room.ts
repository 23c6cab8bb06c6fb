/** The time in which a runner waits for others with its list: it greets them again and again, and keeps their messages. */
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { HostError } from "../error.ts";
import { warn } from "../warnings.ts";
import type { Letter } from "./letters.ts";
import type { Settings } from "./options.ts";

/** Older messages are lost, as in `createElector`. A heartbeat from long ago would name a leader that may be gone. */
const mostAgeTicks = 4;

/** A wait of this length gives a warning. A shorter one is usual while a cluster starts. */
const patienceTicks = 40;

/** What the waiting room asks of the process. */
interface Waiting {
  /** Calls `then` after one tick. Returns a function that cancels the call. */
  afterTick(then: () => void): () => void;
  listMissing(): readonly ProcessId[];
  greet(other: ProcessId): void;
  /** Starts the algorithm if the process has waited long enough. */
  reconsider(): void;
}

export class WaitingRoom {
  readonly #settings: Settings;
  readonly #process: Waiting;
  #kept: { readonly letter: Letter; readonly tick: number }[] = [];
  #ticks = 0;
  #isOpen = true;
  #cancel: () => void;

  constructor(settings: Settings, process: Waiting) {
    this.#settings = settings;
    this.#process = process;
    this.#cancel = process.afterTick(() => this.#tick());
  }

  /** The number of messages that it keeps. */
  get size(): number {
    return this.#kept.length;
  }

  /** How long the wait has lasted. */
  get ticks(): number {
    return this.#ticks;
  }

  keep(letter: Letter): void {
    this.#kept.push({ letter, tick: this.#ticks });
  }

  /** Ends the wait, and returns the messages in the order of their arrival. */
  close(): readonly Letter[] {
    this.#isOpen = false;
    this.#cancel();
    return this.#kept.splice(0).map(({ letter }) => letter);
  }

  /** The network may have lost a greeting or its answer. */
  #tick(): void {
    if (!this.#isOpen) return;
    this.#ticks += 1;
    this.#cancel = this.#process.afterTick(() => this.#tick());
    this.#kept = this.#kept.filter(({ tick }) => this.#ticks - tick <= mostAgeTicks);
    const missing = this.#process.listMissing();
    for (const other of missing) this.#process.greet(other);
    if (this.#ticks === patienceTicks) this.#warnOfWait(missing);
    this.#process.reconsider();
  }

  #warnOfWait(missing: readonly ProcessId[]): void {
    const { cluster, onWarning } = this.#settings;
    const what = `process ${cluster.self} takes no part until more processes have its list and settings: ${cluster.processes.join(", ")}`;
    const remedy = `Start process ${missing.join(", ")} with these, and check that send reaches them.`;
    warn(onWarning, new HostError("no-leader", `${what}\n${remedy}`));
  }
}
