import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import * as files from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import type { Kept } from "../portable/kept.ts";
import { formatKept, type Owner, parseKept } from "../stored-text.ts";
import { type FileSystem, Disk as TextFile } from "./disk.ts";

const owner = { cluster: "c", process: 1, protocol: "raft" };

/** The file of a process, read and written in the format of the host. */
class Disk {
  readonly path: string;
  readonly #file: TextFile;
  readonly #owner: Owner;

  constructor(directory: string, whose: Owner, fs?: FileSystem) {
    this.#file = new TextFile(directory, whose.process, fs);
    this.#owner = whose;
    this.path = this.#file.path;
  }

  async load(): Promise<Kept | null> {
    const text = await this.#file.load();
    return text === null ? null : parseKept(text, this.#owner, this.path);
  }

  save(kept: Kept): Promise<void> {
    return this.#file.save(formatKept(kept, this.#owner));
  }
}

const fresh = (): Disk => new Disk(mkdtempSync(join(tmpdir(), "interregnum-disk-")), owner);

describe("the disk of a process", () => {
  test("is empty before the first write, and then holds the last one", async () => {
    const disk = fresh();
    expect(await disk.load()).toBeNull();
    for (const incarnation of [1, 2]) await disk.save({ incarnation, durable: { term: incarnation } });
    expect(await disk.load()).toEqual({ incarnation: 2, durable: { term: 2 } });
    expect(readdirSync(join(disk.path, ".."))).toEqual(["process-1.json"]);
  });

  test("keeps the previous content if a write was interrupted", async () => {
    const disk = fresh();
    await disk.save({ incarnation: 1, durable: "old" });
    writeFileSync(`${disk.path}.new`, '{"format":1,"clus');
    expect(await disk.load()).toEqual({ incarnation: 1, durable: "old" });
  });

  test.each([
    ["was trimmed", (text: string) => text.trim()],
    ["has the line ends of Windows", (text: string) => text.replaceAll("\n", "\r\n")],
    ["has a further empty line", (text: string) => `${text}\n`],
  ])("reads a file that %s", async (_, change) => {
    const disk = fresh();
    await disk.save({ incarnation: 1, durable: "old" });
    writeFileSync(disk.path, change(readFileSync(disk.path, "utf8")));
    expect(await disk.load()).toEqual({ incarnation: 1, durable: "old" });
  });

  test.each([
    ["cut off", (text: string) => text.slice(0, -5)],
    ["empty", () => ""],
    ["changed", (text: string) => text.replace('"old"', '"odd"')],
    ["longer", (text: string) => `${text}x`],
  ])("is refused where it is damaged: %s", async (_, damage) => {
    const disk = fresh();
    await disk.save({ incarnation: 1, durable: "old" });
    writeFileSync(disk.path, damage(readFileSync(disk.path, "utf8")));
    await expect(disk.load()).rejects.toThrow(
      expect.objectContaining({ code: "disk-damaged", message: expect.stringContaining(disk.path) }),
    );
  });

  test.each([{ cluster: "d" }, { process: 2 }, { protocol: "bully" }])(
    "is refused if it belongs to another process: %j",
    async (other) => {
      const disk = fresh();
      await disk.save({ incarnation: 1, durable: null });
      const stranger = new Disk(join(disk.path, ".."), { ...owner, ...other });
      writeFileSync(stranger.path, readFileSync(disk.path));
      await expect(stranger.load()).rejects.toMatchObject({ code: "disk-foreign" });
    },
  );

  test("flushes the parent of each directory that it creates", async () => {
    const top = mkdtempSync(join(tmpdir(), "interregnum-disk-"));
    const synced: string[] = [];
    const open: typeof files.open = async (...given) => {
      const file = await files.open(...given);
      const sync = file.sync.bind(file);
      file.sync = () => {
        synced.push(String(given[0]));
        return sync();
      };
      return file;
    };
    await new Disk(join(top, "a", "b"), owner, { ...files, open }).load();
    expect(synced.sort()).toEqual([top, join(top, "a")]);
  });

  test("repeats a rename that another program blocks, but not forever", { tags: ["long", "gate"] }, async () => {
    const busy = Object.assign(new Error("operation not permitted"), { code: "EPERM" });
    let failures = 2;
    const rename: typeof files.rename = (from, to) => (failures-- > 0 ? Promise.reject(busy) : files.rename(from, to));
    const disk = new Disk(join(fresh().path, ".."), owner, { ...files, rename });
    await disk.save({ incarnation: 1, durable: null });
    expect([await disk.load(), failures]).toEqual([{ incarnation: 1, durable: null }, -1]);
    failures = Number.POSITIVE_INFINITY;
    await expect(disk.save({ incarnation: 2, durable: null })).rejects.toMatchObject({ code: "disk-unwritable" });
  });

  test("reports that it cannot be written", async () => {
    const disk = new Disk(join(fresh().path, "..", "missing"), owner);
    await expect(disk.save({ incarnation: 1, durable: null })).rejects.toMatchObject({ code: "disk-unwritable" });
  });
});
