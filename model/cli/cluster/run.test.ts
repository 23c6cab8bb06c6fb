/** Real processes: scripts of faults, a soak, and keys. */
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { registry } from "../../catalogue/registry.ts";
import { afterRunKey } from "../commands/run-live.ts";
import { recorded } from "../test/fixtures/recorder.ts";
import type { Member } from "./cluster.ts";
import { until } from "./leader-watch.ts";
import { type Deed, scriptOf } from "./script.ts";
import { percentile, soaked } from "./soak.ts";

const ids = [1, 2, 3, 4, 5];

describe("a script", () => {
  test("has an action on each line, and ignores text after a #", () => {
    const text = "kill leader\n\n# nothing\npause 2  # why\ncut 1 2 / 3 4 5\nheal\nwait 500\nelect 3000\nrestart 1\n";
    expect(scriptOf(text, "s", ids)).toEqual([
      { verb: "kill", who: "leader" },
      { verb: "pause", who: 2 },
      {
        verb: "cut",
        sides: [
          [1, 2],
          [3, 4, 5],
        ],
      },
      { verb: "heal" },
      { verb: "wait", ms: 500 },
      { verb: "elect", ms: 3000 },
      { verb: "restart", who: 1 },
    ] satisfies readonly Deed[]);
  });

  test.each([
    ["kil leader", /line 1: there is no command “kil”.*kill/],
    ["kill", /kill needs one process/],
    ["kill 1 2", /kill needs one process/],
    ["kill 9", /no process “9”: there are 1 to 5/],
    ["wait", /whole number of milliseconds/],
    ["wait -1", /whole number of milliseconds/],
    ["elect soon", /whole number of milliseconds/],
    ["cut 1 2", /at least two groups/],
    ["cut 1 2 /", /at least two groups/],
    ["cut 1 2 / 2 3", /is in two groups/],
    ["heal all", /heal takes no arguments/],
  ])("is refused with the wrong line: %s", (line, message) => {
    expect(() => scriptOf(line, "s", ids)).toThrow(message);
  });
});

describe("a key", () => {
  const members: readonly Member[] = ids.map((id) => ({ id, status: id === 4 ? "paused" : "up" }));
  const after = (key: string, ...chosen: readonly number[]) => afterRunKey(key, { chosen }, { ids, members });

  test.each([
    ["2", [1], { chosen: [1, 2] }],
    ["1", [1, 2], { chosen: [2, 1] }],
    ["9", [1], { chosen: [1] }],
    ["k", [1, 2], { verb: "kill", who: 2 }],
    ["r", [3], { verb: "restart", who: 3 }],
    ["w", [3], { verb: "wipe", who: 3 }],
    ["s", [3], { verb: "resign", who: 3 }],
    ["p", [3], { verb: "pause", who: 3 }],
    ["p", [4], { verb: "resume", who: 4 }],
    [
      "c",
      [1, 2],
      {
        verb: "cut",
        sides: [
          [1, 2],
          [3, 4, 5],
        ],
      },
    ],
    ["h", [1], { verb: "heal" }],
    ["q", [], "quit"],
    ["\u0003", [1], "quit"],
    // Without a selected process, the key does nothing.
    ["k", [], { chosen: [] }],
    ["x", [1], { chosen: [] }],
  ])("%s after %j gives %j", (key, chosen, meaning) => {
    expect(after(key, ...chosen)).toEqual(meaning);
  });
});

describe("interregnum run", () => {
  const run = (...args: readonly string[]) => recorded(["run", ...args], { algorithms: registry });

  test("executes a script on real processes, and ends with 0 if one leads at the end and the logs are valid", {
    tags: "long",
  }, async () => {
    const directory = mkdtempSync(join(tmpdir(), "interregnum-script-"));
    const script = join(directory, "crisis.txt");
    const out = join(directory, "evidence");
    writeFileSync(
      script,
      "elect 20000\nwait 200\nkill leader\nelect 20000\nwait 200\npause leader\nwait 300\ncut 1 2 / 3\nwait 200\n",
    );
    const result = await run("raft", "--nodes", "3", "--tick", "20", "--script", script, "--out", out, "--json");
    expect(result).toMatchObject({ status: 0, err: "" });
    const { leader, shared, elections, validation } = JSON.parse(result.out) as {
      leader: number;
      shared: unknown;
      elections: readonly { ms: number | null }[];
      validation: unknown;
    };
    expect(leader).toBeGreaterThan(0);
    expect(shared).toEqual([]);
    expect(elections.filter(({ ms }) => ms !== null).length).toBeGreaterThan(0);
    expect(validation).toMatchObject({ deviation: null });
    // Check the same results again from the files that were kept.
    expect(readdirSync(join(out, "logs")).length).toBeGreaterThanOrEqual(4);
    expect(JSON.parse(readFileSync(join(out, "elections.json"), "utf8"))).toEqual(elections);
    expect(await recorded(["validate", join(out, "logs"), "--crashed"], { algorithms: registry })).toMatchObject({
      status: 0,
    });
  });

  test("ends with 2 at a pause on Windows, and says why", { tags: ["long", "gate"] }, async () => {
    const directory = mkdtempSync(join(tmpdir(), "interregnum-run-"));
    writeFileSync(join(directory, "faults.txt"), "pause 1");
    const { platform } = process;
    onTestFinished(() => void Object.defineProperty(process, "platform", { value: platform }));
    Object.defineProperty(process, "platform", { value: "win32" });
    const args = ["run", "raft", "--nodes", "2", "--script", "faults.txt"];
    const { status, err } = await recorded(args, { algorithms: registry, directory });
    expect(err).toContain("[pause-unsupported]");
    expect(status).toBe(2);
  });

  test("shows the leader on a terminal, and reacts to keys", async () => {
    const screens: string[] = [];
    const isSeen = (what: RegExp): Promise<boolean> => until(() => what.test(screens.at(-1) ?? ""), 20_000);
    async function* keys(): AsyncIterable<string> {
      expect(await isSeen(/\d {2}leads epoch \d/)).toBe(true);
      const [, leader] = /(\d) {2}leads/.exec(screens.at(-1)!)!;
      yield leader!;
      yield "k";
      expect(await isSeen(new RegExp(`${leader} {2}down[^]*process ${leader} is killed`))).toBe(true);
      expect(await isSeen(/\d {2}leads epoch \d/)).toBe(true);
      yield "q";
    }
    const out = (text: string): void => void screens.push(text);
    const { status, err } = await recorded(["run", "raft", "--nodes", "3", "--tick", "20"], {
      algorithms: registry,
      keys,
      out,
    });
    expect({ status, err }).toEqual({ status: 0, err: "" });
  });

  test("ends with 1 if not all follow one leader after the repair, as in Chang and Roberts' ring after a restart", {
    tags: "long",
  }, async () => {
    const script = join(mkdtempSync(join(tmpdir(), "interregnum-script-")), "crisis.txt");
    writeFileSync(script, "elect 20000\nwait 100\nkill follower\n");
    const { status, out } = await run("chang-roberts", "--nodes", "3", "--tick", "20", "--script", script);
    expect(out).toContain("the processes do not agree on a leader");
    expect(status).toBe(1);
  });

  test.each([
    ["in init", "fail()", 2, /process 1 of faulty cannot start: .*no luck.*\[process-failed\]/s],
    ["in step", "disk ?? 0", 1, /✗ process 1 ended with an error: .*no luck/],
  ])("reports a user's protocol that throws %s", { tags: "long" }, async (_when, init, expected, words) => {
    const directory = mkdtempSync(join(tmpdir(), "interregnum-script-"));
    // After a restart it leads, so that the script ends soon.
    const step =
      '(_, state, event) => state === 0 && event.type === "timeout" ? fail() : [state, { type: "setTimer", timer: "t" }]';
    const rest =
      "durable: () => 1, leadership: (_, state) => ({ leader: state === 0 ? null : 1 }), timers: () => ({ t: 2 })";
    writeFileSync(
      join(directory, "a.mjs"),
      `const fail = () => { throw new Error("no luck"); };\nexport default { name: "faulty", init: (_, disk) => ${init}, step: ${step}, ${rest} };`,
    );
    writeFileSync(join(directory, "script"), "wait 1000");
    const { status, out, err } = await recorded(["run", "./a.mjs", "--nodes", "1", "--script", "script"], {
      directory,
    });
    expect(out + err).toMatch(words);
    expect(status).toBe(expected);
  });

  test.each([
    [["./nothing-here.ts"], "file-missing"],
    [[], "argument-missing"],
    [["raftt"], "algorithm-unknown"],
    [["raft"], "option-missing"],
    [["raft", "--nodes", "0"], "option-number"],
    [["raft", "--nodes", "51"], "option-number"],
    [["raft", "--script", "nothing-here"], "script"],
    [["raft", "--script", "run.test.ts", "--out", "."], "script"],
  ])("refuses %j: %s", async (args, code) => {
    const { status, err } = await recorded(["run", ...args], { algorithms: registry, directory: import.meta.dirname });
    expect(err).toContain(`[${code}]`);
    expect(status).toBe(2);
  });
});

describe("a soak", () => {
  test("of the command line prints the result of its seed", async () => {
    const args = ["soak", "raft", "--nodes", "3", "--crises", "1", "--json"];
    const { status, out } = await recorded(args, { algorithms: registry });
    expect(JSON.parse(out)).toMatchObject([{ algorithm: "raft", nodes: 3, seed: 1, complaints: [] }]);
    expect(status).toBe(0);
  });

  test("has a leader after each random fault, and no violated claim", { tags: "long" }, async () => {
    const { complaints, crises, steps, electionMs } = await soaked({
      algorithm: "raft",
      nodes: 5,
      tickMs: 20,
      crises: 12,
      // The soak ends after its faults. A busy machine takes long to start the processes.
      seconds: 300,
      seed: 7,
    });
    expect(complaints).toEqual([]);
    expect(crises).toBeGreaterThan(2);
    expect(steps).toBeGreaterThan(100);
    expect(electionMs.median).toBeGreaterThan(0);
  });
});

test("a percentile is the value below which this percentage of the values lies", () => {
  expect([50, 99, 100].map((percent) => percentile([5, 1, 4, 2, 3], percent))).toEqual([3, 5, 5]);
  expect(percentile([], 50)).toBeNull();
});
