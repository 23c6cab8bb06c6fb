/**
 * How `raiseFence` waits for a pool that does not answer. That has three possible causes:
 *
 * 1. Statements that wait for the locks of a paused leader fill the pool. Raising the fence beside the pool frees them.
 * 2. Other work fills the pool. The fence then rises beside the pool, which stays full.
 * 3. The server or the network is down. Nothing answers beside the pool either.
 *
 * So after a second, the fence is also raised over a spare connection, and again every 10 seconds. Each time that this
 * shows the second cause, the limit of 30 seconds starts again. Only the pool's own answer ends the wait with success.
 * `pool-progress.ts` ends it if the other work gives no connection back.
 */
import { HostError } from "../../portable/error.ts";
import { hostTime } from "../../portable/time.ts";
import { warn } from "../../warnings.ts";
import type { Database } from "./database.ts";
import { PoolProgress } from "./pool-progress.ts";
import type { RowPlace } from "./row.ts";
import { isFulfilledWithin } from "./time-limit.ts";

/** How long to wait without a sign that the pool is only busy. */
const mostSilentSeconds = 30;
/** The time between two tries beside the pool, if the first one has succeeded. */
const probeSeconds = 10;
/** How long to wait before a full pool is asked again. */
const repeatMs = 100;

/** The messages with which full pools of `pg` and `mysql2` reject a request. These errors have no code. */
const fullPool: readonly unknown[] = [
  "timeout exceeded when trying to connect",
  "No connections available.",
  "Queue limit reached.",
];

/** One call of `raiseFence`. */
export interface Raising {
  readonly database: Database;
  readonly place: RowPlace;
  readonly epoch: number;
  readonly signal: AbortSignal | undefined;
}

/** Waits for a request to the pool. */
export async function awaitPool<Value>(send: () => Promise<Value>, raising: Raising): Promise<Value> {
  const { database, signal } = raising;
  const over = new AbortController();
  const request = repeatWhileFull(send, over.signal);
  const progress = database.pool && new PoolProgress(database.pool);
  let silentSeconds = 0;
  let beside: "failed" | "trying" | "clear" = "failed";
  let cause: unknown;
  async function tryBeside(): Promise<void> {
    beside = "trying";
    try {
      beside = (await isClearBeside(raising, over.signal)) ? "clear" : "failed";
    } catch (error) {
      cause = error;
      beside = "failed";
    }
    if (beside === "clear" && database.pool?.isFull()) silentSeconds = 0;
  }
  const isTryDue = (seconds: number): boolean =>
    beside === "failed" || (beside === "clear" && seconds % probeSeconds === 0);
  try {
    // Counting the waits leaves out a pause of this process.
    for (let seconds = 1; !(await isFulfilledWithin(request, 1_000)); seconds++) {
      signal?.throwIfAborted();
      silentSeconds += 1;
      if (silentSeconds >= mostSilentSeconds) throw describeSilentPool(database, cause);
      progress?.noteSecond();
      if (progress?.isStuck()) throw describeStuckPool(progress.stillSeconds);
      if (seconds === mostSilentSeconds) warn(undefined, new HostError("transaction", busyPool));
      if (isTryDue(seconds)) void tryBeside();
    }
    return await request;
  } finally {
    over.abort();
  }
}

/** Raises the fence beside the pool. Returns whether the server answers, and no earlier leader is in the way. */
async function isClearBeside({ database, place, epoch }: Raising, signal: AbortSignal): Promise<boolean> {
  try {
    return typeof (await database.raiseBeside?.({ ...place, create: false }, epoch, signal)) === "number";
  } catch (error) {
    // The server has said that the table is missing, as it is before the first run. Only the pool creates it.
    if (error instanceof HostError && error.code === "option") return true;
    throw error;
  }
}

/** Makes a full pool that rejects requests behave like one that lets them wait. */
async function repeatWhileFull<Value>(send: () => Promise<Value>, signal: AbortSignal): Promise<Value> {
  for (;;) {
    signal.throwIfAborted();
    try {
      return await send();
    } catch (error) {
      // The error for a table that could not be created has the pool's error in `cause`.
      if (![error, Object(error).cause].some((each) => fullPool.includes(Object(each).message))) throw error;
    }
    await new Promise<void>((resolve) => void hostTime.wait(repeatMs, resolve));
  }
}

const enlargePool = "Give the pool more connections, or run less work at once.";
const busyPool = `raiseFence has waited ${mostSilentSeconds} seconds for a pool whose connections are all in use, and goes on waiting\n${enlargePool} Check that your code releases each connection.`;

function describeStuckPool(seconds: number): HostError {
  const cause = `raiseFence: the connections of the pool are all in use, and none has come back for ${seconds} seconds`;
  return new HostError(
    "transaction",
    `${cause}\nCheck that your code releases each connection, and that its statements have a timeout. ${enlargePool}`,
  );
}

function describeSilentPool(database: Database, cause: unknown): HostError {
  const silence = `raiseFence: the pool has not answered for ${mostSilentSeconds} seconds`;
  const message = database.pool?.isFull()
    ? `${silence}: its connections are all in use, and the fence could not be raised over a further one\n${enlargePool} Check the database, too.`
    : `${silence}\nCheck the database, and whether all connections of the pool are in use.`;
  return new HostError("transaction", message, { cause });
}
