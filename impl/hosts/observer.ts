/** A process that follows an election, but does not take part in it. */
import type { Leadership } from "../../spec/protocol.ts";
import type { Announcer } from "./announcer.ts";
import { Closable } from "./closable.ts";
import { LeaderCalls } from "./leader-calls.ts";
import type { CallOptions, ElectionEvents, Leader, Participant, Work } from "./participant.ts";

/** The leader, as an observer sees it. */
export interface Sight extends Leadership {
  readonly name: string | null;
}

/**
 * Follows an election without taking part: it knows who leads, and never leads itself. Code that is
 * written for a `Participant` runs with it as well.
 */
export class Observer<Signal> extends Closable implements Participant<Signal> {
  /** An observer never leads. */
  readonly reign: null = null;
  readonly #announcer: Announcer<Signal>;
  readonly #leave: () => void;
  readonly #catchUp: () => void;
  readonly #calls: LeaderCalls<Signal>;
  /** The callers that wait for a leader. */
  readonly #waiting: Set<(leadership: Leadership | null) => void> = new Set();
  #sight: Sight = { leader: null, name: null };
  #isClosed = false;
  #hasClosed: () => void = () => {};
  readonly #closed: Promise<void> = new Promise((resolve) => {
    this.#hasClosed = resolve;
  });

  /**
   * @param leave - stops the source of this observer's information
   * @param catchUp - withdraws information that has become too old, as after a pause
   * @internal
   */
  constructor(announcer: Announcer<Signal>, leave: () => void, catchUp: () => void = () => {}) {
    super();
    this.#announcer = announcer;
    this.#leave = leave;
    this.#catchUp = catchUp;
    this.#calls = new LeaderCalls({
      makeController: announcer.makeController,
      catchUp,
      findDestination: () => {
        if (this.#isClosed) return "closed";
        const { name } = this.#sight;
        return name === null ? "wait" : { ...this.#sight, name, reign: null };
      },
    });
  }

  /** The leader and its epoch. The leader is `null` if there is none, or if no process could be asked. */
  get leadership(): Leadership {
    this.#catchUp();
    const { leader, epoch } = this.#sight;
    return epoch === undefined ? { leader } : { leader, epoch };
  }

  /** The name of the process that leads; `null` if none is known. */
  get leaderName(): string | null {
    this.#catchUp();
    return this.#sight.name;
  }

  /**
   * Calls `listener` when the leader or its epoch changes, and at once if there is a leader, until
   * you call the returned function. The event is `follower`.
   */
  on<Name extends keyof ElectionEvents<Signal>>(
    name: Name,
    listener: (event: ElectionEvents<Signal>[Name]) => void,
  ): () => void {
    this.#catchUp();
    return this.#announcer.on(name, listener);
  }

  /** Waits until a process leads. Returns at once if one does, and `null` if this observer is closed before. */
  whenLed(): Promise<Leadership | null> {
    if (this.#isClosed) return Promise.resolve(null);
    if (this.leadership.leader !== null) return Promise.resolve(this.leadership);
    return new Promise((resolve) => void this.#waiting.add(resolve));
  }

  /** Waits until a leader is known, and calls `call` once with it: see `Participant`. `isSelf` is always `false`. */
  withLeader<Result>(
    call: (leader: Leader<Signal>) => Result,
    options?: CallOptions<Signal>,
  ): Promise<Awaited<Result>> {
    return this.#calls.run(call, options);
  }

  /** Always `false`, also after you have assigned `true`: an observer never competes for the lead. */
  get mayLead(): boolean {
    return false;
  }

  set mayLead(_mayLead: boolean) {}

  /** Never runs `work`. The promise is fulfilled when this observer is closed. */
  lead(_work: Work<Signal>): Promise<void> {
    return this.#closed;
  }

  /** Returns `null` at once, since an observer never leads. See `whenLed`. */
  whenLeader(): Promise<null> {
    return Promise.resolve(null);
  }

  /** Does nothing: an observer has no lead to give up. */
  resign(): void {}

  /** Ends the observation. */
  async close(): Promise<void> {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#sight = { leader: null, name: null };
    this.#leave();
    this.#announcer.forgetLeader();
    this.#hasClosed();
    this.#settle(null);
    this.#calls.update();
  }

  /** Somebody leads, or nobody. @internal */
  tell(sight: Sight): void {
    const before = this.#sight;
    if (this.#isClosed || (before.leader === sight.leader && before.epoch === sight.epoch)) return;
    this.#sight = sight;
    this.#announcer.tell(this.leadership);
    if (sight.leader !== null) this.#settle(this.leadership);
    this.#calls.update();
  }

  #settle(leadership: Leadership | null): void {
    for (const resolve of this.#waiting) resolve(leadership);
    this.#waiting.clear();
  }
}

/**
 * The most reliable of several reports about the leader: one with the latest epoch. If possible, it
 * is one that names the leader of this epoch.
 */
export function latest<Told extends Leadership>(all: readonly Told[]): Told | undefined {
  const rank = ({ leader, epoch = 0 }: Told): readonly [number, number] => [epoch, leader === null ? 0 : 1];
  return [...all].sort((a, b) => rank(b)[0] - rank(a)[0] || rank(b)[1] - rank(a)[1])[0];
}
