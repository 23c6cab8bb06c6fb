import { join } from "node:path";
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { rows } from "../../../catalogue/index.ts";
import { registry } from "../../../catalogue/registry.ts";
import { listRuns, readPoints } from "../../../matrix/breaking/recorded.ts";
import { plainName } from "../../../output/text/words.ts";
import type { Terminal } from "../../process/terminal.ts";
import { writeCommand } from "../../report/breaking-points.ts";
import { recorded } from "../../test/fixtures/one-scenario.ts";

const surroundings = { algorithms: registry, directory: join(import.meta.dirname, "../../test/fixtures") };

function search(args: string, terminal: Partial<Terminal> = {}): ReturnType<typeof recorded> {
  return recorded(["matrix", ...args.split(" "), "--breaking-points"], { ...surroundings, ...terminal });
}

/** Runs a command, and expects a counterexample to the claim that it names. */
async function expectViolation(command: string): Promise<void> {
  const args = command.split(" ").map((word) => word.replace(/^'(.*)'$/, "$1"));
  const { out, err, status } = await recorded([...args.slice(2), "--json"], surroundings);
  // A command without bounds may say that terms grow before it gets to the violation.
  const hint = /^$|^The number of states seems to grow without end/;
  expect({ err, status }, command).toEqual({ err: expect.stringMatching(hint), status: 1 });
  const { verdicts } = JSON.parse(out) as { verdicts: { claim: string; verdict: string; trace?: unknown }[] };
  const named = verdicts.find(({ claim }) => plainName(claim) === args.at(-1));
  expect(named, command).toMatchObject({ verdict: "violated", trace: expect.anything() });
}

describe("matrix --breaking-points", () => {
  test("shows single faults, pairs and one more process, each with a command", { tags: "long" }, async () => {
    const lines: (string | null)[] = [];
    const { out, status } = await search("dolev-klawe-rodeh", { progress: (line) => void lines.push(line) });
    expect(status).toBe(0);
    expect(out).toMatch(/^lost message +one up to 4 lost messages$/m);
    expect(out).toMatch(/^amnesia +two from 1 wiped disk \[2\]$/m);
    expect(out).toMatch(/^missing link +not tested$/m);
    expect(out).toMatch(/^duplicated message \+ reordered messages +two \[3\]$/m);
    expect(out).toMatch(/4 processes\nreordered messages +two \[4\]$/m);
    expect(lines[0]).toMatch(/^leader crash \d: \d+ states/);
    const commands = out.match(/npx interregnum .*/g)!;
    expect(commands).toHaveLength(4);
    for (const command of commands) await expectViolation(command);
  });

  test("of a protocol without leaders are those of its own claims", { tags: ["long", "gate"] }, async () => {
    const { out } = await search("./lock.ts --nodes 2 --json");
    const { tables } = JSON.parse(out) as {
      tables: { claim: string; faults: { fault: string; text: string; commands: string[] }[] }[];
    };
    expect(tables.map(({ claim }) => claim)).toEqual(["the lock is safe"]);
    const { faults } = tables[0]!;
    expect(faults.find(({ fault }) => fault === "lost message")?.text).toBe("holds up to 4 lost messages");
    expect(faults[0]!.text).toBe("violated from 1 crash");
    await expectViolation(faults[0]!.commands[0]!);
  });

  test.each(["--max-states 40", "--bound count=1"])(
    "never says that a claim holds if %s leaves states out",
    { tags: "long" },
    async (flag) => {
      const { out, status } = await search(`./endless.ts --nodes 1 ${flag}`);
      expect(status).toBe(0);
      expect(out).toMatch(/^lost message +undecided up to 4 lost messages$/m);
      expect(out).not.toContain("holds");
    },
  );

  test("shows the finished searches after an interruption", async () => {
    const signal = { aborted: false };
    let reads = 0;
    Object.defineProperty(signal, "aborted", { get: () => ++reads > 1_500 });
    const { out, status } = await search("lelann", { interruptible: (work) => work(signal) });
    expect(status).toBe(3);
    expect(out).toMatch(/^leader crash +one up to 3 crashes$/m);
    expect(out).not.toMatch(/late messages|undecided|pair/i);
    expect(out).toContain("Interrupted");
  });

  test("is named below the matrix of one protocol", { tags: "long" }, async () => {
    const { out } = await recorded(["matrix", "lelann", "--nodes", "2", "--notes"], surroundings);
    expect(out).toContain("--breaking-points");
  });

  test.each([
    ["--json", "matrix-protocol"],
    ["bully --safe", "option-conflict"],
    ["bully --shard 1/2", "option-conflict"],
    ["bully --bound term=2", "bound-unknown"],
  ])("is refused with %s", async (args, code) => {
    expect(await search(args)).toMatchObject({ status: 2, err: expect.stringContaining(`[${code}]`) });
  });
});

/** `runs.test.ts` replays every recorded counterexample. Their commands search for them again, which takes longer. */
test.each(rows)("a recorded command of $id shows its violation", { tags: "long" }, async (row) => {
  const quick = listRuns(readPoints()[row.id]!).filter(({ states }) => states < 100_000);
  for (const run of quick.length === 0 ? [] : fc.sample(fc.constantFrom(...quick), 1)) {
    await expectViolation(writeCommand(row, run));
  }
});

test.each([
  "record-lease --late-ticks 11 --max-states 1000 --claim at-most-one-leads",
  "omni-paxos --late-ticks 5 --losses 1 --max-states 1000 --claim at-most-one-leads",
])("check %s counts a known run that its search does not reach", { tags: ["long", "gate"] }, (args) =>
  expectViolation(`npx interregnum check ${args}`),
);
