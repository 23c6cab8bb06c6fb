// @module-tag long
/** The room of the manual in Chromium. Each peer has its own profile, and a page without HTTPS. */
import { once } from "node:events";
import { existsSync } from "node:fs";
import { createServer } from "node:http";
import { chromium as driver, type Page } from "playwright-core";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { patched } from "../../../../../model/museum/patch.ts";
import { freePort } from "../../ports.ts";
import { startProxy, type TestProxy } from "../../stores/servers/proxy.ts";
import { chromium, chromiumOptions, installed } from "../runtimes.ts";
import { bundled } from "../tabs.ts";
import { connect, page, programs, startRelay } from "./relay.ts";

interface Peer {
  readonly name: string;
  readonly tab: Page;
  /** Its way to the relay. */
  readonly network: TestProxy;
}

/** From `startHosting` to `stopHosting`, in milliseconds since 1970. */
interface Hosting {
  readonly epoch: number;
  readonly fromMs: number;
  readonly toMs?: number;
}

const isInstalled = existsSync(chromium) && installed("ws/index.js") !== null;
const eventually = <T>(check: () => Promise<T>): Promise<T> => vi.waitFor(check, { timeout: 60_000, interval: 100 });

const recipe = programs.peer;

/** What the manual leaves to the reader. */
const scaffolding = `
  const { relayUrl, player } = Object.fromEntries(new URLSearchParams(location.search));
  const room = "room";
  globalThis.hostings = [];
  const startHosting = (epoch) => hostings.push({ epoch, fromMs: Date.now() });
  const stopHosting = () => (hostings.at(-1).toMs = Date.now());`;

async function servePage(program: string): Promise<number> {
  const peer = program.replace(/^import \{ overRelay.*/m, () => programs.adapter);
  const script = await bundled(`${scaffolding}\n${peer}\nglobalThis.elector = elector;`, "esm");
  const html = `<!doctype html><script type="module">${script}</script>`;
  const site = createServer((_request, response) => response.end(html));
  const port = await freePort();
  await once(site.listen(port, "127.0.0.1"), "listening");
  onTestFinished(() => void site.close());
  return port;
}

/** Starts a browser. Returns a function that lets a peer join. */
async function openRoom(relayPort: number, program: string = recipe): Promise<(name: string) => Promise<Peer>> {
  const sitePort = await servePage(program);
  // A page of localhost would count as secure. The browser resolves this name itself, and no other one.
  const rules = "--host-resolver-rules=MAP room.test 127.0.0.1, MAP * ~NOTFOUND";
  const args = [...chromiumOptions, "--no-proxy-server", rules];
  const browser = await driver.launch({ executablePath: chromium, args });
  const uncaught: Error[] = [];
  onTestFinished(async () => {
    await browser.close();
    expect(uncaught).toEqual([]);
  });
  return async (name) => {
    const network = await startProxy(relayPort);
    onTestFinished(() => network.close());
    const tab = await browser.newPage();
    tab.on("pageerror", (error) => uncaught.push(error));
    await tab.goto(`http://room.test:${sitePort}/?player=${name}&relayUrl=ws://room.test:${network.port}`);
    expect(await tab.evaluate("typeof crypto.randomUUID")).toBe("undefined");
    return { name, tab, network };
  };
}

/** Waits until these peers agree that one of them leads. */
function findLeader(...peers: readonly Peer[]): Promise<Peer> {
  return eventually(async () => {
    const names = await Promise.all(peers.map(({ tab }) => tab.evaluate("elector.leaderName")));
    const leader = peers.find(({ name }) => names.every((each) => each === name));
    expect(leader, `the peers name ${names}`).toBeDefined();
    return leader!;
  });
}

/** Expects that hosting has moved, and that each host began after the one before had stopped, in a higher epoch. */
async function expectSuccession(...peers: readonly Peer[]): Promise<void> {
  const ofPeers = await Promise.all(peers.map(({ tab }) => tab.evaluate<Hosting[]>("hostings")));
  const hostings = ofPeers.flat().sort((a, b) => a.fromMs - b.fromMs);
  expect(hostings.length).toBeGreaterThan(1);
  for (const [index, next] of hostings.slice(1).entries()) {
    expect(hostings[index]!.toMs).toBeLessThanOrEqual(next.fromMs);
    expect(hostings[index]!.epoch).toBeLessThan(next.epoch);
  }
}

describe.skipIf(!isInstalled && process.env["INTERREGNUM_RUNTIMES"] !== "all")("A room of browsers", () => {
  test("The leader stays while peers come and go and its socket closes, but not without a network", async () => {
    const port = await freePort();
    await startRelay(port);
    const join = await openRoom(port);
    const red = await findLeader(await join("red"));
    red.network.cut();
    const blue = await join("blue");
    const guest = await join("guest");
    await findLeader(red, blue, guest);
    await guest.tab.evaluate("elector.close()");
    await eventually(async () => expect([guest.network.connections, red.network.opened]).toEqual([0, 2]));
    expect(await red.tab.evaluate("hostings")).toEqual([{ epoch: expect.any(Number), fromMs: expect.any(Number) }]);

    // The old socket stays open, and never works again.
    red.network.silence();
    red.network.isHanging = true;
    await findLeader(blue);
    red.network.isHanging = false;
    expect(await findLeader(red, blue)).toBe(blue);
    await expectSuccession(red, blue);
  });

  test("A leader gives back the lease when it leaves the page, and when its tab is closed", async () => {
    const port = await freePort();
    await startRelay(port);
    // With this lease, no renewal is in flight when the page ends.
    const join = await openRoom(port, patched(recipe, [["leaseMs: 6_000", "leaseMs: 3_600_000"]], page));
    const store = connect(port);
    const expectRelease = (): Promise<void> =>
      eventually(async () => {
        expect(await store.read("room", new AbortController().signal)).toMatchObject({ holder: null });
      });
    const red = await findLeader(await join("red"));
    await red.tab.goto("about:blank");
    await expectRelease();
    await red.tab.goBack();
    await findLeader(red);
    await red.tab.close({ runBeforeUnload: true });
    await expectRelease();
    await findLeader(await join("blue"));
  });

  test("The peers elect again after a restart of the relay, and a new peer does not lead too early", async () => {
    const port = await freePort();
    let kill = await startRelay(port);
    const join = await openRoom(port);
    const red = await findLeader(await join("red"));
    await kill();
    kill = await startRelay(port, "again");
    await eventually(() => expectSuccession(red));

    // After its reload, blue has not seen the record, and red does not learn that it is lost.
    const blue = await join("blue");
    red.network.isHanging = true;
    await kill();
    await Promise.all([startRelay(port, "again"), blue.tab.reload()]);
    await findLeader(blue);
    await expectSuccession(red, blue);
  });
});
