/**
 * Small random protocols with races: two timers of a process run out at the same time, and each sends a
 * message. The receiver may start to wait for a tick, or stop waiting. All runs end, so no bound is needed.
 */
import fc from "fast-check";
import { always, type Claim, everyStep, never, sometimes } from "../../../../spec/claim.ts";
import { epochsNeverGoBack, oneLeaderPerEpoch } from "../../../../spec/claims/election.ts";
import type { Effect } from "../../../../spec/effect.ts";
import type { Epochs } from "../../../../spec/epochs.ts";
import type { Event } from "../../../../spec/event.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Protocol, Step } from "../../../../spec/protocol.ts";
import type { Cluster, Vocabulary } from "../../../../spec/vocabulary.ts";
import { leads } from "../../../../spec/world.ts";

/** The vocabulary of these protocols. No value names a process, and only the order of epochs matters. */
export interface RacingVocabulary extends Vocabulary {
  readonly State: { readonly mode: number; readonly epoch: number };
  readonly Message: { readonly word: "a" | "b"; readonly epoch: number };
  readonly Timer: "first" | "second" | "wait";
  readonly Request: "please";
  readonly Durable: { readonly mode: number; readonly epoch: number };
  readonly Parameters: null;
}

type V = RacingVocabulary;

type Happening = Exclude<Event<V>, { readonly type: "start" }>;

interface Answer {
  readonly mode: number | "same";
  readonly epoch: "same" | "next" | "theirs";
  readonly says: "a" | "b" | null;
  readonly to: "next" | "others" | "back";
  readonly wait: "begins" | "ends" | "goes on";
}

/** A random protocol as plain data, which a failing test prints. */
export interface RacingTable {
  /** The processes that set the two timers. With `first`, processes are not interchangeable. */
  readonly racers: "all" | "first";
  readonly first: Answer;
  readonly second: Answer;
  readonly asked: Answer;
  /** What a process does after it has waited. */
  readonly waited: Answer;
  /** What a process does when it receives a word, for each mode. */
  readonly hears: Readonly<Record<"a" | "b", readonly Answer[]>>;
  /** The mode in which a process leads. */
  readonly leads: number;
  /**
   * Whether epochs rise. Then the model declares them, and has no partial-order reduction, which would find
   * infinitely many.
   */
  readonly rises: boolean;
}

const modes = 3;

/** An answer that usually does not change the process, so that its order only matters to others. */
const arbitrarySaying: fc.Arbitrary<Answer> = fc.record({
  mode: fc.constantFrom("same" as const, "same" as const, "same" as const, 1),
  epoch: fc.constantFrom("same" as const, "same" as const, "same" as const, "next" as const),
  says: fc.constantFrom("a" as const, "b" as const),
  to: fc.constantFrom("next" as const, "others" as const),
  wait: fc.constantFrom("goes on" as const, "goes on" as const, "begins" as const),
});

const arbitraryHearing = (says: fc.Arbitrary<"a" | null>): fc.Arbitrary<Answer> =>
  fc.record({
    mode: fc.oneof(fc.constant("same" as const), fc.nat({ max: modes - 1 })),
    epoch: fc.constantFrom("same" as const, "theirs" as const),
    says,
    to: fc.constantFrom("next" as const, "back" as const),
    wait: fc.constantFrom("goes on" as const, "begins" as const, "begins" as const, "ends" as const),
  });

const byMode = (answer: fc.Arbitrary<Answer>): fc.Arbitrary<readonly Answer[]> =>
  fc.array(answer, { minLength: modes, maxLength: modes });

/** A random protocol as plain data. */
export const arbitraryRacingTable: fc.Arbitrary<RacingTable> = fc.record({
  racers: fc.constantFrom("all" as const, "first" as const),
  first: arbitrarySaying,
  second: arbitrarySaying,
  asked: arbitrarySaying,
  waited: fc.record({
    mode: fc.nat({ max: modes - 1 }),
    epoch: fc.constantFrom("same" as const, "next" as const),
    says: fc.constantFrom(null, null, "a" as const),
    to: fc.constant("others" as const),
    wait: fc.constant("goes on" as const),
  }),
  // An "a" is never answered, so every exchange of messages ends.
  hears: fc.record({
    a: byMode(arbitraryHearing(fc.constant(null))),
    b: byMode(arbitraryHearing(fc.constantFrom(null, null, "a" as const))),
  }),
  leads: fc.integer({ min: 1, max: modes - 1 }),
  rises: fc.boolean(),
});

/** Claims that only read leadership, so that most transitions may be silent. */
const claimsOnLeaders: readonly Claim<V>[] = [
  never<V>("one leads", ({ processes }) => processes.some(leads)),
  never<V>("two lead together", ({ processes }) => processes.filter(leads).length > 1),
  sometimes<V>("all lead", ({ processes }) => processes.every(leads)),
];

/** Claims that also read local states, steps and faults. */
const claimsOnStates: readonly Claim<V>[] = [
  always<V>("modes differ", ({ processes }) => processes.some(({ state }) => state?.mode !== 2)),
  never<V>("it is later without a fault", ({ processes, faults }) => {
    return faults.losses + faults.crashes === 0 && processes.some(({ state }) => state?.mode === 2);
  }),
  everyStep<V>("modes rise by one", (before, after) => (after.state?.mode ?? 0) - (before.state?.mode ?? 0) < 2),
  oneLeaderPerEpoch() as Claim<V>,
  { ...epochsNeverGoBack<V>(({ epoch }) => epoch), relativeEpochs: true },
];

/** A small random model with races. It is printed as its {@link RacingTable}. */
export const arbitraryRace: fc.Arbitrary<Model<V>> = fc
  .tuple(arbitraryRacingTable, fc.boolean())
  .map(([table, isDeep]) => raceOf(table, isDeep ? [...claimsOnLeaders, ...claimsOnStates] : claimsOnLeaders));

const epochs: Epochs<V> = {
  state: (state, shift) => ({ ...state, epoch: shift(state.epoch) }),
  message: (message, shift) => ({ ...message, epoch: shift(message.epoch) }),
  durable: (durable, shift) => ({ ...durable, epoch: shift(durable.epoch) }),
};

function raceOf(table: RacingTable, claims: readonly Claim<V>[]): Model<V> {
  const model: Model<V> = {
    protocol: protocolOf(table),
    claims,
    parameters: null,
    requests: () => ["please"],
    // If only one process starts, processes are not interchangeable, and symmetry would be refused.
    ...(table.racers === "all" ? { symmetry: { state: (state) => state, message: (message) => message } } : {}),
    ...(table.rises ? { epochs } : {}),
  };
  const names = claims.map(({ name }) => name);
  return Object.defineProperty(model, fc.toStringMethod, {
    value: () => `race ${fc.stringify(table)} claiming ${names.join(", ")}`,
  });
}

function protocolOf(table: RacingTable): Protocol<V> {
  return {
    name: "race",
    init: (_cluster, durable) => durable ?? { mode: 0, epoch: 0 },
    step: (cluster, state, event) => {
      if (event.type !== "start") return answered(table, cluster, state, event);
      const isRacing = table.racers === "all" || cluster.self === cluster.processes[0];
      return isRacing ? [state, { type: "setTimer", timer: "first" }, { type: "setTimer", timer: "second" }] : [state];
    },
    durable: (state) => state,
    leadership: ({ self }, { mode, epoch }) => ({ leader: mode === table.leads ? self : null, epoch }),
    timers: () => ({ first: 1, second: 1, wait: 1 }),
  };
}

function answerTo(table: RacingTable, { mode }: V["State"], event: Happening): Answer {
  if (event.type === "receive") return table.hears[event.message.word][mode]!;
  if (event.type === "request") return table.asked;
  return event.timer === "wait" ? table.waited : table[event.timer];
}

function answered(table: RacingTable, { self, processes }: Cluster<V>, state: V["State"], event: Happening): Step<V> {
  const answer = answerTo(table, state, event);
  const theirs = event.type === "receive" ? event.message.epoch : state.epoch;
  const epoch = { same: state.epoch, next: state.epoch + Number(table.rises), theirs: Math.max(state.epoch, theirs) }[
    answer.epoch
  ];
  const next = processes[(processes.indexOf(self) + 1) % processes.length]!;
  const receivers = {
    next: [next],
    others: processes.filter((process) => process !== self),
    back: [event.type === "receive" ? event.from : next],
  }[answer.to];
  const { says } = answer;
  const sent =
    says === null ? [] : receivers.map((to): Effect<V> => ({ type: "send", to, message: { word: says, epoch } }));
  const waits: readonly Effect<V>[] = {
    begins: [{ type: "setTimer", timer: "wait" } as const],
    ends: [{ type: "cancelTimer", timer: "wait" } as const],
    "goes on": [],
  }[answer.wait];
  return [{ mode: answer.mode === "same" ? state.mode : answer.mode, epoch }, ...sent, ...waits];
}
