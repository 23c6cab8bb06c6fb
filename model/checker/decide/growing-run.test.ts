import { expect, test } from "vitest";
import { always, type Model, send, setTimer } from "../../../spec/index.ts";
import { finish } from "../explore/explore.ts";
import { calmScenario } from "../index.ts";
import { findGrowingRun } from "./growing-run.ts";

/** One process that changes its state at every tick, and sends itself a number again and again if `hop` is given. */
function createModel<T>(first: T, next: (state: T) => T, hop?: (last: number) => number): Model {
  return {
    protocol: {
      name: "growing",
      init: () => first,
      durable: () => null,
      leadership: () => ({ leader: 1 }),
      timers: () => ({ beat: 1 }),
      step(_, state, event) {
        if (hop === undefined) return [next(state as T), setTimer("beat")];
        return [state, send(1, { hop: event.type === "receive" ? hop((event.message as { hop: number }).hop) : 0 })];
      },
    },
    claims: [],
  };
}

const history = { name: "steps", words: "the steps so far", initial: 0, next: (steps: number) => steps + 1 };
const counted = { ...createModel(false, (flag) => !flag), claims: [always("any", () => true, { history })] } as Model;
const shifted = {
  ...counted,
  epochs: { state: (state) => state, message: (message) => message },
  claims: [always("any", () => true, { history: { ...history, shift: (steps: number) => steps } })],
} as Model;

test.for<[string, Model, object | null]>([
  ["a counter that rises", createModel({ n: 0 }, ({ n }) => ({ n: n + 1 })), { field: "n", bound: null }],
  ["a counter that falls", createModel({ n: 0 }, ({ n }) => ({ n: n - 1 })), { field: "n", of: "state" }],
  ["a number in a text", createModel("id0", (id) => `id${Number(id.slice(2)) + 1}`), { field: "", of: "state" }],
  ["a message", createModel(0, Number, (hop) => hop + 1), { field: "hop", of: "message", bound: "depth" }],
  ["a history variable", counted, { field: "", of: "history", bound: "depth" }],
  ["a history variable that can be shifted", shifted, { field: "", of: "history", bound: "depth" }],
  ["a counter that ends", createModel(0, (n) => Math.max(-1_000, n - 1)), null],
  ["a message that repeats", createModel(0, Number, (hop) => (hop + 1) % 1_000), null],
])("what grows in %s", { tags: ["long", "gate"] }, ([, model, growth]) => {
  const found = finish(findGrowingRun(model, { ...calmScenario, nodes: 1 }, {}));
  expect(found).toEqual(growth && expect.objectContaining(growth));
});

test("the walks yield, and take no step after an interruption", () => {
  let steps = 0;
  const model = createModel(0, (n) => {
    steps++;
    return n + 1;
  });
  const signal = { aborted: false };
  const walks = findGrowingRun(model, { ...calmScenario, nodes: 1 }, { signal });
  expect(walks.next().done).toBe(false);
  const before = steps;
  signal.aborted = true;
  expect(finish(walks)).toBeNull();
  expect(steps).toBe(before);
});
