/**
 * One stream of etcd, which hears when a lease is given back. A watch of the records would also carry each renewal. So
 * a release writes the topics of its elections into one further key of the prefix.
 */
import { hostTime } from "../../../portable/time.ts";
import { Releases, readJsonLines, topicOf } from "../../releases.ts";
import type { EtcdGateway } from "./etcd-gateway.ts";

/** A line of the answer to a watch. */
interface Line {
  readonly result?: {
    readonly created?: boolean;
    readonly canceled?: boolean;
    readonly events?: readonly { readonly kv?: { readonly value?: string } }[];
  };
}

/** After a refusal, the key is left alone for this many milliseconds. */
const refusedMs = 60_000;

export class EtcdReleases {
  readonly #gateway: EtcdGateway;
  readonly #releases: Releases = new Releases((signal, ready) => this.#listen(signal, ready));
  /** The key of each prefix in use, and the prefixes that the stream watches. */
  readonly #keys = new Map<string, string>();
  #watched = 0;
  #refusedAtMs = Number.NEGATIVE_INFINITY;

  constructor(gateway: EtcdGateway) {
    this.#gateway = gateway;
  }

  addPrefix(prefix: string): void {
    this.#keys.set(prefix, Buffer.from(`${prefix}.interregnum-released`).toString("base64"));
  }

  watch(key: string, wake: () => void): () => void {
    if (this.#watched < this.#keys.size) this.#releases.restart();
    return this.#releases.watch(topicOf(key), wake);
  }

  /**
   * Runs a transaction with the operations that announce the release of these keys. If the user may not write them, it
   * is run without.
   */
  async announce<T>(keys: readonly string[], transact: (puts: readonly object[]) => Promise<T>): Promise<T> {
    const mayWrite = hostTime.steadyMs() - this.#refusedAtMs > refusedMs;
    const puts = [...(mayWrite ? this.#keys : [])].flatMap(([prefix, key]) => {
      const topics = keys.filter((each) => each.startsWith(prefix)).map(topicOf);
      return topics.length === 0 ? [] : { request_put: { key, value: btoa(topics.join(" ")) } };
    });
    try {
      return await transact(puts);
    } catch (error) {
      if (puts.length === 0 || !/permission denied|too many operations/.test(String(error))) throw error;
      const answer = await transact([]);
      if (/permission denied/.test(String(error))) this.#refusedAtMs = hostTime.steadyMs();
      return answer;
    }
  }

  async #listen(signal: AbortSignal, ready: () => void): Promise<unknown> {
    const [keys, begunMs] = [[...this.#keys.values()], hostTime.steadyMs()];
    this.#watched = keys.length;
    const requests = keys.map((key) => ({ create_request: { key } }));
    let [answers, refusals] = [0, 0];
    for await (const { result } of readJsonLines<Line>(await this.#gateway.stream("watch", requests, signal))) {
      if (result === undefined) return undefined;
      if (result.canceled === true && ++refusals === keys.length) return "refused";
      if (result.created === true && answers++ === 0) {
        await this.#checkOthersPass(signal, 50 + 3 * (hostTime.steadyMs() - begunMs));
        ready();
        this.#releases.wakeAll();
      }
      const topics = (result.events ?? []).flatMap(({ kv }) => atob(kv?.value ?? "").split(" "));
      for (const topic of topics) this.#releases.wake(topic);
    }
    return undefined;
  }

  /** If `fetch` may open only one connection, the stream would hold up all requests. */
  #checkOthersPass(signal: AbortSignal, limitMs: number): Promise<void> {
    return new Promise((resolve, reject) => {
      const cancel = hostTime.wait(limitMs, () => reject(new RangeError("no request passes the stream")));
      signal.addEventListener("abort", cancel);
      this.#gateway.ping(signal).then(resolve, reject).finally(cancel);
    });
  }
}
