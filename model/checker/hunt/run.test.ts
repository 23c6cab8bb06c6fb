/** A run of the hunt has the semantics of the checker: it takes no other steps, and can take all of them. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { type Claim, everyStep, isLiveness, never } from "../../../spec/claim.ts";
import type { History } from "../../../spec/history.ts";
import type { Model } from "../../../spec/model.ts";
import { toJson } from "../../../spec/values.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { registry } from "../../catalogue/registry.ts";
import { retake } from "../explore/retake.ts";
import { checkModel } from "../semantics/check-model.ts";
import { listCuts } from "../semantics/cuts.ts";
import { budgetIn, budgetNames, calmScenario, type Scenario } from "../semantics/scenario.ts";
import type { Action, Snapshot } from "../semantics/trace-types.ts";
import { Simulation } from "../simulate/simulation.ts";
import { isAboutSteps, selectedClaims } from "../state-space/claims.ts";
import { arbitraryModel, arbitraryScenario } from "../test/generators/random-protocol.ts";
import { canonical } from "../util/canonical-json.ts";
import { choosingBy } from "../util/random.ts";
import { writeSchedule } from "./actions.ts";
import { Dice } from "./dice.ts";
import { beginRun, Driver } from "./drive.ts";
import type { Move } from "./moves.ts";
import type { Run } from "./run.ts";
import { Setting } from "./setting.ts";
import { Teams } from "./teams.ts";

const numRuns = Number(process.env["INTERREGNUM_RUNS"] ?? 300);

const changes: History<Vocabulary, number> = {
  name: "changes",
  words: "how often a view has changed",
  initial: 0,
  next: (count) => count + 1,
};

/** They read what the random claims do not. */
const moreClaims: readonly Claim[] = [
  never("many changes", ({ history }) => history > 6, { history: changes }),
  never("one is isolated", ({ isolated }) => isolated?.length === 1),
  never("a copy of the world is cut", (world) => ({ ...world }).partitioned),
  never("two links have failed", ({ failedLinks }) => failedLinks?.length === 2),
  never("a disk is seen", ({ processes }) => processes.some((view) => view.status === "down" && !!view.durable)),
  everyStep("no step has two effects", (_before, _after, _world, { effects }) => effects.length !== 2),
  everyStep("no inbox gets empty", (before, after) => before.inbox.length === 0 || after.inbox.length > 0),
  everyStep("a crash finds no message", (before, _after, _world, { event }) => !!event || before.inbox.length === 0),
];

const arbitraryCase = fc
  .tuple(arbitraryModel, arbitraryScenario, fc.boolean(), fc.nat())
  .map(([random, scenario, hasInitialStates, seed]) => {
    const given = random as unknown as Model;
    const initialStates: Model["initialStates"] = ({ processes }) =>
      [0, 1, 2].map((first) => processes.map((_, position) => ({ mode: (first + position) % 2, heard: null })));
    const claims = [...given.claims, ...moreClaims];
    const model = checkModel({ ...given, claims, ...(hasInitialStates && { initialStates }) }, "test");
    return { model, scenario: scenario as Scenario, seed };
  });

function drawRun(model: Model, scenario: Scenario, seed: number, length: number): Run {
  const claims = selectedClaims(model, undefined).filter((claim) => !isLiveness(claim));
  const dice = new Dice(choosingBy(seed));
  const run = beginRun(new Setting(new Teams(model, scenario.nodes, undefined), scenario, claims), dice);
  const driver = new Driver(run, dice, length);
  while (run.moves.length < length && driver.step());
  return run;
}

function describeSnapshot({ processes }: Snapshot): string {
  return canonical(
    processes.map(({ status, state, leadership, timers, inbox }) => {
      const armed = Object.entries(timers).map(([name, left]) => `${name} ${left ?? 0}`);
      return [status, state ?? null, leadership, armed.sort(), inbox.map((one) => canonical(one)).sort()];
    }),
  );
}

function describeRun({ nodes, watch }: Run): string {
  const processes = watch.views.map(({ status, state, leadership, inbox }, position) => {
    const { timers, timerNames } = nodes[position]!;
    const armed = timerNames.map((name, timer) => [name, timers[timer]!] as const).filter(([, left]) => left >= 0);
    const messages = inbox.map(({ from, message }) => ({ from, message }));
    return { status, state, leadership, timers: Object.fromEntries(armed), inbox: messages };
  });
  return describeSnapshot(toJson({ processes }) as Snapshot);
}

function expectSameAsChecker(model: Model, run: Run): void {
  const { scenario, setting, beginning, moves, watch, used } = run;
  expect(run.error).toBeNull();
  const { schedule } = writeSchedule(setting, beginning, moves);
  const { trace, decided, refused } = retake(model, scenario, schedule);
  expect(refused).toBeNull();
  expect(trace.steps).toHaveLength(moves.length);
  expect(describeRun(run)).toBe(describeSnapshot(trace.steps.at(-1)?.after ?? trace.initial));
  const own = new Map([...watch.decided].map(([{ name }, step]) => [name, step]));
  // A schedule begins after the start steps. So it stands for all initial states that these make equal.
  const ofAnyStart = decided.filter(({ step }) => step === 0 && model.initialStates !== undefined);
  for (const { claim } of ofAnyStart)
    if (setting.claims.some((one) => one.name === claim && isAboutSteps(one))) own.set(claim, 0);
  expect(own).toEqual(new Map(decided.map(({ claim, step }) => [claim, step])));
  expect(budgetNames.filter((name) => used[name] > budgetIn(scenario, name))).toEqual([]);
}

test("The checker takes each run of a random protocol to the same state, and decides the same claims", {
  tags: "random",
}, () => {
  fc.assert(
    fc.property(arbitraryCase, ({ model, scenario, seed }) =>
      expectSameAsChecker(model, drawRun(model, scenario, seed, 25)),
    ),
    { numRuns, endOnFailure: true },
  );
});

const mixes: readonly Partial<Scenario>[] = [
  { crashes: 3, restarts: 2, amnesia: 1, tornSteps: 1, lostWrites: 1, start: "staggered" },
  { losses: 2, duplicates: 2, requests: 2, network: "unordered", partitions: 2, failingLinks: true },
  { missedTicks: 3, extraTicks: 3, lateTicks: 2, partitions: 1, cutMessages: "wait", network: "set" },
  { network: "duplicating", timing: "asynchronous", crashes: 1, restarts: 1, crashing: [2] },
];

test.each(Object.entries(registry))(
  "The checker agrees with runs of %s under all faults",
  { tags: "long" },
  (_, { model }) => {
    for (const [seed, mix] of mixes.entries()) {
      const scenario = { ...calmScenario, ...mix, ...(model.requests === undefined && { requests: 0 }) };
      expectSameAsChecker(model, drawRun(model, scenario, seed, 50));
    }
  },
);

/** The move for an action of the checker. */
function findMove(run: Run, action: Action): Move {
  const { processes } = run.team.configuration;
  const position = "process" in action ? processes.indexOf(action.process) : -1;
  if (action.type === "tornStep") return { ...findMove(run, action.step), torn: action.sent };
  if (action.type === "cut") {
    const wanted = canonical([
      action.sides.map((side) => side.map((one) => processes.indexOf(one))),
      action.failing ?? null,
    ]);
    const content = listCuts(run.scenario).find(({ sides, failing }) => canonical([sides, failing ?? null]) === wanted);
    return { type: "cut", position, content };
  }
  if (action.type === "timeout") return { type: "timeout", position, content: action.timer };
  if (action.type === "request") return { type: "request", position, content: action.request };
  if (!("message" in action)) return { type: action.type, position };
  const packet = run.nodes[position]!.inbox.find(
    ({ from, message }) => processes[from] === action.from && canonical(message) === canonical(action.message),
  );
  return { type: action.type === "drop" && action.cause === "lost" ? "loss" : action.type, position, packet };
}

test("A run can take every action that the checker allows, with every outcome", { tags: "random" }, () => {
  fc.assert(
    fc.property(arbitraryCase, fc.nat(12), ({ model, scenario: bounded, seed }, length) => {
      // A simulation ignores bounds.
      const scenario = { ...bounded, bounds: {} };
      const { setting, beginning, moves } = drawRun(model, scenario, seed, length);
      const again = (): Run => writeSchedule(setting, beginning, moves).run;
      const { trace } = retake(model, scenario, writeSchedule(setting, beginning, moves).schedule);
      const simulation = new Simulation(model, scenario);
      const starts = simulation.initial().filter((one) => {
        const { initial, parameters } = simulation.trace(one);
        return canonical([initial, parameters]) === canonical([trace.initial, trace.parameters]);
      });
      // Start steps can make initial states look alike, although only one of them has a write to lose.
      fc.pre(starts.length === 1 || scenario.lostWrites === 0);
      let place = starts[0]!;
      for (const { action, after } of trace.steps) {
        const isSame = (next: typeof place): boolean =>
          canonical([next.from!.taken.action, simulation.snapshot(next)]) === canonical([action, after]);
        place = simulation.successors(place).find(isSame)!;
      }
      // The outcomes of one action are adjacent, and a move draws them in the same order.
      let last = "";
      let draw = 0;
      for (const next of simulation.successors(place)) {
        const { action } = next.from!.taken;
        draw = canonical(action) === last ? draw + 1 : 0;
        last = canonical(action);
        const run = again();
        expect(run.take({ ...findMove(run, action), draw }), last).toBe(true);
        expect(describeRun(run), last).toBe(describeSnapshot(simulation.snapshot(next)));
      }
    }),
    { numRuns, endOnFailure: true },
  );
});

test("A run stays within the bounds of its scenario", () => {
  const { model } = registry["raft"]!;
  const scenario = { ...calmScenario, timing: "asynchronous", bounds: { term: 2, inflight: 4, depth: 30 } } as const;
  for (let seed = 0; seed < 20; seed++) {
    const run = drawRun(model, scenario, seed, 100);
    expect(run.moves.length).toBeLessThanOrEqual(30);
    expect(run.inFlight).toBeLessThanOrEqual(4);
    expect(Math.max(...run.watch.views.map(({ state }) => model.bounds!["term"]!(state)))).toBeLessThanOrEqual(2);
  }
});

test("A timeout that leads beyond a bound is refused again without a call of the reducer", () => {
  const { model } = registry["raft"]!;
  let calls = 0;
  const step: Model["protocol"]["step"] = (...given) => {
    calls++;
    return model.protocol.step(...given);
  };
  const scenario = { ...calmScenario, timing: "asynchronous", bounds: { term: 1 } } as const;
  const run = drawRun({ ...model, protocol: { ...model.protocol, step } }, scenario, 1, 0);
  const countCalls = (move: Move): readonly [isTaken: boolean, calls: number] => {
    calls = 0;
    return [run.take(move), calls];
  };
  const stand = (position: number): Move => ({ type: "timeout", position, content: "election" });
  expect([0, 0, 0, 1].map(stand).map(countCalls)).toEqual([
    [true, 1],
    [false, 1],
    [false, 0],
    [true, 1],
  ]);
});
