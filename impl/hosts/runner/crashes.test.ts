/** Random runs of Raft in runners, with slow writes, crashes during them, and a network that does everything wrong. */
import { setImmediate as settle } from "node:timers/promises";
import { expect, test } from "vitest";
import { countRuns } from "../../../.config/runs.ts";
import { raft } from "../../algorithms/raft/raft.ts";
import { Agenda, chances } from "../memory/agenda.ts";
import { createRunner, type Runner } from "./index.ts";
import { parseLetter } from "./letters.ts";

const processes = [1, 2, 3];

/** Three processes with a tick of 1 ms. */
class Run {
  /** For each voter and term, the candidates that were sent its vote. */
  readonly votes: Map<string, Set<number>> = new Map();
  readonly leaders: Map<number, number | null> = new Map();
  readonly #agenda = new Agenda();
  readonly #runners: Map<number, Runner> = new Map();
  readonly #disks: Map<number, string> = new Map();
  readonly #random: () => number;
  readonly #returnsEarly: boolean;
  #isCalm = false;

  /** @param returnsEarly - whether `save` returns before the text is on the disk */
  constructor(seed: number, returnsEarly: boolean) {
    this.#random = chances(seed);
    this.#returnsEarly = returnsEarly;
  }

  get hasDoubleVote(): boolean {
    return [...this.votes.values()].some(({ size }) => size > 1);
  }

  /** Each process crashes now and then for 200 ticks, and 50 calm ticks follow. */
  async play(): Promise<this> {
    for (const self of processes) this.#restart(self);
    while (this.#agenda.now < 250) {
      this.#isCalm = this.#agenda.now > 200;
      for (const self of processes) if (!this.#isCalm && this.#random() < 0.03) this.#restart(self);
      await settle();
      this.#agenda.advance(0.25);
    }
    return this;
  }

  #restart(self: number): void {
    void this.#runners.get(self)?.stop();
    const save = (text: string): Promise<void> =>
      new Promise((resolve) => {
        if (this.#returnsEarly) resolve();
        this.#delay(() => {
          // A crash loses the write in progress.
          if (this.#runners.get(self) === runner) this.#disks.set(self, text);
          resolve();
        });
      });
    const runner = createRunner({
      protocol: raft,
      cluster: { self, processes },
      send: (to, text) => this.#send(self, to, text),
      storage: { load: async () => this.#disks.get(self) ?? null, save },
      onLeader: ({ leader }) => this.leaders.set(self, leader),
      tickMs: 1,
      clock: { now: () => 1_000 * this.#agenda.now, wait: (ms, then) => this.#agenda.after(ms, then) },
      random: this.#random,
    });
    this.#runners.set(self, runner);
  }

  #send(from: number, to: number, text: string): void {
    const { type, term, voteGranted } = Object(parseLetter(text)!.message);
    if (voteGranted === true || type === "RequestVote") {
      const key = `${from} in ${term}`;
      this.votes.set(key, (this.votes.get(key) ?? new Set<number>()).add(voteGranted ? to : from));
    }
    const copies = this.#isCalm ? 1 : Math.floor(3 * this.#random());
    for (let copy = 0; copy < copies; copy++) this.#delay(() => this.#runners.get(to)!.receive(text));
  }

  #delay(act: () => void): void {
    this.#agenda.after(this.#isCalm ? 0 : 2 * this.#random(), act);
  }
}

test("No process votes twice in a term, and all agree on a leader in the end", { tags: "random" }, async () => {
  for (let seed = 0; seed < countRuns(3); seed++) {
    const { hasDoubleVote, votes, leaders } = await new Run(seed, false).play();
    expect([hasDoubleVote, [...new Set(leaders.values())]], `seed ${seed}`).toEqual([false, [expect.any(Number)]]);
    expect(votes.size).toBeGreaterThan(5);
  }
});

test("These runs find the double vote if save returns too early", { tags: "long" }, async () => {
  const runs = await Promise.all(Array.from({ length: 10 }, (_, seed) => new Run(seed, true).play()));
  expect(runs.filter(({ hasDoubleVote }) => hasDoubleVote).length).toBeGreaterThan(5);
});
