// @module-tag long
/**
 * Common complaints about electors in tabs, each as a test with real tabs of a real browser and the built
 * package. If there is no browser, the tests are skipped with the reason, or fail with
 * INTERREGNUM_RUNTIMES=all.
 */
import { existsSync } from "node:fs";
import type { Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from "vitest";
import { chromium } from "./runtimes.ts";
import { ask, deedsOf, expectOrder, look, type Setup, Tabs } from "./tabs.ts";

const isPassedOver = !existsSync(chromium) && process.env["INTERREGNUM_RUNTIMES"] !== "all";
const why = isPassedOver ? `: passed over, since there is no ${chromium}` : "";

/** With ticks of ten minutes no timer runs out, so every change comes from a message. */
const patient = { tickMs: 600_000 };
/** A leader that falls silent is replaced after some seconds. */
const hasty = { tickMs: 500 };

describe.skipIf(isPassedOver)(`Tabs of a browser${why}`, () => {
  let tabs: Tabs;
  let open: Page[] = [];
  beforeAll(async () => {
    tabs = await Tabs.open();
  });
  afterAll(() => tabs?.close());
  beforeEach(() => tabs.clear());
  afterEach(async () => {
    for (const page of open) if (!page.isClosed()) expect((await deedsOf(page)).failures).toEqual([]);
    expectOrder(tabs.deeds);
    open = [];
  });
  /** Opens tabs that take part in an election of this test only. */
  const opened = async (count: number, setup: Omit<Setup, "name">): Promise<Page[]> => {
    const name = expect.getState().currentTestName!;
    open = await Promise.all(Array.from({ length: count }, () => tabs.tab({ name, ...setup })));
    return open;
  };
  /** The ranks of the epochs that had a leader. The epochs themselves depend on the clock. */
  const reigns = (): readonly number[] => {
    const epochs = tabs.deeds.filter(({ what }) => what === "leader").map(({ epoch }) => epoch);
    const rising = [...new Set(epochs)].sort((a, b) => a - b);
    return epochs.map((epoch) => rising.indexOf(epoch) + 1);
  };
  const others = (page: Page): Page[] => open.filter((other) => other !== page);

  test("that are opened at once have one leader, which all know", async () => {
    const pages = await opened(8, patient);
    await tabs.leaderAmong(pages);
    expect(new Set((await Promise.all(pages.map(look))).map(({ id }) => id)).size).toBe(8);
    expect(tabs.deeds.filter(({ what }) => what === "leader")).toHaveLength(1);
  });

  test("have another leader at once when the leader is closed, or crashes", { tags: "gate" }, async () => {
    const pages = await opened(4, patient);
    const first = await tabs.leaderAmong(pages);
    await first.close();
    const second = await tabs.leaderAmong(others(first));
    await tabs.crash(second);
    open = others(first).filter((page) => page !== second);
    await tabs.leaderAmong(open);
    expect(reigns()).toEqual([1, 2, 3]);
  });

  test("without Web Locks have another leader at once when it is closed, and later when it crashes", async () => {
    const pages = await opened(3, { ...hasty, locks: false });
    const first = await tabs.leaderAmong(pages);
    await first.close({ runBeforeUnload: true });
    open = others(first);
    const second = await tabs.leaderAmong(open);
    await tabs.crash(second);
    open = others(second);
    await tabs.leaderAmong(open);
  });

  test("have another leader at once when it resigns or closes its elector", async () => {
    const pages = await opened(3, patient);
    const first = await tabs.leaderAmong(pages);
    await ask(first, "resign");
    expect((await look(first)).epoch).toBeNull();
    const second = await tabs.leaderAmong(pages);
    await ask(second, "close");
    expect(await look(second)).toEqual({ id: null, leader: null, epoch: null });
    await tabs.leaderAmong(others(second));
  });

  test("that are frozen resign before, and join again when they wake up", async () => {
    const pages = await opened(3, patient);
    const first = await tabs.leaderAmong(pages);
    const { id } = await look(first);
    const wake = await tabs.freeze(first, others(first)[0]!);
    await tabs.leaderAmong(others(first));
    await wake();
    await tabs.leaderAmong(pages);
    const { deeds } = await deedsOf(first);
    expect(deeds.filter(({ what }) => what !== "act").map(({ what }) => what)).toEqual(["leader", "lost"]);
    expect(new Set(deeds.map(({ epoch }) => epoch)).size).toBe(1);
    expect((await look(first)).id).toBeGreaterThan(id!);
  });

  test("that are frozen without notice are replaced, and learn it before they act", async () => {
    const pages = await opened(3, hasty);
    const first = await tabs.leaderAmong(pages);
    await first.evaluate(`addEventListener("freeze", (event) => event.stopImmediatePropagation(), true)`);
    const wake = await tabs.freeze(first, others(first)[0]!);
    await tabs.leadingOf(others(first));
    await wake();
    await tabs.leaderAmong(pages);
    const { deeds } = await deedsOf(first);
    expect(
      deeds
        .filter(({ what }) => what !== "act")
        .map(({ what }) => what)
        .slice(0, 2),
    ).toEqual(["leader", "lost"]);
  });

  test("with a leader that was blocked: it no longer leads, even in the task in which it continues", async () => {
    const pages = await opened(3, hasty);
    const first = await tabs.leaderAmong(pages);
    const stuck = first.evaluate(async () => {
      const { elector, deeds, afterTransaction } = globalThis as unknown as {
        elector: { reign: { signal: AbortSignal } | null };
        deeds: { what: string }[];
        afterTransaction(): Promise<void>;
      };
      // A tab that is blocked during a transaction holds up all others. So this one is blocked just after a renewal.
      await afterTransaction();
      const { signal } = elector.reign!;
      // Long enough for another tab to lead on a busy machine, before this one can stand for election again.
      const until = Date.now() + 12_000;
      while (Date.now() < until);
      // No message could arrive in between, because this is still the same task.
      const wasTold = signal.aborted;
      return [wasTold, elector.reign, signal.aborted, deeds.at(-1)!.what] as const;
    });
    await tabs.leadingOf(others(first));
    expect(await stuck).toEqual([false, null, true, "lost"]);
    await tabs.leaderAmong(pages);
  });

  test("with a tab whose work is stuck: it leads again soon after its successor is closed", async () => {
    const pages = await opened(2, { ...patient, graceMs: 5_000 });
    const first = await tabs.leaderAmong(pages);
    await first.evaluate("elector.lead(() => new Promise(() => {})); elector.resign()");
    await (await tabs.leaderAmong(others(first))).close();
    // The lease of the closed tab would last an hour.
    await vi.waitFor(async () => expect(await first.evaluate("elector.reign !== null")).toBe(true), 20_000);
  });

  test("share the election with their workers", async () => {
    const [page] = await opened(1, hasty);
    await tabs.leaderAmong(open);
    // The same program runs in the worker, with the same setup in the hash of its address.
    await page!.evaluate(`
      const program = new Blob([document.scripts[0].text], { type: "text/javascript" });
      const worker = new Worker(URL.createObjectURL(program) + location.hash);
      worker.onerror = ({ message }) => failures.push(message);
    `);
    await vi.waitFor(
      async () => {
        await ask(page!, "resign");
        const { id, leader } = await look(page!);
        expect([null, id]).not.toContain(leader);
      },
      { timeout: 60_000, interval: 500 },
    );
  });

  test("elect again, without a tick and without an error, when the data of the site are cleared", async () => {
    const pages = await opened(3, patient);
    const { epoch } = await look(await tabs.leaderAmong(pages));
    // The clock gives four epochs a second.
    await new Promise((resolve) => setTimeout(resolve, 1_000));
    const tools = await pages[0]!.context().newCDPSession(pages[0]!);
    await tools.send("Storage.clearDataForOrigin", { origin: "http://localhost", storageTypes: "all" });
    await vi.waitFor(async () => expect((await look(await tabs.leaderAmong(pages))).epoch).toBeGreaterThan(epoch!), {
      timeout: 60_000,
    });
  });

  test("that are duplicated take part as separate tabs", async () => {
    const [first] = await opened(1, patient);
    await first!.evaluate(`sessionStorage.setItem("copied", "yes")`);
    await tabs.leaderAmong(open);
    const second = await tabs.duplicate(first!);
    await second.waitForFunction(() => "elector" in globalThis);
    open.push(second);
    expect(await second.evaluate(`sessionStorage.getItem("copied")`)).toBe("yes");
    expect(await tabs.leaderAmong(open)).toBe(first);
    expect((await look(second)).id).not.toBe((await look(first!)).id);
    await first!.close();
    open = [second];
    expect(await tabs.leaderAmong(open)).toBe(second);
  });

  test("that return from the back-forward cache join again", async () => {
    const pages = await opened(2, patient);
    const first = await tabs.leaderAmong(pages);
    const { id } = await look(first);
    await first.goto("http://localhost/elsewhere");
    await tabs.leaderAmong(others(first));
    await first.evaluate("history.back()");
    await first.waitForFunction(() => (globalThis as { persisted?: boolean }).persisted === true);
    expect(await tabs.leaderAmong(pages)).not.toBe(first);
    expect((await look(first)).id).toBeGreaterThan(id!);
  });

  test("have one leader if there are a hundred, and a new one each time it is closed", async () => {
    // Some of them are opened by others during their start. Then Chromium may forget to call them back.
    await opened(10, patient);
    await Promise.all(
      [...open].map(async (parent) => {
        for (let i = 0; i < 9; i++) open.push(await tabs.duplicate(parent));
      }),
    );
    expect(open).toHaveLength(100);
    await Promise.all(open.map((page) => page.waitForFunction(() => "elector" in globalThis)));
    for (let closed = 0; closed < 3; closed++) {
      const leader = await tabs.leaderAmong(open);
      open = others(leader);
      await leader.close();
    }
    await tabs.leaderAmong(open);
    expect(reigns()).toEqual([1, 2, 3, 4]);
  });
});
