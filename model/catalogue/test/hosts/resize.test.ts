// @module-tag long
/** Every run in which three processes become five, within one term. */
import { expect, test } from "vitest";
import { calmScenario, explore, type Scenario } from "../../../checker/index.ts";
import { anyModel } from "../../registry.ts";
import { resizeModel } from "./resize.ts";

const scenario: Scenario = { ...calmScenario, nodes: 4, timing: "asynchronous", requests: 3, bounds: { term: 1 } };

test.each([
  ["the host as it is", null, "holds within bounds"],
  ["a host that does not wait for the others", "waits for nobody", "violated"],
  ["a host that begins with an epoch of the old list", "keeps its epoch", "violated"],
] as const)("one leader per epoch while the list of processes changes, with %s", (_, mistake, expected) => {
  const claim = "one leader per epoch";
  const { verdicts } = explore(anyModel(resizeModel(mistake)), scenario, { claims: [claim], reduction: true });
  expect(verdicts.map(({ claim: name, verdict }) => [name, verdict])).toEqual([
    [claim, expected],
    // Without a leader, the claim would say nothing.
    ["somebody leads", "holds"],
  ]);
});
