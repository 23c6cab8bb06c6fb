/** A leader that needs no further step is stopped and crashes, too. */
import { describe, expect, test } from "vitest";
import {
  checkElection,
  currentCaller,
  type Election,
  exploreElection,
  type FakeBrowser,
  fakeBrowser,
  type SearchOptions,
} from "../../testing/index.ts";

const quick = { leaseMs: 3000, processes: 2, walks: 0, mostDelays: 2 };

type Mistake = "stop keeps the lock" | "resign keeps the lock" | "the token never changes";

/** A tab holds a Web Lock, and has no timer. */
function overWebLock(mistake?: Mistake): Election<FakeBrowser> & SearchOptions {
  return {
    ...quick,
    shared: fakeBrowser,
    process({ locks }) {
      let release: (() => void) | null = null;
      let isStopped = false;
      const hold = (): unknown => isStopped || new Promise<void>((resolve) => (release = resolve));
      const leave = (keepsLock: boolean): void => {
        if (!keepsLock) release?.();
        release = null;
      };
      void locks.request("leader", hold);
      return {
        leads: () => release !== null && (mistake === "the token never changes" ? 1 : true),
        stop() {
          isStopped = true;
          leave(mistake === "stop keeps the lock");
        },
        actions: {
          resign() {
            if (release !== null) void locks.request("leader", hold);
            leave(mistake === "resign keeps the lock");
          },
        },
      };
    },
  };
}

test.each<[Mistake, string, string]>([
  ["stop keeps the lock", "a leader returns", "stop"],
  ["resign keeps the lock", "a leader returns", "resign"],
  ["the token never changes", "epochs tell leaders apart", "crash"],
])("If %s, this is violated: %s", { tags: "long" }, async (mistake, claim, kind) => {
  const election = { ...overWebLock(mistake), faults: ["crash"] } as const;
  const { counterexample } = await exploreElection(election);
  expect(counterexample).toMatchObject({ claim, schedule: { deviations: [{ process: 1, kind }] } });
  const replayed = await exploreElection({ ...election, replay: counterexample!.schedule });
  expect(replayed.counterexample?.claim).toBe(claim);
});

test("A correct Web Lock passes all usual faults, and its table has the usual rows", { tags: "long" }, async () => {
  const { text, rows } = await checkElection({ ...overWebLock(), processes: 3, walks: 50, table: {} });
  expect(text).not.toContain("No leader was ever replaced");
  expect(rows!.map(({ fault }) => fault).filter((fault) => /lead/.test(fault))).toEqual([]);
});

test("A leader is stopped right after it has won, and after its last step", async () => {
  const stops = new Set<string>();
  await checkElection({
    ...{ ...quick, processes: 1, faults: [] },
    process() {
      let phase = "waiting";
      const timers = [setTimeout(() => (phase = "elected"), 5000), setTimeout(() => (phase = "ready"), 5500)];
      return {
        leads: () => phase === "elected" || phase === "ready",
        stop() {
          stops.add(`${phase} at ${performance.now()}`);
          phase = "stopped";
          for (const timer of timers) clearTimeout(timer);
        },
      };
    },
  });
  expect([...stops]).toEqual(expect.arrayContaining(["elected at 5000", "ready at 6000"]));
});

describe("A process that begins to lead in no step of its own", { tags: "long" }, () => {
  /** The processes wait in a queue, and see their place without being told. */
  const overQueue = (leavesAtStop: boolean): Election<ReturnType<typeof createQueue>> => ({
    ...quick,
    faults: ["crash"],
    shared: createQueue,
    process(queue, self) {
      let isStopped = false;
      void queue.join();
      return {
        leads: () => !isStopped && self.direct.members[0] === self.id,
        async stop() {
          isStopped = true;
          if (leavesAtStop) await queue.leave();
        },
      };
    },
  });

  function createQueue(): { members: number[]; join(): Promise<void>; leave(): Promise<void> } {
    const remove = (id: number): void => void (queue.members = queue.members.filter((each) => each !== id));
    const queue = {
      members: [] as number[],
      async join() {
        const { process, signal } = currentCaller();
        if (!signal.aborted) queue.members.push(process);
        signal.addEventListener("abort", () => remove(process));
      },
      leave: async () => remove(currentCaller().process),
    };
    return queue;
  }

  test("counts as the next leader", async () => {
    const { text } = await checkElection({ ...overQueue(true), ordered: true });
    expect(text).not.toContain("No leader was ever replaced");
  });

  test("is stopped", async () => {
    const { counterexample } = await exploreElection({ ...overQueue(false), ordered: true });
    expect(counterexample?.claim).toBe("a leader returns");
  });

  test("can be the second leader, although only time has passed", async () => {
    const { counterexample } = await exploreElection({
      ...{ ...quick, faults: [] },
      process: (_, { id }) => ({ leads: () => id === 1 || performance.now() > 4000 }),
    });
    expect(counterexample?.claim).toBe("at most one leads");
  });
});

test("A pass says so if no leader was ever replaced", async () => {
  const { text } = await checkElection({
    ...{ ...quick, faults: [] },
    process: (_, { id }) => ({ leads: () => id === 1 }),
  });
  expect(text).toContain("No leader was ever replaced");
});
