import { type Crisis, crises, type Hazard, leaderCrash, storeCrash } from "../../spec/crisis.ts";
import type { Model } from "../../spec/model.ts";
import { type OpenFault, openFault, tickBudgets } from "../checker/decide/index.ts";
import { bothWays, calmScenario, type Link, type Scenario } from "../checker/index.ts";
import { mostNodes } from "../checker/semantics/check-scenario.ts";
import { findLongestTimer } from "../checker/semantics/longest-timer.ts";

/** Every crisis of the recorded matrix, and the one that only models with a store have. */
export const allCrises: readonly Crisis[] = [...crises, storeCrash];

/** A crisis that the recorded matrix lacks. The pipeline decides it, so it needs no pin. */
export interface FurtherCrisis extends Crisis {
  /** What its hazards alone do not say. */
  readonly fields?: Partial<Scenario>;
}

export const crashAndPartition: FurtherCrisis = {
  name: "crash and partition",
  words: "a crash, a restart and a partition happen in any order",
  hazards: ["crash", "restart", "partition"],
  times: "once",
};

/** The further rows in the matrix of a user's protocol. */
export const furtherCrises: readonly FurtherCrisis[] = [
  crashAndPartition,
  {
    name: "failing link",
    words: "a link fails in one or both directions, or a process can no longer receive or send, and that need not heal",
    hazards: ["partition", "missing link"],
    times: "once",
    fields: { failingLinks: true, links: null },
  },
  {
    name: "four nodes",
    words: "nothing goes wrong, in a cluster of even size",
    hazards: [],
    times: "once",
    fields: { nodes: 4 },
  },
];

/** All that `--crisis` accepts. */
export const namedCrises: readonly FurtherCrisis[] = [...allCrises, ...furtherCrises];

/** The crisis of this name, which must exist. */
export function findCrisis(name: string): FurtherCrisis {
  return namedCrises.find((crisis) => crisis.name === name)!;
}

/** Whether an entry or a cell is in one of the {@link furtherCrises}. */
export function isFurther({ crisis }: { readonly crisis: string | null }): boolean {
  return furtherCrises.some(({ name }) => name === crisis);
}

/** The crises of the recorded matrix that can happen to a model. */
export function listCrises({ store }: Model): readonly Crisis[] {
  return store === undefined ? crises : allCrises;
}

/** What each hazard changes in a scenario. Most faults that are counted have a budget of one. */
const changes: Readonly<Record<Hazard, Partial<Scenario>>> = {
  crash: { crashes: 1 },
  restart: { restarts: 1 },
  amnesia: { amnesia: 1 },
  loss: { losses: 1 },
  duplication: { duplicates: 1 },
  reordering: { network: "unordered" },
  asynchrony: { timing: "asynchronous" },
  partition: { partitions: 1 },
  "torn step": { tornSteps: 1 },
  "lost write": { lostWrites: 1 },
  // The least: see `fitCrisis` and `fitTicks`.
  pause: { missedTicks: 3 },
  "fast clock": { extraTicks: 3 },
  // A heartbeat that is two ticks late arrives after the timeout of most failure detectors.
  delay: { lateTicks: 2 },
  // It depends on the number of processes: see `linksIn`.
  "missing link": {},
};

/** What the scenario of a crisis depends on. */
export interface CrisisSetting {
  /** Without a model, faults have their least ticks, and every process may crash. */
  readonly model?: Model;
  /** Whether the model is a user's; `false` by default. */
  readonly isOwn?: boolean;
  /** 3 by default. */
  readonly nodes?: number | undefined;
  readonly parameters?: unknown;
  /** The fields that the user has set. */
  readonly changes?: Partial<Scenario>;
  /** Whether the question is if the algorithm recovers; `false` by default. */
  readonly isForRecovery?: boolean;
}

/**
 * The scenario in which a crisis is explored. Each fault happens once. Every command gets its scenario here.
 *
 * @remarks
 * With asynchronous timing the network is `duplicating`. It loses, repeats and reorders messages without a
 * budget, and its process states include those of every other network.
 *
 * An algorithm can only recover after the last fault, but that network delivers every message again and again. So for
 * recovery it is replaced by one that neither loses nor repeats messages. They still take any time and overtake each
 * other, and timers run out at any moment.
 */
export function scenarioOf(crisis: FurtherCrisis, setting: CrisisSetting = {}): Scenario {
  const { model, isOwn, nodes = calmScenario.nodes, parameters, changes: given = {}, isForRecovery } = setting;
  const isSlow = crisis.hazards.includes("asynchrony");
  const counted = crisis.hazards.filter((hazard) => !isSlow || !["loss", "duplication", "reordering"].includes(hazard));
  const isCancelled = given.crashes === 0 && crisis.hazards.includes("crash");
  return {
    ...merged(counted),
    ...(isSlow && { network: isForRecovery ? "unordered" : "duplicating" }),
    ...(model && !isCancelled && fitCrisis(crisis, model, nodes, parameters)),
    ...(model && isOwn && fitTicks(crisis, model, nodes, parameters)),
    ...linksIn(crisis, nodes),
    nodes,
    ...crisis.fields,
    ...given,
  };
}

/**
 * What a crisis changes in its scenario for one model. A pause outlasts the longest timer by a tick. The crash of a
 * leader spares the store, and the crash of the store spares all others.
 */
function fitCrisis(crisis: Crisis, model: Model, nodes: number, parameters?: unknown): Partial<Scenario> {
  const { store } = model;
  if (crisis.hazards.includes("pause")) {
    return { missedTicks: Math.max(changes.pause.missedTicks!, findLongestTimer(model, nodes, parameters) + 1) };
  }
  if (store === undefined) return {};
  if (crisis === storeCrash) return { crashing: [store] };
  const others = Array.from({ length: nodes }, (_, i) => i + 1).filter((process) => process !== store);
  return crisis === leaderCrash && others.length > 0 ? { crashing: others } : {};
}

/**
 * The ticks of late messages and of a fast clock for a user's protocol. Like a pause, they outlast its longest timer by
 * a tick. The built-in algorithms keep the amounts with which their results and breaking points are recorded.
 */
function fitTicks({ hazards }: Crisis, model: Model, nodes: number, parameters?: unknown): Partial<Scenario> {
  const outlast = (least: number): number => Math.max(least, findLongestTimer(model, nodes, parameters) + 1);
  if (hazards.includes("delay")) return { lateTicks: outlast(changes.delay.lateTicks!) };
  return hazards.includes("fast clock") ? { extraTicks: outlast(changes["fast clock"].extraTicks!) } : {};
}

/**
 * The fault of a crisis whose ticks the user has not set. Of a built-in algorithm, only a pause has other lengths.
 *
 * @param scenario - what {@link scenarioOf} has made with this setting
 */
export function findOpenFault(
  scenario: Scenario,
  { changes: given = {}, isOwn = false }: CrisisSetting,
): OpenFault | undefined {
  const budget = tickBudgets.find((name) => scenario[name] && given[name] === undefined);
  if (budget === undefined || (budget !== "missedTicks" && !isOwn)) return undefined;
  return { ...openFault(budget, scenario[budget]!), mayBeCounted: isOwn };
}

/** If a link is missing: all links except the one between processes 2 and 3, which are neighbours in a ring. */
function linksIn({ hazards }: Crisis, nodes: number): Partial<Scenario> {
  // The checker refuses more processes, and the list of their pairs could fill the memory first.
  if (!hazards.includes("missing link") || nodes > mostNodes) return {};
  return { links: linksWithout(usualMissingLink, nodes) };
}

const usualMissingLink: Link = [2, 3];

/** The working links for each pair of processes that can lack its link, from the usual pair on. */
export function listMissingLinks(nodes: number): readonly (readonly Link[])[] {
  const others = listPairs(nodes).filter((pair) => `${pair}` !== `${usualMissingLink}`);
  return [usualMissingLink, ...others].map((pair) => linksWithout(pair, nodes));
}

/** The places of a missing link, unless the user or the crisis has set the links. A user's processes need not be alike. */
export function findLinkPlacements(
  { hazards, fields }: FurtherCrisis,
  { nodes = calmScenario.nodes, changes = {}, isOwn = false }: CrisisSetting,
): readonly (readonly Link[])[] | undefined {
  const areLinksSet = { ...fields, ...changes }.links !== undefined;
  const isOpen = isOwn && hazards.includes("missing link") && !areLinksSet && nodes <= mostNodes;
  return isOpen ? listMissingLinks(nodes) : undefined;
}

function linksWithout(missing: Link, nodes: number): readonly Link[] {
  return bothWays(listPairs(nodes).filter((pair) => `${pair}` !== `${missing}`));
}

function listPairs(nodes: number): readonly Link[] {
  const all = Array.from({ length: nodes }, (_, i) => i + 1);
  return all.flatMap((one) => all.slice(one).map((other): Link => [one, other]));
}

/** What a slow network can do by delaying and losing messages, and by timers that run out at any moment. */
const withinAsynchrony: readonly Hazard[] = ["delay", "pause", "fast clock", "partition", "missing link"];

/** Whether every run of `milder` is a run of `harsher`, too. */
export function isIncludedIn(milder: Crisis, harsher: FurtherCrisis): boolean {
  const { hazards, fields } = harsher;
  // No other row waits for a further one, or changes with it.
  if (furtherCrises.includes(milder)) return false;
  if (fields !== undefined) return fields.nodes === undefined && milder.hazards.length === 0;
  // A missing link is always missing, and each of the two crashes spares some processes.
  if (milder === harsher || hazards.includes("missing link")) return false;
  if (harsher === leaderCrash || harsher === storeCrash) return milder.hazards.length === 0;
  const all = hazards.includes("asynchrony") ? [...hazards, ...withinAsynchrony] : hazards;
  return milder.hazards.every((hazard) => all.includes(hazard));
}

function merged(hazards: readonly Hazard[]): Scenario {
  return Object.assign({ ...calmScenario }, ...hazards.map((hazard) => changes[hazard]));
}
