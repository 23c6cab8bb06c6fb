/** What is known about infinite runs, from papers or by hand. */

import { expect, test } from "vitest";
import { bullyModel } from "../../../impl/algorithms/bully/model.ts";
import { changRoberts } from "../../../impl/algorithms/chang-roberts/chang-roberts.ts";
import { changRobertsModel } from "../../../impl/algorithms/chang-roberts/model.ts";
import { raftModel } from "../../../impl/algorithms/raft/model.ts";
import { tokenRingModelWith } from "../../../impl/algorithms/token-ring/model.ts";
import {
  type Claim,
  eventually,
  leads,
  type Model,
  oneCanLeadAgain,
  oneLeadsAgainAndAgain,
  recoverable,
  unfair,
  type World,
} from "../../../spec/index.ts";
import { calmScenario, type ExploreOptions, explore, type Scenario, type Verdict } from "../../checker/index.ts";
import { judgeNaively } from "../../checker/test/naive/liveness.ts";
import { anyModel } from "../registry.ts";
import { nearness } from "../test/clocks/clock.ts";
import { raftRoundTheClock } from "../test/clocks/raft-clock.ts";

const somebodyLeads = ({ processes }: World): boolean => processes.some(leads);
const elects: Claim = eventually("somebody is elected", somebodyLeads);
const canElect: Claim = recoverable("somebody can be elected", somebodyLeads);

function verdictsOn(
  model: Model,
  scenario: Partial<Scenario>,
  claims: readonly Claim[],
  options: ExploreOptions = {},
): readonly Verdict[] {
  return explore({ ...model, claims }, { ...calmScenario, ...scenario }, options).verdicts;
}

/** The types of the actions in the repeated part of a run. */
function repeated({ trace }: Verdict): readonly string[] {
  return trace!.steps.slice(trace!.repeatsFrom!).map(({ action }) => action.type);
}

const ring = anyModel(changRobertsModel);

test("Chang and Roberts elect a leader if every message arrives, without further fairness", () => {
  const [verdict] = verdictsOn(ring, {}, [elects], { fairness: { ...unfair, deliveries: "weak" } });
  expect(verdict).toMatchObject({ verdict: "holds", liveness: { almostSurely: false, vacuous: null } });
});

test("and need not elect one without fairness: nothing may ever happen", () => {
  const [verdict] = verdictsOn(ring, {}, [elects], { fairness: unfair });
  expect(verdict).toMatchObject({ verdict: "violated", steps: 0, trace: { repeatsFrom: 0 } });
});

test("an id goes round forever if its owner fails after sending it and the ring still passes messages on", () => {
  const failing = {
    ...changRobertsModel,
    protocol: {
      ...changRoberts,
      // A failed process takes no part any more, but its place in the ring still passes messages on.
      step: (...[cluster, state, event]: Parameters<typeof changRoberts.step>) =>
        event.type === "request" ? ([{ role: "lost" }] as const) : changRoberts.step(cluster, state, event),
    },
    parameters: { initiators: [3], announce: true },
    requests: (process: number) => (process === 3 ? ["fail"] : []),
  };
  const [verdict, can] = verdictsOn(anyModel(failing as unknown as typeof changRobertsModel), { requests: 1 }, [
    elects,
    canElect,
  ]);
  expect(verdict!.verdict).toBe("violated");
  expect(repeated(verdict!)).toEqual(["deliver", "deliver", "deliver"]);
  const rounds = verdict!.trace!.steps.slice(verdict!.trace!.repeatsFrom!);
  expect(rounds.map(({ action }) => "message" in action && action.message)).toEqual(
    Array.from({ length: 3 }, () => ({ type: "id", id: 3 })),
  );
  expect(can!.verdict).toBe("violated");
});

test("a ring that does not regenerate its token never has a leader again after the token is lost", () => {
  const bare = anyModel(tokenRingModelWith({ generations: false, skip: false, regenerate: false }));
  const [again, can] = verdictsOn(bare, { losses: 1 }, [oneLeadsAgainAndAgain(), oneCanLeadAgain()]);
  expect(again).toMatchObject({ verdict: "violated", steps: 1, trace: { repeatsFrom: 1 } });
  expect(again!.trace!.steps[0]!.action).toMatchObject({ type: "drop", cause: "lost" });
  expect(can).toMatchObject({ verdict: "violated", steps: 1 });
});

test.each([
  ["a crash", { crashes: 1 }],
  ["two crashes", { crashes: 2 }],
  ["a crash and a return", { crashes: 1, restarts: 1 }],
  ["two crashes and returns", { crashes: 2, restarts: 2 }],
])("Bully recovers from %s with timely timing", (_name, faults) => {
  const [again, can] = verdictsOn(anyModel(bullyModel), faults, [oneLeadsAgainAndAgain(), oneCanLeadAgain()]);
  expect(again).toMatchObject({ verdict: "holds", liveness: { vacuous: null } });
  expect(can!.verdict).toBe("holds");
});

/** Fischer, Lynch and Paterson, 1985: without timing, no protocol is sure to elect a leader. */
test("Raft can fail to elect a leader forever if timers run out at any moment, in all terms", { tags: "long" }, () => {
  const asynchronous: Partial<Scenario> = { nodes: 2, timing: "asynchronous", bounds: { inflight: 3 } };
  const near = raftRoundTheClock(12, []).claims;
  const model = anyModel({ ...raftRoundTheClock(12, []), claims: [] });
  const [elected, can, nearTerms] = verdictsOn(model, asynchronous, [elects, canElect, ...(near as readonly Claim[])]);
  expect(nearTerms).toMatchObject({ claim: nearness, verdict: "holds within bounds" });
  expect(elected!.verdict).toBe("violated");
  // Both processes start elections again and again, and messages arrive.
  const steps = elected!.trace!.steps.slice(elected!.trace!.repeatsFrom!).map(({ action }) => action);
  for (const process of [1, 2]) expect(steps).toContainEqual({ type: "timeout", process, timer: "election" });
  expect(steps.some(({ type }) => type === "deliver")).toBe(true);
  // From every state within the bound a leader can be elected, but some states are beyond it.
  expect(can!.verdict).toBe("holds within bounds");
  // Raft itself has the same verdicts with relative epochs.
  const bounds = { inflight: 3, spread: 2 };
  const relative = verdictsOn(anyModel(raftModel), { ...asynchronous, bounds }, [elects, canElect], {
    relativeEpochs: true,
  });
  expect(relative.map(({ verdict }) => verdict)).toEqual(["violated", "holds within bounds"]);
  expect(relative[0]!.trace!.epochsRise).toBeGreaterThan(0);
});

test("and the naive implementation agrees that a leader can be elected from every state within the bounds", {
  tags: "long",
}, () => {
  const scenario: Scenario = { ...calmScenario, nodes: 2, timing: "asynchronous", bounds: { inflight: 3, term: 2 } };
  const model = anyModel({ ...raftRoundTheClock(6, []), claims: [] });
  const own = anyModel(raftModel);
  const onClock = { ...scenario, bounds: { inflight: 3 } };
  for (const [of, where, pastBounds] of [
    [model, onClock, 0],
    // Two candidates in the last stored term need one more term.
    [own, scenario, 1_000],
  ] as const) {
    const judged = judgeNaively({ ...of, claims: [canElect] }, where, { limit: 3_000, pastBounds });
    expect(judged).toMatchObject([{ verdict: "holds within bounds" }]);
    expect(verdictsOn(of, where, [canElect])).toMatchObject([{ verdict: "holds within bounds" }]);
  }
});

test("Raft elects almost surely with random timeouts, but not if an adversary chooses them", { tags: "long" }, () => {
  const clock = anyModel({ ...raftRoundTheClock(6, []), claims: [] });
  const [drawn] = verdictsOn(clock, {}, [elects]);
  expect(drawn).toMatchObject({ verdict: "holds", liveness: { almostSurely: true } });
  const [chosen] = verdictsOn(clock, {}, [elects], { fairness: { durations: "none" } });
  expect(chosen!.verdict).toBe("violated");
});

test("with a bound on terms, endless elections are undecided", () => {
  const [verdict] = verdictsOn(anyModel(raftModel), { bounds: { term: 1 } }, [oneLeadsAgainAndAgain()]);
  expect(verdict!.verdict).toBe("undecided");
});
