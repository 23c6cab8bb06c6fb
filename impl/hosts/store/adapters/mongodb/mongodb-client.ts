/** Clients of the package `mongodb` that are like the user's. */
import { untilAborted } from "../../own-connection.ts";
import type { Copier } from "../../spare/copies.ts";

/** What a client knows about its servers, and its connections to them. Each `hostAddress` prints as host and port. */
interface Topology {
  readonly description: { readonly servers: ReadonlyMap<string, { readonly hostAddress: object }> };
  close(): unknown;
}

/** The parts of a `MongoClient` that are used. It has no `topology` before its first use, and after `close`. */
export interface MongoClient {
  readonly topology?: Topology;
  readonly s?: { readonly options: { readonly hosts: readonly object[] }; readonly hasBeenClosed?: boolean };
  connect(): Promise<unknown>;
  close(): Promise<unknown>;
  db(name: string): { command(command: object, options?: object): Promise<object> };
}

/** What a copy does differently. `close` does not end a login that gets no answer, so only these time limits do. */
const ownOptions = {
  minPoolSize: 0,
  maxPoolSize: 100,
  connectTimeoutMS: 3_000,
  serverSelectionTimeoutMS: 3_000,
  encrypter: undefined,
  autoEncrypter: undefined,
} as const;

/** After this many milliseconds, a probe frees its connection of the pool. */
const mostProbeMs = 3_000;

/** Whether the program has closed a client. */
export function hasEnded(client: MongoClient | undefined): boolean {
  return client?.s?.hasBeenClosed === true && !client.topology;
}

/** Opens copies of a client. */
export function createCopier(original: MongoClient, describe: (error: unknown) => Error): Copier<MongoClient> {
  return {
    async open(known, signal) {
      const client = copy(original, known);
      const connecting = client.connect();
      try {
        await untilAborted(connecting, signal);
        return client;
      } catch (error) {
        // A client that is closed during its login may still complete it.
        for (const then of [Promise.resolve(), connecting]) then.then(() => end(client)).catch(() => {});
        throw error;
      }
    },
    probe,
    end,
    describe,
  };
}

/** Asks the primary for any answer. */
async function probe(client: MongoClient): Promise<void> {
  // A closed client would connect again.
  if (hasEnded(client)) throw new Error("the client has ended");
  await client
    .db("admin")
    .command({ ping: 1 }, { readPreference: "primary", signal: AbortSignal.timeout(mostProbeMs) });
}

/**
 * A client keeps only its parsed options, which no constructor takes, so they are assigned. Its URL may be invalid
 * without them, such as one with an `authMechanism` and no user. So the constructor gets another, of which nothing stays.
 */
function copy(original: MongoClient, known: readonly MongoClient[]): MongoClient {
  const { options } = original.s!;
  const client = new (original.constructor as new (url: string) => MongoClient)("mongodb://replaced.invalid");
  for (const name of Reflect.ownKeys(options)) Reflect.set(client.s!.options, name, Reflect.get(options, name));
  Object.assign(client.s!.options, ownOptions, { hosts: listHosts(original, known) });
  return client;
}

/** The servers in the URL, and those that some clients have found since. The former may all be down. */
function listHosts({ s }: MongoClient, known: readonly MongoClient[]): readonly object[] {
  const servers = known.flatMap(({ topology }) => [...(topology?.description.servers.values() ?? [])]);
  const found = servers.map(({ hostAddress }) => hostAddress);
  const hosts = new Map([...s!.options.hosts, ...found].map((host) => [String(host), host]));
  return [...hosts.values()];
}

/** `close` alone would first connect to the server to end its sessions. The server also ends them by itself. */
async function end(client: MongoClient): Promise<void> {
  const { topology } = client;
  await Promise.all([client.close(), topology?.close()]);
}
