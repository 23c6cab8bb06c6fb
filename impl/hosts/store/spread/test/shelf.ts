import type { ElectionRecord, Store, StoredRecord } from "../../store.ts";

/** A store in memory for many records. It has the tightest limits of the real stores, for names and for holders. */
export class Shelf implements Store {
  readonly records: Map<string, StoredRecord> = new Map();
  reads = 0;
  writes = 0;

  async read(name: string): Promise<StoredRecord | null> {
    this.reads += 1;
    return this.records.get(name) ?? null;
  }

  async write(name: string, record: ElectionRecord, over: string | null): Promise<string | null> {
    this.writes += 1;
    if (!/^[a-z0-9]+([-.][a-z0-9]+)*$/.test(name)) throw new Error(`the name ${name} is not allowed`);
    if (Buffer.byteLength(record.holder ?? "") > 2_000) throw new Error("the holder is too long");
    if ((this.records.get(name)?.version ?? null) !== over) return null;
    const version = `v${this.writes}`;
    this.records.set(name, { ...record, version });
    return version;
  }
}
