/**
 * Compares the bounds in the papers with counted messages.
 *
 * If messages stay in order and travel in one direction only, their number does not depend on the
 * speed of processes (G. Kahn, "The semantics of a simple language for parallel programming",
 * 1974). So one schedule is enough. If they travel in both directions, it does depend on it, so
 * schedules are random.
 */
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  announcementMessages,
  changRobertsMessagesAtMost,
  dolevKlaweRodehMessagesAtMost,
  hirschbergSinclairMessagesAtMost,
  leLannMessagesAtMost,
} from "../../../spec/algorithms/ring/message-bounds.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import type { ProcessId, Vocabulary } from "../../../spec/vocabulary.ts";
import { changRoberts } from "../chang-roberts/chang-roberts.ts";
import { dolevKlaweRodeh } from "../dolev-klawe-rodeh/dolev-klawe-rodeh.ts";
import { hirschbergSinclair } from "../hirschberg-sinclair/hirschberg-sinclair.ts";
import { leLann } from "../lelann/lelann.ts";
import { arbitraryIds } from "../test/arbitrary-ids.ts";

interface Sent {
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly message: { readonly type: string };
}

/** Runs an election on a FIFO network and counts its messages. `pick` chooses each delivery. */
function count<V extends Vocabulary & { readonly Message: { readonly type: string } }>(
  protocol: Protocol<V>,
  processes: readonly ProcessId[],
  parameters: V["Parameters"],
  pick: (choices: number) => number = () => 0,
): { readonly election: number; readonly news: number; readonly leader: ProcessId | null } {
  const cluster = (self: ProcessId) => ({ self, processes, parameters });
  const states = new Map(processes.map((self) => [self, protocol.init(cluster(self))]));
  const sent: Sent[] = [];
  const inFlight: Sent[] = [];
  const take = (self: ProcessId, event: Parameters<typeof protocol.step>[2]): void => {
    const [state, ...effects] = protocol.step(cluster(self), states.get(self)!, event);
    states.set(self, state);
    for (const effect of effects) {
      if (effect.type !== "send") continue;
      const letter = { from: self, to: effect.to, message: effect.message };
      sent.push(letter);
      inFlight.push(letter);
    }
  };
  for (const self of processes) take(self, { type: "start" });
  while (inFlight.length > 0) {
    const first = inFlight.filter(
      (one, index) => inFlight.findIndex(({ from, to }) => from === one.from && to === one.to) === index,
    );
    const next = first[pick(first.length)]!;
    inFlight.splice(inFlight.indexOf(next), 1);
    take(next.to, { type: "receive", from: next.from, message: next.message });
  }
  const leaders = new Set(processes.map((self) => protocol.leadership(cluster(self), states.get(self)!).leader));
  expect(leaders.size, "all agree in the end").toBe(1);
  const news = sent.filter(({ message }) => message.type === "elected").length;
  return { election: sent.length - news, news, leader: [...leaders][0]! };
}

/** Every order of the processes 1 to `size` round a ring. */
function arrangements(size: number): readonly (readonly ProcessId[])[] {
  if (size === 1) return [[1]];
  return arrangements(size - 1).flatMap((ring) => ring.map((_, place) => ring.toSpliced(place + 1, 0, size)));
}

const sizes = [1, 2, 3, 4, 5, 6];

describe.each(sizes)("in every ring of %i", (size) => {
  const rings = arrangements(size);

  test("Le Lann's algorithm takes exactly n² messages, and no announcement", () => {
    for (const ring of rings) {
      expect(count(leLann, ring, null)).toEqual({ election: leLannMessagesAtMost(size), news: 0, leader: size });
    }
  });

  test("Chang and Roberts' algorithm takes at most n (n + 1) / 2 messages, and reaches this bound", () => {
    const counted = rings.map((ring) => count(changRoberts, ring, { initiators: null, announce: true }));
    expect(Math.max(...counted.map(({ election }) => election))).toBe(changRobertsMessagesAtMost(size));
    expect(new Set(counted.map(({ news }) => news))).toEqual(new Set([announcementMessages(size)]));
  });

  test("Dolev, Klawe and Rodeh's algorithm takes at most 2n ⌊log n⌋ + n messages", () => {
    const counted = rings.map((ring) => count(dolevKlaweRodeh, ring, null));
    expect(Math.max(...counted.map(({ election }) => election))).toBeLessThanOrEqual(
      dolevKlaweRodehMessagesAtMost(size),
    );
    expect(new Set(counted.map(({ news }) => news))).toEqual(new Set([announcementMessages(size)]));
    expect(new Set(counted.map(({ leader }) => leader))).toEqual(new Set([size]));
  });

  test("Hirschberg and Sinclair's algorithm takes at most 8n (1 + ⌈log n⌉) messages", () => {
    for (const ring of rings) {
      const { election, news, leader } = count(hirschbergSinclair, ring, null);
      expect(election).toBeLessThanOrEqual(hirschbergSinclairMessagesAtMost(size));
      expect([news, leader]).toEqual([announcementMessages(size), size]);
    }
  });
});

test("Dolev, Klawe and Rodeh's bound is reached if half of the processes stay active in each phase", () => {
  const ring = [4, 1, 3, 2];
  expect(count(dolevKlaweRodeh, [2, 1], null).election).toBe(dolevKlaweRodehMessagesAtMost(2));
  expect(count(dolevKlaweRodeh, ring, null).election).toBe(dolevKlaweRodehMessagesAtMost(4));
});

test("in random rings of up to 40 processes, in random order of deliveries, both stay within their bounds", () => {
  const arbitraryRing = fc
    .integer({ min: 1, max: 40 })
    .chain(arbitraryIds)
    .chain((ids) => fc.shuffledSubarray([...ids], { minLength: ids.length }));
  fc.assert(
    fc.property(arbitraryRing, fc.infiniteStream(fc.nat()), (ring, stream) => {
      const pick = (choices: number): number => (stream.next().value as number) % choices;
      const both = count(hirschbergSinclair, ring, null, pick);
      expect(both.election).toBeLessThanOrEqual(hirschbergSinclairMessagesAtMost(ring.length));
      const one = count(dolevKlaweRodeh, ring, null, pick);
      expect(one).toEqual(count(dolevKlaweRodeh, ring, null));
      expect(one.election).toBeLessThanOrEqual(dolevKlaweRodehMessagesAtMost(ring.length));
    }),
    { numRuns: 30 },
  );
});

test.each([0, 2.5, Number.NaN])("a ring of %d processes is refused", (size) => {
  for (const bound of [leLannMessagesAtMost, hirschbergSinclairMessagesAtMost, announcementMessages]) {
    expect(() => bound(size)).toThrow(/a ring of .* processes; give its size, an integer of at least 1/);
  }
});
