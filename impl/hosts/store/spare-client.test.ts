/** Which copy of a client serves, on a clock that the test advances. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { gatherRequests } from "./batches.ts";
import { untilAborted } from "./own-connection.ts";
import { type Copier, SpareClient } from "./spare-client.ts";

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
  /** The client of each request and probe. */
  readonly asked: string[] = [];
  readonly ended: string[] = [];
  readonly spare = new SpareClient<string>("user", {
    open: (known, signal, report) => this.login(known, signal, report),
    end: (copy) => this.ended.push(copy),
    describe: (error) => error as Error,
  });

  readonly send = async (client: string): Promise<null[]> => {
    this.asked.push(client);
    const delayMs = this.delaysMs.get(client);
    await (delayMs === undefined ? never() : later(delayMs));
    return [null];
  };

  async reconnect(login: Login): Promise<void> {
    this.login = login;
    this.spare.reconnect(this.send).catch(() => {});
    await vi.advanceTimersByTimeAsync(9_000);
  }

  /** Lets a new copy log in, and answer until it serves. */
  async replace(name: (known: readonly string[]) => string): Promise<void> {
    await this.reconnect(async (known) => {
      this.delaysMs.set(name(known), 0);
      return name(known);
    });
    this.delaysMs.delete(this.spare.client!);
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
    expect([spare.client, spare.warnings]).toEqual(["first", []]);
    await bench.reconnect(login);
    expect([spare.client, ended]).toEqual([null, ["first"]]);
    const [warning] = spare.warnings;
    expect(warning!.message).toContain(`can cost the lead: ${cause}\n`);
    await bench.reconnect(login);
    await bench.replace(() => "second");
    expect([spare.client, spare.warnings.length]).toEqual(["second", 1]);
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
  expect([bench.spare.client, bench.ended, bench.spare.warnings]).toEqual(["first", [], []]);
});

test("A new copy that logs in, but does not answer, is ended, and the present one stays", async () => {
  const bench = new Bench();
  await bench.replace(() => "first");
  bench.delaysMs.set("first", 0);
  await bench.reconnect(async () => "deaf");
  expect([bench.spare.client, bench.ended, bench.spare.warnings]).toEqual(["first", ["deaf"], []]);
});

test("The user's client takes over, with a warning, if copies log in and only it answers", async () => {
  const bench = new Bench();
  await bench.replace(() => "first");
  await bench.reconnect(async () => "deaf");
  expect([bench.spare.client, bench.ended]).toEqual([null, ["deaf", "first"]]);
  expect(bench.spare.warnings[0]!.message).toContain("no answer within 2000 ms after the login\n");
  // Requests to a server that works do not bring the others back to such a copy.
  void bench.spare.connect(async () => {});
  await vi.advanceTimersByTimeAsync(9_000);
  expect(bench.spare.client).toBe(null);
});

test("A server that is down does not keep the requests to another one from a new copy", async () => {
  const bench = new Bench();
  await bench.replace(() => "first");
  bench.login = async () => "second";
  bench.delaysMs.set("second", 0);
  void bench.spare.reconnect(never);
  await vi.advanceTimersByTimeAsync(500);
  expect(bench.spare.client).toBe("first");
  void bench.spare.reconnect(bench.send);
  await vi.advanceTimersByTimeAsync(1);
  expect(bench.spare.client).toBe("second");
});

test("A copy that waits for its first answer is ended by close, and leaves no timer", async () => {
  const bench = new Bench();
  bench.login = async () => "deaf";
  const connecting = bench.spare.reconnect(never);
  await vi.advanceTimersByTimeAsync(500);
  bench.spare.close();
  await connecting;
  expect([bench.spare.client, bench.ended, bench.spare.warnings, vi.getTimerCount()]).toEqual([null, ["deaf"], [], 0]);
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
  expect(bench.spare.client).toBe(null);
});

test("A new copy begins with the servers of the user's client and of the present copy", async () => {
  const bench = new Bench();
  for (const _ of [1, 2]) await bench.replace((known) => `copy of (${known.join(", ")})`);
  expect(bench.spare.client).toBe("copy of (user, copy of (user))");
});

test.each([
  ["the user's client", "user", refuse],
  ["a copy", "first", async (): Promise<string> => "first"],
])("Only four batches wait in %s, and they do not block the next copy", async (_, silent, login) => {
  const bench = new Bench();
  const { spare } = bench;
  const store = gatherRequests(
    {
      connect: () => spare.connect(),
      reconnect: () => spare.reconnect((client) => (bench.delaysMs.has(client) ? later(0) : never())),
      readMany: (_elections, signal) => spare.ask(bench.send, signal),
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
  bench.login = login;
  await read();
  bench.login = refuse;
  for (let request = 0; request < 10; request++) await read();
  expect(bench.asked).toEqual(Array(4).fill(silent));
  bench.login = async () => "second";
  bench.delaysMs.set("second", 0);
  expect(await read()).toBe(null);
});

test("Requests wait for the first copy, but only for a second, and not for later ones", async () => {
  const bench = new Bench();
  const measureConnect = async (): Promise<number> => {
    const begunMs = Date.now();
    const connecting = bench.spare.connect().then(() => Date.now() - begunMs);
    await vi.advanceTimersByTimeAsync(70_000);
    return connecting;
  };
  expect([await measureConnect(), await measureConnect()]).toEqual([1_000, 0]);
  bench.spare.close();
  bench.login = () => later(300).then(() => "first");
  expect(await measureConnect()).toBe(300);
});

test.each([
  ["answers", 1_100, null],
  ["is busy", 3_000, "first"],
])("If the first copy is slow and the user's client %s, requests wait %i ms", async (state, waitMs, client) => {
  const bench = new Bench();
  bench.delaysMs.set("first", 1_000).set("user", state === "answers" ? 100 : 60_000);
  bench.login = () => later(2_000).then(() => "first");
  const begunMs = Date.now();
  const connecting = bench.spare.connect(bench.send).then(() => [Date.now() - begunMs, bench.spare.client]);
  await vi.advanceTimersByTimeAsync(9_000);
  expect(await connecting).toEqual([waitMs, client]);
});

test("A login that is ended by close gives no warning, and leaves no timer", async () => {
  const { spare, send } = new Bench();
  const connecting = spare.reconnect(send);
  spare.close();
  await expect(connecting).rejects.toThrow("closed during a login");
  expect([spare.warnings, vi.getTimerCount()]).toEqual([[], 0]);
});
