/** What all adapters need: checks of their arguments, and errors that are fit for a log. */
import { mostWaitMs } from "../clock.ts";
import { type Kind, readOptions } from "../known-options.ts";
import { describeCaller, HostError } from "../portable/error.ts";
import { hideSecrets } from "./secrets.ts";
import type { Store } from "./store.ts";

/**
 * Returns the options of an adapter.
 *
 * @throws HostError `option`
 */
export function readAdapterOptions<Options extends object>(
  adapter: string,
  given: Options,
  known: Readonly<Record<keyof Options, Kind>>,
): Options {
  const options = readOptions(given, known, describeCaller(adapter));
  const { timeoutMs = 0 } = options as { readonly timeoutMs?: number };
  if (timeoutMs >= 0) return options;
  throw new HostError("option", `${adapter}: timeoutMs is ${timeoutMs}\nGive milliseconds, up to ${mostWaitMs}.`);
}

/**
 * Checks that a client has the functions that an adapter calls.
 *
 * @throws HostError `option`
 */
export function checkClient(adapter: string, client: unknown, functions: readonly string[], remedy: string): void {
  const missing = functions.filter((name) => typeof Object(client)[name] !== "function");
  if (missing.length === 0) return;
  const what = client instanceof Promise ? "is a promise, which must be awaited" : `has no ${missing.join("(), ")}()`;
  throw new HostError("option", `${adapter}: the client ${what}\n${remedy}`);
}

/** The code of a client's error, if it has one. */
export function codeOf(error: unknown): string {
  return String((error as { readonly code?: unknown } | null | undefined)?.code ?? "");
}

const networkRemedies: readonly (readonly [RegExp, string])[] = [
  [/ENOTFOUND|EAI_AGAIN/, "Check the name of the host."],
  [/CERT|SSL|TLS|SELF_SIGNED|UNABLE_TO_VERIFY/, "Check the client's settings for TLS, and the server's certificate."],
  [/EMFILE|ENFILE/, "Raise the limit of open files."],
];

/**
 * The error for `onError`: one short line for the cause, and one for the remedy. Its `cause` has only
 * the message and the code of the client's error, since clients attach whole requests with passwords.
 *
 * @param remedy - by default, one for an error of the network
 * @param secrets - texts that must not be shown; other values are ignored
 */
export function describeFailure(
  store: string,
  error: unknown,
  remedy?: string,
  secrets: readonly unknown[] = [],
): HostError {
  if (error instanceof HostError) return error;
  // `fetch` has the reason in `cause`. If all addresses of a host fail, Node gives only a code.
  const inner = error instanceof Error && codeOf(error) === "" && error.cause instanceof Error ? error.cause : error;
  const code = codeOf(inner);
  const text = hideSecrets((inner instanceof Error ? inner.message : String(inner)) || code, secrets);
  const message = text.replace(/\s+/g, " ").trim().slice(0, 300);
  const cause = Object.assign(new Error(message), code === "" ? {} : { code }, { stack: message });
  const advice =
    remedy ??
    networkRemedies.find(([pattern]) => pattern.test(code))?.[1] ??
    "Check that it runs, and that this process can reach it.";
  return new HostError("store", `${store} fails: ${message}\n${advice}`, { cause });
}

/** Where an adapter of {@link shareStore} or {@link markPlace} keeps a record. All adapters of one client and settings have one `store`. */
export interface SharedPlace {
  readonly store: Store;
  readonly name: string;
}

const sharedPlace = Symbol.for("interregnum.sharedPlace");

/** `null` for other adapters, such as a program's own. */
export function findSharedPlace(store: Store, election: string): SharedPlace | null {
  return Reflect.get(store, sharedPlace)?.(election) ?? null;
}

const shared = new WeakMap<object, Map<string, Store>>();

/** The store that was made first for this client and these settings. */
function findFirst<Shared extends Store>(client: object, settings: readonly unknown[], make: () => Shared): Shared {
  const [stores, key] = [shared.get(client) ?? new Map<string, Store>(), JSON.stringify(settings)];
  const store = (stores.get(key) as Shared | undefined) ?? make();
  shared.set(client, stores.set(key, store));
  return store;
}

/** Lets {@link findSharedPlace} recognise the adapters of one client and settings, although each works alone. */
export function markPlace(client: object, settings: readonly unknown[], adapter: Store): Store {
  const store = findFirst(client, settings, () => adapter);
  return Object.assign(adapter, { [sharedPlace]: (name: string): SharedPlace => ({ store, name }) });
}

/**
 * An adapter that shares its connection and batches with all others of the same client and settings.
 * Programs often call an adapter once for each election.
 *
 * @param locate - the key of an election in the shared store; it may throw
 */
export function shareStore<Shared extends Store>(
  client: object,
  settings: readonly unknown[],
  make: () => Shared,
  locate: (election: string) => string,
): Shared {
  const store = findFirst(client, settings, make);
  const { watchReleases, watchDisconnects, findDataLoss } = store;
  return {
    ...store,
    [sharedPlace]: (election: string): SharedPlace => ({ store, name: locate(election) }),
    ...(watchReleases && { watchReleases: (election, wake) => watchReleases(locate(election), wake) }),
    ...(watchDisconnects && { watchDisconnects: (election, gone) => watchDisconnects(locate(election), gone) }),
    ...(findDataLoss && { findDataLoss: async (election, signal) => findDataLoss(locate(election), signal) }),
    checkName: (election) => void locate(election),
    read: async (election, signal) => store.read(locate(election), signal),
    write: async (election, record, over, signal) => store.write(locate(election), record, over, signal),
  };
}

/**
 * A store with a connection of its own, which ends with the user's client. Otherwise a process that can no longer
 * work would keep the lead. A lease can still be given back, so a program may close the two in any order.
 *
 * @param disconnect - closes that connection
 */
export function endWithClient(store: Store, name: string, hasEnded: () => boolean, disconnect: () => void): Store {
  /** The elections whose lease is being given back. If that is refused, they need a read. */
  const leaving = new Set<string>();
  const refuse = (): Promise<never> => {
    if (leaving.size === 0) disconnect();
    const message = `${name} fails: the client has ended, so this process cannot lead\nClose the elector before the client.`;
    return Promise.reject(new HostError("store", message));
  };
  return {
    ...store,
    read(election, signal) {
      if (leaving.has(election)) return store.read(election, signal).finally(() => leaving.delete(election));
      return hasEnded() ? refuse() : store.read(election, signal);
    },
    async write(election, record, over, signal) {
      if (record.holder !== null) return hasEnded() ? refuse() : store.write(election, record, over, signal);
      leaving.add(election);
      let version: string | null | undefined;
      try {
        version = await store.write(election, record, over, signal);
        return version;
      } finally {
        if (version !== null) leaving.delete(election);
      }
    },
  };
}
