import { HostError } from "../../../portable/error.ts";
import { readAdapterOptions, shareStore } from "../../adapter.ts";
import type { BatchStore, StoreWrite } from "../../batch-store.ts";
import { gatherRequests, isolateErrors } from "../../batches.ts";
import { describeForeignRecord, parseRecord, type Store, type StoredRecord } from "../../store.ts";
import { EtcdGateway, findItemError } from "./etcd-gateway.ts";
import { EtcdReleases } from "./etcd-releases.ts";
import { EtcdSpace } from "./etcd-space.ts";

/** The options for etcd. */
export interface EtcdOptions {
  /** The address of a member, such as `http://127.0.0.1:2379`. */
  readonly url: string;
  /** The prefix of the keys, before the name of the election. `interregnum/` by default. */
  readonly prefix?: string;
  /** The user, if etcd demands a login. The adapter gets a token, and a new one when that has expired. */
  readonly user?: string;
  /** The password of the user. It may also follow the user after a colon, as in `web:secret`. */
  readonly password?: string;
  /** Headers for each request. A token in `authorization` cannot be renewed: give `user` instead. */
  readonly headers?: Readonly<Record<string, string>>;
  /** Sends the requests: `fetch` by default. Use your own function for certificates, or to try several members. */
  readonly fetch?: typeof fetch;
}

interface KeyValue {
  readonly value?: string;
  readonly mod_revision: string;
}

interface TransactionAnswer {
  readonly succeeded?: boolean;
  readonly header: { readonly revision: string };
  readonly responses: readonly { readonly response_range?: { readonly kvs?: readonly KeyValue[] } }[];
}

const kinds = {
  url: "string",
  prefix: "string",
  user: "string",
  password: "string",
  headers: "object",
  fetch: "function",
} as const;

/** The elections in a transaction. Each has up to two operations, and etcd allows 128 by default. */
const perTransaction = 64;

/**
 * A key of etcd 3.4 or later as the store of an election, over its JSON gateway. A second key,
 * `…/epoch`, contains only the epoch, for transactions that only the leader may commit.
 *
 * @remarks
 * `a` and `a/epoch` cannot both be elections. Wake-ups use the key `.interregnum-released` below the prefix.
 *
 * A transaction serves up to 64 elections, and four run at a time. The adapter reads `/metrics` now and then, to see
 * how much of the quota the history fills. It never compacts the history, which is shared.
 *
 * @throws HostError `option` if an option is wrong
 */
export function etcd(given: EtcdOptions): Store {
  const { prefix = "interregnum/", ...options } = readAdapterOptions("etcd", given, kinds);
  const gateway = new EtcdGateway(options);
  const make = (): Store & { readonly releases: EtcdReleases } => {
    const space = new EtcdSpace(gateway);
    const releases = new EtcdReleases(gateway);
    const store = gatherRequests(makeBatches(gateway, space, releases), { size: 4 * perTransaction });
    return { ...store, releases, warnings: space.warnings, watchReleases: (key, wake) => releases.watch(key, wake) };
  };
  // A program may change its object of headers later, to renew a token. So that object is not shared.
  const { headers, fetch: send = fetch, url, user, password } = options;
  const owner = headers === undefined ? send : options.fetch === undefined ? headers : gateway;
  const { releases, ...store } = shareStore(owner, ["etcd", url, user, password], make, (name) => prefix + name);
  releases.addPrefix(prefix);
  return store;
}

function makeBatches(gateway: EtcdGateway, space: EtcdSpace, releases: EtcdReleases): BatchStore {
  /** The version and epoch of the last write, for each record that this process holds. */
  const held = new Map<string, string>();
  const transact = (transaction: object, signal: AbortSignal): Promise<TransactionAnswer> =>
    gateway.ask("kv/txn", transaction, signal) as Promise<TransactionAnswer>;

  const read = async (keys: readonly string[], signal: AbortSignal): Promise<(StoredRecord | null | Error)[]> => {
    const success = keys
      .flatMap((key) => [key, `${key}/epoch`])
      .map((key) => ({ request_range: { key: encode(key) } }));
    const found = listFound(await transact({ success }, signal));
    return keys.map((key, index) => {
      const [record, epoch] = [found[2 * index], found[2 * index + 1]];
      // The second key may be the record of another election.
      if (epoch !== undefined && !/^\d+$/.test(decode(epoch))) return describeForeignRecord(key);
      return record === undefined ? null : parseRecord(key, decode(record), record.mod_revision);
    });
  };

  /** A transaction writes all or nothing. If it fails, it is repeated without the records that had changed. */
  const write = async (writes: readonly StoreWrite[], signal: AbortSignal): Promise<(string | null)[]> => {
    const listPuts = ({ election: key, record, over }: StoreWrite): object[] => [
      { request_put: { key: encode(key), value: encode(JSON.stringify(record)) } },
      // Each put stays in the history, so a renewal leaves the epoch alone.
      ...(held.get(key) === `${over} ${record.epoch}`
        ? []
        : [{ request_put: { key: encode(`${key}/epoch`), value: encode(String(record.epoch)) } }]),
    ];
    let [left, version] = [writes, null as string | null];
    while (left.length > 0 && version === null) {
      // A key that does not exist has the revision 0.
      const compare = left.map(({ election, over }) => {
        return { key: encode(election), target: "MOD", result: "EQUAL", mod_revision: over ?? "0" };
      });
      const failure = compare.map(({ key }) => ({ request_range: { key, keys_only: true } }));
      const released = left.flatMap(({ election, record }) => (record.holder === null ? election : []));
      const answer = await releases.announce(released, (puts) =>
        transact({ compare, success: [...left.flatMap(listPuts), ...puts], failure }, signal),
      );
      const found = listFound(answer);
      if (answer.succeeded === true) version = answer.header.revision;
      else left = left.filter(({ over }, index) => (found[index]?.mod_revision ?? null) === over);
      if (version === null && left.length === compare.length) break;
    }
    return writes.map((each) => {
      const written = left.includes(each) ? version : null;
      if (written === null || each.record.holder === null) held.delete(each.election);
      else held.set(each.election, `${written} ${each.record.epoch}`);
      return written;
    });
  };

  return {
    readMany: (keys, signal) => askInParts(keys, (some) => read(some, signal)),
    async writeMany(writes, signal) {
      space.admit(writes.length, Math.min(writes.length, perTransaction));
      return askInParts(writes, (some) => write(some, signal));
    },
    reconnect: (signal) => gateway.reconnect(signal),
    close: () => space.close(),
  };
}

async function askInParts<Item, Answer>(
  items: readonly Item[],
  ask: (items: readonly Item[]) => Promise<readonly Answer[]>,
): Promise<(Answer | Error)[]> {
  const parts = Array.from({ length: Math.ceil(items.length / perTransaction) }, (_, index) =>
    items.slice(index * perTransaction, (index + 1) * perTransaction),
  );
  const answers = await Promise.allSettled(parts.map((part) => isolateErrors(part, ask, findItemError)));
  return answers.flatMap((answer, index) =>
    answer.status === "fulfilled" ? answer.value : parts[index]!.map(() => answer.reason as Error),
  );
}

/** What each operation of a transaction has read. */
function listFound(answer: TransactionAnswer | null): readonly (KeyValue | undefined)[] {
  if (Array.isArray(answer?.responses)) return answer.responses.map((each) => each.response_range?.kvs?.[0]);
  throw new HostError("store", "the answer does not come from etcd\nGive the url of its client port.");
}

function encode(text: string): string {
  return Buffer.from(text).toString("base64");
}

function decode({ value = "" }: KeyValue): string {
  return Buffer.from(value, "base64").toString();
}
