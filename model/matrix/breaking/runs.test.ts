/** Replays every known and every recorded counterexample, and compares the tables with them. */

import { writeFileSync } from "node:fs";
import { afterAll, describe, expect, test } from "vitest";
import { changed } from "../../catalogue/entry.ts";
import { catalogue, type Row, rows } from "../../catalogue/index.ts";
import { readRuns, type StoredRun } from "../../catalogue/known-runs.ts";
import { isSteppingDown, leadersClaims, steppingDownClaims, withClaims } from "../../catalogue/leaders.ts";
import { pinned, pinnedRecoveries } from "../../catalogue/pins.ts";
import { registry } from "../../catalogue/registry.ts";
import { isRecording } from "../../catalogue/test/recording.ts";
import { calmScenario, canonical, retake, type Scenario, scheduleOf, type Verdict } from "../../checker/index.ts";
import { budgetIn, budgetNames } from "../../checker/semantics/scenario.ts";
import { writeCommand } from "../../cli/report/breaking-points.ts";
import { recorded } from "../../cli/test/fixtures/recorder.ts";
import { plainName } from "../../output/text/words.ts";
import { mapOf } from "../map.ts";
import { formatMark } from "../marks.ts";
import { addFaults } from "./faults.ts";
import type { Run } from "./probe.ts";
import { listRuns, readPoints } from "./recorded.ts";
import { planSearch } from "./search.ts";

const file = new URL("runs.jsonl", import.meta.url);
const [known, stored, points, map] = [readRuns(), readRuns(file), readPoints(), mapOf(pinned, pinnedRecoveries)];
const [alone, apart] = leadersClaims().map(({ name }) => name) as [string, string];
const parametersOf = ({ parameters, model }: Row): unknown => parameters ?? model.parameters ?? null;

function belongsTo(row: Row, { algorithm, schedule }: StoredRun): boolean {
  return algorithm === row.algorithm && canonical(schedule.parameters) === canonical(parametersOf(row));
}

/** Whether the steps are possible in a scenario, and violate the claim. */
function isViolation(row: Row, { claim, schedule, loop }: StoredRun, changes: Partial<Scenario>): boolean {
  const scenario = { ...calmScenario, ...changes, bounds: {} };
  const claims = withClaims(row.model, [...leadersClaims(), ...steppingDownClaims(scenario.nodes)]);
  const model = changed(row.model, { claims });
  const options = { claims: [claim], parameters: parametersOf(row), ...(loop && { endless: { claim, ...loop } }) };
  const { refused, decided, doubt } = retake(model, scenario, schedule, options);
  return refused === null && (loop === undefined ? decided.some((one) => one.claim === claim) : doubt === null);
}

/** Runs the command of a violation. */
async function search(row: Row, run: Run): Promise<StoredRun> {
  const args = writeCommand(row, run).split(" ").slice(2);
  const { out } = await recorded([...args.map((word) => word.replace(/^'(.*)'$/, "$1")), "--json"], {
    algorithms: registry,
  });
  const trace = (JSON.parse(out).verdicts as Verdict[]).find(({ claim }) => claim === run.claim)!.trace!;
  const { repeatsFrom, epochsRise = 0 } = trace;
  const loop = repeatsFrom === undefined ? {} : { loop: { repeatsFrom, epochsRise: epochsRise > 0 } };
  return { algorithm: row.algorithm, claim: run.claim, scenario: run.scenario, ...loop, schedule: scheduleOf(trace) };
}

describe("every recorded counterexample is replayed:", () => {
  const kept = new Map(rows.map((row) => [row.id, stored.filter((run) => belongsTo(row, run))]));
  afterAll(() => {
    const lines = [...kept.values()].flat().map((run) => `${JSON.stringify(run)}\n`);
    if (isRecording()) writeFileSync(file, lines.join(""));
  });

  test.for(rows)("$id", { tags: "long" }, async (row) => {
    const replayed: StoredRun[] = [];
    for (const run of listRuns(points[row.id]!)) {
      const key = canonical([run.claim, run.scenario]);
      let found = kept.get(row.id)!.find(({ claim, scenario }) => canonical([claim, scenario]) === key);
      if (isRecording() && (found === undefined || !isViolation(row, found, run.scenario)))
        found = await search(row, run);
      expect(found && isViolation(row, found, run.scenario), `${key}; \`npm run record\` finds its steps`).toBe(true);
      replayed.push(found!);
    }
    kept.set(row.id, replayed);
  });
});

test.for(known)("the known run of $algorithm violates “$claim”", (run) => {
  expect(isViolation(rows.find((row) => belongsTo(row, run))!, run, run.scenario)).toBe(true);
});

test("the known run of record-lease needs a version to come back, which no real store allows", () => {
  const run = known.find(({ algorithm }) => algorithm === "record-lease")!;
  const parameters = { versions: 24 };
  const row = { ...rows.find(({ id }) => id === "record-lease")!, parameters };
  const { refused } = retake(
    row.model,
    { ...calmScenario, ...run.scenario },
    { ...run.schedule, parameters },
    { parameters },
  );
  expect(refused?.why).toMatch(/^no message .*"version":0/);
});

test.for(rows)(
  "no cell and no breaking point of $id is better than a counterexample",
  { tags: ["long", "gate"] },
  (row) => {
    const entries = catalogue.filter((entry) => entry.row === row.id);
    const { calm, faults } = planSearch(entries, { maxStates: 0 });
    const runs = [...known, ...stored].filter((run) => belongsTo(row, run) && run.schedule.processes.length === 3);
    const findRuns = (scenario: Scenario, isWanted: (claim: string) => boolean): readonly unknown[] =>
      runs
        .filter((run) => isWanted(run.claim))
        .filter((run) => budgetNames.every((name) => !run.scenario[name] || budgetIn(scenario, name) > 0))
        .filter((run) => isViolation(row, run, scenario))
        .map(({ claim, scenario }) => [claim, scenario]);
    for (const fault of faults) {
      const { thresholds, safeWrites } = points[row.id]!.faults.find((one) => one.fault === fault.name)!;
      const [one, fenced] = [thresholds[0], safeWrites ?? thresholds[1]];
      for (const [claim, threshold] of [[alone, one] as const, [apart, fenced] as const]) {
        const amount = threshold?.searchedUpTo ?? null;
        if (amount === null) continue;
        expect(
          findRuns(addFaults(calm, [[fault, amount]]), (name) => name === claim),
          fault.name,
        ).toEqual([]);
      }
      const { safety, recovery, marks } = map[row.id]![plainName(fault.name)]!;
      const isMissed = (claim: string): boolean =>
        isSteppingDown(claim)
          ? !["refused", "stuck"].includes(recovery)
          : safety !== "two" && !(claim === alone && safety.startsWith("fenced"));
      expect(findRuns(entries.find(({ crisis }) => crisis === fault.name)!.scenario, isMissed), fault.name).toEqual([]);
      // If more of a fault gives two, a better cell is luck.
      if (fenced?.broken && safety !== "two") expect(formatMark(marks[0]), fault.name).toMatch(/^\(|undecided|or two/);
    }
  },
);
