import { expect, test } from "vitest";
import { calmScenario } from "../index.ts";
import { listHarder, openFault, tickBudgets } from "./harder.ts";

test.each(tickBudgets)("Every fault that lasts some ticks gets the same other lengths: %s", (budget) => {
  const all = listHarder({ ...calmScenario, [budget]: 5 }, openFault(budget, 3), false);
  expect(all.map(({ way, scenario }) => `${way} ${scenario[budget]}`)).toEqual([
    "search 3",
    "walks 21",
    "walks 75",
    "search 21",
    "search 75",
  ]);
});

test("Requests are tried alone, and in the longer faults", () => {
  const all = listHarder({ ...calmScenario, missedTicks: 30 }, openFault("missedTicks", 3), true);
  const searches = all.filter(({ way, change }) => way === "search" && change !== "requests without bounds");
  expect(searches.map(({ scenario }) => `${scenario.missedTicks}/${scenario.requests}`).join(" ")).toBe(
    "3/0 30/1 30/2 30/3 75/0 75/1",
  );
});

test("What the user has set stays", () => {
  expect(listHarder({ ...calmScenario, missedTicks: 4, requests: 1 }, undefined, false)).toEqual([]);
});
