/** What PostgreSQL tells without being asked: that a lease was given back, and that a connection has ended. */
import { HostError } from "../../../portable/error.ts";
import { codeOf } from "../../adapter.ts";
import { Releases } from "../../releases.ts";
import type { Disconnects, RunDirectly } from "./postgres-disconnects.ts";

const channel = "interregnum";

/** The statement that publishes a list of topics. */
export const notifyText: string = `select pg_notify('${channel}', topic)::text from json_array_elements_text($1::text::json) as topic`;

/** The news of one link. They arrive over the connection of its requests. */
export class News {
  readonly releases: Releases = new Releases();
  readonly warnings: Error[] = [];
  /** Present if two leaders are allowed on a disconnect. */
  disconnects: Disconnects | undefined;
  /** Whether the latest connection listens; `null` if it must not. */
  #isListening: boolean | null = null;

  /** A notification has arrived. */
  hear(name: string, topic: string | undefined): void {
    if (name === channel && topic !== undefined) this.releases.wake(topic);
  }

  /**
   * The statement that makes the connection listen, or stop, if it does not do as the electors wish; otherwise `null`.
   * The server wakes each backend that listens for every notification of the database, also those of the program.
   */
  takeChange(): string | null {
    const isWanted = this.releases.isWatched;
    if (this.#isListening === null || this.#isListening === isWanted) return null;
    this.#isListening = isWanted;
    return `${isWanted ? "listen" : "unlisten"} ${channel}`;
  }

  /**
   * Prepares a new connection. Behind a pooler it does nothing, since other clients would inherit the backend.
   *
   * @param backend - the number that the connection got at its login. A pooler invents one
   * @param ended - is settled when the connection ends
   * @param between - the rest of the login, which may end the old connection or change the role
   */
  async prepare(
    run: RunDirectly,
    backend: unknown,
    ended: Promise<void>,
    between?: () => Promise<void>,
  ): Promise<void> {
    const attempt = (text: string): Promise<readonly unknown[] | null> =>
      run(text, []).catch((error: unknown) => (isRefusal(error) ? null : Promise.reject(error)));
    const { disconnects } = this;
    let [isDirect, isLocked] = [false, false];
    const lock = async (): Promise<void> => {
      isDirect ||= Object((await attempt("select pg_backend_pid()::text as pid"))?.[0]).pid === String(backend);
      if (!isDirect || isLocked || disconnects === undefined) return;
      isLocked = (await attempt(`select pg_advisory_lock_shared(${disconnects.key})::text`)) !== null;
      if (isLocked) void ended.then(disconnects.noteLock());
    };
    // The lock comes first: in a moment without it, another process would take over. Only the role may be allowed it.
    if (disconnects !== undefined && between !== undefined) await lock();
    await between?.();
    await lock();
    this.#isListening = isDirect ? false : null;
    disconnects?.endRetired();
    if (disconnects === undefined || isLocked) return;
    this.warn(
      "allowTwoLeadersOnDisconnect has no effect, since this connection cannot hold an advisory lock\nConnect to the primary without a pooler such as PgBouncer, and allow the functions for advisory locks.",
    );
  }

  /** Ends a connection that has failed or is too slow. If it holds the only lock, that waits for the next one. */
  retire(end: () => void): void {
    if (this.disconnects === undefined) end();
    else this.disconnects.retire(end);
  }

  /** Gives a warning, once. */
  warn(message: string): void {
    if (!this.warnings.some((warning) => warning.message === message))
      this.warnings.push(new HostError("store", message));
  }
}

/** Any answer of the server is a refusal: a missing permission, a standby, or a server that only resembles PostgreSQL. */
function isRefusal(error: unknown): boolean {
  return /^(?!E)[0-9A-Z]{5}$/.test(codeOf(error));
}
