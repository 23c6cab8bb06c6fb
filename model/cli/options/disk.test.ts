import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import raftElection from "../../catalogue/known/raft-election.ts";
import { calmScenario, explore, type Scenario } from "../../checker/index.ts";
import { plainly, type Terminal } from "../process/terminal.ts";
import { recorded } from "../test/fixtures/one-scenario.ts";
import { diskFrom, type OpenDisk } from "./disk.ts";

const scenario: Scenario = { ...calmScenario, network: "set", timing: "asynchronous", bounds: { term: 1 } };

let directory = "";
let told: string[] = [];
let lent: OpenDisk | undefined;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "disk-"));
  told = [];
  lent = undefined;
});
afterEach(() => {
  lent?.close();
  rmSync(directory, { recursive: true, force: true });
});

/** A disk for a process that may use this many bytes. With one byte, all states that can be moved go to the disk. */
function borrowed(most: number): Required<OpenDisk> {
  const terminal: Terminal = {
    out: () => {},
    err: (text) => void told.push(text),
    isTerminal: false,
    width: 80,
    paint: plainly,
    paintError: plainly,
    processors: 1,
    directory,
    interruptible: (work) => work({ aborted: false }),
  };
  const { disk, close } = diskFrom({ disk: "." }, terminal, most);
  return { disk: disk!, close };
}

test("an exploration with states in a file has the same result as one in memory, and the file is removed", () => {
  lent = borrowed(1);
  expect(lent.disk!.room).toBe(0);
  const options = { toTheEnd: true };
  expect(explore(raftElection, scenario, { ...options, disk: lent.disk! })).toEqual(
    explore(raftElection, scenario, options),
  );
  lent.close();
  lent = undefined;
  expect(readdirSync(directory)).toEqual([]);
});

test("a killed program leaves no file name behind, because the file has none", () => {
  lent = borrowed(1);
  expect(lent.disk!.write(0, new Uint8Array(8))).toBe(true);
  expect(readdirSync(directory)).toEqual(process.platform === "win32" ? [`interregnum-${process.pid}.states`] : []);
});

test("states go to the disk only after half of the free memory is used", () => {
  const { rss } = process.memoryUsage();
  lent = borrowed(10 * rss);
  expect(lent.disk!.room).toBeGreaterThan(3.5 * rss);
  expect(lent.disk!.room).toBeLessThan(4.5 * rss);
});

test("if the disk cannot be written to, one message is printed, and memory is used for everything", () => {
  const { disk, close } = borrowed(1);
  // A closed file can neither be written to nor read from.
  close();
  expect(explore(raftElection, scenario, { disk })).toEqual(explore(raftElection, scenario));
  expect(told).toHaveLength(1);
  expect(told[0]).toContain("cannot write more states to --disk .:");
  expect(() => disk.read(0, new Uint8Array(8))).toThrow("cannot read the states on --disk");
});

test("a file that has become shorter is an error", () => {
  lent = borrowed(1);
  lent.disk!.write(0, Uint8Array.of(1, 2, 3));
  const back = new Uint8Array(3);
  lent.disk!.read(0, back);
  expect([...back]).toEqual([1, 2, 3]);
  expect(() => lent!.disk!.read(1, back)).toThrow("the file has become shorter");
});

describe("check --disk", () => {
  const endless = ["check", "./endless.ts", "--timing", "asynchronous", "--bound", "count=9", "--json"];

  test("has the same result, and leaves no file behind", { tags: ["long", "gate"] }, async () => {
    const [on, off] = [await recorded([...endless, "--disk", directory]), await recorded(endless)];
    const without = ({ out, ...rest }: typeof on): unknown => ({ ...rest, out: { ...JSON.parse(out), seconds: 0 } });
    expect(without(on)).toEqual(without(off));
    expect(readdirSync(directory)).toEqual([]);
  });

  test.each<[string, string, readonly string[], string]>([
    ["missing", "missing", [], "there is no such file or directory"],
    ["a file", "letters", [], "it is not a directory"],
    ["of another strategy", "", ["--strategy", "walk"], "[disk-strategy]"],
    ["taken", "", [], "is left over from another run"],
  ])("is bad input if it is %s", async (what, place, more, why) => {
    writeFileSync(join(directory, "letters"), "letters");
    if (what === "taken") writeFileSync(join(directory, `interregnum-${process.pid}.states`), "states");
    const before = readdirSync(directory);
    const { status, out, err } = await recorded([...endless, "--disk", join(directory, place), ...more]);
    expect({ status, out }).toEqual({ status: 2, out: "" });
    expect(err).toContain(why);
    expect(readdirSync(directory)).toEqual(before);
  });
});
