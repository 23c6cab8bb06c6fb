/** A connection that belongs to the elections alone. It is opened when it is needed, and replaced after a failure. */
import { HostError } from "../portable/error.ts";
import { hostTime } from "../portable/time.ts";

/** How an adapter opens and ends its connections. */
export interface Connector<Client> {
  /**
   * Opens a connection. It must leave nothing open if it fails, or if `signal` aborts before it has
   * returned. It calls `lost` if the connection breaks later.
   *
   * @param overdue - the connection that it replaces, if a request still waits there
   */
  open(signal: AbortSignal, lost: () => void, overdue: Client | null): Promise<Client>;
  /** Ends a connection. If `isBusy`, the server may still work on a request, which must be ended too. */
  end(client: Client, isBusy: boolean): unknown;
  /** Whether an error is a normal answer of the right server, so that the connection is kept. */
  isAnswer?(error: unknown): boolean;
}

/** How long a login may take, in milliseconds. */
const mostLoginMs = 60_000;

export class OwnConnection<Client> {
  readonly #connector: Connector<Client>;
  readonly #retryMs: number;
  #client: Client | null = null;
  /** The connection that takes over before the next request. */
  #next: Client | null = null;
  #waiting = 0;
  #opening: { readonly client: Promise<Client>; readonly controller: AbortController } | null = null;

  /** @param retryMs - after how many milliseconds a second login is tried beside a slow one */
  constructor(connector: Connector<Client>, retryMs = 1_000) {
    this.#connector = connector;
    this.#retryMs = Math.min(retryMs || mostLoginMs, mostLoginMs);
  }

  /** Returns the connection, and opens it if there is none. */
  async connect(): Promise<Client> {
    if (this.#client === null && this.#next === null) {
      const opened = await this.#logIn();
      // If it has broken already, the request says so.
      if (this.#client === null && this.#next === null) return opened;
    }
    if (this.#next !== null) {
      if (this.#client !== null) this.#drop(this.#client, this.#waiting > 0);
      [this.#client, this.#next] = [this.#next, null];
    }
    return this.#client!;
  }

  /** Opens the connection for the next request. The present one stays if this fails, or if `signal` aborts. */
  async reconnect(signal: AbortSignal): Promise<void> {
    signal.addEventListener("abort", () => this.#client !== null && this.#stopLogin());
    if (this.#next === null) await this.#logIn();
  }

  #logIn(): Promise<Client> {
    if (this.#opening === null) {
      const controller = new AbortController();
      const client = this.#open(controller).finally(() => {
        if (this.#opening?.controller === controller) this.#opening = null;
      });
      this.#opening = { client, controller };
    }
    return this.#opening.client;
  }

  /** Sends a request. The connection is ended if the request fails or `signal` aborts. */
  async ask<T>(question: (client: Client) => Promise<T>, signal: AbortSignal): Promise<T> {
    const client = await this.connect();
    signal.throwIfAborted();
    const abort = (): void => this.#drop(client, true);
    signal.addEventListener("abort", abort);
    this.#waiting += 1;
    try {
      // Some clients never settle a request whose connection was ended.
      return await untilAborted(question(client), signal);
    } catch (error) {
      if (this.#connector.isAnswer?.(error) !== true) abort();
      throw error;
    } finally {
      this.#waiting -= 1;
      signal.removeEventListener("abort", abort);
    }
  }

  /** Ends the connection, or the login. The next request opens another one. */
  close(): void {
    this.#stopLogin();
    for (const client of [this.#client, this.#next]) if (client !== null) this.#drop(client, false);
  }

  #stopLogin(): void {
    this.#opening?.controller.abort(new HostError("store", "the store was closed during a login\nAsk again."));
    this.#opening = null;
  }

  /**
   * A slow login cannot be told from one that is lost. So the first one gets much time, and beside it
   * a second one is started again and again.
   */
  #open({ signal }: AbortController): Promise<Client> {
    return new Promise((resolve, reject) => {
      const attempts = new Set<AbortController>();
      const finish = (): void => {
        for (const cancel of [cancelRetry, cancelLimit]) cancel();
        for (const attempt of attempts) attempt.abort();
        attempts.clear();
      };
      const fail = (error: unknown): void => {
        finish();
        reject(error);
      };
      const start = (failed: (error: unknown) => void): AbortController => {
        const attempt = new AbortController();
        let opened: Client | null = null;
        attempts.add(attempt);
        const succeed = (client: Client): void => {
          if (attempt.signal.aborted) {
            this.#end(client, false);
            return;
          }
          attempts.delete(attempt);
          finish();
          [this.#next, opened] = [client, client];
          resolve(client);
        };
        this.#connector
          .open(
            attempt.signal,
            () => opened !== null && this.#drop(opened, true),
            this.#waiting > 0 ? this.#client : null,
          )
          .then(succeed, failed)
          .finally(() => attempts.delete(attempt));
        return attempt;
      };
      const retry = (last?: AbortController): void => {
        last?.abort();
        if (last !== undefined) attempts.delete(last);
        const next = start(() => {});
        cancelRetry = hostTime.wait(this.#retryMs, () => retry(next));
      };
      let cancelRetry = hostTime.wait(this.#retryMs, retry);
      const cancelLimit = hostTime.wait(mostLoginMs, () =>
        fail(new HostError("store", `no login within ${mostLoginMs} ms\nCheck the address of the store.`)),
      );
      signal.addEventListener("abort", () => fail(signal.reason));
      start(fail);
    });
  }

  #drop(client: Client, isBusy: boolean): void {
    if (this.#client === client) this.#client = null;
    else if (this.#next === client) this.#next = null;
    else return;
    this.#end(client, isBusy);
  }

  #end(client: Client, isBusy: boolean): void {
    (async () => this.#connector.end(client, isBusy))().catch(() => {});
  }
}

/** The result of a promise; fails as soon as `signal` aborts. */
export function untilAborted<T>(promise: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const abort = (): void => reject(signal.reason);
    if (signal.aborted) abort();
    signal.addEventListener("abort", abort);
    promise.then(resolve, reject).finally(() => signal.removeEventListener("abort", abort));
  });
}

/** Calls `then` when `signal` aborts, or at once if it has. */
export function onAbort(signal: AbortSignal, then: () => unknown): void {
  if (signal.aborted) then();
  else signal.addEventListener("abort", then);
}

/** Waits for a promise, but at most for some milliseconds. */
export async function atMost(ms: number, promise: Promise<unknown>): Promise<void> {
  let timeout: ReturnType<typeof setTimeout> | undefined;
  try {
    await Promise.race([promise, new Promise((resolve) => (timeout = setTimeout(resolve, ms)))]);
  } finally {
    clearTimeout(timeout);
  }
}
