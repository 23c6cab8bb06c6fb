import { type SpawnSyncReturns, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import type { Model } from "../../../spec/model.ts";
import { registry } from "../../catalogue/registry.ts";
import { calmScenario, explore } from "../../checker/index.ts";
import { patched } from "../../museum/patch.ts";
import { packageRoot } from "../../package-root.ts";
import { loadModel } from "../load/load.ts";
import { recorded, recordedAsJson } from "../test/fixtures/one-scenario.ts";
import { copyAlgorithm } from "./copy.ts";
import { listCheckOptions } from "./first-check.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-copy-"));
afterAll(() => rmSync(directory, { recursive: true }));

const algorithms = Object.keys(registry);

/** Runs the compiler on a new, strict project that has these files and the built package. */
function compile(files: Readonly<Record<string, string>>): SpawnSyncReturns<string> {
  const project = mkdtempSync(join(directory, "typed-"));
  mkdirSync(join(project, "node_modules"));
  symlinkSync(packageRoot(), join(project, "node_modules/interregnum"));
  symlinkSync(join(packageRoot(), "node_modules/ts-pattern"), join(project, "node_modules/ts-pattern"));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(project, name), text);
  const compilerOptions = { strict: true, noUnusedLocals: true, noEmit: true, module: "nodenext", target: "es2023" };
  writeFileSync(join(project, "tsconfig.json"), JSON.stringify({ compilerOptions }));
  const compiler = join(packageRoot(), "node_modules/typescript/bin/tsc");
  return spawnSync(process.execPath, [compiler], { cwd: project, encoding: "utf8" });
}

test("A copy keeps the comments, and has only public imports", () => {
  const copy = copyAlgorithm("raft", 'a "$&" b');
  expect(copy).toContain("Two majorities overlap");
  expect(copy).toContain("// Ignored: timers of another role");
  expect(copy).toContain('name: "a \\"$&\\" b",');
  expect(copy.match(/(?<= from ").*(?=";)/g)).toEqual([
    "interregnum",
    "interregnum/define",
    "interregnum/raft/model",
    "ts-pattern",
  ]);
});

describe("Outside the checkout", { tags: ["long"] }, () => {
  test("every copy compiles under strict as .ts and as .mts, and has nothing unused", { tags: "gate" }, () => {
    const copies = algorithms.flatMap((name) => {
      const text = copyAlgorithm(name, "mine");
      return [`${name}.ts`, `${name}.mts`].map((file) => [file, text]);
    });
    const { stdout, status } = compile(Object.fromEntries(copies));
    expect([stdout, status]).toEqual(["", 0]);
  });

  test("the compiler reports a field that was added to a message, and not to the test of messages", () => {
    const edits = [
      ["interface AppendEntries {", "interface AppendEntries { readonly load: number;"],
      ['{ type: "AppendEntries", term }', '{ type: "AppendEntries", term, load: 0 }'],
    ] as const;
    const { stdout } = compile({ "mine.ts": patched(copyAlgorithm("raft", "mine"), edits, "mine.ts") });
    expect(stdout.match(/^\S.*/gm)).toEqual([expect.stringMatching(/'load' is missing in type '\{ term: Field/)]);
  });

  test("a copy with a changed type compiles with the manual's cast, and its claims still find a bug", async () => {
    const page = readFileSync(join(packageRoot(), "docs/reference/checker/protocols.md"), "utf8");
    const advice = /`(claims: bullyClaims .+?)`/.exec(page)![1]!;
    // The compiler accepts a new role alone, so another role also gets a field.
    const edits = [
      ["type BullyState =", 'type BullyState = { readonly role: "retired" } |'],
      ["const timerOf = {", 'const timerOf = { retired: "silence",'],
      ["interface BullyDeferring {", "interface BullyDeferring { readonly answers: number;"],
      ['return [{ role: "deferring" }', 'return [{ role: "deferring", answers: 1 }'],
    ] as const;
    const changed = patched(copyAlgorithm("bully", "mine"), edits, "changed.ts");
    const cast = patched(changed, [["claims: bullyClaims", advice]], "cast.ts");
    const { stdout } = compile({ "changed.ts": changed, "cast.ts": cast });
    expect(stdout.match(/^\S.*/gm)).toEqual([expect.stringMatching(/^changed\.ts.*Claim</)]);

    const broken = patched(cast, [["above.length === 0", "above.length <= 1"]], "broken.ts");
    writeFileSync(join(directory, "cast.ts"), cast);
    writeFileSync(join(directory, "broken.ts"), broken);
    expect((await recorded(["check", "./cast.ts"], { directory })).status).toBe(0);
    expect((await recorded(["check", "./broken.ts"], { directory })).status).toBe(1);
  });

  test.each(algorithms)("the copy of %s has the states and verdicts of the original", async (algorithm) => {
    writeFileSync(join(directory, `${algorithm}.ts`), copyAlgorithm(algorithm, algorithm));
    const { model: copy, unused } = await loadModel(`${algorithm}.ts`, directory);
    const { model, bounds } = registry[algorithm]!;
    const scenarios = [
      { ...calmScenario, bounds },
      { ...calmScenario, bounds, nodes: 2, crashes: 1, restarts: 1 },
    ];
    const summarize = (one: Model): unknown =>
      scenarios.map((scenario) => {
        const { states, stopped, verdicts } = explore(one, scenario);
        expect([null, "decided"]).toContain(stopped);
        return [states, verdicts.map(({ claim, verdict }) => [claim, verdict])];
      });
    expect(summarize(copy)).toEqual(summarize(model));
    expect(unused).toEqual([]);
    expect(copy.epochs).toBeUndefined();
    expect(copy.protocol.name).toBe(`my-${algorithm}`);
    expect(copy.protocol.namesInParameters).toEqual(model.protocol.namesInParameters);
    expect(copy.hostEpochs === undefined).toBe(model.epochs === undefined);
  });

  test("the model of each copy follows a change of its defaults", async () => {
    const unchanged: string[] = [];
    for (const algorithm of algorithms.filter((one) => registry[one]!.model.parameters)) {
      const text = copyAlgorithm(algorithm, "mine");
      const constant = /^ {2}defaults: (\w+),/m.exec(text)?.[1];
      const file = `defaults-${algorithm}.ts`;
      writeFileSync(
        join(directory, file),
        text.replace(new RegExp(`^const ${constant}: .* = \\{`, "m"), "$& added: 1,"),
      );
      const { model } = await loadModel(file, directory);
      if (!("added" in Object(model.parameters))) unchanged.push(algorithm);
    }
    expect(unchanged).toEqual([]);
  });

  test("a copy of the record lease whose versions repeat too soon has two leaders", async () => {
    const edit = ["{ versions: 2 ** 31 }", "{ versions: 2 }"] as const;
    writeFileSync(join(directory, "two.ts"), patched(copyAlgorithm("record-lease", "mine"), [edit], "two.ts"));
    const check = ["check", "./two.ts", "--claim", "at-most-one-leads", ...listCheckOptions("record-lease")];
    expect((await recorded(check, { directory })).status).toBe(1);
  });

  // Itai and Rodeh's algorithm has a bound, but elects only once.
  const replacing = algorithms.filter((algorithm) => algorithm !== "itai-rodeh");

  test.each(replacing)("the printed bounds of %s have room for a failover", async (algorithm) => {
    const file = `./first-${algorithm}.ts`;
    writeFileSync(join(directory, file), copyAlgorithm(algorithm, "mine"));
    const { status, out } = await recorded(["check", file, "--claimed", ...listCheckOptions(algorithm)], { directory });
    expect(status, out).toBe(0);
    expect(out).not.toContain("no leader was seen to be replaced");
  });

  test("the printed check of raft-production finds a bug in the transfer", async () => {
    const usurp =
      'countVote(cluster, { ...state, role: "candidate", votes: cluster.processes.filter((p) => p !== self) }, self)';
    const edit = ["standForElection(cluster, state, true))", `${usurp})`] as const;
    writeFileSync(
      join(directory, "transfer.ts"),
      patched(copyAlgorithm("raft-production", "mine"), [edit], "transfer.ts"),
    );
    const check = ["check", "./transfer.ts", "--claim", "one-leader-per-epoch", ...listCheckOptions("raft-production")];
    expect((await recorded(check, { directory })).status).toBe(1);
  });

  function changeRaft(file: string, from: string, to: string): readonly string[] {
    writeFileSync(join(directory, file), patched(copyAlgorithm("raft", "mine"), [[from, to]], file));
    return ["check", `./${file}`, "--requests", "0"];
  }

  test("a copy that goes wrong in a late term does not hold for all terms", async () => {
    const check = changeRaft("late.ts", "!isFree ||", "(!isFree && voter.term !== 1234) ||");
    const { status, byClaim } = await recordedAsJson([...check, "--claim", "one-leader-per-epoch"], { directory });
    expect([status, byClaim["one leader per epoch"]!.verdict]).toEqual([3, "holds within bounds"]);
  });

  test("a copy that favours one process does not pass by symmetry", async () => {
    const check = [...changeRaft("unequal.ts", "!isFree ||", "(!isFree && from !== 3) ||"), "--bound", "term=1"];
    expect((await recorded(check, { directory })).status).toBe(1);
    const { status, err } = await recorded([...check, "--symmetry"], { directory });
    expect([status, err]).toEqual([2, expect.stringMatching(/\[.*symmetr.*\]/)]);
  });

  test("an error at a restart is reported as itself", async () => {
    const check = changeRaft("slip.ts", "...durable }", "...durable, term: durable.logs.term }");
    const { err } = await recorded([...check, "--crashes", "1", "--restarts", "1", "--bound", "term=1"], { directory });
    expect(err).toContain("Cannot read properties of undefined");
  });

  test("a changed helper does not change the claim that shares it", async () => {
    const header = /^function isUpToDate.*/m.exec(copyAlgorithm("raft", "mine"))![0];
    const check = changeRaft("helper.ts", header, `${header} return true;`);
    const logs = 'log={"2":{"term":0,"index":1},"3":{"term":0,"index":1}}';
    const { byClaim } = await recordedAsJson([...check, "--set", logs, "--bound", "term=1"], { directory });
    expect(byClaim["leaders are up to date"]!.verdict).toBe("violated");
  });
});
