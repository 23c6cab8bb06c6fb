/** The database of an election: one record, which tabs change in one transaction at a time. */
import type { Lease, LeaseMessage } from "../../../spec/algorithms/lease/vocabulary.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { attend, type Errand, emptyRegister, enrol, type Register } from "./register.ts";

const table = "register";
const key = "grantor";

/** The connection of one tab to the database. */
export class Store {
  readonly #protocol: Protocol<Lease>;
  readonly #database: IDBDatabase;
  readonly #running = new Set<IDBTransaction>();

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
   */
  static async open(protocol: Protocol<Lease>, name: string, lost: () => void): Promise<Store> {
    const request = indexedDB.open(`interregnum:${name}`, 1);
    request.onupgradeneeded = () => request.result.createObjectStore(table);
    return new Store(protocol, await settled(request), lost);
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
    for (const transaction of this.#running) brokenOff(transaction);
    this.#database.close();
  }

  /** Changes the record in one transaction, and returns it once it is durable. */
  #change(
    durability: IDBTransactionDurability,
    change: (register: Register) => { readonly register: Register },
  ): Promise<Register> {
    return new Promise((resolve, reject) => {
      const transaction = this.#database.transaction(table, "readwrite", { durability });
      this.#running.add(transaction);
      let changed: Register;
      transaction.oncomplete = () => {
        this.#running.delete(transaction);
        resolve(changed);
      };
      transaction.onabort = () => {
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

function settled<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}
