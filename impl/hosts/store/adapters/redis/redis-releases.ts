/** One connection for each client of Redis, which hears when a lease is given back. */
import { onAbort } from "../../own-connection.ts";
import { Releases } from "../../releases.ts";
import { findSentinels } from "./ioredis-copies.ts";
import { end, isCluster, type Client as RedisClient, watchEnd } from "./redis-client.ts";
import { openPrimary } from "./redis-connection.ts";

/** The channel of all elections. A cluster and the replicas of a primary pass its messages to all their clients. */
export const releaseChannel = "interregnum:released";

/** The parts of both packages that are used besides. */
interface Client extends RedisClient {
  /** The nodes of a cluster of `ioredis`, and of the package `redis`. */
  nodes?(role: "master"): readonly Client[];
  readonly masters?: readonly { readonly client?: Client }[];
  subscribe(channel: string, listener?: (topic: unknown) => void): Promise<unknown>;
}

const shared = new WeakMap<object, Releases>();

/** The releases that a client's server publishes. */
export function findReleases(original: object): Releases {
  const known = shared.get(original);
  if (known !== undefined) return known;
  const hasEnded = watchEnd(original);
  const releases: Releases = new Releases(async (signal, ready) => {
    if (hasEnded()) return "refused";
    let lost = (): void => {};
    const ended = new Promise<void>((resolve) => {
      lost = resolve;
    });
    const connection = (await open(original as Client, signal, lost)) as Client;
    onAbort(signal, () => void end(connection).catch(() => {}));
    const hear = (topic: unknown): void => releases.wake(String(topic));
    const isIoRedis = "defineCommand" in connection;
    if (isIoRedis) connection.on("message", (_channel, topic) => hear(topic));
    try {
      await (isIoRedis ? connection.subscribe(releaseChannel) : connection.subscribe(releaseChannel, hear));
    } catch (error) {
      return /NOPERM|unknown command/.test(String(error)) ? "refused" : undefined;
    }
    ready();
    releases.wakeAll();
    return ended;
  });
  shared.set(original, releases);
  return releases;
}

/** Opens a connection to the primary, or to one node of a cluster. */
async function open(original: Client, signal: AbortSignal, lost: () => void): Promise<RedisClient> {
  const nodes = !isCluster(original)
    ? [original]
    : (original.nodes?.("master") ?? original.masters!.flatMap(({ client }) => client ?? []));
  const client = nodes[Math.floor(Math.random() * nodes.length)];
  if (client === undefined) throw new RangeError("the client of the cluster knows no node yet");
  const sentinels = findSentinels(client);
  try {
    return await openPrimary(client, { keepAlive: 10_000 }, sentinels, signal, lost);
  } finally {
    sentinels?.close();
  }
}
