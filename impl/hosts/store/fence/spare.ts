/**
 * One connection beside a pool. Statements that wait for the locks of a paused leader can fill the pool, and only
 * another connection can then end that leader's transaction. It also asks about a slow commit.
 */
import { type Connector, OwnConnection, untilAborted } from "../own-connection.ts";

interface Spare<Client> {
  readonly connection: OwnConnection<Client>;
  /** Is fulfilled when all who have asked for the connection are done. */
  queue: Promise<unknown>;
}

/** A connector ends leftover statements that begin with its marker. None begins with this one: ours end by themselves. */
export const spareMarker = "/* interregnum spare */";

/** All fences of a pool take turns, since `spread` can raise thousands at once. */
const spares = new WeakMap<object, unknown>();

/** Lends the spare connection of a pool. It is closed as soon as nobody waits for it. */
export async function lendSpare<Client, Value>(
  pool: object,
  connector: Connector<Client>,
  signal: AbortSignal,
  use: (client: Client) => Promise<Value>,
): Promise<Value> {
  if (!spares.has(pool)) spares.set(pool, { connection: new OwnConnection(connector, 0), queue: Promise.resolve() });
  const spare = spares.get(pool) as Spare<Client>;
  const turn = spare.queue.then(() => {
    signal.throwIfAborted();
    return untilAborted(spare.connection.ask(use, signal), signal);
  });
  const done = turn.catch(() => {});
  spare.queue = done;
  await done;
  if (spare.queue === done) spare.connection.close();
  return turn;
}
