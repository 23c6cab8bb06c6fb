/** The durable state of a process: one small file, which is always replaced as a whole. */
import { mkdir, open, readFile, rename } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { HostError } from "../portable/error.ts";

/** How long a file may be in use by another program, such as a virus scanner, in milliseconds. */
const busyMs = 2_000;

/** The functions of the file system that a disk uses. */
export type FileSystem = Pick<typeof import("node:fs/promises"), "mkdir" | "open" | "readFile" | "rename">;

/** The file of one process. */
export class Disk {
  readonly path: string;
  readonly #directory: string;
  readonly #fs: FileSystem;

  constructor(directory: string, id: ProcessId, fs: FileSystem = { mkdir, open, readFile, rename }) {
    this.#fs = fs;
    this.#directory = directory;
    this.path = join(directory, `process-${id}.json`);
  }

  /** Creates the directory if it is missing, so that it also survives a power failure. */
  async make(): Promise<void> {
    const first = await this.#fs.mkdir(this.#directory, { recursive: true });
    if (first === undefined) return;
    const top = dirname(resolve(first));
    for (let made = resolve(this.#directory); made !== top; made = dirname(made)) {
      // A program may have the right to write into a directory, but not to open it.
      await this.#sync(dirname(made)).catch(() => {});
    }
  }

  /**
   * The content of the file; `null` if there is none.
   *
   * @throws HostError `disk-unreadable`
   */
  async load(): Promise<string | null> {
    try {
      await this.make();
      return await this.#fs.readFile(this.path, "utf8");
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "ENOENT") return null;
      throw new HostError("disk-unreadable", `${this.path} cannot be read: ${(error as Error).message}`, {
        cause: error,
      });
    }
  }

  /**
   * Replaces the content of the file atomically. After this, it survives every crash.
   *
   * @throws HostError `disk-unwritable`
   */
  async save(text: string): Promise<void> {
    const fresh = `${this.path}.new`;
    try {
      const file = await this.#fs.open(fresh, "w", 0o600);
      try {
        await file.writeFile(text);
        await file.sync();
      } finally {
        await file.close();
      }
      await this.#rename(fresh);
      await this.#sync(this.#directory);
    } catch (error) {
      throw new HostError("disk-unwritable", `${this.path} cannot be written: ${(error as Error).message}`, {
        cause: error,
      });
    }
  }

  /** Flushes a directory, so that the names of its files survive, too. Windows cannot do this. */
  async #sync(path: string): Promise<void> {
    if (process.platform === "win32") return;
    const directory = await this.#fs.open(path, "r");
    try {
      await directory.sync();
    } finally {
      await directory.close();
    }
  }

  /** Renames the new file. On Windows this fails while another program reads the old one, so it is tried again. */
  async #rename(fresh: string): Promise<void> {
    const end = Date.now() + busyMs;
    for (let waitMs = 5; ; waitMs *= 2) {
      try {
        await this.#fs.rename(fresh, this.path);
        return;
      } catch (error) {
        const isBusy = ["EPERM", "EACCES", "EBUSY"].includes((error as NodeJS.ErrnoException).code ?? "");
        if (!isBusy || Date.now() + waitMs > end) throw error;
        await new Promise((resume) => setTimeout(resume, waitMs));
      }
    }
  }
}
