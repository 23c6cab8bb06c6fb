/** A rollout with its claims. */
import type { Model } from "../../../spec/model.ts";
import { anyModel } from "../registry.ts";
import { votersClaims } from "./claims.ts";
import { clockStep, createFirstState, type Rollout, type RolloutParameters, rollout } from "./rollout.ts";

/** From one process to three. */
export const growth: RolloutParameters = {
  old: [1],
  new: [1, 2, 3],
  updated: [],
  informed: "voters",
  mayOverride: false,
  abstaining: [],
  hasPriorities: true,
  isPlain: false,
};

/** The bound `elections` counts the terms since an epoch of the clock. */
export const rolloutModel: Model = anyModel<Rollout>({
  protocol: rollout,
  claims: votersClaims,
  parameters: growth,
  initialStates: (setup) => [setup.processes.map((self) => createFirstState({ ...setup, self }))],
  requests: () => ["switch the list"],
  bounds: {
    elections: ({ core }) => core.term % clockStep,
    changes: ({ roster }) => roster?.version ?? 0,
  },
});
