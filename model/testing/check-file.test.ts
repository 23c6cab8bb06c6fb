// @module-tag long
// @module-tag gate
/** `checkAllStates` with the URL of a file. It runs the built command. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, expect, test, vi } from "vitest";
import { writeMajority, writeMonarchy } from "../cli/test/fixtures/elections.ts";
import { checkAllStates } from "./index.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum file #"));
afterAll(() => rmSync(directory, { recursive: true }));
let files = 0;

function save(source: string): URL {
  const file = join(directory, `model-${files++}.mjs`);
  writeFileSync(file, source);
  return pathToFileURL(file);
}

const safety = "oneLeaderPerEpoch(), oneLeadsForGood([])";

test("It follows terms, so a correct election needs no bound", async () => {
  const { verdicts } = await checkAllStates(save(writeMajority({ claims: safety })));
  expect(verdicts.map(({ claim, verdict }) => [claim, verdict])).toEqual([
    ["one leader per epoch", "holds"],
    ["epochs tell leaders apart", "holds"],
  ]);
});

test("It tries the promised faults, unless some are given", async () => {
  const file = save(writeMajority({ claims: safety, durable: "{ term: state.term }" }));
  await expect(checkAllStates(file)).rejects.toThrow(/Violated: .*one leader per epoch[\s\S]*restarts/);
  const { scenario } = await checkAllStates(file, { faults: { crashes: 1, network: "unordered" } });
  expect(scenario).toMatchObject({ crashes: 1, restarts: 0, network: "unordered" });
  await expect(checkAllStates(file, { faults: { crashes: 1, restarts: 1 } })).rejects.toThrow("Violated");
});

test("It fails for an implied promise, and says how to promise less", async () => {
  await expect(checkAllStates(save(writeMonarchy("atMostOneLeads()")))).rejects.toThrow("oneLeadsForGood([calm]),");
});

test("An open promise is no pass", async () => {
  const file = save(writeMajority({ beat: "{ ...state, log: [...(state.log ?? []), 0] }" }));
  await expect(checkAllStates(file, { maxStates: 500 })).rejects.toMatchObject({ code: "testing-undecided" });
});

test("Bad input has the error of the command", async () => {
  await expect(checkAllStates(join(directory, "missing.ts"))).rejects.toThrow(/missing\.ts/);
  const file = save(writeMonarchy("atMostOneLeads()"));
  await expect(checkAllStates(file, { claims: ["at most on leads"] })).rejects.toThrow(/at.most.one.leads/);
});

test("A signal ends a check that never returns, and its process", async () => {
  const note = join(directory, "pid");
  const file = save(`import { writeFileSync } from "node:fs";
    writeFileSync(${JSON.stringify(note)}, String(process.pid));
    for (;;);`);
  const controller = new AbortController();
  const checking = checkAllStates(file, { signal: controller.signal });
  const patience = { timeout: 20_000 };
  const pid = await vi.waitFor(() => Number(/\d+/.exec(readFileSync(note, "utf8"))![0]), patience);
  controller.abort();
  await expect(checking).rejects.toMatchObject({ name: "AbortError" });
  await vi.waitFor(() => expect(() => process.kill(pid, 0)).toThrow(), patience);
});
