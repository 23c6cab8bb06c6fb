import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseXml } from "@rgrove/parse-xml";
import MarkdownIt from "markdown-it";
import { afterAll, expect, test } from "vitest";
import { atHome, snippetsOfPage } from "../../../docs/test/snippets.ts";
import { registry } from "../../catalogue/registry.ts";
import { type Recording, recorded } from "../test/fixtures/recorder.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-docs-"));
afterAll(() => rmSync(directory, { recursive: true }));
writeFileSync(join(directory, "package.json"), '{ "type": "module" }');

const run = (...args: readonly string[]): Promise<Recording> => recorded(args, { directory, algorithms: registry });
const read = (file: string): string => readFileSync(join(directory, file), "utf8");
const guide = snippetsOfPage("docs/reference/checker/documenting.md")[0]!.code;

/** Writes a protocol and its page, and returns the page. */
async function document(name: string, code: string, ...options: readonly string[]): Promise<string> {
  writeFileSync(join(directory, `${name}.ts`), atHome(code, directory));
  expect(await run("docs", `./${name}.ts`, ...options)).toMatchObject({ status: 0, err: "" });
  return read(`invariants/${name}.md`);
}

/** The page links to a file for each of these claims, in which the protocol violates that claim. */
async function expectRunsToReplay(page: string, claims: readonly string[]): Promise<void> {
  const links = [...page.matchAll(/^Play \[this run\]\((.*?)\).*\n\n```sh\nnpx interregnum explore (.*)/gm)];
  const replayed = [];
  for (const [, link, path] of links) {
    expect(path).toBe(`invariants/${link}`);
    const { status, out } = await run("replay", path!, "--json");
    replayed.push({ status, claim: JSON.parse(out).claim });
  }
  expect(replayed).toEqual(claims.map((claim) => ({ status: 0, claim })));
}

test("The page of the guide's protocol explains each claim, and its command finds the counterexample", {
  tags: "long",
}, async () => {
  const page = await document("appointment", guide);
  expect(page).toContain("**Why it holds.** There is one judge, and [leaders are chosen](#leaders-are-chosen).");
  expect(page).toContain("**What depends on it.** The reason for [at most one leads](#at-most-one-leads).");
  expect(page).toContain("This code from `appointment.ts`");
  expect(page).toContain("```ts\n({ processes: [judge, ...others] }) =>\n  judge?.state === undefined ||");
  expect(page).toContain("except *amnesia* and *lost write*.");
  expect(page).toContain("| partition | ✓ | ✓ |");
  expect(page.split(/^## /m)[1]).toMatchInlineSnapshot(`
    "Promises

    The model checker found this for a new cluster of 3 processes. More or longer faults can do more harm. A *fencing token* is a number that lets your data refuse an old leader's writes.

    - **Network partition** (1 partition): No run has two leaders at once. Holds: [leaders are chosen](#leaders-are-chosen). After the partition heals, there may never be exactly one leader again.
    - **Lost message** (1 lost message): No run has two leaders at once. Holds: [leaders are chosen](#leaders-are-chosen). Afterwards, there may never be exactly one leader again.
    - **Crash-recovery** (*crash and return*: 1 crash, 1 restart): No run has two leaders at once. Holds: [leaders are chosen](#leaders-are-chosen). Afterwards, there may never be exactly one leader again.
    - **Pause** (*paused process*: 3 missed ticks): No run has two leaders at once. Holds: [leaders are chosen](#leaders-are-chosen). Afterwards, one process leads permanently.
    - **Disk loss** (*amnesia*: 1 crash, 1 restart with an empty disk): There can be two leaders (split brain), and no fencing token protects your data. Violated, and not promised here: [leaders are chosen](#leaders-are-chosen). Afterwards, there may never be exactly one leader again.

    | promise | statement | assumes | evidence |
    | --- | --- | --- | --- |
    | [Leaders are chosen](#leaders-are-chosen) | Only the process that the judge has chosen leads. | No amnesia or lost write. | Checked without bounds in 16 scenarios. |
    | [Mutual exclusion: at most one leads](#at-most-one-leads) | At most one process leads at any time. | No amnesia or lost write. | Checked without bounds in 16 scenarios. |
    | [Recovery (an implied promise)](#recovery-from-faults) | After the last fault, one process leads permanently. | Only one of: calm, duplicated message, reordered messages, slow network, paused process, fast clock, missing link, late messages, four nodes. Then timely messages. | **This promise is broken** under leader crash, crash and return and 3 more. Checked in 9 scenarios. **Stuck** under leader crash, crash and return and 7 more. |

    A *promise* is a property (*claim*) that is guaranteed under its assumptions (*premises*). Where a safety promise only rules out some faults, all others may occur in any number. *Checked* means that the model checker tried every order of events in [18 small scenarios](#results) with 3 or 4 processes. *Within bounds* means that it left out some runs, such as long ones: see [what was explored](#what-was-explored).

    "
  `);
  expect(read("invariants/appointment/roles.svg")).toContain(">judge<");

  expect(read("invariants/appointment/what-rests-on-what.svg")).toMatch(/>leaders are<.*>at most one leads</s);
  expect(page.match(/^(- \*\*Step|In the end).*/gm)).toMatchInlineSnapshot(`
    [
      "- **Step 1.** Process 1 receives \`ask\` from process 2. It sets \`chosen\` to \`2\`, and answers with \`granted\`.",
      "- **Step 2.** Process 1 crashes, and its disk lacks the last write. It would restart with \`null\` instead of \`2\` in \`chosen\`.",
      "- **Step 3.** Process 2 receives \`granted\` from process 1. It becomes \`leader\`, and takes the lead.",
      "In the end, process 2 leads.",
      "- **Step 1.** Process 1 receives \`ask\` from process 2. It sets \`chosen\` to \`2\`, and answers with \`granted\`.",
      "- **Step 2.** Process 1 crashes.",
      "- **Step 3.** Process 1 restarts with an empty disk. It now has \`null\` instead of \`2\` in \`chosen\`.",
      "- **Step 4.** Process 1 receives \`ask\` from process 3. It sets \`chosen\` to \`3\`, and answers with \`granted\`.",
      "- **Step 5.** Process 2 receives \`granted\` from process 1. It becomes \`leader\`, and takes the lead.",
      "- **Step 6.** Process 3 receives \`granted\` from process 1. It becomes \`leader\`, and takes the lead.",
      "In the end, process 2 leads and process 3 leads.",
    ]
  `);
  const line =
    read("appointment.ts")
      .split("\n")
      .findIndex((text) => text.includes("const chosen =")) + 1;
  expect(page).toContain(
    `(../appointment.ts#L${line})</small>\n\n\`\`\`ts\nconst chosen = state.chosen ?? event.from;\n`,
  );
  expect(page).toContain("```ts\ndurable: ({ chosen }) => chosen,\n```");
  await expectRunsToReplay(page, ["leaders are chosen", "at most one leads"]);

  expect(page).toContain("| lost write | (✗) |");
  const [, steps] = /counterexample has (\d+) steps/.exec(page)!;
  const [, command] = /^npx interregnum (.*leaders-are-chosen)$/m.exec(page)!;
  const { verdicts } = JSON.parse((await run(...command!.split(" "), "--json")).out);
  expect(verdicts[0]).toMatchObject({ verdict: "violated", steps: Number(steps) });

  const { rows } = JSON.parse((await run("matrix", "./appointment.ts", "--json")).out);
  for (const { crisis, answers } of rows[0].cells) expect(page).toContain(`| ${crisis} | ${answers.recovery.word} |`);
  expect(page).toContain("| leader crash | stuck |");
  expect(page).toContain("**stuck**: it can reach a state");
  const [, failure] = /^npx interregnum (.*leader-crash.*--recovers)$/m.exec(page)!;
  expect((await run(...failure!.split(" "))).status).toBe(1);

  const roles = read("invariants/appointment/roles.svg");
  expect((await recorded(["docs", "./appointment.ts"], { directory, processors: 2 })).status).toBe(0);
  expect(read("invariants/appointment.md")).toBe(page);
  expect(read("invariants/appointment/roles.svg")).toBe(roles);
});

test("A changed copy of Raft has its own lines below the original's reasons, and both votes in its story", {
  tags: "long",
}, async () => {
  await run("new", "copy.ts", "--from", "raft");
  const forgetful = "durable: ({ term, log }) => ({ term, votedFor: null, log }),";
  const code = read("copy.ts")
    .replace(/durable: \(\{ term, votedFor, log \}\).*/, forgetful)
    .replace(
      "claims: raftClaims,",
      'claims: raftClaims.map((one) => (one.name === "followers agree" ? { ...one, reason: "Mine." } : one)),',
    );
  const few = ["--crisis", "crash-and-return", "--requests", "0", "--max-states", "20000"];
  const page = await document("forgetful", code, ...few);
  const section = page.split(/^## /m).find((part) => part.startsWith("Election Safety"))!;
  const votes = [...section.matchAll(/Process 2 receives `RequestVote .*`votedFor` to `(\d)`/g)].map(
    ([, vote]) => vote,
  );
  expect(votes.toSorted()).toEqual(["1", "3"]);
  expect(section).toContain(forgetful);
  expect(page).toMatch(
    /in the original `raft`\.\*\* `vote` grants.*\n\n.*forgetful\.ts#L\d+.*\n\n```ts\nfunction vote\(/,
  );
  expect(page).toContain("**Why it should hold.** Mine.");
  expect(page).not.toContain("as it was compiled");
  await expectRunsToReplay(page, ["one leader per epoch", "followers agree", "one vote per term", "at most one leads"]);
});

test("A claim that is made and false is bold, and one beyond the limit of states is undecided", {
  tags: "long",
}, async () => {
  const page = await document("bold", guide.replace('everythingBut("amnesia", "lost write")', "everythingBut()"));
  expect(page).toMatch(/\| amnesia \| \*\*✗\*\*/);
  expect(page).toContain("**Why it should hold.**");
  const [, opening] = page.split(/^## /m);
  expect(opening).toContain("| Any faults may occur. | **Violated** under amnesia and lost write. |");
  expect(opening).toMatch(/Disk loss.*\*\*Violated although promised:\*\* \[leaders are chosen\]/);
  expect(page).toContain(", **within its premises**, a shortest counterexample");
  const limited = await document("limited", guide, "--max-states", "2");
  expect(limited).toContain("| leader crash | undecided | undecided |");
  expect(limited).toContain("| partition | undecided | undecided |");
  expect(limited).toMatch(/^\| \[Leaders are chosen\].*Undecided even without a fault/m);
  expect(limited).toMatch(/^- \*\*Network partition.*Undecided: \[leaders are chosen\]/m);
  expect(limited).toContain("| calm | undecided | undecided |");
});

test("The user's text stays text, in the page and in its pictures", { tags: "long" }, async () => {
  const text = "<img src=x> [a](b) *c* `|` {@link d} &lt; $e$ \\";
  const code = guide
    .replaceAll(/"(leaders are chosen|appointment|asking|granted|Only the.*?|□.*?|Design.*?)"/g, (_, old: string) =>
      JSON.stringify(`${old.slice(0, 2)} ${text}\n# f`),
    )
    .replace("There is one judge", "<script>");
  const html = new MarkdownIt({ html: true, linkify: true }).render(await document("odd", code));
  const escaped = new MarkdownIt().utils.escapeHtml(`${text} # f`);
  for (const shown of [`<h1>Invariants of ap ${escaped}</h1>`, `<h2>Le ${escaped}</h2>`, `<code>□ ${escaped}</code>`]) {
    expect(html).toContain(shown);
  }
  expect(html).not.toMatch(/<img src=x|<script|href="b"|<em>c</);
  const pictures = readdirSync(join(directory, "invariants/odd")).filter((file) => file.endsWith(".svg"));
  expect(pictures).toHaveLength(3);
  for (const file of pictures)
    expect(JSON.stringify(parseXml(read(`invariants/odd/${file}`)))).not.toContain('"name":"img"');
});

test("A counterexample of hundreds of steps is named, and not drawn", { tags: "long" }, async () => {
  const code = `import { always, send } from "interregnum";
const step = (_: unknown, count: number) => [Math.min(count + 1, 400), ...(count < 400 ? [send(1, "on")] : [])];
const protocol = { name: "counter", init: () => 0, step, durable: () => null, leadership: () => ({ leader: null }), timers: () => ({}) };
export default { protocol, claims: [always("small", ({ processes }) => processes[0].state !== 400)] };`;
  const page = await document("counter", code, "--nodes", "1", "--max-states", "500");
  expect(page).toContain("399 steps: too many to draw.");
  expect(page).not.toContain("Recovery from faults");
  expect(readdirSync(join(directory, "invariants/counter"))).toEqual(["roles.svg"]);
});

test("It removes its own outdated pictures and runs, and touches nothing else", { tags: "long" }, async () => {
  await document("again", guide);
  writeFileSync(join(directory, "invariants/again/mine.svg"), "mine");
  await run("docs", "./again.ts", "--crisis", "calm");
  expect(readdirSync(join(directory, "invariants/again")).sort()).toEqual([
    "mine.svg",
    "roles.svg",
    "what-rests-on-what.svg",
  ]);

  mkdirSync(join(directory, "notes"));
  writeFileSync(join(directory, "notes/again.md"), "my notes");
  expect(await run("docs", "./again.ts", "--out", "notes")).toMatchObject({
    status: 2,
    err: expect.stringContaining("docs-exists"),
  });
  expect(read("notes/again.md")).toBe("my notes");
});

test("A built-in algorithm has its reasons", { tags: ["long", "gate"] }, async () => {
  expect((await run("docs", "chang-roberts", "--nodes", "2")).status).toBe(0);
  expect(read("invariants/chang-roberts.md")).toContain("every order of events of 2 processes");
  expect(read("invariants/chang-roberts.md")).toContain("**Why it holds.** Only [the highest is elected]");
});

test("A built-in claim has no tick where its condition does not occur", { tags: "long" }, async () => {
  await run("docs", "chang-roberts");
  const page = read("invariants/chang-roberts.md");
  expect(page).toContain("| calm | ✓ | ✓ | ✓ | ✓ |");
  expect(page).toContain("| missing link | not tested | not tested | not tested | not tested |");
});

test("Bad input is explained, and no page is written", { tags: "long" }, async () => {
  writeFileSync(join(directory, "wrong.ts"), atHome(guide.replace('"Design note 7, section 2"', "7"), directory));
  const errors = [
    ["docs"],
    ["docs", "./wrong.ts"],
    ["docs", "bully", "--out", "wrong.ts"],
    ["docs", "bully", "--bound", "x=1"],
  ];
  const found = [];
  for (const args of errors) found.push((await run(...args)).err);
  expect(found.map((err) => /\[([\w-]+)\]/.exec(err)?.[1]).slice(0, 3)).toEqual([
    "docs-protocol",
    "docs-text",
    "docs-unwritten",
  ]);
  expect(found[3]).toContain("interregnum: docs: ");
  expect(["wrong", "bully"].filter((name) => existsSync(join(directory, `invariants/${name}.md`)))).toEqual([]);
});

test("After Ctrl-C, the finished faults get a page of their own, and the whole page stays", {
  tags: "long",
}, async () => {
  writeFileSync(join(directory, "stopped.ts"), atHome(guide, directory));
  let reads = 0;
  const runFor = (mostReads: number): Promise<Recording> => {
    reads = 0;
    const signal = {
      get aborted(): boolean {
        return ++reads > mostReads;
      },
    };
    return recorded(["docs", "./stopped.ts"], { directory, interruptible: (work) => work(signal) });
  };
  await runFor(Number.POSITIVE_INFINITY);
  const whole = read("invariants/stopped.md");
  const all = reads;
  expect((await runFor(all - 1)).status).toBe(3);
  expect(read("invariants/stopped-unfinished.md")).toContain("recovery was interrupted under: four nodes");
  expect(read("invariants/stopped-unfinished.md")).toContain("| four nodes | undecided |");
  expect(await runFor(all / 2)).toMatchObject({ status: 3, out: expect.stringContaining("stopped-unfinished.md") });
  const part = read("invariants/stopped-unfinished.md");
  expect(part).toContain("| calm | ✓ | ✓ |");
  expect(part).toContain("| calm | recovers |");
  expect(part).toMatch(/lacks these faults: .*late messages/);
  expect(part).not.toContain("| late messages |");
  expect(read("invariants/stopped.md")).toBe(whole);
  expect(await runFor(0)).toMatchObject({ status: 3, err: "Interrupted: no page was written." });
});

test("The results say how late the messages are", { tags: ["long", "gate"] }, async () => {
  const page = await document("late", guide, "--crisis", "late-messages", "--nodes", "2");
  expect(page).toContain("| Only late messages. Then timely messages. |");
  expect(page).toMatch(/## Results\n\n.*at most 2 late ticks under \*late messages\*/);
});

test("The opening names the faults that options add to a scenario", { tags: "long" }, async () => {
  const page = await document("twice", guide, "--crisis", "partition", "--crashes", "2", "--nodes", "2");
  expect(page).toContain("- **Network partition** (2 crashes, 1 partition):");
});

test("A bound does not change what the opening calls the terms", { tags: "long" }, async () => {
  const raft = 'export { raftModel as default } from "interregnum/raft/model";';
  const page = await document("bounded", raft, "--crisis", "partition", "--bound", "state.term=2");
  expect(page).toContain("A *term* (epoch) is the number of an election.");
  expect(page).toContain("but in different terms");
});

/** Process 1 leads whenever it runs. */
const fixedLeader = `import { leadsTo, send, setTimer } from "interregnum";
export const protocol = {
  name: "fixed", init: () => "working", durable: () => null, timers: () => ({ beat: 1 }),
  leadership: () => ({ leader: 1 }),
  step: (_, state, { type }) => [type === "request" ? "disabled" : state],
};`;

test("A loop in which a crashed process stays down says so", { tags: ["long", "gate"] }, async () => {
  const page = await document("down", fixedLeader.replace("fixed", "down"), "--crisis", "crash-and-return");
  expect(page).toContain("| crash and return | loops |");
  expect(page).toContain("A crashed process never restarts in the loop under: crash and return.");
  expect(page).not.toContain("also gets stuck");
});

test("A loop says if too little was explored to rule out that it is stuck", { tags: ["long", "gate"] }, async () => {
  const code = `${fixedLeader.replace("fixed", "endless")}
    protocol.leadership = ({ self }) => ({ leader: self });
    protocol.step = ({ self }, state, { type }) =>
      type === "receive" ? [state] : [state, send(3 - self, "beat"), setTimer("beat")];`;
  const page = await document("endless", code, "--crisis", "slow-network", "--nodes", "2", "--max-states", "200");
  expect(page).toContain("whether it also gets stuck is undecided, under: slow network.");
});

test("A role that only a request leads to is drawn", async () => {
  const code = `${fixedLeader} export const requests = () => ["disable"];`;
  await document("fixed", code, "--crisis", "calm", "--nodes", "2");
  expect(read("invariants/fixed/roles.svg")).toContain(">disabled<");
});

test("A leadsTo claim has a tick only if its condition occurs, with or without a request", async () => {
  const code = `${fixedLeader.replace("fixed", "called")}
    export const requests = () => ["disable"];
    export const claims = ["working", "disabled", "gone"].map((role) =>
      leadsTo(role, ({ processes }) => processes[0].state === role, () => true));`;
  expect(await document("called", code, "--crisis", "calm", "--nodes", "2")).toContain("| calm | ✓ | ✓ | not tested |");
});

test("With a store, the page says that recovery assumes a restart", { tags: "long" }, async () => {
  const lease = 'export { leaseModel as default } from "interregnum/lease/model";';
  const page = await document("lease", lease, "--crisis", "crash-and-return", "--bound", "epoch=2");
  expect(page).toContain("Left out: recovery if the crashed process stays down under crash and return.");
});

test("A story has no pause that its run does not need", { tags: "long" }, async () => {
  const ranks = `import { atMostOneLeads, everythingBut, send, setTimer } from "interregnum";
const beat = ({ self, processes }) => [
  { leader: self },
  ...processes.filter((to) => to !== self).map((to) => send(to, "beat")),
  setTimer("beat"),
];
const protocol = {
  name: "ranks",
  durable: () => null,
  init: () => ({ leader: null }),
  leadership: (_, { leader }) => ({ leader }),
  timers: ({ self }) => ({ silence: 1 + 2 * self, beat: 1 }),
  step(cluster, state, event) {
    if (event.type === "start") return [state, setTimer("silence")];
    if (event.type === "receive") return [{ leader: event.from }, setTimer("silence")];
    return (state.leader === cluster.self) === (event.timer === "beat") ? beat(cluster) : [state];
  },
};
export default { protocol, claims: [atMostOneLeads(everythingBut())] };
`;
  const page = await document("ranks", ranks, "--crisis", "paused-process");
  expect([...page.matchAll(/process (\d) misses it/g)].map(([, process]) => process)).toEqual(["1"]);
  await expectRunsToReplay(page, ["at most one leads"]);
});
