import { HostError } from "../portable/error.ts";
import type { ElectionRecord, Store } from "./store.ts";

/** The options for etcd. */
export interface EtcdOptions {
  /** The address of a member, such as `http://127.0.0.1:2379`. */
  readonly url: string;
  /** The prefix of the keys, before the name of the election. `interregnum/` by default. */
  readonly prefix?: string;
  /** Headers for each request, such as `{ authorization: token }`. */
  readonly headers?: Readonly<Record<string, string>>;
  /** Sends the requests: `fetch` by default. Use your own function for certificates, or to try several members. */
  readonly fetch?: typeof fetch;
}

interface KeyValue {
  readonly value?: string;
  readonly mod_revision: string;
}

/**
 * A key of etcd 3.4 or later as the store of an election, over its JSON gateway. A second key,
 * `…/epoch`, contains only the epoch, for transactions that only the leader may commit.
 */
export function etcd({ url, prefix = "interregnum/", headers = {}, fetch: send = fetch }: EtcdOptions): Store {
  const ask = async (path: string, body: unknown, signal: AbortSignal): Promise<unknown> => {
    const response = await send(`${url.replace(/\/$/, "")}/v3/kv/${path}`, {
      method: "POST",
      headers: { "content-type": "application/json", ...headers },
      body: JSON.stringify(body),
      signal,
    });
    if (!response.ok) {
      throw new HostError("store", `etcd at ${url} answered ${response.status}: ${await response.text()}`);
    }
    return response.json();
  };
  return {
    async read(election, signal) {
      const { kvs } = (await ask("range", { key: encoded(prefix + election) }, signal)) as {
        kvs?: readonly KeyValue[];
      };
      const found = kvs?.[0];
      if (found === undefined) return null;
      const record = JSON.parse(Buffer.from(found.value ?? "", "base64").toString()) as ElectionRecord;
      return { ...record, version: found.mod_revision };
    },
    async write(election, record, over, signal) {
      const key = encoded(prefix + election);
      const transaction = {
        // A key that does not exist has the revision 0.
        compare: [{ key, target: "MOD", result: "EQUAL", mod_revision: over ?? "0" }],
        success: [
          { request_put: { key, value: encoded(JSON.stringify(record)) } },
          { request_put: { key: encoded(`${prefix}${election}/epoch`), value: encoded(String(record.epoch)) } },
        ],
      };
      const { succeeded, header } = (await ask("txn", transaction, signal)) as {
        readonly succeeded?: boolean;
        readonly header: { readonly revision: string };
      };
      return succeeded === true ? header.revision : null;
    },
  };
}

function encoded(text: string): string {
  return Buffer.from(text).toString("base64");
}
