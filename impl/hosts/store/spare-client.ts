/**
 * A copy of a client that has connections to several servers, and serves many requests at a time.
 *
 * The user's client serves until there is a copy. Requests move only to a client that has just answered a probe at the
 * server which they need. A login is no such answer, since it may have reached only other servers. A login that fails
 * is no reason to move, since every outage causes that. The user's client may be busy, or know fewer servers than the copy.
 *
 * One failed request says nothing about the other servers. So the copy is never ended under its requests: a new one is
 * opened beside it.
 */
import { HostError } from "../portable/error.ts";
import { hostTime } from "../portable/time.ts";
import { atMost, OwnConnection } from "./own-connection.ts";

/** How an adapter opens and ends the copies of the user's client. */
export interface Copier<Client> {
  /**
   * Opens a copy. It must leave nothing open if it fails, or if `signal` aborts before it has returned.
   *
   * @param known - the user's client, and the present copy if there is one. The new copy begins with their servers
   * @param report - takes each error after which the login goes on
   */
  open(known: readonly Client[], signal: AbortSignal, report: (error: unknown) => void): Promise<Client>;
  end(copy: Client): unknown;
  /** Gives the cause of an error in its first line, without secrets. */
  describe(error: unknown): Error;
}

/** Sends a request that changes nothing, to the server that requests need. */
export type Probe<Client> = (client: Client) => Promise<unknown>;

/**
 * The shortest time between two copies, in milliseconds. A new copy has as long for its first answer, and requests may
 * go on as long in the earlier one.
 */
const pauseMs = 2_000;
/** After this many milliseconds, a copy counts as one that cannot connect. Its login goes on. */
const patienceMs = 5_000;
/** After this many milliseconds without a first copy, requests go to the user's client if that answers. */
const firstCopyMs = 1_000;
/** How long a probe may take, in milliseconds. A later answer may only mean that an outage has ended for all clients. */
const probeMs = 1_000;

/** A client that can carry the requests. */
interface Carrier<Client> {
  readonly client: Client;
  /** `null` for the user's client. */
  readonly own: OwnConnection<Client> | null;
  /** Whether the probe that waits in it is answered in time; `null` if none waits. A second would only wait behind it. */
  probing: Promise<boolean> | null;
}

/** An attempt to open a copy. The next one waits for its end, and for the pause. */
interface Attempt {
  readonly done: Promise<void>;
  readonly atMs: number;
  isOver: boolean;
}

/** A copy after its login, which serves as soon as it has answered. */
interface Candidate<Client> {
  readonly own: OwnConnection<Client>;
  send(probe: Probe<Client>): void;
}

export class SpareClient<Client> {
  /** Has one warning, from the first time that the user's client served because a copy could not connect. */
  readonly warnings: Error[] = [];
  readonly #copier: Copier<Client>;
  readonly #original: Carrier<Client>;
  #current: Carrier<Client>;
  /** The copies that are not ended yet, each with the function that cancels its timer. */
  readonly #open = new Map<OwnConnection<Client>, () => void>();
  /** For each request that was given up and still waits in the current client, the function that rejects it. */
  readonly #abandoned = new Set<() => void>();
  #attempt: Attempt | null = null;
  /** Why the last attempt has no copy; `null` if it has one, or still has time. */
  #failure: Error | null = null;
  #candidate: Candidate<Client> | null = null;
  /** The probe for the requests that have failed last, or else for the first ones. */
  #probe: Probe<Client> | null = null;
  /** Settles when requests no longer wait for the first copy. */
  #starting: Promise<unknown> | null = null;

  constructor(original: Client, copier: Copier<Client>) {
    this.#copier = copier;
    this.#original = { client: original, own: null, probing: null };
    this.#current = this.#original;
  }

  /** The copy; `null` if there is none. */
  get client(): Client | null {
    return this.#current === this.#original ? null : this.#current.client;
  }

  /**
   * Opens a copy if there is none. It waits briefly for the first one, since the user's client may be busy.
   *
   * @param probe - absent if the request needs no particular server
   */
  async connect(probe?: Probe<Client>): Promise<void> {
    if (this.client !== null) return;
    this.#probe ??= probe ?? null;
    const opening = this.open().catch(() => {});
    this.#starting ??= atMost(patienceMs, this.#awaitFirstClient(opening));
    await this.#starting;
  }

  /** Opens a new copy because requests fail. The probe decides which client serves. */
  reconnect(probe: Probe<Client>): Promise<void> {
    this.#probe = probe;
    // The server of an earlier probe may be down for all clients.
    this.#candidate?.send(probe);
    const opening = this.open();
    void this.#giveWay();
    return opening;
  }

  /** Opens a new copy. If the last attempt is recent, this has its result instead. */
  open(): Promise<void> {
    const last = this.#attempt;
    const atMs = hostTime.steadyMs();
    if (last !== null && (!last.isOver || atMs - last.atMs < pauseMs)) return last.done;
    const done = this.#replace().finally(() => {
      attempt.isOver = true;
    });
    const attempt: Attempt = { done, atMs, isOver: false };
    this.#attempt = attempt;
    return done;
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
        if (this.#current === carrier) this.#abandoned.add(forget);
        else forget();
      };
      signal.addEventListener("abort", abandon);
      answer.then(resolve, reject).finally(() => {
        signal.removeEventListener("abort", abandon);
        this.#abandoned.delete(forget);
      });
    });
  }

  close(): void {
    this.#use(this.#original);
    for (const own of this.#open.keys()) this.#end(own);
    this.#attempt = null;
    this.#failure = null;
    this.#probe = null;
    this.#starting = null;
  }

  /** Settles with the first attempt, or sooner if the user's client answers. A request cannot leave a busy client. */
  #awaitFirstClient(opening: Promise<void>): Promise<void> {
    return new Promise((resolve) => {
      const finish = (): void => {
        clearTimeout(timeout);
        resolve();
      };
      const timeout = setTimeout(() => {
        if (this.#probe === null) finish();
        else this.#probe(this.#original.client).then(finish, finish);
      }, firstCopyMs);
      void opening.then(finish);
    });
  }

  async #replace(): Promise<void> {
    let lastError: unknown = new Error(`no login within ${patienceMs} ms`);
    const open = (signal: AbortSignal): Promise<Client> => {
      const known = [...new Set([this.#original.client, this.#current.client])];
      return this.#copier.open(known, signal, (error) => {
        // The end of a login causes errors of its own.
        if (!signal.aborted) lastError = error;
      });
    };
    const own = new OwnConnection<Client>({ open, end: (copy) => this.#copier.end(copy) });
    const fail = (error: unknown): void => {
      this.#failure = this.#copier.describe(error);
      void this.#giveWay();
    };
    const cancel = hostTime.wait(patienceMs, () => fail(lastError));
    this.#open.set(own, cancel);
    this.#failure = null;
    try {
      const client = await own.connect();
      cancel();
      if (this.#open.has(own)) await this.#awaitAnswer(client, own);
      if (!this.#open.has(own)) return;
      this.#failure = null;
      this.#use({ client, own, probing: null });
    } catch (error) {
      if (this.#open.has(own)) fail(error);
      this.#end(own);
      throw error;
    }
  }

  /** Settles when a new copy has answered any probe, or was ended. Rejects if it has answered none in time. */
  #awaitAnswer(copy: Client, own: OwnConnection<Client>): Promise<void> {
    return new Promise((resolve, reject) => {
      if (this.#probe === null) return resolve();
      let lastError: unknown = new Error(`no answer within ${pauseMs} ms after the login`);
      const cancel = hostTime.wait(pauseMs, () => reject(lastError));
      const finish = (): void => {
        cancel();
        if (this.#candidate?.own === own) this.#candidate = null;
        resolve();
      };
      const send = (probe: Probe<Client>): void => {
        probe(copy).then(finish, (error: unknown) => {
          lastError = error;
        });
      };
      this.#open.set(own, finish);
      this.#candidate = { own, send };
      send(this.#probe);
    });
  }

  /** While no new copy connects, lets the user's client serve, if it answers and the present copy does not. */
  async #giveWay(): Promise<void> {
    const failure = this.#failure;
    const present = this.#current;
    if (failure === null) return;
    if (present !== this.#original) {
      const probe = this.#probe;
      if (probe === null || !(await this.#answers(this.#original, probe))) return;
      // A copy that was replaced or closed meanwhile gets no probe: it might connect again.
      if (this.#current !== present || (await this.#answers(present, probe))) return;
      if (this.#current !== present) return;
      this.#use(this.#original);
    }
    const [cause] = failure.message.split("\n");
    this.warnings[0] ??= new HostError(
      "store",
      `a copy of the client cannot connect, so elections use the client itself, and a busy client can cost the lead: ${cause}\nCheck that the server runs, and accepts more connections with the same login.`,
    );
  }

  /** Whether a client answers a probe in time. */
  #answers(carrier: Carrier<Client>, probe: Probe<Client>): Promise<boolean> {
    carrier.probing ??= new Promise((resolve) => {
      const cancel = hostTime.wait(probeMs, () => resolve(false));
      const finish = (hasAnswered: boolean): void => {
        cancel();
        carrier.probing = null;
        resolve(hasAnswered);
      };
      probe(carrier.client).then(
        () => finish(true),
        () => finish(false),
      );
    });
    return carrier.probing;
  }

  #use(next: Carrier<Client>): void {
    if (next === this.#current) return;
    const before = this.#current.own;
    this.#current = next;
    for (const forget of this.#abandoned) forget();
    this.#abandoned.clear();
    if (before === null) return;
    const cancel = hostTime.wait(pauseMs, () => this.#end(before));
    this.#open.set(before, cancel);
  }

  #end(own: OwnConnection<Client>): void {
    this.#open.get(own)?.();
    this.#open.delete(own);
    own.close();
  }
}
