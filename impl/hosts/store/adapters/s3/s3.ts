import { randomUUID } from "node:crypto";
import { HostError } from "../../../portable/error.ts";
import { checkClient, describeFailure, markPlace, readAdapterOptions } from "../../adapter.ts";
import { checkLabel } from "../../limits.ts";
import { checkPrefix, describeVersions, locateObject, objectTickMs } from "../../objects.ts";
import { describeForeignRecord, type ElectionRecord, parseRecord, type Store, type StoredRecord } from "../../store.ts";
import { S3Sockets } from "./s3-sockets.ts";

/** The place of an object in S3. */
export interface S3Place {
  readonly Bucket: string;
  readonly Key: string;
}

/** The fields of an answer of S3 that are used. */
export interface S3Answer {
  readonly ETag?: string | undefined;
  readonly VersionId?: string | undefined;
  readonly ContentLength?: number | undefined;
  readonly Metadata?: Record<string, string> | undefined;
  readonly Body?:
    | {
        /** Reads the content. */
        transformToString(): Promise<string>;
      }
    | undefined;
}

/** The methods of the class `S3` of the package `@aws-sdk/client-s3` that are used. */
export interface S3Objects {
  /** Reads an object. */
  getObject(place: S3Place, options: { abortSignal?: AbortSignal }): Promise<S3Answer>;
  /** Reads the ETag and the metadata of an object. */
  headObject(place: S3Place, options: { abortSignal?: AbortSignal }): Promise<S3Answer>;
  /** Writes an object. It also gets `Body`, and `IfMatch` or `IfNoneMatch`. */
  putObject(place: S3Place, options: { abortSignal?: AbortSignal }): Promise<S3Answer>;
}

/** The options for S3. */
export interface S3Options {
  /** The bucket. It must exist. */
  readonly bucket: string;
  /** The beginning of all keys: `interregnum/` by default. */
  readonly prefix?: string;
}

const kinds = { bucket: "string", prefix: "string" } as const;

const socketsOfClients = new WeakMap<S3Objects, S3Sockets<S3Objects>>();

/** No record is larger. */
const mostRecordBytes = 16_384;

/**
 * An object in S3 as the store of an election, by conditional writes. The default tick is 3 seconds.
 *
 * @remarks
 * The class `S3` extends `S3Client` and takes the same options. Elections get their own sockets, unless the client has
 * a request handler or an agent of another class than the default: then give them a client of their own. A renewal
 * keeps the object's metadata, but not its tags. Without `s3:ListBucket`, a missing record gives 403. MinIO allows 255
 * bytes between two slashes of a key.
 *
 * The adapter tries each condition once when it is false. If that write succeeds, it reports an error and does not
 * lead. MinIO accepts `If-Match` for a key that was deleted, so the adapter checks with `HEAD` first. If the record is
 * deleted between the two requests, MinIO creates it again. An epoch can then repeat if another process has also taken
 * the lead in that moment.
 *
 * @throws HostError `option` if the client or an option is wrong
 */
export function s3(client: S3Objects, options: S3Options): Store {
  const remedy = "Give new S3(…) of the package @aws-sdk/client-s3. It is an S3Client, and takes the same options.";
  checkClient("s3", client, ["getObject", "headObject", "putObject"], remedy);
  const { bucket, prefix = "interregnum/" } = readAdapterOptions("s3", options, kinds);
  if (!bucket || (bucket.includes("/") && !bucket.startsWith("arn:"))) {
    throw new HostError("option", "s3: bucket is no name of a bucket\nGive the name alone, and a path as prefix.");
  }
  checkPrefix("s3", prefix);
  const locate = (election: string): S3Place => ({
    Bucket: bucket,
    Key: locateObject("S3", prefix, election, ".json"),
  });
  const sockets = socketsOfClients.get(client) ?? new S3Sockets(client);
  socketsOfClients.set(client, sockets);
  const fail = (error: unknown): never => {
    // The next connection may reach a better server.
    if (nameOf(error) !== "AbortError" && !(error instanceof HostError)) sockets.close();
    throw describe(error, bucket);
  };
  const warnings: Error[] = [];
  /** The conditions for which the server was seen to refuse a write. */
  const proven = new Set<string>();

  const put = async (request: S3Place, record: ElectionRecord, abortSignal: AbortSignal): Promise<string | null> => {
    // The ETag is a hash of the content, so each write needs content of its own.
    const Body = JSON.stringify({ ...record, nonce: randomUUID() });
    const input = { ...request, Body, ContentType: "application/json" };
    const answer = await (await sockets.open()).putObject(input, { abortSignal }).catch((error: unknown) => {
      // 409: another write is under way.
      return [409, 412].includes(statusOf(error)) || nameOf(error) === "NoSuchKey" ? null : fail(error);
    });
    if ((answer?.VersionId ?? "null") !== "null") {
      warnings[0] ??= describeVersions(`the bucket ${bucket}`, prefix);
    }
    return answer === null ? null : (answer.ETag ?? "");
  };

  return markPlace(client, ["s3", bucket, prefix], {
    defaultTickMs: objectTickMs,
    checkName: (election) => void locate(election),
    warnings,
    close: () => sockets.close(),
    async read(election, abortSignal) {
      const answer = await (await sockets.open())
        .getObject(locate(election), { abortSignal })
        .catch((error: unknown) => (nameOf(error) === "NoSuchKey" ? null : fail(error)));
      return answer === null ? null : readBody(election, answer).catch(fail);
    },
    async write(election, { epoch, holder, leaseMs }, over, abortSignal) {
      const [place, record] = [locate(election), checkLabel("S3", { epoch, holder, leaseMs })];
      let request: S3Place & Record<string, unknown> = { ...place, IfNoneMatch: "*" };
      if (over !== null) {
        // MinIO accepts `If-Match` for a key that was deleted.
        const head = await (await sockets.open())
          .headObject(place, { abortSignal })
          .catch((error: unknown) => (statusOf(error) === 404 ? null : fail(error)));
        if (head?.ETag !== over) return null;
        request = { ...place, IfMatch: over, Metadata: head.Metadata };
      }
      const version = await put(request, record, abortSignal);
      const condition = over === null ? "IfNoneMatch" : "IfMatch";
      if (version === null || proven.has(condition)) return version;
      // Some servers and old clients ignore a condition. Now it is false, so the same write must be refused.
      if ((await put(request, record, abortSignal)) !== null) throw describeIgnoredCondition();
      proven.add(condition);
      return version;
    },
  });
}

function describeIgnoredCondition(): HostError {
  return new HostError(
    "store",
    "a write to S3 has succeeded against its condition, so every process could lead\nUse a server and a client that support If-Match and If-None-Match for PutObject.",
  );
}

async function readBody(election: string, { Body, ETag = "", ContentLength = 0 }: S3Answer): Promise<StoredRecord> {
  if (Body === undefined || ContentLength > mostRecordBytes) {
    (Body as { destroy?(): void } | undefined)?.destroy?.();
    throw describeForeignRecord(election);
  }
  const record = parseRecord(election, await Body.transformToString(), ETag);
  if (record instanceof Error) throw record;
  return record;
}

function statusOf(error: unknown): number {
  return Number(Object(error).$metadata?.httpStatusCode);
}

function nameOf(error: unknown): string {
  return String(Object(error).name);
}

/** Remedies by the names in the "List of error codes" of S3, or by the status: the answer to `HEAD` has no name. */
const remedies: readonly (readonly [RegExp, string])[] = [
  [/NoSuchBucket|InvalidBucketName/, "Create the bucket, or correct the option bucket."],
  [/InvalidAccessKeyId|SignatureDoesNotMatch|Token|Credentials/, "Check the credentials of the client."],
  [/RequestTimeTooSkewed/, "Set the clock of this machine."],
  [/Redirect|AuthorizationHeaderMalformed|^30[17]/, "Give the client the region of the bucket."],
  [/^403/, "Allow s3:GetObject and s3:PutObject under the prefix, and s3:ListBucket on the bucket."],
  [/^501/, "Use a server that supports If-Match and If-None-Match for PutObject."],
  [/^(429|503)/, "The server limits the rate. Raise tickMs."],
  [/KeyTooLong|InvalidObjectName/, "Give the election a shorter name."],
  [/^4/, "Check the settings and the policy of the bucket."],
];

function describe(error: unknown, bucket: string): HostError {
  const [status, name] = [statusOf(error), nameOf(error)];
  const remedy = remedies.find(([pattern]) => pattern.test(`${status} ${name}`))?.[1];
  if (Number.isNaN(status) || status < 300) return describeFailure("S3", error, remedy);
  const cause = Object.assign(new Error(`${status} ${name} for the bucket ${bucket}: ${Object(error).message}`), {
    code: name,
  });
  return describeFailure("S3", cause, remedy);
}
