import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { entriesOfTheMatrix, sweepOf } from "../commands/matrix/matrix-runs.ts";
import { withoutPasswords } from "../process/passwords.ts";
import { recorded } from "../test/fixtures/one-scenario.ts";
import { packed, unpacked } from "./jobs.ts";
import { addressOf } from "./redis.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-parts-"));
afterAll(() => rmSync(directory, { recursive: true }));

const walks = ["walks", "./hasty.ts", "--seeds", "5", "--walks", "3", "--steps", "20"];

/** Runs the parts of a command, and returns the files with their output. */
async function partsOf(args: readonly string[], of: number, name: string): Promise<readonly string[]> {
  const files: string[] = [];
  for (let shard = 1; shard <= of; shard++) {
    const { status, out, err } = await recorded([...args, "--shard", `${shard}/${of}`]);
    expect({ status, err }).toEqual({ status: 0, err: "" });
    files.push(join(directory, `${name}-${shard}.json`));
    writeFileSync(files.at(-1)!, out);
  }
  return files;
}

describe("The merged parts of a sweep, in any order, give the output and the status of a single machine:", () => {
  test.each([
    ["random walks", walks],
    ["random walks as JSON", [...walks, "--json"]],
    ["more parts than runs", ["walks", "./hasty.ts", "--seeds", "2", "--walks", "1"]],
    ["the matrix of a protocol", ["matrix", "./hasty.ts", "--safe", "--nodes", "2"]],
    ["missing links", ["connectivity", "bully"]],
  ])("%s", async (name, args) => {
    const [first, ...rest] = await partsOf(args, 3, name);
    const single = await recorded(args);
    // A running matrix also tells of its first bug before that row is finished.
    const err = single.err.replace(/^✗ Without faults.*\nnpx [^\n]*$/s, "");
    expect(await recorded(["merge", ...rest, first!])).toEqual({ ...single, err });
  });
});

describe("merge refuses", () => {
  const refused = async (...files: readonly string[]): Promise<string> => {
    const { status, out, err } = await recorded(["merge", ...files]);
    expect({ status, out }).toEqual({ status: 2, out: "" });
    return err;
  };

  test("a part that is missing, occurs twice, or belongs to another sweep", { tags: ["long", "gate"] }, async () => {
    const [one, two] = await partsOf(walks, 2, "first");
    const [other] = await partsOf([...walks, "--seed", "9"], 2, "second");
    expect(await refused(two!)).toContain("1 part of 2 missing: 1/2");
    expect(await refused(one!, two!, one!)).toContain("are the same part, 1/2");
    expect(await refused(two!, other!)).toContain("do not belong together");
  });

  test("a file that is not a part", async () => {
    const file = join(directory, "other.json");
    writeFileSync(file, '{ "command": ["check", "raft"] }');
    expect(await refused(file)).toContain("is not a part");
    expect(await refused(join(directory, "nothing"))).toContain("cannot be read");
  });
});

test.each([true, false])("A result of the whole matrix fits its own run and no other; brief: %s", async (isBrief) => {
  const run = entriesOfTheMatrix.findIndex(({ id }) => id === "stoller, calm");
  const { out } = await recorded(["matrix", "--safe", ...(isBrief ? [] : ["--json"]), "--shard", `${run + 1}/999999`]);
  const [[, answer]] = JSON.parse(out).found;
  const { findMisfit } = sweepOf({ safety: true, recovery: false, isBrief }, () => 0);
  expect(findMisfit([run, answer])).toBeUndefined();
  expect(findMisfit([run + 1, answer])).toContain("is not about");
  expect(findMisfit([0, { ...answer, id: entriesOfTheMatrix[0]!.id }])).toContain("is not about");
});

test.each(["0/3", "4/3", "1", "a/b", "1/0"])("--shard %s is refused", async (shard) => {
  const { status, err } = await recorded([...walks, "--shard", shard]);
  expect(status).toBe(2);
  expect(err).toContain("--shard 2/5 is part 2 of 5");
});

test("The URL of a queue contains the address and the password, and the password is not shown", () => {
  expect(addressOf("redis://somewhere", "worker", undefined)).toEqual({
    shown: "redis://somewhere:6379",
    options: { host: "somewhere", port: 6379, db: 0 },
  });
  const { shown, options } = addressOf("rediss://me:p%40ss@somewhere:7000/2", "worker", "other");
  expect(shown).toBe("rediss://somewhere:7000/2");
  expect(options).toMatchObject({ username: "me", password: "p@ss", db: 2, tls: { servername: "somewhere" } });
  expect(addressOf("redis://[::1]:1", "worker", "of the environment").options).toEqual({
    ...{ host: "::1", port: 1, db: 0 },
    password: "of the environment",
  });
  expect(() => addressOf("http://me:secret@somewhere", "worker")).toThrow(/^(?!.*secret).*begins with http:/);
});

test("A message that contains a URL does not show its password", async () => {
  expect(withoutPasswords("of rediss://me:a@b@host:1/2, twice")).toBe("of rediss://***@host:1/2, twice");
  const { err } = await recorded(["worker", "redis://a", "redis://:secret@b"]);
  expect(err).toContain("“redis://***@b” is one argument too many");
});

test("A result is unchanged after the queue", () => {
  const part = { found: [[0, { text: "□ ∀p" }]] };
  expect(JSON.parse(unpacked(packed(JSON.stringify(part))!).toString())).toEqual(part);
});
