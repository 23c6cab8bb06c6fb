/** A reduction respects every limit, during its preparation and during endless silent transitions. */

import { expect, test } from "vitest";
import { always } from "../../../../spec/claim.ts";
import { send } from "../../../../spec/effect.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { calmScenario, type ExploreOptions, explore } from "../../index.ts";

interface Counting extends Vocabulary {
  readonly State: number;
  readonly Message: "echo";
  readonly Timer: never;
  readonly Request: never;
  readonly Durable: null;
  readonly Parameters: null;
}

/** Each message is counted, up to `greatest`, and answered with this many others. */
function echoing(answers: number, greatest: number): Model<Counting> {
  return {
    protocol: {
      name: "echoing",
      init: () => 0,
      durable: () => null,
      leadership: () => ({ leader: null }),
      timers: () => ({}),
      step: ({ self }, count, event) => {
        if (event.type === "start") return self === 1 ? [count, send(2, "echo")] : [count];
        if (event.type !== "receive") return [count];
        return [
          Math.min(greatest, count + 1),
          ...Array.from({ length: answers }, () => send(event.from, "echo" as const)),
        ];
      },
    },
    claims: [
      always("nobody leads", ({ processes }) => processes.every(({ leadership }) => leadership.leader === null)),
    ],
  };
}

const pair = { ...calmScenario, nodes: 2 };

/** A signal that is set after it was read this many times. */
function afterLooks(count: number): { readonly aborted: boolean } {
  let looks = 0;
  return {
    get aborted() {
      return ++looks > count;
    },
  };
}

test.each<readonly [stopped: string, limits: ExploreOptions]>([
  ["states", { maxStates: 3_000 }],
  ["cells", { maxCells: 2_500 }],
  ["memory", { memory: () => 0.95 }],
  ["interrupted", { signal: afterLooks(1) }],
])("endless silent transitions are stopped by the limit: %s", { tags: "long" }, (stopped, limits) => {
  // Each message is answered by two, so the number of messages in flight grows without end.
  const found = explore(echoing(2, 0), pair, { ...limits, reduction: true });
  expect(found).toMatchObject({ stopped, exhaustive: false, reduction: true });
  expect(found.verdicts.map(({ verdict }) => verdict)).toEqual(["undecided"]);
});

test("the preparation stops at the signal", () => {
  const found = explore(echoing(0, 20_000), pair, { signal: { aborted: true }, reduction: true });
  expect(found).toMatchObject({ stopped: "interrupted", states: 0 });
  expect(found.reducerCalls).toBeLessThan(3_000);
  expect(found.verdicts.map(({ verdict }) => verdict)).toEqual(["undecided"]);
});
