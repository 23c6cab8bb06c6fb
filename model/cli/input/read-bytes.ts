/** Reads the bytes of a file or a pipe, up to a limit. A read from a pipe waits for its writer, as `cat` does. */
import { closeSync, openSync, readSync, statSync } from "node:fs";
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

/**
 * The bytes of a file.
 *
 * @throws InputError with the code of the file if it cannot be read or is too large
 */
export function readBytes(file: InputFile): Uint8Array {
  return Buffer.concat(Array.from(readInChunks(file), (chunk) => chunk.slice()));
}

/** Like {@link readBytes}, for logs and checkpoints, which have gigabytes. Each chunk is overwritten by the next. */
export function* readInChunks(file: InputFile): Generator<Uint8Array, void> {
  const chunk = new Uint8Array(2 ** 18);
  let descriptor: number | undefined;
  try {
    checkFile(file);
    descriptor = openSync(file.absolute, "r");
    for (let total = 0; ; ) {
      const length = readSync(descriptor, chunk);
      if (length === 0) return;
      total += length;
      checkSize(total, file);
      yield chunk.subarray(0, length);
    }
  } catch (error) {
    throw error instanceof InputError ? error : refuse(file, reason(error));
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

function checkFile(file: InputFile): void {
  const status = statSync(file.absolute, { throwIfNoEntry: false });
  if (status === undefined) throw refuse(file, "there is no such file");
  if (status.isCharacterDevice() || status.isBlockDevice()) throw refuse(file, "it is a device, not a file or a pipe");
  checkSize(status.size, file);
}

function checkSize(bytes: number, file: InputFile): void {
  const { mostBytes } = file;
  if (bytes > mostBytes) throw refuse(file, `it is larger than the limit of ${formatSize(mostBytes)}`);
}

function refuse({ path, code, remedy }: InputFile, why: string): InputError {
  return new InputError(code, `${path} cannot be read: ${why}\n${remedy}`);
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
