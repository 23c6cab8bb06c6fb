import { closeSync, fstatSync, openSync, readdirSync, readSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { BootEntry } from "../log.ts";

/**
 * The finished log files of one process, the oldest first. Files without the field `part` were written when logs had
 * no limit. They do not count, and are never deleted.
 */
export class LogQuota {
  readonly #files: { readonly path: string; readonly bytes: number }[] = [];

  constructor(directory: string, { process, cluster }: BootEntry) {
    const pattern = new RegExp(`^process-${process}-(\\d+)(?:-(\\d+))?\\.ndjson$`);
    const found = readdirSync(directory).flatMap((name) => {
      const [, incarnation, part = 1] = pattern.exec(name) ?? [];
      return incarnation === undefined ? [] : [{ name, incarnation: Number(incarnation), part: Number(part) }];
    });
    for (const { name, part } of found.sort((a, b) => a.incarnation - b.incarnation || a.part - b.part)) {
      const path = join(directory, name);
      const bytes = measureIfBeginsWith(path, `${JSON.stringify({ part, cluster }).slice(0, -1)},`);
      if (bytes !== null) this.add(path, bytes);
    }
  }

  add(path: string, bytes: number): void {
    this.#files.push({ path, bytes });
  }

  /** Deletes the oldest files until the others fit into this size. Returns whether it has deleted any. */
  shrinkTo(mostBytes: number): boolean {
    const count = this.#files.length;
    for (let bytes = this.#files.reduce((sum, file) => sum + file.bytes, 0); bytes > mostBytes; ) {
      const oldest = this.#files[0]!;
      rmSync(oldest.path, { force: true });
      this.#files.shift();
      bytes -= oldest.bytes;
    }
    return this.#files.length < count;
  }
}

/** The size of a file; `null` if it begins with another text, or cannot be read. */
function measureIfBeginsWith(path: string, text: string): number | null {
  let file: number | undefined;
  try {
    file = openSync(path, "r");
    const head = Buffer.alloc(Buffer.byteLength(text));
    readSync(file, head);
    return head.toString() === text ? fstatSync(file).size : null;
  } catch {
    return null;
  } finally {
    if (file !== undefined) closeSync(file);
  }
}
