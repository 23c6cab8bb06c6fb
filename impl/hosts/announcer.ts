/** Turns changes of leadership into the events of a `Participant`. All hosts use it. */
import type { Leadership } from "../../spec/protocol.ts";
import type { ProcessId } from "../../spec/vocabulary.ts";
import { abortWith, type Controller, makeAbortError } from "./abort.ts";
import { isPromise } from "./duty.ts";
import { HostError } from "./error.ts";
import { describeUnknown } from "./known-options.ts";
import type { ElectionEvents, LossReason, Reign } from "./participant.ts";

type Listener<T> = (event: T) => void;

/** Turns changes of leadership into events. `Own` may have an epoch only if the algorithm gives one to each leader. */
export class Announcer<Signal, Own extends Reign<Signal> = Reign<Signal>> {
  readonly #self: ProcessId;
  readonly makeController: () => Controller<Signal>;
  readonly #fail: (error: unknown) => void;
  readonly #listeners: {
    readonly [Name in keyof ElectionEvents<Signal, Own>]: Set<Listener<ElectionEvents<Signal, Own>[Name]>>;
  } = {
    leader: new Set(),
    follower: new Set(),
    lost: new Set(),
  };
  /** The callers that wait until this process leads. */
  readonly #waiting: Set<(reign: Own | null) => void> = new Set();
  #reign: Own | null = null;
  #controller: Controller<Signal> | null = null;
  /** The last event about another leader; `null` if none is known, or if this process leads. */
  #following: ElectionEvents<Signal, Own>["follower"] | null = null;
  #isClosed = false;

  /**
   * @param makeController - `() => new AbortController()`
   * @param fail - gets errors that listeners throw, so that they do not disturb the election
   */
  constructor(self: ProcessId, makeController: () => Controller<Signal>, fail: (error: unknown) => void) {
    this.#self = self;
    this.makeController = makeController;
    this.#fail = fail;
  }

  /** The reign of this process; `null` if it does not lead. */
  get reign(): Own | null {
    return this.#reign;
  }

  /** See `on` of a participant. A new listener is called at once if its event already applies. */
  on<Name extends keyof ElectionEvents<Signal, Own>>(
    name: Name,
    listener: Listener<ElectionEvents<Signal, Own>[Name]>,
  ): () => void {
    this.#checkListener(name, listener);
    this.#listeners[name].add(listener);
    const standing = { leader: this.#reign, follower: this.#following, lost: null }[name];
    if (standing !== null) this.#guarded(() => listener(standing as unknown as ElectionEvents<Signal, Own>[Name]));
    return () => void this.#listeners[name].delete(listener);
  }

  /** See `whenLeader` of a participant. */
  whenLeader(): Promise<Own | null> {
    if (this.#isClosed) return Promise.resolve(null);
    if (this.#reign !== null) return Promise.resolve(this.#reign);
    return new Promise((resolve) => void this.#waiting.add(resolve));
  }

  /** The leader as this process knows it has changed, or its epoch. */
  tell({ leader, epoch }: Leadership): void {
    const withEpoch = epoch === undefined ? {} : { epoch };
    if (this.#reign !== null && (leader !== this.#self || epoch !== this.#reign.epoch)) this.end("replaced");
    this.#following = null;
    if (leader === this.#self) {
      if (this.#reign !== null) return;
      this.#controller = this.makeController();
      const reign = { ...withEpoch, signal: this.#controller.signal } as Own;
      this.#reign = reign;
      this.#emit("leader", reign);
      // A listener may have resigned.
      if (this.#reign === reign) this.#settle(reign);
    } else if (leader !== null) {
      this.#following = { leader, ...withEpoch };
      this.#emit("follower", this.#following);
    }
  }

  /** Ends the reign of this process if it leads. */
  end(reason: LossReason): void {
    this.#following = null;
    const [reign, controller] = [this.#reign, this.#controller];
    if (reign === null) return;
    this.#reign = null;
    // Listeners of the signal may throw, too.
    this.#guarded(() => abortWith(controller!, makeAbortError(`this process no longer leads: ${reason}`)));
    this.#emit("lost", reign.epoch === undefined ? { reason } : { epoch: reign.epoch, reason });
  }

  /** The last event about another leader no longer applies. */
  forgetLeader(): void {
    this.#following = null;
  }

  /** This process will not lead again: `whenLeader` returns `null` from now on. */
  stopWaiting(): void {
    this.#isClosed = true;
    this.#settle(null);
  }

  /** This process takes part again after `stopWaiting`. */
  reopen(): void {
    this.#isClosed = false;
  }

  #checkListener(name: string, listener: unknown): void {
    const fail = (what: string): HostError => new HostError("option", `on: ${what}`);
    const names = Object.keys(this.#listeners);
    if (!names.includes(name)) {
      const hint = name === "error" ? " Errors go to the option onError." : "";
      throw fail(`${describeUnknown("event", String(name), names)}${hint}`);
    }
    if (typeof listener !== "function") throw fail("the listener is no function\nGive it as the second argument.");
  }

  #settle(reign: Own | null): void {
    for (const resolve of this.#waiting) resolve(reign);
    this.#waiting.clear();
  }

  #emit<Name extends keyof ElectionEvents<Signal, Own>>(name: Name, event: ElectionEvents<Signal, Own>[Name]): void {
    for (const listener of [...this.#listeners[name]]) this.#guarded(() => listener(event));
  }

  #guarded(action: () => unknown): void {
    try {
      const result = action();
      if (isPromise(result)) result.then(undefined, this.#fail);
    } catch (error) {
      this.#fail(error);
    }
  }
}
