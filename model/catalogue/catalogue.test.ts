/**
 * Explores each entry of the catalogue, and compares everything that is recorded about it: counts, verdicts, traces
 * of known failures, its recovery, and its cell of the matrix. Other tests read the pinned results.
 */
import { describe, expect } from "vitest";
import { asDecided, isElsewhere, replaceResults } from "../checker/decide/index.ts";
import { finish } from "../checker/explore/explore.ts";
import { type Exploration, exploring } from "../checker/index.ts";
import { sharingChecks } from "../checker/semantics/checked-calls.ts";
import { plainly } from "../cli/process/terminal.ts";
import { type CellResult, safetyOf, shownOf } from "../matrix/cell-result.ts";
import { decideRecorded, decideRecovery, tryWholeFault } from "../matrix/recorded.ts";
import { plainName } from "../output/text/words.ts";
import { traceLines } from "../output/trace/lines.ts";
import type { NonClaim } from "./entry.ts";
import { exploringOnFifo, optionsOf } from "./explore-entry.ts";
import { catalogue, type Entry, pinOf } from "./index.ts";
import { countKnownRuns } from "./known-runs.ts";
import { nonClaims } from "./non-claims.ts";
import { pinnedFile, recoveriesFile } from "./pins.ts";
import { testEach } from "./test/each-entry.ts";
import { expectRecorded, isRecording } from "./test/recording.ts";
import { isLeftToCommand, recoveryPinOf } from "./test/recovery-pin.ts";

const pins = { file: pinnedFile, keys: catalogue.map(({ id }) => id) };
const recoveries = { file: recoveriesFile, keys: catalogue.filter(({ row }) => row !== null).map(({ id }) => id) };

/** The most states of an entry in `npm test` and in the gate. If the gate takes too long, lower its number first. */
const mostStates = { short: 500, gate: 20_000 } as const;

describe("the results are the recorded ones, and no claim is violated:", () => {
  testEach(catalogue, expectRecordedResults, mostStates.short, (states) => (states <= mostStates.gate ? ["gate"] : []));
});

async function expectRecordedResults(id: string, given: Entry): Promise<void> {
  // A record is made without shared checks, so that it confirms the results with them.
  const entry = isRecording() ? given : { ...given, model: sharingChecks(given.model) };
  const exploration = finish(exploring(entry.model, entry.scenario, { ...optionsOf(entry), toTheEnd: true }));
  expect(exploration.stopped).toBeNull();
  const failing = exploration.verdicts.filter(({ claimed, verdict }) => claimed && verdict === "violated");
  expect(failing.map(({ claim }) => claim)).toEqual([]);
  expectRecorded(pins, id, pinOf(exploration));

  const failures = nonClaims.filter((one) => one.entry === id);
  const found = addTracesOnFifo(entry, exploration, failures);
  for (const failure of failures) await expectTrace(found, failure);
  if (entry.row === null) return;
  if (!isRecording() && isLeftToCommand(entry)) return;

  const recovery = finish(decideRecovery(entry));
  const tested = testBounds(found);
  const stepping = finish(tryWholeFault(entry, tested.exploration.verdicts, {}));
  expectRecorded(recoveries, id, recoveryPinOf({ ...tested, ...stepping, recovery }, recovery));
}

/** Adds what the pipeline and the known runs show beyond the bounds of a cell, and whether these have passed their test. */
function testBounds(found: CellResult): CellResult {
  const { entry, exploration } = found;
  if (exploration.exhaustive) return found;
  const { safety, isUnearned } = finish(decideRecorded(entry, { safety: true, recovery: false, isBrief: true }, {}));
  const beyond = safety!.exploration.verdicts.filter((one) => isElsewhere(one, entry.scenario));
  const known = countKnownRuns(entry.model, replaceResults(exploration, beyond));
  return { ...found, exploration: known, ...(isUnearned && { isUnearned }) };
}

/** Looks for easier traces of the known failures, and of the claim that the matrix shows. */
function addTracesOnFifo(entry: Entry, exploration: Exploration, failures: readonly NonClaim[]): CellResult {
  const found = { entry, exploration: asDecided(exploration), onFifo: null };
  const { word, because } = safetyOf(found);
  const shown = [...failures.map(({ claim }) => claim), ...(word === "two" ? [because] : [])];
  const verdicts = exploration.verdicts.filter(({ claim }) => shown.includes(claim));
  const search = exploringOnFifo(entry.model, { ...exploration, verdicts }, optionsOf(entry));
  return search === null ? found : { ...found, onFifo: finish(search) };
}

async function expectTrace(found: CellResult, { entry, claim, story }: NonClaim): Promise<void> {
  const { claimed, trace, steps } = shownOf(found, claim).verdict;
  expect(claimed, "it must not be claimed where it is known to fail").toBe(false);
  expect(trace!.steps).toHaveLength(steps!);
  const lines = [`${entry}: not “${claim}”`, story, "", ...traceLines(trace!, { width: 100, paint: plainly })];
  await expect(`${lines.join("\n")}\n`).toMatchFileSnapshot(`traces/${plainName(`${entry} ${claim}`)}.txt`);
}
