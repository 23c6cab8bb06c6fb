import { HostError } from "../../../portable/error.ts";
import { checkClient, codeOf, markPlace, readAdapterOptions } from "../../adapter.ts";
import { LastSeen } from "../../last-seen.ts";
import { showName } from "../../secrets.ts";
import type { ElectionRecord, Store, StoredRecord } from "../../store.ts";
import { findWatch } from "./kubernetes-releases.ts";
import { describeKubernetesError, sendRequest } from "./kubernetes-request.ts";

/** The fields of a `Lease` object that are used. */
export interface KubernetesLease {
  apiVersion?: string;
  kind?: string;
  metadata?: { name?: string; namespace?: string; resourceVersion?: string };
  spec?: {
    holderIdentity?: string;
    leaseDurationSeconds?: number;
    leaseTransitions?: number;
    acquireTime?: Date;
    renewTime?: Date;
  };
}

/** The methods of a `CoordinationV1Api` of the package `@kubernetes/client-node` that are used. */
export interface KubernetesLeases {
  /** Reads an object. It fails with the code 404 if there is none. */
  readNamespacedLease(lease: { name: string; namespace: string }): Promise<KubernetesLease>;
  /** Creates an object. It fails with the code 409 if there is one. */
  createNamespacedLease(lease: { namespace: string; body: KubernetesLease }): Promise<KubernetesLease>;
  /** Replaces an object. It fails with the code 409 if `resourceVersion` is another one. */
  replaceNamespacedLease(lease: { name: string; namespace: string; body: KubernetesLease }): Promise<KubernetesLease>;
}

/** `leaseTransitions` has 31 bits, and holds one less than the epoch. */
const mostEpoch = 2 ** 31;

/** The options for Kubernetes. */
export interface KubernetesOptions {
  /** The namespace of the Leases: usually that of your pods, so that each deployment has its own elections and jobs. */
  readonly namespace: string;
}

/**
 * A `Lease` object of Kubernetes as the store of an election, with the fields as client-go writes
 * them: `kubectl get leases` shows the holder, and programs in Go may take part. The epoch is
 * `leaseTransitions` + 1. The name of the election is that of the object.
 *
 * @remarks
 * Labels, annotations and owners of the Lease are kept. Connections are used again if they were idle for at most 30
 * seconds, or 4 with version 2 of the client. Version 1 opens one for each request through a proxy. Version 1.0 always
 * does, has no wake-ups, and keeps a socket for each request that gets no answer.
 *
 * Each client and namespace has one watch. With several elections, it gets the changes of all Leases in the namespace,
 * so a role must not limit `watch` by `resourceNames`.
 *
 * @throws HostError `option` if the client or an option is wrong
 */
export function kubernetes(api: KubernetesLeases, options: KubernetesOptions): Store {
  const verbs = ["readNamespacedLease", "createNamespacedLease", "replaceNamespacedLease"];
  checkClient("kubernetes", api, verbs, "Give config.makeApiClient(CoordinationV1Api) of @kubernetes/client-node.");
  const { namespace } = readAdapterOptions("kubernetes", options ?? {}, { namespace: "string" });
  checkNamespace(namespace);
  const seen = new LastSeen<KubernetesLease>();
  const call = async (verb: keyof KubernetesLeases, request: object, signal: AbortSignal): Promise<StoredRecord> => {
    const lease = await sendRequest(api, signal, (given) => (api as Calls)[verb]({ ...request, namespace }, given));
    const record = recordOf(lease);
    seen.set(Object(request).name, record.version, lease);
    return record;
  };
  const fail = (error: unknown): Promise<never> => Promise.reject(describeKubernetesError(error, namespace));

  const read: Store["read"] = async (name, signal) =>
    call("readNamespacedLease", { name: checkName(name) }, signal).catch((error: unknown) =>
      codeOf(error) === "404" ? null : fail(error),
    );

  const write: Store["write"] = async (name, record, over, signal) => {
    if (over !== null && seen.get(name, over) === undefined) await read(name, signal);
    // The object has the labels and owners of others. Without its `uid`, the server would create a deleted Lease again.
    const before = over === null ? {} : seen.get(name, over);
    if (before === undefined) return null;
    const body: KubernetesLease = {
      ...before,
      apiVersion: "coordination.k8s.io/v1",
      kind: "Lease",
      metadata: { ...before.metadata, name: checkName(name), namespace },
      spec: { ...before.spec, ...specOf(record, before) },
    };
    try {
      return (await call(over === null ? "createNamespacedLease" : "replaceNamespacedLease", { name, body }, signal))
        .version;
    } catch (error) {
      // 409: another process was faster. 404: the object was deleted, or there is no namespace to create it in.
      return codeOf(error) === "409" || (codeOf(error) === "404" && over !== null) ? null : fail(error);
    }
  };

  const watch = findWatch(api, namespace);
  const watching: Partial<Store> = watch ? { watchReleases: (name, wake) => watch(checkName(name), wake) } : {};
  return markPlace(api, ["kubernetes", namespace], { mostEpoch, checkName, read, write, ...watching });
}

/** Each method also takes the options of a call. Their type differs between versions of the client. */
type Calls = Record<
  keyof KubernetesLeases,
  { call(request: object, options?: object): Promise<KubernetesLease> }["call"]
>;

/**
 * No default is safe. In one for all, staging and production share their jobs. In that of the pod, a process would not
 * meet those that run without the option, or a command from another machine.
 */
function checkNamespace(namespace: string | undefined): void {
  if (namespace === undefined || namespace === "") {
    const cause = "namespace is missing, and staging and production must not share one by accident";
    const remedy =
      'Give the namespace of your pods. If processes have run without this option, their Leases are in "default": give that to keep them, or stop all processes and copy the Leases.';
    throw new HostError("option", `kubernetes: ${cause}\n${remedy}`);
  }
  if (/^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/.test(namespace)) return;
  const remedy = "Give up to 63 lower-case letters, digits and hyphens.";
  throw new HostError("option", `kubernetes: namespace is ${showName(namespace)}\n${remedy}`);
}

/** The name of a Lease is a DNS subdomain. Any other text could also change the path of a request. */
function checkName(name: string): string {
  if (name.length <= 253 && name.split(".").every((part) => /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/.test(part))) return name;
  throw new HostError(
    "store",
    `Kubernetes takes no Lease with the name ${JSON.stringify(name.slice(0, 260))}\nGive the election a name of up to 253 lower-case letters, digits, hyphens and dots, such as send-invoices.`,
  );
}

function recordOf({ metadata, spec }: KubernetesLease): StoredRecord {
  return {
    epoch: (spec?.leaseTransitions ?? 0) + 1,
    holder: spec?.holderIdentity === "" ? null : (spec?.holderIdentity ?? null),
    leaseMs: (spec?.leaseDurationSeconds ?? 0) * 1_000,
    version: metadata?.resourceVersion ?? "",
  };
}

function specOf({ epoch, holder, leaseMs }: ElectionRecord, { spec }: KubernetesLease): KubernetesLease["spec"] {
  if (epoch > mostEpoch) {
    throw new HostError("store", `a Lease cannot hold the epoch ${epoch}\nGive a firstEpoch below ${mostEpoch}.`);
  }
  // The server keeps the version if nothing changes, as it would within one millisecond.
  const ms = Date.now();
  const now = new MicroTime(ms === new Date(spec?.renewTime ?? 0).getTime() ? ms + 1 : ms);
  const isRenewal = holder !== null && spec?.holderIdentity === holder && spec.leaseTransitions === epoch - 1;
  return {
    holderIdentity: holder ?? "",
    leaseDurationSeconds: holder === null ? 1 : leaseSecondsOf(leaseMs),
    leaseTransitions: epoch - 1,
    acquireTime: isRenewal && spec.acquireTime ? new MicroTime(spec.acquireTime) : now,
    renewTime: now,
  };
}

/**
 * The lease in whole seconds. client-go sees a renewal only if the second has changed, so a lease must
 * be a second longer than a tenure, which is two thirds of it.
 */
function leaseSecondsOf(leaseMs: number): number {
  return Math.ceil(Math.max(leaseMs / 1_000, leaseMs / 1_500 + 1));
}

/** A time in the format of a `Lease`, with microseconds. */
class MicroTime extends Date {
  override toISOString(): string {
    return super.toISOString().replace("Z", "000Z");
  }
}
