/** What each fault does, seen from inside the processes. */
import { EventEmitter } from "node:events";
import { hostname } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, test } from "vitest";
import { checkElection, type Election, exploreElection, type SearchOptions, type Self } from "../../testing/index.ts";

type Options<Shared> = Partial<Election<Shared>> & SearchOptions;

/** Runs `main` under one schedule, and returns what it has said. */
async function observe<Shared>(
  main: (say: (what: unknown) => void, shared: Shared, self: Self<Shared>) => unknown,
  deviation: { at: string; kind: string; ms?: number; count?: number } | null,
  options: Options<Shared> = {},
): Promise<string> {
  let said: string[] = [];
  await checkElection<Shared>({
    leaseMs: 100,
    processes: 2,
    ...options,
    shared() {
      said = [];
      return options.shared?.() as Shared;
    },
    process(shared, self) {
      void main((what) => said.push(`${what} at ${performance.now()}`), shared, self);
      return { leads: () => self.id === 2 };
    },
    replay: { seed: 1, deviations: deviation === null ? [] : [{ process: 1, count: 1, ...deviation }] },
  });
  return said.join(", ");
}

function createCounter(): { add(): Promise<number> } {
  let count = 0;
  return { add: async () => ++count };
}

test.each([
  ["late request", true, "1 at 32, 2 at 32"],
  ["late request", false, "1 at 12, 2 at 32"],
  ["late reply", true, "1 at 32, 2 at 32"],
  ["late reply", false, "2 at 12, 1 at 32"],
  ["lost request", true, "1 at 12, ETIMEDOUT at 200"],
  ["lost reply", true, "2 at 12, ETIMEDOUT at 200"],
  ["refusal", true, "ECONNREFUSED at 1, 1 at 12"],
  ["error after effect", true, "ECONNRESET at 2, 2 at 12"],
  ["outage", true, "ECONNREFUSED at 1, ECONNREFUSED at 11"],
])(
  "The first of two calls has this fault: %s (ordered: %s)",
  { tags: ["long", "gate"] },
  async (kind, ordered, expected) => {
    const said = await observe<ReturnType<typeof createCounter>>(
      (say, counter, { id }) => {
        const add = (): unknown => id === 1 && counter.add().then(say, ({ code }) => say(code));
        add();
        setTimeout(add, 10);
      },
      { at: "call of add", kind, ms: 30 },
      { shared: createCounter, ordered },
    );
    expect(said).toBe(expected);
  },
);

test.each([
  ["late message", "a at 31, b at 31, c at 51"],
  ["lost message", "b at 11, c at 51"],
  ["duplicate", "a at 1, a at 1, b at 11, c at 51"],
  ["outage", "c at 51"],
] as const)("The first of three messages has this fault: %s", { tags: ["long", "gate"] }, async (kind, expected) => {
  const said = await observe(
    async (say, _, self) => {
      if (self.id === 2) return self.listen(say);
      self.send(2, "a");
      setTimeout(self.send, 10, 2, "b");
      setTimeout(self.send, 50, 2, "c");
    },
    { at: "message to 2", kind, ms: 30 },
    { faults: [kind] },
  );
  expect(said).toBe(expected);
});

test.each([
  ["timer", "pause", "boot 1 at 0, 40 at 40, 40 at 40, 50 at 50"],
  ["timer", "sleep", "boot 1 at 0, 40 at 10, 50 at 20, 80 at 50"],
  ["timer", "clock set back", "boot 1 at 0, -20 at 10, -10 at 20, 20 at 50"],
  ["timer", "crash", "boot 1 at 0"],
  ["timer", "restart", "boot 1 at 0, boot 2 at 0, 10 at 10, 20 at 20, 50 at 50"],
] as const)(
  "The time of day and the steady clock at three timers, if before the first %s: %s",
  { tags: ["long", "gate"] },
  async (at, kind, expected) => {
    const said = await observe(
      (say, _, { id, kept }) => {
        if (id === 2) return;
        kept.set("boots", Number(kept.get("boots") ?? 0) + 1);
        say(`boot ${kept.get("boots")}`);
        const begun = Date.now();
        for (const ms of [10, 20, 50]) setTimeout(() => say(Date.now() - begun), ms);
      },
      { at, kind, ms: 30 },
      { faults: [kind] },
    );
    expect(said).toBe(expected);
  },
);

test("The timers of a slow clock end later for everybody else", { tags: ["long", "gate"] }, async () => {
  const said = await observe(
    (say, _, self) => (self.id === 2 ? self.listen(say) : setTimeout(() => self.send(2, performance.now()), 50)),
    { at: "start", kind: "slow clock" },
    { slowClockRate: 0.5 },
  );
  expect(said).toBe("50 at 101");
});

test("A listener on the shared object is called by a message, with a copy, until it is removed", {
  tags: ["long", "gate"],
}, async () => {
  const said = await observe<{ bus: EventEmitter }>(
    async (say, { bus }, { id }) => {
      const listener = ({ n }: { n: number }): void => say(n);
      if (id === 1) return void [bus.on("news", listener), setTimeout(() => bus.off("news", listener), 50)];
      for (const news = { n: 1 }; news.n < 3; news.n++) {
        bus.emit("news", news);
        await sleep(news.n === 1 ? 0 : 60);
      }
      bus.emit("news", { n: 3 });
    },
    { at: "sending of a callback", kind: "late message", ms: 5, count: 2 },
    { shared: () => ({ bus: new EventEmitter() }) },
  );
  expect(said).toBe("1 at 2, 2 at 8");
});

/** A client in the style of Redis, whose commands take callbacks and can be collected. */
function createClient() {
  const list: string[] = [];
  const client = {
    push(item: string, done?: (error: Error | null, length: number) => void): void {
      list.push(item);
      done?.(null, list.length);
    },
    multi() {
      const chain = { push: (item: string) => list.push(item) && chain, exec: async () => list.join("") } as const;
      return chain as { push(item: string): typeof chain; exec(): Promise<string> };
    },
    table: () => ({ count: async () => list.length }),
  };
  return client;
}

test.each([
  ["late reply", "null 1 at 32"],
  ["refusal", "Error: the connection was refused undefined at 1"],
])(
  "A callback in the style of Node gets the reply or the error: %s",
  { tags: ["long", "gate"] },
  async (kind, expected) => {
    const said = await observe<ReturnType<typeof createClient>>(
      (say, client, { id }) => id === 1 && client.push("a", (error, length) => say(`${error} ${length}`)),
      { at: "call of push", kind, ms: 30 },
      { shared: createClient },
    );
    expect(said).toBe(expected);
  },
);

test("A transaction is one request, a method can be immediate, and one without a promise leaves no error", {
  tags: ["long", "gate"],
}, async () => {
  const said = await observe<ReturnType<typeof createClient>>(
    async (say, client, { id }) => {
      if (id === 2) return;
      client.push("refused");
      say(await client.multi().push("a").exec());
      say(await client.table().count());
    },
    { at: "call of push", kind: "refusal" },
    { shared: createClient, immediate: ["table"] },
  );
  expect(said).toBe("a at 2, 1 at 4");
});

test("A port has the faults of messages, and its handler can be assigned", async () => {
  const port = { onmessage(_data: string): void {}, postMessage: (data: string): void => port.onmessage(data) };
  const said = await observe<(typeof port)[]>(
    (say, [end], { id }) => {
      if (id === 2) end!.onmessage = say;
      else for (const data of ["a", "b"]) end!.postMessage(data);
    },
    { at: "call of 0.postMessage", kind: "lost message" },
    { shared: () => [port] },
  );
  expect(said).toBe("b at 2");
});

test("Each process has its own process id and host name", async () => {
  const said = await observe((say) => say(`${hostname()}:${process.pid}`), null);
  expect(said).toBe("host-1:1000 at 0, host-2:2000 at 0");
});

test.each([
  ["fenced", (id: number) => id],
  ["two", (id: number) => (performance.now() > 60 ? 7 : id)],
])(
  "After two leaders with different epochs, the search goes on and answers %s",
  { tags: "long" },
  async (safety, epochOf) => {
    const report = await exploreElection({
      leaseMs: 100,
      processes: 2,
      deviations: 0,
      walks: 0,
      process(_, { id }) {
        setTimeout(() => {}, 70);
        return { leads: () => (id === 1 || performance.now() < 100) && epochOf(id) };
      },
    });
    expect([report.safety, report.counterexample?.claim]).toEqual([safety, "at most one leads"]);
  },
);

test("A stop may throw because of a fault, but not without one", { tags: "long" }, async () => {
  const findClaim = async (stop: (counter: ReturnType<typeof createCounter>) => Promise<unknown>): Promise<unknown> => {
    const { counterexample } = await exploreElection({
      leaseMs: 100,
      processes: 1,
      walks: 0,
      shared: createCounter,
      process(counter) {
        setTimeout(() => {}, 5);
        let leads = true;
        return { leads: () => leads, stop: () => stop(counter).finally(() => (leads = false)) };
      },
    });
    return counterexample?.claim;
  };
  expect(await findClaim((counter) => counter.add())).toBeUndefined();
  expect(await findClaim(() => Promise.reject(new Error("broken")))).toBe("no error is left uncaught");
});

test("Every way to wait or to read the time is simulated", { tags: ["long", "gate"] }, async () => {
  const { promisify } = await import("node:util");
  const timers = await import("node:timers/promises");
  const said = await observe(async (say, _, { id }) => {
    if (id === 2) return;
    await promisify(setTimeout)(1);
    await timers.scheduler.wait(2);
    await new Promise((resolve) => AbortSignal.timeout(4).addEventListener("abort", resolve));
    for await (const _ of timers.setInterval(8)) if (performance.now() > 20) break;
    await timers.setImmediate();
    clearTimeout(Number(setTimeout(say, 1, "cancelled")));
    const interval = setInterval(() => performance.now() > 40 && clearInterval(interval), 10).unref();
    await sleep(1000, 0, { signal: AbortSignal.timeout(77) }).catch(({ name }) => say(name));
    say([new Date().toISOString(), process.hrtime.bigint(), process.hrtime(), process.uptime()].join(" "));
  }, null);
  expect(said).toBe("AbortError at 100, 2030-01-01T00:00:00.100Z 100000000 0,100000000 0.1 at 100");
});

test("All schedules with up to two deviations are tried once each", async () => {
  // Three calls in a row, each with two faults: 1 + 3 · 2 + 3 · 4 schedules.
  const seen = new Set<string>();
  const { schedules } = await checkElection({
    leaseMs: 100,
    processes: 1,
    faults: ["refusal", "error after effect"],
    deviations: 2,
    walks: 0,
    shared: createCounter,
    async process(counter) {
      const answers = [];
      for (let i = 0; i < 3; i++) answers.push(await counter.add().catch(({ code }) => code));
      seen.add(answers.join());
      return { leads: () => true };
    },
  });
  expect([schedules.systematic, seen.size]).toEqual([19, 19]);
});

test("A fault ends just before and just after each timer, and after one and two leases", async () => {
  const arrivals = new Set<number>();
  await checkElection({
    leaseMs: 1000,
    processes: 1,
    faults: ["late reply"],
    walks: 0,
    shared: createCounter,
    async process(counter) {
      clearTimeout(setTimeout(() => {}, 3333));
      setTimeout(() => setTimeout(() => {}, 200), 77);
      await counter.add();
      arrivals.add(performance.now());
      return { leads: () => true };
    },
  });
  expect([...arrivals]).toEqual([2, ...[77, 277, 1000, 2000, 3333].flatMap((ms) => [ms - 1, ms + 5])]);
});

test.each([
  ["one", (id: number) => id === 1, null],
  ["fenced", (id: number) => performance.now() < 50 * id ** 9 && id, null],
  ["two", (id: number) => performance.now() < 50 * id ** 9 && 7, "epochs tell leaders apart"],
  ["two", (id: number) => performance.now() < 50 * id ** 9, "epochs tell leaders apart"],
  ["fenced", (id: number) => id, "only one leader remains"],
  ["one", () => false, "a leader returns"],
])("The verdict is %s for these leaders: %s", { tags: "long" }, async (safety, leads, claim) => {
  const report = await exploreElection({
    leaseMs: 100,
    processes: 2,
    safety: "fenced",
    deviations: 0,
    walks: 0,
    process: (_, { id }) => ({ leads: () => leads(id) }),
  });
  expect([report.safety, report.counterexample?.claim ?? null]).toEqual([safety, claim]);
  expect(report.leaderReturns).toBe(claim !== "a leader returns");
});

test("Walks vary the seed, and a claim of the user can fail", { tags: ["long", "gate"] }, async () => {
  const { counterexample, checked } = await exploreElection({
    leaseMs: 100,
    faults: [],
    process(_, self) {
      self.claim("the dice never show six", Math.random() < 0.98);
      return { leads: () => self.id === 1 };
    },
  });
  expect(checked).toContain("the dice never show six");
  expect(counterexample).toMatchObject({ claim: "the dice never show six", schedule: { deviations: [] } });
  expect(counterexample?.schedule.seed).not.toBe(1);
});

test("A stop that never returns is a violation", { tags: "long" }, async () => {
  const { counterexample } = await exploreElection({
    leaseMs: 100,
    processes: 1,
    process() {
      setTimeout(() => {}, 5);
      return { leads: () => true, stop: () => new Promise(() => {}) };
    },
  });
  expect(counterexample?.claim).toBe("stop returns");
});

test("In a replacement two programs have one id, one disk and the same messages, until the old one is stopped", {
  tags: ["long", "gate"],
}, async () => {
  const said: string[] = [];
  await checkElection({
    leaseMs: 100,
    processes: 2,
    faults: ["replacement"],
    shared: () => void said.splice(0),
    process(_, self) {
      if (self.id === 2) {
        for (const ms of [20, 60]) setTimeout(() => self.send(1, ms), ms);
        return { leads: () => true };
      }
      const program = self.kept.has("started") ? "new" : "old";
      self.kept.set("started", true);
      self.listen((message) => said.push(`${program} ${self.id} gets ${message}`));
      setTimeout(() => {}, 10);
      return { leads: () => false, stop: () => said.push(`${program} stops`) };
    },
    replay: { seed: 1, deviations: [{ process: 1, at: "timer", count: 1, kind: "replacement", ms: 30 }] },
  });
  expect(said).toEqual(["old 1 gets 20", "new 1 gets 20", "old stops", "new 1 gets 60"]);
});

test("A replacement is found to break a lock that tells processes apart by their id, and is drawn", {
  tags: "long",
}, async () => {
  const election: Election<{ take(id: number): boolean }> & SearchOptions = {
    leaseMs: 100,
    walks: 0,
    shared() {
      let holder: number | undefined;
      return { take: (id) => id === (holder ??= id) };
    },
    async process(lock, { id }) {
      const leads = await lock.take(id);
      setTimeout(() => {}, 10);
      return { leads: () => leads };
    },
  };
  await checkElection({ ...election, faults: [] });
  await expect(checkElection({ ...election, faults: ["replacement"] })).rejects.toThrow(
    /is replaced by process 4.*processes 1 and 4 lead/s,
  );
});
