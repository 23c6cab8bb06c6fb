import { Agent } from "node:https";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { sendRequest } from "./kubernetes-request.ts";

type Kind = "Agent" | "Dispatcher";

/** In place of a status: a success after half a tick. */
const slow = 0;

/** Sends a request for each list of statuses. Returns the certificate that each attempt has used. */
async function listCertificates(
  kind: Kind,
  makePool: (cert: string) => object,
  ...requests: readonly (readonly number[])[]
): Promise<readonly string[]> {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const api = {};
  const used: string[] = [];
  for (const [...statuses] of requests) {
    await sendRequest(api, new AbortController().signal, async (options) => {
      let pool = makePool(`${used.length}`);
      const context = { setSignal() {}, [`get${kind}`]: () => pool, [`set${kind}`]: (next: object) => (pool = next) };
      Object(options).middleware[0].pre(context);
      used.push(Object(pool).options.cert);
      const code = statuses.shift();
      if (code === slow) vi.advanceTimersByTime(500);
      else if (code !== 200) throw Object.assign(new Error("refused"), { code });
    }).catch(() => {});
  }
  return used;
}

describe.each([
  ["Agent", (cert: string) => new Agent({ cert })],
  ["Dispatcher", (cert: string) => ({ options: { cert } })],
] as const)("If the client makes a new %s for each request", (kind, make) => {
  test("the first one is kept until a request fails", async () => {
    expect(await listCertificates(kind, make, [200], [404], [409], [500], [200], [200])).toEqual([..."000044"]);
  });

  test("a late answer replaces it, too", async () => {
    expect(await listCertificates(kind, make, [200], [slow], [200], [200])).toEqual([..."0022"]);
  });

  test("a request with an expired certificate is repeated once, with the new one", async () => {
    expect(await listCertificates(kind, make, [200], [401, 200], [401, 401])).toEqual([..."00224"]);
  });
});

test("An agent of another class, or one that keeps its connections, is left alone", async () => {
  class ProxyAgent extends Agent {}
  expect(await listCertificates("Agent", (cert) => new ProxyAgent({ cert }), [200], [200])).toEqual([..."01"]);
  expect(await listCertificates("Agent", (cert) => new Agent({ cert, keepAlive: true }), [200], [200])).toEqual([
    ..."01",
  ]);
});
