import type { ElectionRecord, Store, StoredRecord } from "../../../store/index.ts";

/** A store in memory. A test can control each request: see `deliver`. */
export class Memory implements Store {
  record: StoredRecord | null = null;
  writes = 0;
  /** Executes a request and answers it; by default, at once. */
  deliver: <T>(act: () => T) => Promise<T> = async (act) => act();

  read(): Promise<StoredRecord | null> {
    return this.deliver(() => this.record);
  }

  write(_election: string, record: ElectionRecord, over: string | null): Promise<string | null> {
    return this.deliver(() => {
      if ((this.record?.version ?? null) !== over) return null;
      this.writes += 1;
      this.record = { ...record, version: `v${this.writes}` };
      return this.record.version;
    });
  }
}
