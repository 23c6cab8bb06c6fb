// @module-tag long
import { expect, test } from "vitest";
import { atMostOneLeads } from "../../../../spec/claims/election.ts";
import { changed } from "../../../catalogue/entry.ts";
import { catalogue } from "../../../catalogue/index.ts";
import { calmScenario, type Decision, decide, retake, scheduleOf } from "../../index.ts";
import { withoutHunt } from "../../test/decide/quick.ts";

const cell = catalogue.find(({ id }) => id === "raft-production (priorities), calm")!;
const model = changed(cell.model, { claims: [atMostOneLeads([])] });
const { parameters } = cell;

function decideFastClock(extraTicks: number): Decision {
  const budget = { ...withoutHunt, graph: 1 };
  const options = { parameters, effort: "glance", maxStates: 20_000, triesRequests: false, budget } as const;
  return decide(model, { ...calmScenario, extraTicks }, options);
}

test("two leaders that need five extra ticks are found among few messages, and their run needs no bound", () => {
  const { verdict, evidence, trace } = decideFastClock(5).verdicts[0]!;
  expect(verdict).toBe("violated");
  expect(evidence.scenario.bounds).toEqual({ inflight: 3 });
  const taken = retake(model, { ...calmScenario, extraTicks: 5 }, scheduleOf(trace!), { parameters });
  expect(taken.decided.map(({ claim }) => claim)).toContain("at most one leads");
});

test("what holds among few messages gets no verdict from that", () => {
  const { verdict, evidence } = decideFastClock(1).verdicts[0]!;
  expect(verdict).toBe("undecided");
  expect(evidence.scenario.bounds).toEqual({});
});
