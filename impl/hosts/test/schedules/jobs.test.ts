// @module-tag long
/** The real code of `runOnSchedule` under the scheduler, with a slot in each second. */
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { allFaults, checkElection, type Election, exploreElection } from "../../../../model/testing/index.ts";
import { runOnSchedule, type ScheduledJob, type ScheduledRun, type Store } from "../../store/index.ts";
import { sleep } from "../../store/spread/test/fleet.ts";
import { Shelf } from "../../store/spread/test/shelf.ts";
import { isReported } from "../jobs/slot-reports.ts";
import { loadPlanted } from "./planted.ts";
import { sampleWalks } from "./walks.ts";

const tickMs = 100;
const gapMs = 1_000;

const claims = {
  settled: "each slot is completed or reported",
  once: "a slot runs again only with retries, after a reported failure",
  counted: "a slot has at most retries + 1 attempts, with rising numbers",
  alone: "a run begins only when the one before has ended or was aborted",
  ordered: "slots run in their order, with rising epochs",
} as const;

/** What the claims know of all processes. */
class Witness {
  readonly warnings: string[] = [];
  readonly completed: Set<number> = new Set();
  /** The first slot after the first write that was answered. */
  first: number = Number.POSITIVE_INFINITY;
  last: { readonly slot: number; readonly epoch: number; readonly attempt: number } = { slot: 0, epoch: 0, attempt: 0 };
  /** The process that has asked last. It stands for the leader, so the scheduler checks that one goes on asking. */
  reader: Store | null = null;
  /** The signals of the work that is under way. */
  readonly working: Set<AbortSignal> = new Set();

  isSettled(now: number): boolean {
    for (let slot = this.first; slot < now - gapMs; slot += gapMs) {
      const isTold = isReported(this.warnings, slot, "missed") || isReported(this.warnings, slot, "failed");
      if (!this.completed.has(slot) && !isTold) return false;
    }
    return true;
  }
}

type Options = Pick<ScheduledJob, "catchUp" | "retries" | "retryDelayMs"> & {
  /** Whether the work of every second slot always throws. So no deviation is needed to reach the last attempt. */
  readonly hasBadSlots?: boolean;
};
type Job = Election<{ shelf: Shelf; witness: Witness }>;

/** @param canHalt - whether processes crash and pause. Their work then neither ends nor sees its signal in time */
function createJob(start: typeof runOnSchedule, { hasBadSlots, ...options }: Options, canHalt: boolean): Job {
  return {
    // Faults last for multiples of this, so that they cover several slots.
    leaseMs: 1.5 * gapMs,
    processes: 2,
    faults: allFaults.filter(
      (fault) => fault !== "duplicate" && (canHalt || !/^(crash|restart|pause|sleep)/.test(fault)),
    ),
    ordered: false,
    connectionTimeoutMs: Number.POSITIVE_INFINITY,
    windowMs: 2.5 * gapMs,
    shared: () => ({ shelf: new Shelf(), witness: new Witness() }),
    process({ shelf }, self) {
      const { witness } = self.direct;
      const startedMs = Date.now();
      const store: Store = {
        read(name) {
          witness.reader = store;
          return shelf.read(name);
        },
        async write(name, next, over) {
          const version = await shelf.write(name, next, over);
          // The clock may have been set back to before the job began.
          const nowMs = Math.max(startedMs, Date.now());
          witness.first = Math.min(witness.first, Math.ceil(nowMs / gapMs) * gapMs);
          return version;
        },
      };
      const work = async ({ at, attempt, epoch, signal }: ScheduledRun): Promise<void> => {
        const slot = at.getTime();
        const mayRepeat = isReported(witness.warnings, slot, "retried");
        self.note(`${at.toISOString()} begins in epoch ${epoch}`);
        self.claim(claims.ordered, slot >= witness.last.slot && epoch > witness.last.epoch);
        self.claim(claims.once, slot !== witness.last.slot || mayRepeat);
        const isRising = attempt > (slot === witness.last.slot ? witness.last.attempt : 0);
        if (options.retries !== undefined) self.claim(claims.counted, isRising && attempt <= options.retries + 1);
        if (!canHalt)
          self.claim(
            claims.alone,
            [...witness.working].every(({ aborted }) => aborted),
          );
        witness.last = { slot, epoch, attempt };
        const choice = self.choose("work", ["work throws", "work takes long"]);
        if (choice === "work throws") throw new Error("the work has failed");
        witness.working.add(signal);
        await sleep(choice === undefined ? 1.5 * tickMs : 2.5 * gapMs);
        witness.working.delete(signal);
        if (hasBadSlots && slot % (2 * gapMs) === 0) throw new Error("the slot is bad");
        witness.completed.add(slot);
      };
      const onError = (error: unknown): void => self.note(`onError gets ${error}`);
      const onWarning = ({ message }: Error): void => void witness.warnings.push(message);
      const job = { store, name: "fees", cron: "* * * * * *", tickMs, onError, onWarning, ...options };
      let stopping = new AbortController();
      const calls = [start({ ...job, signal: stopping.signal }, work)];
      const isFine = (): boolean => stopping.signal.aborted || witness.isSettled(Date.now());
      return {
        leads: () => witness.reader === store && !stopping.signal.aborted,
        stop() {
          stopping.abort();
          return Promise.all(calls);
        },
        actions: {
          deploy() {
            if (stopping.signal.aborted) return;
            stopping.abort();
            stopping = new AbortController();
            calls.push(start({ ...job, signal: stopping.signal }, work));
          },
        },
        isBusy: () => !isFine(),
        atEnd: () => self.claim(claims.settled, isFine()),
      };
    },
  };
}

const retrying = { retries: 2, retryDelayMs: tickMs, hasBadSlots: true };

const settings = (["latest", "all", "none"] as const).flatMap((catchUp) =>
  [{}, retrying].map((options) => ({ catchUp, ...options })),
);

describe.each(settings)("With %j", (options) => {
  const tags = options.catchUp === "latest" ? ["random", "gate"] : ["random"];

  test.each([1, 2])("no schedule of %d processes with one deviation violates a claim", async (processes) => {
    const job = createJob(runOnSchedule, options, true);
    const { checked } = await checkElection({ ...job, processes, walks: 0, mostDelays: 2 });
    expect(checked).toEqual(expect.arrayContaining([claims.settled, claims.once, claims.ordered]));
  });

  test("no random schedule of three processes violates a claim", { tags }, async () => {
    for (const canHalt of [true, false]) {
      const job = createJob(runOnSchedule, options, canHalt);
      await checkElection({ ...job, processes: 3, deviations: 0, walks: sampleWalks(0.25) });
    }
  });
});

type Fault = readonly [
  name: string,
  claim: string,
  processes: number,
  file: string,
  from: string,
  to: string,
  Options?,
];

const planted: readonly Fault[] = [
  ["missed slots are not reported", claims.settled, 1, "runner", "this.#reports.notePlan(look);", ""],
  ["a dead run is not reported", claims.settled, 1, "runner", "this.#reports.noteDeath(record, attempts);", ""],
  ["a restart ignores the record", claims.settled, 1, "plan", "Math.min(announced, ownSlot)", "ownSlot"],
  ["a failure is always repeated", claims.once, 2, "plan", " && hasAttemptLeft(retry, readAttempts(last))", ""],
  ["a live run counts as dead", claims.alone, 2, "runner", "look.isExpired ?", "Date.now() >= open ?"],
  ["a run keeps the epoch", claims.ordered, 1, "../once/once", "last + 1, call.leastEpoch", "last, 1"],
  ["one attempt too many", claims.counted, 1, "options", "retries + 1", "retries + 2", { ...retrying, catchUp: "all" }],
  [
    "a dead attempt does not count",
    claims.counted,
    1,
    "runner",
    "{ count, deaths: deaths",
    "{ count: count - 1, deaths: deaths",
    { ...retrying, catchUp: "all" },
  ],
  ["dropped retries are not reported", claims.settled, 1, "plan", "isAbandoned &&", "false &&", retrying],
];

test.for(planted)("A planted fault is found: %s", async ([, claim, processes, file, from, to, options = {}]) => {
  const plant = [`store/schedule/${file}.ts`, from, to] as const;
  const host = await loadPlanted<{ runOnSchedule: typeof runOnSchedule }>("store/schedule/schedule.ts", plant);
  const job = createJob(host.runOnSchedule, options, claim !== claims.alone);
  const { counterexample } = await exploreElection({
    ...job,
    processes,
    faults: processes === 1 ? ["restart"] : [],
    walks: 0,
  });
  expect(counterexample?.claim).toBe(claim);
  expect(readFileSync(new URL("../../../../docs/invariants/hosts/jobs.md", import.meta.url), "utf8")).toContain(claim);
});
