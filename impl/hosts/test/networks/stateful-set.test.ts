// @module-tag long
/** Real processes run the manual's code for a StatefulSet, and are resized as its controller does it. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { build } from "esbuild";
import { expect, onTestFinished, test, vi } from "vitest";
import { patched } from "../../../../model/museum/patch.ts";
import { freePorts } from "../ports.ts";

/** Builds the program of a pod. Its work needs two seconds to stop, and notes its beginning and its end in a file. */
async function buildPod(outfile: string, ports: readonly number[]): Promise<void> {
  const page = readFileSync(new URL("../../../../docs/reference/hosts/processes.md", import.meta.url), "utf8");
  const [, example = ""] = /### In a StatefulSet.*?```js\n(.*?)```/s.exec(page)!;
  const onLoopback = [
    [/`.*:7000`/.exec(example)![0], '"127.0.0.1:" + ports[names.indexOf(name)]'],
    [', listen: "0.0.0.0:7000"', ""],
    ["8080", 'ports[5 + names.indexOf(options.id)], "127.0.0.1"'],
  ] as const;
  const contents = `
    import { once } from "node:events";
    import { appendFileSync } from "node:fs";
    import { setTimeout as sleep } from "node:timers/promises";
    import { createElector } from "../../node/index.ts";
    const ports = ${JSON.stringify(ports)};
    const options = { id: process.env.NAME, dataDir: process.env.NAME };
    ${patched(example, onLoopback, "the manual")}
    process.once("SIGTERM", () => elector.close());
    await elector.lead(async ({ epoch, signal }) => {
      appendFileSync("works", epoch + " ");
      await once(signal, "abort");
      await sleep(2_000);
      appendFileSync("works", epoch + " ");
    });
    process.exit(0);`;
  const stdin = { contents, resolveDir: import.meta.dirname };
  await build({ stdin, outfile, bundle: true, format: "esm", platform: "node" });
}

class StatefulSet {
  readonly directory = mkdtempSync(join(tmpdir(), "interregnum-pods-"));
  readonly #pods = new Map<number, { readonly child: ChildProcess; readonly replicas: number }>();
  readonly #ports: readonly number[];

  constructor(ports: readonly number[]) {
    this.#ports = ports;
    onTestFinished(() => {
      for (const { child } of this.#pods.values()) child.kill("SIGKILL");
      rmSync(this.directory, { recursive: true, force: true, maxRetries: 5 });
    });
  }

  /** Adds and removes pods, and then restarts the outdated ones from the last to the first. */
  async apply(replicas: number, mostSteps = Infinity): Promise<void> {
    const all = [0, 1, 2, 3, 4];
    const added = all.filter((pod) => pod < replicas && !this.#pods.has(pod));
    const outdated = all.toReversed().filter((pod) => (this.#pods.get(pod)?.replicas ?? replicas) !== replicas);
    for (const pod of [...added, ...outdated].slice(0, mostSteps)) {
      await this.stop(pod, pod >= replicas);
      if (pod < replicas) await this.#start(pod, replicas);
    }
  }

  async stop(pod: number, losesVolume: boolean): Promise<void> {
    const child = this.#pods.get(pod)?.child;
    if (child?.kill("SIGTERM")) expect(await once(child, "exit")).toEqual([0, null]);
    this.#pods.delete(pod);
    if (losesVolume) rmSync(join(this.directory, `web-${pod}`), { recursive: true });
  }

  async #start(pod: number, replicas: number): Promise<void> {
    const env = { NAME: `web-${pod}`, REPLICAS: String(replicas) };
    const child = spawn(process.execPath, ["pod.mjs"], { cwd: this.directory, env, stdio: "ignore" });
    this.#pods.set(pod, { child, replicas });
    const probe = (): Promise<Response> => fetch(`http://127.0.0.1:${this.#ports[5 + pod]}/ready`);
    await vi.waitFor(async () => expect((await probe()).status, `web-${pod} of ${replicas}`).toBe(200), 30_000);
  }
}

test("1, 3, 5, 3 and 1 pods, with a rollback at each step and a replaced machine: no works overlap", async () => {
  const ports = await freePorts(10);
  const set = new StatefulSet(ports);
  await buildPod(join(set.directory, "pod.mjs"), ports);
  let before = 1;
  await set.apply(before);
  for (const replicas of [3, 5, 3, 1]) {
    for (let steps = 1; steps <= Math.max(before, replicas); steps++) {
      await set.apply(replicas, steps);
      await set.apply(before);
    }
    await set.apply(replicas);
    await set.stop(0, true);
    await set.apply(replicas);
    before = replicas;
  }
  await set.apply(0);
  const noted = readFileSync(join(set.directory, "works"), "utf8").trim().split(" ").map(Number);
  const epochs = [...new Set(noted)].sort((a, b) => a - b);
  expect(epochs.length).toBeGreaterThan(8);
  expect(noted).toEqual(epochs.flatMap((epoch) => [epoch, epoch]));
});
