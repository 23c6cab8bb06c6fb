/** The names of processes in every form of a trace, and the failed parts of a claim. */

import { describe, expect, test } from "vitest";
import { always, everyStep, never } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { calmScenario, explore, retake, scheduleOf } from "../../checker/index.ts";
import { plainly } from "../../cli/process/terminal.ts";
import lock, { type Lock } from "../../cli/test/fixtures/lock.ts";
import { traceLines } from "./lines.ts";
import { diagramOf } from "./svg/diagram.ts";

const scenario = { ...calmScenario, crashes: 1, restarts: 1 };
const [verdict] = explore(lock, scenario).verdicts;
const trace = verdict!.trace!;

describe("a model that names its processes", () => {
  test("has the names in its traces, also after a replay", () => {
    expect(trace.names).toEqual({ 1: "server", 2: "client 2", 3: "client 3" });
    expect(retake(lock, scenario, scheduleOf(trace)).trace.names).toEqual(trace.names);
  });

  test("has the names in the text, with the number of the lane if a name does not contain it", () => {
    const text = traceLines(trace, { width: 100, paint: plainly, isLeaderless: true }).join("\n");
    for (const line of [
      "server (1) ",
      "client 2 and client 3 ",
      "server receives acquire from client 2",
      "to server",
    ]) {
      expect(text).toContain(line);
    }
    expect(text).not.toContain("process 1");
  });

  test("may name only some processes", () => {
    const processName = (process: number): string | null => (process === 1 ? "server" : null);
    const [found] = explore({ ...lock, processName }, scenario).verdicts;
    const text = traceLines(found!.trace!, { width: 100, paint: plainly, isLeaderless: true }).join("\n");
    for (const line of ["server (1) ", "processes 2 and 3 ", "server receives acquire from 2", "process 2 times out"]) {
      expect(text).toContain(line);
    }
  });

  test("has the names in the diagram", () => {
    const shown = { heading: "lock", about: [], end: { is: "violated", words: "unsafe" } } as const;
    expect(diagramOf(trace, shown)).toMatch(/>server<\/text>/);
  });

  test.each<[string, NonNullable<Model<Lock>["processName"]>]>([
    ["processName(2) gave ''", (process) => (process === 1 ? "server" : "")],
    ["processName(2) gave 'client', as for process 1", () => "client"],
    ["processName(1) threw", () => JSON.parse("?") as string],
  ])("is refused if %s", (message, processName) => {
    expect(() => explore({ ...lock, processName }, scenario)).toThrow(message.replaceAll("'", '"'));
  });
});

describe("a claim of several parts", () => {
  test("shows the failed parts at the end of its counterexample", () => {
    expect(verdict).toMatchObject({ verdict: "violated", failed: ["the server knows who has it"] });
  });

  test("does the same if it is a `never` claim or about steps", () => {
    const claims = [
      never<Lock>("nonsense", {
        "a client has the lock": ({ processes }) => processes.some(({ state }) => state?.mine === true),
        "the server has the lock": ({ processes: [first] }) => first?.state?.mine === true,
      }),
      everyStep<Lock>("steps are small", {
        "the queue grows by one": (before, after) =>
          (after.state?.queue.length ?? 0) <= (before.state?.queue.length ?? 0) + 1,
        "the server's answer is yes": (before, after) => before.state?.mine === after.state?.mine,
      }),
    ];
    const found = explore({ ...lock, claims }, calmScenario).verdicts;
    expect(found.map(({ failed }) => failed)).toEqual([["a client has the lock"], ["the server's answer is yes"]]);
  });

  test("holds if all its parts hold", () => {
    const claims = [always<Lock>("fine", { first: () => true, second: () => true })];
    const [fine] = explore({ ...lock, claims }, calmScenario).verdicts;
    expect(fine).toMatchObject({ verdict: "holds" });
    expect(fine).not.toHaveProperty("failed");
  });
});
