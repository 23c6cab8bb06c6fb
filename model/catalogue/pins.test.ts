/** The pinned results are complete, and the naive explorer confirms those of small entries. */
import { readdirSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { isLiveness } from "../../spec/claim.ts";
import { exploreNaively } from "../checker/test/naive/explore.ts";
import { plainName } from "../output/text/words.ts";
import { mostStatesCountedTwice } from "./fencing/entries.ts";
import { catalogue } from "./index.ts";
import { nonClaims } from "./non-claims.ts";
import { pinned, pinnedRecoveries } from "./pins.ts";
import { testEach } from "./test/each-entry.ts";

/**
 * Entries with up to this many states are also explored naively. INTERREGNUM_TWIN in the environment sets
 * another limit.
 */
const mostStatesForTheTwin = Number(process.env["INTERREGNUM_TWIN"] ?? 2500);

test("every entry has a unique name, and only entries are pinned", () => {
  const ids = catalogue.map(({ id }) => id);
  expect(new Set(ids).size).toBe(ids.length);
  expect(Object.keys(pinned)).toEqual(ids);
  expect(Object.keys(pinnedRecoveries)).toEqual(catalogue.filter(({ row }) => row !== null).map(({ id }) => id));
});

test("every known failure belongs to an entry, and every stored trace to a known failure", () => {
  expect(nonClaims.filter(({ entry }) => !(entry in pinned))).toEqual([]);
  const files = nonClaims.map(({ entry, claim }) => `${plainName(`${entry} ${claim}`)}.txt`);
  expect(readdirSync(new URL("traces", import.meta.url)).sort()).toEqual(files.sort());
});

describe("the naive explorer finds the same", () => {
  const small = catalogue.filter(({ id, algorithm }) => {
    // Hardly any scenario of these models is within the usual limit.
    const mostStates = Math.max(
      mostStatesForTheTwin,
      ["fencing", "voters"].includes(algorithm) ? mostStatesCountedTwice : 0,
    );
    return (pinned[id]?.states ?? Infinity) <= mostStates;
  });
  testEach(
    small,
    (id, { model, scenario, parameters, relativeEpochs = false }) => {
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
    },
    200,
  );
});
