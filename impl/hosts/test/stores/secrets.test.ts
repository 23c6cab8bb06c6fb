// @module-tag long
/** The errors that real clients give for an address or a token with a mistake reach `onError` without their secret. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { inspect } from "node:util";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { azureBlob, etcd, kubernetes, postgres, type Store, s3 } from "../../store/index.ts";
import { openSignedContainer } from "./servers/kinds/azure-blob.ts";
import { inDefault, kubernetesKinds, openLeases } from "./servers/kinds/kubernetes.ts";
import { openPool } from "./servers/kinds/postgres.ts";
import { openS3Client } from "./servers/kinds/s3.ts";
import { isPassedOver, never } from "./servers/tools.ts";

const secret = "made-up-4711";

describe.skipIf(kubernetesKinds.some(isPassedOver))("An error has no secret", () => {
  /** Refuses each request, and quotes it, as some proxies do. */
  const server = createServer(({ url, headers }, response) => {
    const token = headers.authorization?.split(" ")[1];
    response.writeHead(400).end(`cannot serve ${url} for ${headers["x-signature"] ?? token}`);
  });
  let [port, host] = [0, ""];
  beforeAll(async () => {
    await once(server.listen(0, "127.0.0.1"), "listening");
    port = (server.address() as AddressInfo).port;
    host = `127.0.0.1:${port}`;
  });
  afterAll(() => void server.close().closeAllConnections());

  const ownFetch: typeof fetch = (url, options) => fetch(url, options);
  const overS3 = async (endpoint: string): Promise<Store> =>
    s3(await openS3Client(port, { endpoint }), { bucket: "test" });

  test.each<[string, () => Store | Promise<Store>, string]>([
    [
      "etcd, with a login that fetch refuses",
      () => etcd({ url: `http://app:${secret} x@${host}`, fetch: ownFetch }),
      "no URL with a login",
    ],
    [
      "etcd, with a signed query",
      () => etcd({ url: `http://${host}/?sig=${secret}`, fetch: ownFetch }),
      "cannot serve /?***",
    ],
    ["etcd, with an invalid URL", () => etcd({ url: `${secret} here`, fetch: ownFetch }), "no valid URL"],
    [
      "etcd, with a token that a proxy quotes",
      () => etcd({ url: `http://${host}`, headers: { authorization: `Bearer ${secret}` } }),
      "for ***",
    ],
    [
      "etcd, with a header of any name",
      () => etcd({ url: `http://${host}`, headers: { "x-signature": secret } }),
      "for ***",
    ],
    [
      "etcd, with a token that was renewed wrongly",
      () => {
        const headers = { authorization: "first" };
        const store = etcd({ url: `http://${host}`, headers });
        headers.authorization = `${secret}\nmore\n`;
        return store;
      },
      "a header is invalid",
    ],
    [
      "Kubernetes, with a line break in its token",
      async () => kubernetes(await openLeases(port, `${secret}\n`), inDefault),
      "a header is invalid",
    ],
    [
      "Kubernetes, with a login in its address",
      async () => kubernetes(await openLeases(port, undefined, `app:${secret}@127.0.0.1`), inDefault),
      "//***@127.0.0.1",
    ],
    ["S3, with an invalid endpoint", () => overS3(`http://app:${secret}@[${host}`), "no valid URL"],
    ["S3, with a signed endpoint", () => overS3(`http://${host}/?sig=${secret}`), "S3 fails"],
    [
      "Azure, with a signed address",
      async () => azureBlob(await openSignedContainer(`http://${host}/account/test?sv=1&sig=${secret}`)),
      "Azure Blob Storage fails",
    ],
    [
      "PostgreSQL, with an invalid URL",
      async () => postgres(await openPool(port, { connectionString: `postgres://app:${secret}#@${host}/shop` })),
      "no valid URL",
    ],
  ])("%s", async (_, open, cause) => {
    const error: unknown = await (await open()).read("cron", never()).catch((thrown: unknown) => thrown);
    expect(error).toMatchObject({ code: "store", message: expect.stringContaining(cause) });
    expect(inspect(error, { depth: 9 })).not.toContain(secret);
  });
});
