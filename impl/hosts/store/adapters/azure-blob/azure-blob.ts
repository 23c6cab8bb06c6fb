import type { HostError } from "../../../portable/error.ts";
import { checkClient, describeFailure, markPlace, readAdapterOptions } from "../../adapter.ts";
import { LastSeen } from "../../last-seen.ts";
import { checkLabel } from "../../limits.ts";
import {
  checkPrefix,
  describeVersions,
  formatMetadata,
  locateObject,
  type Metadata,
  objectTickMs,
  parseMetadata,
} from "../../objects.ts";
import { hideSecrets } from "../../secrets.ts";
import type { Store } from "../../store.ts";

/** The fields of an answer of Azure Blob Storage that are used. */
export interface AzureAnswer {
  readonly etag?: string | undefined;
  readonly versionId?: string | undefined;
  readonly metadata?: Record<string, string> | undefined;
}

/** The methods of a `BlockBlobClient` of the package `@azure/storage-blob` that are used. */
export interface AzureBlob {
  /** Reads the ETag and the metadata. */
  getProperties(options: object): Promise<AzureAnswer>;
  /** Creates the blob. */
  upload(body: string, length: number, options: object): Promise<AzureAnswer>;
  /** Replaces the metadata. */
  setMetadata(metadata: Record<string, string>, options: object): Promise<AzureAnswer>;
}

/** The methods of a `ContainerClient` of the package `@azure/storage-blob` that are used. */
export interface AzureContainer {
  /** The client for a blob in the container. */
  getBlockBlobClient(name: string): AzureBlob;
}

/** The options for Azure Blob Storage. */
export interface AzureBlobOptions {
  /** The beginning of the names of all blobs: `interregnum/` by default. */
  readonly prefix?: string;
}

/**
 * A blob in Azure Blob Storage as the store of an election, by conditional writes. The default tick is 3 seconds.
 *
 * @remarks
 * The blob is empty, and the record is its metadata. With soft delete, Azure would keep a snapshot of each
 * content that is replaced.
 *
 * A renewal keeps other metadata. Azure's own leases are not used.
 *
 * @throws HostError `option` if the container or an option is wrong
 */
export function azureBlob(container: AzureContainer, options: AzureBlobOptions = {}): Store {
  const remedy = "Give a ContainerClient of the package @azure/storage-blob, as from getContainerClient(name).";
  checkClient("azureBlob", container, ["getBlockBlobClient", "listBlobsFlat"], remedy);
  const { prefix = "interregnum/" } = readAdapterOptions("azureBlob", options, { prefix: "string" });
  checkPrefix("azureBlob", prefix);
  // A name must not end with a dot.
  const locate = (election: string): AzureBlob =>
    container.getBlockBlobClient(locateObject("Azure", prefix, election, ".lease"));
  const seen = new LastSeen<Metadata>();
  const warnings: Error[] = [];

  const read: Store["read"] = async (election, abortSignal) => {
    const answer = await locate(election)
      .getProperties({ abortSignal })
      .catch((error: unknown) => (nameOf(error) === "BlobNotFound" ? null : Promise.reject(describe(error))));
    if (answer === null) return null;
    const { etag = "", metadata = {} } = answer;
    const record = parseMetadata(election, metadata, etag);
    seen.set(election, etag, metadata);
    return record;
  };

  const write: Store["write"] = async (election, record, over, abortSignal) => {
    const blob = locate(election);
    if (over !== null && seen.get(election, over) === undefined) await read(election, abortSignal);
    const before = over === null ? {} : seen.get(election, over);
    if (before === undefined) return null;
    const metadata = { ...before, ...formatMetadata(checkLabel("Azure", record)) };
    try {
      const { etag = "", versionId } =
        over === null
          ? await blob.upload("", 0, { metadata, conditions: { ifNoneMatch: "*" }, abortSignal })
          : await blob.setMetadata(metadata, { conditions: { ifMatch: over }, abortSignal });
      if (versionId !== undefined) warnings[0] ??= describeVersions("the storage account", prefix);
      seen.set(election, etag, metadata);
      return etag;
    } catch (error) {
      // Other errors have the statuses 409 and 412 too, such as those for a blob that is leased or immutable.
      if (["ConditionNotMet", "BlobAlreadyExists", "BlobNotFound"].includes(nameOf(error))) return null;
      throw describe(error);
    }
  };

  const checkName = (election: string): void => void locate(election);
  return markPlace(container, ["azureBlob", prefix], { defaultTickMs: objectTickMs, warnings, checkName, read, write });
}

/** The answer to `HEAD` has its code only in a header. */
function nameOf(error: unknown): string {
  const { code, details, response } = Object(error);
  return String(details?.errorCode ?? response?.headers?.get("x-ms-error-code") ?? code ?? "");
}

/** Remedies by the names in "Blob Storage error codes" and "Common REST API error codes", or by the status. */
const remedies: readonly (readonly [RegExp, string])[] = [
  [/Container|InvalidResourceName/, "Create the container, or correct its name."],
  [/Lease/, "Another program holds a lease on the blob. Break it, or give the election another name."],
  [/Immutable|BlobArchived/, "Use a container without a policy that freezes or archives blobs."],
  [/^40[13]/, "Check the credentials, the clock and the firewall. The process needs to read and write blobs."],
  [/^(429|503)/, "The account limits the rate. Raise tickMs."],
  [/^4/, "Check the address of the container, and the name of the election."],
];

/** The client's error has the request with its signature, and a message with the time. */
function describe(error: unknown): HostError {
  const [status, name] = [Number(Object(error).statusCode), nameOf(error)];
  const line = hideSecrets(String(Object(error).message ?? error)).split("\n")[0]!;
  const remedy = remedies.find(([pattern]) => pattern.test(`${status} ${name}`))?.[1];
  const text = Number.isNaN(status) ? line : `${status} ${name} ${line}`;
  return describeFailure("Azure Blob Storage", Object.assign(new Error(text), { code: name }), remedy);
}
