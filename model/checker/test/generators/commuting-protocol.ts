/**
 * Random protocols in which most steps commute, for up to twelve processes.
 *
 * @remarks
 * A few processes start rumours, which are passed on once or twice. Hearing a rumour changes a number in a way that
 * does not depend on the order. So sleep sets and silent steps skip many transitions, and the same message makes
 * different changes in different states. The other random protocols seldom do either.
 */
import fc from "fast-check";
import { type Effect, send, setTimer } from "../../../../spec/effect.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { calmScenario, type Scenario } from "../../index.ts";

/** The vocabulary of every commuting protocol. */
export interface Rumours extends Vocabulary {
  readonly State: number;
  readonly Message: { readonly news: number; readonly hops: number };
  readonly Timer: "speak";
  readonly Request: "forget";
  readonly Durable: number;
  readonly Parameters: null;
}

const merges = {
  union: (known: number, news: number): number => known | (1 << news),
  greatest: (known: number, news: number): number => Math.max(known, news + 1),
  sum: (known: number, news: number): number => (known + news + 1) % 5,
  /** The only one that depends on the order. */
  latest: (_known: number, news: number): number => news + 1,
};

/** A commuting protocol as plain data, which a failing test prints. */
export interface RumourTable {
  readonly merge: keyof typeof merges;
  /** Process 1 starts the first rumour, process 2 the second, and so on. Each receiver is a position in the cluster. */
  readonly rumours: readonly {
    readonly news: number;
    readonly hops: number;
    readonly receivers: readonly number[];
    readonly waits: boolean;
  }[];
  /** How many positions further a rumour is passed on. */
  readonly stride: number;
  /** Whether a process passes on what it knows, instead of what it has heard. */
  readonly retells: boolean;
}

/** A random commuting protocol as plain data. */
export const arbitraryRumourTable: fc.Arbitrary<RumourTable> = fc.record({
  merge: fc.constantFrom("union", "union", "greatest", "sum", "latest"),
  rumours: fc.array(
    fc.record({
      news: fc.nat(2),
      hops: fc.constantFrom(0, 0, 1, 2),
      receivers: fc.array(fc.constantFrom(0, 0, 1, 2, 11), { minLength: 1, maxLength: 3 }),
      waits: fc.boolean(),
    }),
    { minLength: 2, maxLength: 4 },
  ),
  stride: fc.nat(2),
  retells: fc.boolean(),
});

/** Scenarios with more processes than other random scenarios, and one fault at most. */
export const arbitraryWideScenario: fc.Arbitrary<Scenario> = fc
  .record({
    nodes: fc.constantFrom(2, 3, 3, 4, 4, 5, 7, 12),
    network: fc.constantFrom("fifo" as const, "set" as const, "unordered" as const),
    timing: fc.constantFrom("timely" as const, "asynchronous" as const),
    fault: fc.constantFrom<Partial<Scenario>>(
      {},
      {},
      {},
      { losses: 1 },
      { duplicates: 1 },
      { requests: 1 },
      { crashes: 1, restarts: 1, crashing: [1] },
      { partitions: 1, nodes: 3 },
    ),
  })
  .map(({ fault, ...some }) => ({ ...calmScenario, ...some, ...fault }));

/** The model that `table` describes. It has no claims. */
export function buildRumourModel({ merge, rumours, stride, retells }: RumourTable): Model<Rumours> {
  const at = (processes: readonly number[], position: number): number => processes[position % processes.length]!;
  return {
    protocol: {
      name: "rumours",
      init: (_cluster, durable) => durable ?? 0,
      durable: (known) => known % 2,
      leadership: ({ self }, known) => ({ leader: known === 0 ? null : known % 3 === 0 ? self : 1 }),
      timers: () => ({ speak: [1, 2] }),
      step: ({ self, processes }, known, event) => {
        if (event.type === "request") return [0];
        if (event.type === "receive") {
          const { news, hops } = event.message;
          const passed = { news: retells ? known % 3 : news, hops: hops - 1 };
          return [merges[merge](known, news), ...(hops > 0 ? [send(at(processes, self + stride), passed)] : [])];
        }
        const own = rumours[self - 1];
        if (own === undefined) return [known];
        if (event.type === "start" && own.waits) return [known, setTimer("speak")];
        const { news, hops, receivers } = own;
        return [known, ...receivers.map((to): Effect<Rumours> => send(at(processes, to), { news, hops }))];
      },
    },
    claims: [],
    requests: (process) => (process === 1 ? ["forget"] : []),
  };
}
