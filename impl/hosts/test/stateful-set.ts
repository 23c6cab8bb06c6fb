/**
 * The order in which the controller of a StatefulSet with `podManagementPolicy: Parallel` starts and stops pods, and a
 * DNS cache. Both go by `Date.now()`, so they serve real processes and those on a virtual clock.
 */
import { readFileSync } from "node:fs";

/** The section of the manual with the program and the manifest. */
export const recipe: string = /\n## In a StatefulSet.*?\n##/s.exec(
  readFileSync(new URL("../../../docs/production/membership.md", import.meta.url), "utf8"),
)![0];

/** The delay of the manual's readiness probe. */
export const probeDelayMs: number =
  1_000 * Number(/readinessProbe:.*initialDelaySeconds: (\d+)/.exec(recipe)?.[1] ?? 0);

/** How long the DNS of a usual cluster caches an answer. */
export const cacheMs = 30_000;

/** A change of either field restarts the pods. */
export interface Template {
  /** The length of the list: the variable `REPLICAS`. */
  readonly listed: number;
  readonly version?: number;
}

/** Runs the pods, which are numbered from 0. */
export interface Kubelet {
  start(pod: number, template: Template): Promise<void>;
  stop(pod: number, losesVolume: boolean): Promise<void>;
  isReady(pod: number): Promise<boolean>;
  /** Lets a moment pass. */
  wait(): Promise<unknown>;
}

interface Pod {
  readonly template: Template;
  readonly startedAtMs: number;
  isEnding: boolean;
}

export class StatefulSet {
  readonly #pods = new Map<number, Pod>();
  readonly #kubelet: Kubelet;
  readonly #probeDelayMs: number;

  constructor(kubelet: Kubelet, delayMs: number) {
    this.#kubelet = kubelet;
    this.#probeDelayMs = delayMs;
  }

  /** The manual's two steps: the list never names more pods than there are. */
  async resize(from: number, to: number): Promise<void> {
    await this.apply(Math.max(from, to), { listed: Math.min(from, to) });
    await this.apply(to, { listed: to });
  }

  /**
   * Adds and removes all pods at once. It does not wait for the removed ones before it restarts the outdated pods, from
   * the last to the first, each when the later ones are ready.
   *
   * @param mostRestarts - the rollout is interrupted after so many
   * @throws Error if the rollout hangs
   */
  async apply(replicas: number, template: Template, mostRestarts = Infinity): Promise<void> {
    const endMs = Date.now() + (replicas + 1) * (this.#probeDelayMs + 30_000);
    for (let restarts = 0; Date.now() < endMs; await this.#kubelet.wait()) {
      await this.#scale(replicas, template);
      const next = await this.#findUnfinished(replicas, template);
      if (next === null && this.#pods.size === replicas) return;
      if (next === null || !this.#isOutdated(next, template)) continue;
      if (restarts === mostRestarts) return;
      restarts += 1;
      void this.delete(next, false);
    }
    throw new Error(`the rollout of ${replicas} pods with a list of ${template.listed} hangs`);
  }

  async delete(pod: number, losesVolume: boolean): Promise<void> {
    this.#pods.get(pod)!.isEnding = true;
    await this.#kubelet.stop(pod, losesVolume);
    this.#pods.delete(pod);
  }

  async #scale(replicas: number, template: Template): Promise<void> {
    for (const [pod, { isEnding }] of this.#pods) if (pod >= replicas && !isEnding) void this.delete(pod, true);
    for (let pod = 0; pod < replicas; pod++) {
      if (this.#pods.has(pod)) continue;
      await this.#kubelet.start(pod, template);
      this.#pods.set(pod, { template, startedAtMs: Date.now(), isEnding: false });
    }
  }

  /** The last pod that is outdated or not ready. */
  async #findUnfinished(replicas: number, template: Template): Promise<number | null> {
    for (let pod = replicas - 1; pod >= 0; pod--) {
      const found = this.#pods.get(pod);
      const isProbed = found?.isEnding === false && Date.now() >= found.startedAtMs + this.#probeDelayMs;
      if (this.#isOutdated(pod, template) || !isProbed || !(await this.#kubelet.isReady(pod))) return pod;
    }
    return null;
  }

  #isOutdated(pod: number, { listed, version }: Template): boolean {
    const found = this.#pods.get(pod);
    return found?.isEnding === false && (found.template.listed !== listed || found.template.version !== version);
  }
}

/** Keeps each answer for some time, also the answer that a name has no address. */
export class DnsCache<Address> {
  readonly #lookUp: (pod: number) => Address | undefined;
  readonly #answers = new Map<number, { readonly address: Address | undefined; readonly untilMs: number }>();
  readonly #keepMs: number;

  constructor(keepMs: number, lookUp: (pod: number) => Address | undefined) {
    this.#lookUp = lookUp;
    this.#keepMs = keepMs;
  }

  find(pod: number): Address | undefined {
    const isExpired = (this.#answers.get(pod)?.untilMs ?? 0) <= Date.now();
    if (isExpired) this.#answers.set(pod, { address: this.#lookUp(pod), untilMs: Date.now() + this.#keepMs });
    return this.#answers.get(pod)!.address;
  }
}
