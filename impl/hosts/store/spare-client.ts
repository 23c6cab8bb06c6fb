/** A copy of a client that has connections to several servers, and serves many requests at a time. */
import { hostTime } from "../portable/time.ts";
import { type Connector, OwnConnection } from "./own-connection.ts";

/** The shortest time between two copies, and how long requests may go on in the earlier one, in milliseconds. */
const pauseMs = 2_000;

/**
 * One failed request says nothing about the other servers. So the copy is never ended under its requests: a new one
 * is opened beside it. Until there is one, the user's client serves.
 */
export class SpareClient<Client> {
  readonly #connector: Connector<Client>;
  readonly #open = new Map<OwnConnection<Client>, () => void>();
  #current: { readonly own: OwnConnection<Client>; readonly client: Client } | null = null;
  #opening: Promise<void> | null = null;
  #openedAtMs = Number.NEGATIVE_INFINITY;

  constructor(connector: Connector<Client>) {
    this.#connector = connector;
  }

  /** The copy; `null` if there is none. */
  get client(): Client | null {
    return this.#current?.client ?? null;
  }

  /** Opens a new copy, unless the last attempt is recent. */
  async reconnect(): Promise<void> {
    if (this.#opening === null && hostTime.steadyMs() - this.#openedAtMs >= pauseMs) {
      this.#opening = this.#replace().finally(() => {
        this.#opening = null;
      });
    }
    await this.#opening;
  }

  close(): void {
    for (const own of this.#open.keys()) this.#end(own);
    [this.#current, this.#openedAtMs] = [null, Number.NEGATIVE_INFINITY];
  }

  async #replace(): Promise<void> {
    const own = new OwnConnection(this.#connector);
    this.#open.set(own, () => {});
    this.#openedAtMs = hostTime.steadyMs();
    try {
      const [client, before] = [await own.connect(), this.#current?.own];
      if (!this.#open.has(own)) return;
      this.#current = { own, client };
      if (before === undefined) return;
      const cancel = hostTime.wait(pauseMs, () => this.#end(before));
      this.#open.set(before, cancel);
    } catch (error) {
      this.#end(own);
      throw error;
    }
  }

  #end(own: OwnConnection<Client>): void {
    this.#open.get(own)?.();
    this.#open.delete(own);
    own.close();
  }
}
