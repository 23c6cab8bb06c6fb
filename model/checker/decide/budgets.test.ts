// @module-tag long
/** Searches that nobody has asked for do little work, and a large graph can be interrupted between its claims. */
import { expect, test } from "vitest";
import { oneLeadsAgainAndAgain, oneLeadsForGood } from "../../../spec/claims/recovery.ts";
import { changed } from "../../catalogue/entry.ts";
import { registry } from "../../catalogue/registry.ts";
import { calmScenario, deciding, exploring } from "../index.ts";

const raft = registry["raft"]!.model;

test("the trial of requests with relative epochs stops at its budget, and says that it has decided nothing", () => {
  const search = deciding(raft, calmScenario, { relativeEpochs: true, symmetry: true });
  let most = 0;
  let next = search.next();
  for (; next.done !== true; next = search.next()) most = Math.max(most, next.value.work ?? 0);
  // To its end, the search with one request counts about 2,500.
  expect(most).toBeGreaterThan(0);
  expect(most).toBeLessThan(1_500);
  expect(next.value).toMatchObject({ stopped: null, requests: { explored: 0, tried: 3 } });
});

test("an interruption after the graph is built leaves its claims undecided", () => {
  const signal = { aborted: false };
  const model = changed(raft, { claims: [oneLeadsForGood(), oneLeadsAgainAndAgain()] });
  const search = exploring(model, calmScenario, { maxStates: 1, signal });
  search.next();
  search.next();
  signal.aborted = true;
  expect(search.next()).toMatchObject({ done: true, value: { stopped: "interrupted" } });
});
