/**
 * Tries the built site in Firefox: the explorer's main job, the clusters in the guides, and the search. The other tests
 * use Chromium. Run `npm run docs && npm run test:firefox`; INTERREGNUM_FIREFOX names another browser.
 */
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { type Frame, launch, type Page, type Viewport } from "puppeteer-core";

const site: URL = new URL("../../docs/site/", import.meta.url);
const wide: Viewport = { width: 1280, height: 720 };
const phone: Viewport = { width: 390, height: 740 };

const executablePath: string = process.env["INTERREGNUM_FIREFOX"] ?? "/usr/bin/firefox-esr";
const browser = await launch({ browser: "firefox", executablePath });
after(() => browser.close());

/** A test on a page of its own, which also fails if a script of that page throws. */
function testPage(title: string, path: string, viewport: Viewport, use: (page: Page) => Promise<void>): void {
  test(title, async (context) => {
    const page = await browser.newPage();
    context.after(() => page.close());
    const errors: unknown[] = [];
    page.on("pageerror", (error) => errors.push(error));
    page.setDefaultTimeout(120_000);
    await page.setViewport(viewport);
    await page.goto(new URL(path, site).href);
    await use(page);
    assert.deepEqual(errors, []);
  });
}

async function waitForText(place: Page | Frame, text: string): Promise<void> {
  await place.waitForFunction((wanted) => document.body.textContent.includes(wanted), { polling: 100 }, text);
}

/** Clicks the first button or link with this text. */
async function press(place: Page | Frame, text: string): Promise<void> {
  await place.locator(`::-p-xpath((//button | //a)[contains(., "${text}")])`).click();
}

for (const viewport of [wide, phone]) {
  const where = `at ${viewport.width} pixels`;

  testPage(
    `The checker finds two leaders, ${where}`,
    "explore/index.html#bully/partition/3",
    viewport,
    async (page) => {
      await waitForText(page, "steps from here.");
      await press(page, "Show me");
      await waitForText(page, "Two lead at once");
      await page.reload();
      await waitForText(page, "Two lead at once");
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), true);
    },
  );

  testPage(
    `A page of invariants plays a change and its fix, ${where}`,
    "invariants/raft.html",
    viewport,
    async (page) => {
      const link = await page.waitForSelector('a[href$="#change/raft.one-leader-per-epoch"]');
      await Promise.all([page.waitForNavigation(), link!.click()]);
      await waitForText(page, "The bug violates “one leader per epoch”");
      await press(page, "Fixed");
      await waitForText(page, "With the fix, this run satisfies");
    },
  );

  testPage(
    `Each cluster of the course elects, ${where}`,
    "guides/learn-leader-election.html",
    viewport,
    async (page) => {
      const elements = await page.$$(".election iframe");
      assert.equal(elements.length, 3);
      for (const element of elements) {
        const address = await element.evaluate(({ src }) => src);
        await element.scrollIntoView();
        // The frame is blank until it comes into view.
        const frame = await page.waitForFrame((one) => one.url() === address);
        await press(frame, "Let it run");
        await frame.waitForSelector('button.danger[aria-disabled="false"]');
        await press(frame, "Stop the leader");
        await waitForText(frame, "Nobody leads.");
      }
    },
  );

  testPage(`The search opens its first answer, ${where}`, "concepts/glossary.html", viewport, async (page) => {
    await page.locator("#tsd-search-trigger").click();
    await page.keyboard.type("raft partition");
    await page.waitForSelector('#tsd-search-results[data-query="raft partition"]');
    await Promise.all([page.waitForNavigation(), page.keyboard.press("Enter")]);
    assert.equal(page.url(), new URL("invariants/raft.html#promises", site).href);
  });
}
