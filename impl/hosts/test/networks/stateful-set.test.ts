// @module-tag long
/** Real processes run the manual's code for a StatefulSet. Each start of a pod gets a new address, behind a DNS cache. */
import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { build } from "esbuild";
import { expect, onTestFinished, test } from "vitest";
import { patched } from "../../../../model/museum/patch.ts";
import { freePorts } from "../ports.ts";
import { cacheMs, DnsCache, type Kubelet, probeDelayMs, recipe, StatefulSet, type Template } from "../stateful-set.ts";

/** Makes a pod ask the test for addresses. The answers come in the order of the questions. */
const resolver = `
  import dns from "node:dns";
  import { isIP } from "node:net";
  const waiting = [];
  process.on("message", ({ address }) => waiting.shift()(address));
  const { lookup } = dns;
  dns.lookup = (name, ...rest) => {
    if (isIP(name)) return lookup(name, ...rest);
    waiting.push((address) => (address ? lookup(address, ...rest) : rest.at(-1)(new Error("ENOTFOUND"))));
    process.send(name);
  };`;

/** Builds the program of a pod. Its work needs two seconds to stop, and notes its beginning and its end in a file. */
async function buildPod(outfile: string, port: number, probePort: number, mayForce: boolean): Promise<void> {
  const [, example = ""] = /```js\n(.*?)```/s.exec(recipe)!;
  const onLoopback = [
    [".web:7000", `.web:${port}`],
    ['"0.0.0.0:7000"', `process.env.ADDRESS + ":${port}"`],
    ["8080", `${probePort}, process.env.ADDRESS`],
  ] as const;
  const contents = `
    import { once } from "node:events";
    import { appendFileSync } from "node:fs";
    import { setTimeout as sleep } from "node:timers/promises";
    import { createElector } from "../../node/index.ts";
    ${resolver}
    const id = process.env.NAME;
    const options = { id, dataDir: id, insecure: true };
    options.allowTwoLeadersOnRemoval = ${mayForce} && process.env.REPLICAS === "1";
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

class Processes implements Kubelet {
  readonly directory = mkdtempSync(join(tmpdir(), "interregnum-pods-"));
  readonly #children = new Map<number, ChildProcess>();
  readonly #addresses = new Map<number, string>();
  readonly #dns: DnsCache<string>;
  readonly #probePort: number;
  #starts = 0;

  constructor(keepMs: number, probePort: number) {
    this.#dns = new DnsCache(keepMs, (pod) => this.#addresses.get(pod));
    this.#probePort = probePort;
    onTestFinished(() => {
      for (const child of this.#children.values()) child.kill("SIGKILL");
      rmSync(this.directory, { recursive: true, force: true, maxRetries: 5 });
    });
  }

  async start(pod: number, { listed }: Template): Promise<void> {
    this.#starts += 1;
    const env = {
      NAME: `web-${pod}`,
      REPLICAS: String(listed),
      ADDRESS: `127.0.${1 + pod}.${1 + (this.#starts % 250)}`,
    };
    const child = fork("pod.mjs", { cwd: this.directory, env, execArgv: [], stdio: "ignore" });
    // The pod may end before it gets the answer.
    child.on("message", (name) => child.send({ address: this.#dns.find(Number(/\d+/.exec(String(name)))) }, () => {}));
    this.#children.set(pod, child);
    this.#addresses.set(pod, env.ADDRESS);
  }

  async stop(pod: number, losesVolume: boolean): Promise<void> {
    const child = this.#children.get(pod)!;
    expect(child.kill("SIGTERM")).toBe(true);
    expect(await once(child, "exit")).toEqual([0, null]);
    this.#addresses.delete(pod);
    if (losesVolume) rmSync(join(this.directory, `web-${pod}`), { recursive: true });
  }

  async isReady(pod: number): Promise<boolean> {
    const response = await fetch(`http://${this.#addresses.get(pod)}:${this.#probePort}/ready`).catch(() => null);
    return response?.status === 200;
  }

  wait(): Promise<void> {
    return sleep(50);
  }
}

/**
 * Starts one pod, and runs the operations. No works may overlap, and the epochs must rise.
 *
 * @param share - the part of their time that the cache and the delay of the probe get. `rollout-order.test.ts` gives them all
 * @param mayForce - whether a list of one may override the stopped pods
 */
async function expectOneWorkAtATime(
  share: number,
  operate: (set: StatefulSet) => Promise<void>,
  mayForce = false,
): Promise<void> {
  const [port, probePort] = (await freePorts(2)) as [number, number];
  const kubelet = new Processes(share * cacheMs, probePort);
  await buildPod(join(kubelet.directory, "pod.mjs"), port, probePort, mayForce);
  const set = new StatefulSet(kubelet, share * probeDelayMs);
  await set.apply(1, { listed: 1 });
  await operate(set);
  await set.apply(0, { listed: 1 });
  const noted = readFileSync(join(kubelet.directory, "works"), "utf8").trim().split(" ").map(Number);
  const epochs = [...new Set(noted)].sort((a, b) => a - b);
  expect(epochs.length).toBeGreaterThan(4);
  expect(noted).toEqual(epochs.flatMap((epoch) => [epoch, epoch]));
}

test("1, 3, 5, 3, 4, 2 and 1 pods, in two steps each and behind a DNS cache", async () => {
  await expectOneWorkAtATime(0.1, async (set) => {
    const sizes = [1, 3, 5, 3, 4, 2, 1];
    for (const [index, size] of sizes.slice(1).entries()) await set.resize(sizes[index]!, size);
  });
});

// The manual of version 0.4.0 changed the pods and the list in one step. From three pods to one, that loses the majority.
test.each([1, 2])("1, 3, 5, 3 and 1 pods in %i steps, with each rollback and a replaced machine", async (steps) => {
  await expectOneWorkAtATime(
    0,
    async (set) => {
      const sizes = [1, 3, 5, 3, 1];
      for (const [index, to] of sizes.slice(1).entries()) {
        const from = sizes[index]!;
        const roll = (listed: number, mostRestarts?: number): Promise<void> =>
          set.apply(steps === 1 ? listed : Math.max(from, to), { listed }, mostRestarts);
        for (let restarts = 0; restarts <= Math.max(from, to); restarts++) {
          await roll(from);
          await roll(to, restarts);
        }
        await set.apply(to, { listed: to });
        await set.delete(0, true);
        await set.apply(to, { listed: to });
      }
    },
    steps === 1,
  );
});
