// @module-tag long
// @module-tag gate

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { recorded } from "../../test/fixtures/one-scenario.ts";
import { untracked, write } from "../../test/small-models.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-result-"));
afterAll(() => rmSync(directory, { recursive: true }));

let files = 0;

/** The paragraphs of the report, each on one line. The result must name the real exit status. */
async function report(source: string, options: string): Promise<readonly string[]> {
  const file = `./protocol-${files++}.mts`;
  writeFileSync(join(directory, file), source);
  const { out, status } = await recorded(["matrix", file, ...options.split(" ")], { directory });
  const paragraphs = out.split("\n\n").map((text) => text.replaceAll(/\s+/g, " "));
  expect(paragraphs.at(-2)).toContain(`(exit status ${status}):`);
  return paragraphs;
}

const alone = "atMostOneLeads(everythingBut())";
/** Each event sends a message to every process, so that no search ends. */
const echoes = `step: ({ processes }, state) => [state, ...processes.map((to) => send(to, "echo"))],`;
const noFailover = "oneLeadsForGood([])";
const twoRows = "--crisis calm --crisis leader-crash";

test.each([
  [
    /^Passed .*: it can get stuck under leader crash\. No promise is broken\. That covers .* Only promises count .* --expect/,
    write(`${alone}, ${noFailover}`),
    twoRows,
  ],
  [/^Failed .* 1 promise is broken under leader crash; it can get stuck/, write(alone), twoRows],
  [
    /^Passed \(exit status 0\): no promise is broken\. That covers 3 processes under the faults of these 2 rows\. Its promise to recover was left out by --safe\.$/,
    write(alone),
    `${twoRows} --safe`,
  ],
  [
    /^Failed .* 2 promises are broken; two leaders .* in every row\./,
    write("atMostOneLeads()", "init: () => ({ leads: true, term: 0 }),"),
    `${twoRows} --crisis partition --safe`,
  ],
  [/^Undecided .* No claim is both promised and tested/, write("atMostOneLeads([])"), `${twoRows} --safe`],
  [
    /^Undecided .* unfinished\. To search one row much further, run check .* Not decided: a promise and the number of leaders under partition\.$/,
    write(alone) + untracked,
    "--crisis calm --crisis partition --safe --max-states 2",
  ],
  [
    /^Failed .* 2 promises are broken; two leaders .* under four nodes\./,
    write(alone, "init: ({ self }) => ({ leads: self % 3 === 1, term: 0 }),"),
    "--crisis calm --crisis four-nodes --safe",
  ],
  [
    /^Failed .* 1 promise is broken under partition; .* The run needs no fault\.$/,
    write(alone, "init: () => ({ leads: true, term: 0 }),"),
    "--crisis partition --safe",
  ],
  [
    /^Error \(exit status 2\): the protocol throws, .* under four nodes\. .* add --nodes 3\./,
    write(alone, 'step({ self }, state) { if (self > 3) throw new Error("only three"); return [state]; },'),
    "--crisis calm --crisis four-nodes --safe",
  ],
])("the result is %s", async (expected, source, options) => {
  expect((await report(source, options)).at(-2)).toMatch(expected);
});

test("the names of violated claims stand below the table, and the result counts the promises among them", async () => {
  const claims = Object.entries({ a: "everythingBut()", b: "everythingBut()", c: "[]" }).map(
    ([name, under]) => `always("claim ${name}", ({ faults }) => faults.crashes === 0, { under: ${under} })`,
  );
  const [table, names, , result] = await report(write(claims.join()), `${twoRows} --safe`);
  expect(table).toMatch(/leader crash \S+ ✗ violated$/);
  expect(names).toBe(
    "✗ “claim a” is violated under leader crash. ✗ “claim b” is violated under leader crash. (✗) Violated where not promised: “claim c”.",
  );
  expect(result).toBe("Failed (exit status 1): 2 promises are broken.");
});

test.each([
  ['never("bad", () => true)', "✗ “never: bad” is violated under calm."],
  ['sometimes("good", () => false)', "✗ “good” never happens under calm."],
])("%s is named with its kind", async (claim, expected) => {
  const source = `import { never } from "interregnum";${write(claim)}`;
  expect((await report(source, "--crisis calm --safe"))[1]).toBe(expected);
});

test.each([
  [write(alone) + untracked, "--crisis partition --safe --max-states 2", /more effort: .* --safe --max-states 100000$/],
  [
    write(alone, echoes),
    "--crisis calm --safe",
    /search further .* check \S+ --crisis calm --claim at-most-one-leads$/,
  ],
  [write(alone), "--crisis calm", /record this table .* --update$/],
  [write('sometimes("good", () => false)'), "--crisis calm", /never come .* --profile$/],
])("the next step fits the result (%#)", async (source, options, expected) => {
  expect((await report(source, options)).at(-1)).toMatch(expected);
});

/** Process 1 hands the lead to process 2. If that message is lost, nobody leads any more. */
const handover = `step: ({ self }, state, { type }) =>
  type === "receive" ? [{ ...state, leads: true }] : self === 1 ? [{ ...state, leads: false }, send(2, "lead")] : [state],`;

test("a deadlock outside the premises is the first sentence, and the next step leads to its mildest fault", async () => {
  const rows = "--crisis calm --crisis partition --crisis lost-message";
  const paragraphs = await report(write(`atMostOneLeads(), ${noFailover}`, handover), rows);
  expect(paragraphs.at(-2)).toMatch(/^Passed \(exit status 0\): it can get stuck under [^.]*lost message/);
  expect(paragraphs.at(-1)).toMatch(/^Next, see the run behind “stuck” under lost message/);
});

test("without named rows, the next step is not --update while a row is stuck", async () => {
  const paragraphs = await report(
    write(`atMostOneLeads(), ${noFailover}`, handover),
    "--nodes 2 --crashes 0 --max-states 2000",
  );
  expect(paragraphs.at(-1)).toMatch(/^Next, see the run behind “stuck” under lost message/);
});

test("an interrupted table keeps the violation that was announced, and counts the missing rows", async () => {
  writeFileSync(
    join(directory, "cut.mts"),
    write('always("whole", (world) => !world.partitioned, { under: everythingBut() })'),
  );
  const printed: string[] = [];
  const signal = { aborted: false };
  const out = (text: string): void => {
    printed.push(text);
    signal.aborted = true;
  };
  const { status } = await recorded(["matrix", "./cut.mts"], { directory, out, interruptible: (work) => work(signal) });
  expect(printed.at(-1)!.replaceAll("\n", " ")).toMatch(
    /Failed \(exit status 1\): a promise is broken under partition\. .* lacks 18 of 18 rows.* --claim whole$/,
  );
  expect(status).toBe(1);
});

test.each(["check --recovers", "matrix --trace"])("%s says why a deaf leader is no recovery", async (command) => {
  writeFileSync(join(directory, "deaf.mts"), write(alone));
  const { out } = await recorded([...command.split(" "), "./deaf.mts", "--crisis", "failing-link"], { directory });
  expect(out).toContain("Process 1 believes that it leads, but cannot exchange messages");
});

test("a table that is as expected says how many failures it accepts", async () => {
  writeFileSync(join(directory, "kept.mts"), write(alone));
  const args = `matrix ./kept.mts ${twoRows} --expect kept.json`.split(" ");
  await recorded([...args, "--update"], { directory });
  expect((await recorded(args, { directory })).out).toBe(
    "Passed (exit status 0): as expected in 6 cells of kept.json. It accepts 1\nfailure.",
  );
});

test("the column of leaders begins with the first row in which somebody leads", async () => {
  const leadsAfterRestart = "init: (_, disk) => ({ leads: disk === 1, term: 0 }), durable: () => 1,";
  const source = write('always("true", () => true, { under: everythingBut() })', leadsAfterRestart);
  const [first, second] = await report(source, "--crisis calm --crisis crash-and-return --safe");
  expect(first).toMatch(/crisis its claims bounds calm holds$/);
  expect(second).toMatch(/crisis leaders its claims bounds crash and return one holds$/);
});

test("the report leaves out no missing link, and does not lead to the crash of the store first", async () => {
  const lease = `import { leaseModel } from "interregnum/lease/model";
export default leaseModel;`;
  const paragraphs = await report(lease, "--crisis store-crash --crisis missing-link --crisis lost-write --requests 0");
  expect(paragraphs.join(" ")).toMatch(/Left out: (?![^.]*missing links)/);
  expect(paragraphs.at(-2)).toMatch(/get stuck under [^.]*store crash/);
  expect(paragraphs.at(-1)).not.toContain("store");
});

test("the report says that nobody was elected, and claims no room for a failover", async () => {
  const endless = `import { oneLeaderPerEpoch, setTimer } from "interregnum";
const protocol = {
  name: "endless",
  init: () => ({ term: 0 }),
  durable: (state) => state,
  leadership: ({ self }, { term, leads }) => ({ leader: leads ? self : null, epoch: term }),
  timers: () => ({ election: 1, victory: 3 }),
  // Each election restarts the timer of the victory, which therefore runs out only on a slow network.
  step: (_, { term }, { timer }) =>
    timer === "victory" ? [{ term, leads: true }] : [{ term: term + 1 }, setTimer("election"), setTimer("victory")],
};
export default { protocol, claims: [oneLeaderPerEpoch()] };`;
  const text = (await report(endless + untracked, "--crisis calm --notes --max-states 2000")).join(" ");
  expect(text).toContain("No process was seen to lead without faults");
  expect(text).not.toContain("a leader can be replaced");
});
