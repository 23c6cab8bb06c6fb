/** Reads a file, a pipe or a device in chunks, up to a limit. */
import { closeSync, constants, fstatSync, openSync, readSync } from "node:fs";
import { InputError, said } from "../../checker/util/errors.ts";
import { formatSize } from "../../output/input/limits.ts";

/** A file to read, its limit, and the error if it cannot be read. */
export interface InputFile {
  /** The path as the user typed it. */
  readonly path: string;
  readonly absolute: string;
  readonly mostBytes: number;
  readonly code: string;
  readonly remedy: string;
}

/** How long a pipe may be without a writer before its first byte, in milliseconds. */
const writerWaitMs = 3_000;

/**
 * The bytes of a file. Each chunk is overwritten by the next.
 *
 * @throws InputError with the code of the file if it cannot be read or is too large
 */
export function* readBytes({ path, absolute, mostBytes, code, remedy }: InputFile): Generator<Uint8Array, void> {
  const refuse = (why: string): InputError => new InputError(code, `${path} cannot be read: ${why}\n${remedy}`);
  const tooLarge = `it is larger than the limit of ${formatSize(mostBytes)}`;
  const chunk = new Uint8Array(2 ** 18);
  let file: number | undefined;
  try {
    // Otherwise a named pipe without a writer blocks forever.
    file = openSync(absolute, constants.O_RDONLY | (constants.O_NONBLOCK ?? 0));
    const status = fstatSync(file);
    if (status.size > mostBytes) throw refuse(tooLarge);
    const end = performance.now() + writerWaitMs;
    for (let total = 0; ; ) {
      const length = readChunk(file, chunk);
      total += length;
      // Pipes and devices have no size.
      if (total > mostBytes) throw refuse(tooLarge);
      if (length > 0) yield chunk.subarray(0, length);
      else if (total > 0 || !status.isFIFO()) return;
      else if (performance.now() > end) throw refuse("it is a pipe to which nothing was written");
      else pause();
    }
  } catch (error) {
    if (error instanceof InputError) throw error;
    throw refuse((error as NodeJS.ErrnoException).code === "ENOENT" ? "there is no such file" : reason(error));
  } finally {
    if (file !== undefined) closeSync(file);
  }
}

/** Reads the next bytes, and waits while the writer of a pipe is busy. Returns their number: 0 at the end. */
function readChunk(file: number, chunk: Uint8Array): number {
  for (;;) {
    try {
      return readSync(file, chunk);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "EAGAIN") throw error;
      pause();
    }
  }
}

function pause(): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
}

/** Explains an error from the file system. */
export function reason(error: unknown): string {
  const { code = "" } = error as NodeJS.ErrnoException;
  return reasons[code] ?? said(error);
}

const reasons: Readonly<Record<string, string>> = {
  EACCES: "permission denied",
  EPERM: "permission denied",
  EROFS: "the file system is read-only",
  EISDIR: "it is a directory",
  ENOENT: "there is no such file or directory",
  ENOTDIR: "a part of the path is a file, not a directory",
  ENOSPC: "the disk is full",
  EDQUOT: "the disk quota is used up",
  EFBIG: "the file is too large",
};
