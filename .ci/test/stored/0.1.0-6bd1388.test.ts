/**
 * Today's code opens what version 0.1.0-6bd1388 stored in formats that it added or extended.
 *
 * | files | how they were made |
 * |---|---|
 * | `named-disks`, `named-logs` | Two electors with names and the default algorithm, until one was elected. |
 * | `links.json` | Addresses of the page, with what that release showed for each. Most have random steps. |
 * | `pause.checkpoint`, `store-crash.checkpoint` | `check` with the options in the test below, `--max-states 40` and `--checkpoint FILE` |
 * | `records.json` | See `.ci/releases/records.ts`. `npm run test:releases` reads them from real servers. |
 */
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { createElector } from "../../../impl/hosts/node/index.ts";
import { freePorts } from "../../../impl/hosts/test/ports.ts";
import { registry } from "../../../model/catalogue/registry.ts";
import { recorded } from "../../../model/cli/test/fixtures/one-scenario.ts";
import { open } from "../../../model/web/play/address.ts";
import { snapshotIn } from "../../../model/web/play/run.ts";

const released = join(import.meta.dirname, "released");
const links: Readonly<Record<string, object>> = JSON.parse(readFileSync(join(released, "links.json"), "utf8"));

test.each(Object.entries(links))("The link %s opens the same run", (address, shown) => {
  const { run, claim, problem } = open(address);
  const leaders = snapshotIn(run).processes.map(({ leadership }) => leadership.leader);
  expect({ steps: run.places.length - 1, at: run.at, claim, leaders, problem }).toEqual({ ...shown, problem: null });
});

test("Named processes boot from their files, and go on from their term", { tags: ["long", "gate"] }, async () => {
  const dataDir = mkdtempSync(join(tmpdir(), "interregnum-stored-"));
  cpSync(join(released, "named-disks"), dataDir, { recursive: true });
  const { term } = JSON.parse(readFileSync(join(dataDir, readdirSync(dataDir)[0]!), "utf8").split("\n")[0]!).durable;
  const processes = Object.fromEntries((await freePorts(2)).map((port, i) => [`web-${i}`, `127.0.0.1:${port}`]));
  // With this first epoch, a process that had not read its file would begin with term 1.
  const options = { processes, dataDir, tickMs: 50, firstEpoch: 0 };
  const electors = await Promise.all(Object.keys(processes).map((id) => createElector({ id, ...options })));
  onTestFinished(async () => {
    await Promise.all(electors.map((elector) => elector.close()));
    rmSync(dataDir, { recursive: true });
  });
  expect((await Promise.race(electors.map((elector) => elector.whenLeader())))!.epoch).toBeGreaterThan(term);
});

test("Their logs, which begin at an epoch from the clock, are validated", async () => {
  const { status, out, err } = await recorded(["validate", join(released, "named-logs")], { algorithms: registry });
  expect({ status, err }).toEqual({ status: 0, err: "" });
  expect(out).toContain("raft-production: 2 boots");
});

test.each([
  ["pause", "paused-process", { states: 18_298, transitions: 44_095 }],
  ["store-crash", "leader-crash", { states: 887, transitions: 1_400 }],
])(
  "The checkpoint “%s” resumes in the scenario that %s had, with the counts of that release",
  { tags: "long" },
  async (name, crisis, counts) => {
    const check = [
      "check",
      "lease",
      "--crisis",
      crisis,
      "--bound",
      "epoch=2",
      "--resume",
      join(released, `${name}.checkpoint`),
    ];
    const { out, err } = await recorded([...check, "--json"], { algorithms: registry });
    expect(err).toMatch(/^\S+ has the scenario that this crisis had in an earlier release, and the search keeps it.$/);
    expect(JSON.parse(out)).toMatchObject(counts);
    // What the user asks for is never replaced.
    const asked = name === "pause" ? ["--missed-ticks", "7"] : ["--crashing", "2"];
    expect(await recorded([...check, ...asked], { algorithms: registry })).toMatchObject({ status: 2 });
  },
);
