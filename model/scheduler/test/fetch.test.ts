// @module-tag long
/** What ordinary code uses besides its store: `fetch`, and a log. */
import { write, writeSync } from "node:fs";
import { expect, test } from "vitest";
import { checkElection, type Election, exploreElection, type SearchOptions } from "../../testing/index.ts";

const address = "http://lock.invalid/";

/** One process runs `work`. Each request gets its number of arrival. */
function overFetch(
  work: (claim: (name: string, holds: boolean) => void) => Promise<unknown>,
): Election<unknown> & SearchOptions {
  return {
    ...{ leaseMs: 1000, processes: 1, walks: 0 },
    shared() {
      let arrivals = 0;
      globalThis.fetch = async () => Response.json(++arrivals);
      return fetch;
    },
    async process(_, { claim }) {
      await work(claim);
      return { leads: () => true };
    },
  };
}

test.each([
  ["in its options", "late reply", () => fetch(address, { signal: AbortSignal.timeout(50) }), "TimeoutError at 50"],
  [
    "in its request",
    "lost request",
    () => fetch(new Request(address, { signal: AbortSignal.timeout(50) })),
    "TimeoutError at 50",
  ],
  ["that has aborted", "late reply", () => fetch(address, { signal: AbortSignal.abort() }), "AbortError at 0"],
  ["that never aborts", "refusal", () => fetch(address, { signal: new AbortController().signal }), "TypeError at 1"],
] as const)("A fetch with a signal %s fails under %s as the real one does", async (_, fault, send, expected) => {
  const errors = new Set<string>();
  const work = (): Promise<unknown> => send().catch(({ name }) => errors.add(`${name} at ${performance.now()}`));
  await checkElection({ ...overFetch(work), faults: [fault] });
  expect([...errors]).toEqual([expected]);
});

test("A fetch overtakes a late one, unless ordered rules that out, which the pass then says", async () => {
  const election = overFetch(async (claim) => {
    const [first] = await Promise.all([fetch(address), fetch(address)]);
    claim("the first arrives first", (await first.json()) === 1);
  });
  const { rows } = await exploreElection({ ...election, faults: ["late request"], table: {} });
  expect(rows![1]).toMatchObject({
    fault: "late request",
    failures: [{ schedule: { deviations: [{ kind: "overtaken request" }] } }],
  });
  const { text } = await checkElection({ ...election, faults: ["late request"], ordered: true });
  expect(text).toContain("also try ordered: false");
});

test.each([
  ["fails again if fetch waits", undefined, "two"],
  ["passes if a signal ends the wait, which that release ignored", 800, "one"],
])("A replay of version 0.2.0 %s", async (_, timeoutMs, safety) => {
  const report = await exploreElection({
    leaseMs: 3000,
    processes: 2,
    replay: { seed: 1, deviations: [{ process: 1, at: "call of function", count: 2, kind: "late request", ms: 5997 }] },
    shared() {
      let lease = { owner: "", endMs: 0 };
      globalThis.fetch = async (url) => {
        if (lease.owner === url || Date.now() >= lease.endMs) lease = { owner: String(url), endMs: Date.now() + 3000 };
        return Response.json(lease.owner === url);
      };
      return fetch;
    },
    process(_, { id }) {
      let isLeader = false;
      setInterval(async () => {
        const signal = timeoutMs === undefined ? null : AbortSignal.timeout(timeoutMs);
        const response = await fetch(address + id, { signal }).catch(() => null);
        isLeader = (await response?.json()) === true;
      }, 1000);
      return { leads: () => isLeader };
    },
  });
  expect(report.safety).toBe(safety);
});

let lines = 0;

test.each<[string, (error: Error) => unknown]>([
  ["the error", (error) => console.error("failed", error)],
  ["its stack as JSON", () => console.error("failed", JSON.stringify(new Error().stack))],
  ["a number that goes on in the next run", () => console.error("failed", lines++)],
  ["to the descriptor with a callback", () => write(2, "failed", () => {})],
  ["to the descriptor", ({ message }) => writeSync(1, `failed: ${message}\n`)],
])("Code that logs %s gets its counterexample, with that line", async (_, log) => {
  const election = overFetch((claim) =>
    fetch(address).catch((error) => {
      log(error);
      claim("it succeeds", false);
    }),
  );
  const { counterexample } = await exploreElection({ ...election, faults: ["refusal"] });
  expect(counterexample?.claim).toBe("it succeeds");
  expect(counterexample?.trace.find(({ type }) => type === "note")?.text).toMatch(/^failed.*$/);
});
