/** Random protocols with epochs, scenarios and claims. Each protocol has a mode from 0 to 2 and an epoch in its state. */
import fc from "fast-check";
import {
  always,
  alwaysEventually,
  type Claim,
  eventually,
  eventuallyAlways,
  everyStep,
  leadsTo,
  livenessKinds,
  never,
  recoverable,
  sometimes,
} from "../../../../spec/claim.ts";
import {
  atMostOneLeads,
  epochsNeverGoBack,
  followersAgree,
  oneLeaderPerEpoch,
} from "../../../../spec/claims/election.ts";
import {
  epochsTellLeadersApart,
  noOutdatedLeaderStays,
  noRefusedLeaderStays,
} from "../../../../spec/claims/fencing.ts";
import { oneCanLeadAgain, oneLeadsAgainAndAgain, oneLeadsForGood } from "../../../../spec/claims/recovery.ts";
import { fair } from "../../../../spec/fairness.ts";
import type { History } from "../../../../spec/history.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Ticks, Vocabulary } from "../../../../spec/vocabulary.ts";
import { leads, type World } from "../../../../spec/world.ts";
import { calmScenario, type Scenario } from "../../index.ts";
import { arbitraryEpochTable, epochModelOf } from "../generators/epoch-protocol.ts";
import { arbitraryFairness } from "../generators/random-liveness.ts";
import { arbitraryReignTable, type Flaw, reignModelOf } from "../generators/reign-protocol.ts";
import { arbitraryVotingTable, votingModelOf } from "../generators/voting-protocol.ts";
import { marks } from "./toys.ts";

/** What the claims know of the protocols. */
export interface Moded extends Vocabulary {
  readonly State: { readonly mode: number; readonly epoch: number };
}

/** A model with its claims in a scenario. */
export interface Case {
  readonly model: Model<Moded>;
  readonly scenario: Scenario;
  /** Enough to build the model again. */
  readonly table: unknown;
}

const arbitraryTimers = fc.array(fc.constantFrom<Ticks>(1, 2, [1, 2], [1, 3], [2, 3]), { minLength: 2, maxLength: 2 });
const arbitraryFlaw = fc.option(
  fc.constantFrom<Flaw>(
    "a step ranks names",
    "an epoch is special",
    "the second epoch of process 2 is special",
    "a name in a state is not renamed",
    "an epoch in a message is not shifted",
  ),
  { freq: 2 },
);

const arbitraryProtocol: fc.Arbitrary<readonly [model: unknown, table: unknown]> = fc.oneof(
  fc.tuple(arbitraryEpochTable, arbitraryTimers).map(([some, timers]) => {
    const table = { ...some, timers };
    return [epochModelOf(table), table] as const;
  }),
  fc.tuple(arbitraryReignTable, arbitraryTimers).map(([some, timers]) => {
    const table = { ...some, timers };
    return [reignModelOf(table), table] as const;
  }),
  fc.tuple(arbitraryReignTable, arbitraryFlaw).map((given) => [reignModelOf(...given), given] as const),
  arbitraryVotingTable.map((table) => [votingModelOf(table), table] as const),
);

const arbitraryScenario: fc.Arbitrary<Scenario> = fc
  .record({
    nodes: fc.constantFrom(2, 2, 2, 3),
    network: fc.constantFrom("fifo" as const, "set" as const, "set" as const, "unordered" as const),
    start: fc.constantFrom("together" as const, "together" as const, "staggered" as const),
    fault: fc.constantFrom<Partial<Scenario>>(
      {},
      { timing: "asynchronous" },
      { crashes: 1 },
      { crashes: 1, restarts: 1 },
      { crashes: 1, amnesia: 1 },
      { crashes: 1, restarts: 1, lostWrites: 1 },
      { crashes: 1, restarts: 1, tornSteps: 1 },
      { partitions: 1 },
      { partitions: 1, failingLinks: true },
      { extraTicks: 1 },
      { missedTicks: 1 },
      { lateTicks: 1 },
      { losses: 1 },
      { duplicates: 1 },
      { requests: 1 },
    ),
  })
  .map(({ fault, ...some }) => ({ ...calmScenario, ...some, ...fault }));

type Predicate = (world: World<Moded, unknown>) => boolean;

const isIn =
  (position: number, mode: number): Predicate =>
  ({ processes }) =>
    processes[position]!.state?.mode === mode;

const predicates: Readonly<Record<string, Predicate>> = {
  "process 1 is in mode 1": isIn(0, 1),
  "process 2 is in mode 2": isIn(1, 2),
  "all are in mode 0": ({ processes }) => processes.every(({ state }) => state?.mode === 0),
  "somebody is in mode 1": ({ processes }) => processes.some(({ state }) => state?.mode === 1),
  "somebody leads": ({ processes }) => processes.some(leads),
  "it is quiet": ({ processes }) => processes.every(({ inbox }) => inbox.length === 0),
  "all are up and connected": ({ processes, partitioned }) =>
    !partitioned && processes.every(({ status }) => status === "up"),
  "all have one epoch": ({ processes }) => new Set(processes.flatMap(({ state }) => state?.epoch ?? [])).size <= 1,
  "process 2 is ahead": ({ processes: [first, second] }) =>
    first!.state !== undefined && second!.state !== undefined && first!.state.epoch < second!.state.epoch,
};

const arbitraryPredicate: fc.Arbitrary<readonly [words: string, isTrue: Predicate]> = fc
  .tuple(fc.constantFrom(...Object.entries(predicates)), fc.boolean())
  .map(([[words, isTrue], isNot]) => (isNot ? [`not ${words}`, (world) => !isTrue(world)] : [words, isTrue]));

/** History variable: the highest epoch in which a process was in mode 1; -1 if there is none, or it is forgotten. */
const highest: History<Moded, number> = {
  name: "highest",
  words: "the highest epoch in which a process was in mode 1",
  initial: -1,
  next: (epoch, _before, { state }) => (state?.mode === 1 ? Math.max(epoch, state.epoch) : epoch),
  rename: (epoch) => epoch,
  shift: (epoch, shift) => (epoch < 0 ? epoch : Math.max(-1, shift(epoch))),
};

const arbitraryMode = fc.nat({ max: 2 });

/** Claims about states, steps and history variables. */
export const arbitrarySafetyClaims: fc.Arbitrary<readonly Claim<Moded>[]> = fc
  .tuple(arbitraryPredicate, arbitraryPredicate, arbitraryPredicate, arbitraryMode, arbitraryMode)
  .map(([[first, isFirst], [second, isSecond], [third, isThird], from, to]) => [
    ...([oneLeaderPerEpoch(), epochsTellLeadersApart(), atMostOneLeads(), followersAgree()] as Claim<Moded>[]),
    { ...epochsNeverGoBack<Moded>(({ epoch }) => epoch), ...marks },
    never<Moded>(`never ${first} and ${second}`, (world) => isFirst(world) && isSecond(world), marks),
    sometimes<Moded>(`sometimes ${second} and ${third}`, (world) => isSecond(world) && isThird(world), marks),
    everyStep<Moded>(
      `process 2 goes from mode ${from} to ${to} only if ${third}`,
      (before, after, world) =>
        after.process !== 2 || before.state?.mode !== from || after.state?.mode !== to || isThird(world),
      marks,
    ),
    always<Moded, number>(
      `nobody is in mode ${to} below the highest epoch`,
      ({ processes, history }) => processes.every(({ state }) => state?.mode !== to || state.epoch >= history),
      { ...marks, history: highest, mayForget: true },
    ),
  ]);

const builders = { eventually, alwaysEventually, eventuallyAlways, recoverable } as const;

const arbitraryLivenessClaim: fc.Arbitrary<Claim<Moded>> = fc
  .tuple(
    fc.constantFrom(...livenessKinds),
    arbitraryPredicate,
    arbitraryPredicate,
    fc.oneof(fc.constant(fair), fc.constant({ ...fair, returns: "weak" as const }), arbitraryFairness),
  )
  .map(([kind, [good, isGood], [condition, isCalled], fairness]) => {
    if (kind === "recoverable") return recoverable<Moded>(`${kind} ${good}`, isGood, marks);
    const name = `${kind} ${good}, ${JSON.stringify(fairness)}`;
    if (kind === "leadsTo") return leadsTo<Moded>(`${condition} ${name}`, isCalled, isGood, { ...marks, fairness });
    return builders[kind]<Moded>(name, isGood, { ...marks, fairness });
  });

/** Claims about infinite runs, of all kinds. */
export const arbitraryLivenessClaims: fc.Arbitrary<readonly Claim<Moded>[]> = fc
  .tuple(
    fc.uniqueArray(arbitraryLivenessClaim, { minLength: 5, maxLength: 5, selector: ({ name }) => name }),
    fc.constantFrom<Claim>(
      ...[oneLeadsForGood(), oneLeadsAgainAndAgain(), oneCanLeadAgain()],
      ...[noRefusedLeaderStays(0), noRefusedLeaderStays(1), noOutdatedLeaderStays(1)],
    ),
  )
  .map(([own, common]) => [...own, common as Claim<Moded>]);

/** A protocol that declares the width 2 or 3, with these claims. */
export function arbitraryCase(arbitraryClaims: fc.Arbitrary<readonly Claim<Moded>[]>): fc.Arbitrary<Case> {
  return fc
    .tuple(arbitraryProtocol, arbitraryScenario, arbitraryClaims, fc.constantFrom(2, 2, 3))
    .map(([[given, table], scenario, claims, saturation]) => {
      const model = given as Model<Moded>;
      const bounds = { epoch: ({ epoch }: Moded["State"]) => epoch };
      return { model: { ...model, claims, bounds, epochs: { ...model.epochs!, saturation } }, scenario, table };
    });
}
