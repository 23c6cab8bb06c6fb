/** The scenarios in which a change of the voters is explored. A request switches the list of any one process. */
import { type Claim, isLiveness } from "../../../spec/claim.ts";
import { calm } from "../../../spec/crisis.ts";
import { calmScenario, type Scenario } from "../../checker/index.ts";
import type { Entry } from "../entry.ts";
import { keepsPremises } from "./claims.ts";
import { growth, rolloutModel } from "./model.ts";
import type { RolloutParameters } from "./rollout.ts";

/** What is explored, what happens in it, and what that changes in the scenario and in the growth from one to three. */
type Case = readonly [title: string, why: string, scenario: Partial<Scenario>, parameters: Partial<RolloutParameters>];

const all = [1, 2, 3];
const shrink = { old: all, new: [1], informed: "all" } as const;
/** Every process has the new list, and the newcomers were ready before the fault. */
const grown = { informed: "all", updated: all, neverRollsBack: true } as const;
const established = { old: all, hasPriorities: false };
const forced = { mayOverride: true };
const inTwoSteps = { hasLearners: true, neverRollsBack: true };
const crash = { crashes: 1, restarts: 1 };
const lostFile = { crashes: 1, amnesia: 1 };
const twoElections = { bounds: { elections: 2 } };
/** Empty bounds leave out liveness. There are too many states for it, or only the operator can end the change. */
const withoutLiveness = { bounds: {} };
const everyFault = { nodes: 2, requests: 2, partitions: 1, ...crash, bounds: { elections: 3 } };
/** No user can choose this. It tests the rules for a change apart from pre-votes. */
const plain = { informed: "all", isPlain: true } as const;

function holdBack(elections: number, inflight: number): Partial<Scenario> {
  return { timing: "asynchronous", bounds: { elections, inflight, changes: 2 } };
}

/** The rows of the table of results. They run the reducer as it is shipped. */
export const mainEntries: readonly Entry[] = makeEntries([
  ["crash", "one of three voters stops; default parameters", { crashes: 1, ...twoElections }, established],
  [
    "partition",
    "one of three voters is cut off for any time; default parameters",
    { partitions: 1, ...twoElections },
    established,
  ],
  ["restart", "one of three voters comes back with its file", crash, { old: all }],
  ["lost file", "one of three voters comes back with an empty disk", lostFile, { old: all }],
  [
    "clocks that differ",
    "the clocks of three voters give 10, 30 and 20, and one voter stops",
    { crashes: 1 },
    { old: all, clocks: { 1: 10, 2: 30, 3: 20 } },
  ],
  [
    "restored backup",
    "both of two voters come back with the files from before the first election",
    { nodes: 2, crashes: 2, amnesia: 2 },
    { old: [1, 2], new: [1, 2], clocks: { 1: 10, 2: 20 }, hasBackup: true },
  ],
  [
    "add a voter, with a crash and a partition",
    "from 1 to 2, where the newcomer starts as a learner without a file",
    everyFault,
    { ...inTwoSteps, new: [1, 2] },
  ],
  [
    "remove a voter, with a crash and a partition",
    "from 2 to 1, where the removed process becomes a learner",
    everyFault,
    { ...inTwoSteps, old: [1, 2], new: [1] },
  ],
  [
    "crash in a removal",
    "from 3 to 2: a process comes back with its file",
    crash,
    { ...inTwoSteps, old: all, new: [1, 2], updated: all },
  ],
  [
    "partition beside learners",
    "the first step from 1 to 3: two learners start without files",
    { partitions: 1, ...twoElections },
    inTwoSteps,
  ],
  [
    "partition in a growth",
    "the second step: the learners were ready, and all have the new list",
    { partitions: 1, ...twoElections },
    grown,
  ],
  [
    "learners become voters",
    "the second step without faults, with the restarts in any order",
    { requests: 3 },
    { ...inTwoSteps, informed: "all" },
  ],
  [
    "partition beside newcomers",
    "the only voter is cut off before two newcomers without files have met it",
    { partitions: 1, bounds: { elections: 1, changes: 0 } },
    // A newcomer is the first of the list, and so may found a cluster.
    { old: [3], updated: [1, 2] },
  ],
  [
    "files of a trial run",
    "one of three listed processes has the files of a cluster of its own",
    withoutLiveness,
    { old: [1, 2], updated: all, foreign: [3] },
  ],
  [
    "first process rescheduled",
    "the newcomers start at any moment, also while the only voter is down",
    { ...crash, crashing: [1], requests: 2, ...withoutLiveness },
    { updated: [1], neverRollsBack: true },
  ],
  ["growth", "from 1 to 3 processes, with three switches of a list", { requests: 3 }, {}],
  ["rollback of a growth", "the two newcomers run, and two switches follow", { requests: 2 }, { updated: [2, 3] }],
  [
    "removal",
    "from 3 to 1: one removed process still runs, and two switches follow",
    { requests: 2, ...withoutLiveness },
    { ...shrink, updated: [1, 3] },
  ],
  [
    "removal in two steps",
    "from 3 to 1, where the removed processes become learners, in any order",
    { requests: 2 },
    { ...shrink, ...inTwoSteps, updated: [1] },
  ],
  ["forced removal", "the same with the override", { requests: 2 }, { ...shrink, ...forced, updated: [1, 3] }],
  [
    "rollback of a removal",
    "with the override: the removed processes have stopped, and three switches follow",
    { requests: 3 },
    { ...shrink, ...forced, updated: all },
  ],
  [
    "founding",
    "three processes without files have two lists, and one switch follows",
    { requests: 1 },
    { informed: "nobody", updated: [2, 3] },
  ],
  ["lost file in a growth", "a process comes back with an empty disk", lostFile, grown],
  ["crash and return", "a process comes back with its file during a growth", crash, grown],
  ["lost message", "a message never arrives during a growth", { losses: 1 }, grown],
  [
    "shorter list in a partition",
    "a process has the list of one, and the removed processes still run",
    { partitions: 1, bounds: { elections: 1, changes: 0 } },
    { ...shrink, updated: [1] },
  ],
  [
    "override in a partition",
    "the same with the override",
    { partitions: 1, bounds: { elections: 1, changes: 0 } },
    { ...shrink, ...forced, updated: [1], clocks: { 2: 20, 3: 20 } },
  ],
]);

/** Special roles, single rules, and scenarios that are small enough for the naive explorer. */
export const furtherEntries: readonly Entry[] = makeEntries([
  [
    "crash in a founding",
    "one of three processes without files crashes, and comes back",
    crash,
    { informed: "nobody", old: all },
  ],
  [
    "growth without priorities",
    "a growth with the default parameters, and one switch",
    { requests: 1, bounds: { elections: 2 } },
    { updated: [2, 3], hasPriorities: false },
  ],
  [
    "clocks without priorities",
    "voters whose clocks differ may stand at once",
    twoElections,
    { ...established, clocks: { 1: 10, 2: 30, 3: 20 } },
  ],
  [
    "founding without priorities",
    "two groups with different lists start at once",
    { requests: 1, bounds: { elections: 1 } },
    { informed: "nobody", updated: [2, 3], hasPriorities: false },
  ],
  ["a voter that may not lead", "the only voter has to admit the newcomers", {}, { updated: all, abstaining: [1] }],
  [
    "stop of all",
    "only one of three processes starts again, with the list of one and the override",
    {},
    { ...shrink, ...forced, updated: all },
  ],
  [
    "two processes",
    "from 1 to 2 and back, with the override and three switches",
    { nodes: 2, requests: 3 },
    { ...forced, new: [1, 2] },
  ],
  [
    "lost file of two",
    "one of two processes comes back with an empty disk",
    { nodes: 2, ...lostFile },
    { ...grown, new: [1, 2] },
  ],
  ["lost file in a removal", "a process loses its file on the way from 3 to 1", lostFile, { ...shrink, updated: [1] }],
  [
    "pause in a growth",
    "processes and messages are held back for any time",
    { ...holdBack(2, 3), requests: 1 },
    { ...plain, updated: all },
  ],
  ["pause in a removal", "the same from 3 to 1", holdBack(2, 4), { ...shrink, ...plain, updated: [1] }],
  [
    "partition in a removal",
    "the same with a partition, and a restart of the process that stays, whose clock is behind",
    { ...holdBack(2, 3), partitions: 1, crashes: 1, restarts: 1, crashing: [1] },
    { ...shrink, ...plain, updated: [1], clocks: { 1: 0 } },
  ],
  [
    "lost vote",
    "a voter loses its file while messages are held back",
    { ...holdBack(1, 4), ...lostFile },
    { ...plain, old: all },
  ],
]);

export const votersEntries: readonly Entry[] = [...mainEntries, ...furtherEntries];

function makeEntries(cases: readonly Case[]): readonly Entry[] {
  return cases.map(([title, why, scenario, parameters]) => ({
    id: `voters, ${title}`,
    algorithm: "voters",
    title,
    row: null,
    crisis: null,
    scenario: { ...calmScenario, ...scenario },
    parameters: { ...growth, ...parameters },
    model: { ...rolloutModel, claims: chooseClaims(scenario, { ...growth, ...parameters }) },
    why,
  }));
}

function chooseClaims({ bounds }: Partial<Scenario>, parameters: RolloutParameters): readonly Claim[] {
  // Within bounds, a search cannot decide whether a change ends.
  const decidable = rolloutModel.claims.filter((claim) => bounds === undefined || !isLiveness(claim));
  // If a silent process can count as stopped, nothing is promised under faults.
  return keepsPremises(parameters) ? decidable : decidable.map((claim) => ({ ...claim, under: [calm] }));
}
