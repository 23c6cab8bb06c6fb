/** No error of an adapter shows a secret. `test/stores/secrets.test.ts` has the errors of real clients. */
import { inspect } from "node:util";
import { expect, test } from "vitest";
import { describeFailure } from "./adapter.ts";
import {
  azureBlob,
  etcd,
  gatherRequests,
  gcs,
  kubernetes,
  mongodb,
  mysql,
  postgres,
  postgresJs,
  redis,
  s3,
  sqlite,
  zookeeper,
} from "./index.ts";

const secret = "made-up-4711";
const url = `https://app:${secret}@db.invalid/shop.a..b?sig=${secret}$`;
const ask = (): never => expect.unreachable("a request was sent");
const having = (...names: readonly string[]): never => Object.fromEntries(names.map((name) => [name, ask])) as never;

/** Each adapter, a client for it, and the options that it needs. */
const adapters: readonly (readonly [string, (client: never, options: never) => unknown, unknown, object])[] = [
  ["azureBlob", azureBlob, having("getBlockBlobClient", "listBlobsFlat"), {}],
  ["gcs", gcs, having("file", "getFiles"), {}],
  [
    "kubernetes",
    kubernetes,
    having("readNamespacedLease", "createNamespacedLease", "replaceNamespacedLease"),
    { namespace: "shop" },
  ],
  ["mongodb", mongodb, having("command"), {}],
  ["mysql", mysql, { getConnection: ask, config: { connectionConfig: {} } }, {}],
  ["postgres", postgres, having("query"), {}],
  ["postgresJs", (sql, options) => postgresJs(ask, sql, options), { unsafe: ask, end: ask, options: { host: [] } }, {}],
  ["redis", redis, having("eval"), {}],
  ["s3", s3, having("getObject", "headObject", "putObject"), { bucket: "shop" }],
  ["sqlite", sqlite, having("exec", "prepare"), {}],
  ["etcd", (_, options) => etcd(options), null, { url: "http://db.invalid" }],
  ["zookeeper", (_, options) => zookeeper(options), null, { addresses: "db.invalid:2181" }],
  ["gatherRequests", (_, options) => gatherRequests(having("readMany", "writeMany"), options), null, {}],
];

function expectRefusal(open: () => unknown, cause: string): void {
  let error: unknown;
  try {
    open();
  } catch (thrown) {
    error = thrown;
  }
  expect(error).toMatchObject({ name: "HostError", message: expect.stringContaining(cause) });
  expect(inspect(error, { depth: 9 })).not.toContain(secret);
}

test.each(adapters)("%s refuses a URL in place of an object, and an unknown option", (name, open, client, options) => {
  if (client !== null) expectRefusal(() => open(url as never, options as never), `${name}: the client`);
  expectRefusal(() => open(client as never, url as never), `${name}: there are no options`);
  expectRefusal(() => open(client as never, { ...options, uri: url } as never), `${name}: there is no option uri`);
});

test.each<[string, string, unknown]>([
  ["azureBlob", "prefix", url],
  ["gcs", "prefix", url],
  ["kubernetes", "namespace", url],
  ["mongodb", "collection", url],
  ["mysql", "table", url],
  ["postgres", "table", url],
  ["s3", "bucket", url],
  ["s3", "prefix", url],
  ["etcd", "url", `app:${secret}@db.invalid:2379`],
  ["etcd", "url", `http://app:${secret}@[db`],
  ["etcd", "url", `http://app:1/${secret}@db.invalid`],
  ["etcd", "url", `http://db.invalid/?token=${secret}`],
  ["etcd", "headers", `authorization: ${secret}`],
  ["etcd", "headers", [`authorization: ${secret}`]],
  ["etcd", "headers", new Map([["authorization", secret]])],
  ["etcd", "headers", { authorization: `${secret}\nmore` }],
  ["etcd", "headers", { [`authorization: ${secret}`]: "" }],
  ["zookeeper", "addresses", `app:${secret}@db.invalid:2181`],
  ["zookeeper", "addresses", `${secret}@db.invalid:2181`],
  ["zookeeper", "addresses", `app:${secret},more@db.invalid:2181`],
  ["zookeeper", "path", url],
])("%s does not repeat its wrong option %s: %#", (adapter, name, value) => {
  const [, open, client, options] = adapters.find(([each]) => each === adapter)!;
  expectRefusal(() => open(client as never, { ...options, [name]: value } as never), `${adapter}: ${name} `);
});

test.each([
  [`request to https://db.invalid/a?X-Amz-Signature=${secret} failed`, "request to https://db.invalid/a?*** failed"],
  [`getaddrinfo ENOTFOUND app:${secret}@db.invalid`, "getaddrinfo ENOTFOUND ***@db.invalid"],
  [`getaddrinfo ENOTFOUND Server=db;Password=${secret};`, "getaddrinfo ENOTFOUND Server=db;Password=***;"],
  [`ERR unknown command 'hello', with args beginning with: 'AUTH' '${secret}'`, "ERR unknown command 'hello'"],
  ["Access denied for user 'app'@'10.0.0.1' (using password: YES)", null],
  ["connect ECONNREFUSED ::1:5432", null],
])("The error of a client keeps all but its secret: %s", (message, shown) => {
  const error = describeFailure("The store", new Error(message), "Check it.");
  expect(error.message).toBe(`The store fails: ${shown ?? message}\nCheck it.`);
  expect(inspect(error, { depth: 9 })).not.toContain(secret);
});
