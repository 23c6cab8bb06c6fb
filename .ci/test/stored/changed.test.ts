/**
 * Files from before the lease was corrected open, and the output says that it has changed. Version 0.1.0-79de08a wrote
 * them.
 *
 * | files | how they were made |
 * |---|---|
 * | `late.trace.json` | `check lease --missed-ticks 6 --bound epoch=2 --claim at-most-one-leads --trace json --trace-out FILE` |
 * | `lease-logs` | Two electors of the lease. Process 2 was elected, and renewed its lease. |
 * | `lease.checkpoint` | `check` with the options below, `--max-states 40` and `--checkpoint FILE` |
 */
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { type LogEntry, LogWriter } from "../../../impl/hosts/log.ts";
import { registry } from "../../../model/catalogue/registry.ts";
import { givenBy } from "../../../model/cli/commands/explore-given.ts";
import type { Context } from "../../../model/cli/options/command.ts";
import { type Recording, recorded } from "../../../model/cli/test/fixtures/one-scenario.ts";
import { openGiven } from "../../../model/web/play/given.ts";

const released = join(import.meta.dirname, "released");
const directory = mkdtempSync(join(tmpdir(), "interregnum-changed-"));
afterAll(() => rmSync(directory, { recursive: true }));

const run = (...args: readonly string[]): Promise<Recording> =>
  recorded(args, { algorithms: registry, directory, width: 400 });
const note = "The algorithm lease has changed since this was written";

test("A trace is checked against the earlier version, and shown whole with a remark at the first difference", async () => {
  const file = join(released, "late.trace.json");
  const { status, out, err } = await run("replay", file);
  expect({ status, err }).toEqual({ status: 0, err: "" });
  const [before, after, ...others] = out.split("! The protocol has changed: the protocol answers with the effects");
  expect(others).toEqual([]);
  expect(before!.split(/\n +(?=\d+ {2}\S)/).at(-1)).toContain("process 2 receives granted {epoch 2} from grantor");
  expect(after).toContain("leads: 2 (epoch 2), 3 (epoch 1)");
  expect(after).toContain(note);
  expect(JSON.parse((await run("replay", file, "--json")).out).changed).toContain(note);
});

test("A trace that neither version takes still has status 1", async () => {
  const file = JSON.parse(readFileSync(join(released, "late.trace.json"), "utf8"));
  file.trace.steps.at(-1).after.processes[0].state.epoch = 9;
  writeFileSync(join(directory, "edited.json"), JSON.stringify(file));
  const { status, out } = await run("replay", "edited.json");
  expect([status, out.includes(note)]).toEqual([1, false]);
});

test("A trace may name a witness that no longer exists", async () => {
  const file = JSON.parse(readFileSync(join(released, "partition.trace.json"), "utf8"));
  writeFileSync(join(directory, "witness.json"), JSON.stringify({ ...file, claims: [...file.claims, "gone"] }));
  expect((await run("replay", "witness.json")).status).toBe(0);
});

test("Logs are checked against the earlier version, and so are the claims", async () => {
  const { status, out, err } = await run("validate", join(released, "lease-logs"));
  expect({ status, err }).toEqual({ status: 0, err: "" });
  expect(out).toContain(note);
  expect(out).toContain("✓ one leader per epoch: holds at every step of the logs");
});

test("A wrong step in such a log is still found, at its line", async () => {
  const logs = join(directory, "logs");
  cpSync(join(released, "lease-logs"), logs, { recursive: true });
  const file = join(logs, readdirSync(logs).sort().at(-1)!);
  const lines = readFileSync(file, "utf8").trim().split("\n");
  const entries = lines.map((line): LogEntry => ({ ...JSON.parse(line), sum: undefined }));
  const last = entries.findLastIndex((entry) => entry.type === "step" && entry.effects.length > 0);
  const writer = new LogWriter();
  const edited = entries.with(last, { ...entries[last], effects: [] } as LogEntry);
  writeFileSync(file, edited.map((entry) => writer.line(entry)).join(""));
  const { status, out } = await run("validate", logs);
  expect(status).toBe(1);
  expect(out).toContain(`line ${last + 1}: process 2 took a step`);
});

test.each(["late.trace.json", "lease-logs"])("The page plays %s to its end", async (name) => {
  const said: string[] = [];
  const context = { algorithms: registry, terminal: { directory, err: said.push.bind(said) } } as unknown as Context;
  const { files } = await givenBy(join(released, name), context);
  const given = JSON.parse(String(files.get("/trace.js")!.content()).replace(/^\w+ = |;$/g, ""));
  expect(openGiven(given).problem).toBeNull();
  expect(said).toEqual([expect.stringContaining(note)]);
});

const check = "check lease --nodes 2 --crashes 1 --restarts 1 --to-the-end --workers 1 --json".split(" ");

test("A search starts again, with the result of a new one, and keeps the old checkpoint", {
  tags: "long",
}, async () => {
  cpSync(join(released, "lease.checkpoint"), join(directory, "kept"));
  const resume = [...check, "--resume", "kept", "--checkpoint", "kept"];
  const { status, err } = await run(...resume, "--max-states", "40");
  expect(status).toBe(3);
  expect(err).toContain("The algorithm has changed since kept was written: its timers");
  expect(readFileSync(join(directory, "kept.old"))).toEqual(readFileSync(join(released, "lease.checkpoint")));
  // The new checkpoint is resumed as usual.
  const [resumed, fresh] = [await run(...resume), await run(...check)];
  expect(resumed.err).toBe("");
  expect(JSON.parse(resumed.out)).toEqual({ ...JSON.parse(fresh.out), seconds: expect.any(Number) });
});

test("A search also starts again if only a step has changed", { tags: ["long", "gate"] }, async () => {
  await run(...check, "--max-states", "40", "--checkpoint", "today");
  const { model } = registry["lease"]!;
  const protocol: typeof model.protocol = { ...model.protocol, step: (_cluster, state) => [state] };
  const algorithms = { lease: { ...registry["lease"]!, model: { ...model, protocol } } };
  const { status, err } = await recorded([...check, "--resume", "today"], { algorithms, directory });
  expect(status).not.toBe(2);
  expect(err).toContain("its steps differ. The search starts again.");
});

test.each([
  ["--losses", "1"],
  ["--claim", "at-most-one-leads"],
])("Other options are still refused: %s", async (...more) => {
  const { status, err } = await run(...check, ...more, "--resume", join(released, "lease.checkpoint"));
  expect(status).toBe(2);
  expect(err).toContain("[checkpoint-subject]");
});
