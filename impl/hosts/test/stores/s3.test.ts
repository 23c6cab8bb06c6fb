// @module-tag long
/** What is special about S3, against MinIO. The rules for all stores are tested elsewhere. */
import { inspect } from "node:util";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type S3Objects, s3 } from "../../store/index.ts";
import { client } from "./servers/kind.ts";
import { openS3Client, type S3Client, s3Kinds } from "./servers/kinds/s3.ts";
import type { Server } from "./servers/servers.ts";
import {
  awkwardNames,
  eventually,
  isPassedOver,
  joinElection,
  never,
  record,
  writeAndReadNames,
} from "./servers/tools.ts";

describe.skipIf(isPassedOver(s3Kinds[0]!))("S3", () => {
  let server: Server;
  let own: S3Client;
  beforeAll(async () => {
    server = await s3Kinds[0]!.serve!();
    own = await openS3Client(server.port);
  });
  afterAll(() => server?.close());

  /** The same client, with a function that sees and may change each request. */
  const intercept = (change: (method: string, input: object) => object): S3Objects => ({
    getObject: (input) => own.getObject(change("GET", input)),
    headObject: (input) => own.headObject(change("HEAD", input)),
    putObject: (input) => own.putObject(change("PUT", input)),
  });

  test("keeps names apart and unchanged", async () => {
    const store = s3(own, { bucket: "test" });
    expect(await writeAndReadNames(store, awkwardNames)).toEqual(awkwardNames);
    await expect(store.read("x".repeat(1_008), never())).rejects.toThrow(/S3 takes 1007/);
    // MinIO takes only 255 bytes between two slashes.
    await expect(store.write("x".repeat(300), record, null, never())).rejects.toThrow(/shorter name/);
  });

  test("reads a record in the format of the first version of this adapter", async () => {
    const Body = '{"epoch":7,"holder":"web-1","leaseMs":3000,"nonce":"n"}';
    const { ETag } = await own.putObject({ Bucket: "test", Key: "interregnum/stored%2F1.json", Body });
    expect(await s3(own, { bucket: "test" }).read("stored/1", never())).toEqual({ ...record, version: ETag });
  });

  test("gives the same record a new version, and does not write over one that was deleted", async () => {
    const store = s3(own, { bucket: "test", prefix: "" });
    const first = await store.write("same", record, null, never());
    const second = await store.write("same", record, first, never());
    expect(new Set([first, second, null]).size).toBe(3);
    await own.deleteObject({ Bucket: "test", Key: "same.json" });
    expect(await store.write("same", record, second, never())).toBeNull();
    expect(await store.read("same", never())).toBeNull();
  });

  test("sends the requests that the manual counts, every 3 seconds", async () => {
    const methods: string[] = [];
    const counted = intercept((method, input) => {
      methods.push(method);
      return input;
    });
    const store = s3(counted, { bucket: "test" });
    const first = await store.write("count", record, null, never());
    const second = await store.write("count", record, first, never());
    methods.length = 0;
    await store.write("count", record, second, never());
    await store.read("count", never());
    expect(methods).toEqual(["HEAD", "PUT", "GET"]);
    await (await joinElection({ store, name: "tick" })).elector.whenLeader();
    expect(await store.read("tick", never())).toMatchObject({ leaseMs: 6 * 3_000 });
  });

  test.each(["IfMatch", "IfNoneMatch"])("confirms no write if %s is ignored", async (condition) => {
    const version = await s3(own, { bucket: "test" }).write(condition, record, null, never());
    const careless = intercept((_, input) => ({ ...input, [condition]: undefined }));
    const writing = s3(careless, { bucket: "test" }).write(
      condition,
      record,
      condition === "IfMatch" ? version : null,
      never(),
    );
    await expect(writing).rejects.toThrow(/succeeded against its condition/);
  });

  test("warns once of a bucket that keeps each renewal, and elects", async () => {
    await own.createBucket({ Bucket: "versions" });
    await own.putBucketVersioning({ Bucket: "versions", VersioningConfiguration: { Status: "Enabled" } });
    const { elector, warnings } = await joinElection({ store: s3(own, { bucket: "versions" }), name: "cron" });
    await elector.whenLeader();
    await elector.close();
    await eventually(() =>
      expect(warnings.filter((error) => /keeps a version.*\n.*lifecycle/.test(error))).toHaveLength(1),
    );
  });

  test.each([2, 100_000])("takes another object of %i bytes for no record", async (size) => {
    await own.putObject({ Bucket: "test", Key: "interregnum/other.json", Body: "{}".padEnd(size) });
    await expect(s3(own, { bucket: "test" }).read("other", never())).rejects.toMatchObject({ code: "record" });
  });

  test("names the remedy for a missing bucket and a wrong key, without the request", async () => {
    const missing = s3(own, { bucket: "missing" });
    await expect(missing.read("cron", never())).rejects.toThrow(/NoSuchBucket.*\nCreate the bucket/);
    await expect(missing.write("cron", record, null, never())).rejects.toThrow(/NoSuchBucket/);
    const credentials = { accessKeyId: "tester", secretAccessKey: "wrong-secret" };
    const refused = s3(await openS3Client(server.port, { credentials }), { bucket: "test" });
    const error = await refused.read("cron", never()).catch(inspect);
    expect(error).toMatch(/SignatureDoesNotMatch.*\nCheck the credentials/);
    expect(error).not.toMatch(/wrong-secret|Signature=/);
  });

  test("refuses a client without methods, and wrong options", async () => {
    const { S3Client } = await client<{ S3Client: { prototype: never } }>("@aws-sdk/client-s3");
    expect(() => s3(S3Client.prototype, { bucket: "test" })).toThrow(/Give new S3/);
    expect(() => s3(own, {} as never)).toThrow(/bucket is no name/);
    expect(() => s3(own, { bucket: "s3://test" })).toThrow(/bucket is no name/);
    expect(() => s3(own, { bucket: "test", prefix: "a/../" })).toThrow(/prefix is/);
  });
});
