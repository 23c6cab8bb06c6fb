/** What only requests or a longer pause reach counts in every verdict. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { registry } from "../../catalogue/registry.ts";
import { recorded, recordedAsJson } from "./fixtures/one-scenario.ts";
import { untracked, write } from "./small-models.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-left-out-"));
afterAll(() => rmSync(directory, { recursive: true }));

/** Writes a model to a file, and returns its path. */
function save(name: string, source: string): string {
  writeFileSync(join(directory, `${name}.mjs`), source);
  return `./${name}.mjs`;
}

const check = (line: string) => recordedAsJson(`check ${line}`.split(" "), { directory });
const run = (line: string) => recorded(line.split(" "), { directory, width: 400 });
const requests = `requests: () => ["go"],`;
const alone = "atMostOneLeads(everythingBut())";

test("a witness that a request reaches is seen, although its claim stays undecided", {
  tags: ["long", "gate"],
}, async () => {
  const protocol = `init: () => ({ leads: false, term: 0 }),
    step: (_, state, { type }) => type === "start" ? [state] : [{ leads: true, term: state.term + 1 }, setTimer("beat")],`;
  const { status, byClaim } = await check(
    `${save("witness", write(alone, protocol, requests) + untracked)} --nodes 1 --max-states 100`,
  );
  expect([status, byClaim["somebody leads"]!.verdict, byClaim["at most one leads"]!.verdict]).toEqual([
    3,
    "holds",
    "undecided",
  ]);
});

/** Process 2 takes over for good after `limit` ticks without a heartbeat. If it is not armed, a request arms it. */
function writeBackup(limit: number, isArmed = true): string {
  return `init: ({ self }) => ({ leads: self === 1, term: 0, missed: 0, isArmed: ${isArmed} }),
    step({ self }, state, { type }) {
      if (self === 1) return type === "request" ? [state] : [state, send(2, "beat"), setTimer("beat")];
      if (state.leads) return [state];
      if (type === "request") return [{ ...state, isArmed: true }];
      if (type === "receive") return [{ ...state, missed: 0 }];
      return [{ ...state, leads: state.missed >= ${limit}, missed: state.missed + Number(state.isArmed) }, setTimer("beat")];
    },`;
}

const paused = "--nodes 2 --crisis paused-process";

test("requests are also made in a long pause", { tags: "long" }, async () => {
  const { status, out } = await run(
    `matrix ${save("armed", write(alone, writeBackup(7, false), requests))} ${paused} --safe --notes`,
  );
  expect(out).toMatch(/paused process +two/);
  expect(status).toBe(1);
});

test("recovery fails if a request makes a leader whose epoch is then forgotten", {
  tags: ["long", "gate"],
}, async () => {
  const protocol = `leadership: ({ self }, { leads, isForced, term }) => ({ leader: leads || isForced ? self : null, epoch: isForced ? term + 1 : term }),
    step: (_, { isForced, ...state }, { type }) => type === "request" ? [{ ...state, isForced: true }, setTimer("beat")] : [state],`;
  const epochs = "epochs: { state: later, message: later, saturation: 2 },";
  const file = save("forced", write("", protocol, requests + epochs));
  const { status } = await check(`${file} --nodes 2 --recovers --relative-epochs --saturation 2`);
  expect(status).toBe(1);
});

test("a cell says that a bound has cut off runs with requests", { tags: ["long", "gate"] }, async () => {
  const protocol = `step: ({ self }, state, { type }) => self === 1 || type === "start" ? [state] : [{ ...state, term: state.term + 1 }, setTimer("beat")],`;
  const file = save("deep", write(alone, protocol, `${requests} bounds: { term: ({ term }) => term },`) + untracked);
  const options = `${file} --nodes 2 --crisis calm --bound term=5 --max-states 500`;
  await run(`docs ${options} --out deep`);
  expect(readFileSync(join(directory, "deep/deep.md"), "utf8")).toMatch(/term ≤ 5(?! \(never reached)/);
  expect((await run(`matrix ${options} --safe --notes`)).out).toMatch(/calm +one ≤/);
});

test("the pause grows if it replaces no leader, and the report says if that was not enough", {
  tags: ["long", "gate"],
}, async () => {
  const ask = async (limit: number): Promise<string> =>
    (await run(`matrix ${save(`counted-${limit}`, write(alone, writeBackup(limit)))} ${paused} --safe --notes`)).out;
  const near = await ask(30);
  expect(near).toMatch(/paused process +two/);
  expect(near).not.toContain("No leader was seen");
  expect(await ask(500)).toContain("No leader was seen to be replaced in a pause of up to 75 ticks.");
});

test("the pause in which two lead also counts for claims about infinite runs", { tags: ["long", "gate"] }, async () => {
  const options = `${save("missed", write("oneLeadsForGood(everythingBut())", writeBackup(7)))} ${paused}`;
  expect((await run(`docs ${options}`)).out).toContain("Violated");
  expect((await run(`matrix ${options} --safe --notes`)).status).toBe(1);
});

test("a claim that needs luck after a request holds only with probability 1", { tags: ["long", "gate"] }, async () => {
  const race = `init: ({ self }) => self === 1 ? "leads" : "follows",
    timers: () => ({ beat: [1, 2] }),
    leadership: ({ self }, role) => ({ leader: role === "leads" ? self : null }),
    step({ self }, role, { type, message }) {
      if (type === "request" && role === "leads") return ["waits", send(3 - self, "go"), setTimer("beat")];
      if (type === "timeout" && role === "waits") return ["asks", send(3 - self, "ask")];
      if (message === "go" || (message === "ask" && role === "asks")) return ["waits", setTimer("beat")];
      if (message === "ask") return ["follows", send(3 - self, "yes")];
      return [message === "yes" ? "leads" : role];
    },`;
  const { verdicts } = await check(`${save("luck", write("oneLeadsForGood()", race, requests))} --nodes 2`);
  expect(verdicts[0]).toMatchObject({ verdict: "holds", liveness: { almostSurely: true, vacuous: null } });
});

test("a claim that needs epochs is tested if they appear after a request", async () => {
  const protocol = `init: () => false,
    leadership: ({ self }, leads) => leads ? { leader: self, epoch: self } : { leader: null },
    step: (_, leads, { type }) => [leads || type === "request"],`;
  const { verdicts } = await check(save("campaign", write("oneLeaderPerEpoch()", protocol, requests)));
  expect([verdicts[0]!.verdict, verdicts[0]!.notTested]).toEqual(["holds", undefined]);
});

test("a voluntary handover does not keep the pause short", { tags: ["long", "gate"] }, async () => {
  const protocol = `init: ({ self }) => ({ leads: self === 1, term: 0, missed: 0 }),
    step({ self }, state, { type }) {
      if (type === "start") return [state, setTimer("beat")];
      if (type === "receive") return [{ ...state, leads: self === 2, missed: 0 }];
      if (state.leads) return [{ ...state, leads: self === 2 }, send(3 - self, "beat"), setTimer("beat")];
      return state.missed >= 30 && self === 1 ? [{ ...state, leads: true }] : [{ ...state, missed: self === 1 ? state.missed + 1 : 0 }, setTimer("beat")];
    },`;
  const { out } = await run(`matrix ${save("handover", write(alone, protocol))} ${paused} --safe --notes`);
  expect(out).toMatch(/paused process +two/);
  expect(out).toContain("the most ticks that processes miss: 30");
});

test.each([6, 30])(
  "a failover that begins after %i missed beats counts for recovery",
  { tags: "long" },
  async (limit) => {
    // The standby asks the leader to yield, but a late heartbeat cancels its takeover.
    const protocol = `init: ({ self }) => self === 1 ? "leads" : 0,
    leadership: ({ self }, state) => ({ leader: state === "leads" ? self : null }),
    step({ self }, state, { type, message }) {
      if (state === "idle") return [state];
      if (message === "yield") return ["idle", send(2, "yours")];
      if (message === "yours") return [state === "asks" ? "leads" : state];
      if (message === "beat") return [0];
      if (state === "leads") return [state, send(3 - self, "beat"), setTimer("beat")];
      return state === ${limit} ? ["asks", send(1, "yield")] : [state + 1, setTimer("beat")];
    },`;
    const file = save(`yields-${limit}`, write("oneLeadsForGood(everythingBut())", protocol));
    const { status, out } = await run(`matrix ${file} ${paused} --notes`);
    expect(out).toMatch(/paused process +one +stuck/);
    expect(out).toContain("up to 75 ticks for recovery");
    expect(status).toBe(1);
  },
);

test("matrix says if only one link was missing", { tags: ["long", "gate"] }, async () => {
  const file = save("link", write(alone, writeBackup(1)));
  const note = "A yes covers only the missing link between processes 2 and 3.";
  const command = `matrix ${file} --crisis missing-link --safe --notes`;
  expect((await run(`${command} --links 1-2,1-3`)).out).toContain(note);
  expect((await run(command)).out).not.toContain(note);
});

test("matrix says that its status leaves out an undecided recovery", { tags: ["long", "gate"] }, async () => {
  const { out } = await recorded("matrix raft --crisis lost-message --requests 0 --max-states 3 --notes".split(" "), {
    algorithms: registry,
    width: 400,
  });
  expect(out).toContain("Recovery changes the exit status only where it is promised, or with --expect.");
});
