/** Every printed name is accepted as input, and output for programs has the official name. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { everythingBut } from "../../../spec/crisis.ts";
import { namedCrises } from "../../catalogue/crises.ts";
import { registry } from "../../catalogue/registry.ts";
import { algorithmAliases, crisisAliases, shortenTitle } from "../../output/text/aliases.ts";
import { plainName } from "../../output/text/words.ts";
import { withOfficialNames } from "../options/official-names.ts";
import { commands } from "../run.ts";
import { recorded } from "./fixtures/one-scenario.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-aliases-"));
afterAll(() => rmSync(directory, { recursive: true }));

const run = (...args: readonly string[]) => recorded(args, { algorithms: registry, directory });

async function read(command: string, ...args: readonly string[]): Promise<readonly string[]> {
  return withOfficialNames(await commands[command]!(), args, registry);
}

describe("an algorithm", () => {
  test("is found by its name in any case, by its title and by each alias", async () => {
    for (const [name, { title }] of Object.entries(registry)) {
      const spelt = name.toUpperCase().replaceAll("-", " ");
      for (const typed of [name, spelt, title, shortenTitle(title), ...(algorithmAliases[name] ?? [])])
        expect(await read("check", typed), typed).toEqual([name]);
    }
    expect(Object.keys(registry)).toEqual(expect.arrayContaining(Object.keys(algorithmAliases)));
  });

  test("needs no quotation marks around its title", async () => {
    expect(await read("check", "token", "ring", "--crisis", "partition")).toEqual([
      "token-ring",
      "--crisis",
      "partition",
    ]);
    expect(await read("matrix", "record", "lease")).toEqual(["record-lease"]);
    expect((await run("check", "raft", "ring")).err).toContain("“ring” is one argument too many");
  });

  test("has its aliases in every command and option that takes one", async () => {
    for (const [name, load] of Object.entries(commands)) {
      const takesAlgorithm = /algorithm|proof/i.test((await load()).usage.replace(/\[--from .*/, ""));
      expect(await read(name, "ring"), name).toEqual([takesAlgorithm ? "token-ring" : "ring"]);
    }
    expect(await read("new", "ring", "--from", "ring")).toEqual(["ring", "--from", "token-ring"]);
    expect(await read("replay", "a.json", "--model=Raft")).toEqual(["a.json", "--model=raft"]);
    expect(await read("validate", "--model", "Record Lease")).toEqual(["--model", "record-lease"]);
    expect((await run("Bully")).err).toContain("To check it: interregnum check bully");
  });

  test("is not meant by a path, by the value of another option, or by an unknown name", async () => {
    for (const args of [["./ring"], ["Raft/"], ["--trace-out", "ring"], ["rung"], ["--crisis", "--partition"]])
      expect(await read("check", ...args)).toEqual(args);
  });

  test("is named in the remedy for one of its variants", async () => {
    const { status, err } = await run("check", "token-ring (bare)");
    expect([status, err]).toEqual([2, expect.stringContaining("write token-ring, and give the parameters with --set")]);
  });
});

describe("a crisis", () => {
  test.each(["check", "matrix", "docs", "explore", "walks"])("has its name and aliases in %s", async (command) => {
    for (const { name } of namedCrises)
      for (const typed of [name, ...(crisisAliases[name] ?? [])])
        expect(await read(command, "--crisis", typed), typed).toEqual(["--crisis", plainName(name)]);
    expect(namedCrises.map(({ name }) => name)).toEqual(expect.arrayContaining(Object.keys(crisisAliases)));
  });

  test("is found by each fault that a report can name, and has that fault", async () => {
    for (const hazard of everythingBut()[0]!.hazards) {
      const [, name] = await read("check", "--crisis", hazard);
      expect(namedCrises.find((crisis) => plainName(crisis.name) === name)?.hazards, hazard).toContain(hazard);
    }
  });
});

test("a report, its next command and a trace file are the same with aliases", async () => {
  const check = async (algorithm: string, crisis: string, claim: string): Promise<readonly string[]> => {
    const trace = ["--trace", "json", "--trace-out", "trace.json"];
    const { out } = await run("check", algorithm, "--crisis", crisis, "--claim", claim);
    await run("check", algorithm, "--crisis", crisis, "--claim", claim, ...trace);
    return [out.replace(/ in [\d.]+ s$/m, ""), readFileSync(join(directory, "trace.json"), "utf8")];
  };
  const official = await check("bully", "crash-and-return", "the followed lead");
  expect(official[0]).toContain("check bully --crisis crash-and-return --claim the-followed-lead");
  expect(await check("Bully", "Crash, restart", "followers-have-a-real-leader")).toEqual(official);
  expect((await run("replay", "trace.json")).out).toContain("“followers have a real leader” is violated");
});

test("a part of a sweep stores the official names", async () => {
  const options = ["--seeds", "1", "--walks", "1", "--steps", "5", "--shard", "1/1"];
  const { out } = await run("walks", "Raft", "--crisis=disk-loss", "--claim", "Election Safety", ...options);
  const { command } = JSON.parse(out);
  expect(command.slice(0, 5)).toEqual(["walks", "raft", "--crisis=amnesia", "--claim", "one leader per epoch"]);
  writeFileSync(join(directory, "part.json"), out);
  expect((await run("merge", "part.json")).out).toContain("one leader per epoch");
});
