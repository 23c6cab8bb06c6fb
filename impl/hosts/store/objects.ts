/** What the stores of objects have in common: S3, Azure Blob Storage and Google Cloud Storage. */
import { HostError } from "../portable/error.ts";
import { checkName } from "./limits.ts";
import { showName } from "./secrets.ts";
import { checkedRecord, describeForeignRecord, type ElectionRecord, type StoredRecord } from "./store.ts";

/** Each request is charged for, and clients wait some hundred milliseconds before they repeat one. */
export const objectTickMs = 3_000;

/** The longest key in all three. */
const mostKeyBytes = 1_024;

/**
 * Checks the option `prefix`. Clients and proxies resolve `..` in a path, and Azure reads `\` as `/`.
 *
 * @throws HostError `option`
 */
export function checkPrefix(adapter: string, prefix: string): void {
  if (!/(^|\/)\.{0,2}\/|[\\\p{Cc}\p{Surrogate}]/u.test(prefix)) return;
  throw new HostError("option", `${adapter}: prefix is ${showName(prefix)}\nGive a path such as app/elections/.`);
}

/**
 * The key of an election. The name is escaped, so that it is one part of a path whatever it contains.
 *
 * @throws HostError `store` if the name is too long
 */
export function locateObject(store: string, prefix: string, election: string, suffix: string): string {
  const name = encodeURIComponent(checkName(store, election));
  const room = mostKeyBytes - Buffer.byteLength(prefix + suffix);
  return prefix + checkName(store, name, room) + suffix;
}

/** The warning for a place with versioning. Without a rule, its stored bytes grow with each tick. */
export function describeVersions(place: string, prefix: string): HostError {
  return new HostError(
    "store",
    `${place} keeps a version of each renewal\nLet a lifecycle rule delete old versions under ${JSON.stringify(prefix)}, or use a place without versioning. The election goes on.`,
  );
}

export type Metadata = Readonly<Record<string, string>>;

/** Metadata are headers: their names have no case, and their values are ASCII and not empty. */
export function formatMetadata({ epoch, holder, leaseMs }: ElectionRecord): Metadata {
  return { epoch: `${epoch}`, holder: encodeURIComponent(JSON.stringify(holder)), lease_ms: `${leaseMs}` };
}

export function parseMetadata(election: string, metadata: Metadata, version: string): StoredRecord | null {
  try {
    const holder = JSON.parse(decodeURIComponent(metadata["holder"] ?? "")) as string | null;
    const [epoch, leaseMs] = [Number(metadata["epoch"]), Number(metadata["lease_ms"])];
    return checkedRecord(election, { epoch, holder, leaseMs, version });
  } catch {
    throw describeForeignRecord(election);
  }
}
