/** A timeout that is a count of short timers gets a fault that outlasts it. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { type Recording, recorded } from "../test/fixtures/one-scenario.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-ticks-"));
afterAll(() => rmSync(directory, { recursive: true }));
const fixture = new URL("../test/fixtures/counted-timeout.ts", import.meta.url).href;

/** @param given - the arguments of `countUpTo` */
function run(command: string, given: number | string, words: string): Promise<Recording> {
  const file = `./${String(given).replaceAll(/\W/g, "")}.mts`;
  writeFileSync(join(directory, file), `import { countUpTo } from "${fixture}";\nexport default countUpTo(${given});`);
  return recorded([command, file, "--nodes", "2", ...words.split(" ")], { directory, width: 300 });
}

const crises = [
  ["paused-process", "--missed-ticks"],
  ["fast-clock", "--extra-ticks"],
  ["late-messages", "--late-ticks"],
] as const;

test.for(crises)(
  "check finds two leaders under %s, unless %s keeps the fault short",
  { tags: ["long", "gate"] },
  async ([crisis, option]) => {
    const found = await run("check", 8, `--crisis ${crisis}`);
    expect(found).toMatchObject({ status: 1, out: expect.stringContaining(`--crisis ${crisis} ${option} `) });
    expect(await run("check", 8, `--crisis ${crisis} ${option} 3`)).toMatchObject({ status: 0 });
  },
);

test.for(crises)("under %s, check and matrix outlast a count of 30", { tags: "long" }, async ([crisis]) => {
  expect(await run("check", 30, `--crisis ${crisis}`)).toMatchObject({ status: 1 });
  const { rows } = JSON.parse((await run("matrix", 30, `--crisis ${crisis} --json`)).out);
  expect(rows[0].cells[0].answers.safety.word).toBe("two");
});

test.for(crises)("if %s replaces no leader, check names %s", { tags: "long" }, async ([crisis, option]) => {
  const result = await run("check", 500, `--crisis ${crisis}`);
  expect(result).toMatchObject({ status: 0, out: expect.stringContaining(`or raise ${option}.`) });
  expect(JSON.parse((await run("check", 500, `--crisis ${crisis} --json`)).out).caveat).toContain(option);
});

test("a crash that also replaces the leader does not keep the pause short", { tags: ["long", "gate"] }, async () => {
  expect(await run("check", 8, "--crisis paused-process --crashes 1")).toMatchObject({ status: 1 });
});

test("a takeover that throws is reached", { tags: ["long", "gate"] }, async () => {
  const result = await run("check", '8, () => { throw new Error("no address"); }', "--crisis fast-clock");
  expect(result).toMatchObject({ status: 2, err: expect.stringContaining("no address") });
});

test("the walks of check have the ticks of the command walks, whose seeds they repeat", async () => {
  const { out } = await run("check", 8, "--crisis fast-clock --strategy walk --walks 1 --json");
  expect(JSON.parse(out).scenario.extraTicks).toBe(3);
});

test("an undecided recovery is sent to the matrix with the same ticks, since walks cannot decide it", {
  tags: ["long", "gate"],
}, async () => {
  const { out } = await run("check", 500, "--crisis fast-clock --extra-ticks 400 --recovers --max-states 3");
  expect(out).toContain("npx interregnum matrix ./500.mts --nodes 2 --crisis fast-clock --extra-ticks 400");
});

test("a checkpoint of a release keeps its short pause", { tags: "long" }, async () => {
  await run("check", 8, "--crisis paused-process --missed-ticks 3 --max-states 5 --checkpoint old");
  const { out } = await run("check", 8, "--crisis paused-process --resume old --json");
  expect(JSON.parse(out)).toMatchObject({ exhaustive: true, scenario: { missedTicks: 3 } });
});

test("a comparison that sees no leader replaced keeps the recorded ticks, and says so", { tags: "long" }, async () => {
  const options = "--crisis fast-clock --expect table.json";
  await run("matrix", 8, `${options} --update`);
  const { faults } = JSON.parse(readFileSync(join(directory, "table.json"), "utf8")).cells[0];
  expect(faults.extraTicks).toBeGreaterThan(3);
  const { rows } = JSON.parse((await run("matrix", 500, `${options} --json`)).out);
  expect(rows[0].cells[0].scenario).toMatchObject(faults);
  expect((await run("matrix", 500, options)).out).toContain("or raise --extra-ticks.");
});

test("a comparison also says if no pause replaces a leader", { tags: "long" }, async () => {
  const options = "--crisis paused-process --expect pause.json";
  await run("matrix", 500, `${options} --update`);
  expect((await run("matrix", 500, options)).out).toContain("or raise --missed-ticks.");
});
