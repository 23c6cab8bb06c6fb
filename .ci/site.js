// Looks at the built documentation in a real Chromium: no page and no code is wider than a phone, the search finds what
// people type, and both can be used with keys alone. The pages of reducers say what a host has to know.
// `tsx .ci/site.js docs/site`; INTERREGNUM_CHROMIUM names another browser.
import { readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { chromium as driver } from "playwright-core";
import { chromium, chromiumOptions } from "../impl/hosts/test/runtimes/runtimes.ts";
import { registry } from "../model/catalogue/registry.ts";

const phone = { width: 360, height: 740 };

/** The first questions of a new reader, and the place that must be the first answer. */
const firstQuestions = {
  "raft partition": "invariants/raft.html#promises",
  "raft disk loss": "invariants/raft.html#promises",
  "paxos lost message": "invariants/paxos.html#promises",
  "what happens to bully in a partition": "invariants/bully.html#promises",
  "raft-production pause": "invariants/raft-production.html#promises",
  "lost message": "concepts/matrix.html#faults",
  "Election Safety": "invariants/raft.html#election-safety-one-leader-per-term",
  "log matching": "invariants/raft-log.html#log-matching-logs-match",
  "raft invariants": "invariants/raft.html",
  "raft liveness": "invariants/raft.html#liveness-recovery",
  "raft.step": "modules/interregnum_raft.html#raft.step",
  "bully.init": "modules/interregnum_bully.html#bully.init",
  raft: "algorithms/raft.html",
  "how does raft work": "algorithms/raft.html#how-it-works",
  "what is a fencing token?": "concepts/glossary.html#fencing-token",
  "which algorithm": "concepts/which-algorithm.html",
  redis: "reference/stores/redis.html",
  postgres: "reference/stores/postgres.html",
  "cron job": "guides/cron-job.html",
  tutorial: "guides/learn-leader-election.html",
  "getting started": "guides/keep-a-leader.html",
  visualize: "concepts/exploring.html",
  "why odd number of nodes": "concepts/glossary.html#quorum",
  "what happens when the leader crashes": "concepts/glossary.html#failover",
  "what is a term": "concepts/glossary.html#epoch-term-ballot-view",
  "check my protocol": "guides/check-a-protocol.html",
};

/** What people type, and the places that answer it: one of them is the first answer. */
const questions = {
  "split vote": /glossary.html#split-vote/,
  "fencing token": /glossary.html#fencing-token/,
  "two leaders": /glossary.html#split-brain/,
  "split brain": /glossary.html#split-brain/,
  heartbeat: /glossary.html#heartbeat/,
  quorum: /glossary.html#quorum/,
  lease: /glossary.html#lease|\/lease.html$/,
  "kubernetes lease": /stores\/kubernetes.html/,
  "leader completeness": /invariants\/raft/,
  "clock skew": /guarantees.html#what-you-can-rely-on/,
  failover: /glossary.html#failover|stores\/index.html#failover/,
  // A plural, a slip of the finger, a name in the code, an option.
  heartbeats: /glossary.html#heartbeat/,
  hartbeat: /glossary.html#heartbeat/,
  RequestVote: /#requestvote$/,
  createStoreElector: /\.createStoreElector\.html$/,
  "--shard": /commands\/\w+.html#--shard/,
};

/** The field's words for a task or a problem, and the section that must be among the first three answers. */
const topics = {
  "health check": "production/before-production.html#health-checks",
  "graceful shutdown": "production/before-production.html#graceful-shutdown",
  alerts: "production/before-production.html#monitoring-and-alerts",
  monitoring: "production/before-production.html#monitoring-and-alerts",
  retries: "hosts/jobs.html#retry-with-backoff",
  retry: "hosts/jobs.html#retry-with-backoff",
  backoff: "hosts/jobs.html#retry-with-backoff",
  "daylight saving time": "hosts/jobs.html#daylight-saving-time-and-clock-skew",
  "clock skew": "hosts/jobs.html#daylight-saving-time-and-clock-skew",
  deadlock: "checker/index.html#deadlocks-and-livelocks",
  livelock: "checker/index.html#deadlocks-and-livelocks",
  "state explosion": "checker/unfinished.html#state-explosion",
  BDD: "checker/unfinished.html#decision-diagrams",
  "object storage": "stores/index.html#object-storage",
  "compare-and-swap": "glossary.html#compare-and-swap",
  Byzantine: "glossary.html#byzantine",
  CheckQuorum: "algorithms/raft-production.html",
  "scale down": "production/membership.html#scale-up-or-down-in-two-steps",
  "lease TTL": "production/before-production.html#choose-the-lease",
  RBAC: "stores/kubernetes.html",
  "quorum size": "glossary.html#quorum",
  "even number of nodes": "glossary.html#quorum",
  "randomized election timeout": "algorithms/raft.html",
  "zero downtime deployment": "production/before-production.html#rolling-upgrade",
  "singleton worker": "guides/keep-a-leader.html",
  "zombie leader": "production/guarantees.html#a-paused-leader-acts-late",
  "failure detector": "glossary.html#failure-detector",
  "consistent hashing": "hosts/spread.html#when-keys-move",
  TLS: "hosts/processes.html#between-machines-tls",
  "mutual TLS": "hosts/processes.html#between-machines-tls",
  mTLS: "hosts/processes.html#between-machines-tls",
  "add a node": "production/membership.html#change-the-processes",
  "state space explosion": "checker/unfinished.html#state-explosion",
  "disaster recovery": "stores/index.html#a-record-that-is-lost",
  "election safety": "invariants/raft",
  "election timeout": "hosts/processes.html#failover-time",
  "disk loss": "#a-lost-file",
  "ghost variable": "glossary.html#history-variable",
  jepsen: "guides/test-your-lock.html",
};

const site = resolve(process.argv[2] ?? "docs/site");
const addressOf = (file) => pathToFileURL(join(site, file)).href;
const problems = [];
const browser = await driver.launch({ executablePath: chromium, args: [...chromiumOptions] });

/**
 * Measures all pages in a window. Loading each would take a minute: all have the same styles, so that what
 * they show is put into one window, one after the other.
 */
async function measurePages({ width, height }) {
  const page = await browser.newPage({ viewport: { width, height } });
  await page.goto(addressOf("index.html"));
  const files = readdirSync(site, { recursive: true }).map(String);
  // The explorer has tests of its own.
  const pages = files.filter((file) => file.endsWith(".html") && !file.startsWith("explore"));
  const measured = [];
  for (let i = 0; i < pages.length; i += 20) {
    const some = pages.slice(i, i + 20).map((file) => {
      const html = readFileSync(join(site, file), "utf8").replaceAll(/<svg[^>]*><use[^>]*><\/use><\/svg>/g, "");
      const shown = html.slice(html.indexOf('<div class="container container-main">'), html.indexOf("<footer>"));
      return { file, address: addressOf(file), shown };
    });
    measured.push(...(await page.evaluate(widths, some)));
  }
  await page.close();
  return { count: pages.length, measured };
}

/** Runs in the browser. */
async function widths(pages) {
  const { document } = globalThis;
  const base = document.head.appendChild(document.createElement("base"));
  const found = [];
  for (const { file, address, shown } of pages) {
    base.href = address;
    document.body.innerHTML = shown;
    await Promise.all([...document.images].map((image) => image.decode().catch(() => {})));
    for (const fold of document.querySelectorAll("main details")) fold.open = true;
    // Wrapping would destroy the columns of plain text.
    const blocks = [...document.querySelectorAll("pre:not(:has(> code.text))")];
    const scrolled = blocks.filter((block) => block.scrollWidth > block.clientWidth).length;
    found.push({ file, width: document.documentElement.scrollWidth, scrolled });
  }
  base.remove();
  return found;
}

/** The addresses of the answers to a question, as they appear while somebody types. */
async function answersTo(page, question) {
  await page.fill("#tsd-search-input", question);
  await page.waitForFunction(
    (text) => globalThis.document.getElementById("tsd-search-results").dataset.query === text,
    question,
  );
  return page.$$eval("#tsd-search-results a", (links) => links.map(({ href }) => href));
}

for (const { exported } of Object.values(registry)) {
  const file = `modules/${exported.from.replaceAll("/", "_")}.html`;
  const html = readFileSync(join(site, file), "utf8");
  const missing = ["methods", "states", "messages", "claims"].filter(
    (part) => !html.includes(`<div class="tsd-tag-${part}">`),
  );
  if (missing.length > 0) problems.push(`${file} says nothing about ${missing.join(" and ")}`);
}

/** What the pages of the API must say. TypeDoc alone gets these wrong, or leaves them out. */
const apiTexts = {
  "types/interregnum.Step": ['readonly [V["State"], ...Effect<V>[]]'],
  "interfaces/interregnum.Protocol": ["Returns Step<V>", "Check a protocol"],
  "interfaces/interregnum.ProtocolWithDefaults": ["timers(cluster: PartialCluster<V>)"],
  "types/interregnum_proof.Fact": ["...(number | Span)[]]"],
  "functions/interregnum_proof.implies": ["[Formula, Formula, ...Formula[]]"],
  "functions/interregnum_model.scheduleOf": ["scheduleOf(trace: Trace)"],
  "classes/interregnum_hosts_store.HostError": ["Also exported by hosts/browser"],
  "modules/interregnum_hosts_runner": ["...Command<V, Id>[]]", "interface Runner<", "An error or a warning of a host."],
  "modules/interregnum_raft": ['import { raft } from "interregnum/raft"', "Invariants of Raft", "It is promised"],
  "modules/interregnum_raft-production": [
    "raftProduction.step(cluster, state, event): [ProductionState, ...effects]",
    "(thesis, section 9.6). Default: true.",
    "Default: true. The model has false",
  ],
  "modules/interregnum_raft_model": ["Invariants of Raft"],
};

const api = await browser.newPage();
for (const [name, texts] of Object.entries(apiTexts)) {
  await api.goto(addressOf(`${name}.html`));
  const shown = (await api.locator("main").textContent()).replaceAll(/\s+/g, " ");
  for (const text of texts) if (!shown.includes(text)) problems.push(`${name}.html lacks “${text}”`);
}
await api.goto(addressOf("modules/interregnum_hosts_runner.html"));
const firstInterface = await api
  .locator(".tsd-signature", { hasText: /^interface/ })
  .first()
  .textContent();
if (!/^interface RunnerOptions\b/.test(firstInterface)) problems.push("the page of the runner hides its options");
await api.close();

const { count, measured } = await measurePages(phone);
for (const { file, width, scrolled } of measured) {
  if (width > phone.width) problems.push(`${file} is ${width} pixels wide, a phone ${phone.width}`);
  if (scrolled > 0) problems.push(`${file} has ${scrolled} blocks of code that must be scrolled on a phone`);
}

const page = await browser.newPage({ viewport: phone });
page.on("pageerror", ({ message }) => problems.push(message));
page.setDefaultTimeout(15_000);
await page.goto(addressOf("algorithms/raft.html"));
await page.keyboard.press("/");
for (const [topic, section] of Object.entries(topics)) {
  const best = (await answersTo(page, topic)).slice(0, 3);
  if (!best.some((url) => url.includes(section)))
    problems.push(`“${topic}” finds ${best.join(", ")}, and not ${section}`);
}
for (const [question, place] of Object.entries(firstQuestions)) {
  const [first = "nothing"] = await answersTo(page, question);
  if (!first.endsWith(`/${place}`)) problems.push(`“${question}” finds ${first} first, and not ${place}`);
}
for (const [question, place] of Object.entries(questions)) {
  const [first = "nothing"] = await answersTo(page, question);
  if (!place.test(first)) problems.push(`“${question}” finds ${first} first, and not ${place.source}`);
}
await page.keyboard.press("ArrowDown");
await page.keyboard.press("Enter");
await page.waitForURL(/#--shard$/).catch(() => problems.push("Enter does not open the answer that the keys chose"));

/** Runs a check in a window of its own. With reduced motion, scrolling takes no time. */
async function inNewWindow(what, viewport, check) {
  const page = await browser.newPage({ viewport, reducedMotion: "reduce" });
  await check(page).catch(({ message }) => problems.push(`${what}: ${message}`));
  await page.close();
}

// Enter opens the first answer, also before it is shown. If that is on the same page, the dialog gives way to it.
await inNewWindow("Enter in the search", phone, async (page) => {
  await page.goto(addressOf("concepts/glossary.html"));
  await page.locator("#tsd-search-trigger").click();
  await page.keyboard.type("split vote");
  await page.keyboard.press("Enter");
  await page.waitForURL(/#split-vote$/);
  await page.locator("#tsd-search").waitFor({ state: "hidden" });
  await page.locator("#tsd-overlay").waitFor({ state: "detached" });
  const { y } = await page.locator("#split-vote").boundingBox();
  if (y < 0 || y > phone.height / 2) throw new Error("the answer is not in view");
});

await inNewWindow("the search after a failed load", phone, async (page) => {
  await page.goto(addressOf("concepts/glossary.html"));
  // With this base, the address of the index leads nowhere.
  const base = await page.evaluateHandle(() => {
    const { document } = globalThis;
    return document.head.appendChild(Object.assign(document.createElement("base"), { href: "no/such/folder/" }));
  });
  await page.locator("#tsd-search-trigger").click();
  await page.getByText("The search index cannot be loaded.").waitFor();
  await base.evaluate((element) => element.remove());
  if ((await answersTo(page, "quorum")).length === 0) throw new Error("it finds nothing");
});

// Back from the explorer, the link to the run is where it was, in its open fold.
for (const place of ["", "#promises"]) {
  await inNewWindow("Back from a run", phone, async (page) => {
    await page.goto(addressOf("invariants/raft.html") + place);
    const fold = page.locator('main details:has(a[href*="explore/index.html#"])').last();
    await fold.locator("summary").click();
    const link = fold.locator('a[href*="explore/index.html#"]');
    await link.scrollIntoViewIfNeeded();
    const before = await link.boundingBox();
    await link.click();
    await page.waitForURL(/explore/);
    await page.goBack();
    await page.locator("#tsd-nav-container a").first().waitFor({ state: "attached" });
    const after = await link.boundingBox();
    if (!(Math.abs(after?.y - before.y) < 2)) throw new Error(`the link was at ${before.y}, and is at ${after?.y}`);
  });
}

// The names of the faults can be read above the last row of the matrix.
for (const viewport of [phone, { width: 800, height: 600 }, { width: 1280, height: 720 }]) {
  await inNewWindow(`the matrix at ${viewport.width} pixels`, viewport, async (page) => {
    await page.goto(addressOf("concepts/matrix.html"));
    const table = page.locator("table.verdicts", { hasText: "ZooKeeper" }).first();
    await table.and(page.locator(".fits, .overflows")).waitFor();
    const cell = table.locator("tbody tr:last-child td").first();
    await cell.evaluate((last) => last.scrollIntoView({ block: "end" }));
    const isSeen = await table.locator("th", { hasText: "calm" }).evaluate((head) => {
      const { x, y, width, height } = head.getBoundingClientRect();
      return globalThis.document.elementFromPoint(x + width / 2, y + height / 2) === head;
    });
    if (!isSeen) throw new Error("its head is hidden");
  });
}

// The place of a quoted line leads to that line. The button “Copy” takes the `innerText`, which wrapping must not change.
async function followQuote() {
  await page.goto(addressOf("invariants/raft.html"));
  const quoted = await page.locator("p:has(> small > a) + pre .line").first().textContent();
  await page.locator("p > small > a").first().click();
  await page.waitForURL(/#.*-L\d+$/);
  await page.locator(".line:target").waitFor();
  const line = await page.locator(".line:target").textContent();
  if (line.trim() !== quoted.trim()) throw new Error(`its link leads to “${line}”`);
  const copied = await page.locator("code:has(.line:target)").innerText();
  const source = readFileSync(new URL("../impl/algorithms/raft/raft.ts", import.meta.url), "utf8");
  if (copied.trim() !== source.trim()) throw new Error("the copied code differs from its file");
}
await followQuote().catch(({ message }) => problems.push(`a quoted line: ${message}`));

// The first screen of the front page has a program, and an election that runs. With reduced motion it waits.
async function lookAtFront(reducedMotion) {
  const front = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion });
  await front.goto(addressOf("index.html"));
  const { y, height } = await front.locator(".hero pre").boundingBox();
  if (y + height > 720) throw new Error("the program is not on the first screen");
  if ((await front.locator("main").textContent()).includes("npm run docs")) throw new Error("it says how to build it");
  const election = front.frameLocator(".hero iframe");
  if (reducedMotion === "reduce") await election.getByRole("button", { name: "Let it run" }).waitFor();
  else await election.getByRole("heading", { name: /^Process \d leads/ }).waitFor();
  await front.close();
}
for (const motion of ["no-preference", "reduce"]) {
  await lookAtFront(motion).catch(({ message }) => problems.push(`the front page: ${message}`));
}

// A phone shows every column of the grid, and a cell opens its run.
async function lookAtGrid() {
  const front = await browser.newPage({ viewport: phone });
  await front.goto(addressOf("index.html"));
  const { x, width } = await front.locator(".grid tr:last-child td:last-child").boundingBox();
  if (x + width > phone.width) throw new Error("its last column is cut off");
  await front.locator(".grid tr", { hasText: "partition" }).getByRole("link").first().click();
  await front.getByText("Bully: partition").first().waitFor({ state: "attached" });
  await front.close();
}
await lookAtGrid().catch(({ message }) => problems.push(`the grid of the front page: ${message}`));

// The course has three clusters, and does not ask the reader to start the explorer.
async function lookAtCourse() {
  const course = await browser.newPage({ viewport: phone });
  await course.goto(addressOf("guides/learn-leader-election.html"));
  if ((await course.locator("main").textContent()).includes("interregnum explore"))
    throw new Error("it says how to start it");
  const frames = await course.locator(".election iframe").all();
  if (frames.length !== 3) throw new Error(`it has ${frames.length} clusters`);
  for (const frame of frames) {
    await frame.scrollIntoViewIfNeeded();
    await frame.contentFrame().getByRole("button", { name: "Let it run" }).click();
    await frame.contentFrame().getByRole("button", { name: "Stop the leader" }).click();
    await frame.contentFrame().getByRole("heading", { name: "Nobody leads." }).waitFor();
  }
  await course.close();
}
await lookAtCourse().catch(({ message }) => problems.push(`the explorer in the course: ${message}`));

// With keys alone, the menu of a narrow window opens, a group in it, and a page in the group.
async function openWithKeys(group) {
  await page.goto(addressOf("algorithms/raft.html"));
  await page.locator("#tsd-toolbar-menu-trigger").press("Enter");
  await page.locator("summary", { hasText: group }).press("Enter");
  const link = page.locator("li", { has: page.locator("summary", { hasText: group }) }).getByRole("link");
  const address = await link.first().evaluate(({ href }) => href);
  await link.first().press("Enter");
  await page.waitForURL(address);
}
await openWithKeys("Guides").catch(({ message }) =>
  problems.push(`the navigation cannot be used with keys: ${message}`),
);
await browser.close();

for (const problem of problems.slice(0, 30)) console.log(problem);
console.log(
  `${count} pages, ${Object.keys({ ...firstQuestions, ...questions, ...topics }).length} questions, ${problems.length} problems`,
);
process.exitCode = count > 0 && problems.length === 0 ? 0 : 1;
