/** What seems to grow without end where an exploration does not come to one. */
import { expect, test } from "vitest";
import { raftModel } from "../../../impl/algorithms/raft/model.ts";
import { tokenRingModel } from "../../../impl/algorithms/token-ring/model.ts";
import { send, setTimer } from "../../../spec/effect.ts";
import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import twoPhaseCommit from "../../catalogue/known/two-phase-commit.ts";
import { calmScenario, type Exploration, explore, exploring } from "../index.ts";

interface Toy extends Vocabulary {
  readonly State: { readonly log: readonly string[] };
  readonly Message: "echo";
  readonly Timer: "beat";
}

function toy(step: Model<Toy>["protocol"]["step"], rest: Partial<Model<Toy>> = {}): Model<Toy> {
  return {
    protocol: {
      name: "toy",
      init: () => ({ log: [] }),
      durable: () => null,
      timers: () => ({ beat: 1 }),
      leadership: () => ({ leader: null }),
      step,
    },
    claims: [],
    ...rest,
  };
}

const logging: Model<Toy>["protocol"]["step"] = (_cluster, { log }, event) => [
  { log: event.type === "timeout" ? [...log, "x"] : log },
  setTimer("beat"),
];
const found = (result: Exploration): Exploration["growth"] => result.growth;
const alone = { ...calmScenario, nodes: 2 };

test("a list that becomes longer and longer is named, with the step that does it", { tags: "long" }, () => {
  const result = explore(toy(logging), alone, { maxStates: 5_000 });
  expect(found(result)).toMatchObject({ field: "log.length", step: { type: "timeout", timer: "beat" }, bound: null });
  expect(found(result)!.most).toBeGreaterThan(1_000);
});

test("the bound that the model has for it is named, too", { tags: "long" }, () => {
  const model = toy(logging, { bounds: { other: () => 1, entries: ({ log }) => log.length } });
  expect(found(explore(model, alone, { maxStates: 5_000 }))?.bound).toBe("entries");
  const terms = explore(raftModel, { ...calmScenario, timing: "asynchronous" }, { maxStates: 40_000 });
  expect(found(terms)).toMatchObject({ field: "term", bound: "term" });
});

test("a growing number of messages is recognised where the states do not grow", () => {
  const echoing = toy(({ self }, state, event) => {
    if (event.type === "start") return self === 1 ? [state, send(2, "echo")] : [state];
    return event.type === "receive" ? [state, send(event.from, "echo"), send(event.from, "echo")] : [state];
  });
  expect(found(explore(echoing, alone, { maxStates: 5_000 }))).toMatchObject({ field: null, bound: "inflight" });
});

test("nothing is said to grow where the states have an end, whether it was reached or not", () => {
  const scenario = { ...calmScenario, crashes: 1, restarts: 1, losses: 1, bounds: { generation: 3 } };
  expect(found(explore(tokenRingModel, scenario, { maxStates: 4_000 }))).toBeUndefined();
  expect(
    found(
      explore(
        toy((_cluster, state) => [state]),
        alone,
      ),
    ),
  ).toBeUndefined();
});

test.each([500, 5_000, 30_000])(
  "a finite model does not grow, however early it ends: %i states",
  { tags: "long" },
  (maxStates) => {
    const scenario = { ...calmScenario, nodes: 8, network: "duplicating", timing: "asynchronous" } as const;
    expect(explore(twoPhaseCommit, scenario, { maxStates })).not.toHaveProperty("growth");
  },
);

test("a list that ends at a limit of its own does not grow, although the exploration has not reached the limit", {
  tags: "long",
}, () => {
  const limited = toy((cluster, state, event) => (state.log.length < 100 ? logging(cluster, state, event) : [state]));
  expect(explore(limited, alone, { maxStates: 300 })).toMatchObject({ stopped: "states" });
  expect(found(explore(limited, alone, { maxStates: 300 }))).toBeUndefined();
  expect(found(explore(toy(logging), alone, { maxStates: 300 }))?.field).toBe("log.length");
});

test("it can be asked for on the way", { tags: "long" }, () => {
  const run = exploring(toy(logging), alone, { maxStates: 5_000 });
  for (let next = run.next(); next.done !== true; next = run.next()) {
    if (next.value.states > 4_000) return expect(next.value.growth?.()?.field).toBe("log.length");
  }
  expect.unreachable();
});
