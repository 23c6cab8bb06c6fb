import { expect, test } from "vitest";
import { type Kind, Needs, tolerance } from "./needs.ts";
import { Uses } from "./sealed.ts";

type Amounts = Partial<Record<Kind, number>>;

const use = (what: Partial<Pick<Uses, "special" | "reach" | "raise">>): Uses =>
  Object.assign(new Uses(tolerance), what);

test.each<readonly [raises: Amounts, reaches: Amounts, widest: number]>([
  [{}, {}, 2],
  [{ step: 1 }, {}, 2],
  [{ step: 3 }, {}, 4],
  [{ step: 1 }, { step: 5 }, 6],
  [{ init: 1, start: 1 }, {}, 4],
  [{ init: 1 }, { start: 5 }, 7],
  [{ step: 1, durable: 2 }, {}, 4],
  [{ step: 1, leadership: 2 }, {}, 4],
  [{ step: 2 }, { durable: 3 }, 6],
  [{ step: 2 }, { leadership: 3 }, 6],
  [{ step: 2, durable: 1 }, { init: 3 }, 7],
  [{ step: 2, durable: 1, init: 1 }, { claim: 3 }, 8],
])("the raises %j and the reaches %j need the width %i", (raises, reaches, widest) => {
  const needs = new Needs();
  for (const [kind, raise] of Object.entries(raises)) needs.add(kind as Kind, use({ raise }));
  for (const [kind, reach] of Object.entries(reaches)) needs.add(kind as Kind, use({ reach }));
  expect(needs.widest).toBe(widest);
});

test.each(["special", "reach", "raise"])("a call is covered up to the greatest %s so far", (amount) => {
  const needs = new Needs();
  needs.add("step", use({ [amount]: 3 }));
  needs.add("step", use({ [amount]: 1 }));
  expect([3, 4].map((value) => needs.covers("step", use({ [amount]: value })))).toEqual([true, false]);
  // Only a special epoch is the same for all kinds of call.
  expect(needs.covers("init", use({ [amount]: 3 }))).toBe(amount === "special");
});
