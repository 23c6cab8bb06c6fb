// @module-tag long
/**
 * The real code of `spread` under the scheduler. The scheduler's own claims are about the owner of the last key, which
 * is the first to move. The claims here are about all keys.
 */
import { expect, test } from "vitest";
import { allFaults, checkElection, type Election, exploreElection } from "../../../../model/testing/index.ts";
import { type Store, spread } from "../../store/index.ts";
import { sleep, whenAborted } from "../../store/spread/test/fleet.ts";
import { Shelf } from "../../store/spread/test/shelf.ts";
import { loadPlanted } from "./planted.ts";
import { sampleWalks } from "./walks.ts";

const tickMs = 100;
const keys = ["a", "b", "c"];

const claims = {
  rises: "the epochs of a key rise",
  waits: "a key moves only after its work has ended",
  even: "in the end each key has one owner, and the shares are even",
  clean: "nothing is left after close",
} as const;

/** What the claims know of all processes. */
class Witness {
  readonly epochs: Map<string, number> = new Map();
  readonly working: Set<string> = new Set();
  /** What each live process has owned when it last looked. */
  readonly shares: Map<number, { readonly owned: readonly string[]; readonly beat: number }> = new Map();
  beats = 0;

  get isEven(): boolean {
    const live = [...this.shares.values()].filter(({ beat }) => beat > this.beats - 6).map(({ owned }) => owned);
    const sizes = live.map(({ length }) => length);
    return live.flat().sort().join() === keys.join() && Math.max(...sizes) - Math.min(...sizes) < 2;
  }
}

/** @param hasFaults - if not, processes only close and step back, and their work throws */
function createElection(start: typeof spread, hasFaults: boolean): Election<{ shelf: Shelf; witness: Witness }> {
  return {
    leaseMs: 6 * tickMs,
    processes: 2,
    faults: hasFaults ? allFaults.filter((fault) => fault !== "duplicate") : [],
    ordered: false,
    connectionTimeoutMs: Number.POSITIVE_INFINITY,
    slowClockRate: 0.8,
    windowMs: 10 * tickMs,
    // A process that has renewed too late several times waits for 60 ticks.
    recoveryMs: 120 * tickMs,
    shared: () => ({ shelf: new Shelf(), witness: new Witness() }),
    async process({ shelf }, self) {
      const { witness } = self.direct;
      const store: Store = {
        read: (name) => shelf.read(name),
        write: (name, next, over) => shelf.write(name, next, over),
      };
      const onError = (error: unknown): void => self.note(`onError gets ${error}`);
      // The first process has all keys when the others join.
      await sleep(20 * self.id);
      const shards = await start({ store, name: "orders", keys, tickMs, onError }, async (key, { epoch, signal }) => {
        self.note(`${key} begins in epoch ${epoch}`);
        self.claim(claims.rises, epoch > (witness.epochs.get(key) ?? 0));
        if (!hasFaults) self.claim(claims.waits, !witness.working.has(key));
        witness.epochs.set(key, epoch);
        if (self.choose("work", ["work throws"])) throw new Error("the work has failed");
        witness.working.add(key);
        await whenAborted(signal);
        await sleep(2.5 * tickMs);
        witness.working.delete(key);
      });
      const look = (): void => {
        witness.beats += 1;
        witness.shares.set(self.id, { owned: shards.owned, beat: witness.beats });
      };
      const interval = setInterval(look, tickMs);
      let isOpen = true;
      return {
        leads: () => shards.reignOf("c")?.epoch,
        async stop() {
          isOpen = false;
          clearInterval(interval);
          await shards.close();
          await new Promise(setImmediate);
          if (!hasFaults) self.claim(claims.clean, self.countTimers() === 0);
        },
        actions: {
          "step back"() {
            shards.mayLead = false;
            shards.mayLead = true;
          },
        },
        isBusy: () => isOpen && !witness.isEven,
        atEnd: () => self.claim(claims.even, !isOpen || witness.isEven),
      };
    },
  };
}

test("No schedule with one deviation violates a claim", async () => {
  const report = await checkElection({ ...createElection(spread, true), walks: 0, mostDelays: 2 });
  expect(report).toMatchObject({ safety: "one", leaderReturns: true });
  expect(report.checked).toEqual(expect.arrayContaining([claims.rises, claims.even]));
});

test("No random schedule of three processes violates a claim", { tags: ["random", "gate"] }, async () => {
  await checkElection({ ...createElection(spread, true), processes: 3, deviations: 0, walks: sampleWalks(0.5) });
});

test("Without faults, two processes never work on one key", { tags: ["random", "gate"] }, async () => {
  const { checked } = await checkElection({ ...createElection(spread, false), walks: sampleWalks(0.5) });
  expect(checked).toEqual(expect.arrayContaining(Object.values(claims)));
});

test.each([
  ["a tenure never ends", "outage", "at most one leads", "seat-runner", "this.#tenure === tenure", "false"],
  ["others wait too little", "outage", "at most one leads", "seats", "ageMs >= leaseMs ?", "ageMs >= leaseMs / 6 ?"],
  ["the work is not awaited", null, claims.waits, "workers", "await this.#invoke(call)", "this.#invoke(call)"],
  ["close leaves the tick", null, claims.clean, "runner", "    this.#cancelTick();\n", ""],
  ["no key moves", null, claims.even, "reducer/assign", "entry.owner !== seat", "false"],
] as const)("A planted fault is found: %s", async (_, fault, claim, file, from, to) => {
  const host = await loadPlanted<{ spread: typeof spread }>("store/spread/spread.ts", [
    `store/spread/${file}.ts`,
    from,
    to,
  ]);
  const election = createElection(host.spread, fault !== null);
  const { counterexample } = await exploreElection({
    ...election,
    faults: fault ? [fault] : [],
    deviations: 0,
    // A search would take a minute to find and shrink these: the second process is away while it owns the last key.
    ...(fault && {
      replay: {
        seed: 1,
        deviations: [
          {
            process: 2,
            at: "call of shelf.write",
            count: 13,
            kind: fault,
            ms: 1_500,
          },
        ],
      },
    }),
  });
  expect(counterexample?.claim).toBe(claim);
});
