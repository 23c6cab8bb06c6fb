/**
 * Compares the catalogue with the pinned results. `INTERREGNUM_PIN=1` in the environment rewrites them. They
 * are reviewed as a diff, and a commit that changes one says why.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, describe, expect, test } from "vitest";
import { isLiveness } from "../../spec/claim.ts";
import { exploreNaively } from "../checker/test/naive/explore.ts";
import { catalogue, type Entry, explored, type Pin, pinOf } from "./index.ts";
import { testEach } from "./test/each-entry.ts";

const file = new URL("./pinned.json", import.meta.url);
const isPinning = process.env["INTERREGNUM_PIN"] === "1";
const pinned = (isPinning ? {} : JSON.parse(readFileSync(file, "utf8"))) as Record<string, Pin>;
const found: Record<string, Pin> = {};

/**
 * Entries with up to this many states are also explored naively. INTERREGNUM_TWIN in the environment sets
 * another limit.
 */
const mostStatesForTheTwin = Number(process.env["INTERREGNUM_TWIN"] ?? 2500);

afterAll(() => {
  if (isPinning) writeFileSync(file, `${JSON.stringify(found, null, 2)}\n`);
});

test("every entry has a unique name, and only entries are pinned", () => {
  const ids = catalogue.map(({ id }) => id);
  expect(new Set(ids).size).toBe(ids.length);
  if (!isPinning) expect(Object.keys(pinned).sort()).toEqual([...ids].sort());
});

describe("the results are the pinned ones, and no claim is violated", () => {
  const check = (id: string, entry: Entry): void => {
    const exploration = explored(entry);
    found[id] = pinOf(exploration);
    if (!isPinning) expect(found[id]).toEqual(pinned[id]);
    expect(exploration.stopped).toBeNull();
    const failing = exploration.verdicts.filter(({ claimed, verdict }) => claimed && verdict === "violated");
    expect(failing.map(({ claim }) => claim)).toEqual([]);
  };
  // All of them, however large: nothing else decides their claims.
  testEach(catalogue, check, pinned, Number.POSITIVE_INFINITY);
});

describe.skipIf(isPinning)("the naive explorer finds the same", () => {
  const small = catalogue.filter(({ id }) => (pinned[id]?.states ?? Infinity) <= mostStatesForTheTwin);
  testEach(small, (id, { model, scenario, parameters, relativeEpochs = false }) => {
    const withParameters = parameters === undefined ? model : { ...model, parameters };
    const { states, transitions, depth, cut, verdicts } = exploreNaively(withParameters, scenario, {
      relativeEpochs,
    });
    const told = verdicts.map(({ claim, verdict, steps }) => {
      return [claim, steps === undefined ? verdict : `${verdict}, ${steps} steps`] as const;
    });
    // Another naive implementation checks claims about infinite runs. It is too slow for this test.
    const endless = model.claims.filter(isLiveness).map(({ name }) => [name, pinned[id]!.verdicts[name]]);
    const all = { ...Object.fromEntries(told), ...Object.fromEntries(endless) };
    expect({ states, transitions, depth, cut, verdicts: all }).toEqual(pinned[id]);
  });
});
