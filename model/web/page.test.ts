// @module-tag long
/** Tests the page in a real Chromium, as users do. With INTERREGNUM_RUNTIMES=all, a missing browser is a failure. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { gzipSync } from "node:zlib";
import axe from "axe-core";
import { type Browser, type BrowserContextOptions, chromium as driver, type Locator, type Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { chromium, chromiumOptions } from "../../impl/hosts/test/runtimes/runtimes.ts";
import { isRecording } from "../catalogue/test/recording.ts";
import { exampleProtocol } from "../cli/commands/example-protocol.ts";

const built = fileURLToPath(new URL("../../dist/page/", import.meta.url));
const firstFiles = ["index.html", "page.css", "page.js"];
const isPassedOver = !existsSync(chromium) && process.env["INTERREGNUM_RUNTIMES"] !== "all";
const why = isPassedOver ? `: passed over, since there is no ${chromium}` : "";

test("The files that load before the first click have less than 300 kB, compressed", { tags: "gate" }, () => {
  const bytes = firstFiles.map((name) => gzipSync(readFileSync(built + name)).length);
  expect(bytes.reduce((sum, size) => sum + size)).toBeLessThan(300_000);
});

describe.skipIf(isPassedOver)(`The page, opened from disk${why}`, () => {
  let browser: Browser;
  const problems: string[] = [];
  beforeAll(async () => {
    browser = await driver.launch({ executablePath: chromium, args: [...chromiumOptions, "--disable-lcd-text"] });
  });
  afterAll(() => browser?.close());
  afterEach(async () => {
    // A cluster that is left running would slow the other tests down.
    for (const context of browser.contexts()) await context.close();
    expect(problems.splice(0)).toEqual([]);
  });

  /** Opens the page with reduced motion, so that a test need not wait for animations. */
  async function opened(address = "", options: BrowserContextOptions = {}, folder = built): Promise<Page> {
    const context = await browser.newContext({ reducedMotion: "reduce", ...options });
    const page = await context.newPage();
    page.setDefaultTimeout(120_000);
    page.on("pageerror", ({ message }) => problems.push(message));
    page.on("console", (message) => message.type() === "error" && problems.push(message.text()));
    await page.goto(pathToFileURL(join(folder, "index.html")).href + address);
    await page.getByRole("heading", { level: 1 }).waitFor({ state: "attached" });
    return page;
  }
  const press = (page: Page, name: string | RegExp): Promise<void> =>
    page.getByRole("button", { name }).first().click();
  const says = (page: Page, text: string | RegExp): Promise<void> => page.getByText(text).first().waitFor();

  const follow = (page: Page, name: string | RegExp): Promise<void> => page.getByRole("link", { name }).first().click();

  test("The start page runs by itself, and shows that five survive two crashes and not three", async () => {
    const page = await opened();
    await page.getByRole("slider", { name: "Speed" }).fill("5");
    for (const _ of [1, 2, 3]) await press(page, "Stop the leader");
    await says(page, "Nobody can be elected.");
    const results = await page.locator(".survivals li").allTextContents();
    expect(results.slice(0, 3)).toEqual(["1 crash✓one leads", "2 crashes✓one leads", "3 crashes✗no majority"]);
    await press(page, /^Process \d stopped/);
    await page.getByRole("dialog").getByRole("button", { name: "Restart", exact: true }).click();
    await says(page, /^Process \d leads\.$/);
  });

  test("A cluster in a frame waits for the reader, has the theme of the manual, and runs only on the screen", async () => {
    const folder = mkdtempSync(join(tmpdir(), "interregnum-frames-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const frame = `<iframe src="${pathToFileURL(built).href}index.html#embedded/chang-roberts/5" width="600" height="460"></iframe>`;
    writeFileSync(join(folder, "index.html"), `<h1>Two rings</h1>${frame}<p style="height: 200vh"></p>${frame}`);
    const page = await opened("", { reducedMotion: "no-preference" }, folder);
    const [upper, lower] = [page.locator("iframe").first(), page.locator("iframe").last()];
    const start = (frame: typeof upper): Locator => frame.contentFrame().getByRole("button", { name: "Let it run" });
    // This click does not scroll to the frame.
    await start(lower).dispatchEvent("click");
    await start(upper).click();
    await upper.contentFrame().getByRole("button", { name: "Stop the leader" }).click();
    await upper
      .contentFrame()
      .getByRole("button", { name: /^Process 5 stopped/ })
      .waitFor();
    expect(await lower.contentFrame().getByRole("heading").textContent()).toBe("Nobody leads.");
    await lower.scrollIntoViewIfNeeded();
    await lower.contentFrame().getByRole("heading", { name: "Process 5 leads." }).waitFor();

    const readColour = (): Promise<string> =>
      lower
        .contentFrame()
        .locator("main")
        .evaluate((main) => main.ownerDocument.defaultView!.getComputedStyle(main).backgroundColor);
    expect(await readColour()).toBe("rgb(255, 255, 255)");
    await page.evaluate('localStorage.setItem("tsd-theme", "dark")');
    await expect.poll(readColour, { timeout: 30_000 }).toBe("rgb(20, 23, 27)");
  });

  test("The start page loads no other script", async () => {
    const page = await opened();
    await says(page, /^Process \d leads\.$/);
    const scripts = await page.locator("script").evaluateAll((all) => all.map((one) => one.getAttribute("src")));
    expect(scripts).toEqual(["page.js"]);
  });

  test("If the checker's script is missing, the page says so, and tries again for the next question", async () => {
    const copy = mkdtempSync(join(tmpdir(), "interregnum-page-"));
    onTestFinished(() => rmSync(copy, { recursive: true }));
    for (const name of firstFiles) copyFileSync(built + name, join(copy, name));
    const page = await opened("#bully/partition", {}, copy);
    await says(page, "checker.js could not be loaded");
    expect(problems.splice(0)).toEqual([expect.stringContaining("Failed to load")]);
    copyFileSync(`${built}checker.js`, join(copy, "checker.js"));
    await page.keyboard.press("1");
    await says(page, /^Yes, in \d+ steps? from here/);
  });

  test("Watch works by keyboard; the checker answers for a moment, and Back returns to it", async () => {
    const page = await opened("#watch/bully/3");
    await says(page, "All others that are up follow it.");
    await page.keyboard.press("Space");
    await page.getByRole("button", { name: "Cut the link between 2 and 3" }).press("Enter");
    await page.getByRole("button", { name: "Stop and ask" }).press("Enter");
    await says(page, "The link 2–3 stays cut.");
    await says(page, /^Yes, in \d+ steps from here/);
    await press(page, "Show me");
    await says(page, "Two lead at once: 2 and 3.");
    await says(await opened(new URL(page.url()).hash), "Two lead at once: 2 and 3.");
    await page.goBack();
    await press(page, "Repair the link between 2 and 3");
    await says(page, "Not from here on, whatever happens next.");
    await page.keyboard.press("3");
    await says(page, "Process 3 stays stopped.");
  });

  test("Candidates and votes are drawn; `npm run record` saves this picture for the README", async () => {
    const page = await opened("", { viewport: { width: 1200, height: 675 } });
    await page.getByRole("slider", { name: "Go back in time" }).fill("1");
    await page.getByRole("slider", { name: "Go back in time" }).blur();
    await press(page, "Start again");
    const stepTo = async (selector: string, more = 0): Promise<void> => {
      while ((await page.locator(selector).count()) === 0) await page.keyboard.press("ArrowRight");
      for (let step = 0; step < more; step++) await page.keyboard.press("ArrowRight");
    };
    for (const _ of [1, 2]) {
      await stepTo(".process.leader", 12);
      await page.keyboard.press((await page.locator(".process.leader .number").textContent())!);
    }
    await stepTo(".link.votes");
    expect(await page.locator(".candidate .vote").count()).toBe(5);
    expect(await page.locator(".process.voter").count()).toBe(2);
    expect(await page.locator(".cluster .drop .tick").count()).toBe(2);
    await page.mouse.click(1, 1);
    if (isRecording())
      await page.screenshot({ path: fileURLToPath(new URL("../../docs/pictures/watch.png", import.meta.url)) });
  });

  test("A click lets links fail in one direction, and another heals them", async () => {
    const page = await opened("#bully/failing-link/3");
    const choose = async (name: string): Promise<void> => {
      await page
        .locator(".cluster")
        .getByRole("button", { name: /^Process 3/ })
        .click();
      await page.getByRole("dialog").getByRole("button", { name }).click();
    };
    await choose("Process 3 can no longer receive");
    await says(page, "But it cannot exchange messages with a majority.");
    // Process 3 is at the top, so both crossed-out arrows point upwards.
    const links = await page.locator(".one-way").all();
    const transforms = await Promise.all(links.map((link) => link.getAttribute("transform")));
    expect(transforms.map((transform) => transform!.includes("rotate(-"))).toEqual([true, true]);
    await choose("The failed link works again");
    await says(page, "All others that are up follow it.");
    expect(await page.locator(".cluster .severed").count()).toBe(0);
  });

  test("A ring has arrows and numbers, a store has its own shape, and a request reaches all logs", async () => {
    const ring = await opened("#chang-roberts/calm/3");
    expect((await ring.locator(".cluster .drop text").allTextContents()).sort()).toEqual(["1", "2", "3"]);
    expect(await ring.locator(".cluster .arrow").count()).toBe(3);
    const store = await opened("#watch/record-lease/5");
    await says(store, "holder 2, epoch 1");
    const counts = [".store", ".link", ".link.follows"].map((part) => store.locator(part).count());
    expect(await Promise.all(counts)).toEqual([1, 4, 1]);
    await store.context().close();
    const page = await opened("#watch/raft-log/3");
    await press(page, "Send a request");
    await page.locator(".logs .committed").nth(5).waitFor();
  });

  test("The leader of the token ring holds its token, and the lesson waits after each chapter", async () => {
    const ring = await opened("#watch/token-ring/3");
    await ring.locator(".leader .token").waitFor();
    await says(ring, /makes a token in\s\d\sticks/);
    await ring.context().close();
    const page = await opened("#watch/raft-log/3");
    await page.getByRole("slider", { name: "Speed" }).fill("6");
    await press(page, "Start the lesson");
    for (let chapter = 1; chapter < 7; chapter++) {
      await says(page, `${chapter} of 8`);
      await press(page, "Continue");
    }
    await says(page, "7 of 8");
    await says(page, "Let it run");
    expect((await page.locator("td.nextIndex").allTextContents()).sort()).toEqual(["", "3", "5"]);
    await press(page, "Continue");
    await press(page, "End the lesson");
    await says(page, "How many crashes does it survive?");
  });

  test("The browser's Back returns to the run with the algorithm before", async () => {
    const page = await opened("#bully");
    await press(page, /^Process 3 crashes/);
    await page.getByLabel("Algorithm").selectOption("raft");
    await says(page, "Process 1 leads.");
    await page.goBack();
    await says(page, "Nobody leads.");
    expect(await page.getByLabel("Algorithm").inputValue()).toBe("bully");
  });

  test("The same steps make two lead at once in Bully, but not in Raft", { tags: "gate" }, async () => {
    const page = await opened("#bully");
    await press(page, "Process 3 leads");
    await page.getByRole("dialog").getByRole("button", { name: "Process 3 crashes" }).click();
    await says(page, "Nobody leads.");
    await press(page, "Let it run");
    await says(page, "Process 2 leads.");
    await says(page, "Yes, in 1 step from here.");
    await press(page, "Process 3 stopped");
    await page
      .getByRole("dialog")
      .getByRole("button", { name: /^Process 3 restarts/ })
      .click();
    await says(page, "Two lead at once: 2 and 3.");
    await says(page, "Why was it possible?");

    await press(page, "Try the same with Raft");
    await says(page, "Process 1 leads.");
    await press(page, /^Process 1 crashes/);
    await press(page, "Let it run");
    await press(page, /^Process 1 restarts/);
    await says(page, "Not from here on, whatever happens next.");
    await says(page, /^From the start: yes/);
    await says(page, "so no election has two winners");
  });

  test("The keyboard is enough: it takes steps, goes back and forward, and returns the focus after a menu", async () => {
    const page = await opened("#bully");
    await page.keyboard.press("4");
    await says(page, "Nobody leads.");
    await page.keyboard.press("ArrowLeft");
    await says(page, "Process 3 leads.");
    await page.keyboard.press("ArrowRight");
    await page.keyboard.press("Space");
    await says(page, "Process 2 leads.");
    const process = page.getByRole("button", { name: "Process 3 stopped" });
    await process.focus();
    await page.keyboard.press("Enter");
    await page.getByRole("dialog").waitFor();
    await page.keyboard.press("Escape");
    expect(await process.evaluate((element) => element === element.ownerDocument.activeElement)).toBe(true);
    await page.keyboard.press("Enter");
    await page.keyboard.press("Enter");
    await says(page, "Two lead at once: 2 and 3.");
  });

  test("The address contains the run, and an invalid address gives a message", async () => {
    const page = await opened("#bully");
    await press(page, /^Process 3 crashes/);
    await press(page, "Let it run");
    await says(page, "Process 2 leads.");
    const same = await opened(new URL(page.url()).hash);
    await says(same, "Process 2 leads.");
    expect(await same.getByRole("button", { name: /^Process 3 crashes/ }).count()).toBe(1);
    await says(await opened("#bully/crash-and-return/3/0.t!c9.t"), "Step 1 is not possible here");
    await says(await opened("#buly"), "There is no algorithm “buly”");
    await says(await opened("#watch/raft/50"), "Watch shows 2 to 9 processes");
  });

  test("Show me plays a shortest counterexample, and a hint marks its first step", async () => {
    const page = await opened("#bully/partition");
    const answer = await page.getByText(/^Yes, in \d+ steps from here/).textContent();
    await press(page, "Give me a hint");
    await says(page, /^hint$/);
    await press(page, "Show me");
    await says(page, "Two lead at once");
    const steps = Number(/\d+/.exec(answer!)![0]);
    const { hash } = new URL(page.url());
    expect(hash.split("!")[1]!.split(".")).toHaveLength(steps);
  });

  test("The map opens a counterexample; the museum plays a bug and the corrected version", async () => {
    const page = await opened("#map");
    const row = page.getByRole("row", { name: /^Bully one/ });
    await row.locator("[data-fault=partition]").getByRole("link", { name: "two recovers" }).click();
    await says(page, "Two lead at once");
    await page.getByRole("link", { name: "Museum" }).click();
    await page.getByRole("searchbox").fill("xraft");
    await follow(page, "A duplicated vote is counted twice");
    await says(page, "the bug acts here");
    await says(page, "Yes: it has happened.");
    await follow(page, /^Fixed$/);
    await says(page, "With the fix, this run satisfies");
    await says(page, /^No(t|,|\.) /);
  });

  test("Infinite runs are shown, and so is the violation of a claim that a link names", async () => {
    const page = await opened("#lelann/leader-crash");
    await page.getByText("Is there always a leader again?").click();
    await says(page, /violated: a deadlock is possible after 1 step/);
    await page.getByRole("listitem").filter({ hasText: "Eventually one leader stays" }).getByRole("button").click();
    await says(page, "It can stay like this forever");
    const linked = await opened("#raft/amnesia/3/?one-vote-per-term");
    await says(linked, "It has happened: this violates “one vote per term”");
  });

  test("Play shows a leader that stays refused, as the map does", async () => {
    const page = await opened("#stoller/leader-crash/3");
    await page.getByText("Is there always a leader again?").click();
    await page.getByRole("listitem").filter({ hasText: "No refused leader stays" }).getByRole("button").click();
    await says(page, /It has happened: this violates “process \d does not stay a refused leader”/);
  });

  test("A copied address has the claim and the loop that the screen shows", async () => {
    const linked = await opened("#raft/amnesia/3/?one-vote-per-term");
    await says(linked, "It has happened: this violates");
    await linked.keyboard.press("ArrowLeft");
    await linked.keyboard.press("ArrowRight");
    await says(await opened(new URL(linked.url()).hash), "It has happened: this violates “one vote per term”");
    const page = await opened("#bully/missing-link/3");
    await page.getByText("Is there always a leader again?").click();
    await page.getByRole("listitem").filter({ hasText: "Eventually one leader stays" }).getByRole("button").click();
    const loop = await page
      .locator(".caption")
      .getByText(/forever/)
      .textContent();
    await page.reload();
    await says(page, loop!);
    await says(page, "It has happened: this violates “eventually one leader stays”");
  });

  test("Play does not reassure where the map has a split brain", async () => {
    const page = await opened("#record-lease/amnesia");
    await says(page, "Not from here on, whatever happens next.");
    await says(page, "From the start: yes, in 10 steps.");
    expect(await page.locator(".reach .good").count()).toBe(0);
    await follow(page, "Play that run");
    await says(page, "This is a split brain");
    const raft = await opened("#raft/amnesia");
    await says(raft, "Can that be a split brain");
    await says(raft, /^Not from here on/);
    await says(raft, /^From the start: yes, in \d+ steps/);
    expect(await raft.getByText(/writes are safe/i).count()).toBe(0);
  });

  test("A change of the manual loads alone, shows its lines, and is harmless when it is fixed", async () => {
    const page = await opened("#change/raft.one-leader-per-epoch");
    await says(page, "The bug violates “one leader per epoch”");
    const scripts = await page.locator("script").evaluateAll((all) => all.map((one) => one.getAttribute("src")));
    expect(scripts.filter((file) => file!.startsWith("changes/"))).toEqual([
      "changes/models.js",
      "changes/raft.one-leader-per-epoch.js",
    ]);
    expect(await page.locator(".diff .removed").textContent()).toContain("!isFree");
    // A run that goes on differently has the change in its address, and the worker knows the changed code.
    await page.keyboard.press("ArrowLeft");
    await says(page, "Can “one leader per epoch” be violated?");
    await says(page, "Yes, in 1 step from here.");
    await press(page, "Show me");
    await says(await opened(new URL(page.url()).hash), "It has happened: this violates “one leader per epoch”");
    await follow(page, /^Fixed$/);
    await says(page, "With the fix, this run satisfies");
    await says(await opened("#change/raft.nothing"), "changes/raft.nothing.js could not be loaded");
    expect(problems.splice(0)).toEqual([expect.stringContaining("Failed to load")]);
  });

  test("The map has a row for a user's protocol, whose cells play their runs", async () => {
    const folder = mkdtempSync(join(tmpdir(), "interregnum-own-"));
    writeFileSync(join(folder, "mine.ts"), exampleProtocol("mine", true));
    const bin = fileURLToPath(new URL("../cli/bin.js", import.meta.url));
    const command = spawn(process.execPath, [bin, "explore", "./mine.ts", "--no-open"], { cwd: folder });
    onTestFinished(() => {
      command.kill("SIGINT");
      rmSync(folder, { recursive: true });
    });
    const [printed] = await once(command.stdout, "data");
    const page = await opened();
    await page.goto(`${/http:[^#]+/.exec(String(printed))![0]}#map`);
    await page
      .getByRole("row", { name: /^mine.ts/ })
      .getByRole("link", { name: /^two/ })
      .first()
      .click();
    await says(page, "It has happened: this violates “epochs tell leaders apart”");
  });

  test("The museum finds its own example, and says if an address is wrong", async () => {
    const page = await opened("#museum/stale-vote/fixed");
    await says(page, "With the fix, this run satisfies");
    await page.evaluate('location.hash = "museum/stale-vote/repaired"');
    await says(page, "There is no version “repaired”");
    const example = (await page.getByRole("searchbox").getAttribute("placeholder"))!.split(": ")[1]!;
    const all = await page.locator(".exhibits li").count();
    await page.getByRole("searchbox").fill(example);
    await expect.poll(() => page.locator(".exhibits li").count()).toBeLessThan(all);
    expect(await page.locator(".exhibits li").count()).toBeGreaterThan(0);
  });

  test("The focus stays on a list that is changed, and near a button that disappears", async () => {
    const page = await opened("#bully/partition");
    const readFocus = (): Promise<string> =>
      page.evaluate("document.activeElement.ariaLabel ?? document.activeElement.className");
    await page.getByRole("button", { name: "Show me" }).first().press("Enter");
    await says(page, "Two lead at once");
    expect(await readFocus()).toBe("card questions");
    for (const address of ["bully/partition", "watch/bully/3"]) {
      await page.evaluate(`location.hash = "${address}"`);
      await page.locator(address.startsWith("watch") ? ".watch" : ".stage.calm").waitFor();
      await page.getByLabel("How many processes").press("ArrowDown");
      await page
        .getByRole("button", { name: /^Process 4/ })
        .first()
        .waitFor();
      expect(await readFocus()).toBe("How many processes");
    }
  });

  test("The focus goes from a choice to the next one, and Back returns it to a cell of the map", async () => {
    const page = await opened("#bully/partition", { viewport: { width: 390, height: 660 } });
    await page.getByRole("button", { name: "A tick passes" }).press("Enter");
    await page.locator(".next .choice:focus").waitFor();
    const { y } = (await page.locator(".last-step", { hasText: "A tick passes" }).boundingBox())!;
    expect([y >= 0, y < 660]).toEqual([true, true]);

    const map = await opened("#map");
    const cell = map.locator('a[href="#map/token-ring/partition"]');
    await cell.press("Enter");
    await map.locator(".stage").waitFor();
    await map.goBack();
    await cell.and(map.locator(":focus")).waitFor();
  });

  test("At 390 pixels, what a button starts is on the screen, and so are cells of the map", async () => {
    const viewport = { width: 390, height: 660 };
    for (const [address, button] of [
      ["#bully/partition", "Show me"],
      ["#watch/raft/5", "Stop the leader"],
    ] as const) {
      const page = await opened(address, { viewport });
      await says(page, /^Process \d leads\.$/);
      await page
        .getByRole("button", { name: button })
        .first()
        .evaluate((one) => one.scrollIntoView({ block: "center" }));
      await press(page, button);
      const { y, height } = (await page.locator(".cluster").boundingBox())!;
      expect([y >= 0, y + height <= viewport.height], address).toEqual([true, true]);
      await page.context().close();
    }
    const map = await opened("#map", { viewport });
    expect((await map.locator(".chosen .tile").nth(4).boundingBox())!.y).toBeLessThan(viewport.height);
  });

  test("Each link of the token ring can be cut, and a click where two links cross asks which one", async () => {
    const page = await opened("#watch/token-ring/4");
    await press(page, "Stop time");
    expect(await page.getByRole("button", { name: /^Cut the link/ }).count()).toBe(6);
    const { x, y, width, height } = (await page
      .getByRole("button", { name: "Cut the link between 1 and 3" })
      .boundingBox())!;
    await page.mouse.click(x + width / 2, y + height / 2);
    await page.getByRole("dialog").getByRole("button", { name: "Cut the link between 1 and 3" }).click();
    // This point is within the buttons of both links, and nearer to the other one.
    await page.mouse.click(x + width / 2, y + height / 2 + 10);
    const cut = await page
      .getByRole("button", { name: /^Repair the link/ })
      .evaluateAll((all) => all.map((one) => one.ariaLabel));
    expect(cut).toEqual(["Repair the link between 1 and 3", "Repair the link between 2 and 4"]);
  });

  test("A link with steps and a claim plays the violation without the checker", async () => {
    const copy = mkdtempSync(join(tmpdir(), "interregnum-page-"));
    onTestFinished(() => rmSync(copy, { recursive: true }));
    for (const name of firstFiles) copyFileSync(built + name, join(copy, name));
    // No search can answer, since this script has no checker.
    writeFileSync(join(copy, "checker.js"), "function interregnumChecker() {}");
    const address = "#raft/amnesia/3/2!t.t.t.o3.o1_1.d1-2.c2.a2_1.d3-2.d2-1.d2-3@0?one-leader-per-epoch";
    const page = await opened(address, { reducedMotion: "no-preference" }, copy);
    await says(page, "It has happened: this violates “one leader per epoch”");
  });

  test.each([
    ["light", 1366, 768, ["#map", "#museum/forgetful-follower", "#watch/raft-log/5"]],
    ["dark", 360, 800, ["#museum", "#map"]],
  ] as const)(
    "The page passes the accessibility checks of axe, fits the screen, and cuts no label off: %s, %i pixels",
    async (colorScheme, width, height, others) => {
      const play = "#bully/partition/3/0!d1-2.d3-1.d2-1.p1-2.x3-2.x1-3.x2-3.t.o2";
      for (const address of [play, "#watch/raft-production/7", ...others]) {
        const page = await opened(address, { colorScheme, viewport: { width, height } });
        if (address === "#museum") await says(page, "A duplicated vote is counted twice");
        if (address.startsWith("#watch")) await press(page, "Stop time");
        expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(width);
        if (width > 1000 && address !== "#map")
          expect(await page.evaluate("document.documentElement.scrollHeight")).toBe(height);
        const cutOff = await page.locator(".label, .word, .step, .map th, .diff, .map, .logs, .controls").evaluateAll(
          (all, edge) =>
            all
              .filter((one) => {
                const { left, right } = one.getBoundingClientRect();
                return left < 0 || right > edge || one.scrollWidth > one.clientWidth + 1;
              })
              .map((one) => one.textContent),
          width,
        );
        expect(cutOff).toEqual([]);
        const boxes = await page.locator(".label > *").evaluateAll((all) =>
          all.map((line) => {
            const range = line.ownerDocument.createRange();
            range.selectNodeContents(line);
            return range.getBoundingClientRect().toJSON();
          }),
        );
        const covered = boxes.filter((a) =>
          boxes.some((b) => a !== b && a.left < b.right && b.left < a.right && Math.abs(a.top - b.top) < 10),
        );
        expect(covered).toEqual([]);
        await page.evaluate(axe.source);
        const { violations } = await page.evaluate<{ violations: { id: string; nodes: { html: string }[] }[] }>(
          "axe.run({ preload: false })",
        );
        expect(violations.map(({ id, nodes }) => [address, id, nodes[0]!.html])).toEqual([]);
        await page.context().close();
      }
    },
  );
});
