import { type S3Answer, type S3Objects, s3 } from "../../../../store/index.ts";
import { findMissing } from "../installed.ts";
import { client, type Repair, type StoreKind } from "../kind.ts";
import { minioCredentials, startMinio } from "../minio.ts";

/** The parts of the class `S3` that tests use. */
export type S3Client = S3Objects &
  Record<
    "getObject" | "headObject" | "putObject" | "deleteObject" | "createBucket" | "putBucketVersioning",
    (input: object) => Promise<S3Answer>
  > & { destroy(): void };

/** With an endpoint, a region, credentials and a mode of its own, the client asks nothing else. */
export async function openS3Client(port: number, options: object = {}, host = "127.0.0.1"): Promise<S3Client> {
  const { S3 } = await client<{ S3: new (options: object) => S3Client }>("@aws-sdk/client-s3");
  const place = { endpoint: `http://${host}:${port}`, region: "us-east-1", forcePathStyle: true };
  return new S3({ ...place, credentials: { ...minioCredentials }, defaultsMode: "legacy", ...options });
}

async function ask<T>(port: number, question: (own: S3Client) => Promise<T>): Promise<T> {
  const own = await openS3Client(port);
  return question(own).finally(() => own.destroy());
}

const locate = (election: string): object => ({
  Bucket: "test",
  Key: `interregnum/${encodeURIComponent(election)}.json`,
});

/** In MinIO, a renewal that is under way creates the object again, as the manual says. Then it is deleted again. */
async function removeForGood(own: S3Client, place: object): Promise<void> {
  const readEpoch = (): Promise<unknown> =>
    own.getObject(place).then(
      async ({ Body }) => JSON.parse(await Body!.transformToString()).epoch,
      () => null,
    );
  const epoch = await readEpoch();
  while (epoch !== null && (await readEpoch()) === epoch) {
    await own.deleteObject(place);
    await new Promise((resolve) => setTimeout(resolve, 1_000));
  }
}

export const s3Kinds: readonly StoreKind[] = [
  {
    name: "S3 (MinIO) with @aws-sdk/client-s3",
    missing: findMissing("@aws-sdk/client-s3", "minio"),
    serve: startMinio,
    tickMs: 300,
    async open(port, _directory, host) {
      const own = await openS3Client(port, { requestHandler: { httpAgent: { maxSockets: 1 } } }, host);
      const occupy = async (): Promise<Repair> => {
        await own.putObject({ Bucket: "test", Key: "large", Body: Buffer.alloc(1_000_000) });
        const { Body } = await own.getObject({ Bucket: "test", Key: "large" });
        return () => Body!.transformToString();
      };
      return { store: s3(own, { bucket: "test" }), close: async () => own.destroy(), occupy };
    },
    remove: (port, _directory, election) => ask(port, (own) => removeForGood(own, locate(election))),
    async addOtherData(port, _directory, election) {
      const place = locate(election);
      const annotate = async (own: S3Client): Promise<unknown> => {
        const { Body, ETag } = await own.getObject(place);
        const input = { ...place, Body: `${await Body!.transformToString()} `, IfMatch: ETag };
        // A renewal may come between.
        return own.putObject({ ...input, Metadata: { note: "kept" } }).catch(() => annotate(own));
      };
      await ask(port, annotate);
      return async () => (await ask(port, (own) => own.headObject(place))).Metadata?.["note"] === "kept";
    },
    async openRefused(port, _directory, password) {
      let secretAccessKey = password;
      // Credentials that have expired are fetched again for each request.
      const credentials = async (): Promise<object> => ({
        ...minioCredentials,
        secretAccessKey,
        expiration: new Date(),
      });
      const own = await openS3Client(port, { credentials });
      const repair = async (): Promise<void> => {
        secretAccessKey = minioCredentials.secretAccessKey;
      };
      return { store: s3(own, { bucket: "test" }), close: async () => own.destroy(), repair };
    },
  },
];
