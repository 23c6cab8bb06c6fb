/** The tests of reducers, as their users see them. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import fc from "fast-check";
import { describe, expect, expectTypeOf, onTestFinished, test, vi } from "vitest";
import { raftModel } from "../../../impl/algorithms/raft/model.ts";
import type { Raft, RaftState } from "../../../spec/algorithms/raft/vocabulary.ts";
import { eventually, never, sometimes } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { leads } from "../../../spec/world.ts";
import { retake, scheduleOf } from "../../checker/index.ts";
import { arbitraryRuns, checkAllStates, checkRuns, type Run, type RunArbitrary, typedRuns } from "../index.ts";
import { Runs } from "../run.ts";
import { createVotes, type Ping, pingModel, type Votes } from "./models.ts";

const votes = createVotes();
const claims = ["at most one leads"];

function catchError(check: () => unknown): Error & { readonly cause: Run; readonly code?: string } {
  try {
    check();
  } catch (error) {
    return error as never;
  }
  return expect.unreachable("the check has passed");
}

test.each([
  [{ faults: { crashes: 1 } }, 1],
  [{ faults: {} }, 1],
  [{ faults: { requests: 0 } }, 0],
  [{ faults: { requests: 1 } }, 0],
  [{}, 0],
])("Runs with the options %j warn %i times that they make no requests", (options, times) => {
  const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const { text } = checkRuns({ ...pingModel, claims: [never<Ping>("false", () => false)] }, { ...options, runs: 1 });
  expect(text.includes("these runs make none")).toBe(times > 0);
  checkRuns(votes, { runs: 1, faults: {} });
  expect(warn).toHaveBeenCalledTimes(times);
});

function listWarnings(check: () => unknown): readonly unknown[] {
  const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  warn.mockClear();
  check();
  return warn.mock.calls.map(([text]) => text);
}

test("A Raft that never elects anybody gets a warning for each witness, and the real one gets none", () => {
  const { protocol } = raftModel;
  const step: typeof protocol.step = (cluster, state, event) =>
    event.type === "receive" ? [state] : protocol.step(cluster, state, event);
  const options = { runs: 3, nodes: 3, steps: 40, faults: { requests: 0 } };
  expect(listWarnings(() => checkRuns({ ...raftModel, protocol: { ...protocol, step } }, options))).toEqual([
    expect.stringMatching(
      /^raft: Not tested: “one leader per epoch”, .* The witness “somebody leads” was not seen in 3 runs/,
    ),
    expect.stringContaining("“two agree”"),
    expect.stringContaining("“a vote is given away”"),
  ]);
  expect(listWarnings(() => checkRuns(raftModel, options))).toEqual([]);
});

test("A claim that the options name gets a warning whenever it is not tested", () => {
  const model = { ...votes, claims: [eventually<Votes>("ends", () => true), never<Votes>("false", () => false)] };
  expect(listWarnings(() => checkRuns(model, { runs: 1 }))).toEqual([]);
  expect(listWarnings(() => checkRuns(model, { runs: 1, claims: ["ends"] }))).toEqual([
    `${votes.protocol.name}: Not tested: “ends” (it is about infinite runs; use checkAllStates).`,
  ]);
});

test("Runs that could violate no claim get a warning", () => {
  const model = { ...votes, claims: [sometimes<Votes>("true", () => true)] };
  expect(listWarnings(() => checkRuns(model, { runs: 1 }))).toEqual([expect.stringContaining("No run could have")]);
});

test("A replay does not warn of a witness", () => {
  const { replay } = fc.sample(arbitraryRuns(votes, { steps: 1, faults: {} }), 1)[0]!;
  expect(listWarnings(() => checkRuns(votes, { replay }))).toEqual([]);
});

test("A generated run has the type of the state, and still fits the types without it", () => {
  const runs = typedRuns<Raft>(raftModel, { steps: 1 });
  const { end, trace } = fc.sample(runs, 1)[0]!;
  const { state } = end.processes[0]!;
  expectTypeOf(state?.term).toEqualTypeOf<number | undefined>();
  expectTypeOf(trace.steps[0]?.after.processes[0]?.state).toExtend<RaftState | undefined>();
  expect(trace.initial.processes[0]!.state?.term).toBe(0);
  runs satisfies RunArbitrary;
  fc.property(runs, (run: Run) => run.end.processes[0]!.state !== (state as Record<string, unknown>));
  const wrap = <V extends Vocabulary>(model: Model<V>): fc.Arbitrary<Run> => arbitraryRuns(model);
  wrap(votes);
});

test("The type of a state promises nothing of the parts that a run encodes", () => {
  type Tree = number | readonly Tree[];
  interface Mixed extends Vocabulary {
    readonly State: { votes: Set<number>; big: bigint; pair: [number, string]; tree: Tree };
  }
  type Shown = ReturnType<typeof typedRuns<Mixed>> extends RunArbitrary<infer State> ? State : never;
  expectTypeOf<Omit<Shown, "tree">>().toEqualTypeOf<{ votes: unknown; big: unknown; pair: [number, string] }>();
  expectTypeOf<Shown["tree"]>().toExtend<Tree>();
});

test("A pass says what was tried, and which claims were not tested", () => {
  const more = [eventually<Votes>("ends", () => true), sometimes<Votes>("impossible", () => false)];
  const { text, tested } = checkRuns({ ...votes, claims: [...votes.claims, ...more] }, { runs: 30 });
  expect(tested).toEqual(["at most one leads", "somebody leads"]);
  expect(text.split("\n")).toEqual([
    expect.stringMatching(/^No claim is violated in 30 runs \(3 to 7 processes, \d+ steps\)\.$/),
    "Not tested: ends (it is about infinite runs; use checkAllStates).",
    "Not tested: impossible (it became true in no run).",
  ]);
  expect(checkRuns(votes, { runs: 3, steps: 1 }).notTested["at most one leads"]).toMatch(/witness|not made/);
});

test("A failure shrinks to fewer processes, keeps only the fault that it needs, and is a run of the explorer", {
  tags: "long",
}, () => {
  const faults = { duplicates: 12, losses: 2 };
  const { message, cause } = catchError(() => checkRuns(votes, { nodes: 6, faults, claims, runs: 2000 }));
  // With fewer than four, one vote is enough to lead, and counting it twice changes nothing.
  expect(cause.scenario).toMatchObject({ nodes: 4, duplicates: 2, losses: 0 });
  expect(cause.actions.length).toBeLessThanOrEqual(9);
  expect(message).toMatch(
    /^Violated: at most one leads \(after \d+ steps\)\n {2}4 processes, faults: { duplicates: 2 }/,
  );
  expect(message).toContain("and a copy of it stays on its way");
  const { decided } = retake(votes, cause.scenario, scheduleOf(cause.trace));
  expect(decided).toContainEqual(expect.objectContaining({ claim: claims[0], step: cause.actions.length }));
});

test("A bug that needs 40 processes shrinks from 100 to 40", { tags: "long" }, () => {
  const { cause } = catchError(() => checkRuns(createVotes(20), { nodes: 100, faults: {}, runs: 40 }));
  // A tick, two timeouts, and 19 questions and answers for each of the two.
  expect([cause.scenario.nodes, cause.actions.length]).toEqual([40, 3 + 2 * 2 * 19]);
});

test("A replay takes the same steps, and has no verdict if it cannot", () => {
  const { message, cause } = catchError(() =>
    checkRuns(votes, { faults: { crashes: 1, amnesia: 1 }, claims, runs: 2000 }),
  );
  const replay = /replay: "(.*)"/.exec(message)![1]!;
  expect(catchError(() => checkRuns(votes, { claims, replay })).cause.trace).toEqual(cause.trace);
  expect(checkRuns(votes, { replay }).runs).toBe(1);
  expect(catchError(() => checkRuns(pingModel, { replay }))).toMatchObject({ code: "testing-replay" });
});

test("A replay that was stored in a test still runs", () => {
  const replay =
    "run1.ZVAxboRADPxKNLUjLSn5Q6pESsFRbMDHWSy7ZG10iU7392iBC0UayzPjGctuboipZ0X9Qohs15RH1DjLOYEQJI6KOi4hEEwmiQPq0nD4AUHNZytEGtgunEHoFntlVT-USISkVsjs9VIIR8i8ujbgp8gqfu1DUt1n-mUO0nkrsCLMPpuYpPhI-FpY94RJVLl_l27cMH9b9ge0lOOb8ayPFfaRxfY1wRsfo59pib2ivt3v1Dhy5FpqGph0I-i5ovUJf6WlBmo8g1wR15_kp6sXw2o8bgBV5AgnzBKHE3Z58_5T2vYX";
  expect(catchError(() => checkRuns(pingModel, { replay })).cause.violated).toEqual([{ claim: "few pings", step: 4 }]);
});

test("A reducer that throws is reported with a shrunk run", () => {
  const step: typeof pingModel.protocol.step = (cluster, state, event) => {
    if (state === 1 && event.type === "timeout") throw new Error("broken");
    return pingModel.protocol.step(cluster, state, event);
  };
  const broken = { ...pingModel, claims: [], protocol: { ...pingModel.protocol, step } };
  for (const check of [
    () => checkRuns(broken, { nodes: 9 }),
    () => fc.sample(arbitraryRuns(broken, { nodes: 9 }), 20),
  ]) {
    expect(check).toThrow(/broken[\s\S]*The run that leads there:\n {2}2 processes, [\s\S]*replay: /);
  }
});

describe("the runs that call the reducer directly", () => {
  const faults = { requests: 0 };

  function withStep(step: typeof pingModel.protocol.step): Model<Ping> {
    return { ...pingModel, claims: [never<Ping>("false", () => false)], protocol: { ...pingModel.protocol, step } };
  }

  test("A reducer that is not deterministic is noticed", () => {
    let calls = 0;
    const model = withStep((cluster, state, event) =>
      event.type === "receive" ? [calls++] : pingModel.protocol.step(cluster, state, event),
    );
    expect(catchError(() => checkRuns(model, { faults, nodes: 2 })).code).toBe("protocol-impure");
  });

  test("A reducer that changes its state is noticed", () => {
    const step: typeof votes.protocol.step = (cluster, state, event) => {
      const answer = votes.protocol.step(cluster, state, event);
      if (event.type === "receive") Object.assign(state, answer[0]);
      return answer;
    };
    const model = { ...votes, protocol: { ...votes.protocol, step } };
    expect(catchError(() => checkRuns(model, { faults, nodes: 3 })).code).toMatch(/^protocol-mutat/);
  });

  test("A violation and an exception are reported although their run is not in the sample", () => {
    const options = { faults: { ...faults, losses: 3 }, nodes: 4 };
    const claim = never<Ping>("three losses", (world) => world.faults.losses === 3);
    const throwing = never<Ping>("throws", (world) => claim.holds(world) && JSON.parse("broken"));
    const source = new Runs("test", { ...pingModel, claims: [claim] }, options);
    const indexes = Array.from({ length: 30 }, (_, index) => index);
    const findFirst = (seed: number): number => indexes.findIndex((i) => source.draw(seed, i).watch.decided.size > 0);
    // The sample has the runs 0 to 19, and 30.
    const seed = Array.from({ length: 200 }, (_, i) => i).find((one) => findFirst(one) >= 20)!;
    const check = (only: typeof claim): unknown =>
      checkRuns({ ...pingModel, claims: [only] }, { ...options, seed, runs: 30 });
    expect(catchError(() => check(claim)).cause.violated).toMatchObject([{ claim: "three losses" }]);
    expect(catchError(() => check(throwing)).code).toBe("claim-throws");
  });
});

test("fast-check shrinks a run for a property of the user, and prints its trace", () => {
  const runs = arbitraryRuns(votes, { nodes: [5, 60], faults: { crashes: 5, losses: 5 } });
  const property = fc.property(
    runs.map((run) => run),
    ({ end }) =>
      !end.processes.some(({ process, leadership }) => leadership.leader === process) ||
      end.processes.every(({ status }) => status === "up"),
  );
  const [run] = fc.check(property).counterexample!;
  expect(run.scenario).toMatchObject({ nodes: 5, crashes: 1, losses: 0 });
  expect(run.actions.map(({ type }) => type).sort()).toEqual(["crash", ...Array(4).fill("deliver"), "tick", "timeout"]);
  expect(fc.stringify(run)).toMatch(/process \d crashes/);
});

test("The exhaustive check passes, or throws a shortest trace and draws it", () => {
  const folder = mkdtempSync(join(tmpdir(), "interregnum-diagram-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const diagram = join(folder, "trace.svg");
  expect(checkAllStates(votes, { faults: { crashes: 1, restarts: 1 } }).exhaustive).toBe(true);
  expect(() => checkAllStates(votes, { faults: { crashes: 1, amnesia: 1 }, claims, diagram })).toThrow(
    /^Violated: at most one leads \(after 9 steps\)[\s\S]*restarts with an empty disk/,
  );
  expect(readFileSync(diagram, "utf8")).toMatch(/^<svg[\s\S]*restarts with an empty disk/);
});

test("The exhaustive check fails on a loop, on a state that is never reached, and without a verdict", () => {
  const check = (claim: (typeof votes.claims)[number]): unknown =>
    checkAllStates({ ...votes, claims: [claim] }, { nodes: 2 });
  expect(() => check(eventually("elects", ({ processes }) => processes.some(leads)))).toThrow(
    "nothing happens any more",
  );
  expect(() => check(sometimes("impossible", () => false))).toThrow("Violated: impossible (true in none of");
  expect(() => checkAllStates(pingModel, { nodes: 6, maxStates: 10 })).toThrow(
    /^no verdict on “few pings”.*\n.*bounds on count/,
  );
  expect(() => checkAllStates(createVotes(), { faults: { duplicates: 1 } })).toThrow("no verdict: no claim is made");
});

test("checkAllStates lets a link fail in one direction", () => {
  const claim = never<Votes>("one direction fails", ({ failedLinks }) => failedLinks?.length === 1);
  const check = (failingLinks: boolean): unknown =>
    checkAllStates(
      { ...votes, claims: [claim] },
      { nodes: 2, claims: [claim.name], faults: { partitions: 1, failingLinks } },
    );
  expect(check(false)).toMatchObject({ verdicts: [{ verdict: "holds" }] });
  expect(() => check(true)).toThrow(/^Violated: .*one direction fails.*\n.*failingLinks: true/);
});

test.each([checkRuns, arbitraryRuns])("Random runs refuse failing links: %o", (check) => {
  const error = catchError(() => check(votes, { faults: { partitions: 1, failingLinks: true } }));
  expect(error.code).toBe("testing-option");
  expect(error.message).toContain("random runs do not support failingLinks\nUse checkAllStates");
});

test.each([
  [{ nodes: 101 }, "nodes is 101\nGive a number from 1 to 100"],
  [{ nodes: [5, 3] }, "nodes is [5,3]"],
  [{ crashes: 1 }, "Write faults: { crashes: 1 }."],
  [{ faults: { crash: 1 } }, "there is no fault crash\nDid you mean crashes?"],
  [{ faults: { restarts: 1 } }, "only a crashed process restarts"],
  [{ faults: { crashes: 1, crashing: [1] } }, "Give nodes as a single number."],
  [{ run: 1 }, "there is no option run\nDid you mean runs?"],
  [{ claims: ["nothing"] }, 'has no claim "nothing"'],
  [{ replay: "run1.AAAA" }, "Give the whole text"],
])("A wrong option is refused: %j", (options, message) => {
  expect(() => checkRuns(votes, options as never)).toThrow(message);
});
