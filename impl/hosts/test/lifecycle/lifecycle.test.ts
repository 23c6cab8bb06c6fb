/** What `lead`, `resign` and `close` promise, tested with each host. */
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import type { HostError } from "../../error.ts";
import { type Election, hosts, type Member, stepMs } from "./hosts.ts";

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
const aborted = (signal: AbortSignal): Promise<unknown> =>
  new Promise((resolve) => (signal.aborted ? resolve(null) : signal.addEventListener("abort", resolve)));

const measure = ({ metrics }: Member, name: string): number =>
  Number(new RegExp(`^interregnum_${name}\\{.*\\} (.*)$`, "m").exec(metrics)?.[1]);

describe.each(hosts)("an election $name", (host) => {
  let election: Election;
  let errors: unknown[];
  const withCode = (code: string): HostError[] => (errors as HostError[]).filter((error) => error.code === code);
  const findLeader = (): Member | undefined => election.members.find(({ reign }) => reign !== null);

  async function pass(ms: number): Promise<void> {
    for (let passed = 0; passed < ms; passed += stepMs) await election.step();
  }

  /** Lets time pass until the condition holds, and returns how much that was. */
  async function until(isDone: () => unknown, mostMs = 120_000): Promise<number> {
    for (let passed = 0; passed <= mostMs; passed += stepMs) {
      if (isDone()) return passed;
      await election.step();
    }
    throw new Error(`not within ${mostMs} ms: ${isDone}`);
  }

  async function settle(promise: unknown): Promise<number> {
    let isSettled = false;
    void Promise.resolve(promise).then(() => (isSettled = true));
    await Promise.resolve();
    return until(() => isSettled);
  }

  const onError = (error: unknown): void => void errors.push(error);

  /** Starts an election, and returns its first leader. */
  async function start(size = 3, graceMs = 900): Promise<Member> {
    election = await host.start({ size, graceMs, onError });
    await until(findLeader);
    await pass(1_000);
    return findLeader()!;
  }

  /** Lets the others resign until this one leads. */
  const crown = (member: Member): Promise<number> =>
    until(() => {
      for (const other of election.members) if (other !== member) other.resign();
      return member.reign;
    });

  async function closeAll(): Promise<void> {
    await settle(Promise.all(election.members.map((member) => member.close())));
    await election.step();
    expect({ timers: vi.getTimerCount(), open: election.listOpen() }).toEqual({ timers: 0, open: [] });
  }

  beforeEach(() => {
    errors = [];
    const toFake = ["Date", "performance", "setTimeout", "clearTimeout", "setInterval", "clearInterval"] as const;
    vi.useFakeTimers({ now: Date.UTC(2026, 0, 1), toFake: [...toFake] });
  });

  afterEach(async () => {
    try {
      await closeAll();
    } finally {
      vi.useRealTimers();
      vi.unstubAllGlobals();
      vi.restoreAllMocks();
    }
  });

  test.each(["resign", "close"] as const)("has a successor soon after %s and the end of the work", async (call) => {
    const first = await start();
    const log: string[] = [];
    for (const member of election.members) {
      void member.lead(async ({ signal }) => {
        log.push("begins");
        await aborted(signal);
        await sleep(700);
        log.push("ends");
      });
    }
    const result = first[call]();
    expect(first.reign).toBeNull();
    if (call === "close") await settle(result);
    else await until(() => log.length > 1);
    expect(log.slice(0, 2)).toEqual(["begins", "ends"]);
    await until(() => log.length === 3, host.successionMs);
    expect(findLeader()).not.toBe(first);
    expect(errors).toEqual([]);
  });

  test.each([
    ["resign", "at once"],
    ["resign", "later"],
    ["close", "at once"],
    ["close", "later"],
  ] as const)("lets the work await %s %s, and keeps the lead until it has ended", async (call, when) => {
    const first = await start();
    const log: string[] = [];
    for (const member of election.members) if (member !== first) void member.lead(() => void log.push("next"));
    const giveUp = async (): Promise<void> => {
      if (when === "later") await sleep(100);
      await first[call]();
    };
    void first.lead(async () => {
      await giveUp();
      await sleep(700);
      log.push("first ends");
    });
    await until(() => log.length === 2);
    expect([log, errors]).toEqual([["first ends", "next"], []]);
  });

  test("lets close wait for work that has lost the lead, and starts none after it", async () => {
    const first = await start(3, 900);
    let [runs, works] = [0, false];
    void first.lead(async ({ signal }) => {
      [runs, works] = [runs + 1, true];
      await aborted(signal);
      await sleep(700);
      works = false;
    });
    election.setBroken(true);
    await until(() => first.reign === null);
    const closed = first.close();
    election.setBroken(false);
    void first.lead(() => runs++);
    await settle(closed);
    expect({ runs, works }).toEqual({ runs: 1, works: false });
    await until(findLeader);
  });

  test("lets close wait no longer than the limit, and reports this", async () => {
    const first = await start();
    void first.lead(() => new Promise(() => {}));
    const ms = await settle(first.close());
    expect(ms).toBeGreaterThanOrEqual(900);
    expect(ms).toBeLessThanOrEqual(900 + host.successionMs);
    expect(errors).toEqual([expect.objectContaining({ code: "work-stuck" })]);
    await until(findLeader);
  });

  test.skipIf(host.name === "in memory")("by default, keeps the lead for a minute while the work stops", async () => {
    election = await host.start({ size: 3, onError });
    await until(findLeader);
    const first = findLeader()!;
    void first.lead(() => new Promise(() => {}));
    void first.close();
    const ms = await until(findLeader);
    expect(ms).toBeGreaterThanOrEqual(60_000);
    expect(ms).toBeLessThanOrEqual(60_000 + host.successionMs);
    expect(withCode("work-stuck")).toMatchObject([{ message: expect.stringContaining("60000 ms") }]);
  });

  test("by default, calls work stuck within seconds if the lead was lost", async () => {
    election = await host.start({ size: 3, onError });
    await until(findLeader);
    const first = findLeader()!;
    void first.lead(() => new Promise(() => {}));
    election.setBroken(true);
    await until(() => first.reign === null);
    expect(await until(() => withCode("work-stuck").length > 0)).toBeLessThanOrEqual(5_000 + stepMs);
    election.setBroken(false);
    await until(findLeader);
  });

  test.each([
    ["error", "there is no event error\nThe events are leader, follower, lost. Errors go to the option onError."],
    ["Leader", "there is no event Leader\nDid you mean leader?"],
    ["toString", "there is no event toString"],
  ])("refuses a listener of %s", async (name, message) => {
    const first = await start();
    expect(() => first.on(name as never, () => {})).toThrow(message);
    expect(() => first.on("lost", undefined as never)).toThrow("the listener is no function");
  });

  test("keeps a process with stuck work from leading while others can, and reports it once", async () => {
    const first = await start();
    let [runs, unstick] = [0, (): void => {}];
    void first.lead(() => (++runs > 1 ? null : new Promise<void>((resolve) => (unstick = resolve))));
    first.resign();
    await until(() => errors.length > 0);
    let reigns = 0;
    const stop = first.on("leader", () => reigns++);
    for (let round = 0; round < 5; round++) {
      await until(findLeader);
      await pass(500);
      findLeader()?.resign();
    }
    stop();
    expect({ reigns, reports: withCode("work-stuck").length }).toEqual({ reigns: 0, reports: 1 });
    unstick();
    await crown(first);
    expect(runs).toBe(2);
  });

  test("lets a process with stuck work lead if no other can, until another one can again", {
    tags: "long",
  }, async () => {
    await start();
    const unstick = election.members.map(() => (): void => {});
    let jobs = 0;
    for (const [i, member] of election.members.entries()) {
      let isLooping = true;
      unstick[i] = () => void (isLooping = false);
      // As the manual of version 0.1.0-6bd1388 allowed: a loop that reads `reign` before each job.
      void member.lead(async () => {
        for (; isLooping; await sleep(100)) if (member.reign !== null) jobs++;
      });
    }
    while (withCode("work-stuck").length < 3) {
      await until(findLeader);
      const before = withCode("work-stuck").length;
      findLeader()!.resign();
      await until(() => withCode("work-stuck").length > before || !findLeader());
      await pass(1_000);
    }
    await until(findLeader);
    jobs = 0;
    await pass(100_000);
    expect(jobs).toBeGreaterThan(500);
    await until(findLeader);
    const healed = election.members.findIndex((member) => member.reign === null);
    unstick[healed]!();
    const { signal } = (
      await Promise.all([election.members[healed]!.whenLeader(), until(() => election.members[healed]!.reign)])
    )[0]!;
    await pass(70_000);
    expect(signal.aborted).toBe(false);
    for (const end of unstick) end();
  });

  test("says why each reign has ended", async () => {
    await start();
    const reasons: string[] = [];
    for (const member of election.members) member.on("lost", ({ reason }) => reasons.push(reason));
    const endBy = async (act: (leader: Member) => unknown): Promise<void> => {
      await until(findLeader);
      await pass(500);
      const leader = findLeader()!;
      const { signal } = leader.reign!;
      act(leader);
      await until(() => signal.aborted);
      expect(signal.reason).toMatchObject({
        name: "AbortError",
        message: `this process no longer leads: ${reasons.at(-1)}`,
      });
    };
    await endBy((leader) => leader.resign());
    let runs = 0;
    await endBy((leader) => leader.lead(() => (runs++ === 0 ? Promise.reject(new Error("down")) : null)));
    await endBy(() => election.setBroken(true));
    election.setBroken(false);
    await endBy((leader) => leader.close());
    expect(reasons).toEqual(["resigned", "work-failed", "not-confirmed", "closed"]);
  });

  test("retries work that throws with a growing delay, and continues when it works again", {
    tags: "long",
  }, async () => {
    await start();
    let isDown = true;
    const tries = election.members.map((member) => {
      const times: number[] = [];
      void member.lead(async () => {
        times.push(Date.now());
        if (isDown) throw new Error("no database");
      });
      return times;
    });
    await pass(40_000);
    for (const times of tries) {
      const delays = times.slice(1).map((time, index) => time - times[index]!);
      expect(delays.filter((delay, index) => delay < 1_000 * 2 ** index - stepMs)).toEqual([]);
    }
    expect(Math.max(...tries.map(({ length }) => length))).toBeGreaterThanOrEqual(3);
    expect(errors.filter((error) => String(error) === "Error: no database")).toHaveLength(tries.flat().length);
    isDown = false;
    await until(findLeader);
    const leader = findLeader();
    await pass(2_000);
    expect(findLeader()).toBe(leader);
  });

  test.each([0, 300, 2_500])(
    "finds the one of five whose work does not throw after %i ms",
    { tags: "long" },
    async (ms) => {
      await start(5);
      const healthy = election.members.at(-1)!;
      await crown(election.members[0]!);
      let failures = 0;
      for (const member of election.members.slice(0, -1)) {
        void member.lead(async () => {
          await sleep(ms);
          failures += 1;
          throw new Error("bad password");
        });
      }
      await until(() => healthy.reign);
      // In memory, the timers of Raft choose at random. Elsewhere no process gets a second turn.
      expect(failures).toBeLessThanOrEqual(host.name === "in memory" ? 20 : 4);
    },
  );

  test("is live without a leader and after close, but not while its work is stuck", async () => {
    await start();
    election.setBroken(true);
    await until(() => withCode("no-leader").length >= 3);
    expect(election.members.map(({ isLive }) => isLive)).toEqual([true, true, true]);
    election.setBroken(false);
    await until(findLeader);
    const leader = findLeader()!;
    let end = (): void => {};
    void leader.lead(() => new Promise<void>((resolve) => (end = resolve)));
    leader.resign();
    await until(() => withCode("work-stuck").length > 0);
    expect(election.members.filter(({ isLive }) => !isLive)).toEqual([leader]);
    end();
    await until(() => leader.isLive);
    await settle(leader.close());
    expect(leader.isLive).toBe(true);
  });

  test("is ready only while it knows a leader, and healthy before that", async () => {
    const first = await start();
    await until(() => election.members.every(({ isReady }) => isReady));
    election.setBroken(true);
    await until(() => first.leaderName === null);
    expect([first.isHealthy, first.isReady]).toEqual([true, false]);
    election.setBroken(false);
    await until(() => first.isReady);
    expect(first.leaderName).not.toBeNull();
    await settle(first.close());
    expect(first.isReady).toBe(false);
  });

  test("reports a time without a leader once, with its cause, and a later one again", {
    tags: ["long", "gate"],
  }, async () => {
    const first = await start();
    for (const round of [1, 2]) {
      errors = [];
      election.setBroken(true);
      // Each process reports it, not only the last leader.
      await until(() => withCode("no-leader").length >= 3);
      await pass(host.name === "among tabs" ? 80_000 : 15_000);
      expect(withCode("no-leader"), `round ${round}`).toHaveLength(3);
      for (const member of election.members) {
        expect([member.isHealthy, measure(member, "healthy"), measure(member, "has_leader")]).toEqual([false, 0, 0]);
        expect(measure(member, "errors_total")).toBeGreaterThanOrEqual(round);
        expect(measure(member, "renewal_age_seconds")).toBeGreaterThan(10);
      }
      for (const { message } of withCode("no-leader")) expect(message).toMatch(host.cause);
      election.setBroken(false);
      await until(findLeader);
      await pass(5_000);
    }
    expect(first.leaderName).not.toBeNull();
  });

  test("has the same metrics, and is healthy until it is closed", async () => {
    const first = await start();
    await pass(3_000);
    const names = ["leads", "has_leader", "epoch", "errors_total", "healthy"];
    const changes = election.members.map((member) => measure(member, "leader_changes_total"));
    for (const member of election.members) {
      expect(names.map((name) => measure(member, name))).toEqual([
        Number(member === first),
        1,
        first.reign!.epoch,
        0,
        1,
      ]);
    }
    expect(measure(first, "renewal_age_seconds")).toBeLessThan(2);
    await settle(first.close());
    await until(findLeader);
    const next = findLeader()!;
    expect(measure(next, "leader_changes_total")).toBeGreaterThan(changes[election.members.indexOf(next)]!);
    expect([first.isHealthy, measure(first, "leads"), next.isHealthy]).toEqual([false, 0, true]);
  });

  test("ends no program that has no onError with its reports", async () => {
    const printed = vi.spyOn(console, "error").mockImplementation(() => {});
    election = await host.start({ size: 3, graceMs: 900 });
    await until(findLeader);
    void findLeader()!.lead(() => new Promise(() => {}));
    election.setBroken(true);
    const codes = (): unknown[] => printed.mock.calls.map(([error]) => (error as HostError).code);
    await until(() => codes().includes("work-stuck"));
    await (host.name === "in memory" ? pass(10_000) : until(() => codes().includes("no-leader")));
    election.setBroken(false);
    await until(findLeader);
  });

  test("gives the error of an asynchronous listener to onError", async () => {
    const first = await start();
    first.on("leader", () => Promise.reject(new Error("listener")));
    await until(() => errors.length > 0);
    expect([errors, findLeader()]).toEqual([[new Error("listener")], first]);
  });

  test.each(["leader", "lost", "follower"] as const)("may be closed by a listener of %s", async (name) => {
    election = await host.start({ size: 3, graceMs: 900, onError });
    const closed = new Set<Member>();
    let lateRuns = 0;
    for (const member of election.members) {
      void member.lead(() => void (closed.has(member) && lateRuns++));
      member.on(name, () => {
        closed.add(member);
        void member.close();
      });
    }
    await until(() => {
      findLeader()?.resign();
      return closed.size > 0;
    });
    await pass(5_000);
    expect({ lateRuns, reigns: [...closed].filter(({ reign }) => reign !== null) }).toEqual({
      lateRuns: 0,
      reigns: [],
    });
  });

  test("leaves nothing behind, at whatever moment it is closed", { tags: ["long", "gate"] }, async () => {
    for (const ms of [0, 50, 750, 800, 850, 1_000, 1_500, 2_500]) {
      election = await host.start({ size: 3, graceMs: 900, onError });
      let runs = 0;
      for (const member of election.members) void member.lead(() => Promise.reject(new Error(`run ${++runs}`)));
      await pass(ms);
      const before = runs;
      await closeAll();
      await pass(4_000);
      expect([runs, election.listOpen(), await election.members[0]!.whenLeader()]).toEqual([before, [], null]);
    }
  });
});
