/**
 * Files with steps that today's hosts no longer take open. Version 0.6.0 wrote them.
 *
 * | files | how they were made |
 * |---|---|
 * | `0.6.0-mixed-logs` | Process 1 had the option `algorithm: raftProductionModel`, and handed over to process 2, which had agreed voters. |
 * | `0.6.0-switch-logs` | A token ring of two in memory, with `parameters: {}`. That turned its three switches off. |
 * | `0.6.0-switches.trace.json` | `check` of the token ring's model with `parameters: { regenerate: true }`, and `--nodes 2 --crisis slow-network --claim at-most-one-leads --trace json` |
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { agreedVoters } from "../../../impl/hosts/voters/voters.ts";
import { loggedVoters } from "../../../model/catalogue/earlier/voters.ts";
import { registry } from "../../../model/catalogue/registry.ts";
import { translateLog } from "../../../model/cli/cluster/earlier-logs.ts";
import { configure } from "../../../model/cli/cluster/log-writer.ts";
import { type Journal, journalOf } from "../../../model/cli/cluster/logs.ts";
import { type Recording, recorded } from "../../../model/cli/test/fixtures/recorder.ts";
import { open } from "../../../model/web/play/address.ts";

const directory = join(import.meta.dirname, "released");
const run = (...args: readonly string[]): Promise<Recording> =>
  recorded(args, { algorithms: registry, directory, width: 400 });

function readVotersLog(): Journal {
  const path = "0.6.0-mixed-logs/process-2-1799151721833.ndjson";
  return journalOf(path, readFileSync(join(directory, path), "utf8"), false);
}

test("Logs in which agreed voters talk to a fixed list are validated", async () => {
  const { status, out, err } = await run("validate", "0.6.0-mixed-logs");
  expect({ status, err }).toEqual({ status: 0, err: "" });
  expect(out).toContain("2 boots, 29 steps, 15 messages received; every step is a step");
});

test("In the state from which a log continues, only a peer with a fixed list stays marked", () => {
  const log = readVotersLog();
  const peers = [1, 3].map((process) => ({ process, isFixed: process === 1 }));
  const boot = { ...log.boot, resumed: { state: { peers }, durable: null, armed: [] } };
  const { resumed } = translateLog(registry["raft-production"]!.model.protocol, { ...log, boot }).boot;
  expect(resumed!.state).toEqual({ peers: [{ process: 1, isFixed: true }, { process: 3 }] });
});

test("The request `rival` in a log of version 0.4.0 only skips epochs", () => {
  const cluster = configure(readVotersLog());
  const state = agreedVoters.init(cluster);
  const epoch = state.forgotten + 66;
  const step = loggedVoters.step(cluster, state, { type: "request", request: { type: "rival", epoch } as never });
  expect(step).toEqual([{ ...state, forgotten: epoch, floor: epoch }]);
});

test("A log that leaves out a switch is validated with that switch off", async () => {
  const { status, out, err } = await run("validate", "0.6.0-switch-logs", "--crashed");
  expect({ status, err }).toEqual({ status: 0, err: "" });
  expect(out).toContain("2 boots, 6 steps, 3 messages received; every step is a step");
});

test("A trace that leaves out a switch is replayed with that switch off", async () => {
  const { status, out } = await run("replay", "0.6.0-switches.trace.json", "--model", "token-ring", "--json");
  const { parameters, difference } = JSON.parse(out);
  expect([status, difference]).toEqual([0, undefined]);
  expect(parameters).toEqual({ generations: false, skip: false, regenerate: true });
});

test("An explorer link that leaves out a switch opens with that switch off", () => {
  const { run: played, problem } = open('token-ring/calm/3/0/{"parameters":{"skip":true}}');
  const parameters = { generations: false, skip: true, regenerate: false };
  expect([problem, played.game.setting.changes]).toEqual([null, { parameters }]);
});
