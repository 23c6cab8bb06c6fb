/** Every function of the checker has the same gate for what it does not know. */
import { describe, expect, onTestFinished, test, vi } from "vitest";
import {
  always,
  type Model,
  noRefusedLeaderStays,
  oneLeaderPerEpoch,
  oneLeadsForGood,
  sometimes,
} from "../../../../spec/index.ts";
import { checkAllStates, checkRuns } from "../../../testing/index.ts";
import { calmScenario, decide, explore, judge } from "../../index.ts";

const claim = always("all is well", () => true);

/** Nobody ever leads. */
const idle: Model = {
  parameters: { patience: 2 },
  protocol: {
    name: "idle",
    init: () => ({}),
    durable: () => null,
    leadership: () => ({ leader: null }),
    timers: () => ({}),
    step: (_cluster, state) => [state],
  },
  claims: [claim],
};

const change = <T>(value: T, more: object): T => ({ ...value, ...more });
const withCode = (code: string): Error => expect.objectContaining({ code }) as Error;
const history = { name: "count", words: "a count", initial: 0, next: () => 0 };
const same = (value: unknown): unknown => value;

const ways: Readonly<Record<string, (model: Model) => unknown>> = {
  explore: (model) => explore(model, calmScenario),
  decide: (model) => decide(model, calmScenario),
  checkAllStates: (model) => checkAllStates(model),
  checkRuns: (model) => checkRuns(model, { runs: 1, nodes: 3 }),
};

describe.each(Object.entries(ways))("%s", (_name, check) => {
  test.each<readonly [string, object]>([
    ["bounds", { bound: {} }],
    ["witness", { claims: [change(claim, { witnes: sometimes("never", () => false) })] }],
    ["shift", { claims: [change(claim, { history: change(history, { shfit: same }) })] }],
    ["parameters", { configurations: () => [{ processes: [1, 2, 3], paramters: {} }] }],
    ["durable", { epochs: { state: same, message: same, durabel: same } }],
  ])("refuses a misspelling of %s in the model", (meant, more) => {
    expect(() => check(change(idle, more))).toThrow(`Did you mean "${meant}"?`);
  });

  test.each([[undefined], [[false]], ["false"], [Promise.resolve(false)]])("refuses the answer %o", (answer) => {
    const give = (): boolean => answer as unknown as boolean;
    for (const predicate of [give, { part: give }])
      expect(() => check({ ...idle, claims: [always("x", predicate)] })).toThrow(withCode("claim-answer"));
  });

  test("refuses a leadership whose epoch is misspelt or a list", () => {
    for (const more of [{ epoc: 1 }, { epoch: [1, 2] }]) {
      const protocol = { ...idle.protocol, leadership: () => change({ leader: null }, more) };
      expect(() => check({ ...idle, protocol })).toThrow(withCode("protocol-leadership"));
    }
  });
});

describe.each([explore, decide])("%o", (search) => {
  test.each<readonly [object, object]>([
    [{ crashs: 1 }, {}],
    [{ crash: 1 }, {}],
    [{ request: 1 }, {}],
    [{ bound: { depth: 1 } }, {}],
    [{ partition: 1 }, {}],
    [{ relativeEpochs: true }, {}],
    [{}, { crashes: 1 }],
    [{}, { claim: ["all is well"] }],
    [{}, { parameters: { patiense: 1 } }],
  ])("refuses the scenario %o with the options %o", (scenario, options) => {
    expect(() => search(idle, change(calmScenario, scenario), options)).toThrow(withCode("key-unknown"));
  });

  test("takes an optional parameter, and reports it if it resembles one that is not given", () => {
    expect(search(idle, calmScenario, change({}, { parameters: { patience: 1, patient: 1 } })).unused).toBeUndefined();
    expect(search(idle, calmScenario, change({}, { parameters: { patient: 1 } })).unused).toEqual([
      expect.stringContaining('The parameter "patient" has no default'),
    ]);
  });

  test.each([
    ["quorum1", "quorum2"],
    ["rQuorum", "wQuorum"],
    ["delayA", "delayB"],
    ["timeout", "timeouts"],
  ])("takes beside the parameter %s the optional %s", (usual, optional) => {
    const model = change(idle, { parameters: { [usual]: 1 } });
    const { unused } = search(model, calmScenario, change({}, { parameters: { [optional]: 2 } }));
    expect(unused).toEqual([expect.stringContaining("has no default")]);
  });

  test("only reports keys on which no verdict depends", () => {
    const model = change(idle, { claims: [change(claim, { sources: [] })] });
    expect(search(model, change(calmScenario, { notes: "a note", seed: 1 })).unused).toHaveLength(3);
  });

  test.each<readonly [object, object]>([
    [{ config: { heartbeatMs: 100 } }, {}],
    [{ config: same }, {}],
    [{ configuration: { heartbeatMs: 100 } }, {}],
    [{ initialState: same }, {}],
    [{ protocols: {} }, {}],
    [{ score: 3 }, {}],
    [{ rounds: { max: 3 } }, {}],
    [{ epoch: 1 }, {}],
    [{ story: "an outage" }, {}],
    [{}, { trace: false }],
  ])("gives a verdict with the own keys %o of a model and %o of the options, and reports them", (own, options) => {
    const { verdicts, unused } = search(change(idle, own), calmScenario, options);
    expect([verdicts[0]!.verdict, unused]).toEqual(["holds", [expect.stringContaining("is unknown. Did you mean")]]);
  });

  test("takes one object as the scenario and the options", () => {
    const both = { ...calmScenario, maxStates: 1_000, claims: [claim.name], parameters: { patience: 1 } };
    const model = change(idle, { requests: () => ["ask"] });
    expect(search(model, both, both).verdicts).toMatchObject([{ verdict: "holds" }]);
  });

  test("reports the keys that resemble none, and a claim without predicates", () => {
    const model = change(idle, { invariants: [], claims: [always("empty", {})] });
    expect(search(model, change(calmScenario, { floods: 1 }), change({}, { colour: true })).unused).toEqual([
      'The key "invariants" of the model is unknown.',
      'The claim "empty" has no predicate, so it says nothing.',
      'The key "floods" of the scenario is unknown.',
      expect.stringContaining('The key "colour" of the options'),
    ]);
  });
});

describe("judge", () => {
  const result = decide(idle, calmScenario);

  test("refuses a misspelt key or name", () => {
    expect(() => judge(result, change({}, { demand: [] }))).toThrow(withCode("key-unknown"));
    expect(() => judge(result, change({}, { isSmoke: "false" }))).toThrow(withCode("options"));
    expect(() => judge(result, { demanded: ["all is wel"] })).toThrow(withCode("claim-unknown"));
  });

  test("does not pass a demanded claim that has no verdict", () => {
    expect(judge(result, { demanded: ["one leads"] })).toMatchObject({ outcome: "open", unused: [expect.any(String)] });
  });

  test("counts a ready-made claim about recovery, and names one that is only a question", () => {
    const ask = (asked: Model["claims"][number]) => judge(decide({ ...idle, claims: [asked] }, calmScenario));
    expect(ask(oneLeadsForGood()).outcome).toBe("failed");
    expect(ask(oneLeadsForGood([]))).toMatchObject({
      reasons: ["nothing tested"],
      uncounted: [{ verdict: "violated" }],
    });
  });
});

test("A test that passes warns of a claim that counts nowhere, and of an unknown key", () => {
  const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const { uncounted } = checkAllStates(change(idle, { invariants: [], claims: [claim, oneLeadsForGood([])] }));
  expect(uncounted).toEqual(["one leads for good"]);
  expect(warn.mock.calls.map(([text]) => text)).toEqual([
    'Not used: The key "invariants" of the model is unknown.',
    "Not used: The claim “one leads for good” is made under no crisis.",
  ]);
});

test.each([[false], [Promise.resolve(() => false)], [new Map([["part", () => false]])]])(
  "%o is refused in place of a predicate",
  (given) => {
    expect(() => always("x", given as never)).toThrow("a claim needs a function");
  },
);

describe("A leadership with a term in place of an epoch", () => {
  const protocol = { ...idle.protocol, leadership: () => change({ leader: 1 }, { term: 1 }) };

  test("is reported, and claims about epochs are not tested", () => {
    const { unused, verdicts } = decide({ protocol, claims: [noRefusedLeaderStays(0)] }, calmScenario);
    expect(unused).toEqual([expect.stringContaining('The key "term" of a leadership is unknown')]);
    expect(verdicts[0]!.notTested).toEqual({ needs: expect.stringContaining("an epoch") });
  });

  test("gives a warning in a test that names such a claim, and an error if it names no other", () => {
    const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
    onTestFinished(() => warn.mockRestore());
    const model = { protocol, claims: [oneLeaderPerEpoch(), always("true", () => true)] };
    const why = "was not tested: it needs a leadership with an epoch";
    checkAllStates(model, { claims: ["one leader per epoch", "true"] });
    expect(warn.mock.calls.join()).toContain(why);
    expect(() => checkAllStates(model, { claims: ["one leader per epoch"] })).toThrow(why);
  });
});

test("A claim about a position without a process is not tested", () => {
  const protocol = { ...idle.protocol, leadership: () => ({ leader: 1, epoch: 1 }) };
  const { verdicts } = decide({ protocol, claims: [2, 3].map((at) => noRefusedLeaderStays(at)) }, calmScenario);
  expect(verdicts.map(({ notTested }) => notTested !== undefined)).toEqual([false, true]);
});
