import { keepInMemory } from "../../memory-store.ts";
import type { ElectionRecord, Store, StoredRecord } from "../../store.ts";

/** The store in memory, with the tightest limits of the real stores for names and for holders. */
export class Shelf implements Store {
  readonly records: Map<string, StoredRecord> = new Map();
  readonly #store = keepInMemory(this.records);
  reads = 0;
  writes = 0;

  read(name: string): Promise<StoredRecord | null> {
    this.reads += 1;
    return this.#store.read(name);
  }

  async write(name: string, record: ElectionRecord, over: string | null): Promise<string | null> {
    this.writes += 1;
    if (!/^[a-z0-9]+([-.][a-z0-9]+)*$/.test(name)) throw new Error(`the name ${name} is not allowed`);
    if (Buffer.byteLength(record.holder ?? "") > 2_000) throw new Error("the holder is too long");
    return this.#store.write(name, record, over);
  }
}
