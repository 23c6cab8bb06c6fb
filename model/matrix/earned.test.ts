// @module-tag long
/** Tries to refute every favourable cell of the matrix that rests on bounds, or on the length of a pause. */

import { describe, expect, test } from "vitest";
import { atMostOneLeads } from "../../spec/claims/election.ts";
import { epochsTellLeadersApart } from "../../spec/claims/fencing.ts";
import { catalogue, type Entry } from "../catalogue/index.ts";
import { pinned, pinnedRecoveries } from "../catalogue/pins.ts";
import { lookedAtForRecovery, recoveryClaimsFor } from "../catalogue/recoveries.ts";
import { createFacts } from "../checker/decide/facts.ts";
import { countWalkSteps, findFailover } from "../checker/decide/failover.ts";
import { isReplacedWithin } from "../checker/decide/replacement.ts";
import { finish } from "../checker/explore/explore.ts";
import { hunt } from "../checker/hunt/index.ts";
import { asymmetryOf } from "../checker/reduction/symmetry/asymmetry.ts";
import { checkModel } from "../checker/semantics/check-model.ts";
import { refuteBeyondBounds } from "../checker/test/support/refute.ts";
import { plainName } from "../output/text/words.ts";
import { type MapCell, mapOf } from "./map.ts";

const map = mapOf(pinned, pinnedRecoveries);
const cellOf = ({ row, crisis }: Entry): MapCell => map[row!]![plainName(crisis!)]!;
const wordOf = (entry: Entry): string => cellOf(entry).safety;
const favourable = catalogue.filter((entry) => entry.row !== null && ["one", "fenced"].includes(wordOf(entry)));

/**
 * The limit of states for each search with raised bounds. It is higher for the answer *one*: two leaders after a torn
 * step take a million states to find. INTERREGNUM_REFUTE in the environment multiplies it.
 */
function limitOf(entry: Entry): number {
  return (wordOf(entry) === "one" ? 1_500_000 : 100_000) * Number(process.env["INTERREGNUM_REFUTE"] ?? 1);
}

describe("the fault has its chance, and nothing worse is found beyond the bounds:", () => {
  test.for(favourable.filter((entry) => cellOf(entry).marks[0].isWithinBounds))("$id", (entry) => {
    const { id, model, scenario, parameters, relativeEpochs = false } = entry;
    const options = { parameters, relativeEpochs, symmetry: asymmetryOf(model, scenario) === null };
    expect(finish(findFailover(model, scenario, { ...options, maxStates: 3 * pinned[id]!.states }))).not.toBe(
      "missing",
    );
    const claims = [epochsTellLeadersApart().name, ...(wordOf(entry) === "one" ? [atMostOneLeads().name] : [])];
    const found = finish(
      refuteBeyondBounds(model, scenario, {
        ...options,
        claims,
        maxStates: limitOf(entry),
        steps: countWalkSteps(scenario),
      }),
    );
    expect(found.map(({ verdicts, scenario: { bounds } }) => [verdicts[0]!.claim, bounds])).toEqual([]);
  });
});

describe("where a pause gives one leader, a far longer one does, too:", () => {
  test.for(favourable.filter((entry) => entry.scenario.missedTicks > 0 && wordOf(entry) === "one"))("$id", (entry) => {
    const scenario = { ...entry.scenario, missedTicks: 30 };
    const options = { parameters: entry.parameters, claims: [atMostOneLeads().name], steps: 300, raisesBounds: false };
    expect(finish(refuteBeyondBounds(entry.model, scenario, options))).toEqual([]);
  });
});

describe("where a cell can recover, a leader is replaced within the bounds, and lasts in each long walk:", () => {
  const entries = catalogue.filter((entry) => entry.row !== null && cellOf(entry).marks[1].word === "can recover");
  test.for(entries.map(lookedAtForRecovery))("$id", (entry) => {
    const { model, scenario, parameters } = entry;
    const subject = { model, options: { parameters }, facts: createFacts() };
    expect(finish(isReplacedWithin(subject, scenario))).toBe(true);
    const unbounded = { ...scenario, bounds: {} };
    const grounds = [{ scenario: unbounded, claims: recoveryClaimsFor(entry).slice(0, 1) }];
    const question = { model: checkModel(model, "hunt"), parameters: parameters ?? model.parameters ?? null, grounds };
    expect(finish(hunt({ ...question, least: unbounded, moves: 50_000, seed: 1 }))).toEqual([]);
  });
});
