// @module-tag long
/** The program that forwards HTTP requests, from the text of its page, as real processes over PostgreSQL. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import { atHome } from "../../../../docs/test/snippets.ts";
import { freePorts } from "../ports.ts";
import { readRecipe } from "../recipe.ts";
import { postgresKinds } from "./servers/kinds/postgres.ts";
import { clientsFolder } from "./servers/kinds.ts";
import { startPostgres } from "./servers/servers.ts";

const isPassedOver = postgresKinds[0]!.missing !== null && process.env["INTERREGNUM_RUNTIMES"] !== "all";

async function post(port: number, headers: Record<string, string> = {}): Promise<string> {
  const response = await fetch(`http://127.0.0.1:${port}`, { method: "POST", body: "order", headers });
  return `${response.status} ${await response.text()}`;
}

/** Posts until a leader answers, as the page tells clients to. */
function reachLeader(port: number): Promise<{ readonly port: number; readonly epoch: number }> {
  const attempt = async (): ReturnType<typeof reachLeader> => {
    const answer = await post(port);
    const found = /^200 .*:(\d+) has handled order in epoch (\d+)$/.exec(answer) ?? expect.unreachable(answer);
    return { port: Number(found[1]), epoch: Number(found[2]) };
  };
  return vi.waitFor(attempt, { timeout: 60_000, interval: 100 });
}

test.skipIf(isPassedOver)(
  "Requests reach the leader after a pause, a shutdown and a kill, and never loop",
  async () => {
    const server = await startPostgres();
    const children = new Map<number, ChildProcess>();
    onTestFinished(async () => {
      for (const child of children.values()) child.kill("SIGKILL");
      await server.close();
    });
    const program = atHome(readRecipe("reference/hosts/README.md", "Reach the leader"), clientsFolder);
    const start = (port: number): void => {
      const env = { PORT: `${port}`, PGHOST: "127.0.0.1", PGPORT: `${server.port}`, PGUSER: "postgres" };
      const options = ["--import", "tsx", "--input-type=module", "--eval", program];
      children.set(port, spawn(process.execPath, options, { cwd: clientsFolder, env, stdio: "inherit" }));
    };
    const end = (port: number, signal: NodeJS.Signals): Promise<unknown> => {
      const child = children.get(port)!;
      children.delete(port);
      child.kill(signal);
      return once(child, "exit");
    };
    const findOther = (port: number): number => [...children.keys()].find((other) => other !== port)!;

    for (const port of await freePorts(3)) start(port);
    await Promise.all([...children.keys()].map(reachLeader));
    const first = await reachLeader(findOther(0));
    const follower = findOther(first.port);
    expect(await reachLeader(follower)).toEqual(first);
    expect(await post(follower, { "x-for-leader": "1" })).toBe("421 this process does not lead");

    children.get(first.port)!.kill("SIGSTOP");
    await sleep(100);
    const missed = reachLeader(first.port);
    expect(await post(follower)).toMatch(/^503 .*no longer known to lead/);
    const second = await reachLeader(follower);
    children.get(first.port)!.kill("SIGCONT");
    expect((await missed).epoch).toBeGreaterThan(first.epoch);

    const others = [...children.keys()].filter((port) => port !== second.port);
    const answers = others.map((port) => post(port));
    const traffic = setInterval(() => answers.push(...others.map((port) => post(port))), 20);
    expect(await end(second.port, "SIGTERM").finally(() => clearInterval(traffic))).toEqual([0, null]);
    expect((await Promise.all(answers)).filter((each) => !each.startsWith("200 "))).toEqual([]);
    const third = await reachLeader(first.port);
    expect(third.epoch).toBeGreaterThan(second.epoch);

    // The record still has the address of the new process. Its very first answer must be its own, as the leader.
    await end(findOther(third.port), "SIGKILL");
    await end(third.port, "SIGKILL");
    start(third.port);
    const answer = await vi.waitFor(() => post(third.port), { timeout: 60_000, interval: 50 });
    const [text, epoch] = answer.split(" in epoch ");
    expect(text).toBe(`200 http://127.0.0.1:${third.port} has handled order`);
    expect(Number(epoch)).toBeGreaterThan(third.epoch);
  },
);
