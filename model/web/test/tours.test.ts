// @module-tag long
/** Opens every cell of the map and every exhibit as the page does, and checks how its run ends. */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { isLiveness } from "../../../spec/claim.ts";
import { epochsTellLeadersApart } from "../../../spec/claims/fencing.ts";
import { oneCanLeadAgain } from "../../../spec/claims/recovery.ts";
import { catalogue } from "../../catalogue/index.ts";
import { pinned, pinnedRecoveries, pinnedRequests } from "../../catalogue/pins.ts";
import { registry } from "../../catalogue/registry.ts";
import { expectRecorded, isRecording } from "../../catalogue/test/recording.ts";
import { finish } from "../../checker/explore/explore.ts";
import type { Snapshot } from "../../checker/index.ts";
import { isBack } from "../../checker/trace/trace.ts";
import { type MapCell, mapOf } from "../../matrix/map.ts";
import { type Exhibit, playedExhibits } from "../../museum/index.ts";
import { nameAmong } from "../../output/text/claims.ts";
import { codesOf, placesOf } from "../play/address.ts";
import type { Showing } from "../play/ending.ts";
import { gameOf } from "../play/game.ts";
import { choicesAt, snapshotAt } from "../play/moves.ts";
import { leadersIn } from "../play/ordinary.ts";
import { type Run, traceIn } from "../play/run.ts";
import { listShowings, openCell, openExhibit, type Recorded } from "../play/tour.ts";
import { isFault } from "../play/why.ts";
import { awaitFollowers, findCellRuns, findExhibitRun, isOneWithoutRequests } from "./find-tours.ts";
import { loadBuilt, unloadBuilt } from "./scripts.ts";

const file = fileURLToPath(new URL("../play/tours.json", import.meta.url));
const recorded: Readonly<Record<string, Recorded>> = JSON.parse(readFileSync(file, "utf8"));
const cells = Object.entries(mapOf(pinned, pinnedRecoveries, pinnedRequests))
  .filter(([algorithm]) => algorithm in registry)
  .flatMap(([algorithm, row]) =>
    Object.entries(row).flatMap(([fault, cell]) =>
      listShowings(cell).map((showing) => [`map/${algorithm}/${fault}/${showing}`, cell, showing] as const),
    ),
  );
const keys = [...cells.map(([key]) => key), ...playedExhibits.map(({ name }) => `museum/${name}`)];

/** Checks the recorded run. `npm run record` replaces it, if it fails, by the first of some others that passes. */
function expectRun(key: string, check: (run: Recorded) => void, find: () => Iterable<Recorded>): void {
  const passes = (run: Recorded): boolean => {
    try {
      check(run);
      return true;
    } catch {
      return false;
    }
  };
  let run = recorded[key];
  if (isRecording() && (run === undefined || !passes(run))) for (run of find()) if (passes(run)) break;
  expect(run, "`npm run record -- tours.test` finds a run").toBeDefined();
  check(run!);
  expectRecorded({ file, keys }, key, run);
}

const listStates = ({ game, places }: Run): readonly Snapshot[] =>
  places.map((place) => snapshotAt(game.simulation, place));
const listEpochs = (state: Snapshot): readonly (number | undefined)[] =>
  state.processes.filter(({ process }) => leadersIn(state).includes(process)).map(({ leadership }) => leadership.epoch);

function isViolated({ game: { simulation }, places }: Run, claim: string, step = places.length - 1): boolean {
  const number = simulation.claims.findIndex(({ name }) => name === claim);
  expect(number).toBeGreaterThanOrEqual(0);
  return (simulation.violatedAt(places[step]!) & (1 << number)) !== 0;
}

/** The states of a loop. It must end where it began, except that all epochs may have risen. */
function expectLoop(run: Run): readonly Snapshot[] {
  expect(run.loopFrom).toBeDefined();
  const loop = listStates(run).slice(run.loopFrom);
  const [first, last] = [loop[0]!, loop.at(-1)!].map((state) => ({ ...state, histories: {} }));
  const { epochs } = run.game.algorithm.model;
  const rises = Array.from({ length: 40 }, (_, rise) => rise);
  expect(rises.some((rise) => isBack(first!, last!, { rise, epochs }))).toBe(true);
  return loop;
}

/** Whether the checker confirms that no continuation has exactly one leader. */
function isStuck(run: Run): boolean {
  const game = gameOf(run.game.setting, [oneCanLeadAgain()]);
  const search = game.simulation.exploringFrom(placesOf(game, codesOf(run)).at(-1)!, {
    maxStates: 20_000,
    generate: false,
  });
  return finish(search).verdicts[0]!.trace?.steps.length === 0;
}

/** The action by which a crisis shows. The others are properties of the network. */
const faultActions: Readonly<Record<string, string>> = {
  "leader crash": "crash",
  "store crash": "crash",
  "crash and return": "restart",
  amnesia: "amnesia",
  "lost message": "drop",
  "duplicated message": "duplicate",
  partition: "cut",
  "torn step": "tornStep",
  "lost write": "lostWrite",
  "paused process": "missedTick",
  "fast clock": "extraTick",
  "late messages": "lateTick",
};

function expectCell(cell: MapCell, showing: Showing, given: Recorded): void {
  const { run, problem, tour } = openCell(given, showing);
  const { title, mood, why } = tour!.ending!;
  const states = listStates(run);
  const end = states.at(-1)!;
  expect([problem, run.game.setting.algorithm, run.game.scenario.nodes]).toEqual([null, cell.row, 3]);
  expect(states.length).toBeLessThan(120);
  expect(why.length).toBeGreaterThan(40);
  expect(mood).toBe(showing === "example" ? "calm" : ["fenced", "returns"].includes(showing) ? "outdated" : "two");
  const isByRequest = showing === "fenced" && isOneWithoutRequests(cell);
  if (isByRequest) expect(why).toMatch(/In step \d+, process \d is asked/);
  else if (showing === "example" || showing === "fenced") expectFault(run, cell, showing);
  expectStory(run, why);
  const checks: Readonly<Record<Showing, () => void>> = {
    two: () => {
      expect(isViolated(run, epochsTellLeadersApart().name)).toBe(true);
      expect(states.length - 1).toBe(pinnedRecoveries[`${cell.row}, ${cell.crisis}`]!.stepsToTwo);
    },
    refused: () => {
      const loop = expectLoop(run);
      const greatest = Math.max(...(states.slice(0, run.loopFrom! + 1).flatMap(listEpochs) as number[]));
      for (const state of loop) expect(listEpochs(state).some((epoch) => epoch! < greatest)).toBe(true);
    },
    fenced: () => {
      expect(title).toMatch(/lead at once/);
      expect(isViolated(run, epochsTellLeadersApart().name)).toBe(false);
    },
    nobody: () => expect([states.flatMap(leadersIn), isStuck(run)]).toEqual([[], true]),
    stuck: () => expect([leadersIn(end).length === 1, isStuck(run)]).toEqual([false, true]),
    loops: () => expect(expectLoop(run).map((state) => leadersIn(state).length)).not.toContain(1),
    returns: () => {
      const counts = expectLoop(run).map((state) => leadersIn(state).length === 1);
      expect(new Set(counts).size).toBe(2);
    },
    example: () => {
      expect(title).toMatch(/ leads\.$/);
      expect(Math.max(...states.map((state) => leadersIn(state).length))).toBe(1);
      // It ends with a process that does not follow only if that lasts, and then says why it has recovered.
      expect(awaitFollowers(run.game, run.places)).toHaveLength(run.places.length);
      expect(why.includes("asks only that exactly one")).toBe(tour!.ending.text.includes("not follow"));
    },
  };
  checks[showing]();
}

/** The explanation names each fault of the run with its step, and tells no fault, loop or rest that the run lacks. */
function expectStory(run: Run, why: string): void {
  const { steps, initial } = traceIn(run);
  const faults = steps.filter(({ action }) => isFault(action));
  const told = [...why.matchAll(/In steps? ([\d, ]+(?:and \d+)?)/g)].flatMap(([, list]) =>
    list!.match(/\d+/g)!.map(Number),
  );
  expect(told).toEqual(expect.arrayContaining(faults.map(({ step }) => step)));
  if (faults.length > 0) expect(why).not.toContain("has no fault");
  else expect(why).not.toMatch(/crashes|fault happens/);
  expect(why.includes("can repeat forever")).toBe((run.loopFrom ?? steps.length) < steps.length);
  if (why.includes("keeps taking steps")) expect(run.loopFrom).toBeLessThan(steps.length);
  const { processes } = steps.at(-1)?.after ?? initial;
  const pending = processes.flatMap(({ timers, inbox }) => [...Object.keys(timers), ...inbox]);
  if (why.includes("No timer is set")) expect(pending).toEqual([]);
}

function expectFault({ game, places }: Run, { crisis }: MapCell, showing: Showing): void {
  const wanted = faultActions[crisis];
  const types = places.map(({ from }) => from?.taken.action.type);
  const isOffered = places.some((place) =>
    choicesAt(game.simulation, place).some(({ action }) => action.type === wanted),
  );
  // No tick can go wrong without timers, and no write can be lost without a disk.
  if (wanted === undefined || (showing === "example" && /Tick|Write/.test(wanted) && !isOffered)) return;
  // The shortest run to two leaders may get there before the process is back.
  const accepted = showing === "fenced" && game.scenario.crashes > 0 ? [wanted, "crash"] : [wanted];
  expect(
    types.some((type) => accepted.includes(type!)),
    wanted,
  ).toBe(true);
}

test("Every recorded run belongs to a cell or an exhibit", () => {
  expect(Object.keys(recorded).filter((key) => !keys.includes(key))).toEqual([]);
  expect(cells.length).toBeGreaterThan(300);
});

describe("A cell opens a run that ends as it promises", () => {
  test.each(cells)("%s", (key, cell, showing) => {
    const entry = catalogue.find(({ row, crisis }) => row === cell.row && crisis === cell.crisis)!;
    expectRun(
      key,
      (run) => expectCell(cell, showing, run),
      () => findCellRuns(entry, showing),
    );
  });
});

function expectExhibit(exhibit: Exhibit, given: Recorded): void {
  const [buggy, mended] = [true, false].map((isBuggy) =>
    openExhibit({ ...exhibit, path: `museum/${exhibit.name}` }, given, isBuggy),
  );
  const { run, tour, problem } = buggy!;
  expect([problem, run.places.length - 1]).toEqual([null, exhibit.steps]);
  expect(tour!.ending).toMatchObject({
    mood: "two",
    title: expect.stringContaining(nameAmong(exhibit.claim, run.game.simulation.claims)),
    why: exhibit.story[0],
  });
  expect(tour!.marked).toBeGreaterThanOrEqual(0);
  expect(mended!.tour!.ending).toMatchObject({ mood: "calm", why: expect.stringMatching(/step \d+|at the start/) });
  expect(mended!.tour!.ending.why).toMatch(/With the bug, [^.]{12,}.*\. With the fix, [^.]{8,}/);
  expect(mended!.run.places.length).toBeGreaterThanOrEqual(tour!.marked!);
  if (isLiveness(run.game.simulation.claims[0]!)) expectLoop(run);
  else {
    expect(isViolated(run, exhibit.claim)).toBe(true);
    expect(mended!.run.places.filter((_, step) => isViolated(mended!.run, exhibit.claim, step))).toEqual([]);
  }
}

describe("An exhibit ends with its violation and the reason, and the same steps are harmless when it is mended", () => {
  beforeAll(() => void loadBuilt("museum.js"));
  afterAll(unloadBuilt);

  test.each(playedExhibits.map((exhibit) => [exhibit.name, exhibit] as const))("%s", (name, exhibit) => {
    expectRun(
      `museum/${name}`,
      (run) => expectExhibit(exhibit, run),
      () => [findExhibitRun(exhibit)],
    );
  });
});
