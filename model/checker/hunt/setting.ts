/** What all runs in one scenario share. */
import type { Claim } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { mayCrash } from "../semantics/crashing.ts";
import { findMeasure } from "../semantics/measures.ts";
import { Reach } from "../semantics/networks.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Teams } from "./teams.ts";

/** A model in a scenario, and the claims that its runs watch. */
export class Setting {
  readonly model: Model;
  readonly teams: Teams;
  readonly scenario: Scenario;
  readonly claims: readonly Claim[];
  readonly reach: Reach;
  /** By team and position: whether the process may crash; `null` if all may. */
  readonly crashing: readonly (readonly boolean[])[] | null;
  readonly #measures: readonly (readonly [measure: (state: unknown) => number, most: number])[];

  /** @throws InputError if the scenario names a process that a team does not have */
  constructor(teams: Teams, scenario: Scenario, claims: readonly Claim[]) {
    this.model = teams.model;
    this.teams = teams;
    this.scenario = scenario;
    this.claims = claims;
    this.reach = new Reach(scenario.links, teams.configurations);
    this.crashing = mayCrash(scenario, teams.configurations);
    this.#measures = Object.entries(scenario.bounds).flatMap(([name, most]) => {
      const measure = findMeasure(teams.model, name);
      return measure === undefined ? [] : [[measure, most] as const];
    });
  }

  /** The same setting with other claims. */
  watching(claims: readonly Claim[]): Setting {
    return new Setting(this.teams, this.scenario, claims);
  }

  /** Whether a local state is beyond a bound. */
  isBeyond(state: unknown): boolean {
    for (const [measure, most] of this.#measures) if (measure(state) > most) return true;
    return false;
  }
}
