// @module-tag long
/** Follows the guides as a reader does: saves the program, runs the commands, and tries the fault. */
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, test } from "vitest";
import { recorded } from "../../../../model/cli/test/fixtures/recorder.ts";
import { patched } from "../../../../model/museum/patch.ts";
import { epochAt } from "../../first-epoch.ts";
import { freePorts } from "../ports.ts";
import { readBlocks, readRecipe } from "../recipe.ts";
import { until } from "./election.ts";
import { isPassedOver, openPostgresProject, type PostgresProject } from "./recipes/postgres-project.ts";
import { type Program, Project, stop, waitForOutput, waitForText } from "./recipes/project.ts";

interface Guide {
  readonly code: string;
  /** The name under which the reader saves the code. */
  readonly file: string;
  readonly commands: readonly string[];
  readonly outputs: readonly string[];
}

function readGuide(name: string): Guide {
  const page = `guides/${name}.md`;
  const commands = readBlocks(page, "sh");
  const file = /\w+\.mjs/.exec(commands.join(""))![0];
  return { code: readRecipe(page, "The program"), file, commands, outputs: readBlocks(page, "text") };
}

/** Saves the program, and creates its tables. */
async function prepare({ file, code, commands }: Guide): Promise<PostgresProject> {
  const opened = await openPostgresProject();
  opened.project.save(file, code);
  await opened.project.run(commands[0]!);
  return opened;
}

test("Import a reducer: the output is exactly that of the page", { tags: "gate" }, async () => {
  const { file, code, commands, outputs } = readGuide("import-a-reducer");
  const project = new Project();
  project.save(file, code);
  expect(await project.run(commands[0]!)).toBe(outputs[0]);
  project.save(file, code + readRecipe("guides/import-a-reducer.md", "Try a fault"));
  expect(await project.run(commands[0]!)).toBe(outputs.slice(0, 2).join(""));
});

test("Import a reducer: the runners elect a leader, and the program ends", async () => {
  const project = new Project();
  project.save("runners.mjs", readRecipe("guides/import-a-reducer.md", "Next"));
  expect(await project.run("node runners.mjs")).toMatch(/^([123] leads in term \d+\n)+$/);
});

test("Import a reducer: a changed copy of Raft is checked, and replaces its leader", { tags: "gate" }, async () => {
  const readAll = (language: string): readonly string[] => readBlocks("guides/import-a-reducer.md", language, "Next");
  const [copy, check, starts] = readAll("sh");
  const project = new Project();
  const runCommand = (line: string): Promise<string> =>
    project.run(line.replace("npx interregnum", "node node_modules/interregnum/model/cli/bin.js"));
  await runCommand(copy!);
  const edits = readAll("diff").map((diff): [string, string] => [
    diff.replaceAll(/^\+.*\n|^[- ]/gm, ""),
    diff.replaceAll(/^-.*\n|^[+ ]/gm, ""),
  ]);
  project.save("mine.mts", patched(await project.run("cat mine.mts"), edits, "mine.mts"));
  expect(await runCommand(check!)).toContain("holds");

  await project.run("for name in ts-pattern tsx; do ln -s interregnum/node_modules/$name node_modules/$name; done");
  const ports = (await freePorts(3)).map((port, index): [string, string] => [`:710${index}"`, `:${port}"`]);
  project.save("elect.mjs", patched(readAll("js")[1]!, ports, "elect.mjs"));
  const programs = starts!
    .trim()
    .split("\n")
    .map((command) => project.start(command));
  const findEpoch = ({ printed }: Program): number => Number(/.*epoch (\d+)/s.exec(printed)![1]);
  await waitForOutput(programs, readAll("text")[0]!);
  // The last process to start may depose the first leader.
  await until("all three know a leader", () => programs.every(({ printed }) => /following|leading/.test(printed)));
  const first = programs
    .filter(({ printed }) => printed.includes("epoch"))
    .sort((a, b) => findEpoch(b) - findEpoch(a))[0]!;
  expect(findEpoch(first)).toBeGreaterThan(epochAt(Date.now() - 600_000));
  await stop(first);
  const others = programs.filter((program) => program !== first);
  await until("another one leads", () =>
    others.some((one) => one.printed.includes("epoch") && findEpoch(one) > findEpoch(first)),
  );
  await Promise.all(others.map((program) => stop(program)));
});

test("Unit tests without a database: the test for node:test passes", async () => {
  const page = "reference/hosts/unit-tests.md";
  const project = new Project();
  project.save("service.mjs", readRecipe(page, "The service"));
  project.save("fees.test.mjs", readRecipe(page, "With node:test"));
  // A tick that never returns would otherwise outlive this test.
  const printed = await project.run("node --test --test-timeout=120000 --test-reporter=tap fees.test.mjs");
  expect(printed).toContain("# pass 1\n");
});

test("Unit tests without a database: both tests for Vitest pass", async () => {
  const page = "reference/hosts/unit-tests.md";
  const tests = ["Lose the lead", "Run a night's job"].map((heading) => readRecipe(page, heading));
  const project = new Project({ NO_COLOR: "1" });
  project.save("service.mjs", readRecipe(page, "The service"));
  project.save("service.test.mjs", tests.join("\n"));
  await project.run("ln -s interregnum/node_modules/vitest node_modules/vitest");
  expect(await project.run("node node_modules/vitest/vitest.mjs run")).toContain("2 passed (2)");
});

test.each(["TCP", "TLS"])("Elect without a database: a paused or stopped leader is replaced, over %s", async (kind) => {
  const { file, code, commands, outputs } = readGuide("without-a-database");
  const project = new Project();
  const changes = (await freePorts(3)).map((port, index): [string, string] => [`:710${index}"`, `:${port}"`]);
  if (kind === "TLS") {
    expect((await recorded(["certificates", `${project.folder}/tls`, "web-0", "web-1", "web-2"])).status).toBe(0);
    const withCredentials = readRecipe("reference/hosts/processes.md", "Between machines: TLS");
    changes.push(["const elector = await createElector(options);", withCredentials]);
  }
  project.save(file, patched(code, changes, file));
  const programs = commands[0]!
    .trim()
    .split("\n")
    .map((command) => project.start(command));
  const allBut = (one: Program): readonly Program[] => programs.filter((program) => program !== one);
  const first = await waitForOutput(programs, outputs[0]!);
  for (const follower of allBut(first)) await waitForOutput([follower], outputs[1]!);

  first.child.kill("SIGSTOP");
  const second = await waitForOutput(allBut(first), outputs[2]!);
  await sleep(5_000); // The next round of the paused leader is now due.
  first.printed = "";
  first.child.kill("SIGCONT");
  await waitForOutput([first], outputs[3]!);
  expect(first.printed).not.toContain("polling");

  for (const program of programs) program.printed = "";
  await stop(second);
  await waitForOutput(allBut(second), outputs[0]!);
});

describe.skipIf(isPassedOver)("Over PostgreSQL", () => {
  test("Keep a leader: the fence refuses the paused leader, and each batch is written once", {
    tags: "gate",
  }, async () => {
    const guide = readGuide("keep-a-leader");
    const { commands, outputs } = guide;
    const { project, ask } = await prepare(guide);
    const programs = [1, 2].map(() => project.start(commands[1]!));
    const first = await waitForOutput(programs, outputs[0]!);
    const second = programs.find((program) => program !== first)!;

    await sleep(200);
    first.child.kill("SIGSTOP");
    await waitForOutput([second], outputs[1]!);
    first.child.kill("SIGCONT");
    await waitForOutput([first], outputs[2]!);

    first.printed = "";
    await stop(second, "SIGINT");
    await stop(await waitForOutput([first], outputs[0]!));
    expect(await ask("select count(*) = count(distinct batch) and count(*) = max(batch) from batches")).toBe(true);
  });

  test("Share partitions: the partitions of a paused process move, and their orders are counted", async () => {
    const guide = readGuide("share-partitions");
    const { commands, outputs } = guide;
    const { project, ask } = await prepare(guide);
    const first = await waitForText([project.start(commands[1]!)], "took partition 3");
    const second = project.start(commands[1]!);
    await waitForOutput([first], outputs[0]!);
    await waitForOutput([second], "took partition 2\ntook partition 3");

    await sleep(200);
    second.child.kill("SIGSTOP");
    await project.run(commands[2]!);
    await stop(await waitForOutput([first], outputs[1]!), "SIGINT");
    expect(await ask("select array_agg(cents) from revenue")).toEqual([250, 250, 250, 250]);
  });
});

describe.skipIf(isPassedOver)("Run a cron job", () => {
  const guide = readGuide("cron-job");

  test("The slots of an outage are caught up, and each slot runs once", async () => {
    const { commands, outputs } = guide;
    const { project, ask } = await prepare(guide);
    const programs = [1, 2].map(() => project.start(commands[1]!));
    await waitForOutput(programs, outputs[0]!);
    for (const program of programs) await stop(program, "SIGINT");
    await sleep(15_000);
    const restarted = project.start(commands[1]!);
    await stop(await waitForOutput([restarted], outputs[1]!));

    const runs = [...programs, restarted].flatMap(({ printed }) => printed.match(/^charged/gm) ?? []).length;
    expect(await ask("select extract(epoch from max(slot) - min(slot))::int / 5 + 1 from charged_slots")).toBe(runs);
    expect(await ask("select cents from accounts")).toBe(100 - 10 * runs);
  });

  test("With runDue, the program runs what is due, and ends", async () => {
    const { project, ask } = await prepare(guide);
    for (const time of ["2025-01-01T02:00Z", "2025-01-01T02:01Z", "2025-01-02T02:00Z"]) {
      const program = startAt(project, time, guide.code.replaceAll("runOnSchedule", "runDue"));
      expect(await program.ended, program.printed).toEqual([0, null]);
    }
    expect(await ask("select cents from accounts")).toBe(80);
  });

  let started = 0;

  /** Starts the nightly job with a time of day that stands still. */
  function startAt(project: Project, time: string, code: string = guide.code): Program {
    started += 1;
    const clock = `(await import("node:test")).mock.timers.enable({ apis: ["Date"], now: ${Date.parse(time)} });`;
    project.save(`${started}.mjs`, `${clock}\n${code}`);
    return project.start(`node ${started}.mjs`);
  }
  const runUntil = async (text: string, program: Program): Promise<void> => stop(await waitForText([program], text));

  test("Two processes catch up three nights, and charge each once", async () => {
    const { project, ask } = await prepare(guide);
    await runUntil("charged 2025-01-01", startAt(project, "2025-01-01T02:00Z"));
    const programs = [1, 2].map(() => startAt(project, "2025-01-04T12:00Z"));
    await stop(await waitForText(programs, "charged 2025-01-04"));
    expect(await ask("select cents from accounts")).toBe(60);
  });

  test("A run that has failed after its commit is repeated, and charges nothing more", async () => {
    const { project, ask } = await prepare(guide);
    const failsLate = guide.code.replace(/console.log.*/, 'throw new Error("after the commit");');
    await runUntil("Error: after the commit", startAt(project, "2025-02-01T02:00Z", failsLate));
    await runUntil("charged 2025-02-01", startAt(project, "2025-02-01T05:00Z"));
    expect(await ask("select cents from accounts")).toBe(90);
  });

  test("The alarm rings an hour after a night that was missed", async () => {
    const { project } = await prepare(guide);
    const alarm = `import { readLastRun } from "interregnum/hosts/store";
const { store } = job;
{ ${readRecipe("reference/hosts/jobs.md", "Alert on a missed run")} }`;
    const ringsAt = async (time: string): Promise<boolean> => {
      const program = startAt(project, time, guide.code.replace(/await runOnSchedule.*/, alarm));
      expect(await program.ended, program.printed).toEqual([0, null]);
      return program.printed.includes("overdue");
    };
    expect(await ringsAt("2025-01-01T01:00Z")).toBe(true);
    await runUntil("charged 2025-01-01", startAt(project, "2025-01-01T02:00Z"));
    expect([await ringsAt("2025-01-02T02:59Z"), await ringsAt("2025-01-02T03:01Z")]).toEqual([false, true]);
  });

  test("After a wrong clock and a repair, each night is charged once", async () => {
    const { project, ask } = await prepare(guide);
    const repair = `import { runOnce } from "interregnum/hosts/store";
const at = new Date("2025-03-01T02:00Z");
await runOnce({ store: job.store, name: job.name, at, toleranceMs: 0, takeOver: true, repair: true }, () => {});
await pool.query(charge, [at]);`;
    await runUntil("charged 2025-03-02", startAt(project, "2025-03-02T02:00Z"));
    await runUntil("lies in the future", startAt(project, "2025-03-01T02:00Z"));
    const repairing = startAt(project, "2025-03-01T04:00Z", guide.code.replace(/await runOnSchedule.*/, repair));
    expect(await repairing.ended, repairing.printed).toEqual([0, null]);
    await runUntil("charged 2025-03-02", startAt(project, "2025-03-02T02:00Z"));
    expect(await ask("select cents from accounts")).toBe(80);
  });
});
