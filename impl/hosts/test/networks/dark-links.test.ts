// @module-tag long
/**
 * Elections on a network with links that go dark: nothing arrives any more, and no connection is closed. Each
 * process has its own machine and the default settings. If no network namespaces can be created, the tests
 * are skipped with the reason, or fail with INTERREGNUM_RUNTIMES=all.
 */
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { now, Reigns, type Sight } from "../stores/processes/reigns.ts";
import { storeKinds } from "../stores/servers/kinds.ts";
import { missingNamespaces, TestNetwork } from "./namespaces.ts";
import type { MemberSetup } from "./processes/member.ts";
import type { ServeSetup } from "./processes/serve.ts";

const mustRun = process.env["INTERREGNUM_RUNTIMES"] === "all";
const later = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
/** On an idle machine, there is a new leader within three seconds. This machine may be busy. */
const limitMs = 20_000;

const size = 3;
/** The machine of the store. */
const storeMachine = size + 1;

const all: readonly number[] = [1, 2, 3];
const others = (machine: number): readonly number[] => all.filter((other) => other !== machine);

/** Machines on a network, and their leaders so far. */
class Experiment {
  readonly network: TestNetwork;
  readonly directory: string = mkdtempSync(join(tmpdir(), "interregnum-dark-"));
  readonly reigns: Reigns = new Reigns();
  readonly #children: ChildProcess[] = [];
  readonly #lastSights = new Map<number, Sight>();

  constructor(machines: number) {
    this.network = new TestNetwork(machines);
  }

  run(machine: number, name: "member" | "serve", setup: MemberSetup | ServeSetup): ChildProcess {
    const child = this.network.run(machine, fileURLToPath(new URL(`./processes/${name}.ts`, import.meta.url)), setup);
    this.#children.push(child);
    return child;
  }

  /** Starts an election between all machines. It waits for their programs, since a busy machine loads them slowly. */
  async begin(setupOf: (machine: number) => MemberSetup): Promise<void> {
    await Promise.all(all.map((machine) => this.#startMember(machine, setupOf(machine))));
  }

  #startMember(machine: number, setup: MemberSetup): Promise<void> {
    return new Promise((resolve, reject) => {
      const child = this.run(machine, "member", setup);
      child.on("exit", () => reject(new Error(`the process on machine ${machine} has ended before it started`)));
      child.on("message", (message: Sight | "started") => {
        if (message === "started") return resolve();
        this.reigns.see(machine, message);
        this.#lastSights.set(machine, message);
      });
    });
  }

  /** Waits until one of these machines leads, and returns which. */
  async leaderAmong(machines: readonly number[], what: string): Promise<number> {
    const begun = now();
    for (;;) {
      const leader = machines.find((machine) => (this.#lastSights.get(machine)?.before ?? 0) > begun);
      if (leader !== undefined) {
        console.log(`${what}: a leader after ${((now() - begun) / 1_000).toFixed(2)} s`);
        return leader;
      }
      if (now() - begun > limitMs) throw new Error(`${what}: nobody leads`);
      await later(5);
    }
  }

  /** The processes end when their parent disconnects. */
  async close(): Promise<void> {
    const ended = this.#children.filter(({ exitCode }) => exitCode === null).map((child) => once(child, "exit"));
    for (const child of this.#children) if (child.connected) child.disconnect();
    await Promise.all(ended);
    this.network.close();
    rmSync(this.directory, { recursive: true, force: true });
  }
}

async function tried(machines: number, experiment: (x: Experiment) => Promise<void>): Promise<void> {
  const x = new Experiment(machines);
  try {
    await experiment(x);
  } finally {
    await x.close();
  }
}

// They wait most of the time, so they can run at the same time.
describe
  .skipIf(missingNamespaces !== null && !mustRun)
  .concurrent(missingNamespaces === null ? "a link that goes dark" : `passed over: ${missingNamespaces}`, () => {
    test("between processes: the others have a leader, and it goes on when the link is back", () =>
      tried(size, async (x) => {
        const processes = Object.fromEntries(all.map((each) => [`web-${each}`, `${x.network.address(each)}:7000`]));
        await x.begin((machine) => ({ id: `web-${machine}`, processes, dataDir: x.directory }));
        const first = await x.leaderAmong(all, "processes, at the beginning");
        x.network.darken(first);
        await x.leaderAmong(others(first), "processes, the leader's link is dark");
        await later(2_000);
        x.network.lighten(first);
        await later(1_000);
        for (const machine of all) x.network.darken(machine);
        await later(10_000);
        for (const machine of all) x.network.lighten(machine);
        await x.leaderAmong(all, "processes, all were dark for ten seconds");
        expect(x.reigns.shared).toEqual([]);
      }));

    test.each(["Redis with ioredis", "PostgreSQL with pg"])("to %s: another process leads", (store) =>
      tried(storeMachine, async (x) => {
        expect(storeKinds.find(({ name }) => name === store)!.missing).toBeNull();
        await once(x.run(storeMachine, "serve", { store, port: 7000 }), "message");
        await x.begin(() => ({ store, host: x.network.address(storeMachine), port: 7000 }));
        const first = await x.leaderAmong(all, `${store}, at the beginning`);
        x.network.darken(first);
        await x.leaderAmong(others(first), `${store}, the leader's link is dark`);
        x.network.lighten(first);
        x.network.darken(storeMachine);
        await later(10_000);
        x.network.lighten(storeMachine);
        await x.leaderAmong(all, `${store}, the store was dark for ten seconds`);
        // The machines share a clock, so there is also only one leader at a time.
        expect(x.reigns.complaints()).toEqual([]);
      }),
    );
  });
