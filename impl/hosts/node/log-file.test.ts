/** The logs of real processes at their limit of size, and on a full disk. */
import fs, { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { registry } from "../../../model/catalogue/registry.ts";
import { until } from "../../../model/cli/cluster/leader-watch.ts";
import { readLog } from "../../../model/cli/cluster/read-log.ts";
import { journalOf, journalsOf, type Validation, validated } from "../../../model/cli/cluster/validate.ts";
import { LogWriter } from "../log.ts";
import { freePorts } from "../test/ports.ts";
import { createElector, type Elector } from "./index.ts";

/** Gives the disk of the logs a number of free bytes, until the test ends. `vi.mock` would miss modules that are loaded. */
function limitDisk(free: number): { free: number } {
  const disk = { free };
  const { writeSync } = fs;
  const writing = vi.spyOn(fs, "writeSync").mockImplementation(((file: number, bytes: Buffer, from: number) => {
    if (disk.free === 0) throw Object.assign(new Error("no space left on device"), { code: "ENOSPC" });
    const written = writeSync(file, bytes, from, Math.min(disk.free, bytes.length - from));
    disk.free -= written;
    return written;
  }) as typeof writeSync);
  syncBuiltinESMExports();
  onTestFinished(() => {
    writing.mockRestore();
    syncBuiltinESMExports();
  });
  return disk;
}

let [dataDir, logDir] = ["", ""];
let electors: Elector[] = [];
let errors: { readonly code?: string }[] = [];

beforeEach(() => {
  dataDir = mkdtempSync(join(tmpdir(), "interregnum-data-"));
  logDir = mkdtempSync(join(tmpdir(), "interregnum-logs-"));
  [electors, errors] = [[], []];
});
afterEach(async () => {
  await closeAll();
  for (const directory of [dataDir, logDir]) rmSync(directory, { recursive: true });
});

async function start(size: number, logBytesMost: number): Promise<void> {
  const ports = await freePorts(size);
  const processes = Object.fromEntries(ports.map((port, index) => [index + 1, `127.0.0.1:${port}`]));
  const onError = (error: unknown): void => void errors.push(error as { code?: string });
  const options = { processes, dataDir, logDir, logBytesMost, tickMs: 10, firstEpoch: 0, onError };
  electors = await Promise.all(ports.map((_, index) => createElector({ id: index + 1, ...options })));
  await Promise.race(electors.map((elector) => elector.whenLeader()));
}

const closeAll = (): Promise<unknown> => Promise.all(electors.map((elector) => elector.close()));
const list = (): string[] => readdirSync(logDir).filter((name) => name !== "process-1-5.ndjson");
const read = (name: string): string => readFileSync(join(logDir, name), "utf8");

function validate(mayLackEnd = false): Validation {
  const journals = journalsOf(list().map((name) => journalOf(name, read(name), mayLackEnd)));
  return validated(registry["raft-production"]!.model, journals);
}

test("logs in several parts are validated as a whole, and a part must fit the one before it", async () => {
  await start(3, 200_000);
  expect(await until(() => list().some((name) => name.endsWith("-2.ndjson")), 30_000)).toBe(true);
  await closeAll();
  const validation = validate();
  expect(validation).toMatchObject({ deviation: null, boots: 3 });
  expect([validation.hasGaps, validation.messages > 0]).toEqual([undefined, true]);
  expect(validation.judgements.filter(({ isKept }) => isKept === false)).toEqual([]);

  const second = list().find((name) => name.endsWith("-2.ndjson"))!;
  const writer = new LogWriter();
  const lines = readLog(read(second)).entries.map((entry) =>
    writer.line(entry.type === "boot" ? { ...entry, resumed: { ...entry.resumed!, armed: ["other"] } } : entry),
  );
  writeFileSync(join(logDir, second), lines.join(""));
  expect(validate().deviation).toMatchObject({ path: second, line: 1 });
});

test("logs stay within their limit across restarts, and validate checks what is left", { tags: "long" }, async () => {
  const earlier = join(logDir, "process-1-5.ndjson");
  writeFileSync(earlier, `{"type":"boot"${" ".repeat(200_000)}`);
  for (let round = 0; round < 2; round++) {
    const old = list();
    await start(2, 100_000);
    const measure = (id: number): number =>
      list()
        .filter((name) => name.startsWith(`process-${id}-`))
        .reduce((sum, name) => sum + statSync(join(logDir, name)).size, 0);
    let most = 0;
    const isRotated = (): boolean => {
      most = Math.max(most, measure(1), measure(2));
      return list().some((name) => !old.includes(name) && name.endsWith("-12.ndjson"));
    };
    expect(await until(isRotated, 60_000)).toBe(true);
    await closeAll();
    expect(most).toBeLessThanOrEqual(100_000);
    const validation = validate();
    expect(validation).toMatchObject({ deviation: null, hasGaps: true });
    expect(validation.leaders.length).toBeGreaterThan(0);
    expect(validation.judgements).toContainEqual({ claim: "one leader per epoch", kind: "always", isKept: true });
  }
  expect(statSync(earlier).size).toBeGreaterThan(200_000);
});

test("a full disk is reported once, and the election continues without a log that ends in mid-line", {
  tags: ["long", "gate"],
}, async () => {
  await start(1, 1e6);
  const disk = limitDisk(30);
  const reports = (): unknown[] => errors.filter(({ code }) => code === "log");
  expect(await until(() => reports().length > 0, 30_000)).toBe(true);
  expect(validate(true).deviation).toBeNull();
  // It boots again, while the disk is still full.
  electors[0]!.resign();
  await electors[0]!.whenLeader();
  expect([reports().length, list().length]).toEqual([1, 1]);
  disk.free = Number.POSITIVE_INFINITY;
  electors[0]!.resign();
  await electors[0]!.whenLeader();
  expect(validate(true)).toMatchObject({ deviation: null, hasGaps: true, boots: 2 });
});
