import { expect, test } from "vitest";
import { bullyModel } from "../../../impl/algorithms/bully/model.ts";
import type { Model } from "../../../spec/model.ts";
import { finish } from "../explore/explore.ts";
import { calmScenario, type Exploration } from "../index.ts";
import { createClock } from "../test/decide/quick.ts";
import { type Share, searchWithin } from "./search.ts";

function search(share: Share): Exploration {
  return finish(searchWithin(bullyModel as unknown as Model, { ...calmScenario, nodes: 4, crashes: 1 }, {}, share));
}

function measure(): { readonly work: number; readonly readings: number } {
  let work = 0;
  let readings = 0;
  search({ onEnd: (counted) => (work = counted), lastResort: () => 0 * readings++ });
  // The clock is read before and after each part of the search.
  return { work, readings: readings / 2 };
}

test("A search that has used up its work ends as at a limit, and not as after Ctrl-C", () => {
  const { work } = measure();
  expect(search({ work }).stopped).toBeNull();
  expect(search({ work: work / 4 })).toMatchObject({ stopped: "states", exhaustive: false });
});

test("The clock of the last resort counts only if a search is several times slower than its counted work", () => {
  const { work, readings } = measure();
  const slowedBy = (factor: number): Exploration =>
    search({ work, lastResort: createClock((factor * work) / readings) });
  expect(slowedBy(3).stopped).toBeNull();
  expect(slowedBy(50).stopped).toBe("states");
});
