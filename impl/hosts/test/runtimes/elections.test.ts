// @module-tag long
/**
 * Runs the built portable host in Node, Bun, Deno and a browser: over MessagePorts, and over WebSockets with the
 * programs of docs/reference/hosts/transports.md. Outside the browser, the program must also end by itself.
 */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import type { AddressInfo } from "node:net";
import { fileURLToPath, pathToFileURL } from "node:url";
import { build } from "esbuild";
import { chromium as playwright } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import type { Outcome } from "./elections.ts";
import { chromium, chromiumOptions, installed, runtimes } from "./runtimes.ts";

const root = fileURLToPath(new URL("../../../..", import.meta.url));
const page = readFileSync(`${root}/docs/reference/hosts/transports.md`, "utf8");
const [example = "", relay = ""] = [...page.matchAll(/^```js\n(.*?)^```/gms)].map(([, code]) => code);
const ws = installed("ws/index.js");

/** What the test needs of a server of the package `ws`. */
interface Relay {
  readonly clients: Set<{ terminate(): void }>;
}

/** Starts the server of the page. A request for `/break` ends all its connections. Returns its address. */
async function startRelay(): Promise<string> {
  const http = createServer((request, response) => {
    if (request.url === "/break") for (const client of server.clients) client.terminate();
    response.setHeader("connection", "close").setHeader("content-type", "text/html").end("<!doctype html>");
  });
  const { WebSocketServer } = createRequire(import.meta.url)(ws!) as {
    WebSocketServer: new (options: object) => Relay;
  };
  const server = new WebSocketServer({ server: http });
  new Function("server", relay)(server);
  await once(http.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => {
    for (const client of server.clients) client.terminate();
    http.close();
  });
  return `127.0.0.1:${(http.address() as AddressInfo).port}`;
}

/** A module that holds both elections, and leaves their outcomes in `result`. */
async function bundleElections(address: string): Promise<string> {
  const [imports, ...body] = example.split("\n");
  const contents = `${imports}
    import * as portable from "interregnum/hosts/portable";
    import { electOverPorts, holdElection } from "./impl/hosts/test/runtimes/elections.ts";
    const url = "ws://${address}";
    const begin = async (id, storage) => { ${body.join("\n")}; return elector; };
    const disturb = async () => (await fetch("http://${address}/break")).text();
    globalThis.result = JSON.stringify(await Promise.all([electOverPorts(portable), holdElection(begin, disturb)]));`;
  const { outputFiles } = await build({
    absWorkingDir: root,
    stdin: { contents, resolveDir: root },
    bundle: true,
    format: "esm",
    platform: "neutral",
    mainFields: ["module", "main"],
    write: false,
    logLevel: "silent",
  });
  return outputFiles[0]!.text;
}

async function runInPage(script: string, address: string): Promise<string> {
  const browser = await playwright.launch({ executablePath: chromium, args: [...chromiumOptions] });
  onTestFinished(() => browser.close());
  const tab = await browser.newPage();
  await tab.goto(`http://${address}`);
  return tab.evaluate(`(async () => { ${script}; return result; })()`);
}

test("The example for WebSockets has at most 20 lines", () => {
  expect(example).toContain("new WebSocket(url)");
  expect(example.trimEnd().split("\n").length).toBeLessThanOrEqual(20);
});

for (const { name, missing: noRuntime, run } of runtimes.filter((one) => /Node|Bun|Deno|Chromium/.test(one.name))) {
  const missing = noRuntime ?? (ws === null ? "`.ci/install tools` has not installed ws" : null);
  if (missing !== null && process.env["INTERREGNUM_RUNTIMES"] !== "all") {
    test.skip(`The portable host in ${name}: passed over, since ${missing}`, () => {});
    continue;
  }
  test(`The portable host elects a leader and its successor in ${name}`, async () => {
    expect(missing).toBeNull();
    const address = await startRelay();
    const script = await bundleElections(address);
    const polyfill = name === "Node" ? `import WebSocket from ${JSON.stringify(pathToFileURL(ws!).href)};\n` : "";
    const result = await (name === "Chromium" ? runInPage(script, address) : run(polyfill + script));
    const outcomes = JSON.parse(result) as readonly Outcome[];
    expect(outcomes).toHaveLength(2);
    for (const { epochs, ...rest } of outcomes) {
      expect(rest).toEqual({ working: 0, saved: 3, logged: 3 });
      expect(epochs.length).toBeGreaterThanOrEqual(2);
      expect(epochs).toEqual([...new Set(epochs)].sort((a, b) => a - b));
    }
  });
}
