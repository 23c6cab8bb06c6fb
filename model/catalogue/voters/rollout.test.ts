// @module-tag long
/** The pinned scenarios are large enough to show the usual mistakes. Five processes are only sampled. */
import { expect, test } from "vitest";
import { loadPlanted } from "../../../impl/hosts/test/schedules/planted.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import { calmScenario, explore } from "../../checker/index.ts";
import { pinned } from "../pins.ts";
import { votersEntries } from "./entries.ts";
import { growth, rolloutModel } from "./model.ts";
import { addOperator } from "./rollout.ts";

const perEpoch = "one leader per epoch";

test.each([
  [
    "removes two voters at once",
    "partition in a removal",
    perEpoch,
    ["voters/changes.ts", "roster.voters.filter((voter) => voter !== removed)", "wishOf(cluster)"],
  ],
  [
    "does not wait for its last change",
    "partition in a removal",
    perEpoch,
    ["voters/changes.ts", "isAgreed && next", "next"],
  ],
  [
    "votes in a forgotten term",
    "lost vote",
    perEpoch,
    ["voters/voters.ts", "message.term <= state.forgotten", "false"],
  ],
  [
    "founds a cluster with a majority of its list",
    "partition beside newcomers",
    "at most one leads",
    [
      "voters/founding.ts",
      "awaited.every((process) => process === self || supporters.includes(process))",
      "supporters.length > 0",
    ],
  ],
  [
    "stands although it has met a rival",
    "files of a trial run",
    "at most one leads",
    ["voters/rivals.ts", "!isMajority(wishOf(cluster), own)", "false"],
  ],
  [
    "overrides the roster without the option",
    "shorter list in a partition",
    "at most one leads",
    ["voters/purposes.ts", "cluster.parameters.mayOverride && ", ""],
  ],
  [
    "ignores its clock at a campaign",
    "restored backup",
    "epochs rise",
    ["voters/voters.ts", "Math.max(state.floor, epoch)", "state.floor"],
  ],
] as const)("A process that %s is found in the scenario %s", async (_, title, claim, plant) => {
  const { id, model, scenario, parameters } = votersEntries.find((entry) => entry.title === title)!;
  const { agreedVoters } = await loadPlanted<{ agreedVoters: Protocol }>("voters/voters.ts", plant);
  const changed = { ...model, protocol: addOperator(agreedVoters) };
  expect(pinned[id]!.verdicts[claim]).toMatch(/^holds/);
  expect(explore(changed, scenario, { claims: [claim], parameters }).verdicts[0]!.verdict).toBe("violated");
});

// Diagrams need minutes for most larger scenarios, and where messages are held back.
const largeButQuick = [
  "crash",
  "partition",
  "crash in a removal",
  "partition in a growth",
  "learners become voters",
  "clocks without priorities",
  "crash in a founding",
];
const quickInSets = votersEntries.filter(
  ({ id, title, scenario }) =>
    (scenario.timing === "timely" && pinned[id]!.states < 600_000) || largeButQuick.includes(title),
);

test.each(quickInSets)("Decision diagrams count the same states in $title", ({ id, model, scenario, parameters }) => {
  const claims = model.claims.filter(({ kind }) => kind === "always");
  const options = { parameters, strategy: "diagrams", toTheEnd: true, traces: false } as const;
  expect(explore({ ...model, claims }, scenario, options).states).toBe(pinned[id]!.states);
});

const three = [1, 2, 3];
const five = [1, 2, 3, 4, 5];

test.each([
  [three, five, five],
  [five, three, three],
  [three, [3, 4, 5], [3, 4, 5]],
])("No random walk from %j to %j has two leaders in an epoch", (old, list, updated) => {
  const scenario = { ...calmScenario, nodes: 5, requests: 4, partitions: 2, crashes: 2, restarts: 2, losses: 4 };
  const parameters = { ...growth, old, new: list, updated, informed: "all", hasPriorities: false };
  const walks = { strategy: "walk", walks: 100, steps: 600 } as const;
  const { verdicts } = explore(rolloutModel, scenario, { ...walks, claims: [perEpoch], parameters });
  // The second verdict says that somebody has led.
  expect(verdicts.map(({ verdict }) => verdict)).toEqual(["undecided", "holds"]);
});

test.each([
  [three, five],
  [five, [1, 2, 3, 4]],
  [[1, 2, 3, 4], three],
])("Nor has a walk from %j to %j with the override, if the operator keeps the premises", (old, list) => {
  const scenario = { ...calmScenario, nodes: 5, requests: 12, partitions: 2, crashes: 2, restarts: 2, losses: 4 };
  const parameters = {
    ...growth,
    old,
    new: list,
    hasLearners: true,
    neverRollsBack: true,
    hasPriorities: false,
    mayOverride: true,
  };
  const walks = { strategy: "walk", walks: 100, steps: 600 } as const;
  const { verdicts } = explore(rolloutModel, scenario, { ...walks, claims: [perEpoch], parameters });
  expect(verdicts).toMatchObject([{ verdict: "undecided", claimed: true }, { verdict: "holds" }]);
});
