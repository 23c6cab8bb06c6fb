import { expect, test } from "vitest";
import { never } from "../../spec/claim.ts";
import { oneCanLeadAgain } from "../../spec/claims/recovery.ts";
import { send, setTimer } from "../../spec/effect.ts";
import type { Model } from "../../spec/model.ts";
import type { Protocol } from "../../spec/protocol.ts";
import type { Vocabulary } from "../../spec/vocabulary.ts";
import type { World } from "../../spec/world.ts";
import { anyModel } from "../catalogue/registry.ts";
import { finish } from "../checker/explore/explore.ts";
import { calmScenario, decide, explore } from "../checker/index.ts";
import { expectWalk } from "../checker/test/support/expect-walk.ts";
import { type Flaw, withFlaw } from "../cli/test/fixtures/flawed-usurpers.ts";
import { decideAnyEntry } from "./any-entry.ts";
import { entriesFor } from "./any-protocol.ts";
import { type CellResult, foundIn, hasRecovery, type RecoveryResult, recoveryOf, safetyOf } from "./cell-result.ts";

function decideCell(subject: Flaw | Model, crisis: string): CellResult & RecoveryResult {
  const model = typeof subject === "string" ? anyModel(withFlaw(subject)) : subject;
  const entry = entriesFor({ name: "mine", model, nodes: 2, bounds: {}, parameters: null, crises: [crisis] })[0]!;
  return foundIn([{ entry, answer: finish(decideAnyEntry(entry, true, { maxStates: 2_000 })) }]).find(hasRecovery)!;
}

test("a correct election with rising terms can recover, and its released fields still say undecided", {
  tags: ["long", "gate"],
}, () => {
  const cell = decideCell("none", "leader crash");
  expect(recoveryOf(cell)).toEqual({ word: "undecided", isWithinBounds: false, because: null, outlook: "can recover" });
  expect(cell.recovery).toMatchObject({ recovery: "undecided", stays: "undecided" });
  expect(cell.recovery.wayBack!.bounds["state.term"]).toBeGreaterThanOrEqual(2);
});

test("with equal timeouts it may loop, and the run is one of the naive explorer", { tags: ["long", "gate"] }, () => {
  const cell = decideCell("equal timeouts", "calm");
  expect(recoveryOf(cell)).toMatchObject({ word: "undecided", outlook: "may loop" });
  const { trace, scenario, steps } = cell.recovery.longRun!;
  expect(steps).toBeGreaterThan(25 * 30);
  expectWalk(withFlaw("equal timeouts"), scenario, trace);
});

test.for([
  ["none", "holds within bounds"],
  ["gives up", "undecided"],
] as const)(
  "diagrams and the graph agree on a way back beyond the bounds, with the flaw “%s”",
  { tags: ["long", "gate"] },
  ([flaw, verdict]) => {
    const model = { ...anyModel(withFlaw(flaw)), claims: [oneCanLeadAgain()] };
    const scenario = { ...calmScenario, losses: 1, bounds: { "state.term": 3 } };
    for (const options of [
      {},
      { strategy: "diagrams", rounds: true },
      { strategy: "diagrams", rounds: false },
    ] as const)
      expect(explore(model, scenario, options).verdicts[0]!.verdict).toBe(verdict);
  },
);

test("late messages and a fast clock outlast the longest timer, unless the algorithm is built in", () => {
  const protocol = { name: "mine", model: anyModel(withFlaw("none")), nodes: 2, bounds: {}, parameters: null };
  const listTicks = (isBuiltIn: boolean): unknown =>
    entriesFor({ ...protocol, isBuiltIn, crises: ["fast clock", "late messages"] }).map(
      ({ scenario }) => scenario.extraTicks || scenario.lateTicks,
    );
  expect(listTicks(false)).toEqual([4, 4]);
  expect(listTicks(true)).toEqual([3, 2]);
});

/** Process 1 leads for so many beats, and then takes the next epoch. Process 2 takes over after six silent beats. */
function countBeats(lease: number): Model {
  const protocol: Protocol<Counting> = {
    name: "counting",
    init: ({ self }) => ({ leads: self === 1, beats: 0, epoch: 0 }),
    durable: () => null,
    leadership: ({ self }, { leads, epoch }) => ({ leader: leads ? self : null, epoch }),
    timers: () => ({ beat: 1 }),
    step({ self }, state, { type }) {
      if (type === "receive") return [{ ...state, beats: 0 }];
      if (self === 2)
        return [{ ...state, beats: Math.min(6, state.beats + 1), leads: state.beats >= 6 }, setTimer("beat")];
      const beats = lease === 0 ? 1 : (state.beats + 1) % lease;
      return [{ beats, leads: beats > 0, epoch: state.epoch + Number(beats === 0) }, send(2, null), setTimer("beat")];
    },
  };
  return anyModel({ protocol, claims: [] });
}

interface Counting extends Vocabulary {
  readonly State: { readonly leads: boolean; readonly beats: number; readonly epoch: number };
  readonly Message: null;
  readonly Timer: "beat";
}

test.for(["fast clock", "late messages"])("the crisis %s outlasts a timeout that is counted", (crisis) => {
  expect(safetyOf(decideCell(countBeats(0), crisis)).word).toBe("two");
});

test("a leader whose lease runs out after a hundred ticks has not lasted", { tags: ["long", "gate"] }, () => {
  expect(recoveryOf(decideCell(countBeats(100), "calm")).outlook).toBe("may loop");
});

test("a violation with two late ticks is found, although the longer delay has too many states", {
  tags: ["long", "gate"],
}, () => {
  const isLate = ({ faults, processes }: World): boolean =>
    faults.lateTicks === 2 && processes.every(({ leadership }) => leadership.epoch === 6);
  const model = { ...anyModel(withFlaw("none")), claims: [never("late in the sixth term", isLate)] };
  const scenario = { ...calmScenario, nodes: 2, lateTicks: 9 };
  const maxStates = explore(model, { ...scenario, lateTicks: 2 }).states + 1;
  expect(decide(model, scenario, { strategy: "breadth", maxStates }).verdicts[0]!.verdict).toBe("undecided");
  expect(decide(model, scenario, { maxStates }).verdicts[0]!.verdict).toBe("violated");
});
