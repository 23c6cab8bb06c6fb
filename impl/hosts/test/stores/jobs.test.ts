// @module-tag long
/** A job with a schedule in real processes, through kills, a pause, a deployment and a restart of the server. */
import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { isReported } from "../jobs/slot-reports.ts";
import { later, until } from "./election.ts";
import type { JobEvent, JobSetup } from "./processes/job-member.ts";
import { storeKinds, testDirectory } from "./servers/kinds.ts";
import type { Server } from "./servers/servers.ts";
import { isPassedOver } from "./servers/tools.ts";

function readEvents(file: string): readonly JobEvent[] {
  const lines = readFileSync(file, "utf8").split("\n");
  return lines.slice(0, -1).map((line) => JSON.parse(line));
}

async function start(setup: JobSetup): Promise<ChildProcess> {
  const program = new URL("processes/job-member.ts", import.meta.url);
  const child = fork(program, [JSON.stringify(setup)], { execArgv: ["--import", "tsx"] });
  onTestFinished(() => void child.kill("SIGKILL"));
  await once(child, "message");
  return child;
}

async function stop(child: ChildProcess): Promise<void> {
  child.kill("SIGTERM");
  expect(await once(child, "exit")).toEqual([0, null]);
}

/** @returns the epochs of the runs that were killed or paused */
async function playIncidents(setup: JobSetup, server: Server): Promise<readonly number[]> {
  /** Waits until the job has caught up, and a run has just begun. */
  const awaitRun = async (): Promise<{ readonly pid: number; readonly epoch: number }> => {
    const now = Date.now();
    const findLast = () => readEvents(setup.file).findLast((event) => event.type !== "warning");
    await until("a new slot begins", () => findLast()?.type === "begin" && findLast()!.slot > now);
    return findLast()!;
  };
  const first = await Promise.all([start(setup), start(setup)]);
  const killed = await awaitRun();
  for (const child of first) child.kill("SIGKILL");
  await later(2_000);

  const second = await Promise.all([start(setup), start(setup)]);
  const paused = await awaitRun();
  process.kill(paused.pid, "SIGSTOP");
  await awaitRun();
  process.kill(paused.pid, "SIGCONT");

  await awaitRun();
  await server.kill();
  await later(3_000);
  await server.start();

  const third = await start(setup);
  await awaitRun();
  await Promise.all(second.map(stop));
  await awaitRun();
  await stop(third);
  return [killed.epoch, paused.epoch];
}

describe.each(["PostgreSQL with pg", "Redis with ioredis"])("Over %s", (name) => {
  const kind = storeKinds.find((each) => each.name === name)!;

  async function prepare(options: Partial<JobSetup>): Promise<{ readonly server: Server; readonly setup: JobSetup }> {
    const server = await kind.serve!();
    const directory = testDirectory();
    onTestFinished(() => server.close().finally(directory.remove));
    const file = join(directory.path, "events");
    writeFileSync(file, "");
    return { server, setup: { kind: name, port: server.port, file, ...options } };
  }

  test.skipIf(isPassedOver(kind))("a slot that kills and throws has four attempts, one after another", async () => {
    const { setup } = await prepare({ catchUp: "all", retries: 3, retryDelayMs: 100 });
    const listRuns = () => readEvents(setup.file).filter((event) => event.type !== "warning");
    const first = await start(setup);
    await until("a slot runs", () => listRuns().length > 0);
    await stop(first);
    const badSlot = listRuns().at(-1)!.slot + 1_000;
    await Promise.all([1, 2, 3].map(() => start({ ...setup, badSlot })));
    await until("a later slot runs", () => listRuns().some(({ slot }) => slot > badSlot));

    const steps = listRuns().flatMap(({ slot, type }) => (slot === badSlot && type !== "abort" ? type : []));
    expect(steps).toEqual(Array(4).fill(["begin", "end"]).flat());
    const warnings = readEvents(setup.file).flatMap((event) => (event.type === "warning" ? event.message : []));
    expect(isReported(warnings, badSlot, "failed")).toBe(true);
  });

  test
    .skipIf(isPassedOver(kind))
    .each([{ catchUp: "latest" }, { catchUp: "all", retries: 3, retryDelayMs: 100 }] as const)(
    "with %j, each slot runs once or is reported, and runs do not overlap",
    async (options) => {
      const { server, setup } = await prepare(options);
      const repeats = setup.retries !== undefined;
      const halted = await playIncidents(setup, server);

      const events = readEvents(setup.file);
      const warnings = events.flatMap((event) => (event.type === "warning" ? event.message : []));
      const runs = events.filter((event) => event.type !== "warning");
      for (let slot = runs[0]!.slot; slot <= runs.at(-1)!.slot; slot += 1_000) {
        const count = (type: string): number => runs.filter((run) => run.slot === slot && run.type === type).length;
        const hasFailed = isReported(warnings, slot, "failed") || isReported(warnings, slot, "retried");
        const mayBeLost = !repeats && (hasFailed || isReported(warnings, slot, "missed"));
        if (!mayBeLost) expect(count("end")).toBeGreaterThan(0);
        if (!(repeats && hasFailed)) expect(count("begin")).toBeLessThan(2);
      }
      const working = new Set<number>();
      for (const { type, epoch } of runs.filter((run) => !halted.includes(run.epoch))) {
        if (type === "begin") working.add(epoch);
        else working.delete(epoch);
        expect(working.size).toBeLessThan(2);
      }
      expect(warnings.some((warning) => warning.includes("has missed"))).toBe(!repeats);
    },
  );
});
