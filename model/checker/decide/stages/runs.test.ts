import { describe, expect, test } from "vitest";
import { always, broadcast, calm, type Model, setTimer, type Vocabulary } from "../../../../spec/index.ts";
import { calmScenario, type Decision, decide, explore, type Scenario } from "../../index.ts";
import { expectWalk } from "../../test/support/expect-walk.ts";
import { Inquiry } from "../inquiry.ts";
import { choosing } from "../plan.ts";
import { lowestBounds } from "./runs.ts";

interface Chatter extends Vocabulary {
  readonly State: { readonly heard: number };
  readonly Message: "hello";
}

/** Process 1 greets the others again and again, and process 2 counts that. On a slow network the greetings pile up. */
function createModel(badCount: number): Model<Chatter> {
  return {
    protocol: {
      name: "chatter",
      init: () => ({ heard: 0 }),
      durable: () => null,
      leadership: () => ({ leader: null }),
      timers: () => ({ greet: 1 }),
      step({ self, processes }, state, event) {
        if (event.type === "receive") return [self === 2 ? { heard: (state.heard + 1) % 1_000 } : state];
        return self === 1 ? [state, ...broadcast(processes.slice(1), "hello"), setTimer("greet")] : [state];
      },
    },
    claims: [
      always<Chatter>("good", ({ processes }) => processes.every(({ state }) => state?.heard !== badCount), {
        under: [calm],
      }),
    ],
    bounds: { heard: ({ heard }) => heard },
  };
}

describe("The search with few messages in flight", { tags: "long" }, () => {
  const slow: Scenario = { ...calmScenario, timing: "asynchronous", bounds: { inflight: 60, heard: 999 } };
  const decideWith = (badCount: number, hasWalks = true): Decision =>
    decide(createModel(badCount), slow, { maxStates: 20_000, choice: { goesOnAtLimit: true, hasWalks } });

  test("finds a run that is too long for the other searches", () => {
    expect(decideWith(200, false).verdicts).toMatchObject([{ verdict: "undecided" }]);
    const [verdict] = decideWith(200).verdicts;
    expect(verdict).toMatchObject({ verdict: "violated", decidedBy: "bounded", bounds: { inflight: 3 } });
    expectWalk(createModel(200) as unknown as Model, slow, verdict!.trace!);
  });

  test("decides nothing if it finds nothing", () => {
    expect(decideWith(-1)).toMatchObject({ stopped: "states", verdicts: [{ verdict: "undecided" }] });
  });
});

describe("The search within the lowest bounds", () => {
  const crash: Scenario = { ...calmScenario, crashes: 1, bounds: { heard: 5 } };
  const refute = (badCount: number, scenario = crash): readonly unknown[] => {
    const model = createModel(badCount) as unknown as Model;
    const inquiry = new Inquiry(model, scenario, {}, choosing);
    inquiry.mayConclude = "runs";
    for (const _ of lowestBounds.run(inquiry));
    return inquiry.found.flatMap(({ verdicts }) => verdicts);
  };

  test("names these bounds beside a violation", () => {
    expect(refute(1)).toMatchObject([{ verdict: "violated", bounds: { heard: 1 } }]);
  });

  test("gives no verdict on a claim that is violated only beyond them", () => {
    expect(explore(createModel(3), crash).verdicts).toMatchObject([{ verdict: "violated" }]);
    expect(refute(3)).toEqual([]);
  });

  test("leaves out a claim that is made under these faults", () => {
    expect(refute(1, { ...crash, crashes: 0 })).toEqual([]);
  });
});
