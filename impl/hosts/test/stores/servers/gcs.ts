/**
 * A stand-in for the JSON API of Google Cloud Storage, with the bucket `test`. It follows the pages "Request
 * preconditions", "Object metadata" and "Quotas & limits".
 */
import { once } from "node:events";
import { createServer, type IncomingMessage } from "node:http";
import { text } from "node:stream/consumers";
import { freePort } from "../../ports.ts";
import type { Server } from "./servers.ts";

interface Stored {
  readonly generation: string;
  readonly metageneration: string;
  readonly metadata: Readonly<Record<string, string>>;
  readonly crc32c: string;
  readonly content: string;
}

export interface GcsServer extends Server {
  /** The method and status of each request so far. */
  readonly requests: string[];
  /** A write to an object within this many milliseconds after the last one gets 429. Google's limit is 1,000. */
  leastPauseMs: number;
  /** Each request gets this status, unless it is `null`. */
  failure: number | null;
}

type Answer = readonly [status: number, body: object | string];

const refuse = (code: number, message: string): Answer => [code, { error: { code, message, errors: [{ message }] } }];

/** The CRC-32C of a content, which the client compares after an upload. */
function checksum(content: string): string {
  let sum = ~0;
  for (const byte of Buffer.from(content)) {
    sum ^= byte;
    for (let bit = 0; bit < 8; bit++) sum = (sum >>> 1) ^ (sum & 1 ? 0x82f63b78 : 0);
  }
  return Buffer.from((~sum >>> 0).toString(16).padStart(8, "0"), "hex").toString("base64");
}

export async function startGcs(): Promise<GcsServer> {
  const objects = new Map<string, Stored>();
  const writtenAt = new Map<string, number>();
  // A double cannot tell such generations apart.
  let generation = 2n ** 60n;

  const answer = ({ method, url }: IncomingMessage, body: string): Answer => {
    const { pathname, searchParams: query } = new URL(url!, "http://127.0.0.1");
    const [, bucket, path] = /^(?:\/upload)?\/storage\/v1\/b\/([^/]+)\/o(?:\/([^/]+))?$/.exec(pathname) ?? [];
    if (standIn.failure !== null) return refuse(standIn.failure, "The request is refused.");
    if (bucket !== "test") return refuse(404, "The specified bucket does not exist.");
    const name = method === "POST" ? query.get("name")! : decodeURIComponent(path ?? "");
    const before = objects.get(name);
    if (before === undefined && method !== "POST") return refuse(404, `No such object: test/${name}`);
    const found = { ifGenerationMatch: before?.generation ?? "0", ifMetagenerationMatch: before?.metageneration };
    if (Object.entries(found).some(([key, value]) => query.has(key) && query.get(key) !== value)) {
      return refuse(412, "At least one of the pre-conditions you specified did not hold.");
    }
    if (method === "GET" && query.get("alt") === "media") return [200, before!.content];
    if (method === "GET") return [200, { name, ...before }];
    if (performance.now() - (writtenAt.get(name) ?? Number.NEGATIVE_INFINITY) < standIn.leastPauseMs) {
      return refuse(429, `The object test/${name} exceeded the rate limit for object mutation operations.`);
    }
    writtenAt.set(name, performance.now());
    if (method === "DELETE") return [objects.delete(name) ? 204 : 404, {}];
    // The first part of an upload is one line of JSON.
    const { metadata } = JSON.parse(/^\{.*\}/m.exec(body)![0]) as Stored;
    const content = body.split("\r\n").at(-2) ?? "";
    const after =
      method === "POST"
        ? { generation: `${++generation}`, metageneration: "1", metadata, crc32c: checksum(content), content }
        : {
            ...before!,
            metageneration: `${Number(before!.metageneration) + 1}`,
            metadata: { ...before!.metadata, ...metadata },
          };
    objects.set(name, after);
    return [200, { name, ...after }];
  };

  let isPaused = false;
  const pause: Server["pause"] = () => {
    isPaused = true;
    return {
      resume() {
        isPaused = false;
      },
    };
  };
  const server = createServer((request, response) => {
    const respond = (body: string): void => {
      const [status, content] = answer(request, body);
      standIn.requests.push(`${request.method} ${status}`);
      response.writeHead(status, { "content-type": "application/json" });
      response.end(typeof content === "string" ? content : JSON.stringify(content));
    };
    if (!isPaused) text(request).then(respond, () => {});
  });
  // Node would close a connection after five idle seconds, and a client at rest would then open new ones.
  server.keepAliveTimeout = 600_000;
  const kill = async (): Promise<void> => {
    const closed = new Promise((resolve) => server.close(resolve));
    server.closeAllConnections();
    await closed;
  };
  const port = await freePort();
  const start = async (): Promise<void> => void (await once(server.listen(port, "127.0.0.1"), "listening"));
  const standIn: GcsServer = { port, requests: [], leastPauseMs: 0, failure: null, start, kill, pause, close: kill };
  await start();
  return standIn;
}

/** With an endpoint, a project and credentials of its own, the client asks nothing else. */
export function describeGcsClient(port: number, host = "127.0.0.1"): object {
  const credentials = { client_email: "tester@test.invalid", private_key: "none" };
  return { apiEndpoint: `http://${host}:${port}`, projectId: "test", credentials };
}
