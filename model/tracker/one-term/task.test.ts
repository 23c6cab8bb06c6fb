import { expect, test } from "vitest";
import { finish } from "../../checker/explore/explore.ts";
import { Task } from "./task.ts";

function* work(end: () => string): Generator<number, string> {
  for (let spent = 10; spent <= 200; spent += 10) yield spent;
  return end();
}

function ask(task: Task<string>, mostWork: number): string {
  try {
    return finish(task.finish(mostWork, () => ({ states: 0, transitions: 0, depth: 0, frontier: 0 })));
  } catch (error) {
    return (error as Error).message;
  }
}

const tooLarge = "the search for one term has too many states";

test("an answer depends only on the limit of its own question", () => {
  const task = new Task(work(() => "done"));
  const answers = [50, 199, 200, 199, 1_000].map((mostWork) => ask(task, mostWork));
  expect(answers).toEqual([tooLarge, tooLarge, "done", tooLarge, "done"]);
});

test("so does a failure", () => {
  const fail = (): never => {
    throw new Error("failed");
  };
  const task = new Task(work(fail));
  expect([200, 199, 200].map((mostWork) => ask(task, mostWork))).toEqual(["failed", tooLarge, "failed"]);
});

test("a task stops soon after its limit, and reports on the way", () => {
  const task = new Task(work(() => "done"));
  const reports: number[] = [];
  expect(() => [...task.finish(120, () => reports.push(task.work))]).toThrow(tooLarge);
  expect({ reports, work: task.work }).toEqual({ reports: [50, 100], work: 130 });
});
