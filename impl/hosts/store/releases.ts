/** What the adapters share that tell when a lease was given back. Nothing here reports an error: polling goes on. */
import { checksum } from "../checksum.ts";
import { hostTime } from "../portable/time.ts";
import { untilAborted } from "./own-connection.ts";

/**
 * Listens over a connection until that ends, and closes it when `signal` aborts. It calls `ready` when it listens.
 *
 * @returns "refused" if another attempt is of no use for now
 */
export type Listen = (signal: AbortSignal, ready: () => void) => Promise<unknown>;

/** The pauses between two attempts to listen, in milliseconds. */
const [leastPauseMs, mostPauseMs] = [100, 30_000];
/** How long it may take until a connection listens, in milliseconds. */
const loginMs = 10_000;
/** A connection that only listens may be dead without a sign. So it is replaced after this many milliseconds. */
const lifeMs = 240_000;

/** What a store publishes for an election. It is short, and does not show the name to other listeners. */
export function topicOf(election: string): string {
  return checksum(Buffer.from(election).toString()).slice(0, 16);
}

/** The electors that wait for a lease, by topic. While there are any, one connection listens for all. */
export class Releases {
  readonly #listen: Listen | undefined;
  readonly #watchers = new Map<string, Set<() => void>>();
  /** Ends the attempt to listen, or the pause before it. */
  #cancel: () => void = () => {};

  /** @param listen - absent if the news arrive over the connection of the requests */
  constructor(listen?: Listen) {
    this.#listen = listen;
  }

  get topics(): readonly string[] {
    return [...this.#watchers.keys()];
  }

  get isWatched(): boolean {
    return this.#watchers.size > 0;
  }

  has(topic: string): boolean {
    return this.#watchers.has(topic);
  }

  /** Calls `wake` for each release of this topic, until the returned function is called. */
  watch(topic: string, wake: () => void): () => void {
    const [own, all] = [(): void => wake(), this.#watchers.get(topic) ?? new Set<() => void>()];
    const isFirst = this.#watchers.size === 0;
    this.#watchers.set(topic, all.add(own));
    if (isFirst) this.restart();
    return () => {
      if (all.delete(own) && all.size === 0) this.#watchers.delete(topic);
      if (this.#watchers.size === 0) this.#cancel();
    };
  }

  wake(topic: string): void {
    for (const wake of [...(this.#watchers.get(topic) ?? [])]) wake();
  }

  /** A release may have been missed. */
  wakeAll(): void {
    for (const topic of this.topics) this.wake(topic);
  }

  /** Ends the connection, and opens another one if an elector still waits. */
  restart(): void {
    this.#pause(0);
  }

  #pause(ms: number): void {
    this.#cancel();
    const listen = this.#listen;
    if (listen === undefined || this.#watchers.size === 0) return;
    this.#cancel = hostTime.wait(ms, () => void this.#attempt(listen, ms));
  }

  async #attempt(listen: Listen, pauseMs: number): Promise<void> {
    const controller = new AbortController();
    let [readyAtMs, cancelLimit] = [Number.POSITIVE_INFINITY, hostTime.wait(loginMs, () => controller.abort())];
    let isCancelled = false;
    this.#cancel = () => {
      isCancelled = true;
      cancelLimit();
      controller.abort();
    };
    const ready = (): void => {
      if (controller.signal.aborted) return;
      cancelLimit();
      [readyAtMs, cancelLimit] = [hostTime.steadyMs(), hostTime.wait(lifeMs, () => controller.abort())];
    };
    const end = await untilAborted(listen(controller.signal, ready), controller.signal).catch(() => {});
    if (isCancelled) return;
    const hasWorked = hostTime.steadyMs() - readyAtMs > 1_000;
    const longerMs = Math.min(mostPauseMs, Math.max(leastPauseMs, 2 * pauseMs));
    this.#pause(end === "refused" ? mostPauseMs : hasWorked ? 0 : longerMs);
  }
}

/** The values in a stream that has one JSON text in each line. The caller ends the stream. */
export async function* readJsonLines<T>(stream: AsyncIterable<Uint8Array>): AsyncGenerator<T> {
  const [decoder, parts] = [new TextDecoder(), stream[Symbol.asyncIterator]()];
  let rest = "";
  // A loop with `for await` would wait for the stream to be cancelled. A response that was cloned never is.
  for (let next = await parts.next(); next.done !== true; next = await parts.next()) {
    const lines = (rest + decoder.decode(next.value, { stream: true })).split("\n");
    rest = lines.pop()!;
    if (rest.length > 2 ** 22) throw new RangeError("a line of the stream is too long");
    for (const line of lines) if (line.trim() !== "") yield JSON.parse(line) as T;
  }
}
