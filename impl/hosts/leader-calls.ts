/** The calls of `withLeader` in one process or observer: each waits for a leader, and gets a signal of its own. */
import type { Leadership } from "../../spec/protocol.ts";
import { abortWith, type Controller, makeAbortError, readReason } from "./abort.ts";
import { HostError } from "./error.ts";
import type { Leader, Reign } from "./participant.ts";

/** The parts of an AbortSignal that are used. */
interface Abortable {
  readonly aborted: boolean;
  readonly reason: unknown;
  addEventListener(type: "abort", listener: () => void): void;
  removeEventListener(type: "abort", listener: () => void): void;
}

/** The leader to which calls go. It has a `reign` if it is this process. */
export interface Destination<Signal> extends Leadership {
  readonly name: string;
  readonly reign: Reign<Signal> | null;
}

/** What the calls need from an elector or an observer. */
export interface CallSource<Signal> {
  makeController(): Controller<Signal>;
  /** Runs overdue timers. */
  catchUp(): void;
  findDestination(): Destination<Signal> | "wait" | "stuck" | "closed";
}

export class LeaderCalls<Signal> {
  readonly #source: CallSource<Signal>;
  readonly #waiting: Set<() => void> = new Set();
  /** A signal gets one listener for all calls, since Node warns of more than ten. */
  readonly #watched: Map<Abortable, { readonly actions: Set<() => void>; readonly listener: () => void }> = new Map();
  /** The reign of another process, once a call has gone to it. */
  #other: (Destination<Signal> & { readonly controller: Controller<Signal> }) | null = null;

  constructor(source: CallSource<Signal>) {
    this.#source = source;
  }

  /**
   * See `withLeader` of a participant.
   *
   * @param runLocally - surrounds a call that this process answers itself
   */
  async run<Result>(
    call: (leader: Leader<Signal>) => Result,
    options: unknown,
    runLocally: (call: () => Result) => Result | Promise<Result> = (local) => local(),
  ): Promise<Awaited<Result>> {
    const given = checkArguments(call, options);
    let destination = this.#find(given);
    while (destination === "wait") {
      await this.#waitForChange(given);
      destination = this.#find(given);
    }
    const { name, epoch, reign } = destination;
    if (reign === null) this.#other ??= { ...destination, controller: this.#source.makeController() };
    const ofReign = (reign ?? this.#other!.controller).signal as Abortable;
    const controller = this.#source.makeController();
    const stops = [ofReign, given].map((signal) => this.#watch(signal, () => abortWith(controller, signal?.reason)));
    const withEpoch = epoch === undefined ? {} : { epoch };
    const leader = { name, ...withEpoch, isSelf: reign !== null, signal: controller.signal };
    try {
      return await (leader.isSelf ? runLocally(() => call(leader)) : call(leader));
    } finally {
      for (const stop of stops) stop();
    }
  }

  /** The leader may have changed. Aborts the calls to an earlier leader, and wakes the calls that wait. */
  update(): void {
    const other = this.#other;
    if (other === null && this.#waiting.size === 0) return;
    const now = this.#source.findDestination();
    if (now !== "wait") for (const wake of this.#waiting) wake();
    if (other === null || (typeof now === "object" && now.leader === other.leader && now.epoch === other.epoch)) return;
    this.#other = null;
    const why = now === "closed" ? "close() was called" : `${other.name} is no longer known to lead`;
    abortWith(other.controller, makeAbortError(why));
  }

  #find(given: Abortable | undefined): Destination<Signal> | "wait" {
    this.#source.catchUp();
    // A listener may call before the change that it hears of has reached this object.
    this.update();
    if (given?.aborted) throw readReason(given);
    const destination = this.#source.findDestination();
    if (destination === "stuck") {
      throw new HostError(
        "work-stuck",
        "withLeader: earlier work still runs, so the function was not called\nLet the work stop when its signal aborts.",
      );
    }
    if (destination !== "closed") return destination;
    throw new HostError(
      "closed",
      "withLeader: this process has left the election, so the function was not called\nStop taking requests before you call close().",
    );
  }

  #waitForChange(given: Abortable | undefined): Promise<void> {
    return new Promise((resolve) => {
      const wake = (): void => {
        this.#waiting.delete(wake);
        stop();
        resolve();
      };
      const stop = this.#watch(given, wake);
      this.#waiting.add(wake);
    });
  }

  /** Calls `action` when the signal aborts. Returns a function that cancels this. */
  #watch(signal: Abortable | undefined, action: () => void): () => void {
    if (signal === undefined) return () => {};
    const { actions, listener } = this.#watched.get(signal) ?? {
      actions: new Set<() => void>(),
      listener: (): void => {
        for (const each of actions) each();
      },
    };
    if (actions.size === 0) {
      this.#watched.set(signal, { actions, listener });
      signal.addEventListener("abort", listener);
    }
    actions.add(action);
    return () => {
      actions.delete(action);
      if (actions.size > 0) return;
      this.#watched.delete(signal);
      signal.removeEventListener("abort", listener);
    };
  }
}

/** Returns the caller's signal. Unknown options are refused, since a call without its limit could wait without end. */
function checkArguments(call: unknown, options: unknown): Abortable | undefined {
  const fail = (what: string): HostError =>
    new HostError("option", `withLeader: ${what}\nWrite withLeader((leader) => { ... }, { signal }).`);
  if (typeof call !== "function") throw fail("the first argument is no function");
  if (typeof (options ?? {}) !== "object" || isSignal(options)) throw fail("the second argument is not { signal }");
  const { signal, ...others } = (options ?? {}) as { readonly signal?: unknown };
  const [unknown] = Object.keys(others);
  if (unknown !== undefined) throw fail(`there is no option ${unknown}`);
  if (signal === undefined || signal === null) return undefined;
  if (!isSignal(signal)) throw fail("signal is no AbortSignal");
  return signal;
}

function isSignal(value: unknown): value is Abortable {
  const { aborted, addEventListener } = Object(value) as Partial<Abortable>;
  return typeof aborted === "boolean" && typeof addEventListener === "function";
}
