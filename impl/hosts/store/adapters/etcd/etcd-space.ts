/**
 * Keeps elections from filling etcd. Each renewal stays in its history until somebody compacts that,
 * and at its quota etcd refuses the writes of all programs. The history belongs to them too, so
 * elections never compact it: they warn, and stop before it is full.
 */
import { HostError } from "../../../portable/error.ts";
import { hostTime } from "../../../portable/time.ts";
import type { EtcdGateway } from "./etcd-gateway.ts";

/** What a write adds to the history, in bytes, with room to spare. */
const writeBytes = 500;
/** The shares of the quota at which there is a warning, and at which writes stop. */
const [warnAt, stopAt] = [0.4, 0.8];
/** How often a full etcd is asked again, in milliseconds. */
const pauseMs = 2_000;
const remedy = "Start etcd with --auto-compaction-retention=1h, or run etcdctl compact regularly.";

export class EtcdSpace {
  /** The last warning, if there was one. */
  readonly warnings: Error[] = [];
  readonly #gateway: EtcdGateway;
  /** The number of writes until the next measurement. */
  #left = 0;
  #measuring: AbortController | null = null;
  #measuredAtMs = Number.NEGATIVE_INFINITY;
  /** The share of the quota that is in use, if compaction would free much of it; otherwise 0. */
  #share = 0;
  #hasWarned = false;

  constructor(gateway: EtcdGateway) {
    this.#gateway = gateway;
  }

  /**
   * Counts writes that are about to be sent.
   *
   * @param perRevision - how many of them share a revision
   * @throws HostError `store` if they must not be sent.
   */
  admit(writes: number, perRevision: number): void {
    const isFull = this.#share >= stopAt;
    this.#left -= writes;
    if (isFull ? hostTime.steadyMs() - this.#measuredAtMs > pauseMs : this.#left < 0) void this.#measure(perRevision);
    if (!isFull && (this.#hasWarned || this.#share < warnAt)) return;
    this.#hasWarned = true;
    const what = isFull
      ? `${100 * stopAt}% of its quota, so elections write no more, and leave the rest to other programs`
      : `${100 * warnAt}% of its quota, and elections will stop at ${100 * stopAt}%`;
    const error = new HostError("store", `etcd keeps each renewal in its history, and has used ${what}\n${remedy}`);
    if (isFull) throw error;
    this.warnings[0] = error;
  }

  close(): void {
    this.#measuring?.abort();
  }

  async #measure(perRevision: number): Promise<void> {
    if (this.#measuring !== null) return;
    const controller = new AbortController();
    this.#measuring = controller;
    const cancel = hostTime.wait(10_000, () => controller.abort());
    const page = await this.#gateway.readMetrics(controller.signal).catch(() => "");
    cancel();
    const read = (name: string): number => Number(new RegExp(`^etcd_${name} (\\S+)`, "m").exec(page)?.[1]);
    const [quota, used] = [read("server_quota_backend_bytes"), read("mvcc_db_total_size_in_use_in_bytes")];
    const [now, compacted] = [read("debugging_mvcc_current_revision"), read("debugging_mvcc_compact_revision")];
    // If the history is short, other data fill etcd, and elections are not to blame.
    const isHistory = !((now - compacted) * perRevision * writeBytes < used / 2);
    this.#share = isHistory && quota > 0 && used > 0 ? used / quota : 0;
    if (this.#share < warnAt) this.#hasWarned = false;
    this.#left = quota > 0 ? Math.min(10_000, quota / 100 / writeBytes) : 1_000;
    [this.#measuring, this.#measuredAtMs] = [null, hostTime.steadyMs()];
  }
}
