import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { crises } from "../../../../spec/crisis.ts";
import { registry } from "../../../catalogue/registry.ts";
import { plainName } from "../../../output/text/words.ts";
import { recorded } from "../../test/fixtures/recorder.ts";

const surroundings = { algorithms: registry, directory: join(import.meta.dirname, "../../test/fixtures") };

describe("the matrix of one protocol", () => {
  test("has a line for each crisis, and commands that show the violations", { tags: ["long", "gate"] }, async () => {
    const { out, err, status } = await recorded(["matrix", "bully", "--notes"], surroundings);
    expect({ err, status }).toEqual({ err: "", status: 0 });
    for (const { name } of crises) expect(out).toMatch(new RegExp(`^${name} +\\(?(one|fenced|two)`, "m"));
    expect(out).toMatch(/^lost message +two +recovers +at most 1$/m);
    const commands = out.split("\n").filter((line) => line.startsWith("npx interregnum check "));
    expect(new Set(commands).size).toBe(3);
    for (const command of commands) {
      const [, , ...args] = command.split(" ");
      const shown = await recorded(args, surroundings);
      expect(shown.status).toBe(1);
      expect(shown.out).toMatch(/✗ (epochs tell leaders apart|eventually one leader stays): +violated/);
    }
  });

  test("accepts a protocol in a file, and shows the results of its own claims", async () => {
    const { out, status } = await recorded(["matrix", "./hasty.ts", "--nodes", "2"], surroundings);
    expect(status).toBe(1);
    expect(out).toContain("2 processes");
    expect(out).toMatch(/^calm +two +stuck +✗ violated/m);
  });

  test("has one next step and few other lines, and its notes stay in the JSON", {
    tags: ["long", "gate"],
  }, async () => {
    const args = ["matrix", "./hasty.ts", "--nodes", "2"];
    const { out } = await recorded(args, surroundings);
    expect(out.match(/^npx .*/gm)).toEqual([
      expect.stringContaining("--crisis calm --nodes 2 --claim at-most-one-leads"),
    ]);
    const implied = /^✗ “(epochs tell leaders apart|eventually one leader stays)”[^.]*\.\n/gm;
    expect(out.match(implied)).toHaveLength(2);
    expect(out.slice(out.indexOf("\n\n")).replaceAll(implied, "").split("\n").length).toBeLessThanOrEqual(20);
    const { notes } = JSON.parse((await recorded([...args, "--json"], surroundings)).out);
    expect(notes).toContainEqual(expect.stringContaining("--breaking-points"));
  });

  test("with --junit fails only the tests of violated claims, in the rows that are named", async () => {
    const folder = mkdtempSync(join(tmpdir(), "interregnum-junit-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const args = "matrix ./lock.ts --nodes 2 --crisis leader-crash --crisis calm --junit".split(" ");
    expect((await recorded([...args, join(folder, "all.xml")], surroundings)).status).toBe(1);
    const xml = readFileSync(join(folder, "all.xml"), "utf8");
    expect(xml).toContain('failures="1"');
    expect(xml).toMatch(/name="calm, .*name="leader crash, “the lock is safe”">\s*<failure/s);
  });

  test("suggests a run within the premises of a claim, although one outside them is shorter", {
    tags: "long",
  }, async () => {
    const { out } = await recorded(["matrix", "./late-promise.ts", "--nodes", "2", "--safe"], surroundings);
    expect(out).toMatch(/^npx interregnum check .* --crisis lost-message .*--claim nothing-is-lost$/m);
  });

  test("of a protocol without leaders shows only the results of its claims, with a command for each violation", {
    tags: "long",
  }, async () => {
    const { out, status } = await recorded(["matrix", "./lock.ts", "--nodes", "2"], surroundings);
    expect(status).toBe(1);
    expect(out).toMatch(/^crisis +its claims +bounds$/m);
    expect(out).toMatch(/^calm +holds$/m);
    expect(out).toMatch(/^leader crash +✗ violated$.*^✗ “the lock is safe” is violated/ms);
    expect(out).not.toContain("nobody");
    const [command = ""] = out.split("\n").filter((line) => line.startsWith("npx interregnum "));
    const shown = await recorded(command.split(" ").slice(2), surroundings);
    expect(shown).toMatchObject({ status: 1, out: expect.stringContaining("violated in 5 steps") as string });
  });

  test("tries relative epochs for recovery, even if safety was refuted without them", { tags: "long" }, async () => {
    const args = ["matrix", "./usurpers.ts", "--nodes", "2", "--crisis", "partition", "--max-states", "3000"];
    expect((await recorded(args, surroundings)).out).toMatch(/^partition +two +recovers/m);
  });

  test("says which declaration is missing if recovery stays undecided without it", { tags: "long" }, async () => {
    const args = ["matrix", "../../../bench/checker/elections/stale-log.ts", "--crisis", "calm"];
    const { out } = await recorded(args, surroundings);
    expect(out).toMatch(/^calm +one ≤ +can recover ≤/m);
    expect(out.replaceAll("\n", " ")).toContain("declare that: add saturation: 2 to epochs.");
  });

  test("does not say that one leads at most if nobody leads within the bounds", { tags: "long" }, async () => {
    const args = ["matrix", "./late-leaders.ts", "--crisis", "leader-crash", "--bound", "term=2", "--safe"];
    expect((await recorded(args, surroundings)).out).toMatch(/^leader crash +undecided$/m);
  });

  test("decides recovery on diagrams where the graph is too large", { tags: "long" }, async () => {
    const args = ["matrix", "bully", "--nodes", "5", "--crisis", "calm"];
    expect((await recorded(args, surroundings)).out).toMatch(/^calm +\S+ +recovers/m);
  });

  test("ends for a protocol with infinitely many states, and says what grows", { tags: "long" }, async () => {
    const args = ["matrix", "./endless.ts", "--nodes", "2", "--max-states", "2000"];
    const { out, status } = await recorded(args, surroundings);
    expect(status).toBe(3);
    expect(out).toContain("The number of states seems to grow without end");
  });

  test("as JSON has the same cells as the whole matrix", { tags: ["long", "gate"] }, async () => {
    const { out } = await recorded(["matrix", "lelann", "--json"], surroundings);
    const { rows } = JSON.parse(out) as { rows: { id: string; cells: { crisis: string; leaders: string }[] }[] };
    expect(rows.map(({ id }) => id)).toEqual(["lelann"]);
    expect(rows[0]!.cells.map(({ crisis }) => plainName(crisis))).toEqual(crises.map(({ name }) => plainName(name)));
    expect(rows[0]!.cells[0]!.leaders).toBe("one");
  });

  test("with --safe, the field that joins both answers cannot say that leaders are fenced", async () => {
    const { out } = await recorded(["matrix", "stoller", "--crisis", "missing-link", "--safe", "--json"], surroundings);
    expect(JSON.parse(out).rows[0].cells).toMatchObject([
      { leaders: "undecided", answers: { safety: { word: "fenced" } } },
    ]);
  });

  test("as JSON has both answers beside the field that joins them", { tags: "long" }, async () => {
    const { out } = await recorded(["matrix", "stoller", "--crisis", "missing-link", "--json"], surroundings);
    expect(JSON.parse(out).rows[0].cells).toMatchObject([
      { leaders: "two", answers: { safety: { word: "fenced" }, recovery: { word: "stuck" } } },
    ]);
  });

  test("shows a successor that a store refuses, and a command for its run", async () => {
    const { out } = await recorded(["matrix", "stoller", "--crisis", "leader-crash"], surroundings);
    expect(out).toMatch(/^leader crash +one +refused/m);
    const shown = await recorded(/^npx interregnum (.*)$/m.exec(out)![1]!.split(" "), surroundings);
    expect(shown).toMatchObject({ status: 1, out: expect.stringMatching(/refused leader: +violated/) });
  });

  test.each([
    [["matrix", "./nowhere.ts"], "file-missing"],
    [["matrix", "nobody"], "algorithm-unknown"],
    [["matrix", "--nodes", "2"], "matrix-protocol"],
    [["matrix", "--nodes", "6"], "matrix-protocol"],
    [["matrix", "--nodes", "4", "--json"], "matrix-protocol"],
    [["matrix", "bully", "--bound", "term=2"], "bound-unknown"],
  ])("is refused for %j", async (args, code) => {
    const { err, status } = await recorded(args, surroundings);
    expect(status).toBe(2);
    expect(err).toContain(`[${code}]`);
  });
});
