/** The scenarios in which a change of the voters is explored. A request switches the list of any one process. */
import { type Claim, isLiveness } from "../../../spec/claim.ts";
import { calm } from "../../../spec/crisis.ts";
import { calmScenario, type Scenario } from "../../checker/index.ts";
import type { Entry } from "../entry.ts";
import { growth, rolloutModel } from "./model.ts";
import type { RolloutParameters } from "./rollout.ts";

/** What is explored, what happens in it, and what that changes in the scenario and in the growth from one to three. */
type Case = readonly [title: string, why: string, scenario: Partial<Scenario>, parameters: Partial<RolloutParameters>];

const all = [1, 2, 3];
const shrink = { old: all, new: [1], informed: "all" } as const;
/** The premise of the claims under faults. */
const noGuess = { informed: "all", isPatient: true } as const;
const grown = { ...noGuess, updated: all };
const lostFile = { crashes: 1, amnesia: 1 };
const plain = { ...noGuess, isPlain: true };

function holdBack(elections: number, inflight: number): Partial<Scenario> {
  return { timing: "asynchronous", bounds: { elections, inflight, changes: 2 } };
}

/** The rows of the table of results. */
export const mainEntries: readonly Entry[] = makeEntries([
  ["growth", "from 1 to 3 processes, with three switches of a list", { requests: 3 }, {}],
  ["rollback of a growth", "the two newcomers run, and two switches follow", { requests: 2 }, { updated: [2, 3] }],
  [
    "removal",
    "from 3 to 1: one removed process still runs, and two switches follow",
    { requests: 2 },
    { ...shrink, updated: [1, 3] },
  ],
  [
    "rollback of a removal",
    "the removed processes have stopped, and three switches follow",
    { requests: 3 },
    { ...shrink, updated: all },
  ],
  [
    "founding",
    "three processes without files have two lists, and one switch follows",
    { requests: 1 },
    { informed: "nobody", updated: [2, 3] },
  ],
  ["lost file in a growth", "a process comes back with an empty disk", lostFile, grown],
  ["lost file in a removal", "the same from 3 to 1", lostFile, { ...shrink, ...noGuess, updated: [1] }],
  ["crash and return", "a process comes back with its file during a growth", { crashes: 1, restarts: 1 }, grown],
  ["lost message", "a message never arrives during a growth", { losses: 1 }, grown],
  [
    "pause in a growth",
    "processes and messages are held back for any time",
    { ...holdBack(2, 3), requests: 1 },
    { ...plain, updated: all },
  ],
  ["pause in a removal", "the same from 3 to 1", holdBack(2, 4), { ...shrink, ...plain, updated: [1] }],
  [
    "partition in a removal",
    "the same with a partition, and a restart of the process that stays",
    { ...holdBack(2, 3), partitions: 1, crashes: 1, restarts: 1, crashing: [1] },
    { ...shrink, ...plain, updated: [1] },
  ],
  [
    "override in a partition",
    "a process has the list of one, and the removed processes still run",
    { partitions: 1, bounds: { elections: 1, changes: 0 } },
    { ...shrink, updated: [1] },
  ],
]);

/** Special roles, and scenarios that are small enough for the naive explorer. */
export const furtherEntries: readonly Entry[] = makeEntries([
  [
    "founding apart",
    "the only voter is cut off before the newcomers have met it",
    { partitions: 1, bounds: { elections: 1, changes: 0 } },
    { updated: [2, 3] },
  ],
  [
    "growth without priorities",
    "a growth with the default parameters, and one switch",
    { requests: 1, bounds: { elections: 2 } },
    { updated: [2, 3], hasPriorities: false },
  ],
  [
    "founding without priorities",
    "two groups with different lists may stand at once",
    { requests: 1, bounds: { elections: 1 } },
    { informed: "nobody", updated: [2, 3], hasPriorities: false },
  ],
  ["a voter that may not lead", "the only voter has to admit the newcomers", {}, { updated: all, abstaining: [1] }],
  ["stop of all", "only one of three processes starts again, with the list of one", {}, { ...shrink, updated: all }],
  ["two processes", "from 1 to 2 and back, with three switches", { nodes: 2, requests: 3 }, { new: [1, 2] }],
  [
    "lost file of two",
    "one of two processes comes back with an empty disk",
    { nodes: 2, ...lostFile },
    { ...grown, new: [1, 2] },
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
    model: { ...rolloutModel, claims: chooseClaims(scenario, parameters) },
    why,
  }));
}

function chooseClaims({ bounds }: Partial<Scenario>, { isPatient }: Partial<RolloutParameters>): readonly Claim[] {
  // Within bounds, a search cannot decide whether a change ends.
  const decidable = rolloutModel.claims.filter((claim) => bounds === undefined || !isLiveness(claim));
  // If a silent process can count as stopped, nothing is promised under faults.
  return isPatient ? decidable : decidable.map((claim) => ({ ...claim, under: [calm] }));
}
