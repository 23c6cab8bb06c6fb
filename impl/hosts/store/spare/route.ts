/**
 * Chooses the client for the requests that need one server: the user's client, or a copy.
 *
 * Requests move to a copy only after it has answered a probe at their server. A login is no such answer, and neither is
 * the answer to another route, since both may have reached only other servers. Requests leave a copy for the user's
 * client only if that answers and the copy does not: it may be busy, or know fewer servers. A login that fails is no
 * reason to move, since every outage causes that.
 */
import { hostTime } from "../../portable/time.ts";
import { onAbort } from "../own-connection.ts";
import { type Copies, type Copy, patienceMs, pauseMs } from "./copies.ts";

/** After this many milliseconds without a copy, requests go to the user's client as soon as that answers. */
const firstCopyMs = 1_000;
/** How long a probe may take, in milliseconds. A later answer may only mean that an outage has ended for all clients. */
const probeMs = 1_000;

/** A client that can carry the requests. */
interface Carrier<Client> {
  readonly client: Client;
  /** `null` for the user's client. */
  readonly copy: Copy<Client> | null;
  /** Whether the probe that waits in it is answered in time; `null` if none waits. A second would only wait behind it. */
  probing: Promise<boolean> | null;
}

/** What a route needs of its store. */
export interface RouteOptions<Client> {
  readonly copies: Copies<Client>;
  probe(client: Client): Promise<unknown>;
  /** Called when the user's client serves although a copy has failed, with the error of the copy. */
  warn(error: unknown): void;
}

export class Route<Client> {
  readonly #options: RouteOptions<Client>;
  readonly #copies: Copies<Client>;
  readonly #original: Carrier<Client>;
  #current: Carrier<Client>;
  readonly #closing = new AbortController();
  /** For each request that was given up and still waits in the current client, the function that rejects it. */
  readonly #abandoned = new Set<() => void>();
  /** The copies that were probed. */
  readonly #tried = new WeakSet<Copy<Client>>();
  /** The move to a copy that is under way. */
  #moving: Promise<void> | null = null;
  /** Why the last move has failed; `null` if it has not, or still has time. */
  #failure: { readonly error: unknown } | null = null;
  /** Settles when requests no longer wait for a copy; `null` before they have to. */
  #choosing: Promise<void> | null = null;
  /** Since when the user's client has answered all requests; `null` if the last has failed. */
  #servedSinceMs: number | null = null;
  #hasWarned = false;

  constructor(options: RouteOptions<Client>) {
    this.#options = options;
    this.#copies = options.copies;
    this.#original = { client: options.copies.original, copy: null, probing: null };
    this.#current = this.#original;
  }

  /**
   * Moves to the present copy, or opens one. At the start, and if its copy has ended, it waits briefly for that, since
   * the user's client may be busy.
   *
   * @param needsCopy - whether the user's client cannot serve. Then it waits for the copy, and fails without one
   */
  async connect(needsCopy: boolean): Promise<void> {
    const { copy } = this.#current;
    const { present } = this.#copies;
    if (copy !== null && copy === present) return;
    const moving = this.#move(present === null || this.#tried.has(present) ? null : present);
    const settled = moving.catch(() => {});
    this.#choosing ??= this.#choose(settled);
    if (copy === null || !this.#copies.isOpen(copy)) await (needsCopy ? moving : this.#choosing);
  }

  /** Moves to a new copy because requests fail. */
  reconnect(): Promise<void> {
    this.#servedSinceMs = null;
    const moving = this.#move(null);
    void this.#giveWay();
    return moving;
  }

  /**
   * Sends a request over the client that serves.
   *
   * After `signal` has aborted, the result stays open while the request waits in that client, so the caller can limit
   * such requests. It is rejected when another client takes over, where the request holds up nothing.
   */
  ask<T>(question: (client: Client) => Promise<T>, signal: AbortSignal): Promise<T> {
    const carrier = this.#current;
    return new Promise((resolve, reject) => {
      signal.throwIfAborted();
      const answer = question(carrier.client);
      const forget = (): void => reject(signal.reason);
      const abandon = (): void => {
        this.#servedSinceMs = null;
        if (this.#current === carrier) this.#abandoned.add(forget);
        else forget();
      };
      const finish = (hasAnswered: boolean): void => {
        signal.removeEventListener("abort", abandon);
        this.#abandoned.delete(forget);
        if (carrier === this.#original) this.#noteAnswer(hasAnswered);
      };
      signal.addEventListener("abort", abandon);
      answer.then(resolve, reject);
      answer.then(
        () => finish(true),
        () => finish(false),
      );
    });
  }

  /** Ends the route, which must not be used again. */
  close(): void {
    this.#closing.abort();
    this.#failure = null;
    this.#use(this.#original);
  }

  /** Takes the user's client unless a copy answers first. It waits for an answer, since no request can leave a busy client. */
  async #choose(moving: Promise<void>): Promise<void> {
    const before = this.#current;
    if (!(await this.#isInTime(firstCopyMs, moving))) {
      await this.#isInTime(patienceMs - firstCopyMs, Promise.race([moving, this.#probe(this.#original.client)]));
    }
    if (this.#current === before) this.#use(this.#original);
  }

  /** @param known - the copy to try; `null` for a new one */
  #move(known: Copy<Client> | null): Promise<void> {
    if (this.#moving !== null) return this.#moving;
    this.#failure = null;
    const trying = known === null ? this.#tryNewCopy() : this.#tryCopy(known);
    this.#moving = trying
      .catch((error: unknown) => {
        this.#noteFailure(error);
        throw error;
      })
      .finally(() => {
        this.#moving = null;
      });
    return this.#moving;
  }

  async #tryNewCopy(): Promise<void> {
    const { login, overdue } = this.#copies.open();
    void overdue.then((error) => this.#noteFailure(error));
    await this.#tryCopy(await login);
  }

  /** Takes a copy if it answers in time, and rejects otherwise. */
  async #tryCopy(copy: Copy<Client>): Promise<void> {
    if (copy === this.#current.copy || !this.#copies.isOpen(copy)) return;
    this.#tried.add(copy);
    this.#copies.hold(copy);
    let lastError: unknown = new Error(`no answer within ${pauseMs} ms after the login`);
    // An error does not end the wait, so a new copy stays open for other routes.
    const answer = new Promise((resolve) => {
      this.#probe(copy.client).then(resolve, (error: unknown) => {
        lastError = error;
      });
    });
    const hasAnswered = await this.#isInTime(pauseMs, answer);
    const isOpen = this.#copies.isOpen(copy);
    if (isOpen && hasAnswered) {
      this.#failure = null;
      this.#copies.accept(copy);
      this.#use({ client: copy.client, copy, probing: null });
    }
    this.#copies.release(copy);
    if (isOpen && !hasAnswered) throw lastError;
  }

  #noteFailure(error: unknown): void {
    if (this.#closing.signal.aborted) return;
    this.#failure = { error };
    // An attempt is shared during the pause. So only after that has it surely failed while the user's client answered.
    const servedMs = this.#servedSinceMs === null ? 0 : hostTime.steadyMs() - this.#servedSinceMs;
    if (servedMs >= pauseMs) this.#warn(error);
    void this.#giveWay();
  }

  /** While no new copy works, lets the user's client serve, if it answers and the current copy does not. */
  async #giveWay(): Promise<void> {
    const [failure, carrier] = [this.#failure, this.#current];
    if (failure === null || carrier.copy === null || !(await this.#answers(this.#original))) return;
    // A copy that has ended gets no probe: it might connect again.
    if (this.#current !== carrier || (this.#copies.isOpen(carrier.copy) && (await this.#answers(carrier)))) return;
    if (this.#current !== carrier) return;
    this.#use(this.#original);
    this.#warn(failure.error);
  }

  /** A copy that has failed in an outage is no cause for a warning. So another is tried while the user's client serves. */
  #noteAnswer(hasAnswered: boolean): void {
    this.#servedSinceMs = hasAnswered ? (this.#servedSinceMs ?? hostTime.steadyMs()) : null;
    if (hasAnswered && this.#failure !== null && !this.#hasWarned) this.#move(null).catch(() => {});
  }

  #warn(error: unknown): void {
    this.#hasWarned = true;
    this.#options.warn(error);
  }

  /** Whether a client answers a probe in time. */
  #answers(carrier: Carrier<Client>): Promise<boolean> {
    carrier.probing ??= this.#isInTime(
      probeMs,
      this.#probe(carrier.client).finally(() => {
        carrier.probing = null;
      }),
    );
    return carrier.probing;
  }

  async #probe(client: Client): Promise<void> {
    this.#closing.signal.throwIfAborted();
    await this.#options.probe(client);
  }

  /** Whether a promise is fulfilled within some milliseconds, and before the route is closed. */
  #isInTime(ms: number, promise: Promise<unknown>): Promise<boolean> {
    const { signal } = this.#closing;
    return new Promise((resolve) => {
      const finish = (isFulfilled: boolean): void => {
        cancel();
        signal.removeEventListener("abort", fail);
        resolve(isFulfilled);
      };
      const fail = (): void => finish(false);
      const cancel = hostTime.wait(ms, fail);
      onAbort(signal, fail);
      promise.then(() => finish(true), fail);
    });
  }

  #use(next: Carrier<Client>): void {
    this.#choosing = next.copy === null ? Promise.resolve() : null;
    const before = this.#current;
    if (next === before) return;
    this.#current = next;
    this.#servedSinceMs = null;
    if (next.copy !== null) this.#copies.hold(next.copy);
    if (before.copy !== null) this.#copies.release(before.copy);
    for (const forget of this.#abandoned) forget();
    this.#abandoned.clear();
  }
}
