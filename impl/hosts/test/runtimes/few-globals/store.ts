import type { Store, StoredRecord } from "../../../browser/index.ts";

/**
 * A store for one election that needs no global. It never answers while `isSilent` returns `true`.
 *
 * @param writes - stores with the same list share their record
 */
export function makeStore(isSilent: () => boolean = () => false, writes: StoredRecord[] = []): Store {
  return {
    async read() {
      if (isSilent()) await new Promise(() => {});
      return writes.at(-1) ?? null;
    },
    async write(_election, record, over) {
      if (isSilent()) await new Promise(() => {});
      if ((writes.at(-1)?.version ?? null) !== over) return null;
      const version = String(writes.length);
      writes.push({ ...record, version });
      return version;
    },
  };
}
