/** The database of an election: one record, which tabs change in one transaction at a time. */
import type { Lease, LeaseMessage } from "../../../spec/algorithms/lease/vocabulary.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { HostError } from "../error.ts";
import { attend, type Errand, emptyRegister, enrol, type Register } from "./register.ts";

const table = "register";
const key = "grantor";

/** How long IndexedDB may take to answer, in milliseconds. */
const mostCallMs = 10_000;

/** The connection of one tab to the database. */
export class Store {
  readonly #protocol: Protocol<Lease>;
  readonly #database: IDBDatabase;
  /** The transactions that run, with the timers of their limits. */
  readonly #running = new Map<IDBTransaction, ReturnType<typeof setTimeout>>();

  private constructor(protocol: Protocol<Lease>, database: IDBDatabase, lost: () => void) {
    this.#protocol = protocol;
    this.#database = database;
    // Close the connection, so that the database can be deleted.
    database.onversionchange = lost;
    database.onclose = lost;
  }

  /**
   * Opens the database of the election with this name.
   *
   * @param lost - is called if the database was or will be deleted; the caller then closes the
   * connection
   * @param signal - ends the wait
   * @throws HostError `database` if there is no answer
   */
  static open(protocol: Protocol<Lease>, name: string, lost: () => void, signal: AbortSignal): Promise<Store> {
    return new Promise((resolve, reject) => {
      const request = indexedDB.open(`interregnum:${name}`, 1);
      const end = (): void => {
        clearTimeout(limit);
        signal.removeEventListener("abort", abort);
      };
      const giveUp = (error: unknown): void => {
        end();
        // A request cannot be cancelled, and an open connection would keep the database from being deleted.
        request.onsuccess = () => request.result.close();
        reject(error);
      };
      const abort = (): void => giveUp(signal.reason);
      const limit = setTimeout(() => giveUp(describeSilence()), mostCallMs);
      signal.addEventListener("abort", abort);
      request.onupgradeneeded = () => request.result.createObjectStore(table);
      request.onsuccess = () => {
        end();
        resolve(new Store(protocol, request.result, lost));
      };
      request.onerror = () => giveUp(request.error);
    });
  }

  /** Gets a number for a tab that no other tab ever has. */
  async enrol(): Promise<ProcessId> {
    const { tab } = await this.#change("strict", (register) => ({ register: enrol(register) }));
    return tab;
  }

  /** Lets the grantor handle a message, and returns its answers once its state is durable. */
  async attend(errand: Omit<Errand, "at">): Promise<readonly LeaseMessage[]> {
    let answers: readonly LeaseMessage[] = [];
    // If a power failure undoes a renewal, this does no harm. If it undid a grant, the same epoch could be granted
    // twice.
    await this.#change(errand.message.type === "renew" ? "relaxed" : "strict", (register) => {
      // Use the time of the transaction, since it may have had to wait.
      const attended = attend(this.#protocol, register, { ...errand, at: Date.now() });
      answers = attended.answers;
      return attended;
    });
    return answers;
  }

  /**
   * Closes the connection, and aborts running transactions. Otherwise a page that is frozen during
   * a transaction would block all other tabs.
   */
  close(): void {
    for (const [transaction, limit] of this.#running) {
      clearTimeout(limit);
      brokenOff(transaction);
    }
    this.#database.close();
  }

  /** Changes the record in one transaction, and returns it once it is durable. */
  #change(
    durability: IDBTransactionDurability,
    change: (register: Register) => { readonly register: Register },
  ): Promise<Register> {
    return new Promise((resolve, reject) => {
      const transaction = this.#database.transaction(table, "readwrite", { durability });
      const limit = setTimeout(() => {
        reject(describeSilence());
        brokenOff(transaction);
      }, mostCallMs);
      this.#running.set(transaction, limit);
      let changed: Register;
      transaction.oncomplete = () => {
        clearTimeout(limit);
        this.#running.delete(transaction);
        resolve(changed);
      };
      transaction.onabort = () => {
        clearTimeout(limit);
        this.#running.delete(transaction);
        reject(transaction.error ?? new DOMException("the tab left the election", "AbortError"));
      };
      const record: IDBRequest<Register | undefined> = transaction.objectStore(table).get(key);
      record.onsuccess = () => {
        const register = record.result ?? emptyRegister(this.#protocol, Date.now());
        // An error here aborts the transaction.
        if (register.format !== 1)
          throw new Error(`the election was begun by another version, in format ${register.format}`);
        changed = change(register).register;
        transaction.objectStore(table).put(changed, key);
      };
    });
  }
}

/** A transaction that has just ended can no longer be aborted, even if its event has not fired yet. */
function brokenOff(transaction: IDBTransaction): void {
  try {
    transaction.abort();
  } catch (error) {
    if (!(error instanceof DOMException && error.name === "InvalidStateError")) throw error;
  }
}

function describeSilence(): HostError {
  return new HostError(
    "database",
    `IndexedDB has not answered after ${mostCallMs} ms, perhaps since another tab was stopped while it used it\nThis tab keeps trying. Close or reload the other tabs of this site.`,
  );
}
