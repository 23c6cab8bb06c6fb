import { expect, test } from "vitest";
import { noteTransaction, PoolProgress } from "./pool-progress.ts";

test("A fenced transaction that hangs holds up the wait for 10 minutes", () => {
  const pool = { identity: {}, isFull: () => true, listLoans: () => ["the same"] };
  noteTransaction(pool, new AbortController().signal);
  const progress = new PoolProgress(pool);
  for (let seconds = 0; seconds < 599; seconds++) progress.noteSecond();
  expect(progress.isStuck()).toBe(false);
  progress.noteSecond();
  expect(progress.isStuck()).toBe(true);
});

test("The commit of a long transaction has 30 seconds to give its connection back", () => {
  const pool = { identity: {}, isFull: () => true, listLoans: () => ["the same"] };
  const noteEnd = noteTransaction(pool, undefined);
  const progress = new PoolProgress(pool);
  for (let seconds = 0; seconds < 100; seconds++) progress.noteSecond();
  noteEnd();
  for (let seconds = 0; seconds < 29; seconds++) progress.noteSecond();
  expect(progress.isStuck()).toBe(false);
  progress.noteSecond();
  expect(progress.isStuck()).toBe(true);
});
