/** Which client serves each part of a store, on a clock that the test advances. */
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import type { BatchStore } from "../batch-store.ts";
import { gatherParts, gatherRequests } from "../batches.ts";
import { untilAborted } from "../own-connection.ts";
import { ticksOfRequests } from "../store.ts";
import type { Copier } from "./copies.ts";
import type { Route } from "./route.ts";
import { SpareClient } from "./spare-client.ts";

type Login = Copier<string>["open"];

const never = (): Promise<never> => new Promise(() => {});
const later = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
const hang: Login = (_known, signal) => untilAborted(never(), signal);
const refuse: Login = () => Promise.reject(new Error("too many connections"));

/** A spare client of the client `user`, whose logins and answers a test decides. */
class Bench {
  login: Login = hang;
  /** After how many milliseconds each client answers. The others never do. */
  readonly delaysMs = new Map<string, number>([["user", 0]]);
  /** Whether a client cannot reach the server of a part. */
  isCut: (client: string, part: string) => boolean = () => false;
  /** The client of each request and probe. */
  readonly asked: string[] = [];
  readonly ended: string[] = [];
  readonly spare = new SpareClient<string>("user", {
    open: (known, signal, report) => this.login(known, signal, report),
    probe: (client, part) => this.send(client, part),
    end: (copy) => this.ended.push(copy),
    describe: (error) => error as Error,
  });

  readonly send = async (client: string, part = ""): Promise<null[]> => {
    this.asked.push(client);
    const delayMs = this.delaysMs.get(client);
    await (delayMs === undefined || this.isCut(client, part) ? never() : later(delayMs));
    return [null];
  };

  /** The client that would get a request. */
  findClient(part = ""): string {
    let found = "";
    void this.spare.findRoute(part).ask((client) => {
      found = client;
      return never();
    }, new AbortController().signal);
    return found;
  }

  async reconnect(login: Login): Promise<void> {
    this.login = login;
    this.spare
      .findRoute()
      .reconnect()
      .catch(() => {});
    await vi.advanceTimersByTimeAsync(9_000);
  }

  /** Sends a request twice a second without `connect`, as the adapter for MongoDB does. */
  async askFor(ms: number): Promise<void> {
    for (let passedMs = 0; passedMs < ms; passedMs += 500) {
      void this.spare.findRoute().ask(this.send, new AbortController().signal);
      await vi.advanceTimersByTimeAsync(500);
    }
  }

  /** Lets a new copy log in, and answer until it serves. */
  async replace(name: (known: readonly string[]) => string): Promise<void> {
    await this.reconnect(async (known) => {
      this.delaysMs.set(name(known), 0);
      return name(known);
    });
    this.delaysMs.delete(this.findClient());
    this.asked.length = 0;
  }
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const retry: Login = (known, signal, report) => {
  report(new Error("no route"));
  report(new Error("wrong password"));
  signal.addEventListener("abort", () => setTimeout(() => report(new Error("aborted"))));
  return hang(known, signal, report);
};

test.each([
  ["is refused", refuse, "too many connections"],
  ["gets no answer", hang, "no login within 5000 ms"],
  ["keeps trying", retry, "wrong password"],
])(
  "If a new copy %s, the user's client serves until a later one connects, with one warning",
  async (_, login, cause) => {
    const bench = new Bench();
    const { spare, ended } = bench;
    await bench.replace(() => "first");
    expect([bench.findClient(), spare.warnings]).toEqual(["first", []]);
    await bench.reconnect(login);
    expect([bench.findClient(), ended]).toEqual(["user", ["first"]]);
    await bench.askFor(6_000);
    const [warning] = spare.warnings;
    expect(warning!.message).toContain(`can cost the lead: ${cause}\n`);
    await bench.reconnect(login);
    await bench.replace(() => "second");
    expect([bench.findClient(), spare.warnings.length]).toEqual(["second", 1]);
    expect(spare.warnings[0]).toBe(warning);
  },
);

test.each([
  ["the user's client is silent", {}],
  ["the user's client answers late", { user: 1_500 }],
  ["it answers, too", { user: 0, first: 500 }],
])("The present copy stays although no new one connects, if %s", async (_, delaysMs) => {
  const bench = new Bench();
  await bench.replace(() => "first");
  bench.delaysMs.clear();
  for (const [client, ms] of Object.entries(delaysMs)) bench.delaysMs.set(client, ms);
  for (const login of [refuse, hang, hang]) await bench.reconnect(login);
  expect([bench.findClient(), bench.ended, bench.spare.warnings]).toEqual(["first", [], []]);
});

test("A new copy that logs in, but does not answer, is ended, and the present one stays", async () => {
  const bench = new Bench();
  await bench.replace(() => "first");
  bench.delaysMs.set("first", 0);
  await bench.reconnect(async () => "deaf");
  expect([bench.findClient(), bench.ended, bench.spare.warnings]).toEqual(["first", ["deaf"], []]);
});

test("The user's client takes over, with a warning, if copies log in and only it answers", async () => {
  const bench = new Bench();
  await bench.replace(() => "first");
  await bench.reconnect(async () => "deaf");
  expect([bench.findClient(), bench.ended]).toEqual(["user", ["deaf", "first"]]);
  await bench.askFor(6_000);
  expect(bench.spare.warnings[0]!.message).toContain("no answer within 2000 ms after the login\n");
});

test("A copy that waits for its first answer is ended by close, and leaves no timer", async () => {
  const bench = new Bench();
  bench.login = async () => "deaf";
  const connecting = bench.spare.findRoute().reconnect();
  await vi.advanceTimersByTimeAsync(500);
  bench.spare.close();
  await connecting;
  expect([bench.findClient(), bench.ended, bench.spare.warnings, vi.getTimerCount()]).toEqual([
    "user",
    ["deaf"],
    [],
    0,
  ]);
});

test("A silent client gets one probe", async () => {
  const bench = new Bench();
  await bench.replace(() => "first");
  bench.delaysMs.clear();
  for (const _ of [1, 2, 3]) await bench.reconnect(refuse);
  expect(bench.asked).toEqual(["user"]);
});

test("The user's client takes over if it recovers while a login still hangs", async () => {
  const bench = new Bench();
  await bench.replace(() => "first");
  bench.delaysMs.set("user", 2_000);
  await bench.reconnect(hang);
  bench.delaysMs.set("user", 0);
  await bench.reconnect(hang);
  expect(bench.findClient()).toBe("user");
});

test("A new copy begins with the servers of the user's client and of the present copy", async () => {
  const bench = new Bench();
  for (const _ of [1, 2]) await bench.replace((known) => `copy of (${known.join(", ")})`);
  expect(bench.findClient()).toBe("copy of (user, copy of (user))");
});

test.each([
  ["the user's client", "user", refuse],
  ["a copy", "first", async (): Promise<string> => "first"],
])("Only four batches wait in %s, and they do not block the next copy", async (_, silent, login) => {
  const bench = new Bench();
  const { spare } = bench;
  const batches: string[] = [];
  const store = gatherRequests(
    {
      connect: () => spare.findRoute().connect(false),
      reconnect: () => spare.findRoute().reconnect(),
      readMany: (_elections, signal) =>
        spare.findRoute().ask((client) => {
          batches.push(client);
          return bench.send(client);
        }, signal),
      writeMany: never,
    },
    { timeoutMs: 100 },
  );
  const read = async (): Promise<unknown> => {
    const reading = store.read("a", new AbortController().signal).catch(String);
    await vi.advanceTimersByTimeAsync(3_000);
    return reading;
  };
  bench.delaysMs.clear();
  bench.delaysMs.set("first", 0);
  bench.login = login;
  void spare.findRoute().connect(false);
  await vi.advanceTimersByTimeAsync(100);
  bench.delaysMs.clear();
  bench.login = refuse;
  for (let request = 0; request < 10; request++) await read();
  expect(batches).toEqual(Array(4).fill(silent));
  bench.login = async () => "second";
  bench.delaysMs.set("second", 0);
  expect(await read()).toBe(null);
});

test("Requests wait for the first copy, but only for a second, and not for later ones", async () => {
  const bench = new Bench();
  const measureConnect = async (): Promise<number> => {
    const begunMs = Date.now();
    const connecting = bench.spare
      .findRoute()
      .connect(false)
      .then(() => Date.now() - begunMs);
    await vi.advanceTimersByTimeAsync(70_000);
    return connecting;
  };
  expect([await measureConnect(), await measureConnect()]).toEqual([expect.closeTo(1_000, -1), 0]);
  bench.spare.close();
  bench.delaysMs.set("first", 0);
  bench.login = () => later(300).then(() => "first");
  expect(await measureConnect()).toBeCloseTo(300, -1);
});

test.each([
  ["answers", 1_100, "user"],
  ["is busy", 3_000, "first"],
])("If the first copy is slow and the user's client %s, requests wait %i ms", async (state, waitMs, client) => {
  const bench = new Bench();
  bench.delaysMs.set("first", 1_000).set("user", state === "answers" ? 100 : 60_000);
  bench.login = () => later(2_000).then(() => "first");
  const begunMs = Date.now();
  const connecting = bench.spare
    .findRoute()
    .connect(false)
    .then(() => [Date.now() - begunMs, bench.findClient()]);
  await vi.advanceTimersByTimeAsync(9_000);
  expect(await connecting).toEqual([expect.closeTo(waitMs, -1), client]);
});

test("A login that is ended by close gives no warning, and leaves no timer", async () => {
  const { spare } = new Bench();
  const connecting = spare.findRoute().reconnect();
  spare.close();
  await expect(connecting).rejects.toThrow("closed during a login");
  expect([spare.warnings, vi.getTimerCount()]).toEqual([[], 0]);
});

/** Elections that ask twice a second, each in its own part. All copies log in, and answer unless they are cut off. */
class Elections {
  readonly bench = new Bench();
  /** For each part, the time of its last answer, and the longest time without one. */
  readonly #answers = new Map<string, { readonly atMs: number; readonly gapMs: number }>();
  #copies = 0;

  readonly #store = gatherParts(
    (election) => election,
    (part) => {
      const findRoute = (): Route<string> => this.bench.spare.findRoute(part);
      const store: BatchStore = {
        connect: () => findRoute().connect(false),
        reconnect: () => findRoute().reconnect(),
        readMany: (_elections, signal) => findRoute().ask((client) => this.bench.send(client, part), signal),
        writeMany: never,
      };
      return [store, {}];
    },
  );

  constructor() {
    this.bench.login = async () => {
      const name = `copy ${++this.#copies}`;
      await later(30);
      this.bench.delaysMs.set(name, 1);
      return name;
    };
  }

  get openCopies(): number {
    return this.#copies - this.bench.ended.length;
  }

  async join(part: string): Promise<void> {
    this.#answers.set(part, { atMs: Date.now(), gapMs: 0 });
    for (;;) {
      const { signal } = new AbortController();
      ticksOfRequests.set(signal, 500);
      const isAnswered = await this.#store.read(part, signal).then(
        () => true,
        () => false,
      );
      if (isAnswered) this.#answers.set(part, { atMs: Date.now(), gapMs: this.measureGapMs(part) });
      await later(500);
    }
  }

  /** The longest time in which a part has had no answer. */
  measureGapMs(part: string): number {
    const { atMs, gapMs } = this.#answers.get(part)!;
    return Math.max(gapMs, Date.now() - atMs);
  }
}

describe.each(["AB", "BA", "BAC"])("With the parts %s on different servers,", (order) => {
  async function begin(isCut: Bench["isCut"] = () => false): Promise<Elections> {
    const elections = new Elections();
    elections.bench.isCut = isCut;
    for (const part of order) void elections.join(part);
    await vi.advanceTimersByTimeAsync(10_000);
    return elections;
  }

  test("all share one copy, also after one part has needed a new one", async () => {
    const elections = await begin();
    const { bench } = elections;
    expect([elections.openCopies, bench.findClient("A"), bench.findClient("B")]).toEqual([1, "copy 1", "copy 1"]);
    bench.isCut = (client, part) => client === "copy 1" && part === "B";
    await vi.advanceTimersByTimeAsync(10_000);
    expect([elections.openCopies, bench.findClient("A"), bench.findClient("B")]).toEqual([1, "copy 2", "copy 2"]);
    expect(elections.measureGapMs("A")).toBeLessThan(600);
    expect(bench.asked).not.toContain("user");
  });

  test("a server that hangs does not keep another part from a new copy", async () => {
    const elections = await begin();
    elections.bench.isCut = (client, part) => part === "A" || client === "copy 1";
    await vi.advanceTimersByTimeAsync(60_000);
    expect(elections.measureGapMs("B")).toBeLessThan(2_000);
    expect(elections.openCopies).toBeLessThanOrEqual(3);
    expect(elections.bench.spare.warnings).toEqual([]);
  });

  test("a server that hangs does not keep another part from the user's client", async () => {
    const elections = await begin();
    elections.bench.isCut = (_client, part) => part === "A";
    await vi.advanceTimersByTimeAsync(12_000);
    elections.bench.isCut = (client, part) => part === "A" || client !== "user";
    await vi.advanceTimersByTimeAsync(60_000);
    expect(elections.measureGapMs("B")).toBeLessThan(6_000);
    expect(elections.bench.spare.warnings).toHaveLength(1);
  });

  test("a server that hangs at the start does not keep another part from a copy", async () => {
    const { bench } = await begin((_client, part) => part === "A");
    expect([bench.findClient("B"), bench.spare.warnings]).toEqual(["copy 1", []]);
  });

  test("a part that no copy reaches stays with the user's client when another part gets a new copy", async () => {
    const isUnreached: Bench["isCut"] = (client, part) => client !== "user" && part === "A";
    const elections = await begin(isUnreached);
    elections.bench.isCut = (client, part) => isUnreached(client, part) || client === "copy 1";
    await vi.advanceTimersByTimeAsync(60_000);
    expect(elections.measureGapMs("A")).toBeLessThan(1_100);
    expect(elections.bench.findClient("B")).not.toMatch(/^(user|copy 1)$/);
  });

  test("a part that the new copy does not reach goes on over the user's client", async () => {
    const elections = await begin();
    elections.bench.isCut = (client, part) =>
      part === "A" ? !["user", "copy 1"].includes(client) : client === "copy 1";
    await vi.advanceTimersByTimeAsync(60_000);
    expect([elections.bench.findClient("A"), elections.measureGapMs("A") < 700]).toEqual(["user", true]);
  });
});

test("A request waits for the present copy, and does not go to one that is about to end", async () => {
  const bench = new Bench();
  await bench.replace(() => "first");
  bench.delaysMs.set("first", 20).set("second", 20);
  const connect = (): Promise<string> =>
    bench.spare
      .findRoute("A")
      .connect(false)
      .then(() => bench.findClient("A"));
  void connect();
  await vi.advanceTimersByTimeAsync(100);
  bench.login = async () => "second";
  void bench.spare.findRoute().reconnect();
  await vi.advanceTimersByTimeAsync(2_010);
  const chosen = connect();
  await vi.advanceTimersByTimeAsync(100);
  expect(await chosen).toBe("second");
});

test.each([
  ["are refused", refuse],
  ["hang", hang],
])("A part tries the present copy again after a probe has failed, while logins %s", async (_, login) => {
  const bench = new Bench();
  await bench.replace(() => "first");
  bench.login = login;
  bench.delaysMs.set("first", 8_000);
  for (let request = 0; request < 20; request++) {
    void bench.spare.findRoute("A").connect(false);
    await vi.advanceTimersByTimeAsync(500);
    bench.delaysMs.set("first", 0);
  }
  expect(bench.findClient("A")).toBe("first");

  // A login that still hangs has failed for the next fault, too.
  bench.isCut = (client) => client === "first";
  bench.spare
    .findRoute("A")
    .reconnect()
    .catch(() => {});
  await vi.advanceTimersByTimeAsync(3_000);
  expect(bench.findClient("A")).toBe("user");
});

describe("While the user's client serves,", () => {
  test("an outage after an idle time gives no warning", async () => {
    const bench = new Bench();
    await bench.askFor(500);
    await vi.advanceTimersByTimeAsync(60_000);
    bench.delaysMs.clear();
    bench.login = refuse;
    await bench.spare.findRoute().connect(false);
    await bench.askFor(5_000);
    expect(bench.spare.warnings).toEqual([]);
  });

  test.each([
    ["an outage gives no warning", async (): Promise<string> => "first", 0],
    ["copies that fail after an outage, too, give a warning", refuse, 1],
  ])("%s", async (_, login, warnings) => {
    const bench = new Bench();
    await bench.askFor(5_000);
    bench.delaysMs.clear();
    await bench.reconnect(refuse);
    bench.spare
      .findRoute()
      .reconnect()
      .catch(() => {});
    bench.delaysMs.set("user", 0).set("first", 0);
    bench.login = login;
    await bench.askFor(5_000);
    expect(bench.spare.warnings).toHaveLength(warnings);
  });
});
