/**
 * Checks the record of breaking points. All rows are searched again, and compared with the matrix.
 * `runs.test.ts` replays their counterexamples.
 *
 * The searches add up to an hour on a busy machine, so the full run divides this file into many parts.
 */
import fc from "fast-check";
import { expect, test } from "vitest";
import { changed } from "../../catalogue/entry.ts";
import { catalogue, rows } from "../../catalogue/index.ts";
import { pinned } from "../../catalogue/pins.ts";
import { expectRecorded, isRecording } from "../../catalogue/test/recording.ts";
import { canonical, explore } from "../../checker/index.ts";
import { sharingChecks } from "../../checker/semantics/checked-calls.ts";
import { budgetIn } from "../../checker/semantics/scenario.ts";
import { addFaults } from "./faults.ts";
import { chooseLimit, pointsFile, readPoints } from "./recorded.ts";
import { findBreakingPoints, planSearch, type Search } from "./search.ts";

const keys = rows.map(({ id }) => id);
const recordedKeys = keys.filter((id) => id in readPoints());

function planRow(id: string): Search {
  const entries = catalogue.filter(({ row }) => row === id);
  const plan = planSearch(entries, { maxStates: chooseLimit(id) });
  return { ...plan, setting: { ...plan.setting, model: sharingChecks(plan.setting.model) } };
}

test.for(keys)("the row %s has the recorded breaking points", { tags: "long", timeout: 3_600_000 }, (id) => {
  const search = findBreakingPoints(planRow(id));
  let next = search.next();
  while (next.done !== true) next = search.next();
  // The number of states at which a search has ended is no result.
  const write = (points: unknown): string => JSON.stringify(points, (key, value) => (key === "states" ? 0 : value), 1);
  if (isRecording()) expectRecorded({ file: pointsFile, keys }, id, next.value);
  else expect(write(next.value)).toBe(write(readPoints()[id]));
});

test.each(recordedKeys)("%s agrees with its cells of the matrix", (id) => {
  const { faults } = readPoints()[id]!;
  for (const { name: fault, budgets } of planRow(id).faults) {
    const { thresholds } = faults.find((one) => one.fault === fault)!;
    const cell = catalogue.find(({ row, crisis }) => row === id && crisis === fault)!;
    const amount = budgets.length === 0 ? 1 : budgetIn(cell.scenario, budgets[0]!);
    const { verdicts } = pinned[cell.id]!;
    const breaksAt = (level: number): number => thresholds[level]?.broken?.amount ?? Number.POSITIVE_INFINITY;
    const [alone, apart] = [verdicts["at most one leads"]!, verdicts["epochs tell leaders apart"]!];
    if (alone === "holds") expect(breaksAt(0), fault).toBeGreaterThan(amount);
    if (alone.startsWith("violated")) expect(breaksAt(0), fault).toBeLessThanOrEqual(amount);
    if (alone.startsWith("violated") && apart.startsWith("violated"))
      expect(breaksAt(1), fault).toBeLessThanOrEqual(amount);
  }
});

test.each(recordedKeys)(
  "in %s, a search without reductions finds no violation where none is recorded",
  { tags: "long" },
  (id) => {
    const { setting, calm, faults, guarantees } = planRow(id);
    const kept = faults.flatMap((fault) => {
      const { thresholds } = readPoints()[id]!.faults.find((one) => one.fault === fault.name)!;
      return thresholds.flatMap(({ holdsUpTo }, level) => (holdsUpTo === null ? [] : { fault, holdsUpTo, level }));
    });
    for (const { fault, holdsUpTo, level } of fc.sample(fc.constantFrom(...kept), 2)) {
      const model = changed(setting.model, { claims: guarantees[level]!(calm.nodes)[0]! });
      const options = { parameters: setting.parameters, maxStates: 50_000, maxCells: 10_000 };
      const { verdicts } = explore(model, addFaults(calm, [[fault, holdsUpTo]]), options);
      expect(verdicts[0]!.verdict, `${fault.name} ${holdsUpTo}`).not.toBe("violated");
    }
  },
);

/** Found by `check` with single scenarios, apart from this search. The last number counts the broken guarantees. */
const knownViolations: readonly (readonly [row: string, amounts: Readonly<Record<string, number>>, broken: number])[] =
  [
    ["garcia-molina", { "paused process": 4 }, 2],
    ["garcia-molina", { "lost message": 2 }, 2],
    ["lease", { "paused process": 5 }, 1],
    ["lease", { "fast clock": 5 }, 1],
    ["record-lease", { "paused process": 5 }, 1],
    ["record-lease", { "fast clock": 5 }, 1],
    ["record-lease", { "late messages": 11 }, 1],
    ["omni-paxos", { "late messages": 4 }, 1],
    ["raft", { "lost message": 2 }, 1],
    ["raft", { "crash and return": 2 }, 1],
    ["raft-production", { amnesia: 1 }, 2],
    ["raft-production", { "lost write": 1 }, 2],
    ["token-ring", { amnesia: 2 }, 1],
    ["synod", { amnesia: 2 }, 1],
    ["paxos", { "lost write": 2 }, 2],
    ["omni-paxos", { partition: 2 }, 1],
    ["viewstamped", { "lost message": 2 }, 1],
    ["garcia-molina", { "crash and return": 1, "lost message": 1 }, 2],
    ["stoller", { "lost message": 1, "fast clock": 3 }, 1],
    ["omni-paxos", { amnesia: 1, "lost message": 1 }, 1],
  ];

test.for(knownViolations)("%s breaks at exactly %j", ([id, amounts, broken], { skip }) => {
  skip(!recordedKeys.includes(id), "the row is not recorded");
  const { faults, pairs } = readPoints()[id]!;
  const [[name, amount] = [], other] = Object.entries(amounts);
  if (other === undefined) {
    expect(faults.find(({ fault }) => fault === name)!.thresholds[broken - 1]?.broken?.amount).toBe(amount);
  } else {
    expect(pairs.found.find((pair) => canonical(pair.amounts) === canonical(amounts))?.broken).toBe(broken);
  }
});
