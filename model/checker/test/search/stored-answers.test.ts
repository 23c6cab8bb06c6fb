/**
 * Answers of claims are stored by what they have read. A claim that reads an inbox is asked in every state
 * that differs, so it must be decided at the same depth.
 */
import fc from "fast-check";
import { expect, test } from "vitest";
import { tooFew } from "../../../../.config/runs.ts";
import { raftModel } from "../../../../impl/algorithms/raft/model.ts";
import type { Raft } from "../../../../spec/algorithms/raft/vocabulary.ts";
import { votes } from "../../../../spec/algorithms/raft/votes.ts";
import { sometimes } from "../../../../spec/claim.ts";
import { leadersOfEpochs } from "../../../../spec/claims/election.ts";
import type { History } from "../../../../spec/history.ts";
import type { World } from "../../../../spec/world.ts";
import { calmScenario, explore } from "../../index.ts";

type List = readonly unknown[];

/** Each part of a state that a claim can read, as a small number. */
const parts: readonly ((world: World<Raft, List>) => unknown)[] = [
  ({ history }) => history.length,
  ({ processes }) => processes[0]!.leadership.epoch,
  ({ processes }) => processes[1]!.leadership.leader,
  ({ processes }) => processes[0]!.state?.votedFor,
  ({ faults }) => faults.losses,
  ({ partitioned }) => Number(partitioned),
];

const histories = [votes, leadersOfEpochs] as readonly History<Raft, List>[];
const scenario = { ...calmScenario, nodes: 2, losses: 2, partitions: 1, bounds: { term: 2 } };
const someConditions = fc.array(fc.tuple(fc.nat(parts.length - 1), fc.nat(2)), { minLength: 1, maxLength: 3 });

/** A history and a projection together are rare among random conditions. */
const historyAndLeader = [1, 2].flatMap((leader) =>
  [1, 1, 2, 2].map((length): [number, number][] => [
    [0, length],
    [2, leader],
  ]),
);

test("claims that read different parts of a state are decided as if no answer were stored", { tags: "long" }, () => {
  const depths = new Set<unknown>();
  fc.assert(
    fc.property(fc.array(someConditions, { minLength: 6, maxLength: 10 }), (all) => {
      const decided = (isStored: boolean): List => {
        const claims = all.map((conditions, i) =>
          sometimes<Raft, List>(
            `claim ${i}`,
            (world) =>
              (isStored || world.processes[0]!.inbox.length >= 0) &&
              conditions.every(([part, value]) => parts[part]!(world) === value),
            { words: "Some parts have given values.", formula: "EF p", history: histories[i % 2]! },
          ),
        );
        const { verdicts } = explore({ ...raftModel, claims }, scenario, { generate: isStored, traces: false });
        return verdicts.map(({ steps }) => steps);
      };
      const expected = decided(false);
      expect(decided(true)).toEqual(expected);
      for (const depth of expected) depths.add(depth);
    }),
    { seed: 1, numRuns: 20, examples: [[historyAndLeader]] },
  );
  expect(depths.size, tooFew()).toBeGreaterThan(8);
});
