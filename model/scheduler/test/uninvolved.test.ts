/** A report folds the steps of a process only if the failure is the same without that process. */
import { expect, test } from "vitest";
import { createLease } from "../../bench/scheduler/leases.ts";
import { exploreElection } from "../search/check.ts";
import type { ElectionReport } from "../search/report.ts";
import { type Client, createClient, createSwap } from "./swap.ts";

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
const listSteps = (text: string): readonly string[] => text.match(/^ +\d+ .* ms, .*/gm) ?? [];

/** Processes 1 and 2 read a number, and lead if they accept it. Before that, 3 and 4 write a number, or only read. */
function exploreReaders(
  writes: Readonly<Record<number, number>>,
  accepts: (value: number) => boolean,
): Promise<ElectionReport> {
  return exploreElection<Client>({
    leaseMs: 100,
    processes: 4,
    patienceMs: 1_000,
    shared: () => createClient(createSwap()),
    process: async (client, { id }) => {
      if (id <= 2) await sleep(10);
      const value = await client.query(writes[id] ?? null);
      const isLeader = id <= 2 && accepts(value);
      return { leads: () => isLeader };
    },
  });
}

test("Each step of the replay is printed with the same number, or is counted as folded", async () => {
  const lease = createLease("counts from the reply");
  const { text, counterexample } = await exploreElection(lease);
  const replayed = await exploreElection({ ...lease, replay: counterexample!.schedule });
  const all = listSteps(replayed.text);
  const others = all.filter((line) => !/(process|request of) 3:/.test(line));
  expect(listSteps(text)).toEqual(others);
  expect(text).toContain(` ${all.length - others.length} steps of process 3 folded`);
  expect(replayed.text).not.toContain("folded");
});

test("Processes that only read are folded", async () => {
  const { text } = await exploreReaders({}, () => true);
  expect(text).toContain("6 steps of processes 3 and 4 folded");
});

test("A process is shown if a leader reads its write, even if any value would do", async () => {
  const { text } = await exploreReaders({ 3: 7 }, () => true);
  expect(text).toContain("request of 3: query(7)");
  expect(text).toContain("3 steps of process 4 folded");
});

test("If the failure needs either of two writers, one of them is shown", async () => {
  const { text } = await exploreReaders({ 3: 7, 4: 7 }, (value) => value === 7);
  expect(text).toMatch(/request of [34]: query\(7\)/);
});

test("If nobody leads, all processes are shown", async () => {
  const { text } = await exploreReaders({}, () => false);
  expect(text).toContain("Violated: a leader returns");
  expect(text).not.toContain("folded");
});

test("The failure is still reported if the code hangs without a process", async () => {
  const { text } = await exploreReaders({ 3: 7 }, (value) => {
    for (;;) if (value === 7) return true;
  });
  expect(text).toContain("Violated: at most one leads");
  expect(text).toContain("request of 3: query(7)");
});
