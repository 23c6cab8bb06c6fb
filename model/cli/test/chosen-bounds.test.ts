// @module-tag long
/** What the commands say of a protocol that has no end and declares no bound. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { recorded, recordedAsJson } from "./fixtures/one-scenario.ts";

const folder = mkdtempSync(join(tmpdir(), "interregnum-bounds-"));
afterAll(() => rmSync(folder, { recursive: true }));

const ballots = ["./ballots.ts", "--nodes", "2", "--crisis", "partition"];
const few = ["--max-states", "2000"];

test("`matrix` names its bound, which `check` takes and confirms", async () => {
  const { out, status } = await recorded(["matrix", ...ballots, ...few, "--safe", "--notes"]);
  expect(status).toBe(3);
  expect(out).toMatch(/^partition +\(?fenced ≤.*holds ≤ +seen\.ballot ≤ \d+$/m);
  expect(out).toMatch(/Undecided \(exit status 3\): no broken promise was found\. The checker chose\sthe\sbounds/);
  const [, most] = /^state\.seen\.ballot ≤ (\d+): partition\.$/m.exec(out)!;
  const checked = await recordedAsJson(["check", ...ballots, "--bound", `state.seen.ballot=${most}`]);
  expect(checked).toMatchObject({ status: 0, byClaim: { "one leader per epoch": { verdict: "holds within bounds" } } });
});

test("`docs` names its bound on the page", async () => {
  await recorded(["docs", ...ballots, ...few, "--out", folder]);
  const page = readFileSync(join(folder, "ballots.md"), "utf8");
  expect(page).toMatch(/^\| partition \| ✓\s≤ \|$/m);
  expect(page).toMatch(/all states with state&#46;seen&#46;ballot ≤ \d+/);
});

test("`check` advises no number for a bound that it has not tested", async () => {
  // A single process is never replaced.
  const { out, err } = await recorded(["check", "./ballots.ts", "--nodes", "1", ...few]);
  const text = `${err} ${out}`.replace(/\s+/g, " ");
  expect(text).toContain("use --bound state.seen.ballot=N. N must be high enough to replace a leader.");
  expect(text).not.toMatch(/--bound \S+=\d/);
});
