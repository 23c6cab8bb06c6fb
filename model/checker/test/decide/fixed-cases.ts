/** Cases that a short random run may miss. */
import { fair } from "../../../../spec/fairness.ts";
import { calmScenario } from "../../index.ts";
import { boundedModelOf, type Case } from "./random-case.ts";
import type { Statement } from "./statements.ts";

const usual = { predicate: 0, fairness: fair, hasWitness: false, isMarked: true } as const;

/** One predicate, "the history is not empty". It stays true with the history of modes, and is never true without one. */
const statements: readonly Statement[] = [
  { ...usual, kind: "eventuallyAlways", history: "modes", hasWitness: true },
  { ...usual, kind: "recoverable", history: null },
  { ...usual, kind: "alwaysEventually", history: "rises" },
  { ...usual, kind: "never", history: null, hasWitness: true },
];

/** Nobody leads. At each tick, each process keeps its epoch or begins the next one. */
function createCase(epoch: "same" | "next"): Case {
  const answer = { mode: "same", epoch, effects: [{ set: "first" }] } as const;
  const table = {
    answers: [answer],
    start: answer,
    salt: 0,
    knowsItself: false,
    timers: [1, 1],
    leads: [false, false, false],
  };
  return {
    model: boundedModelOf(table, true),
    scenario: { ...calmScenario, nodes: 2, network: "set", bounds: { epoch: 2 } },
    predicates: [
      { measure: "size of the history", limit: 0, isAbove: true },
      { measure: "leaders", limit: 0, isAbove: false },
    ],
    statements,
    witnessHistory: null,
    order: [0, 1, 2, 3],
    names: ["one can lead again", "one leads for good", "One leads for good", "at most one leads"],
    sharing: "shared",
  };
}

/** Diagrams decide the first case. The second case needs relative epochs. */
export const fixedCases: readonly Case[] = [createCase("same"), createCase("next")];
