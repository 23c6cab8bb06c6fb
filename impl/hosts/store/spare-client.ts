/**
 * A copy of a client that has connections to several servers, and serves many requests at a time.
 *
 * One failed request says nothing about the other servers. So the copy is never ended under its requests: a new one is
 * opened beside it. The user's client serves while there is no copy. It also takes over if a new copy cannot connect,
 * since it may have survived what the old copy has not.
 */
import { HostError } from "../portable/error.ts";
import { hostTime } from "../portable/time.ts";
import { type Connector, OwnConnection } from "./own-connection.ts";

/** The shortest time between two copies, and how long requests may go on in the earlier one, in milliseconds. */
const pauseMs = 2_000;
/** After this many milliseconds, a copy counts as one that cannot connect. Its login goes on. */
const patienceMs = 5_000;

interface Copy<Client> {
  readonly own: OwnConnection<Client>;
  readonly client: Client;
}

export class SpareClient<Client> {
  /** Has one warning, from the first time that a copy could not connect. */
  readonly warnings: Error[] = [];
  readonly #connector: Connector<Client>;
  readonly #describe: (error: unknown) => Error;
  /** The copies that are not ended yet, each with the function that cancels its timer. */
  readonly #open = new Map<OwnConnection<Client>, () => void>();
  #current: Copy<Client> | null = null;
  /** The last attempt. The next one waits for its end, and for the pause. */
  #attempt: { readonly done: Promise<void>; readonly atMs: number; isOver: boolean } | null = null;

  /** @param describe - gives the cause of an error in its first line, without secrets */
  constructor(connector: Connector<Client>, describe: (error: unknown) => Error) {
    this.#connector = connector;
    this.#describe = describe;
  }

  /** The copy; `null` if there is none. */
  get client(): Client | null {
    return this.#current?.client ?? null;
  }

  /** Opens a new copy. If the last attempt is recent, this has its result instead. */
  reconnect(): Promise<void> {
    const [last, atMs] = [this.#attempt, hostTime.steadyMs()];
    if (last !== null && (!last.isOver || atMs - last.atMs < pauseMs)) return last.done;
    const done = this.#replace().finally(() => {
      attempt.isOver = true;
    });
    const attempt = { done, atMs, isOver: false };
    this.#attempt = attempt;
    return done;
  }

  close(): void {
    for (const own of this.#open.keys()) this.#end(own);
    this.#current = null;
    this.#attempt = null;
  }

  async #replace(): Promise<void> {
    const own = new OwnConnection(this.#connector);
    const cancel = hostTime.wait(patienceMs, () => this.#giveWay(new Error(`no login within ${patienceMs} ms`)));
    this.#open.set(own, cancel);
    try {
      const client = await own.connect();
      cancel();
      if (this.#open.has(own)) this.#use({ own, client });
    } catch (error) {
      if (this.#open.has(own)) this.#giveWay(error);
      this.#end(own);
      throw error;
    }
  }

  /** Lets the user's client serve. */
  #giveWay(error: unknown): void {
    this.#use(null);
    const [cause] = this.#describe(error).message.split("\n");
    this.warnings[0] ??= new HostError(
      "store",
      `a copy of the client cannot connect, so elections use the client itself, and a busy client can cost the lead: ${cause}\nCheck that the server runs, and accepts more connections with the same login.`,
    );
  }

  #use(next: Copy<Client> | null): void {
    const before = this.#current?.own;
    this.#current = next;
    if (before === undefined) return;
    const cancel = hostTime.wait(pauseMs, () => this.#end(before));
    this.#open.set(before, cancel);
  }

  #end(own: OwnConnection<Client>): void {
    this.#open.get(own)?.();
    this.#open.delete(own);
    own.close();
  }
}
