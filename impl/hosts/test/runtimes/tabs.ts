/** Tabs of a real browser. Each contains an elector of the built package. */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { type Browser, type BrowserContext, type CDPSession, chromium as driver, type Page } from "playwright-core";
import { expect, vi } from "vitest";
import { chromium, chromiumOptions } from "./runtimes.ts";

const root = fileURLToPath(new URL("../../../..", import.meta.url));
/** No request for this name reaches a network, because the test provides all pages. */
const origin = "http://localhost";

/** The setup of an elector in a tab. */
export interface Setup {
  readonly name: string;
  readonly tickMs: number;
  readonly locks?: boolean;
  readonly graceMs?: number;
}

/** An event of an elector, or an action of the program in a tab. */
export interface Deed {
  readonly tab: number;
  readonly what: "leader" | "lost" | "act";
  readonly epoch: number;
  /** In milliseconds since 1970, by the clock that all tabs share. */
  readonly at: number;
}

/** What a page stores in its global object. */
interface InPage {
  readonly elector: {
    readonly id: number | null;
    readonly leader: number | null;
    readonly reign: { readonly epoch?: number; readonly signal: AbortSignal } | null;
    resign(): void;
    close(): void;
  };
  readonly deeds: Deed[];
  readonly failures: string[];
}

/** The state of an elector as a test sees it. */
export interface Seen {
  readonly id: number | null;
  readonly leader: number | null;
  readonly epoch: number | null;
}

/**
 * The program in a page. It takes part, records events, and acts every few milliseconds while it leads, like
 * a program that trusts the elector.
 */
const program = `
  import { createTabElector } from "interregnum/hosts/browser";
  const setup = JSON.parse(decodeURIComponent(location.hash.slice(1)));
  const failures = [], deeds = [];
  addEventListener("error", ({ message }) => failures.push(message));
  addEventListener("unhandledrejection", ({ reason }) => failures.push(String(reason)));
  const elector = createTabElector(setup);
  const note = (what, epoch) => {
    const deed = { tab: elector.id ?? 0, what, epoch, at: Date.now() };
    deeds.push(deed);
    globalThis.tell?.(deed);
  };
  elector.on("leader", ({ epoch }) => note("leader", epoch));
  elector.on("lost", ({ epoch }) => note("lost", epoch));
  setInterval(() => {
    const { reign } = elector;
    if (reign !== null) note("act", reign.epoch);
  }, 20);
  addEventListener("pageshow", ({ persisted }) => { globalThis.persisted = persisted; });
  const afterTransaction = () => new Promise((resolve) => {
    const { transaction } = IDBDatabase.prototype;
    IDBDatabase.prototype.transaction = function (...given) {
      const begun = transaction.apply(this, given);
      begun.addEventListener("complete", () => setTimeout(resolve));
      return begun;
    };
  });
  Object.assign(globalThis, { elector, deeds, failures, afterTransaction });
`;

/** The script of a page, including the built package. */
export async function bundled(contents: string, format: "iife" | "esm" = "iife"): Promise<string> {
  const { outputFiles } = await build({
    absWorkingDir: root,
    stdin: { contents, resolveDir: root },
    bundle: true,
    format,
    platform: "browser",
    write: false,
    logLevel: "silent",
  });
  return outputFiles[0]!.text;
}

/** A browser for a test file. */
export class Tabs {
  readonly #stop: () => Promise<void>;
  readonly #context: BrowserContext;
  /** Everything that the tabs have reported since the last `clear`. */
  deeds: Deed[] = [];

  private constructor(context: BrowserContext, stop: () => Promise<void>) {
    this.#context = context;
    this.#stop = stop;
  }

  static async open(): Promise<Tabs> {
    const script = await bundled(program);
    const { browser, stop } = await launched();
    const [context] = browser.contexts();
    const tabs = new Tabs(context!, stop);
    const body = `<!doctype html><meta charset="utf-8"><title>tab</title><script>${script.replaceAll("</script", "<\\/script")}</script>`;
    await context!.route(`${origin}/**`, (route) =>
      route.fulfill({
        contentType: "text/html",
        body: route.request().url().includes("elsewhere") ? "<!doctype html>" : body,
      }),
    );
    await context!.exposeFunction("tell", (deed: Deed) => void tabs.deeds.push(deed));
    return tabs;
  }

  close(): Promise<void> {
    return this.#stop();
  }

  /** Closes all tabs, and forgets their reports. */
  async clear(): Promise<void> {
    await Promise.all(this.#context.pages().map((page) => page.close()));
    this.deeds = [];
  }

  /** Opens a tab that takes part. */
  tab(setup: Setup): Promise<Page> {
    return this.visit(urlOf(setup));
  }

  /** Opens a tab with a page that the test serves. */
  async visit(url: string): Promise<Page> {
    const page = await this.#context.newPage();
    await page.goto(url);
    return page;
  }

  /** Opens a duplicate of a tab, which also copies what is stored for that tab only. */
  async duplicate(page: Page): Promise<Page> {
    const opened = page.waitForEvent("popup");
    await page.evaluate("void open(location.href)");
    return opened;
  }

  /** Waits until all of these tabs agree that one of them leads, and returns it. */
  async leaderAmong(pages: readonly Page[]): Promise<Page> {
    let leader: Page | undefined;
    await vi.waitFor(
      async () => {
        const seen = await Promise.all(pages.map(look));
        const leading = seen.filter(({ epoch }) => epoch !== null);
        expect(leading).toHaveLength(1);
        expect(new Set(seen.map(({ leader }) => leader))).toEqual(new Set([leading[0]!.id]));
        leader = pages[seen.indexOf(leading[0]!)];
      },
      { timeout: 60_000, interval: 100 },
    );
    return leader!;
  }

  /** Waits until one of these tabs leads, whatever the others know, and returns it. */
  async leadingOf(pages: readonly Page[]): Promise<Page> {
    let leader: Page | undefined;
    await vi.waitFor(
      async () => {
        const seen = await Promise.all(pages.map(look));
        leader = pages[seen.findIndex(({ epoch }) => epoch !== null)];
        expect(leader).toBeDefined();
      },
      { timeout: 60_000, interval: 100 },
    );
    return leader!;
  }

  /** Freezes a tab. Another one comes to the front, because a visible tab is not frozen. The result unfreezes it. */
  async freeze(page: Page, front: Page): Promise<() => Promise<unknown>> {
    await front.bringToFront();
    const devtools = await this.#devtools(page);
    await devtools.send("Page.setWebLifecycleState", { state: "frozen" });
    return () => devtools.send("Page.setWebLifecycleState", { state: "active" });
  }

  /** Crashes the process of a tab. */
  async crash(page: Page): Promise<void> {
    const devtools = await this.#devtools(page);
    // The process is gone, so there is no answer.
    devtools.send("Page.crash").catch(() => {});
    await page.waitForEvent("crash");
  }

  #devtools(page: Page): Promise<CDPSession> {
    return this.#context.newCDPSession(page);
  }
}

/**
 * A browser as users have it. If a driver starts the browser, every tab believes that it is visible, and such
 * a tab is never frozen.
 */
async function launched(): Promise<{ readonly browser: Browser; readonly stop: () => Promise<void> }> {
  const profile = mkdtempSync(join(tmpdir(), "interregnum-tabs-"));
  const options = [
    ...chromiumOptions,
    "--disable-popup-blocking",
    `--user-data-dir=${profile}`,
    "--remote-debugging-port=0",
  ];
  const process = spawn(chromium, [...options, "about:blank"], { stdio: ["ignore", "ignore", "pipe"] });
  const ended = once(process, "exit");
  let told = "";
  const endpoint = await new Promise<string>((resolve, reject) => {
    process.stderr.on("data", (data) => {
      told += String(data);
      const found = /DevTools listening on (ws:\S+)/.exec(told)?.[1];
      if (found !== undefined) resolve(found);
    });
    ended.then(() => reject(new Error(`${chromium} ended: ${told}`)), reject);
  });
  const browser = await driver.connectOverCDP(endpoint, { noDefaults: true });
  const stop = async (): Promise<void> => {
    // If it is asked to close, it waits for its own processes. Otherwise these would still write into the profile.
    const devtools = await browser.newBrowserCDPSession();
    await devtools.send("Browser.close").catch(() => process.kill());
    await ended;
    rmSync(profile, { recursive: true, force: true, maxRetries: 20, retryDelay: 200 });
  };
  return { browser, stop };
}

function urlOf(setup: Setup): string {
  return `${origin}/#${encodeURIComponent(JSON.stringify(setup))}`;
}

/** The current state of an elector in a tab. */
export function look(page: Page): Promise<Seen> {
  return page.evaluate(() => {
    const { elector } = globalThis as unknown as InPage;
    return { id: elector.id, leader: elector.leader, epoch: elector.reign?.epoch ?? null };
  });
}

/** The events and actions of a tab, and its errors. */
export function deedsOf(
  page: Page,
): Promise<{ readonly deeds: readonly Deed[]; readonly failures: readonly string[] }> {
  return page.evaluate(() => {
    const { deeds, failures } = globalThis as unknown as InPage;
    return { deeds, failures };
  });
}

/** Calls a method of the elector in a tab. */
export function ask(page: Page, what: "resign" | "close"): Promise<void> {
  return page.evaluate((name) => (globalThis as unknown as InPage).elector[name](), what);
}

/** Expects that each epoch has one leader, and that nobody acts in an epoch after an action in a later one. */
export function expectOrder(deeds: readonly Deed[]): void {
  const begun = deeds.filter(({ what }) => what === "leader").map(({ epoch }) => epoch);
  expect(new Set(begun).size).toBe(begun.length);
  const ordered = deeds.filter(({ what }) => what === "act").sort((a, b) => a.at - b.at || a.epoch - b.epoch);
  const late = ordered.filter(({ epoch }, index) => index > 0 && epoch < ordered[index - 1]!.epoch);
  expect(late).toEqual([]);
  expect(begun.length).toBeGreaterThan(0);
}
