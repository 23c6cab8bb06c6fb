/**
 * The copies of a client that has connections to several servers. One is the present copy.
 *
 * One failed request says nothing about the other servers. So the present copy is never ended under its requests: a new
 * one is opened beside it.
 */
import { hostTime } from "../../portable/time.ts";
import { OwnConnection } from "../own-connection.ts";

/** How an adapter opens, tries and ends the copies of the user's client. */
export interface Copier<Client> {
  /**
   * Opens a copy. It must leave nothing open if it fails, or if `signal` aborts before it has returned.
   *
   * @param known - the user's client, and the present copy if there is one. The new copy begins with their servers
   * @param report - takes each error after which the login goes on
   */
  open(known: readonly Client[], signal: AbortSignal, report: (error: unknown) => void): Promise<Client>;
  /** Sends a request that changes nothing, to the server that a part of the store needs. */
  probe(client: Client, part: string): Promise<unknown>;
  end(copy: Client): unknown;
  /** Gives the cause of an error in its first line, without secrets. */
  describe(error: unknown): Error;
}

/**
 * The shortest time between two copies, in milliseconds. A copy has as long for its first answer, and requests may go
 * on as long in one that was replaced.
 */
export const pauseMs = 2_000;
/** After this many milliseconds, a copy counts as one that cannot connect. Its login goes on. */
export const patienceMs = 5_000;

/** A copy after its login. */
export interface Copy<Client> {
  readonly client: Client;
  readonly own: OwnConnection<Client>;
  /** The number of routes that use it, or wait for its first answer. */
  users: number;
  isRetired: boolean;
}

/** An attempt to open a copy. */
export interface Attempt<Client> {
  /** Pass the copy to `hold`, and to `release` when you no longer need it. */
  readonly login: Promise<Copy<Client>>;
  /** Gives the last error if the login has taken too long. Otherwise it never settles. */
  readonly overdue: Promise<unknown>;
}

export class Copies<Client> {
  readonly original: Client;
  readonly #copier: Copier<Client>;
  #present: Copy<Client> | null = null;
  /** The copies that are not ended yet, each with the function that cancels its timer. */
  readonly #open = new Map<OwnConnection<Client>, () => void>();
  #last: { readonly attempt: Attempt<Client>; readonly atMs: number; isOver: boolean } | null = null;

  constructor(original: Client, copier: Copier<Client>) {
    this.original = original;
    this.#copier = copier;
  }

  /** The copy that was accepted last; `null` if it has no users left, or there was none. */
  get present(): Copy<Client> | null {
    return this.#present;
  }

  isOpen({ own }: Copy<Client>): boolean {
    return this.#open.has(own);
  }

  /** Opens a new copy. If the last attempt is recent or under way, this gives that one instead. */
  open(): Attempt<Client> {
    const atMs = hostTime.steadyMs();
    if (this.#last !== null && (!this.#last.isOver || atMs - this.#last.atMs < pauseMs)) return this.#last.attempt;
    const last = { attempt: this.#logIn(), atMs, isOver: false };
    const finish = (): void => {
      last.isOver = true;
    };
    last.attempt.login.then(finish, finish);
    this.#last = last;
    return last.attempt;
  }

  /** Makes a copy that has answered the present one. */
  accept(copy: Copy<Client>): void {
    if (copy === this.#present || copy.isRetired) return;
    this.#retirePresent();
    this.#present = copy;
  }

  hold(copy: Copy<Client>): void {
    copy.users += 1;
  }

  release(copy: Copy<Client>): void {
    copy.users -= 1;
    if (copy.users > 0 || copy.isRetired) return;
    if (copy === this.#present) this.#retirePresent();
    else this.#end(copy.own);
  }

  close(): void {
    for (const own of this.#open.keys()) this.#end(own);
    this.#present = null;
    this.#last = null;
  }

  #logIn(): Attempt<Client> {
    let lastError: unknown = new Error(`no login within ${patienceMs} ms`);
    const open = (signal: AbortSignal): Promise<Client> => {
      const known = this.#present === null ? [this.original] : [this.original, this.#present.client];
      return this.#copier.open(known, signal, (error) => {
        // The end of a login causes errors of its own.
        if (!signal.aborted) lastError = error;
      });
    };
    const own = new OwnConnection<Client>({ open, end: (copy) => this.#copier.end(copy) });
    const overdue = new Promise((resolve) => this.#after(patienceMs, own, () => resolve(lastError)));
    const login = own.connect().then(
      (client) => {
        this.#open.get(own)?.();
        return { client, own, users: 0, isRetired: false };
      },
      (error: unknown) => {
        this.#end(own);
        throw error;
      },
    );
    return { login, overdue };
  }

  #retirePresent(): void {
    const copy = this.#present;
    if (copy === null) return;
    this.#present = null;
    copy.isRetired = true;
    this.#after(pauseMs, copy.own, () => this.#end(copy.own));
  }

  #after(ms: number, own: OwnConnection<Client>, then: () => void): void {
    this.#open.set(own, hostTime.wait(ms, then));
  }

  #end(own: OwnConnection<Client>): void {
    this.#open.get(own)?.();
    this.#open.delete(own);
    own.close();
  }
}
