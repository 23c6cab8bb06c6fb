// @module-tag long
/** The recipes for tabs, from the text of their pages, in a real browser. */
import { type EventEmitter, once } from "node:events";
import { existsSync } from "node:fs";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import type { AddressInfo } from "node:net";
import type { Page } from "playwright-core";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { readBlocks, readRecipe } from "../recipe.ts";
import { chromium } from "./runtimes.ts";
import { bundled, Tabs } from "./tabs.ts";

/** The parts of the package `ws` that are used. */
type Socket = EventEmitter & { send(text: string): void; close(): void };
type Server = EventEmitter & { readonly clients: Set<Socket>; address(): { port: number }; close(): void };

const isInstalled = existsSync(chromium) && existsSync(new URL("node_modules/ws", import.meta.url));
const eventually = (check: () => unknown): Promise<unknown> => vi.waitFor(check, { timeout: 15_000, interval: 50 });

async function openThree(program: string): Promise<{ readonly tabs: Tabs; readonly pages: readonly Page[] }> {
  const script = await bundled(`${program}\nglobalThis.elector = elector;`);
  const site = createServer(({ url }, response) =>
    response.end(url === "/news.txt" ? "All is well.\n" : `<!doctype html><body><script>${script}</script>`),
  );
  await once(site.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void site.close());
  const tabs = await Tabs.open();
  onTestFinished(() => tabs.close());
  const pages: Page[] = [];
  while (pages.length < 3) pages.push(await tabs.visit(`http://127.0.0.1:${(site.address() as AddressInfo).port}`));
  return { tabs, pages };
}

describe.skipIf(!isInstalled && process.env["INTERREGNUM_RUNTIMES"] !== "all")("The recipes for tabs", () => {
  test("One tab fetches the news for all, and another goes on when it has closed", async () => {
    const { tabs, pages } = await openThree(readRecipe("guides/tabs.md", "The program"));
    const [inLeader, inFollower, inSuccessor] = readBlocks("guides/tabs.md", "text");
    expect(inSuccessor).toBe(inLeader);
    let open = pages;
    while (open.length > 1) {
      const leader = await tabs.leaderAmong(open);
      for (const page of open) {
        await eventually(async () =>
          expect(await page.textContent("body")).toBe(page === leader ? inLeader : inFollower),
        );
        await page.evaluate("document.body.textContent = ''");
      }
      await leader.close();
      open = open.filter((page) => page !== leader);
    }
  });

  test("The lead follows the visible tab", async () => {
    const { pages } = await openThree(readRecipe("reference/hosts/README.md", "Only visible tabs"));
    for (const front of [...pages, ...pages]) {
      await front.bringToFront();
      await eventually(async () => {
        const leads = await Promise.all(pages.map((page) => page.evaluate("elector.reign !== null")));
        expect(leads).toEqual(pages.map((page) => page === front));
      });
    }
  });

  test("After a reload, a lone tab does not call the page before", async () => {
    const { pages } = await openThree(`
      import { createTabElector } from "interregnum/hosts/browser";
      const elector = createTabElector({ name: "reload" });
      globalThis.first = elector.withLeader(({ isSelf }) => isSelf);`);
    const page = pages[0]!;
    for (const other of pages.slice(1)) await other.close();
    for (let reloads = 0; reloads < 3; reloads++) {
      await page.reload();
      expect(await page.evaluate("first")).toBe(true);
    }
  });

  test("All tabs send and receive over one WebSocket, also after its tab or the socket has closed", async () => {
    const { WebSocketServer } = createRequire(import.meta.url)("ws");
    const server: Server = new WebSocketServer({ host: "127.0.0.1", port: 0 });
    onTestFinished(() => server.close());
    server.on("connection", (socket: Socket) => socket.on("message", (data) => socket.send(String(data))));
    await once(server, "listening");
    const { tabs, pages } = await openThree(`
      const socketUrl = "ws://127.0.0.1:${server.address().port}";
      const shown = [];
      const show = (text) => shown.push(text);
      ${readRecipe("reference/hosts/README.md", "Tabs that share one WebSocket")}
      Object.assign(globalThis, { send, shown });`);
    const sent: string[] = [];
    const exchange = async (open: readonly Page[]): Promise<Page> => {
      const leader = await tabs.leaderAmong(open);
      for (const page of open) {
        sent.push(`text ${sent.length}`);
        await page.evaluate(`send("${sent.at(-1)}")`);
      }
      for (const page of open) await eventually(async () => expect(await page.evaluate("shown")).toEqual(sent));
      await eventually(() => expect(server.clients.size).toBe(1));
      return leader;
    };
    const first = await exchange(pages);
    await first.close();
    const rest = pages.filter((page) => page !== first);
    await exchange(rest);
    for (const socket of server.clients) socket.close();
    await once(server, "connection");
    await exchange(rest);
  });
});
