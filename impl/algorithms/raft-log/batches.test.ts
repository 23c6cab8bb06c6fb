/** Counts what a leader sends until a follower has its log. */
import fc from "fast-check";
import { expect, test } from "vitest";
import type { Entry, RaftLog, RaftLogParameters, RaftLogState } from "../../../spec/algorithms/raft-log/vocabulary.ts";
import type { Event } from "../../../spec/event.ts";
import type { Cluster } from "../../../spec/vocabulary.ts";
import { raftLogEpochs } from "./epochs.ts";
import { raftLog } from "./raft-log.ts";

const write = (count: number, term: number): readonly Entry[] =>
  Array.from({ length: count }, () => ({ type: "command", term, command: "x" }));
const propose: Event<RaftLog> = { type: "request", request: { type: "propose", command: "x" } };

/** Three processes, of which the first is elected. It counts the messages to the third. */
class Trio {
  readonly states = new Map<number, RaftLogState>();
  /** The number of entries in each AppendEntries to process 3. */
  readonly sent: number[] = [];
  snapshots = 0;
  /** How often each message to process 3 arrives. */
  copies = 1;
  readonly #parameters: RaftLogParameters;

  constructor(parameters: Partial<RaftLogParameters>) {
    this.#parameters = { voters: null, membership: "fixed", emptyEntry: true, logs: {}, ...parameters };
    for (const self of [1, 2, 3]) this.states.set(self, raftLog.init(this.#findCluster(self)));
  }

  get entries(): number {
    return this.sent.reduce((sum, count) => sum + count, 0);
  }

  /** Gives process 1 these events at once, and delivers all messages that follow. */
  run(...events: readonly Event<RaftLog>[]): this {
    const queue = events.map((event) => ({ self: 1, event }));
    for (const { self, event } of queue) {
      const [next, ...effects] = raftLog.step(this.#findCluster(self), this.states.get(self)!, event);
      this.states.set(self, next);
      for (const effect of effects) {
        if (effect.type !== "send") continue;
        const { to, message } = effect;
        if (to === 3 && message.type === "AppendEntries") this.sent.push(message.entries.length);
        if (to === 3 && message.type === "InstallSnapshot") this.snapshots++;
        for (let copy = 0; copy < (to === 3 ? this.copies : 1); copy++)
          queue.push({ self: to, event: { type: "receive", from: self, message } });
      }
    }
    return this;
  }

  elect(): this {
    return this.run({ type: "timeout", timer: "election" });
  }

  expectEqualLogs(): void {
    expect(this.states.get(3)!.log).toEqual(this.states.get(1)!.log);
  }

  #findCluster(self: number): Cluster<RaftLog> {
    return { self, processes: [1, 2, 3], parameters: this.#parameters };
  }
}

test.each([
  ["has none of them", [], write(1000, 1), 1002, 17],
  ["has 4,000 before them", write(4000, 1), write(5000, 1), 1002, 18],
  ["has 1,000 others of an earlier term", write(1100, 1), [...write(100, 1), ...write(1000, 2)], 1002, 18],
  [
    "has 1,000 others of a later term",
    [...write(100, 1), ...write(1000, 2)],
    [...write(1100, 1), ...write(1, 3)],
    1005,
    19,
  ],
])("A follower that lacks 1,000 entries, and %s, gets each about once", (_, third, first, entries, messages) => {
  const trio = new Trio({ logs: { 1: first, 2: first, 3: third } }).elect();
  trio.expectEqualLogs();
  expect([trio.entries, trio.sent.length, Math.max(...trio.sent)]).toEqual([entries, messages, 64]);
});

test("A limit above the length of the log does not make the leader go back entry by entry", () => {
  expect(new Trio({ maxEntries: 2000, logs: { 1: write(1000, 1), 2: write(1000, 1) } }).elect().sent).toEqual([
    1, 1001,
  ]);
});

test("Repeated messages do not make the leader send more", () => {
  const trio = new Trio({ logs: { 1: write(5000, 1), 2: write(5000, 1), 3: write(4000, 1) } });
  trio.copies = 3;
  trio.elect().expectEqualLogs();
  expect(trio.entries).toBe(1002);
});

test("Of 1,000 proposals at once, only those of the first batch are sent more than once", {
  tags: ["long", "gate"],
}, () => {
  const trio = new Trio({}).elect().run(...Array.from({ length: 1000 }, () => propose));
  trio.expectEqualLogs();
  expect(trio.entries).toBe(1 + (63 * 64) / 2 + (1001 - 64));
  expect(trio.states.get(1)!.commitIndex).toBe(1001);
});

test("A follower that is down gets no more than one batch, and after its return the snapshot and the rest", () => {
  const trio = new Trio({});
  trio.copies = 0;
  trio.elect();
  for (let i = 0; i < 300; i++) trio.run(propose);
  expect(trio.sent).toHaveLength(64);
  trio.run({ type: "request", request: { type: "compact", lastIncludedIndex: 100, data: "" } }, propose);
  trio.copies = 1;
  trio.run({ type: "timeout", timer: "heartbeat" }).expectEqualLogs();
  expect([trio.snapshots, trio.sent.slice(64)]).toEqual([1, [28, 64, 64, 46]]);
});

test("Whatever the logs and the limit, the follower gets the leader's log without a heartbeat", () => {
  const parts = fc.array(fc.record({ count: fc.nat(9), isLeaders: fc.boolean() }), { maxLength: 6 });
  fc.assert(
    fc.property(
      fc.nat(9),
      fc.nat(4),
      fc.nat(4),
      parts,
      fc.integer({ min: 1, max: 8 }),
      (common, one, other, later, maxEntries) => {
        // Each later term has written to one of the two logs only.
        const pick = (wanted: boolean): readonly Entry[] =>
          later.flatMap(({ count, isLeaders }, i) => (isLeaders === wanted ? write(count, i + 2) : []));
        const first = [...write(common + one, 1), ...pick(true)];
        const trio = new Trio({
          maxEntries,
          logs: { 1: first, 2: first, 3: [...write(common + other, 1), ...pick(false)] },
        });
        trio.elect().expectEqualLogs();
        expect(Math.max(...trio.sent)).toBeLessThanOrEqual(maxEntries);
      },
    ),
    { seed: 1, numRuns: 200 },
  );
});

test("The term in a refusal is shifted with all others, unless the log is empty", () => {
  const refusal = { type: "AppendEntriesResponse", term: 3, success: false, matchIndex: 0 } as const;
  const shift = (term: number, index: number): unknown =>
    raftLogEpochs.message({ ...refusal, lastPossible: { term, index } }, (epoch) => epoch + 10, 3);
  expect(shift(2, 7)).toEqual({ ...refusal, term: 13, lastPossible: { term: 12, index: 7 } });
  expect(shift(0, 0)).toEqual({ ...refusal, term: 13, lastPossible: { term: 0, index: 0 } });
});

test.each([0, 1.5, Number.POSITIVE_INFINITY])("A limit of %d entries is refused", (maxEntries) => {
  expect(() => new Trio({ maxEntries })).toThrow(`maxEntries ${maxEntries}; give an integer from 1`);
});
