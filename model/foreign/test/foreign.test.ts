/** A program is explored like the reducer that it runs, and each way to break the rules has its error. */
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { raftModel } from "../../../impl/algorithms/raft/model.ts";
import { atMostOneLeads, oneLeaderPerEpoch } from "../../../spec/index.ts";
import type { Model } from "../../../spec/model.ts";
import { calmScenario, decide, explore, type Scenario, StepError } from "../../checker/index.ts";
import { exploreNaively } from "../../checker/test/naive/explore.ts";
import { checkAllStates, checkPort, checkRuns } from "../../testing/index.ts";
import type { ForeignOptions } from "../index.ts";
import { commandWith, listRunning, makeDirectory, open, readNotes } from "./harness.ts";

const { parameters, bounds, symmetry, epochs } = raftModel as unknown as Required<Model>;
const reducer: Model = { protocol: raftModel.protocol, parameters, bounds, claims: [oneLeaderPerEpoch()] };
const faults = { crashes: 1, restarts: 1 };
const small: Scenario = { ...calmScenario, ...faults, bounds: { term: 1 } };
const tiny: Scenario = { ...small, nodes: 2 };

function modelWith(args: string | readonly string[], options?: ForeignOptions): Model {
  return { ...reducer, protocol: open(commandWith(...[args].flat()), options) };
}

function catchError(work: () => unknown): Error & { readonly code: string } {
  try {
    work();
  } catch (error) {
    return error as never;
  }
  throw new Error("nothing was thrown");
}

describe("A program that keeps the rules", () => {
  test.each([
    ["needs-start", false],
    ["none", true],
  ])(
    "has the states that the naive checker finds for its reducer: %s, setsState %s",
    { tags: ["long", "gate"] },
    (fault, setsState) => {
      const { states, transitions } = exploreNaively(reducer, tiny);
      expect(states).toBeGreaterThan(300);
      expect(decide(modelWith(fault, { setsState }), tiny)).toMatchObject({ states, transitions, foreign: true });
      expect(decide(reducer, tiny).foreign).toBeUndefined();
    },
  );

  test("passes the tests of reducers, and fails them with a planted bug", { tags: "long" }, () => {
    const options = { faults, bounds: { term: 1 } };
    const good = modelWith("none");
    expect(checkAllStates(good, { faults, bounds: { term: 2 }, nodes: 2 }).stopped).toBeNull();
    checkRuns(good, { runs: 3, steps: 60, seed: 1 });
    expect(() => checkAllStates(modelWith("forgets-vote"), options)).toThrow(/Violated: .*one leader per epoch/);
  });

  test("may have symmetry and relative epochs only if it sets its state", { tags: "long" }, () => {
    const reduced = { symmetry: true, relativeEpochs: true };
    const scenario = { ...calmScenario, nodes: 2, bounds: { spread: 1 } };
    const { states } = explore({ ...reducer, symmetry, epochs }, scenario, reduced);
    expect(explore({ ...modelWith("none", { setsState: true }), symmetry, epochs }, scenario, reduced).states).toBe(
      states,
    );
    for (const part of [{ symmetry }, { epochs }, { initialStates: () => [] }])
      expect(catchError(() => decide({ ...modelWith("none"), ...part }, small)).code).toBe("program-state");
  });

  test("refuses a state that it has not reached, and no verdict follows", { tags: "long" }, () => {
    const model = modelWith("none");
    expect(decide(model, tiny).stopped).toBeNull();
    expect(catchError(() => model.protocol.durable({ term: 9 })).code).toBe("program-state");
    expect(catchError(() => decide(model, tiny)).code).toBe("program-state");
  });
});

describe("An incomplete dump is refused with two runs", () => {
  test.each([
    ["omits-votedFor", {}, /at their ends.*durable .*"votedFor":/s],
    ["omits-votes", { nodes: 5, crashes: 0, restarts: 0 }, /before their last event.*RequestVoteResponse/s],
    ["counts-ticks", {}, /"timer":"heartbeat","type":"timeout"\}, 300 times/],
    ["skips-a-beat", {}, /"timer":"heartbeat","type":"timeout"\}, 23 times/],
    ["remembers", { bounds: { term: 2 } }, /"from":3,"message":\{"term":1,"type":"AppendEntries"/],
  ])("%s", { tags: "long" }, (fault, scenario, shown) => {
    const { code, message } = catchError(() => decide(modelWith(fault), { ...small, ...scenario }));
    expect(code).toBe("program-dump");
    expect(message).toMatch(shown);
    expect(message.match(/^ {2}boot with /gm)).toHaveLength(2);
  });

  test("and so is one that only the events of a counterexample show", { tags: "long" }, () => {
    // Process 1 leads until it has counted 100 rounds of two timers, which its dump leaves out. Process 2 waits longer.
    const source = `require("node:readline").createInterface({ input: process.stdin }).on("line", (line) => {
      const { id, cluster: { self }, events } = JSON.parse(line);
      const rounds = events.filter((event, i) => event.timer === "b" && events[i - 1].timer === "a").length;
      const leads = self === 1 ? rounds < 100 : events.some(({ timer }) => timer === "long");
      const effects = [{ type: "setTimer", timer: self === 2 ? "long" : events.at(-1)?.timer === "a" ? "b" : "a" }];
      const answer = { id, next: leads, durable: null, timers: { a: 1, b: 1, long: 250 } };
      console.log(JSON.stringify({ ...answer, effects: events.length ? effects : [], leadership: { leader: leads ? self : null } }));
    });`;
    const model = { protocol: open([process.execPath, "-e", source]), claims: [atMostOneLeads()] };
    expect(catchError(() => decide(model, { ...calmScenario, nodes: 2 })).code).toBe("program-dump");
  });

  test("and so is a dump that is not restored", { tags: "long" }, () => {
    const model = modelWith("restores-less", { setsState: true });
    expect(catchError(() => decide(model, { ...calmScenario, nodes: 5, bounds: { term: 1 } })).code).toBe(
      "program-dump",
    );
  });
});

test.each(["panics", "panics-and-ends"])(
  "A program that %s gives a shortest run to the panic",
  { tags: "long" },
  (fault) => {
    const error = catchError(() => decide(modelWith(fault), small));
    const somebodyLeads = explore(reducer, small).verdicts.find(({ kind }) => kind === "sometimes")!;
    expect(error).toBeInstanceOf(StepError);
    expect(error.message).toContain("I cannot lead");
    expect((error as StepError).exploration.verdicts[0]!.steps).toBe(somebodyLeads.steps);
  },
);

test.each([
  ["ends-at-once", "program-ended", "no such library"],
  ["ends", "program-ended", "about to lead"],
  ["fails-once", "program-ended", "about to lead"],
  ["logs", "program-answer", "INFO elected"],
  ["logs-json", "program-answer", "about to lead"],
  ["repeats", "program-answer", "without the id 10"],
  ["floods", "program-limit", "about to lead"],
  ["random", "program-impure", "about to lead"],
  ["orders-by-start", "program-impure", "second answer"],
  ["backs-off", "program-answer", "changed its timers"],
])("A program that %s is ended with %s", { tags: "long" }, (fault, code, shown) => {
  const file = join(makeDirectory(), "notes");
  const error = catchError(() => decide(modelWith([fault, file]), small));
  expect([error.code, error.message]).toEqual([code, expect.stringContaining(shown)]);
  expect(readNotes(file)).not.toEqual([]);
  expect(listRunning(file)).toEqual([]);
});

test("A program that never answers is ended with program-silent", { tags: "long" }, () => {
  const protocol = open([process.execPath, "-e", "setInterval(() => {}, 1000)"], { timeoutSeconds: 0.3 });
  expect(catchError(() => decide({ protocol, claims: [] }, calmScenario)).code).toBe("program-silent");
});

/**
 * A program in which process 1 sends a message to 2 in each tick.
 *
 * @param body - statements that may change `next` and `effects`
 */
function beating(body: string, options?: ForeignOptions): Model {
  const source = `require("node:readline").createInterface({ input: process.stdin }).on("line", (line) => {
    const { id, cluster: { self }, events, durable } = JSON.parse(line);
    const count = (wanted) => events.filter(({ type }) => type === wanted).length;
    const sleep = (ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
    const beats = self === 1 && ["start", "timeout"].includes(events.at(-1)?.type);
    let effects = beats ? [{ type: "send", to: 2, message: "beat" }, { type: "setTimer", timer: "beat" }] : [];
    let next = 0;
    ${body};
    console.log(JSON.stringify({ id, next, effects, durable: next, timers: { beat: 1 }, leadership: { leader: 1 } }));
  });`;
  return { protocol: open([process.execPath, "-e", source], options), claims: [atMostOneLeads()] };
}

describe("With two processes that beat", { tags: "long" }, () => {
  const pair: Scenario = { ...calmScenario, nodes: 2 };
  const brief = { timeoutSeconds: 3 };
  const readEvents = ({ message }: Error): unknown => JSON.parse(/^question +(.*)$/m.exec(message)![1]!).events;

  test.each([
    ['next = count("receive") >= 400', "400 times"],
    ['next = count("request") >= 90', "90 times"],
    ['if (count("receive") === 37) effects = [{ type: "send", to: 1, message: "?" }]', "37 times"],
  ])("a hidden count is refused: %s", (body, shown) => {
    const { code, message } = catchError(() => decide({ ...beating(body), requests: () => ["x"] }, pair));
    expect([code, message]).toEqual(["program-dump", expect.stringContaining(shown)]);
  });

  test("a long test of the dump gets time for each step", () => {
    // 500 timeouts take four seconds. The tests of middle length are spared, to keep this one short.
    const model = beating('if (count("timeout") === 1 || count("timeout") > 99) sleep(8 * count("timeout"))', brief);
    expect(decide(model, pair).verdicts[0]!.verdict).toBe("holds");
  });

  test("a hang comes with a run and the whole question", () => {
    const model = beating('next = count("receive"); if (next === 15) sleep()', brief);
    const error = catchError(() => decide(model, pair)) as StepError;
    expect([error.code, error.exploration.scenario]).toEqual(["program-silent", pair]);
    expect(readEvents(error)).toHaveLength(16);
    const actions = error.exploration.verdicts[0]!.trace!.steps.map(({ action }) => action.type);
    expect([actions.filter((type) => type === "deliver").length, actions.at(-1)]).toEqual([15, "deliver"]);
  });

  test("a hang in a boot comes with a run to the restart", () => {
    const model = beating("if (durable !== undefined) sleep()", brief);
    const { exploration } = catchError(() => decide(model, { ...pair, ...faults })) as StepError;
    expect(exploration.verdicts[0]!.trace!.steps.map(({ action }) => action.type)).toEqual(["crash", "restart"]);
  });

  test("a hang in a test of the dump is named as that", () => {
    const error = catchError(() => decide(beating('if (count("receive") === 30) sleep()', brief), pair));
    expect([error.code, error.message]).toEqual(["program-silent", expect.stringContaining("to test the dump")]);
    expect(error).not.toBeInstanceOf(StepError);
    expect(readEvents(error)).toHaveLength(31);
  });

  test("a boot may count itself on its disk", () => {
    expect(decide(beating("next = (durable ?? 0) + 1"), { ...pair, crashes: 2, restarts: 2 }).unused).toBeUndefined();
  });
});

test.each([
  ["boots-empty", "durable"],
  ["boots-without-vote", "durable.votedFor"],
])("If a program %s, the report says that it ignores %s", { tags: "long" }, (fault, path) => {
  expect(decide(modelWith(fault), tiny).unused).toEqual([expect.stringContaining(`ignores "${path}" when it boots`)]);
});

test.each([
  [["no such program; echo"], {}, "program-start"],
  [commandWith("none"), { directory: "no such directory" }, "program-start"],
  ["python3 election.py", {}, "program-option"],
  [[], {}, "program-option"],
  [["a"], { timeout: 3 }, "program-option"],
  [["a"], { timeoutSeconds: Number.NaN }, "program-option"],
])("The command %j with %j is refused", (command, options, code) => {
  const work = (): unknown => decide({ protocol: open(command as never, options as never), claims: [] }, calmScenario);
  expect(catchError(work).code).toBe(code);
});

describe("checkPort", () => {
  const options = { faults, bounds: { term: 1 } };
  const compare = (fault: string, more = {}): unknown =>
    checkPort(raftModel, open(commandWith(fault)), { ...options, ...more });

  test("passes a port that is right, but not if states are left", { tags: "long" }, () => {
    expect(compare("none", { nodes: 2 })).toMatchObject({
      stopped: null,
      states: explore({ ...reducer, claims: [] }, tiny).states,
    });
    expect(catchError(() => compare("none", { maxStates: 100 })).code).toBe("testing-undecided");
  });

  test.each([
    ["wrong-effects", "the effects", 6],
    ["forgets-vote", "the durable value", 4],
    ["wrong-leadership", "the leadership", 6],
    ["wrong-timers", "the durations", undefined],
    ["omits-log", "the state", undefined],
  ])("finds %s", { tags: "long" }, (fault, part, steps) => {
    const error = catchError(() => compare(fault));
    expect(error.message).toContain(`differs from the port in ${part}`);
    expect((error as Partial<StepError>).exploration?.verdicts[0]?.steps).toBe(steps);
  });
});
