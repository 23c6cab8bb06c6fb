/** A new program starts while the old one still has the directory, as under `pm2 reload`. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { freePorts } from "../test/ports.ts";
import { createElector, type Elector } from "./index.ts";

interface Machine {
  readonly old: Elector;
  readonly warnings: readonly string[];
  readonly freeAddress: string;
  start(more?: object): Promise<Elector>;
}

async function startOld(): Promise<Machine> {
  const dataDir = mkdtempSync(join(tmpdir(), "interregnum-lock-"));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  const [web, freeAddress] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`) as [string, string];
  const warnings: string[] = [];
  const start = async (more: object = {}): Promise<Elector> => {
    const options = { id: "web", processes: { web }, dataDir, tickMs: 20, firstEpoch: 0, ...more };
    const elector = await createElector({ ...options, onWarning: ({ code }) => warnings.push(code) });
    onTestFinished(() => elector.close());
    return elector;
  };
  return { old: await start(), warnings, freeAddress, start };
}

// Other systems have no such lock.
describe.runIf(process.platform === "linux" || process.platform === "win32")("The new program", () => {
  test("warns, waits for the old one, and goes on from its file", async () => {
    const { old, warnings, start } = await startOld();
    const starting = start();
    const { epoch } = (await old.whenLeader())!;
    await vi.waitUntil(() => warnings.length > 0, 5_000);
    await old.close();
    expect((await (await starting).whenLeader())!.epoch).toBe(epoch! + 1);
    expect(warnings).toEqual(["locked"]);
  });

  test("throws after graceMs and ten seconds if the old one stays", { tags: ["long", "gate"] }, async () => {
    const { old, freeAddress, start } = await startOld();
    const sinceMs = performance.now();
    expect(
      await Promise.allSettled([start({ graceMs: 2_000 }), start({ graceMs: 0, listen: freeAddress })]),
    ).toMatchObject([
      { reason: { code: "listen" } },
      { reason: { code: "locked", message: expect.stringMatching(/another program uses it for process/) } },
    ]);
    expect(performance.now() - sinceMs).toBeGreaterThanOrEqual(12_000);
    expect(await old.whenLeader()).not.toBeNull();
  });

  test("does not wait for a port that is in use by another process", async () => {
    const { warnings, freeAddress, start } = await startOld();
    const startAs = (id: string): Promise<Elector> => start({ id, processes: { [id]: freeAddress } });
    await startAs("first");
    await expect(startAs("second")).rejects.toMatchObject({ code: "listen" });
    expect(warnings).toEqual([]);
  });
});
