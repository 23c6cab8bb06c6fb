/** Finds the runs of `tours.json`. Only `npm run record` needs this, and only for runs that no longer fit. */
import type { Claim } from "../../../spec/claim.ts";
import { atMostOneLeads } from "../../../spec/claims/election.ts";
import { epochsTellLeadersApart } from "../../../spec/claims/fencing.ts";
import { oneCanLeadAgain, oneLeadsAgainAndAgain, oneLeadsForGood } from "../../../spec/claims/recovery.ts";
import { findCrisis, isIncludedIn } from "../../catalogue/crises.ts";
import { changed, type Entry } from "../../catalogue/entry.ts";
import { catalogue } from "../../catalogue/index.ts";
import { isSteppingDown, steppingDownClaims } from "../../catalogue/leaders.ts";
import { pinned, pinnedRecoveries } from "../../catalogue/pins.ts";
import { lookedAtForRecovery, modelOf } from "../../catalogue/recoveries.ts";
import { raiseBounds } from "../../checker/decide/failover.ts";
import { finish } from "../../checker/explore/explore.ts";
import { type Action, type Exploration, explore, type Scenario, type Trace } from "../../checker/index.ts";
import type { Place } from "../../checker/simulate/simulation.ts";
import { refuteBeyondBounds } from "../../checker/test/support/refute.ts";
import { choosingBy } from "../../checker/util/random.ts";
import { mapOf } from "../../matrix/map.ts";
import { type Exhibit, verdictOf } from "../../museum/index.ts";
import { plainName } from "../../output/text/words.ts";
import { addressOf } from "../play/address.ts";
import type { Showing } from "../play/ending.ts";
import { versionsOf } from "../play/exhibited.ts";
import { algorithms, type Game, gameOf, type Setting } from "../play/game.ts";
import { changesIn, placesAlong, settingFor, startOf } from "../play/given.ts";
import { choicesAt, snapshotAt } from "../play/moves.ts";
import { leadersIn, listUnaware, ordinaryMove } from "../play/ordinary.ts";
import { initialPlaces, ordinarySteps } from "../play/run.ts";
import type { Recorded } from "../play/tour.ts";

/** The shortest run with the bug of an exhibit. */
export function findExhibitRun(exhibit: Exhibit): Recorded {
  const { name, scenario, parameters, symmetry = false, claim } = exhibit;
  const algorithm = versionsOf(`museum/${name}`).buggy;
  const extras = { ...(parameters === undefined ? {} : { parameters }), ...(symmetry ? { symmetry } : {}) };
  const changes = { ...changesIn(scenario), bounds: scenario.bounds, ...extras };
  const { trace } = verdictOf(
    explore(algorithms[algorithm]!.model, scenario, { claims: [claim], symmetry, parameters }),
    exhibit,
  );
  return recordTrace({ algorithm, faults: [], nodes: scenario.nodes, changes }, trace!);
}

/** Runs that may show what a cell says, the best first. */
export function* findCellRuns(entry: Entry, showing: Showing): Generator<Recorded> {
  const { algorithm, crisis, parameters = null, scenario } = entry;
  const settingIn = (used: Scenario): Setting => settingFor(algorithm, crisis, used, parameters);
  if (showing === "example" || showing === "nobody") {
    yield* findExamples(settingIn(scenario));
    return;
  }
  if (showing === "fenced" && isOneWithoutRequests(entry)) {
    yield* findRequestRuns(entry);
    return;
  }
  if (showing === "returns") yield* findOrdinaryLoops(settingIn(scenario));
  for (const [used, trace] of findTraces(entry, showing))
    yield recordTrace(settingIn(used), trace, showing === "stuck");
  // Invitation begins with three leaders. Its run is to show the fault, too.
  if (showing === "fenced") yield* findExamples(settingIn(scenario), true);
}

/** Whether two lead in a cell only after a request. */
export function isOneWithoutRequests({ row, crisis }: Pick<Entry, "row" | "crisis">): boolean {
  return withoutRequests[row!]![plainName(crisis!)]!.safety === "one";
}

const withoutRequests = mapOf(pinned, pinnedRecoveries);

/** A shortest run with a request in which two lead. */
function* findRequestRuns({ algorithm, crisis, model, parameters, scenario }: Entry): Generator<Recorded> {
  const asked = { ...scenario, requests: 1 };
  const { verdicts } = explore(changed(model, { claims: [atMostOneLeads([])] }), asked, {
    parameters,
    maxStates: 1_500_000,
  });
  const trace = verdicts.find(({ claim }) => claim === atMostOneLeads().name)?.trace;
  if (trace !== undefined) yield recordTrace(settingFor(algorithm, crisis, asked, parameters ?? null), trace);
}

function* findTraces(entry: Entry, showing: Showing): Generator<readonly [Scenario, Trace]> {
  const { model, scenario, parameters, relativeEpochs = false, symmetry = false } = entry;
  const options = { parameters, relativeEpochs, maxStates: 1_500_000 };
  const listTraces = ({ scenario: used, verdicts }: Exploration): readonly (readonly [Scenario, Trace])[] =>
    verdicts
      .flatMap(({ verdict, trace }) => (verdict === "violated" && trace !== undefined ? [[used, trace] as const] : []))
      .sort(([, a], [, b]) => a.steps.length - b.steps.length);
  if (showing === "two" || showing === "fenced") {
    const claims = [(showing === "two" ? epochsTellLeadersApart() : atMostOneLeads()).name];
    yield* listTraces(explore(model, scenario, { ...options, symmetry, claims }));
    const effort = { walks: 100, steps: 200 };
    for (const found of finish(
      refuteBeyondBounds(model, scenario, { parameters, relativeEpochs, symmetry, claims, ...effort }),
    )) {
      yield [found.scenario, found.verdicts[0]!.trace!];
    }
  } else {
    const { name } =
      { stuck: oneCanLeadAgain(), loops: oneLeadsAgainAndAgain() }[showing as string] ?? oneLeadsForGood();
    const isWanted = (claim: Claim): boolean =>
      showing === "refused" ? isSteppingDown(claim.name) : claim.name === name;
    const claims = modelOf(entry).claims.filter(isWanted);
    const { scenario: looked, relativeEpochs: areRelative = false } = lookedAtForRecovery(entry);
    const { inSets } = entry.lookForRecovery ?? {};
    const look = { parameters, relativeEpochs: areRelative };
    if (inSets === "always")
      yield* listTraces(explore(changed(model, { claims }), looked, { ...look, strategy: "diagrams" }));
    // A part of the states often has the run already.
    for (const maxStates of [20_000, 350_000, 1_000_000])
      yield* listTraces(explore(changed(model, { claims }), looked, { ...look, maxStates }));
    if (showing === "refused" && scenario.network !== "duplicating") {
      const stepping = changed(model, { claims: steppingDownClaims(scenario.nodes) });
      for (const used of [scenario, raiseBounds(scenario)]) yield* listTraces(explore(stepping, used, options));
    }
  }
  if (showing !== "fenced" && showing !== "refused") return;
  // The answer of a cell may come from a milder crisis.
  for (const milder of catalogue.filter(({ row }) => row === entry.row).reverse()) {
    if (isIncludedIn(findCrisis(milder.crisis!), findCrisis(entry.crisis!))) yield* findTraces(milder, showing);
  }
}

/** @param isPlayedOut - whether the messages that are still in flight then arrive */
function recordTrace(setting: Setting, trace: Trace, isPlayedOut = false): Recorded {
  const game = gameOf(setting);
  const start = startOf(game, trace);
  const found = [start, ...placesAlong(game, start, trace.steps)];
  const isOver = (place: Place): boolean =>
    snapshotAt(game.simulation, place).processes.every(({ inbox }) => inbox.length === 0);
  const places = isPlayedOut ? ordinarySteps(game, found, isOver).slice(0, found.length + 20) : found;
  return record(game, places, isPlayedOut ? null : (trace.repeatsFrom ?? null));
}

function record(game: Game, places: readonly Place[], loopFrom: number | null): Recorded {
  return { address: addressOf({ game, places, begun: 0, at: places.length - 1 }), loopFrom };
}

/** Loops of a run without faults. They are fair, and far shorter than those that try every duration of a timer. */
function* findOrdinaryLoops(setting: Setting): Generator<Recorded> {
  const game = gameOf(setting);
  for (const first of initialPlaces(game)) {
    const places = ordinarySteps(game, [first], () => false);
    const ticks = places.flatMap(({ from }, step) => (from?.taken.action.type === "tick" ? [step] : []));
    for (const to of ticks) {
      for (const from of ticks.filter((step) => step < to)) yield record(game, places.slice(0, to + 1), from);
    }
  }
}

/** Runs with an election, the fault, and what follows it, the shortest first. */
function findExamples(setting: Setting, endsWithTwo = false): readonly Recorded[] {
  const game = gameOf(setting);
  const runs = Array.from({ length: 8 }, (_, seed) => makeExample(game, seed, endsWithTwo));
  const shortest = runs.slice(0, 6).sort((a, b) => a.length - b.length);
  return [...shortest, ...runs.slice(6)].map((places) => record(game, places, null));
}

function makeExample(game: Game, seed: number, endsWithTwo: boolean): readonly Place[] {
  const { simulation, scenario, algorithm } = game;
  const choose = choosingBy(seed);
  const all = initialPlaces(game);
  const places = [all[choose(all.length)]!];
  const listLeaders = (): readonly number[] => leadersIn(snapshotAt(simulation, places.at(-1)!));
  const listChoices = (kind: string) => choicesAt(simulation, places.at(-1)!).filter((choice) => choice.kind === kind);
  const isLed = (): boolean => {
    const { processes } = snapshotAt(simulation, places.at(-1)!);
    const [leader, other] = listLeaders();
    const followers = processes.filter(({ process, status }) => status === "up" && process !== algorithm.model.store);
    const isKnown = followers.every(({ leadership }) => leadership.leader === leader);
    return (
      leader !== undefined && other === undefined && (isKnown || processes.every(({ inbox }) => inbox.length === 0))
    );
  };
  /** Takes steps without faults; the condition gets the number of ticks so far. */
  const goOn = (isEnough: (ticks: number) => boolean): void => {
    for (let ticks = 0, steps = 0; steps < 200 && !isEnough(ticks); steps++) {
      const move = ordinaryMove(choicesAt(simulation, places.at(-1)!), places.at(-1)!, choose);
      if (move === null) return;
      places.push(move.to);
      if (move.action.type === "tick") ticks++;
    }
  };
  // Faults of messages and torn steps happen during the election. The others strike its winner, if they can.
  const isLater =
    seed < 6 &&
    scenario.crashes + scenario.partitions + scenario.missedTicks + scenario.extraTicks > scenario.tornSteps;
  const listFaults = () =>
    listChoices("fault").filter(
      ({ action }) => action.type !== "crash" || scenario.tornSteps + scenario.lostWrites === 0,
    );
  goOn(() => isLed() || (!isLater && listFaults().length > 0));
  const [leader] = listLeaders();
  // A process without a disk cannot lose a write. It crashes all the same.
  const possible = listFaults().length > 0 ? listFaults() : listChoices("fault");
  const fault = possible.find(({ action }) => concerns(action, leader)) ?? possible[0];
  if (fault === undefined) return awaitFollowers(game, places);
  places.push(fault.outcomes[0]!.to);
  const isTwo = (): boolean => endsWithTwo && listLeaders().length > 1;
  const isReplaced = (): boolean => isLed() && listLeaders()[0] !== leader;
  const isOutage = ["crash", "lostWrite", "cut"].includes(fault.action.type) && concerns(fault.action, leader);
  if (isOutage) goOn((ticks) => isTwo() || isReplaced() || ticks > 10);
  if (isTwo()) return places;
  const [repair] = listChoices("repair");
  if (repair !== undefined) places.push(repair.outcomes[0]!.to);
  goOn((ticks) => isTwo() || (isLed() && ticks >= (endsWithTwo ? 12 : isLater ? 1 : 0)));
  return endsWithTwo ? places : awaitFollowers(game, places);
}

/** A run that goes on without faults until all follow one leader; the run itself if they never do. */
export function awaitFollowers(game: Game, places: readonly Place[]): readonly Place[] {
  const areFollowing = (place: Place): boolean => {
    const snapshot = snapshotAt(game.simulation, place);
    return leadersIn(snapshot).length === 1 && listUnaware(snapshot, game.algorithm.model.store).length === 0;
  };
  const longer = ordinarySteps(game, places, areFollowing);
  return areFollowing(longer.at(-1)!) ? longer : places;
}

/** Whether a fault affects only this process. */
function concerns(action: Action, process: number | undefined): boolean {
  if (action.type === "cut") return action.sides.some((side) => side.length === 1 && side[0] === process);
  return "process" in action && action.process === process;
}
