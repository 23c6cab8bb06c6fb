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

  /** A notification has arrived. */
  hear(name: string, topic: string | undefined): void {
    if (name === channel && topic !== undefined) this.releases.wake(topic);
  }

  /**
   * Prepares a new connection. Behind a pooler it does nothing, since other clients would inherit the backend.
   *
   * @param backend - the number that the connection got at its login. A pooler invents one
   * @returns a function to call when the connection ends
   */
  async prepare(run: RunDirectly, backend: unknown): Promise<() => void> {
    // Any answer of the server is a refusal: a missing permission, a standby, or a server that only resembles PostgreSQL.
    const attempt = (text: string): Promise<readonly unknown[] | null> =>
      run(text, []).catch((error: unknown) =>
        /^(?!E)[0-9A-Z]{5}$/.test(codeOf(error)) ? null : Promise.reject(error),
      );
    const { disconnects } = this;
    const [found] = (await attempt("select pg_backend_pid()::text as pid")) ?? [];
    const isDirect = Object(found).pid === String(backend);
    if (isDirect) await attempt(`listen ${channel}`);
    if (disconnects === undefined) return () => {};
    if (isDirect && (await attempt(`select pg_advisory_lock_shared(${disconnects.key})::text`)) !== null) {
      return disconnects.noteLock();
    }
    this.warnings[0] ??= new HostError(
      "store",
      "allowTwoLeadersOnDisconnect has no effect, since this connection cannot hold an advisory lock\nConnect to the primary without a pooler such as PgBouncer, and allow the functions for advisory locks.",
    );
    return () => {};
  }
}
