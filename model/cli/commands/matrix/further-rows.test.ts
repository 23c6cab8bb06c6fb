/** @module-tag long */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import type { Bug } from "../../../bench/checker/forgotten-promise.ts";
import { furtherCrises } from "../../../catalogue/crises.ts";
import { plainName } from "../../../output/text/words.ts";
import { type Ended, interregnum } from "../../test/fixtures/program.ts";
import { untracked, write } from "../../test/small-models.ts";
import type { CellRecord } from "./cells.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-further-"));
const file = join(directory, "mine.mts");
const table = join(directory, "mine.matrix.json");
afterAll(() => rmSync(directory, { recursive: true }));

function matrix(source: string, options = ""): Promise<Ended> {
  writeFileSync(file, source);
  return interregnum(["matrix", file, ...options.split(" ").filter(Boolean)]);
}

function readCells({ out }: Ended): readonly CellRecord[] {
  return JSON.parse(out).rows[0].cells.flatMap((row: { table: readonly CellRecord[] }) => row.table);
}

function writeLease(bug?: Bug): string {
  return `import { createLease } from "${new URL("../../../bench/checker/forgotten-promise.ts", import.meta.url)}";
    export default createLease(${JSON.stringify(bug)});`;
}

test.each([
  ["a restart forgets the promise", "crash-and-partition --safe", "claim", "violated", "holds ≤"],
  ["half is a majority", "four-nodes --safe", "claim", "violated", "holds ≤"],
  ["a leader never counts answers", "failing-link", "recovery", "stuck", "can recover ≤"],
] as const)("If %s, %s tells that from the fix", async (bug, options, column, ...answers) => {
  for (const [index, source] of [writeLease(bug), writeLease()].entries()) {
    const cells = readCells(await matrix(source, `--json --crisis ${options}`));
    expect(cells.find((cell) => cell.column === column)!.answer).toBe(answers[index]);
  }
});

test("The first violated promise comes before all rows, with a command that shows it", { tags: "gate" }, async () => {
  const options = "--safe --bound state.term=2 --crisis calm --crisis crash-and-partition";
  const { status, out } = await matrix(writeLease("a restart forgets the promise"), options);
  expect(status).toBe(1);
  expect(out).toMatch(/^✗ Under crash and return, and partition.*\ncalm .*\ncrash and partition [^\n]*✗/s);
  const shown = await interregnum(/^npx interregnum (.*)/m.exec(out)![1]!.split(" "));
  expect(shown).toMatchObject({ status: 1, out: expect.stringContaining("violated in 32 steps") });
});

describe("A small protocol", { tags: "gate" }, () => {
  const alone = "atMostOneLeads(everythingBut())";
  const right = write(alone);
  const failsWithFour = write(alone, "init: ({ self }) => ({ leads: self % 3 === 1, term: 0 }),");
  const refusesFour = write(
    `${alone}, oneLeadsForGood([])`,
    'step({ self }, state) { if (self > 3) throw new Error("only three"); return [state]; },',
  );
  const writeLinked = (under: string): string =>
    write(`always("all are linked", ({ failedLinks = [] }) => failedLinks.length === 0, { under: ${under} })`);
  const needsOneFault = write(
    'always("one fault", ({ faults }) => faults.restarts + faults.partitions < 2, { under: everythingBut() })',
  );

  test.each([
    ["", ["crash and partition", "failing link", "four nodes"]],
    ["--nodes 3", ["crash and partition", "failing link"]],
    ["--links 1-2,1-3", ["crash and partition", "failing link"]],
  ])("has its further rows last with “%s”", async (options, names) => {
    const cells = readCells(await matrix(right, `--safe --json ${options}`));
    expect([...new Set(cells.map(({ crisis }) => crisis))].slice(15)).toEqual(names);
  });

  test("fails under a failing link only if it promises partitions and missing links together", async () => {
    expect((await matrix(writeLinked("everythingBut()"), "--safe")).status).toBe(1);
    const apart = '[...everythingBut("partition"), ...everythingBut("missing link")]';
    expect(await matrix(writeLinked(apart), "--safe")).toMatchObject({
      status: 0,
      out: expect.stringMatching(/failing link .*\(violated\)/),
    });
  });

  test("is undecided if a further row is", async () => {
    const options = "--safe --max-states 5 --crisis failing-link";
    expect((await matrix(right + untracked, options)).status).toBe(3);
    expect((await matrix(right + untracked, `${options} --crisis calm`)).status).toBe(3);
  });

  test("fails if it breaks a promise with four processes", async () => {
    const junit = join(directory, "junit.xml");
    const out = expect.stringMatching(/four nodes +two +✗/);
    expect(await matrix(failsWithFour, `--safe --junit ${junit}`)).toMatchObject({ status: 1, out });
    expect(readFileSync(junit, "utf8")).toContain("<failure");
    expect((await matrix(failsWithFour, "--safe --nodes 3")).status).toBe(0);
  });

  test("ends with an error if it refuses four processes", async () => {
    const out = expect.stringMatching(/\nfour nodes +not tested .*only\s+three.*--crisis four-nodes/s);
    expect(await matrix(refusesFour)).toMatchObject({ status: 2, out });
    expect(JSON.parse((await matrix(refusesFour, "--safe --json")).out).refused).toMatchObject([
      { crisis: "four nodes" },
    ]);
    expect((await matrix(refusesFour, "--crisis four-nodes")).status).toBe(2);
    expect((await interregnum(["docs", file, "--crisis", "four-nodes", "--out", directory])).status).toBe(2);
  });

  test.each([
    [failsWithFour, /\| four nodes \| \*\*✗.*\| \*\*four nodes\*\*[^\n]*\| 4 processes/s],
    [refusesFour, /Under four nodes, not tested: .*only three/],
  ])("has the further rows on its page, too (%#)", async (source, expected) => {
    writeFileSync(file, source);
    expect((await interregnum(["docs", file, "--out", directory])).status).toBe(0);
    expect(readFileSync(join(directory, "mine.md"), "utf8")).toMatch(expected);
  });

  test("is stuck with a deaf leader, but need not recover while its store is deaf", async () => {
    const options = "--crisis failing-link --json";
    expect(readCells(await matrix(right, options))[1]!.answer).toBe("stuck");
    const client = write(alone, "init: ({ self }) => ({ leads: self === 2, term: 0 }),", "store: 1,");
    expect(readCells(await matrix(client, options))[1]!.answer).toBe("stuck");
    expect(readCells(await matrix(write(alone, "", "store: 1,"), options))[1]!.answer).toBe("recovers");
  });

  test.each(["matrix", "check --recovers"])("is told by %s that no recovery is demanded then", async (command) => {
    const isTold = async (source: string): Promise<boolean> => {
      writeFileSync(file, source);
      const { out } = await interregnum([...command.split(" "), file, "--crisis", "failing-link"]);
      return out.replaceAll("\n", " ").includes("while a failed link isolates every process");
    };
    expect(await isTold(write(alone, "", "store: 1,"))).toBe(true);
    expect(await isTold(right)).toBe(false);
  });

  test("is told how to leave a deaf process out of its own claim", async () => {
    const greets = `step: ({ processes }, state, { type }) => type === "receive"
      ? [{ ...state, term: 1 }] : [state, ...processes.map((to) => send(to, "hello")).filter((_, i) => i !== state.self - 1), setTimer("beat")],
      init: ({ self }) => ({ self, leads: false, term: 0 }),`;
    const ask = (excuse: string): Promise<Ended> => {
      const holds = `({ processes, isolated }) => processes.every(({ process, state }) => state.term === 1 || ${excuse})`;
      return matrix(
        write(`eventually("all hear", ${holds}, { under: everythingBut() })`, greets),
        "--safe --crisis failing-link",
      );
    };
    expect(await ask("false")).toMatchObject({ status: 1, out: expect.stringContaining("world.isolated") });
    expect((await ask("isolated.includes(process)")).status).toBe(0);
  });

  test("keeps every violation although a later step of that row throws", async () => {
    const throwsLater = `init: (_, disk) => ({ leads: false, term: disk ?? 0 }), durable: () => 1,
      step(_, state) {
        if (state.term === 5) throw new Error("too late");
        return state.term === 0 ? [state] : [{ ...state, term: state.term + 1 }, setTimer("beat")];
      },`;
    const claims = Object.entries({
      whole: "!world.partitioned",
      harmless: "true",
      young: "world.processes[0].state?.term !== 3",
    }).map(([name, holds]) => `always("${name}", (world) => ${holds}, { under: everythingBut() })`);
    const source = write(claims.join(), throwsLater);
    const { status, out } = await matrix(source, "--json --crisis calm --crisis crash-and-partition");
    expect(status).toBe(1);
    expect(JSON.parse(out).refused).toMatchObject([
      { answer: "not tested" },
      { claim: "whole", answer: "violated" },
      { claim: "young", answer: "violated" },
    ]);
  });

  test("is compared in the further rows, and must keep its promises there if the table lacks them", async () => {
    const options = `--safe --expect ${table}`;
    await matrix(refusesFour, `${options} --update`);
    expect((await matrix(refusesFour, options)).status).toBe(0);
    await matrix(right, `${options} --update`);
    for (const source of [failsWithFour, refusesFour]) expect((await matrix(source, options)).status).toBe(1);
    expect((await matrix(failsWithFour, `${options} --nodes 3`)).status).toBe(0);
    const whole = JSON.parse(readFileSync(table, "utf8"));
    writeFileSync(table, JSON.stringify({ ...whole, cells: whole.cells.slice(0, 2 * 15) }));
    const out = expect.stringMatching(/lacks these rows.*four nodes/s);
    expect(await matrix(right, options)).toMatchObject({ status: 0, out });
    expect(await matrix(failsWithFour, options)).toMatchObject({ status: 1, out });
  });

  test.each([needsOneFault, refusesFour])("has the same report from merged parts (%#)", async (source) => {
    const part = join(directory, "part.json");
    writeFileSync(part, (await matrix(source, "--safe --shard 1/1")).out);
    // A log gets the rows in the order in which threads finish them.
    const sortLines = (ended: Ended): Ended => ({ ...ended, out: ended.out.split("\n").sort().join("\n") });
    expect(sortLines(await interregnum(["merge", part]))).toEqual(sortLines(await matrix(source, "--safe")));
  });
});

test.each(["token-ring", "bully", "raft", "paxos", "record-lease"])(
  "%s violates no promise in a short search of each row",
  async (name) => {
    const crises = furtherCrises.flatMap((crisis) => ["--crisis", plainName(crisis.name)]);
    const cells = readCells(
      await interregnum(["matrix", name, ...crises, "--safe", "--max-states", "20000", "--json"]),
    );
    expect(new Set(cells.map(({ crisis }) => crisis)).size).toBe(furtherCrises.length);
    expect(cells.filter(({ answer }) => answer === "violated")).toEqual([]);
  },
);
