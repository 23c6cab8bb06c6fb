// @module-tag long
/** What is special about Google Cloud Storage, against a stand-in. The rules for all stores are tested elsewhere. */
import { describe, expect, onTestFinished, test } from "vitest";
import { gcs, runOnce } from "../../store/index.ts";
import { type GcsServer, startGcs } from "./servers/gcs.ts";
import { type Bucket, gcsKinds, openBucket } from "./servers/kinds/gcs.ts";
import { awkwardNames, isPassedOver, never, record, writeAndReadNames } from "./servers/tools.ts";

describe.skipIf(isPassedOver(gcsKinds[0]!))("Google Cloud Storage", () => {
  const start = async (): Promise<readonly [GcsServer, Bucket]> => {
    const server = await startGcs();
    onTestFinished(server.close);
    return [server, await openBucket(server.port)];
  };

  test("keeps names apart and unchanged", async () => {
    const names = [...awkwardNames, "{{projectId}}"];
    expect(await writeAndReadNames(gcs((await start())[1]), names)).toEqual(names);
  });

  test("takes over a record in the format of the first version of this adapter, in one request each", async () => {
    const [server, bucket] = await start();
    const save = (name: string, metadata: object): Promise<unknown> =>
      bucket
        .file(`interregnum/${name}.lease`)
        .save("", { resumable: false, validation: false, metadata: { metadata } });
    await save("cron", { epoch: "7", holder: "%22web-1%22", lease_ms: "3000" });
    const found = await gcs(bucket).read("cron", never());
    expect(found).toMatchObject(record);
    expect(await gcs(bucket).write("cron", record, found!.version, never())).not.toBeNull();
    expect(server.requests).toEqual(["POST 200", "GET 200", "PATCH 200"]);
    await save("other", {});
    await expect(gcs(bucket).read("other", never())).rejects.toMatchObject({ code: "record" });
  });

  test("repeats a write that comes within a second of the last one, without an error", async () => {
    const [server, bucket] = await start();
    const errors: unknown[] = [];
    await runOnce(
      { store: gcs(bucket), name: "quick", at: 0, toleranceMs: 0, onError: (error) => errors.push(error) },
      () => {
        // The first answer is 429, however slow this machine is.
        server.leastPauseMs = Number.POSITIVE_INFINITY;
        const watch = setInterval(() => {
          if (server.requests.includes("PATCH 429")) server.leastPauseMs = 1_000;
        }, 10);
        onTestFinished(() => clearInterval(watch));
      },
    );
    expect([errors, server.requests.slice(0, 3)]).toEqual([[], ["GET 404", "POST 200", "PATCH 429"]]);
    expect((await gcs(bucket).read("quick.once", never()))?.holder).toMatch(/^done /);
  });

  test("names the remedy for each refusal, and the client repeats nothing", async () => {
    const [server, bucket] = await start();
    const missing = gcs(await openBucket(server.port, "missing"));
    await expect(missing.read("cron", never())).rejects.toThrow(/\nCreate the bucket/);
    await expect(missing.write("cron", record, null, never())).rejects.toThrow(/\nCreate the bucket/);
    const remedies = { 401: /Check the credentials/, 403: /storage.objects.update/, 503: /Raise tickMs/ };
    for (const [status, remedy] of Object.entries(remedies)) {
      [server.failure, server.requests.length] = [Number(status), 0];
      await expect(gcs(bucket).write("cron", record, "1.1", never())).rejects.toThrow(remedy);
      expect(server.requests).toHaveLength(1);
    }
    expect(() => gcs({} as never)).toThrow(/Give new Storage/);
    expect(() => gcs(bucket, { prefix: "../" })).toThrow(/prefix is/);
  });
});
