/** The breaking points of a row of the matrix: of each fault, of pairs of faults, and with one more process. */

import { calm as noFault } from "../../../spec/crisis.ts";
import type { BudgetName } from "../../../spec/scenario.ts";
import type { Entry } from "../../catalogue/entry.ts";
import { isSteppingDown } from "../../catalogue/leaders.ts";
import { registry } from "../../catalogue/registry.ts";
import { configurationsOf, InputError, type Progress, type Scenario } from "../../checker/index.ts";
import {
  addFaults,
  addProcess,
  canCombine,
  type Dose,
  type Fault,
  findFaults,
  includesRuns,
  isInTicks,
} from "./faults.ts";
import { type Guarantee, leadersGuarantees, type Outcome, probe, type Run, type Setting, safeWrites } from "./probe.ts";
import { findThreshold, type Threshold } from "./threshold.ts";

/** Where one fault breaks the guarantees. */
export interface FaultPoints {
  readonly fault: string;
  /** The budgets that its amount sets. */
  readonly budgets: readonly BudgetName[];
  /** For each guarantee up to the first that was not broken. Each begins at the amount that broke the one before. */
  readonly thresholds: readonly Threshold[];
  /** If the last threshold ends with a refused leader: from which amount on epochs do not protect a store. */
  readonly safeWrites?: Threshold;
}

/** Faults that break a guarantee together, or with one more process, and were not found to break it otherwise. */
export interface Combination {
  /** The amount of each fault, by its name. */
  readonly amounts: Readonly<Record<string, number>>;
  /** The number of guarantees that are broken. */
  readonly broken: number;
  /** The violation of the last of them. */
  readonly run: Run;
  /** Whether the next guarantee holds. */
  readonly isRestKept: boolean;
  /** Whether complete searches show that each fault alone keeps the last broken guarantee. */
  readonly isKeptAlone: boolean;
}

/** The results for some combinations. */
export interface Combinations {
  readonly found: readonly Combination[];
  /** The names of those that were explored completely, and break nothing more. */
  readonly harmless: readonly string[];
  /** The names of those in which nothing was found before the limit. */
  readonly unfinished: readonly string[];
}

/** The breaking points of a protocol. */
export interface BreakingPoints {
  readonly faults: readonly FaultPoints[];
  readonly pairs: Combinations;
  readonly oneMoreProcess: Combinations;
}

/** What is searched. */
export interface Search {
  readonly setting: Setting;
  /** The scenario without faults. */
  readonly calm: Scenario;
  readonly faults: readonly Fault[];
  /** From the strongest to the weakest. */
  readonly guarantees: readonly Guarantee[];
  /** Called with the name of each search before it begins. */
  readonly onSearch?: (name: string) => void;
}

/** The limit of states, unless another is given. */
export const usualMostStates = 800_000;

/** The search for how many can lead in a row of the matrix, given by its entries. Their bounds are left out. */
export function planSearch(
  entries: readonly Entry[],
  limits: Omit<Setting, "model" | "parameters">,
  bounds: Scenario["bounds"] = {},
): Search {
  const { model, parameters, scenario } = entries.find(({ crisis }) => crisis === noFault.name)!;
  const calm = { ...scenario, bounds };
  // Known runs may leave the bounds that the user has set.
  const isUnbounded = Object.keys(bounds).length === 0;
  const isBuiltIn = isUnbounded && Object.values(registry).some((one) => one.model.protocol === model.protocol);
  const setting = { ...limits, model, parameters, isBuiltIn };
  return { setting, calm, faults: findFaults(calm, entries), guarantees: leadersGuarantees };
}

/** The most ticks of a fault in a combination. */
const ticksInCombinations = 3;

/** Searches for all breaking points. Yields progress. After an interruption, it returns what was finished. */
export function* findBreakingPoints(search: Search): Generator<Progress, BreakingPoints> {
  const { setting, calm, faults } = search;
  const known: Known[] = [];
  const points: FaultPoints[] = [];
  for (const fault of faults) {
    const found = yield* findFaultPoints(search, fault, known);
    if (setting.signal?.aborted === true) break;
    points.push(found);
  }
  const parts = points.map((found, i) => choosePart(faults[i]!, found));
  const pairs = parts.flatMap((one, i) =>
    parts.slice(i + 1).flatMap((other) => (canCombine(one.dose[0], other.dose[0]) ? [[one, other]] : [])),
  );
  const singles = hasConfigurations(setting, calm.nodes + 1) ? parts.map((part) => [part]) : [];
  return {
    faults: points,
    pairs: yield* combine(search, pairs, (scenario) => scenario, known),
    oneMoreProcess: yield* combine(search, singles, addProcess, known),
  };
}

/** A search that was done. */
interface Known {
  readonly guarantee: Guarantee;
  readonly scenario: Scenario;
  readonly outcome: Outcome;
}

/**
 * Does a search, unless it was done before, or a milder scenario has a violation already. It is brief for a
 * combination, and if a milder scenario has too many states already.
 */
function* probeOnce(
  setting: Setting,
  { guarantee, scenario }: Omit<Known, "outcome">,
  known: Known[],
  isCombination = false,
): Generator<Progress, Outcome> {
  if (setting.signal?.aborted === true) return "nothing found";
  const milder = known.filter((one) => one.guarantee === guarantee && includesRuns(scenario, one.scenario));
  const earlier = milder.find((one) => typeof one.outcome === "object" || includesRuns(one.scenario, scenario));
  if (earlier !== undefined) return earlier.outcome;
  const isBrief = isCombination || milder.some(({ outcome }) => outcome === "nothing found");
  const outcome = yield* probe(setting, scenario, guarantee, isBrief);
  known.push({ guarantee, scenario, outcome });
  return outcome;
}

/** Searches for the amounts of one fault that break the guarantees. Yields progress. */
function* findFaultPoints(
  { setting, calm, guarantees, onSearch }: Search,
  fault: Fault,
  known: Known[],
): Generator<Progress, FaultPoints> {
  const thresholds: Threshold[] = [];
  // A missing link is missing all the time, so it does not include the runs without it.
  let least = fault.budgets.length === 0 ? 1 : 0;
  const search = (guarantee: Guarantee, from: number): Generator<Progress, Threshold> =>
    findThreshold(from, fault.most, (amount) => {
      onSearch?.(`${fault.name} ${amount}`);
      return probeOnce(setting, { guarantee, scenario: addFaults(calm, [[fault, amount]]) }, known);
    });
  for (const guarantee of guarantees) {
    const threshold = yield* search(guarantee, least);
    thresholds.push(threshold);
    if (threshold.broken === null) break;
    least = threshold.broken.amount;
  }
  const points = { fault: fault.name, budgets: fault.budgets, thresholds };
  const { amount = 0, run } = thresholds.at(-1)!.broken ?? {};
  return run === undefined || !isSteppingDown(run.claim)
    ? points
    : { ...points, safeWrites: yield* search(safeWrites, amount) };
}

/** A fault as a part of a combination. */
interface Part {
  readonly dose: Dose;
  /** The number of guarantees that it was found to break alone. */
  readonly broken: number;
  /** Whether it is known to break no more. */
  readonly isDecided: boolean;
}

/** A fault happens once in a combination, or lasts some ticks that were found to do no more harm than one. */
function choosePart(fault: Fault, { thresholds }: FaultPoints): Part {
  const broken = thresholds.filter((one) => one.broken !== null && one.broken.amount <= 1).length;
  const next = thresholds[broken];
  const harmless = (next?.broken?.amount ?? Number.POSITIVE_INFINITY) - 1;
  const amount = isInTicks(fault) ? Math.min(ticksInCombinations, harmless) : 1;
  return { dose: [fault, amount], broken, isDecided: (next?.holdsUpTo ?? 0) >= amount };
}

function* combine(
  { setting, calm, guarantees, onSearch }: Search,
  all: readonly (readonly Part[])[],
  change: (scenario: Scenario) => Scenario,
  known: Known[],
): Generator<Progress, Combinations> {
  const [found, harmless, unfinished]: [Combination[], string[], string[]] = [[], [], []];
  for (const parts of all) {
    const doses = parts.map(({ dose }) => dose);
    const scenario = change(addFaults(calm, doses));
    const name = doses.map(([fault]) => fault.name).join(" + ");
    const outcomes: Outcome[] = [];
    const already = Math.max(...parts.map(({ broken }) => broken));
    for (const guarantee of guarantees.slice(already)) {
      onSearch?.(`${name}, ${scenario.nodes} processes`);
      outcomes.push(yield* probeOnce(setting, { guarantee, scenario }, known, true));
      if (typeof outcomes.at(-1) !== "object") break;
    }
    if (setting.signal?.aborted === true) break;
    const runs = outcomes.filter((outcome) => typeof outcome === "object");
    const run = runs.at(-1);
    if (run !== undefined) {
      found.push({
        amounts: Object.fromEntries(doses.map(([fault, amount]) => [fault.name, amount])),
        broken: already + runs.length,
        run,
        isRestKept: outcomes.at(-1) === "holds",
        isKeptAlone: parts.every(({ isDecided }) => isDecided),
      });
    } else if (outcomes.length > 0) (outcomes[0] === "nothing found" ? unfinished : harmless).push(name);
  }
  return { found, harmless, unfinished };
}

/** Whether a model can have this many processes. A user's model may be written for one number only. */
function hasConfigurations({ model, parameters }: Setting, nodes: number): boolean {
  try {
    return configurationsOf(model, nodes, parameters ?? model.parameters ?? null).length > 0;
  } catch (error) {
    if (error instanceof InputError) return false;
    throw error;
  }
}
