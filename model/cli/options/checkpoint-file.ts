/** Reads and writes checkpoint files. */

import {
  closeSync,
  constants,
  copyFileSync,
  fsyncSync,
  openSync,
  renameSync,
  rmSync,
  statSync,
  writeSync,
} from "node:fs";
import { dirname, resolve } from "node:path";
import { InputError } from "../../checker/index.ts";
import { readInChunks, reason } from "../input/read-bytes.ts";

/** The path of a file as the user typed it, and as an absolute path. */
export interface CheckpointPath {
  readonly path: string;
  readonly absolute: string;
}

/** Resolves a path that was typed, relative to `directory`. */
export function checkpointPath(path: string, directory: string): CheckpointPath {
  return { path, absolute: resolve(directory, path) };
}

/**
 * Checks early that a checkpoint can be written to a path. The first one may be written hours later.
 *
 * @throws InputError with the code `checkpoint-file` if it cannot
 */
export function checkWritable({ path, absolute }: CheckpointPath): void {
  const part = partOf(absolute);
  try {
    if (statSync(absolute, { throwIfNoEntry: false })?.isDirectory() === true) {
      throw Object.assign(new Error(), { code: "EISDIR" });
    }
    closeSync(openSync(part, "w"));
    rmSync(part);
  } catch (error) {
    throw new InputError(
      "checkpoint-file",
      `check: --checkpoint ${path} cannot be written: ${reason(error)}\nName a file in a directory that exists and can be written to.`,
    );
  }
}

/** Whether there is a file under a path. */
export function exists({ absolute }: CheckpointPath): boolean {
  try {
    return statSync(absolute, { throwIfNoEntry: false }) !== undefined;
  } catch {
    // Reading or writing it will give the reason.
    return true;
  }
}

/**
 * Writes a checkpoint completely or not at all. It goes to a file beside the old one, and
 * replaces that file when all of it is on the disk.
 *
 * @throws Error from the file system; the old file is unchanged then
 */
export function writeWhole({ absolute }: CheckpointPath, chunks: Iterable<Uint8Array>): void {
  const part = partOf(absolute);
  try {
    synced(part, "w", (file) => {
      for (const chunk of chunks) {
        for (let from = 0; from < chunk.length; ) from += writeSync(file, chunk, from);
      }
    });
    renameSync(part, absolute);
  } catch (error) {
    rmSync(part, { force: true });
    throw error;
  }
  // The new name is on the disk only after its directory is synchronized. Windows cannot open directories.
  if (process.platform !== "win32") synced(dirname(absolute), "r", () => {});
}

/**
 * The bytes of a checkpoint. Each chunk is overwritten by the next.
 *
 * @throws InputError with the code `checkpoint-file` if it cannot be read
 */
export function readChunks({ path, absolute }: CheckpointPath): Iterable<Uint8Array> {
  return readInChunks({
    path: `check: --resume ${path}`,
    absolute,
    mostBytes: Number.POSITIVE_INFINITY,
    code: "checkpoint-file",
    remedy: "Name a file that --checkpoint has written; its path is relative to the current directory.",
  });
}

/**
 * Copies a checkpoint to an unused name beside it, and returns that name.
 *
 * @throws InputError with the code `checkpoint-file` if it cannot
 */
export function keepCopy({ path, absolute }: CheckpointPath): string {
  for (let number = 1; ; number++) {
    const suffix = number === 1 ? ".old" : `.old${number}`;
    try {
      copyFileSync(absolute, absolute + suffix, constants.COPYFILE_EXCL | constants.COPYFILE_FICLONE);
      return path + suffix;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "EEXIST") continue;
      throw new InputError(
        "checkpoint-file",
        `check: the algorithm has changed since ${path} was written, and that file cannot be copied: ${reason(error)}\nDelete it, and run the command without --resume.`,
      );
    }
  }
}

function partOf(absolute: string): string {
  return `${absolute}.part`;
}

function synced(path: string, flags: "r" | "w", work: (file: number) => void): void {
  const file = openSync(path, flags);
  try {
    work(file);
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
}
