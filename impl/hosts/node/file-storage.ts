/** The storage of a process in its data directory. */
import type { ProcessId } from "../../../spec/vocabulary.ts";
import type { Storage } from "../portable/storage.ts";
import { Disk } from "./disk.ts";
import { locked } from "./lock.ts";

/** The file of a process. It is locked from the first `load` until `close`. */
export function createFileStorage(id: ProcessId, dataDir: string): Storage {
  const disk = new Disk(dataDir, id);
  let unlock: (() => Promise<void>) | undefined;
  return {
    name: disk.path,
    async load() {
      // `disk.load` reports the problem if the directory cannot be used.
      const isThere = await disk.make().then(
        () => true,
        () => false,
      );
      if (isThere) unlock ??= await locked(dataDir, id);
      return disk.load();
    },
    save: (text) => disk.save(text),
    close: () => unlock?.(),
  };
}
