import type { HostError } from "../../../portable/error.ts";
import { hostTime } from "../../../portable/time.ts";
import { checkClient, codeOf, describeFailure, markPlace, readAdapterOptions } from "../../adapter.ts";
import { checkLabel } from "../../limits.ts";
import { checkPrefix, formatMetadata, locateObject, objectTickMs, parseMetadata } from "../../objects.ts";
import { untilAborted } from "../../own-connection.ts";
import type { Store } from "../../store.ts";
import { type Sender, sendOnce } from "./gcs-request.ts";

/** The methods of a `Bucket` of the package `@google-cloud/storage` that are used. */
export interface GcsBucket {
  /** The client for an object in the bucket. */
  file(name: string): object;
}

/** The options for Google Cloud Storage. */
export interface GcsOptions {
  /** The beginning of the names of all objects: `interregnum/` by default. */
  readonly prefix?: string;
}

/** The fields of an object that are used. The two numbers have 64 bits, so they arrive as texts. */
interface Resource {
  readonly generation?: string;
  readonly metageneration?: string;
  readonly metadata?: Readonly<Record<string, string>>;
}

/** The parts of a `File` that are used. */
interface File extends Sender {
  readonly metadata: Resource;
  getMetadata(): Promise<readonly [Resource]>;
  setMetadata(resource: Resource, preconditions: object): Promise<readonly [Resource]>;
  createWriteStream(options: object): NodeJS.WritableStream;
}

/** Google allows one write per second to an object. A write that is refused for this is repeated after a pause. */
const [pauseMs, mostAttempts] = [1_000, 3];

/**
 * An object in Google Cloud Storage as the store of an election, by preconditions on its generation. The default
 * tick is 3 seconds.
 *
 * @remarks
 * The object is empty, and the record is its metadata. Soft delete and versioning would keep each content that is
 * replaced.
 *
 * Each write depends on the generation and the metageneration, and keeps other metadata. A write that gets 429 is
 * repeated after a second, twice. The client's own retries are turned off for elections.
 *
 * @throws HostError `option` if the bucket or an option is wrong
 */
export function gcs(bucket: GcsBucket, options: GcsOptions = {}): Store {
  checkClient(
    "gcs",
    bucket,
    ["file", "getFiles"],
    "Give new Storage().bucket(name) of the package @google-cloud/storage.",
  );
  const { prefix = "interregnum/" } = readAdapterOptions("gcs", options, { prefix: "string" });
  checkPrefix("gcs", prefix);
  const findPath = (election: string): string => locateObject("Google Cloud Storage", prefix, election, ".lease");
  const locate = (election: string): File => bucket.file(findPath(election)) as File;

  const read: Store["read"] = async (election, signal) => {
    const asking = sendOnce(locate(election), signal, (file) => file.getMetadata());
    const [found] = await asking.catch((error: unknown) =>
      isMissing(error) ? [null] : Promise.reject(describe(error)),
    );
    return found === null ? null : parseMetadata(election, found.metadata ?? {}, versionOf(found));
  };

  const write: Store["write"] = async (election, record, over, signal) => {
    const metadata = formatMetadata(checkLabel("Google Cloud Storage", record));
    // The second number begins again in a new object, so it says nothing without the first.
    const [, ifGenerationMatch, ifMetagenerationMatch] = /^(\d+)\.(\d+)$/.exec(over ?? "") ?? [];
    if (over !== null && ifGenerationMatch === undefined) return null;
    const send = async (file: File): Promise<Resource> =>
      over === null
        ? create(file, metadata)
        : (await file.setMetadata({ metadata }, { ifGenerationMatch, ifMetagenerationMatch }))[0];
    for (let attempt = 1; ; attempt++) {
      signal.throwIfAborted();
      const sending = sendOnce(locate(election), signal, send);
      try {
        return versionOf(await sending);
      } catch (error) {
        if (codeOf(error) === "412" || (over !== null && isMissing(error))) return null;
        // 409: another write is under way.
        if (!["409", "429"].includes(codeOf(error)) || attempt === mostAttempts) throw describe(error);
      }
      let cancel = (): void => {};
      const pause = new Promise<void>((resolve) => (cancel = hostTime.wait(pauseMs, resolve)));
      await untilAborted(pause, signal).finally(cancel);
    }
  };

  return markPlace(bucket, ["gcs", prefix], { defaultTickMs: objectTickMs, checkName: findPath, read, write });
}

/** The generation 0 means that there must be no object. A failed validation would delete it. */
function create(file: File, metadata: Resource["metadata"]): Promise<Resource> {
  const preconditionOpts = { ifGenerationMatch: 0 };
  return new Promise((resolve, reject) => {
    const stream = file.createWriteStream({
      resumable: false,
      validation: false,
      preconditionOpts,
      metadata: { metadata },
    });
    stream.on("error", reject).on("finish", () => resolve(file.metadata));
    stream.end();
  });
}

/** Empty if a number is missing, which the caller refuses. */
function versionOf({ generation, metageneration }: Resource): string {
  return generation === undefined || metageneration === undefined ? "" : `${generation}.${metageneration}`;
}

/** A missing bucket has the same status as a missing object. */
function isMissing(error: unknown): boolean {
  return codeOf(error) === "404" && !/bucket does not exist/i.test(String(Object(error).message));
}

/** Remedies by the page "HTTP status and error codes for JSON" of Cloud Storage. */
const remedies: readonly (readonly [RegExp, string])[] = [
  [/^404/, "Create the bucket, or correct its name."],
  [/^401|credentials|invalid_grant/, "Check the credentials of the client."],
  [/^403/, "Allow storage.objects.get, storage.objects.create and storage.objects.update in the bucket."],
  [/^(409|429|503)/, "An object takes one write per second. Raise tickMs."],
  [/^4/, "Check the settings of the bucket, and the name of the election."],
];

/** The client's error has the request with its token. */
function describe(error: unknown): HostError {
  const [code, message] = [codeOf(error), String(Object(error).message ?? error)];
  const text = /^\d{3}$/.test(code) ? `${code} ${message}` : message;
  const remedy = remedies.find(([pattern]) => pattern.test(text))?.[1];
  return describeFailure("Google Cloud Storage", Object.assign(new Error(text), { code }), remedy);
}
