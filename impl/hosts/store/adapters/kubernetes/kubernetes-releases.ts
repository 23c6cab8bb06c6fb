/** One watch for each client and namespace, which hears when a Lease loses its holder, also to client-go. */
import { type Agent, get as getPlainly } from "node:http";
import { get as getSecurely } from "node:https";
import { Releases, readJsonLines } from "../../releases.ts";

/** The parts of a `RequestContext` that are used. Version 1 of the client has an agent, and version 2 a dispatcher. */
interface Context {
  getUrl(): string;
  getHeaders(): Record<string, string>;
  getAgent?(): Agent | undefined;
  getDispatcher?(): { request(options: object): Promise<Answer> } | undefined;
}

interface Answer {
  readonly statusCode?: number | undefined;
  readonly body: AsyncIterable<Uint8Array> & { on(event: "error", listener: () => void): unknown };
}

interface Change {
  readonly type: string;
  readonly object: {
    readonly metadata?: { readonly name?: string };
    readonly spec?: { readonly holderIdentity?: string };
  };
}

interface Api {
  readonly api?: { readonly configuration?: object };
  readNamespacedLease(lease: { name: string; namespace: string }, options?: object): Promise<unknown>;
}

type Watch = (name: string, wake: () => void) => () => void;

const shared = new WeakMap<object, Map<string, Watch>>();

/** The function that watches Leases; `undefined` if the client is not that of `@kubernetes/client-node`. */
export function findWatch(api: Api, namespace: string): Watch | undefined {
  if (api.api?.configuration === undefined) return undefined;
  const watches = shared.get(api) ?? new Map<string, Watch>();
  shared.set(api, watches.set(namespace, watches.get(namespace) ?? makeWatch(api, namespace)));
  return watches.get(namespace);
}

function makeWatch(api: Api, namespace: string): Watch {
  /** The name, if only one Lease is watched. A selector cannot list several. */
  let only: string | undefined;
  const releases: Releases = new Releases(async (signal, ready) => {
    const [first, second] = releases.topics;
    only = second === undefined ? first : undefined;
    // Without a version the server would first ask etcd. It begins with the present state either way.
    const query = { watch: "true", resourceVersion: "0", ...(only && { fieldSelector: `metadata.name=${only}` }) };
    const context = await describeRead(api, first!, namespace);
    if (context === null) return "refused";
    const url = new URL(context.getUrl());
    [url.pathname, url.search] = [url.pathname.replace(/\/[^/]*$/, ""), String(new URLSearchParams(query))];
    const { statusCode, body } = await open(url, context, signal);
    body.on("error", () => {});
    if (statusCode !== 200) return statusCode === 403 ? "refused" : undefined;
    ready();
    for await (const { type, object } of readJsonLines<Change>(body)) {
      if (type === "ERROR") break;
      if (type !== "DELETED" && !object.spec?.holderIdentity) releases.wake(object.metadata?.name ?? "");
    }
    return undefined;
  });
  return (name, wake) => {
    const stop = releases.watch(name, wake);
    if (only !== undefined && only !== name) {
      only = undefined;
      releases.restart();
    }
    return stop;
  };
}

/**
 * The request that a read would send, with its address and credentials. The client itself cannot pass on an answer
 * that does not end. `null` if it ignores middleware, as version 1.0 does.
 */
async function describeRead(api: Api, name: string, namespace: string): Promise<Context | null> {
  let found: Context | null = null;
  const pre = (context: Context): never => {
    found = context;
    throw new RangeError("the request is not meant to be sent");
  };
  const options = { ...api.api!.configuration, middleware: [{ pre, post: pre }], middlewareMergeStrategy: "append" };
  await api.readNamespacedLease({ name, namespace }, options).catch(() => {});
  return found;
}

function open(url: URL, context: Context, signal: AbortSignal): Promise<Answer> {
  const [headers, dispatcher] = [context.getHeaders(), context.getDispatcher?.()];
  if (dispatcher !== undefined) {
    const place = { origin: url.origin, path: url.pathname + url.search };
    return dispatcher.request({ ...place, method: "GET", headers, signal, bodyTimeout: 0 });
  }
  const agent = context.getAgent?.();
  // The watch would hold up all requests.
  if (agent?.maxSockets === 1) return Promise.reject(new RangeError("the agent has only one socket"));
  return new Promise((resolve, reject) => {
    const get = url.protocol === "https:" ? getSecurely : getPlainly;
    get(url, { headers, agent, signal }, (body) => resolve({ statusCode: body.statusCode, body })).on("error", reject);
  });
}
