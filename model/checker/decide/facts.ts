/**
 * What walks have seen of one protocol: what grows, and where a leader is replaced. Later walks read it, so that none is
 * taken twice. A fact can choose a search or a bound, and no verdict is copied from it.
 */
import type { Exploration } from "../explore/result.ts";
import { hasFailingLinks } from "../semantics/cuts.ts";
import { calmScenario, type Scenario } from "../semantics/scenario.ts";
import type { Growth } from "../state-space/growth.ts";
import { canonical } from "../util/canonical-json.ts";

/** The facts about one protocol with one set of parameters. */
export interface Facts {
  readonly growths: GrowthFact[];
  readonly failovers: FailoverFact[];
  /** By the number of processes: the error with which the model has refused runs that nobody had asked for. */
  readonly refusals: Map<number, string>;
}

/** What walks have seen to grow without end, if anything. */
export interface GrowthFact {
  readonly scenario: Scenario;
  readonly isBrief: boolean;
  readonly relativeEpochs: boolean;
  /** The names of the history variables. */
  readonly histories: readonly string[];
  readonly growth: Growth | null;
}

/** The search that has seen a leader replaced, or `null` if this way of searching has not. */
interface FailoverFact {
  readonly scenario: Scenario;
  readonly way: string;
  readonly found: Exploration | null;
  readonly hasThrown: boolean;
}

export function createFacts(): Facts {
  return { growths: [], failovers: [], refusals: new Map() };
}

/** Whether every run of `milder` is certain to be a run of `harsher`. */
export function isPartOf(milder: Scenario, harsher: Scenario): boolean {
  const isWithin = (key: keyof Scenario): boolean => {
    const part = milder[key] ?? calmScenario[key] ?? null;
    const whole = harsher[key] ?? calmScenario[key] ?? null;
    if (key === "bounds") return Object.entries(harsher.bounds).every(([name, most]) => milder.bounds[name]! <= most);
    if (key === "crashing" && milder.crashes === 0) return true;
    if (key === "failingLinks") return milder.partitions === 0 || hasFailingLinks(milder) === hasFailingLinks(harsher);
    if (key === "network" && part === "fifo" && whole === "unordered") return true;
    const isBudget = calmScenario[key] === 0;
    return isBudget ? (part as number) <= (whole as number) : canonical(part) === canonical(whole);
  };
  return ([...Object.keys(calmScenario), "crashing", "failingLinks"] as (keyof Scenario)[]).every(isWithin);
}

/** Whether two scenarios have the same runs. */
export function areAlike(one: Scenario, other: Scenario): boolean {
  return isPartOf(one, other) && isPartOf(other, one);
}

/** What grows; `null` if walks have seen nothing grow, and `undefined` if none were taken. */
export function recallGrowth({ growths }: Facts, asked: Omit<GrowthFact, "growth">): Growth | null | undefined {
  const includes = (all: readonly string[], some: readonly string[]): boolean => some.every((one) => all.includes(one));
  const applies = ({ scenario, isBrief, relativeEpochs, histories, growth }: GrowthFact): boolean => {
    if (isBrief !== asked.isBrief || relativeEpochs !== asked.relativeEpochs) return false;
    if (growth === null) return areAlike(scenario, asked.scenario) && includes(histories, asked.histories);
    // What grows also does with more faults.
    return isPartOf(scenario, asked.scenario) && (growth.of !== "history" || includes(asked.histories, histories));
  };
  return growths.find(applies)?.growth;
}
