/** The durable state of a process: one small file, which is always replaced as a whole. */
import { mkdir, open, readFile, rename } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { checksum } from "../checksum.ts";
import { HostError } from "./error.ts";

/** The content of the file. */
export interface Kept {
  /** The incarnation that wrote it. */
  readonly incarnation: number;
  readonly durable: unknown;
  /** The processes of the election, in ascending order; absent in files of the first release. */
  readonly members?: readonly ProcessId[];
  /** The length of the tick in milliseconds; absent in files of the first two releases. */
  readonly tickMs?: number;
  /** Earlier lists of processes, as long as processes with these lists may still take part. */
  readonly former?: readonly (readonly ProcessId[])[];
}

/** The owner of a file. Files of other owners are refused. */
export interface Owner {
  readonly cluster: string;
  readonly process: ProcessId;
  readonly protocol: string;
}

const format = 1;

/** Algorithms with the same durable state. They can read each other's files. */
const relatives: readonly (readonly string[])[] = [["raft", "raft-production"]];

/** How long a file may be in use by another program, such as a virus scanner, in milliseconds. */
const busyMs = 2_000;

/** The functions of the file system that a disk uses. */
export type FileSystem = Pick<typeof import("node:fs/promises"), "mkdir" | "open" | "readFile" | "rename">;

/** The file of one process. */
export class Disk {
  readonly path: string;
  readonly #directory: string;
  readonly #owner: Owner;
  readonly #fs: FileSystem;

  constructor(directory: string, owner: Owner, fs: FileSystem = { mkdir, open, readFile, rename }) {
    this.#fs = fs;
    this.#directory = directory;
    this.#owner = owner;
    this.path = join(directory, `process-${owner.process}.json`);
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
   * @throws HostError `disk-damaged`, `disk-foreign` or `disk-unreadable`. Continuing without the
   * file would be amnesia, so a person has to decide this.
   */
  async load(): Promise<Kept | null> {
    let text: string;
    try {
      await this.make();
      text = await this.#fs.readFile(this.path, "utf8");
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "ENOENT") return null;
      throw new HostError("disk-unreadable", `${this.path} cannot be read: ${(error as Error).message}`, {
        cause: error,
      });
    }
    const [body = "", sum = "", end] = text.split("\n");
    if (end !== "" || checksum(body) !== sum) {
      throw new HostError("disk-damaged", `${this.path} is damaged: its checksum does not fit\n${remedy}`);
    }
    const { format: written, ...file } = JSON.parse(body) as Kept & Owner & { format: number };
    const { cluster, process: id, protocol, ...kept } = file;
    const owner = { cluster, process: id, protocol };
    const isOurs =
      cluster === this.#owner.cluster && id === this.#owner.process && isRelative(protocol, this.#owner.protocol);
    if (written !== format || !isOurs) {
      const whose = `format ${written}, cluster “${owner.cluster}”, process ${owner.process}, protocol ${owner.protocol}`;
      throw new HostError(
        "disk-foreign",
        `${this.path} belongs to something else: ${whose}\nGive this process a directory of its own.`,
      );
    }
    return kept;
  }

  /**
   * Replaces the content of the file atomically. After this, it survives every crash.
   *
   * @throws HostError `disk-unwritable`
   */
  async save(kept: Kept): Promise<void> {
    const body = JSON.stringify({ format, ...this.#owner, ...kept });
    const fresh = `${this.path}.new`;
    try {
      const file = await this.#fs.open(fresh, "w", 0o600);
      try {
        await file.writeFile(`${body}\n${checksum(body)}\n`);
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

function isRelative(a: string, b: string): boolean {
  return a === b || relatives.some((family) => family.includes(a) && family.includes(b));
}

const remedy =
  "What this process promised the others is lost. Remove the file only if no other process has lost its own: then it comes back with nothing, as after a wiped disk, and the claims that are made under amnesia are all that holds.";
