/**
 * What the fence does on a server with `read_only`. The server refuses an ordinary user, but lets a privileged one write.
 * That may be meant, or the server may be the old primary, whose fence never gets the epoch of a later leader. A new
 * connection tells the two apart: after a switchover, it reaches a writable server.
 */
import { HostError } from "../../portable/error.ts";
import { hostTime } from "../../portable/time.ts";
import { warn } from "../../warnings.ts";
import { type CorePool, createConnector, isWritable, query } from "../adapters/mysql/mysql-connection.ts";
import { OldPrimary } from "./mysql-errors.ts";
import { lendSpare, spareMarker } from "./spare.ts";
import { isFulfilledWithin } from "./time-limit.ts";

/** How long to wait for the new connection. */
const mostWaitMs = 5_000;
/** How long its answer is used, so that a server which stays read-only does not get a login for each transaction. */
const validMs = 1_000;

/** The latest question of each pool. One that still waits for its answer does not expire. */
const questions = new WeakMap<CorePool, { readonly hasMoved: Promise<boolean>; expiresMs: number }>();

/** Throws if a connection of this pool, with this value of `read_only`, leads to the old primary. */
export async function checkPrimary(pool: CorePool, readOnly: string): Promise<void> {
  if (isWritable(readOnly)) return;
  if (await recallOrAsk(pool)) throw new OldPrimary();
  const cause = "the fence has found a MySQL server with read_only, and writes there if the server lets this user";
  const remedy = "If it is a replica, connect to the primary: a fence stops only the leaders that use the same server.";
  warn(undefined, new HostError("transaction", `${cause}\n${remedy}`));
}

async function recallOrAsk(pool: CorePool): Promise<boolean> {
  const latest = questions.get(pool);
  if (latest !== undefined && hostTime.steadyMs() < latest.expiresMs) return latest.hasMoved;
  const question = { hasMoved: leadsToWritable(pool), expiresMs: Number.POSITIVE_INFINITY };
  questions.set(pool, question);
  const hasMoved = await question.hasMoved;
  question.expiresMs = hostTime.steadyMs() + validMs;
  return hasMoved;
}

/** Whether a new connection reaches a writable server; `false` if it gets no answer. */
async function leadsToWritable(pool: CorePool): Promise<boolean> {
  const over = new AbortController();
  const connector = createConnector(pool, spareMarker, 1);
  const rows = lendSpare(pool, connector, over.signal, (connection) => query(connection, "select @@read_only"));
  try {
    return (await isFulfilledWithin(rows, mostWaitMs)) && isWritable((await rows)[0]![0]!);
  } catch {
    return false;
  } finally {
    over.abort();
  }
}
