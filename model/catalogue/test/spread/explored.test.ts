/** Explores the reducers of `spread`. Also changes their lines, to see that each claim can fail. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import * as round from "../../../../impl/hosts/store/spread/reducer/round.ts";
import * as seat from "../../../../impl/hosts/store/spread/reducer/seat.ts";
import * as share from "../../../../impl/hosts/store/spread/reducer/share.ts";
import { loadPlanted } from "../../../../impl/hosts/test/schedules/planted.ts";
import type { Model } from "../../../../spec/model.ts";
import { calmScenario, explore, type Scenario } from "../../../checker/index.ts";
import { exploreNaively } from "../../../checker/test/naive/explore.ts";
import { anyModel } from "../../registry.ts";
import { createSpreadModel } from "./claims.ts";
import { createSeatModel } from "./seat.ts";
import type { Setting } from "./surroundings.ts";

const page = readFileSync(join(import.meta.dirname, "../../../../docs/invariants/hosts/spread.md"), "utf8");
const reducers = { ...round, ...share, ...seat };

/**
 * Any process can be slow at any moment. One that "pauses" is so slow that it aborts its work, and the others may end
 * its lease. One that "is quiet" keeps its lease, but another one coordinates beside it. One that "has a clock that is
 * ahead" lets the epoch of its next assignment jump. "Returns", "throws" and "hangs" are what the work does.
 */
const settings = {
  start: { keys: ["ab", "ab"], settled: 0, kinds: [], faults: 0 },
  join: { keys: ["ab", "ab"], settled: 1, kinds: ["crashes", "is quiet", "gets no answer"], faults: 1 },
  pause: { keys: ["ab", "ab"], settled: 2, kinds: ["pauses"], faults: 1 },
  deployment: { keys: ["ab", "bc", "a"], settled: 2, kinds: [], faults: 0 },
  "two faults": { keys: ["a", "a"], settled: 1, kinds: ["crashes", "pauses"], faults: 2, isCoarse: true },
  "three processes": {
    keys: ["abc", "abc", "abc"],
    settled: 2,
    kinds: ["crashes", "pauses"],
    faults: 1,
    isCoarse: true,
  },
  changes: { keys: ["ab", "ab"], settled: 1, kinds: ["closes", "drops a key", "returns"], faults: 2, isCoarse: true },
  "new processes": {
    keys: ["ab", "ab"],
    settled: 0,
    kinds: ["crashes", "is new again"],
    faults: 1,
    isCoarse: true,
    areNew: true,
  },
  "odd key": {
    keys: ["a", "a"],
    settled: 1,
    kinds: ["crashes", "pauses"],
    faults: 1,
    isCoarse: true,
    prefersLast: true,
  },
  clocks: { keys: ["a", "a"], settled: 0, kinds: ["crashes", "has a clock that is ahead"], faults: 2, isCoarse: true },
  "bad work": { keys: ["a", "a"], settled: 2, kinds: ["pauses", "throws", "hangs"], faults: 2, isCoarse: true },
} as const satisfies Record<string, Setting>;
type Name = keyof typeof settings | "seat";

const expectedStates: Record<Name, number> = {
  seat: 11_609,
  start: 12_921,
  join: 6_785,
  pause: 30_189,
  deployment: 5_156,
  "two faults": 15_687,
  "three processes": 39_115,
  changes: 11_392,
  "new processes": 10_226,
  "odd key": 1_423,
  clocks: 5_810,
  "bad work": 9_078,
};

function prepare(name: Name, used: typeof reducers): { readonly model: Model; readonly scenario: Scenario } {
  const model = name === "seat" ? createSeatModel(used, 4) : createSpreadModel(used, settings[name]);
  const requests = name === "seat" ? 0 : settings[name].faults;
  return { model: anyModel(model), scenario: { ...calmScenario, nodes: 1, timing: "asynchronous", requests } };
}

describe("every claim holds and has its witness, in the expected number of states", { tags: "long" }, () => {
  for (const name of ["seat", ...Object.keys(settings)] as Name[]) {
    test(name, { tags: name === "seat" || name === "start" ? ["gate"] : [] }, () => {
      const { model, scenario } = prepare(name, reducers);
      const { verdicts, states, transitions, exhaustive } = explore(model, scenario);
      expect(verdicts.filter(({ verdict }) => verdict !== "holds").map(({ claim }) => claim)).toEqual([]);
      expect([verdicts.length, exhaustive]).toEqual([2 * model.claims.length, true]);
      expect(exploreNaively({ ...model, claims: [] }, scenario)).toMatchObject({ states, transitions });
      expect(states).toBe(expectedStates[name]);
    });
  }
});

/** A mistake, its setting, the first words of the claim that detects it, and the file with its change. */
const mistakes: readonly (readonly [
  name: string,
  setting: Name,
  claim: string,
  file: string,
  from: string,
  to: string,
])[] = [
  ["a late answer counts", "seat", "while a process", "seat", "!answer.isInTime || ", ""],
  ["a tenure never ends", "seat", "while a process", "seat", '{ type: "extend" }, ', ""],
  ["an old answer counts", "seat", "after a process", "seat", " && isSame(state.attempt, event.attempt)", ""],
  [
    "a seat is left while it is being taken",
    "seat",
    "after a process",
    "seat",
    'state.phase === "none" ? [state, {',
    'state.phase !== "holding" ? [noSeat, {',
  ],
  [
    "a key starts again in its old epoch",
    "bad work",
    "one owner",
    "share",
    "epoch > share.seen",
    "epoch >= share.seen",
  ],
  [
    "every owner gets the first epoch",
    "join",
    "one owner",
    "assign",
    "owner: seat, epoch }",
    "owner: seat, epoch: 1 }",
  ],
  [
    "an assignment does not jump with its keys",
    "clocks",
    "one owner",
    "assign",
    "before : { epoch, members",
    "before : { epoch: before.epoch + 1, members",
  ],
  ["an old report frees a key", "start", "at most one", "assign", "standing.seen < epoch || ", ""],
  [
    "a missing report frees a key",
    "join",
    "a move waits",
    "assign",
    "standing === null || standing.seen < epoch || standing.held.has(key)",
    "standing !== null && (standing.seen < epoch || standing.held.has(key))",
  ],
  ["a seat that was not read counts as free", "join", "at most one", "round", "!leases.has(seat) || ", ""],
  ["a late process is evicted", "join", "at most one", "round", 'seat.age === "expired"', 'seat.age !== "fresh"'],
  [
    "a new lease uses the keys of the old one",
    "changes",
    "one owner",
    "share",
    "members.find(({ lease }) => lease === share.member?.lease)?.seat",
    "share.member?.seat",
  ],
  ["a move does not wait", "join", "a move waits", "share", ' || run.status === "stopping"', ""],
  ["close does not wait", "changes", "a move waits", "share", " && !after.runs.some(isHeld)", ""],
  ["a process drops its lease after a pause", "three processes", "a move waits", "round", ", lease: seen.lease!", ""],
  [
    "a key starts beside its work from an earlier lease",
    "bad work",
    "a process owns",
    "share",
    " && !busy.has(key)",
    "",
  ],
  ["a key starts after it was dropped", "changes", "a process owns", "share", " && accepted.has(key)", ""],
  ["a key starts beside its stuck work", "bad work", "a process owns", "share", 'stopping: "stuck"', "stopping: null"],
  ["nothing is revoked", "join", "eventually", "assign", "entry.owner !== seat", "false"],
  ["shares may differ by two", "join", "eventually", "balance", "weigh(receiver) <= 1", "weigh(receiver) <= 3"],
  ["a dead coordinator is not noticed", "join", "eventually", "round", ' && seen.age === "fresh"', ""],
  [
    "keys move without end",
    "bad work",
    "eventually",
    "balance",
    "deal(entries, takers, name)",
    'deal(entries, takers, entries[0]?.owner === 0 ? "orders" : name)',
  ],
];

describe("a planted mistake is detected", { tags: "long" }, () => {
  test.each(mistakes)("%s", async (_, name, words, file, from, to) => {
    const locate = (each: string): string => `store/spread/reducer/${each}.ts`;
    const loading = ["round", "share", "seat"].map((each) => loadPlanted(locate(each), [locate(file), from, to]));
    const { model, scenario } = prepare(name, Object.assign({}, ...(await Promise.all(loading))));
    // The search would go on for a witness that the mistake has made unreachable.
    const { witness: _witness, ...claim } = model.claims.find((each) => each.name.startsWith(words))!;
    expect(explore({ ...model, claims: [claim] }, scenario).verdicts).toMatchObject([{ verdict: "violated" }]);
  });
});

test("each claim has a planted mistake and a witness, and stands on the page", () => {
  for (const { name, witness } of (["seat", "start"] as const).flatMap(
    (each) => prepare(each, reducers).model.claims,
  )) {
    expect(mistakes.filter(([, , words]) => name.startsWith(words))).not.toEqual([]);
    expect(witness).toBeDefined();
    expect(page).toContain(`\n- ${name}\n`);
  }
});
