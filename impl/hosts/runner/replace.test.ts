/** The manual's pattern for a program that cannot await `stop()`, such as an effect in React. */
import { readFileSync } from "node:fs";
import { setImmediate as settle } from "node:timers/promises";
import { expect, test } from "vitest";
import { raft } from "../../algorithms/raft/raft.ts";
import { createRunner, type Runner } from "./index.ts";
import { formatLetter, parseLetter } from "./letters.ts";

/** Stops a runner, and returns what the next `load` awaits. */
type Stop = (stopped: unknown, runner: Runner) => unknown;

/**
 * Replaces a runner twice while its first write is slow. Process 1 then asks for a vote, and process 3 does so after a
 * further restart, in the same term.
 *
 * @returns the processes that got the vote
 */
async function listVotes(stop: Stop): Promise<readonly number[]> {
  const votes: number[] = [];
  let stopped: unknown;
  let disk: string | undefined;

  function start(delay?: Promise<void>): Runner {
    return createRunner({
      protocol: raft,
      cluster: { self: 2, processes: [1, 2, 3] },
      send(to, text) {
        if (Object(parseLetter(text)!.message).voteGranted) votes.push(to);
      },
      storage: {
        async load() {
          await stopped;
          return disk;
        },
        async save(text) {
          await delay;
          disk = text;
        },
      },
      clock: { now: () => 100, wait: () => () => {} },
    });
  }

  let finishWrite = (): void => {};
  const slowWrite = new Promise<void>((resolve) => {
    finishWrite = resolve;
  });
  const writing = start(slowWrite);
  await settle();
  stopped = stop(stopped, writing);
  // React's strict mode stops a runner as soon as it is created.
  stopped = stop(stopped, start());

  const voting = start();
  await askForVote(voting, 1);
  finishWrite();
  await settle();
  stopped = stop(stopped, voting);
  await askForVote(start(), 3);
  return votes;
}

async function askForVote(runner: Runner, from: number): Promise<void> {
  const message = { type: "RequestVote", term: 1, lastLogTerm: 0, lastLogIndex: 0 };
  runner.receive(formatLetter({ protocol: "raft", from, incarnation: 1, to: 2, toIncarnation: null, message }));
  await settle();
}

test("With the manual's pattern for a stop that is not awaited, Raft votes once in a term", async () => {
  const manual = readFileSync(new URL("../../../docs/reference/hosts/own-host.md", import.meta.url), "utf8");
  expect(manual).toContain("`stopped = Promise.all([stopped, runner.stop()])`");
  expect(await listVotes((stopped, runner) => Promise.all([stopped, runner.stop()]))).toEqual([1]);
});

test.each<[string, Stop]>([
  ["no stop", (_stopped, runner) => void runner.stop()],
  ["only the last stop", (_stopped, runner) => runner.stop()],
])("If load awaits %s, a late write erases the vote, and Raft votes twice", async (_name, stop) => {
  expect(await listVotes(stop)).toEqual([1, 3]);
});
