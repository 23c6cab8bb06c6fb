/**
 * Chooses the client for the requests that need one server: the user's client, or a copy.
 *
 * Requests move to a copy only after it has answered a probe at their server. A login is no such answer, and neither is
 * the answer to another route, since both may have reached only other servers. Requests leave a copy for the user's
 * client only if that answers and the copy does not: it may be busy, or know fewer servers. A login that fails is no
 * reason to move, since every outage causes that. Only requests without any copy go to the user's client in any case.
 */
import { hostTime } from "../../portable/time.ts";
import { onAbort } from "../own-connection.ts";
import { type Copies, type Copy, patienceMs, pauseMs } from "./copies.ts";

/** After this many milliseconds without a copy, requests go to the user's client as soon as that answers. */
const firstCopyMs = 1_000;
/** How long a probe may take, in milliseconds. A later answer may only mean that an outage has ended for all clients. */
const probeMs = 1_000;
/** How long requests wait for the answer of the present copy, in milliseconds. Their own copy will end soon. */
const followMs = 100;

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
  /** The try of the present copy, as long as it lasts or its probe waits. */
  #following: { readonly copy: Copy<Client>; readonly done: Promise<void> } | null = null;
  /** The move to a new copy that is under way. */
  #moving: Promise<void> | null = null;
  /** Why the last move has failed; `null` if it has not, or still has time. */
  #failure: { readonly error: unknown } | null = null;
  /** Settles when requests no longer wait for a copy; `null` before they have to. */
  #choosing: Promise<void> | null = null;
  /** Since when the user's client has answered all requests, and how a copy has failed since; `null` if it has not. */
  #served: { readonly sinceMs: number; failure?: { readonly error: unknown } } | null = null;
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
    const moving = present === null ? this.#move() : this.#follow(present).catch(() => this.#move());
    const settled = moving.catch(() => {});
    this.#choosing ??= this.#choose(settled);
    if (copy !== null) await this.#isInTime(followMs, settled);
    const kept = this.#current.copy;
    if (kept === null || !this.#copies.isOpen(kept)) await (needsCopy ? moving : this.#choosing);
  }

  /** Moves to a new copy because requests fail. */
  reconnect(): Promise<void> {
    this.#served = null;
    const moving = this.#move();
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
        this.#served = null;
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

  #follow(copy: Copy<Client>): Promise<void> {
    if (this.#following?.copy === copy) return this.#following.done;
    const probing = this.#probe(copy.client);
    const following = { copy, done: this.#tryCopy(copy, probing) };
    this.#following = following;
    void Promise.allSettled([probing, following.done]).then(() => {
      if (this.#following === following) this.#following = null;
    });
    return following.done;
  }

  #move(): Promise<void> {
    if (this.#moving !== null) return this.#moving;
    if (this.#closing.signal.aborted) return Promise.resolve();
    this.#failure = null;
    this.#moving = this.#tryNewCopy()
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
    const copy = await login;
    if (copy !== this.#current.copy && this.#copies.isOpen(copy)) await this.#tryCopy(copy, this.#probe(copy.client));
    this.#failure = null;
  }

  /** Takes a copy if it answers its probe in time, and rejects otherwise. */
  async #tryCopy(copy: Copy<Client>, probing: Promise<void>): Promise<void> {
    this.#copies.hold(copy);
    let lastError: unknown = new Error(`no answer within ${pauseMs} ms after the login`);
    // An error does not end the wait, so a new copy stays open for other routes.
    const answer = new Promise((resolve) => {
      probing.then(resolve, (error: unknown) => {
        lastError = error;
      });
    });
    const hasAnswered = await this.#isInTime(pauseMs, answer);
    const isOpen = this.#copies.isOpen(copy);
    const hasNewer = copy.isRetired && this.#current.copy?.isRetired === false;
    if (isOpen && hasAnswered && !hasNewer) {
      this.#copies.accept(copy);
      this.#use({ client: copy.client, copy, probing: null });
    }
    this.#copies.release(copy);
    if (isOpen && !hasAnswered) throw lastError;
  }

  #noteFailure(error: unknown): void {
    if (this.#closing.signal.aborted) return;
    this.#failure = { error };
    this.#confirmFailure();
    void this.#giveWay();
  }

  /** An attempt is shared during the pause. So only after that has it surely failed while the user's client answered. */
  #confirmFailure(): void {
    const served = this.#served;
    if (served === null || this.#failure === null || hostTime.steadyMs() - served.sinceMs < pauseMs) return;
    served.failure = this.#failure;
  }

  /** While no new copy works, lets the user's client serve, if it answers and the current copy does not. */
  async #giveWay(): Promise<void> {
    const carrier = this.#current;
    if (this.#failure === null || carrier.copy === null || !(await this.#answers(this.#original))) return;
    // A copy that has ended gets no probe: it might connect again.
    if (this.#current !== carrier || (this.#copies.isOpen(carrier.copy) && (await this.#answers(carrier)))) return;
    if (this.#current === carrier) this.#use(this.#original);
  }

  /** Warns if a copy has failed between two answers of the user's client. An outage is no cause, so it tries another. */
  #noteAnswer(hasAnswered: boolean): void {
    this.#served = hasAnswered ? (this.#served ?? { sinceMs: hostTime.steadyMs() }) : null;
    if (this.#served === null || this.#hasWarned) return;
    // A login that is overdue and goes on is failing now.
    if (this.#moving !== null) this.#confirmFailure();
    const { failure } = this.#served;
    this.#hasWarned = failure !== undefined;
    if (failure !== undefined) this.#options.warn(failure.error);
    else if (this.#failure !== null) this.#move().catch(() => {});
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
    this.#served = null;
    if (next.copy !== null) this.#copies.hold(next.copy);
    if (before.copy !== null) this.#copies.release(before.copy);
    for (const forget of this.#abandoned) forget();
    this.#abandoned.clear();
  }
}
