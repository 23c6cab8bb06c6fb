/** A plain `check` tries all that a model promises. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { always } from "../../../spec/claim.ts";
import { registry } from "../../catalogue/registry.ts";
import { patched } from "../../museum/patch.ts";
import type { PromiseDecision } from "../../promises/summary.ts";
import { checkAllStates, checkRuns } from "../../testing/index.ts";
import { copyAlgorithm } from "../copy/copy.ts";
import { writeDetector, writeMajority, writeMonarchy, writeSingleVote } from "./fixtures/elections.ts";
import { type Checked, recorded, recordedAsJson } from "./fixtures/recorder.ts";
import { write } from "./small-models.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-promises-"));
afterAll(() => rmSync(directory, { recursive: true }));
let files = 0;

function save(source: string): string {
  const file = `./model-${files++}.mjs`;
  writeFileSync(join(directory, file), source);
  return file;
}

/** The output is joined into one line. */
async function run(command: string, source: string, ...options: string[]): Promise<{ status: number; text: string }> {
  const { status, out, err } = await recorded([command, save(source), ...options], { directory });
  return { status, text: `${out} ${err}`.replaceAll(/\s+/g, " ") };
}

async function writePage(source: string, crisis: string): Promise<string> {
  const file = save(source);
  await recorded(["docs", file, "--crisis", crisis], { directory });
  return readFileSync(join(directory, "invariants", file.replace(/mjs$/, "md")), "utf8");
}

type Result = Checked & PromiseDecision;

async function decide(source: string, ...options: string[]): Promise<Result> {
  return (await recordedAsJson(["check", save(source), ...options], { directory })) as Result;
}

const ownClaim = `always("fine", () => true)`;
const recovery = "one leads for good";

describe("Every election promises", () => {
  test("no split brain without faults, and the report shows the line that withdraws that", async () => {
    const { status, text } = await run("check", writeSingleVote(1, `${ownClaim}, oneLeadsForGood([])`));
    expect(status).toBe(1);
    expect(text).toContain("is violated without faults: two processes can lead, and no epoch tells them apart");
    expect(text).toContain("add this to its claims: epochsTellLeadersApart([]),");
  });

  test("no deadlock, in check and in matrix", async () => {
    const source = writeSingleVote(2, "atMostOneLeads()");
    const { status, text } = await run("check", source);
    expect(status).toBe(1);
    expect(text).toMatch(/“eventually one leader stays” is violated without faults.*deadlock/);
    expect(text).toContain("add this to its claims: oneLeadsForGood([]),");
    expect((await run("matrix", source, "--crisis", "calm")).status).toBe(1);
  });

  test("a failover, and the line of the report makes the check pass", async () => {
    const { status, text } = await run("check", writeMonarchy(ownClaim));
    expect(status).toBe(1);
    const line = /add this to its claims: (\S+),/.exec(text)![1];
    expect(line).toBe("oneLeadsForGood([calm])");
    const result = await decide(writeMonarchy(`${ownClaim}, ${line}`));
    expect(result).toMatchObject({ status: 0, implied: ["epochs tell leaders apart"] });
    expect(result.promises.filter(({ claim }) => claim === recovery).map(({ crisis }) => crisis)).toEqual(["calm"]);
  });

  test("the same with oneLeadsForGood(), and nothing with no premises", async () => {
    expect((await decide(writeMonarchy("oneLeadsForGood()"))).byClaim[recovery]?.verdict).toBe("violated");
    const result = await decide(writeMonarchy("oneLeadsForGood([])"));
    expect([result.status, result.byClaim[recovery]]).toEqual([0, undefined]);
  });

  test("nothing in a scenario that the user names", async () => {
    for (const options of [
      ["--crisis", "calm"],
      ["--crashes", "1"],
      ["--crisis", "calm", "--strategy", "breadth"],
    ])
      expect((await run("check", writeMonarchy(ownClaim), ...options)).status).toBe(0);
  });
});

describe("An option that applies to one scenario, in a call that names none,", () => {
  test.each([["--recovers"], ["--reduction"], ["--profile"], ["--strategy", "depth", "--smoke"]])(
    "does not turn a failed check into a pass: %s",
    async (option, ...rest) => {
      const { status, text } = await run("check", writeMonarchy(ownClaim), option, ...rest);
      expect(status).toBe(3);
      expect(text).toContain(`No fault was tried, since ${option} applies to a single scenario.`);
      expect(text).toMatch(/Next, try all promised faults: npx interregnum check \S+ $/);
    },
  );

  test("gives no passed test in a JUnit file", async () => {
    await run("check", writeMonarchy(ownClaim), "--reduction", "--junit", "narrowed.xml");
    expect(readFileSync(join(directory, "narrowed.xml"), "utf8")).toContain("undecided: no fault was tried");
  });

  test("still finds a violation without faults", async () => {
    expect((await run("check", writeSingleVote(1, "atMostOneLeads()"), "--profile")).status).toBe(1);
  });
});

test("Implied claims give no pass if no written claim was tested", async () => {
  const source = writeMonarchy("oneLeaderPerEpoch(), oneLeadsForGood([])");
  const { status, text } = await run("check", source);
  expect(status).toBe(3);
  expect(text).toContain("not tested: it needs a leadership with an epoch");
  const inTest = checkAllStates(join(directory, save(source)));
  await expect(inTest).rejects.toMatchObject({ code: "testing-undecided" });
});

test("A report says if only the runs with requests are undecided", { tags: "long" }, async () => {
  const source = write(
    "oneLeadsForGood([calm])",
    `step: (_, state, { type }) => type === "start" ? [state] : [{ ...state, log: [...(state.log ?? []), 0] }, setTimer("beat")],`,
    `requests: () => ["write"],`,
  );
  const { status, text } = await run("check", source, "--max-states", "500");
  expect(status).toBe(3);
  expect(text).toContain("Only the runs with requests are not decided there. To leave them out, add --requests 0.");
  expect((await run("check", source, "--requests", "0")).status).toBe(0);
});

test("A page agrees with the check on an implied promise that is broken", async () => {
  const { status, text } = await run("docs", writeMonarchy(ownClaim), "--crisis", "leader-crash");
  expect(status).toBe(0);
  expect(text).toContain("Violated, although every election promises it: “eventually one leader stays”.");
  const page = readFileSync(join(directory, /Wrote (\S+),/.exec(text)![1]!), "utf8");
  expect(page).toMatch(/Recovery \(an implied promise\).*\*\*This promise is broken\*\* under leader crash\./);
  const withdrawn = await run("docs", writeMonarchy(`${ownClaim}, oneLeadsForGood([])`), "--crisis", "leader-crash");
  expect(withdrawn.text).not.toContain("Violated, although");
});

test("A pass of matrix --safe says that it has left out recovery", async () => {
  const { status, text } = await run("matrix", writeMonarchy(ownClaim), "--crisis", "leader-crash", "--safe");
  expect(status).toBe(0);
  expect(text).toContain("Its promise to recover was left out by --safe.");
});

describe("A claim that only one missing link breaks", () => {
  // Process 2 takes over if it hears no heartbeat of process 1. So only the link between these two matters.
  const source = `import { atMostOneLeads, missingLink, oneLeadsForGood, send, setTimer } from "interregnum";
export const claims = [atMostOneLeads([missingLink]), oneLeadsForGood([])];
export const protocol = {
  name: "standby",
  init: ({ self }) => self === 1,
  durable: () => null,
  leadership: ({ self }, leads) => ({ leader: leads ? self : null }),
  timers: () => ({ beat: 1, patience: 3 }),
  step: ({ self }, leads, { type }) => {
    if (self === 1) return [leads, send(2, "beat"), setTimer("beat")];
    if (self > 2) return [leads];
    return type === "timeout" ? [true] : [leads, setTimer("patience")];
  },
};`;

  test("fails a plain check", async () => {
    const { status, text } = await run("check", source);
    expect(status).toBe(1);
    expect(text).toContain("“at most one leads” is violated under missing link.");
    expect(text).toContain("links 1–3, 2–3 only");
  });

  test("is violated on its page", async () => {
    const page = await writePage(source, "missing-link");
    expect(page).toContain("**Violated** under missing link.");
    expect(page).toContain("It needs --links 1-3,2-3.");
    expect(page).toContain("each link missing in turn");
  });

  test.each(["check", "matrix"])("fails %s under that crisis, which names the links", async (command) => {
    const { status, text } = await run(command, source, "--crisis", "missing-link");
    expect(status).toBe(1);
    expect(text).toContain("--links 1-3,2-3");
  });

  test("fails random walks in `check`", async () => {
    const walking = ["--crisis", "missing-link", "--strategy", "walk", "--walks", "2", "--smoke"];
    const { status, text } = await run("check", source, ...walking, "--claim", "at-most-one-leads");
    expect(status).toBe(1);
    expect(text).toMatch(/3 processes, each link missing in turn.* violated with --links 1-3,2-3/);
  });

  test.each(["check", "matrix"])("passes %s if the user gives other links", async (command) => {
    const options = ["--crisis", "missing-link", "--links", "1-2,1-3", ...(command === "matrix" ? ["--safe"] : [])];
    expect((await run(command, source, ...options)).status).toBe(0);
  });
});

test.each(["check", "matrix"])(
  "%s does not pass a claim that is decided for only some missing links",
  { tags: ["long", "gate"] },
  async (command) => {
    // No search within the limit gets to the takeover, which needs the link between 1 and 2 to be missing.
    const source = `import { atMostOneLeads, missingLink, oneLeadsForGood, send, setTimer } from "interregnum";
export const claims = [atMostOneLeads([missingLink]), oneLeadsForGood([])];
export const protocol = {
  name: "patient",
  init: () => 0,
  durable: () => null,
  leadership: ({ self }, missed) => ({ leader: self === 1 || missed === 50000 ? self : null }),
  timers: () => ({ beat: 1, patience: 3 }),
  step: ({ self }, missed, { type }) => {
    if (self === 1) return [missed, send(2, "beat"), setTimer("beat")];
    return self > 2 ? [missed] : [type === "timeout" ? missed + 1 : 0, setTimer("patience")];
  },
};`;
    const asked = command === "check" ? ["--claim", "at-most-one-leads"] : ["--safe"];
    const options = ["--crisis", "missing-link", "--max-states", "2000", ...asked];
    expect((await run(command, source, ...options, "--links", "1-2,1-3")).status).toBe(0);
    const { status, text } = await run(command, source, ...options);
    expect(status).toBe(3);
    if (command === "check") expect(text).toMatch(/weakest answer .* --links 1-3,2-3\. .* walks .* --links 1-3,2-3/);
  },
);

test.each([
  ["an implied promise", ownClaim],
  ["under each fault", "oneLeadsForGood([calm])"],
  ["checked, not promised", "oneLeadsForGood([])"],
])("The row of a page on recovery says “%s”", async (standing, claim) => {
  expect(await writePage(writeMonarchy(claim), "calm")).toContain(`[Recovery (${standing})]`);
});

describe("A claim outside the list of the model", () => {
  const lost = `always("lost", () => false)`;
  const add = (keys: string): string => writeMonarchy(ownClaim).replace("protocol: {", keys);
  const encoded = "plainState: { encode: (state) => state, decode: (data) => data }";

  test.each([
    ["the protocol's key claims", add(`protocol: { claims: [${lost}],`)],
    ["the protocol's key safety", add(`${encoded}, protocol: { safety: [${lost}],`)],
    ["the model's key liveness", add(`liveness: ${lost}, protocol: {`)],
    ["the export claims", `${writeMonarchy(ownClaim)} export const claims = [${lost}];`],
    ["the export invariants", `${writeMonarchy("")} export const invariants = { first: ${lost} };`],
  ])("is refused in %s", async (place, source) => {
    const { status, text } = await run("check", source);
    expect(status).toBe(2);
    expect(text).toContain(`${place} has the claim "lost", which would not be checked [key-unknown]`);
  });

  test("is refused by the functions for tests", () => {
    const { model } = registry["bully"]!;
    const stray = { ...model, invariants: [always("lost", () => false)] };
    for (const check of [() => checkAllStates(stray), () => checkRuns(stray)])
      expect(check).toThrow(`the model's key invariants has the claim "lost"`);
  });

  test("may belong to another model of the file", async () => {
    const source = `${writeMonarchy(ownClaim)} export const other = { protocol: {}, claims: [${lost}] };`;
    expect((await run("check", source, "--crisis", "calm")).status).toBe(0);
  });

  test("is no slip if the list has it, too, also through the getter of a class", async () => {
    const source = writeMonarchy("").replace("export default", "const { protocol } =");
    const rest = `export const one = ${lost}; export default new (class { protocol = protocol; get claims() { return [one]; } })();`;
    expect((await decide(`${source} ${rest}`)).byClaim["lost"]?.verdict).toBe("violated");
  });
});

test("A model without leaders is an election only if it has no claims of its own", async () => {
  expect((await run("check", writeMonarchy(ownClaim, { hasLeader: false }))).text).toContain(
    "it counts as no election",
  );
  expect(await decide(writeMonarchy(ownClaim, { hasLeader: false }))).toMatchObject({ status: 0, implied: [] });
  expect((await decide(writeMonarchy("atMostOneLeads()", { hasLeader: false }))).status).toBe(1);
  expect((await decide(writeMonarchy("", { hasLeader: false }))).status).toBe(1);
});

test.each([
  ["configurations", "claims:", "configurations: (n) => (n === 3 ? [{ processes: [1, 2, 3] }] : []), claims:"],
  [
    "step",
    "step: () => [null]",
    `step: ({ self }, _, { type }) => (type === "start" ? [null, send([2, 3, 1][self - 1], 0)] : [null])`,
  ],
])("A pass does not name the numbers of processes that the model's %s cannot serve", async (_, old, changed) => {
  const source = writeMonarchy(`${ownClaim}, oneLeadsForGood([calm])`).replace(old, changed);
  const { status, text } = await run("check", source);
  expect(status).toBe(0);
  expect(text).toContain("at once and 3 processes found no violation");
  expect(text).toContain("The model gives an error with 4 or 5 processes. To see it, add --nodes 4.");
  expect((await run("check", source, "--nodes", "4")).status).toBe(2);
});

test("A built-in algorithm has only its own promises, although it has no failover", { tags: "long" }, async () => {
  const result = await recordedAsJson(["check", "chang-roberts"], { algorithms: registry });
  expect(result).toMatchObject({ status: 0, implied: [] });
});

test("A `sometimes` is asked under the fault that it needs, and too wide a premise is refused", async () => {
  const write = (about: string): string =>
    writeMonarchy(`oneLeadsForGood([]), sometimes("a crash", ({ faults }) => faults.crashes > 0, ${about})`);
  expect((await run("check", write("{ under: [leaderCrash] }"))).status).toBe(0);
  const advice = expect.stringContaining("{ under: [leaderCrash] }");
  expect(await run("check", write("{}"))).toEqual({ status: 1, text: advice });
  expect(await run("check", write("{ under: everythingBut() }"), "--smoke")).toEqual({ status: 2, text: advice });
});

test("A `sometimes` may need a pause that outlasts several timers", async () => {
  const source = writeDetector(`sometimes("suspected", isSuspected, { under: [pausedProcess] })`);
  expect((await run("check", source)).status).toBe(0);
  expect((await run("check", source, "--crisis", "paused-process", "--missed-ticks", "3")).status).toBe(1);
});

test("A witness that a slow network shows must still be seen under its own premise", async () => {
  const write = (premise: string): string =>
    writeDetector(`always("fine", () => true, {
      under: [calm, slowNetwork, lostMessage, leaderCrash],
      witness: sometimes("suspected", isSuspected, { under: [${premise}] }),
    })`);
  expect((await run("check", write("leaderCrash"), "--nodes", "3")).status).toBe(0);
  const { status, text } = await run("check", write("lostMessage"), "--nodes", "3");
  expect(status).toBe(1);
  expect(text).toContain("“suspected” never happens with 3 processes under lost message");
});

test("A pass speaks of several faults at once only if one premise has them", async () => {
  const source = writeDetector(`always("fine", () => true, { under: [lostMessage, leaderCrash] })`);
  expect((await run("check", source)).text).toContain("Random runs with 3, 4 or 5 processes found no violation");
});

test("A `sometimes` beyond a bound stays open, and the report names the bound as a cause", async () => {
  const claim = `sometimes("suspected", isSuspected, { under: [leaderCrash] })`;
  const { status, text } = await run("check", writeDetector(claim), "--bound", "silences=2");
  expect(status).toBe(3);
  expect(text).toContain("No run was found in which it happens. It may need a higher --bound");
});

test("A copy of Raft fails if it compares only the lengths of logs", { tags: "long" }, async () => {
  const edit = [
    "log.term === other.term ? log.index >= other.index : log.term > other.term",
    "log.index >= other.index",
  ] as const;
  writeFileSync(join(directory, "lengths.ts"), patched(copyAlgorithm("raft", "mine"), [edit], "lengths.ts"));
  const { status, out } = await recorded(["check", "./lengths.ts"], { directory });
  expect(status).toBe(1);
  expect(out.replaceAll(/\s+/g, " ")).toContain(
    "“leaders are up to date” is violated without faults. The run has an election among processes with different logs.",
  );
});

test("A lease fails if it keeps its promise for only one tick after a restart", { tags: "long" }, async () => {
  const source = patched(
    readFileSync(join(import.meta.dirname, "../../bench/checker/forgotten-promise.ts"), "utf8"),
    [
      ['"../../../spec/index.ts"', '"interregnum"'],
      ['createLease("a restart forgets the promise");', "createLease();"],
      [
        "[state, wait, promise] : [state, wait]",
        '[{ ...state, isFresh: true }, wait, setTimer("heartbeat")] : [state, wait]',
      ],
      [
        'if (state.role !== "leader") return [state];',
        'if (state.role !== "leader") return [state.isFresh ? { ...state, hasPromised: false, isFresh: false } : state];',
      ],
    ],
    "grace.ts",
  );
  writeFileSync(join(directory, "grace.ts"), source);
  const result = await recordedAsJson(["check", "./grace.ts"], { directory });
  expect(result).toMatchObject({ status: 1, scenario: { restarts: 1 } });
});

test.for([
  ["short timers", ""],
  ["long timers", "protocol: { ...lease.protocol, timers: () => ({ patience: [8, 12], heartbeat: 2, promise: 6 }) }"],
  [
    "no partitions",
    `claims: [atMostOneLeads(everythingBut("slow network", "partition", "paused process", "fast clock", "amnesia", "lost write"))]`,
  ],
])("A lease whose restart forgets its promise fails with %s", { tags: "long" }, async ([, change]) => {
  const source = `import { atMostOneLeads, everythingBut } from "interregnum";
import lease from ${JSON.stringify(join(import.meta.dirname, "../../bench/checker/forgotten-promise.ts"))};
export default { ...lease, ${change} };`;
  const { status, scenario, byClaim } = await decide(source);
  expect([status, scenario.restarts, byClaim["at most one leads"]?.verdict]).toEqual([1, 1, "violated"]);
});

test("A named claim gets the requests that the user asks for, although it is made without", {
  tags: "long",
}, async () => {
  const options = ["--claim", "at-most-one-leads", "--requests", "1", "--bound", "term=2"];
  const { status, scenario } = await recordedAsJson(["check", "raft", ...options], { algorithms: registry });
  expect([status, scenario.requests]).toEqual([1, 1]);
  const promised = await recordedAsJson(["check", "raft", ...options, "--claimed"], { algorithms: registry });
  expect(promised.byClaim["at most one leads"]).toMatchObject({
    verdict: "holds within bounds",
    withoutRequests: true,
  });
});

test("Ctrl-C gives no pass", async () => {
  const interruptible = <T>(work: (signal: { aborted: boolean }) => Promise<T>): Promise<T> => work({ aborted: true });
  const source = writeMonarchy(`${ownClaim}, oneLeadsForGood([calm])`);
  for (const options of [[], ["--smoke"]])
    expect((await recorded(["check", save(source), ...options], { directory, interruptible })).status).not.toBe(0);
});

describe("An election by majority", { tags: ["long", "gate"] }, () => {
  test("passes under each promised fault", async () => {
    const { status, promises } = await decide(writeMajority());
    expect(status).toBe(0);
    expect(promises.filter(({ verdict }) => verdict !== "holds")).toEqual([]);
    expect(promises.filter(({ claim }) => claim === recovery)).toHaveLength(8);
    // No fault, and twelve kinds of fault. Each of three links can be the missing one.
    expect(promises.filter(({ claim, isForAll }) => claim === "one leader per epoch" && isForAll)).toHaveLength(15);
  });

  const forgetful = writeMajority({ durable: "{ term: state.term }" });

  test("fails if it forgets its vote, and the trace of that run can be replayed", async () => {
    const file = save(forgetful);
    const trace = join(directory, "forgetful.json");
    const { status, out } = await recorded(["check", file, "--trace", "json", "--trace-out", trace], { directory });
    expect(status).toBe(1);
    expect(out.replaceAll(/\s+/g, " ")).toContain("“one leader per epoch” is violated under crash and return.");
    expect(await recorded(["replay", trace, "--model", file], { directory })).toMatchObject({ status: 0, err: "" });
  });

  test("does not fail for that, if it is not promised to survive a restart", async () => {
    const claims = `oneLeaderPerEpoch(everythingBut("crash-and-return", "amnesia", "lost-write")), oneLeadsForGood([calm])`;
    const { status } = await decide(writeMajority({ durable: "{ term: state.term }", claims }), "--smoke");
    expect(status).toBe(0);
  });

  test("fails if two votes are enough, unless it is only for three processes", async () => {
    const source = writeMajority({ isEnough: "votes.length >= 2", claims: "oneLeaderPerEpoch(), oneLeadsForGood([])" });
    const { status, text } = await run("check", source);
    expect(status).toBe(1);
    expect(text).toMatch(/with [45] processes\. If the protocol is only meant for 3 processes, add --nodes 3\./);
    expect((await run("check", source, "--nodes", "3")).status).toBe(0);
  });

  test("fails if a duplicated vote counts twice, which three processes cannot show", async () => {
    const source = writeMajority({
      votes: "[...now.votes, from].sort()",
      claims: "oneLeaderPerEpoch(), oneLeadsForGood([])",
    });
    const { status, scenario } = await decide(source);
    expect(status).toBe(1);
    expect(scenario.nodes).toBeGreaterThan(3);
  });

  test("fails if four processes never have a leader", async () => {
    const source = writeMajority({ isEnough: "votes.length === (processes.length + 1) / 2" }).replace(
      "[3, 4]",
      "[3, 5]",
    );
    const { status, text } = await run("check", source);
    expect(status).toBe(1);
    expect(text).toMatch(/with 4 processes.* add --nodes 3\..* --crisis calm --nodes 4 --profile/);
  });

  test("is advised to leave out a bound that keeps its recovery open", async () => {
    const source = writeMajority({ claims: "oneLeadsForGood([calm])" });
    const { status, text } = await run("check", source, "--bound", "state.term=3", "--max-states", "2000");
    expect(status).toBe(3);
    expect(text).toMatch(/without your bounds: npx interregnum check \S+ --max-states 2000 $/);
  });

  test("gets no check mark within a bound that has no room for a failover", async () => {
    const source = writeMajority({ claims: "oneLeaderPerEpoch(), oneLeadsForGood([])" }).replace(
      "claims:",
      "bounds: { term: ({ term }) => term }, claims:",
    );
    const { status, text } = await run(
      "check",
      source,
      "--bound",
      "term=1",
      "--claim",
      "one-leader-per-epoch",
      "--smoke",
    );
    expect(status).toBe(3);
    expect(text).not.toMatch(/✓[^✓]*: undecided/);
    expect(text).toMatch(/without your bounds: npx interregnum check \S+ --claim one-leader-per-epoch $/);
  });

  test("fails if nobody stands after all have restarted", async () => {
    const { status, byClaim } = await decide(writeMajority({ start: "state.term === 0 ? [wait] : []" }));
    expect([status, byClaim[recovery]?.verdict]).toEqual([1, "violated"]);
  });

  test("stays open with a growing log, and --smoke accepts that", async () => {
    const source = writeMajority({ beat: "{ ...state, log: [...(state.log ?? []), 0] }" });
    const { status, text } = await run("check", source, "--max-states", "2000");
    expect(status).toBe(3);
    expect(text).toMatch(/“eventually one leader stays”[^.]* not decided\..* To accept that in CI, add --smoke\./);
    expect((await run("check", source, "--max-states", "2000", "--smoke")).status).toBe(0);
  });
});
