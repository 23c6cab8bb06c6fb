/**
 * Random games of chance: one process moves from place to place, depending on which of its two timers runs
 * out first. Durations are random, and if both timers run out at the same time, an adversary chooses.
 */
import fc from "fast-check";
import { alwaysEventually, eventually, eventuallyAlways, type LivenessClaim, leadsTo } from "../../../../spec/claim.ts";
import { fair } from "../../../../spec/fairness.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Ticks, Vocabulary } from "../../../../spec/vocabulary.ts";
import type { World } from "../../../../spec/world.ts";

/** The vocabulary of a game. */
export interface Game extends Vocabulary {
  readonly State: { readonly place: number };
  readonly Message: never;
  readonly Timer: "left" | "right";
  readonly Request: never;
  readonly Durable: null;
  readonly Parameters: null;
}

const places = 4;
const arbitraryPlace = fc.nat({ max: places - 1 });

const arbitraryTable = fc.record({
  /** For each place: the next place if this timer runs out first. With `null`, both timers are set again. */
  left: fc.array(fc.option(arbitraryPlace), { minLength: places, maxLength: places }),
  right: fc.array(fc.option(arbitraryPlace), { minLength: places, maxLength: places }),
  durations: fc.tuple(fc.constantFrom<Ticks>(1, 2, [1, 2]), fc.constantFrom<Ticks>([1, 2], [1, 3])),
  good: fc.uniqueArray(arbitraryPlace, { minLength: 1, maxLength: 3 }),
  isStrong: fc.boolean(),
});

type Table = typeof arbitraryTable extends fc.Arbitrary<infer T> ? T : never;

/** A random game with its claims. */
export const arbitraryGame: fc.Arbitrary<Model<Game>> = arbitraryTable.map(createGame);

/** Each timeout leads to the next place. So each place has a longest way to it. */
export const ladder: Model<Game> = createGame({
  left: [1, 2, 3, 3],
  right: [1, 2, 3, 3],
  durations: [2, [1, 3]],
  good: [3],
  isStrong: false,
});

function createGame(table: Table): Model<Game> {
  return {
    protocol: {
      name: "game",
      init: () => ({ place: 0 }),
      step: (_cluster, state, event) => {
        const next = event.type === "timeout" ? table[event.timer][state.place]! : state.place;
        return [
          next === null ? state : { place: next },
          { type: "setTimer", timer: "left" },
          { type: "setTimer", timer: "right" },
        ];
      },
      durable: () => null,
      leadership: () => ({ leader: null }),
      timers: () => ({ left: table.durations[0], right: table.durations[1] }),
    },
    claims: claimsOf(table),
  };
}

function claimsOf({ good, isStrong }: Table): readonly LivenessClaim<Game>[] {
  const isGood = ({ processes }: World<Game>): boolean => good.includes(processes[0]!.state!.place);
  const atTheLast = ({ processes }: World<Game>): boolean => processes[0]!.state!.place === 3;
  const fairness = isStrong ? { ...fair, timers: "strong" as const } : fair;
  return [
    eventually<Game>("comes", isGood, { fairness }),
    alwaysEventually<Game>("comes again", isGood, { fairness }),
    eventuallyAlways<Game>("comes to stay", isGood, { fairness }),
    leadsTo<Game>("follows", atTheLast, isGood, { fairness }),
  ];
}
