// @module-tag long
/** What is special about Azure Blob Storage, against Azurite. The rules for all stores are tested elsewhere. */
import { inspect } from "node:util";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type AzureBlob, azureBlob } from "../../store/index.ts";
import {
  azureBlobKinds,
  type ContainerClient,
  openContainer,
  openSignedContainer,
} from "./servers/kinds/azure-blob.ts";
import type { Server } from "./servers/servers.ts";
import { awkwardNames, isPassedOver, joinElection, never, record, writeAndReadNames } from "./servers/tools.ts";

describe.skipIf(isPassedOver(azureBlobKinds[0]!))("Azure Blob Storage", () => {
  let server: Server;
  let container: ContainerClient;
  beforeAll(async () => {
    server = await azureBlobKinds[0]!.serve!();
    container = await openContainer(server.port);
  });
  afterAll(() => server?.close());

  /** The same container, with a function that sees each call, and may add to its answer. */
  const intercept = (see: (method: string) => object): ContainerClient => {
    const getBlockBlobClient = (name: string): AzureBlob => {
      const blob = container.getBlockBlobClient(name);
      const pass =
        (method: keyof AzureBlob) =>
        async (...values: unknown[]) => ({
          ...(await Reflect.apply(blob[method], blob, values)),
          ...see(method),
        });
      return { getProperties: pass("getProperties"), upload: pass("upload"), setMetadata: pass("setMetadata") };
    };
    return Object.create(container, { getBlockBlobClient: { value: getBlockBlobClient } });
  };

  test("keeps names apart and unchanged", async () => {
    const store = azureBlob(container);
    expect(await writeAndReadNames(store, awkwardNames)).toEqual(awkwardNames);
    await expect(store.read("x".repeat(1_007), never())).rejects.toThrow(/Azure takes 1006/);
    const long = { ...record, holder: "é".repeat(1_000) };
    const version = await store.write("long", long, null, never());
    expect(await store.read("long", never())).toEqual({ ...long, version });
  });

  test("reads a record in the format of the first version of this adapter", async () => {
    const metadata = { epoch: "7", holder: "%22web-1%22", lease_ms: "3000" };
    const { etag } = await container.getBlockBlobClient("interregnum/stored%2F1.lease").upload("", 0, { metadata });
    expect(await azureBlob(container).read("stored/1", never())).toEqual({ ...record, version: etag });
  });

  test("sends the requests that the manual counts, every 3 seconds", async () => {
    const methods: string[] = [];
    const store = azureBlob(intercept((method) => ({ count: methods.push(method) })));
    await store.write("count", record, await store.write("count", record, null, never()), never());
    await store.read("count", never());
    expect(methods).toEqual(["upload", "setMetadata", "getProperties"]);
    await (await joinElection({ store, name: "tick" })).elector.whenLeader();
    expect(await store.read("tick", never())).toMatchObject({ leaseMs: 6 * 3_000 });
  });

  // Azurite has no versioning.
  test("warns once if answers name a version", async () => {
    const store = azureBlob(intercept(() => ({ versionId: "2026-01-01T00:00:00.0000000Z" })));
    const { elector, warnings } = await joinElection({ store, name: "versions" });
    await elector.whenLeader();
    await elector.close();
    expect(warnings.filter((error) => /keeps a version.*\n.*lifecycle/.test(error))).toHaveLength(1);
  });

  test("leaves another blob alone, and takes a lease on the blob for no lost race", async () => {
    const store = azureBlob(container, { prefix: "" });
    await container.getBlockBlobClient("other.lease").upload("text", 4, {});
    await expect(store.read("other", never())).rejects.toMatchObject({ code: "record" });
    expect(await store.write("other", record, null, never())).toBeNull();

    const version = await store.write("leased", record, null, never());
    const lease = container.getBlockBlobClient("leased.lease").getBlobLeaseClient();
    await lease.acquireLease(-1);
    await expect(store.write("leased", record, version, never())).rejects.toThrow(/holds a lease on the blob/);
    await lease.releaseLease();
    expect(await store.write("leased", record, version, never())).not.toBeNull();
  });

  test("names the remedy for a missing container and a refused signature, the same each time", async () => {
    const missing = azureBlob(await openContainer(server.port, "missing"));
    await expect(missing.read("cron", never())).rejects.toThrow(/ContainerNotFound.*\nCreate the container/);
    const url = await container.generateSasUrl({ permissions: "r", expiresOn: new Date(Date.now() + 86_400_000) });
    const reader = azureBlob(await openSignedContainer(url));
    const write = (): Promise<unknown> => reader.write("refused", record, null, never()).catch((error) => error);
    const [first, second] = [await write(), await write()];
    expect(String(first)).toMatch(/403 .*\nCheck the credentials/);
    expect(String(second)).toBe(String(first));
    expect(inspect(first, { depth: 9 })).not.toContain("sig=");
  });

  test("refuses the client of a blob, and wrong options", () => {
    expect(() => azureBlob(container.getBlockBlobClient("a") as never)).toThrow(/Give a ContainerClient/);
    expect(() => azureBlob(container, { prefix: "a\\b" })).toThrow(/prefix is/);
  });
});
