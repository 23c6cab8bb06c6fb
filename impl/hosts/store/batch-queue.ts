/** Sends the requests of one part of a store, one batch at a time, and ends a batch that takes too long. */
import { mostWaitMs } from "../clock.ts";
import { HostError } from "../portable/error.ts";
import { hostTime, runSoon } from "../portable/time.ts";
import type { BatchOptions, BatchStore, StoreWrite } from "./batch-store.ts";
import { atMost } from "./own-connection.ts";

/** A request that waits for its answer. A read has no `write`. */
export interface Request {
  readonly election: string;
  readonly write: StoreWrite | null;
  /** The tick of its election in milliseconds; infinite if it comes from none. */
  readonly tickMs: number;
  settle(answer: unknown): void;
  /** Queues it again, unless it was given up. */
  repeat(): void;
}

/** The requests of one kind that are not sent yet, and what earlier ones have shown. */
interface Lane {
  readonly queue: Set<Request>;
  limitMs: number;
  /** A batch is not overdue before this time, however short a tick is. */
  slowMs: number;
  /** The batches in a row in which every request has failed. */
  failures: number;
  /** Whether the next batch gets a new connection. */
  needsConnection: boolean;
}

/** A batch that was sent. */
interface Batch {
  readonly waiting: Set<Request>;
  readonly controller: AbortController;
  /** Whether it was overdue, and has not reached its time limit. Its failures are repeated, not reported. */
  isOverdue: boolean;
}

/** The most batches that were given up and have not ended. More would only fill the queue of the client. */
const mostAbandoned = 4;
/** After this time TCP has given up too, so a batch that has not ended no longer counts. */
const abandonedMs = 15 * 60_000;
/** A garbage collection can take this long. */
const leastSlowMs = 100;

export class BatchQueue {
  readonly store: BatchStore;
  readonly #options: BatchOptions;
  readonly #writes: Lane;
  readonly #reads: Lane;
  #sent: Batch | null = null;
  readonly #abandoned = new Set<{ readonly atMs: number }>();
  #isRunning = false;
  /** Ends the last call of `reconnect`. */
  #reconnecting: AbortController | null = null;
  /** The shortest tick of late. Its election waits behind every batch, also one of elections with longer ticks. */
  #fastest = { tickMs: Number.POSITIVE_INFINITY, untilMs: 0 };

  /** @param isFirst - whether nothing is known about the speed of the store yet */
  constructor(store: BatchStore, options: BatchOptions, isFirst: boolean) {
    [this.store, this.#options] = [store, options];
    const limitMs = Math.min(mostWaitMs, (options.timeoutMs ?? 1_000) || mostWaitMs);
    const slowMs = isFirst ? limitMs : 0;
    this.#writes = { queue: new Set(), limitMs, slowMs, failures: 0, needsConnection: false };
    this.#reads = { queue: new Set(), limitMs, slowMs, failures: 0, needsConnection: false };
  }

  add(request: Request): void {
    const [{ tickMs }, nowMs] = [request, hostTime.steadyMs()];
    if (tickMs <= this.#fastest.tickMs || nowMs > this.#fastest.untilMs) {
      this.#fastest = { tickMs, untilMs: nowMs + 8 * tickMs };
    }
    (request.write === null ? this.#reads : this.#writes).queue.add(request);
    if (!this.#isRunning) void this.#run();
  }

  remove(request: Request): void {
    (request.write === null ? this.#reads : this.#writes).queue.delete(request);
    this.#sent?.waiting.delete(request);
  }

  /** Ends the running batch if no request waits for it. */
  endIfUnwanted(reason: unknown): void {
    if (this.#sent?.waiting.size === 0) this.#sent.controller.abort(reason);
  }

  /** Ends the attempt to open another connection, if there is one. */
  stopReconnecting(): void {
    this.#reconnecting?.abort();
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    while (this.#writes.queue.size + this.#reads.queue.size > 0) {
      // The other elections ask in this turn of the event loop.
      await new Promise<void>(runSoon);
      for (const lane of [this.#writes, this.#reads]) {
        try {
          if (lane.queue.size > 0 && lane.needsConnection) await this.#renewConnection(lane);
          if (lane.queue.size > 0) await this.store.connect?.();
          if (lane.queue.size > 0) await this.#send(lane);
        } catch (error) {
          for (const request of [...this.#writes.queue, ...this.#reads.queue]) request.settle(asError(error));
        }
      }
    }
    this.#isRunning = false;
  }

  async #send(lane: Lane): Promise<void> {
    this.#checkAbandoned(lane);
    const groups = takeGroups(lane.queue, this.#options.size ?? 2_000);
    const batch = { waiting: new Set(groups.flat()), controller: new AbortController(), isOverdue: false };
    this.#sent = batch;
    const firsts = groups.map(([first]) => first!);
    const answers = await this.#exchange(lane, firsts, batch).catch((error: unknown) =>
      firsts.map(() => asError(error)),
    );
    // A batch that was ended has lost its connection already.
    if (!batch.controller.signal.aborted) this.#countFailure(lane, answers.every(isError));
    const replaced = new Map<string, string | null>();
    for (const [index, [first, ...others]] of groups.entries()) {
      const [answer, { election, write }] = [answers[index], first!];
      if (batch.isOverdue && isError(answer)) {
        for (const request of [first!, ...others]) request.repeat();
        continue;
      }
      first!.settle(answer);
      // Of all writes over one version, only one can succeed.
      for (const other of others) other.settle(write === null || isError(answer) ? answer : null);
      if (write !== null && typeof answer === "string") replaced.set(election, write.over);
    }
    this.#sent = null;
    // The failure may have moved an election to another part. Its next request must not hold up this one again.
    for (const request of answers.some(isError) ? [...lane.queue] : []) {
      lane.queue.delete(request);
      request.repeat();
    }
    for (const { election, write, settle } of lane.queue) {
      if (write !== null && replaced.get(election) === write.over) settle(null);
    }
  }

  /** No list of errors is complete, so any failure that repeats gets another connection: soon at first, then rarely. */
  #countFailure(lane: Lane, hasFailed: boolean): void {
    lane.failures = hasFailed ? lane.failures + 1 : 0;
    lane.needsConnection = [2, 4, 8].includes(lane.failures) || (hasFailed && lane.failures % 16 === 0);
  }

  /**
   * The connection is opened only when its batch is there. A tick earlier, the address may still have led to the old
   * primary. The present connection may work again, so a slow login holds up the batch for only half a tick.
   */
  async #renewConnection(lane: Lane): Promise<void> {
    lane.needsConnection = false;
    const patienceMs = Math.min(this.#fastest.tickMs, lane.limitMs) / 2;
    await atMost(patienceMs, this.#reconnect()).catch(() => {});
  }

  /** There is one attempt at a time, so attempts do not add up while the store hangs. */
  async #reconnect(): Promise<void> {
    this.stopReconnecting();
    this.#reconnecting = new AbortController();
    await this.store.reconnect?.(this.#reconnecting.signal);
  }

  /** Sends a batch. It is ended at its time limit, or when it is overdue and another connection is ready. */
  async #exchange(lane: Lane, requests: readonly Request[], batch: Batch): Promise<readonly unknown[]> {
    const [{ controller }, begunMs] = [batch, hostTime.steadyMs()];
    const { signal } = controller;
    const adapts = this.#options.timeoutMs === undefined;
    const tickMs = requests.reduce((least, request) => Math.min(least, request.tickMs), this.#fastest.tickMs);
    const limitMs = adapts && Number.isFinite(tickMs) ? Math.max(lane.limitMs, 2 * tickMs) : lane.limitMs;
    const overdueMs = Math.max(tickMs, lane.slowMs, leastSlowMs);
    const adapt = (ms: number): void => {
      if (adapts) lane.limitMs = Math.ceil(Math.min(30_000, Math.max(1_000, ms)));
    };
    const ended = new Promise<never>((_, reject) => signal.addEventListener("abort", () => reject(signal.reason)));
    const giveUp = (ms: number): void => {
      const remedy = "Check the network, and that no lock or missing replica holds up the store; or raise timeoutMs.";
      controller.abort(new HostError("store", `the store did not answer within ${Math.round(ms)} ms\n${remedy}`));
    };
    const replace = (): void => {
      batch.isOverdue = true;
      lane.slowMs = 2 * overdueMs;
      // If the whole network is slow, the batch is answered before a login is.
      this.#reconnect().then(
        () => this.#sent === batch && giveUp(overdueMs),
        () => {},
      );
    };
    // A repeated write is refused if the first has succeeded. Only an election can cope with that.
    const mayRepeat = adapts && [...batch.waiting].every((request) => Number.isFinite(request.tickMs));
    const cancelOverdue = mayRepeat && overdueMs < limitMs ? hostTime.wait(overdueMs, replace) : null;
    const cancelLimit = hostTime.wait(limitMs, () => {
      adapt(2 * limitMs);
      batch.isOverdue = false;
      giveUp(limitMs);
    });
    const [elections, writes] = [requests.map(({ election }) => election), requests.map(({ write }) => write!)];
    const answering = (async () =>
      lane === this.#reads
        ? this.store.readMany(elections, signal, limitMs)
        : this.store.writeMany(writes, signal, limitMs))();
    try {
      const answers = await Promise.race([answering, ended]);
      if (answers?.length !== requests.length) {
        throw new HostError("record", "the store gave too few or too many answers to a batch\nGive one per election.");
      }
      if (batch.isOverdue && answers.some(isError)) return answers;
      if (batch.isOverdue) this.stopReconnecting();
      lane.slowMs = 2 * (hostTime.steadyMs() - begunMs);
      adapt(2 * lane.slowMs);
      return answers;
    } catch (error) {
      const abandoned = { atMs: hostTime.steadyMs() };
      this.#abandoned.add(abandoned);
      void answering.catch(() => {}).then(() => this.#abandoned.delete(abandoned));
      throw error;
    } finally {
      cancelOverdue?.();
      cancelLimit();
    }
  }

  #checkAbandoned(lane: Lane): void {
    for (const batch of this.#abandoned) {
      if (hostTime.steadyMs() - batch.atMs > abandonedMs) this.#abandoned.delete(batch);
    }
    if (this.#abandoned.size < mostAbandoned) return;
    // No batch will be overdue or fail any more, so nothing else would ask for a connection where none waits.
    lane.needsConnection = true;
    throw new HostError(
      "store",
      "earlier requests still wait in the client of the store, so no more are sent\nCheck that the client can reach the store, and give it a timeout.",
    );
  }
}

/** Takes the next batch from a queue. A group has the reads of one election, or its writes over one version. */
function takeGroups(queue: Set<Request>, size: number): readonly (readonly Request[])[] {
  const groups = new Map<string, Request[]>();
  for (const request of queue) {
    const group = groups.get(request.election);
    if (group === undefined ? groups.size >= size : group[0]!.write?.over !== request.write?.over) continue;
    if (group === undefined) groups.set(request.election, [request]);
    else group.push(request);
    queue.delete(request);
  }
  return [...groups.values()];
}

/** Under a test runner, errors of Node may come from another realm. */
export function isError(value: unknown): value is Error {
  return value instanceof Error || Object.prototype.toString.call(value) === "[object Error]";
}

function asError(error: unknown): Error {
  return isError(error) ? error : new Error(String(error));
}
