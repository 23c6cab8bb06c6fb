import { expect, test } from "vitest";
import { alwaysEventually } from "../../../spec/claim.ts";
import { oneCanLeadAgain, oneLeadsAgainAndAgain } from "../../../spec/claims/recovery.ts";
import { send, setTimer } from "../../../spec/effect.ts";
import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { calmScenario, decide, explore, retake, type Scenario, scheduleOf } from "../index.ts";

interface Terms extends Vocabulary {
  readonly State: { readonly low: number; readonly high: number; readonly leads: boolean };
  readonly Message: { readonly term: number };
  readonly Timer: "again";
  readonly Durable: null;
}
type State = Terms["State"];

/** One process that changes two terms at each timeout. With `writes` it sends itself a message, which elects it. */
function counting(next: (state: State) => State, { high = 0, writes = false } = {}): Model<Terms> {
  return {
    protocol: {
      name: "counting",
      init: () => ({ low: 0, high, leads: false }),
      durable: () => null,
      leadership: ({ self }, { leads }) => ({ leader: leads ? self : null }),
      timers: () => ({ again: 1 }),
      step({ self }, state, { type }) {
        if (type === "start") return [state, setTimer("again"), ...(writes ? [send(self, { term: state.low })] : [])];
        if (type === "receive" || state.leads) return [{ ...state, leads: true }];
        return [next(state), setTimer("again")];
      },
    },
    epochs: {
      state: (state, shift) => ({ ...state, low: shift(state.low), high: shift(state.high) }),
      message: ({ term }, shift) => ({ term: shift(term) }),
    },
    claims: [oneLeadsAgainAndAgain(), oneCanLeadAgain()],
  };
}

const rise = (state: State): State => ({ ...state, high: state.high + 1 });
const risingUntil = (gap: number): Model<Terms> =>
  counting((state) => ({ ...rise(state), leads: state.high - state.low === gap }));
const alone: Scenario = { ...calmScenario, nodes: 1 };
const merged = { relativeEpochs: true, saturation: 2 };
const brief = { maxStates: 50 };
const claim = oneLeadsAgainAndAgain().name;

test("a term that rises alone violates recovery, and both runs can be taken again", () => {
  const model = counting(rise);
  for (const { claim, verdict, trace } of explore(model, alone, merged).verdicts) {
    const { repeatsFrom, saturation } = trace!;
    expect([verdict, saturation]).toEqual(["violated", 2]);
    const endless = { claim, saturation: 2, ...(repeatsFrom !== undefined && { repeatsFrom }) };
    expect(retake(model, alone, scheduleOf(trace!), { endless }).doubt).toBeNull();
  }
});

test("a term that catches up is no loop, although its states look the same with merged gaps", () => {
  const catchUp = (state: State): State => ({ ...state, low: state.low + 1, leads: state.low === state.high });
  const model = counting(catchUp, { high: 9_000 });
  expect(explore(model, alone, merged).verdicts.map(({ verdict }) => verdict)).toEqual(["undecided", "undecided"]);
  const { trace } = explore(counting(rise), alone, merged).verdicts[0]!;
  const endless = { claim, saturation: 2, repeatsFrom: trace!.repeatsFrom! };
  expect(retake(model, alone, scheduleOf(trace!), { endless }).doubt).toMatch(/the gap may close/);
});

test("a loop is not fair if a message with an old term stays in flight", () => {
  const { verdicts } = explore(counting(rise, { writes: true }), { ...alone, timing: "asynchronous" }, merged);
  expect(verdicts.map(({ verdict }) => verdict)).toEqual(["undecided", "undecided"]);
});

test("the replay finds a gap that is special to the protocol, or to the claim", () => {
  expect(() => explore(risingUntil(57), alone, merged)).toThrow(/step distinguishes gaps.*differ by 57/);
  const special = alwaysEventually<Terms>(
    "special",
    ({ processes: [one] }) => one!.state!.high - one!.state!.low === 120,
  );
  expect(() => explore({ ...counting(rise), claims: [special] }, alone, merged)).toThrow(/differ by 120/);
});

test("`decide` gives the verdict only with the declaration, and otherwise shows the run", { tags: "long" }, () => {
  const model = counting(rise);
  const declared = { ...model, epochs: { ...model.epochs!, saturation: 2 } };
  expect(decide(declared, alone, brief).verdicts.map(({ verdict }) => verdict)).toEqual(["violated", "violated"]);
  // No test can tell these two apart, and the second recovers.
  for (const undeclared of [model, risingUntil(777_777)]) {
    const [found] = decide(undeclared, alone, brief).verdicts;
    expect(found).toMatchObject({ verdict: "undecided", undeclared: "epochs.saturation", longRun: { saturation: 2 } });
  }
});

test.each([0, 1, 2.5, Number.NaN])("`retake` refuses the saturation %d", (saturation) => {
  const model = counting(rise);
  const schedule = scheduleOf(explore(model, alone, merged).verdicts[0]!.trace!);
  expect(() => retake(model, alone, schedule, { endless: { claim, saturation } })).toThrow(/integer of at least 2/);
});
