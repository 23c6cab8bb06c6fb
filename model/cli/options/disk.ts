/** The option `--disk`: a file for states that do not fit in memory. */

import { closeSync, openSync, readSync, rmSync, statSync, writeSync } from "node:fs";
import { join, resolve } from "node:path";
import { type Disk, InputError } from "../../checker/index.ts";
import { reason } from "../input/read-bytes.ts";
import { memoryThere } from "../process/memory.ts";
import type { Terminal } from "../process/terminal.ts";
import type { Given } from "./options.ts";

/** The option of disks. */
export const diskOptions = {
  disk: {
    takes: "word",
    value: "DIR",
    words: "Move states to this directory when they fill half of --memory. Works breadth first, in one thread",
  },
} as const;

/** A disk that can be used until it is closed. */
export interface OpenDisk {
  readonly disk?: Disk;
  /** Removes the file. */
  close(): void;
}

/** Above this share of the memory, states go to disk wherever possible. The last tenth of the memory is never used. */
const crowded = 0.8;

/**
 * Opens the disk of the option `--disk`.
 *
 * @param asked - the memory that the process may use, in bytes; all of it by default
 * @throws InputError with the code `disk` if there is no such directory, or it cannot be written to
 */
export function diskFrom(
  { disk: path }: Given<typeof diskOptions>,
  { directory, err, progress }: Terminal,
  asked: number = Number.POSITIVE_INFINITY,
): OpenDisk {
  if (path === undefined) return { close: () => {} };
  const { file, remove } = opened(path, resolve(directory, path));
  let isReported = false;
  const most = Math.min(asked, memoryThere());
  const half = Math.max(0, 0.9 * most - process.memoryUsage.rss()) / 2;
  const disk: Disk = {
    get room() {
      return process.memoryUsage.rss() > crowded * most ? 0 : half;
    },
    write: (at, bytes) => {
      try {
        for (let done = 0; done < bytes.length; ) {
          done += writeSync(file, bytes, done, bytes.length - done, at + done);
        }
        return true;
      } catch (error) {
        if (!isReported) {
          progress?.(null);
          err(
            `interregnum: cannot write more states to --disk ${path}: ${reason(error)}. The run continues in memory.`,
          );
        }
        isReported = true;
        return false;
      }
    },
    read: (at, bytes) => {
      let done = 0;
      let why = "the file has become shorter";
      try {
        for (let read = -1; read !== 0 && done < bytes.length; done += read) {
          read = readSync(file, bytes, done, bytes.length - done, at + done);
        }
      } catch (error) {
        why = reason(error);
      }
      if (done === bytes.length) return;
      throw new InputError(
        "disk",
        `check: cannot read the states on --disk ${path}: ${why}\nCheck the disk, and start again.`,
      );
    },
  };
  return {
    disk,
    close: () => {
      closeSync(file);
      remove();
    },
  };
}

/**
 * Creates a file that no other program uses. It is gone when this program ends, even if
 * the program is killed, because its name is removed at once. Windows does not allow this.
 */
function opened(path: string, directory: string): { readonly file: number; remove(): void } {
  const name = join(directory, `interregnum-${process.pid}.states`);
  try {
    if (statSync(directory).isDirectory() === false) throw Object.assign(new Error(), { code: "ENOTDIR" });
    const file = openSync(name, "wx+");
    const remove = (): void => rmSync(name, { force: true });
    if (process.platform !== "win32") remove();
    return { file, remove };
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const [why, remedy] =
      code === "EEXIST"
        ? [`${name} is left over from another run`, "Delete it, or choose another directory."]
        : [
            code === "ENOTDIR" ? "it is not a directory" : reason(error),
            "Choose a directory that exists and is writable.",
          ];
    throw new InputError("disk", `check: --disk ${path} cannot be used: ${why}\n${remedy}`);
  }
}
