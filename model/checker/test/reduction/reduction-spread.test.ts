/** Why a reduction refuses the bound on the distance of epochs. */

import { expect, test } from "vitest";
import { never } from "../../../../spec/claim.ts";
import { send, setTimer } from "../../../../spec/effect.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { calmScenario, explore } from "../../index.ts";

interface Greeting extends Vocabulary {
  readonly State: { readonly epoch: number; readonly isGreeted: boolean };
  readonly Message: "from epoch 0";
  readonly Timer: "act";
  readonly Request: never;
  readonly Durable: null;
  readonly Parameters: null;
}

/**
 * Both processes start in epoch 1. Process 1 sends a message from epoch 0, and process 2 enters epoch 2,
 * greeted or not.
 */
const greeting: Model<Greeting> = {
  protocol: {
    name: "greeting",
    init: () => ({ epoch: 1, isGreeted: false }),
    durable: () => null,
    leadership: () => ({ leader: null }),
    timers: () => ({ act: 1 }),
    step: ({ self }, state, event) => {
      if (event.type === "start") return [state, setTimer("act")];
      if (event.type === "receive") return [{ ...state, isGreeted: true }];
      return self === 1 ? [state, send(2, "from epoch 0")] : [{ ...state, epoch: 2 }];
    },
  },
  claims: [
    never("somebody goes on without a greeting", ({ processes }) =>
      processes.some(({ state }) => state?.epoch === 2 && !state.isGreeted),
    ),
  ],
  epochs: {
    state: (state, shift) => ({ ...state, epoch: shift(state.epoch) }),
    message: (message, shift) => {
      shift(0);
      return message;
    },
  },
};

test("a silent transition that is taken early widens the spread, so the bound would cut off the counterexample", () => {
  const scenario = { ...calmScenario, nodes: 2 };
  const bounded = { ...scenario, bounds: { spread: 1 } };
  expect(explore(greeting, bounded).verdicts[0]?.verdict).toBe("violated");
  expect(explore(greeting, scenario, { reduction: true }).verdicts[0]?.verdict).toBe("violated");
  expect(() => explore(greeting, bounded, { reduction: true })).toThrow(
    /the bound spread cannot be used with a reduction/,
  );
});
