// @module-tag long
/** What the commands say of a livelock in which one term rises alone. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, onTestFinished, test, vi } from "vitest";
import { type Model, oneLeadsForGood, setTimer } from "../../../spec/index.ts";
import { finish } from "../../checker/explore/explore.ts";
import { decideAnyEntry } from "../../matrix/any-entry.ts";
import { entriesFor } from "../../matrix/any-protocol.ts";
import { foundIn, hasRecovery, recoveryOf } from "../../matrix/cell-result.ts";
import { breachCommandOf } from "../report/found.ts";
import model from "./fixtures/lonely-candidate.ts";
import { recorded } from "./fixtures/one-scenario.ts";

const folder = mkdtempSync(join(tmpdir(), "interregnum-rising-"));
afterAll(() => rmSync(folder, { recursive: true }));

const lonely = ["./lonely-candidate.ts", "--nodes", "2", "--crisis", "calm"];

test("without the declaration, `matrix` says may loop, and both its command and `check` show the long run", async () => {
  const { out } = await recorded(["matrix", ...lonely, "--max-states", "1000"]);
  expect(out).toMatch(/^calm .*may loop/m);
  const [, command] = /^npx interregnum (.*)/m.exec(out)!;
  expect((await recorded(command!.split(" "))).out).toMatch(/^calm, recovery: may loop\nA loop.*the beginning/ms);
  const checked = await recorded(["check", ...lonely, "--requests", "1", "--recovers"]);
  expect(checked.status).toBe(3);
  expect(checked.out).toContain("A long run that seems to violate “eventually one leader stays”");
  expect(checked.out).not.toContain("repeat forever");
});

test("with it, the trace is a counterexample that `replay` confirms, and refuses once it is changed", async () => {
  const file = join(folder, "trace.json");
  const asked = ["--requests", "1", "--saturation", "2", "--claim", "one-leads-for-good"];
  expect((await recorded(["check", ...lonely, ...asked, "--trace", "json", "--trace-out", file])).status).toBe(1);
  const replay = (): ReturnType<typeof recorded> => recorded(["replay", file, "--model", lonely[0]!]);
  expect((await replay()).out).toContain("repeat forever, each time with some epochs higher");
  writeFileSync(file, readFileSync(file, "utf8").replace(/"saturation": ?2/, '"saturation":9'));
  expect(await replay()).toMatchObject({ status: 1, out: expect.stringMatching(/does\s+not\s+end\s+where/) });
});

test("with it, `matrix` says stuck, and its command shows the loop", async () => {
  const file = join(folder, "declared.mjs");
  const claims = [...model.claims, oneLeadsForGood([])];
  vi.stubGlobal("modelOfTheTest", { ...model, claims, epochs: { ...model.epochs, saturation: 2 } });
  onTestFinished(() => void vi.unstubAllGlobals());
  writeFileSync(file, "export default globalThis.modelOfTheTest;");
  const { out } = await recorded(["matrix", file, ...lonely.slice(1), "--requests", "1", "--max-states", "1000"]);
  expect(out).toMatch(/^calm .*stuck/m);
  const [, command] = /^npx interregnum (.*)/m.exec(out)!;
  expect(await recorded(command!.split(" "))).toMatchObject({
    status: 1,
    out: expect.stringContaining("some epochs higher"),
  });
});

test("a loop of the calm row counts with a lost disk, too, and each row has a command for it", () => {
  const protocol = {
    name: "restless",
    init: () => 0,
    durable: () => null,
    leadership: (_: unknown, epoch: number) => ({ leader: null, epoch }),
    timers: () => ({ next: 1 }),
    step: (_: unknown, epoch: number) => [epoch + 1, setTimer("next")],
  };
  const epochs = { state: (epoch: number, shift: (epoch: number) => number) => shift(epoch), message: () => null };
  const restless = { protocol, epochs, claims: [] } as unknown as Model;
  const entries = entriesFor({ name: "restless", model: restless, nodes: 2, bounds: {}, parameters: undefined });
  const gathered = entries
    .filter(({ crisis }) => crisis === "calm" || crisis === "amnesia")
    .map((entry) => ({ entry, answer: finish(decideAnyEntry(entry, true, { maxStates: 100 })) }));
  const answers = foundIn(gathered)
    .filter(hasRecovery)
    .map((cell) => [recoveryOf(cell).word, breachCommandOf(cell)]);
  expect(answers).toEqual([
    ["stuck", expect.stringMatching(/--crisis calm --nodes 2 --recovers$/)],
    ["loops", expect.stringMatching(/--crisis amnesia --nodes 2 --recovers$/)],
  ]);
});
