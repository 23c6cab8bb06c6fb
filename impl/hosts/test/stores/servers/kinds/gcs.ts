import { type GcsBucket, gcs } from "../../../../store/index.ts";
import { describeGcsClient, startGcs } from "../gcs.ts";
import { findMissing } from "../installed.ts";
import { client, type StoreKind } from "../kind.ts";

/** The parts of a `Bucket` that tests use. */
export interface Bucket extends GcsBucket {
  file(name: string): {
    delete(): Promise<unknown>;
    save(content: string, options: object): Promise<unknown>;
    setMetadata(resource: object): Promise<unknown>;
    getMetadata(): Promise<[{ readonly metadata: Readonly<Record<string, string>> }]>;
  };
}

export async function openBucket(port: number, name = "test", host?: string): Promise<Bucket> {
  type Storage = new (options: object) => { bucket(name: string): Bucket };
  const { Storage } = await client<{ Storage: Storage }>("@google-cloud/storage");
  return new Storage(describeGcsClient(port, host)).bucket(name);
}

const locate = (election: string): string => `interregnum/${encodeURIComponent(election)}.lease`;

export const gcsKinds: readonly StoreKind[] = [
  {
    name: "Google Cloud Storage (a stand-in) with @google-cloud/storage",
    missing: findMissing("@google-cloud/storage"),
    tickMs: 300,
    serve: startGcs,
    open: async (port, _directory, host) => ({
      store: gcs(await openBucket(port, "test", host)),
      close: async () => {},
    }),
    remove: async (port, _directory, election) => (await openBucket(port)).file(locate(election)).delete(),
    async addOtherData(port, _directory, election) {
      const file = (await openBucket(port)).file(locate(election));
      await file.setMetadata({ metadata: { note: "kept" } });
      return async () => (await file.getMetadata())[0].metadata["note"] === "kept";
    },
  },
];
