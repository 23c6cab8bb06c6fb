/** The parts of a browser page that an election between tabs needs, in memory. */

/** The objects of one database by their keys. */
export type Records = Map<string, unknown>;

type Handler = (() => void) | null;

/** A request to the database. Its result is available when `onsuccess` is called. */
class Request<T> {
  onsuccess: Handler = null;
  onupgradeneeded: Handler = null;
  onerror: Handler = null;
  result: T;

  constructor(result: T) {
    this.result = result;
  }
}

/** A transaction. It ends after the answer to its first request, or is aborted if the handler throws. */
class Transaction {
  oncomplete: Handler = null;
  onabort: Handler = null;
  error: unknown = null;
  readonly #records: Records;

  constructor(records: Records) {
    this.#records = records;
  }

  objectStore(): object {
    return {
      get: (key: string) => {
        const request = new Request<unknown>(undefined);
        queueMicrotask(() => {
          // It reads and writes in one step, so transactions do not overlap.
          request.result = structuredClone(this.#records.get(key));
          this.#answer(request);
        });
        return request;
      },
      put: (value: unknown, key: string) => void this.#records.set(key, structuredClone(value)),
    };
  }

  abort(): void {
    this.onabort?.();
  }

  #answer(request: Request<unknown>): void {
    try {
      request.onsuccess?.();
      this.oncomplete?.();
    } catch (error) {
      this.error = error;
      this.abort();
    }
  }
}

/** A replacement for the globals of a page. Databases that are not in `databases` are created when they are opened. */
export function pageWith(databases: Map<string, Records>): Readonly<Record<string, unknown>> {
  const open = (name: string): Request<object> => {
    const isNew = !databases.has(name);
    const records = databases.get(name) ?? new Map();
    databases.set(name, records);
    const database = { createObjectStore: () => {}, transaction: () => new Transaction(records), close: () => {} };
    const request = new Request(database);
    queueMicrotask(() => {
      if (isNew) request.onupgradeneeded?.();
      request.onsuccess?.();
    });
    return request;
  };
  return {
    indexedDB: { open },
    addEventListener: () => {},
    document: { addEventListener: () => {} },
    BroadcastChannel: class {
      postMessage(): void {}
      close(): void {}
    },
  };
}
