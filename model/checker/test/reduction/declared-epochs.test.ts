// @module-tag long
/** Checks the epochs that built-in algorithms declare, against the naive explorer and against other results. */

import { describe, expect, test } from "vitest";
import { invitationModel } from "../../../../impl/algorithms/invitation/model.ts";
import { itaiRodehModel, itaiRodehModelWith } from "../../../../impl/algorithms/itai-rodeh/model.ts";
import { leaseModel } from "../../../../impl/algorithms/lease/model.ts";
import { paxosModel } from "../../../../impl/algorithms/paxos/model.ts";
import { raftLogModelWith } from "../../../../impl/algorithms/raft-log/model.ts";
import { raftProductionModelWith } from "../../../../impl/algorithms/raft-production/model.ts";
import { recordLeaseModel } from "../../../../impl/algorithms/record-lease/model.ts";
import { stollerModel } from "../../../../impl/algorithms/stoller/model.ts";
import { synodModel } from "../../../../impl/algorithms/synod/model.ts";
import { tokenRingModel } from "../../../../impl/algorithms/token-ring/model.ts";
import type { TokenRing } from "../../../../spec/algorithms/token-ring/vocabulary.ts";
import { oneCanLeadAgain, oneLeadsAgainAndAgain } from "../../../../spec/claims/recovery.ts";
import type { Epochs } from "../../../../spec/epochs.ts";
import type { Model } from "../../../../spec/model.ts";
import { anyModel } from "../../../catalogue/registry.ts";
import { nearness, roundTheClock } from "../../../catalogue/test/clocks/clock.ts";
import { bothWays, calmScenario, type Exploration, explore, type Scenario } from "../../index.ts";
import { exploreNaively } from "../naive/explore.ts";

const inAllEpochs = { relativeEpochs: true, toTheEnd: true } as const;

/** A process that may lead, a witness and a learner. */
const leaseHolder = raftProductionModelWith({
  preVote: true,
  checkQuorum: true,
  leaderLease: true,
  priority: { 1: 1 },
  witnesses: [2],
  learners: [3],
});
const twoInOrder = raftProductionModelWith({ preVote: true, checkQuorum: true, priority: { 1: 1 } });
/** Two processes that may join, client requests and log compaction, so that all kinds of messages occur. */
const joining = raftLogModelWith({ voters: [1], membership: "joint", emptyEntry: true, logs: {} });

const chain = bothWays([
  [1, 2],
  [1, 3],
]);

const tried: readonly (readonly [string, Model, Partial<Scenario>])[] = [
  ["The token ring, where tokens are made anew without end", anyModel(tokenRingModel), { links: chain }],
  ["The token ring, one by one and after a crash", anyModel(tokenRingModel), { start: "staggered", crashes: 1 }],
  ["Paxos after a crash", anyModel(paxosModel), { crashes: 1 }],
  ["Itai and Rodeh's ring, where messages overtake each other", anyModel(itaiRodehModel), { network: "unordered" }],
  ["Raft with options, in a partition", anyModel(leaseHolder), { partitions: 1 }],
  [
    "Raft with options, of two, after a crash and a return",
    anyModel(twoInOrder),
    { nodes: 2, crashes: 1, restarts: 1 },
  ],
  ["The lease after a crash", { ...anyModel(leaseModel), claims: [] }, { crashes: 1 }],
  ["The lease over a record after a crash", { ...anyModel(recordLeaseModel), claims: [] }, { crashes: 1 }],
  ["The synod, where a message is lost", { ...anyModel(synodModel), claims: [] }, { losses: 1, bounds: { spread: 3 } }],
  ["Stoller's Bully, where messages overtake each other", anyModel(stollerModel), { network: "unordered" }],
  [
    "The Invitation algorithm after a crash",
    anyModel(invitationModel),
    { nodes: 2, crashes: 1, restarts: 1, bounds: { spread: 6 } },
  ],
  // A bound that does not read epochs cuts either all states that differ by a shift of epochs, or none of them.
  ["Paxos of two, up to a ballot", anyModel(paxosModel), { nodes: 2, partitions: 1, bounds: { ballot: 4 } }],
  ["Raft with its log, of two, asked three times", anyModel(joining), { nodes: 2, requests: 3, bounds: { spread: 2 } }],
];

describe("the naive explorer finds the same with the lowest epoch at 0", () => {
  test.each(tried)("%s", (_name, model, scenario) => {
    const found = explore(model, { ...calmScenario, ...scenario }, inAllEpochs);
    const naive = exploreNaively(model, { ...calmScenario, ...scenario }, { relativeEpochs: true });
    const { states, initial, transitions, depth, cut, terminal } = naive;
    expect(found).toMatchObject({ states, initial, transitions, depth, cut, terminal });
    expect(found.verdicts.map(({ claim, verdict, steps }) => [claim, verdict, steps ?? null])).toEqual(
      naive.verdicts.map(({ claim, verdict, steps }) => [claim, verdict, steps ?? null]),
    );
  });
});

describe("Itai and Rodeh's rounds", () => {
  const unnumbered = itaiRodehModelWith({ identities: 2, rounds: false, uncounted: 0 });

  test.each<readonly [string, Partial<Scenario>]>([
    ["calm", {}],
    ["a pause", { missedTicks: 3 }],
    ["a fast clock", { extraTicks: 3 }],
  ])(
    "give the same result as no rounds if messages keep their order (Fokkink and Pang 2006): %s",
    (_name, scenario) => {
      const claims = [oneLeadsAgainAndAgain()];
      const of = (model: Model, options: { relativeEpochs?: true }): unknown => {
        const { states, transitions, verdicts } = explore(
          { ...model, claims },
          { ...calmScenario, ...scenario },
          options,
        );
        return {
          states,
          transitions,
          verdicts: verdicts.map(({ verdict, liveness }) => [verdict, liveness?.almostSurely]),
        };
      };
      const byDifferences = of(anyModel(itaiRodehModel), { relativeEpochs: true });
      expect(byDifferences).toEqual(of(anyModel(unnumbered), {}));
      expect(byDifferences).toMatchObject({ verdicts: [["holds", true]] });
    },
  );

  test("are refused as epochs if a process returns, because it starts again with the first round", () => {
    const returning = { ...calmScenario, crashes: 1, restarts: 1 };
    const run = (): unknown => explore(anyModel(itaiRodehModel), returning, inAllEpochs);
    expect(run).toThrow(expect.objectContaining({ code: "epochs-protocol" }) as Error);
  });
});

describe("The generations of a token ring", () => {
  const without = ({ period: _, ...epochs }: Epochs<TokenRing>): Epochs<TokenRing> => epochs;

  test("belong to the processes in turn, so a shift by less than the number of processes is refused", () => {
    const model = { ...tokenRingModel, epochs: without(tokenRingModel.epochs!) };
    const run = (): unknown => explore(model, { ...calmScenario, links: chain }, inAllEpochs);
    expect(run).toThrow(expect.objectContaining({ code: "epochs-protocol" }) as Error);
  });

  test("are refused as epochs if a process returns, because it does not create the first token again", () => {
    const run = (): unknown => explore(tokenRingModel, { ...calmScenario, crashes: 1, restarts: 1 }, inAllEpochs);
    expect(run).toThrow(expect.objectContaining({ code: "epochs-protocol" }) as Error);
  });

  test("have the same verdicts as bounded generations if the bound cuts nothing", () => {
    const scenario = { ...calmScenario, crashes: 1 };
    const told = ({ verdicts }: Exploration): unknown => verdicts.map(({ claim, verdict }) => [claim, verdict]);
    const bounded = explore(tokenRingModel, { ...scenario, bounds: { generation: 10 } });
    expect(bounded.cut).toBe(0);
    expect(told(explore(tokenRingModel, scenario, inAllEpochs))).toEqual(told(bounded));
  });
});

describe("relative epochs and epochs on a clock have the same verdicts", () => {
  const claims = [oneLeadsAgainAndAgain(), oneCanLeadAgain()];
  const told = ({ verdicts }: Exploration): unknown =>
    verdicts
      .filter(({ liveness }) => liveness !== undefined)
      .map(({ claim, verdict, liveness }) => [claim, verdict, liveness!.almostSurely]);
  const round = {
    paxos: anyModel(roundTheClock(paxosModel, ({ epoch }) => epoch, 12, claims)),
    raft: anyModel(roundTheClock(leaseHolder, ({ term }) => term, 12, claims)),
  };

  test.each<readonly [string, Model, Model, Partial<Scenario>, string]>([
    ["Paxos, where a link is missing", anyModel(paxosModel), round.paxos, { links: chain }, "holds"],
    ["Raft with options, in a partition", anyModel(leaseHolder), round.raft, { partitions: 1 }, "holds"],
    [
      "Raft with options, where a process returns without its lease",
      anyModel(leaseHolder),
      round.raft,
      { crashes: 1, restarts: 1 },
      "violated",
    ],
  ])("%s", (_name, model, onClock, scenario, verdict) => {
    const clock = explore(onClock, { ...calmScenario, ...scenario });
    expect(clock.verdicts.find(({ claim }) => claim === nearness)).toMatchObject({ verdict: "holds" });
    const found = explore({ ...model, claims }, { ...calmScenario, ...scenario }, { relativeEpochs: true });
    expect(told(found)).toEqual(told(clock));
    expect(found.verdicts[0]).toMatchObject({ verdict });
  });
});
