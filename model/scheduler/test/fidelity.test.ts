/** Code sees what it would see of Node and of the real clients, or it gets no verdict. */
import os from "node:os";
import { expect, test } from "vitest";
import { exploreElection, fakePostgres, loadFakeRedis, type Self } from "../../testing/index.ts";

const createRedis = await loadFakeRedis();

/** Runs one process that always leads, without faults. Returns the violated claim, or "passes". */
async function judge<T>(shared: () => T, start: (shared: T, self: Self<T>) => unknown, options = {}): Promise<string> {
  const { counterexample } = await exploreElection<T>({
    ...{ leaseMs: 100, processes: 1, walks: 0, faults: [], shared, ...options },
    async process(given, self) {
      await start(given, self);
      return { leads: () => true };
    },
  });
  return counterexample?.claim ?? "passes";
}

function ignore(): void {}

function setExitCode(): void {
  process.exitCode = 1;
}

function rethrow(error: unknown): never {
  throw error;
}

test.each(["return table.getn({1, 1})", "return math.pow(2, 1)", "return math.mod(5, 3)", "#!lua\nreturn 2"])(
  "The script %j runs as in Redis",
  async (script) => expect(await createRedis().eval(script, 0)).toBe(2),
);

test.each([
  "return table.maxn({})",
  "return ('a'):gfind('a')",
  "pcall(function() return cjson end)",
  "#!lua flags=no-writes\nreturn 1",
  "return '\\.'",
])("The script %j gives no verdict, even if the code catches the error", async (script) => {
  const verdict = judge(createRedis, (redis) => redis.eval(script, 0).catch(ignore));
  await expect(verdict).rejects.toMatchObject({ code: "scheduler-fake" });
});

test.each(["setTimeout", "setInterval", "setImmediate"] as const)(
  "The callback of %s gets its timer as this",
  { tags: ["long", "gate"] },
  async (name) => {
    const verdict = await judge(ignore, (_, self) => {
      const start: (ring: () => void) => unknown = globalThis[name];
      const timer: unknown = start(function (this: NodeJS.Timeout) {
        self.claim("this is the timer", this === timer);
        clearInterval(this);
      });
    });
    expect(verdict).toBe("passes");
  },
);

test("os.uptime() reads the simulated clock", { tags: ["long", "gate"] }, async () => {
  const verdict = await judge(ignore, (_, self) => {
    const before = os.uptime();
    setTimeout(() => self.claim("time passes", Math.round((os.uptime() - before) * 1000) === 153), 153);
  });
  expect(verdict).toBe("passes");
});

test.each(["pipeline", "multi"])("A callback of a command in %s gives no verdict", async (name) => {
  const verdict = judge(createRedis, (redis) => Reflect.get(redis, name)().del("a", ignore).exec().catch(ignore));
  await expect(verdict).rejects.toThrow(/a callback of del/);
});

test("Redis tells buffers apart that are not UTF-8", async () => {
  const redis = createRedis();
  const mine = Buffer.from([0, 195, 164, 201]);
  const other = Buffer.from([0, 195, 164, 202]);
  const compare = "return redis.call('get', KEYS[1]) == ARGV[1]";
  await redis.eval("redis.call('set', KEYS[1], ARGV[1])", 1, mine, mine);
  expect(await redis.eval(compare, 1, mine, mine)).toBe(1);
  expect(await redis.eval(compare, 1, mine, other)).toBe(null);
  expect(await redis.get(other)).toBe(null);
  expect(await redis.get(mine)).toBe(mine.toString());
});

test("Redis accepts what changes nothing about a lock", { tags: ["long", "gate"] }, async () => {
  const verdict = await judge(await loadFakeRedis("redis"), async (redis) => {
    Reflect.get(redis, "on")("message", ignore);
    Reflect.get(redis, "unref")();
    await Reflect.get(redis, "sendCommand")(["GET", "a"], { timeout: 500 });
  });
  expect(verdict).toBe("passes");
});

test("A client of pg emits notice and drain, and refuses LISTEN instead of its listener", async () => {
  const client = new (fakePostgres().Client)({ options: "-c search_path=app" });
  const events: string[] = [];
  for (const event of ["notice", "notification", "drain"]) Object(client).on(event, () => events.push(event));
  Object(client).unref();
  await client.connect();
  await Promise.all([client.query("select 1"), client.query("select pg_advisory_unlock(1)")]);
  expect(events).toEqual(["notice", "drain"]);
  await expect(client.query("listen jobs")).rejects.toMatchObject({ code: "scheduler-fake" });
});

test("A synchronous store gives no verdict until its writes are immediate, too", {
  tags: ["long", "gate"],
}, async () => {
  function createStore() {
    const items = new Map<string, number>();
    return { getItem: (key: string) => items.get(key), setItem: (key: string, n: number) => void items.set(key, n) };
  }
  const judgeWith = (...immediate: string[]) =>
    judge(
      createStore,
      (store, self) => {
        store.setItem("a", 1);
        self.claim("it reads its write", store.getItem("a") === 1);
      },
      { immediate },
    );
  await expect(judgeWith("getItem")).rejects.toThrow(/add "setItem" to immediate/);
  expect(await judgeWith("getItem", "setItem")).toBe("passes");
});

test.each<[string, boolean, () => unknown]>([
  ["a listener for it", true, () => process.on("unhandledRejection", ignore)],
  ["a listener for exceptions", true, () => process.once("uncaughtException", ignore)],
  ["a listener that throws", false, () => process.on("unhandledRejection", rethrow)],
  [
    "a listener that throws to another",
    true,
    () => process.on("unhandledRejection", rethrow).on("uncaughtException", ignore),
  ],
  ["a removed listener", false, () => process.on("unhandledRejection", ignore).off("unhandledRejection", ignore)],
  ["a listener that exits", false, () => process.on("unhandledRejection", () => process.exit(1))],
  ["an async listener that exits", false, () => process.on("unhandledRejection", async () => process.exit(1))],
  [
    "a listener that exits later",
    false,
    () => process.on("uncaughtException", () => setTimeout(() => process.exit(), 5)),
  ],
  ["a listener that sets exitCode", false, () => process.on("unhandledRejection", setExitCode)],
  ["one that sets exitCode later", false, () => process.on("uncaughtException", () => setTimeout(setExitCode, 5))],
  ["an exitCode that was set before", true, () => process.on("unhandledRejection", ignore) && setExitCode()],
  [
    "an exitCode that was set before, in the same step",
    true,
    () => process.on("unhandledRejection", ignore) && void Promise.reject(setExitCode()),
  ],
  ["only a monitor", false, () => process.on("uncaughtExceptionMonitor", ignore)],
  [
    "a monitor that exits",
    false,
    () => process.on("uncaughtException", ignore).on("uncaughtExceptionMonitor", () => process.exit(1)),
  ],
  ["a failed start", false, () => process.on("unhandledRejection", ignore) && Promise.reject(new Error("no start"))],
])("A rejection with %s is handled: %s", { tags: ["long", "gate"] }, async (_, isHandled, listen) => {
  const verdict = await judge(ignore, () => {
    setTimeout(() => Promise.reject(new Error("no connection")), 5);
    return listen();
  });
  expect(verdict).toBe(isHandled ? "passes" : "no error is left uncaught");
});

test.each(["text", undefined, { code: 1 }])(
  "A rejection with %j reaches uncaughtException as an error",
  { tags: ["long", "gate"] },
  async (reason) => {
    const codes = new Set<unknown>();
    const verdict = await judge(ignore, () => {
      process.on("uncaughtException", (error: NodeJS.ErrnoException) => codes.add(error.code));
      setTimeout(() => Promise.reject(reason), 5);
    });
    expect([verdict, ...codes]).toEqual(["passes", "ERR_UNHANDLED_REJECTION"]);
  },
);

test.each<[string, string | undefined, () => void]>([
  ["exits with 0", undefined, () => process.exit(0)],
  ["exits with 143", undefined, () => process.exit(143)],
  ["exits with 1", "no error is left uncaught", () => process.exit(1)],
  ["throws", "no error is left uncaught", () => rethrow(new Error("no stop"))],
])("A stop that logs a rejection and then %s violates: %s", { tags: ["long", "gate"] }, async (_, claim, end) => {
  let hasStopped = false;
  async function stop(): Promise<void> {
    hasStopped = true;
    void Promise.reject(new Error("no connection"));
    await new Promise((resolve) => setTimeout(resolve, 5));
    end();
  }
  const { counterexample } = await exploreElection({
    ...{ leaseMs: 100, processes: 2, walks: 0, faults: [] },
    process(_, { id }) {
      process.on("unhandledRejection", ignore);
      setTimeout(ignore, 10);
      return id === 1 ? { leads: () => true } : { leads: () => false, stop };
    },
  });
  expect(hasStopped).toBe(true);
  expect(counterexample?.claim).toBe(claim);
});

test.each([
  ["SIGTERM", "no error is left uncaught"],
  ["shutdown", "passes"],
])(
  "A handler of %s throws, and the code that has emitted it catches errors: %s",
  { tags: ["long", "gate"] },
  async (name, expected) => {
    async function emit(events: NodeJS.EventEmitter): Promise<void> {
      events.once(name, rethrow).emit(name, new Error("no connection"));
    }
    expect(await judge(ignore, () => emit(process).catch(ignore))).toBe(expected);
  },
);

test("An exit with a status that Node refuses throws", { tags: ["long", "gate"] }, async () => {
  expect(await judge(ignore, () => setTimeout(() => process.exit("SIGTERM"), 5))).toBe("no error is left uncaught");
});

test.each([true, false])(
  "A pass says whether a listener got an error: %s",
  { tags: ["long", "gate"] },
  async (isRejected) => {
    const { text } = await exploreElection({
      ...{ leaseMs: 100, processes: 1, walks: 0, faults: [] },
      process() {
        process.on("unhandledRejection", ignore);
        if (isRejected) void Promise.reject(new Error("no connection"));
        return { leads: () => true };
      },
    });
    expect(text).toContain("No claim is violated");
    expect(text.includes("A listener got an uncaught error")).toBe(isRejected);
  },
);

test("Each process has its own exitCode, which is the status of its exit", { tags: ["long", "gate"] }, async () => {
  const before = process.exitCode;
  const { counterexample } = await exploreElection({
    leaseMs: 1000,
    faults: [],
    walks: 0,
    process(_, self) {
      self.claim("it starts without a status", process.exitCode === undefined);
      process.exitCode = 1;
      setTimeout(() => process.exit(), 100);
      return { leads: () => self.id === 1 };
    },
  });
  expect(counterexample?.claim).toBe("a leader returns");
  expect(process.exitCode).toBe(before);
});

test("The report of a run without any leader names a stuck task queue as a possible cause", {
  tags: ["long", "gate"],
}, async () => {
  const { text } = await exploreElection({ leaseMs: 1000, faults: [], process: () => ({ leads: () => false }) });
  expect(text).toContain("Bluebird.setScheduler");
});

test("A handler reaches an object that a method has just returned", { tags: ["long", "gate"] }, async () => {
  function open() {
    const socket = { onmessage: ignore, close: ignore };
    setTimeout(() => socket.onmessage(), 10);
    return socket;
  }
  const verdict = await judge(
    () => ({ open }),
    (server) =>
      new Promise<void>((resolve) => {
        server.open().onmessage = resolve;
      }),
  );
  expect(verdict).toBe("passes");
});

test.each([{}, { table: {} }])(
  "A process that goes wrong after 50 leases fails with %j, also in a replay",
  { tags: "long" },
  async (options) => {
    const election = {
      ...{ leaseMs: 100, processes: 2, walks: 0, faults: [], ...options },
      process(_: unknown, { id }: Self<unknown>) {
        let ticks = 0;
        setInterval(() => (ticks += 1), 100);
        return { leads: () => id === 1 || ticks === 50 };
      },
    };
    const { counterexample } = await exploreElection(election);
    expect(counterexample?.claim).toBe("at most one leads");
    expect((await exploreElection({ ...election, replay: counterexample!.schedule })).safety).toBe("two");
  },
);

test("A pass says that a process had a long timer", { tags: ["long", "gate"] }, async () => {
  const { text } = await exploreElection({
    ...{ leaseMs: 100, processes: 1, walks: 0, faults: [] },
    process() {
      setTimeout(ignore, 60_000);
      return { leads: () => true };
    },
  });
  expect(text).toContain("a process had a long timer");
});

test.each([
  [1, true, false],
  [0, false, false],
  [0, true, true],
])(
  "All exit with the status %i. One has led: %s. The check passes: %s",
  { tags: ["long", "gate"] },
  async (status, leads, passes) => {
    const { text, counterexample } = await exploreElection({
      ...{ leaseMs: 100, processes: 1, walks: 0, faults: [] },
      process() {
        setTimeout(() => process.exit(status), 500);
        return { leads: () => leads };
      },
    });
    expect(counterexample?.claim).toBe(passes ? undefined : "a leader returns");
    expect(text).toContain("called process.exit");
  },
);

test.each([
  ["math.min('3000', '400') .. ' ' .. math.max('3000', 100)", "400 3000"],
  ["6 / 2 .. '//' .. 1700000000000123", "3//1.7000000000001e+15"],
  ["'1700000000000' * '10000000'", "1.7e+19"],
  ["tonumber(12, 10) .. tonumber('inf')", "12inf"],
  ["string.format('%d %s', '1.5', 4 / 2) .. table.concat({ 1, 2 }, 0)", "1 2102"],
  ["('abc'):sub(1, 2.5):rep(2, '-'):gsub('a', 1)", "1b1b"],
  ["(function() local a if 1 < 2 then return math.ceil(-0.5) .. math.ceil(2.5) end end)()", "-03"],
  ["table.unpack or math.type or string.pack", "nil"],
  ["type(select(2, pcall(redis.call, 'incr')))", "string"],
])("In a script, %s is %j, as in Redis", async (code, text) => {
  expect(await createRedis().eval(`return tostring(${code})`, 0)).toBe(text);
});

test.each([
  "return 7 // 2",
  "return 1 & 1",
  "local a <const> = 1",
  "return '\\x41'",
  "pcall(table.insert, {}, 5, 1)",
  "return { 1 / 0 }",
])("The script %j is refused, since Lua 5.1 differs", async (script) => {
  await expect(createRedis().eval(script, 0)).rejects.toMatchObject({ code: "scheduler-fake" });
});

test.each(["1::bigint, 2::bigint", "1::text", "hashtext(5)"])(
  "The key %s of an advisory lock is refused",
  async (key) => {
    const client = new (fakePostgres().Client)();
    await client.connect();
    await client.query("select pg_try_advisory_lock(hashtext(5::text)::bigint)");
    await expect(client.query(`select pg_try_advisory_lock(${key})`)).rejects.toMatchObject({ code: "scheduler-fake" });
  },
);

test("The package redis takes no number for a text", async () => {
  const redis = Object((await loadFakeRedis("redis"))());
  await expect(redis.get(1)).rejects.toThrow(TypeError);
  await expect(redis.setEx("a", 1, 1)).rejects.toThrow(TypeError);
});

test("A process emits to its own listeners, and sends no real signal", { tags: ["long", "gate"] }, async () => {
  const verdict = await judge(ignore, (_, self) => {
    const events: NodeJS.EventEmitter = process;
    events.once("shutdown", ignore);
    self.claim(
      "it is heard once",
      events.listenerCount("shutdown") === 1 && events.emit("shutdown") && !events.emit("shutdown"),
    );
  });
  expect(verdict).toBe("passes");
  const { pid } = process;
  await expect(judge(ignore, () => process.kill(pid, 0))).rejects.toMatchObject({ code: "scheduler-escape" });
});

test.each([
  ["pipeline", 2],
  ["multi", 3],
])("A %s of two commands has the length %i", async (name, length) => {
  const verdict = await judge(createRedis, (redis, self) => {
    self.claim(
      "it counts",
      Object(redis)
        [name]([["get", "a"]])
        .get("b").length === length,
    );
  });
  expect(verdict).toBe("passes");
});

test.each([
  [9, undefined],
  [30, "a leader returns"],
])("A late gap of %i leases violates: %s", { tags: ["long", "gate"] }, async (leases, claim) => {
  const { counterexample } = await exploreElection({
    ...{ leaseMs: 100, processes: 1, walks: 0, faults: [] },
    process() {
      const endMs = 2000 + leases * 100;
      setTimeout(ignore, endMs);
      return { leads: () => performance.now() < 2000 || performance.now() >= endMs };
    },
  });
  expect(counterexample?.claim).toBe(claim);
});

test("Redis aborts a malformed transaction, counts in 64 bits, and lets a lazy client wait", async () => {
  const redis = Object(createRedis()).duplicate({ lazyConnect: true });
  expect(redis.status).toBe("wait");
  await redis
    .pipeline()
    .set("a", 2 ** 53)
    .get()
    .incr("a")
    .exec();
  await expect(redis.multi().del("a").get().exec()).rejects.toThrow("EXECABORT");
  expect([await redis.get("a"), redis.status]).toEqual(["9007199254740993", "ready"]);
});

test("Timers and dates look like those of Node", { tags: ["long", "gate"] }, async () => {
  const verdict = await judge(ignore, (_, self) => {
    const [once, often] = [Object(setTimeout(ignore, 50)), Object(setInterval(ignore, 50))];
    setTimeout(() => self.claim("one has ended", once._destroyed && !often._destroyed), 60);
    self.claim("it is a date", new Date().constructor === Date);
  });
  expect(verdict).toBe("passes");
});
