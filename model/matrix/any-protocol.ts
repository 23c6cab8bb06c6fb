/** The entries of the crisis matrix for a protocol that is not in the catalogue. */

import { sometimes } from "../../spec/claim.ts";
import { oneLeaderPerEpoch } from "../../spec/claims/election.ts";
import type { Crisis, Hazard } from "../../spec/crisis.ts";
import type { Model } from "../../spec/model.ts";
import { type FurtherCrisis, findOpenFault, furtherCrises, listCrises, scenarioOf } from "../catalogue/crises.ts";
import { changed, type Entry } from "../catalogue/entry.ts";
import { leadersClaims } from "../catalogue/leaders.ts";
import { findMissingFault } from "../catalogue/missing-fault.ts";
import { assumeRestart, countAssumedRestarts, mustReturn, recoveryClaims } from "../catalogue/recoveries.ts";
import { calmScenario, checkScenario, explore, InputError, type Scenario } from "../checker/index.ts";
import { withinSeconds } from "./effort.ts";

/** A protocol, and how it is explored under each crisis. */
export interface AnyProtocol {
  /** The name on the command line: an algorithm or a file. */
  readonly name: string;
  readonly model: Model;
  /** `false` by default. */
  readonly isBuiltIn?: boolean;
  readonly nodes: number;
  /** Whether the user has set that number, so that no row may change it; `false` by default. */
  readonly isSizeGiven?: boolean;
  /**
   * How many ticks may pass while messages are in flight, in the crisis *late messages*. The default is in
   * `crises.ts`.
   */
  readonly lateTicks?: number | undefined;
  readonly bounds: Scenario["bounds"];
  readonly parameters: unknown;
  /** The names of the only crises. Without any, all are explored. */
  readonly crises?: readonly string[];
  /** What replaces the fields of each crisis's scenario. */
  readonly changes?: Partial<Scenario>;
}

/**
 * The entries of a protocol: one for every crisis that is possible with this number of processes and these changes.
 *
 * @remarks
 * The claims that apply to every protocol are decided separately from those of the model.
 *
 * @param addsFurther - whether a user's protocol gets the further crises even if they are not named
 * @throws InputError if no crisis is possible, or a named one is not
 */
export function entriesFor(protocol: AnyProtocol, addsFurther = false): readonly Entry[] {
  const { name, model, nodes, lateTicks, bounds, parameters, changes = {}, crises = [] } = protocol;
  // Claim nothing about the protocol, not even that somebody leads.
  const claims = leadersClaims().map((claim) => {
    return claim.witness === undefined ? claim : { ...claim, witness: { ...claim.witness, under: [] } };
  });
  const asked = changed(model, { claims });
  const isPossible = ({ hazards }: Crisis): boolean => hazards.every((hazard) => nodes >= (leastNodes[hazard] ?? 1));
  const isOwn = protocol.isBuiltIn !== true;
  // Links that were given for three processes would cut a fourth one off.
  const keepsSize = protocol.isSizeGiven === true || changes.links !== undefined;
  const isAdded = ({ fields }: FurtherCrisis): boolean => addsFurther && isOwn && !(keepsSize && fields?.nodes);
  const entries = [...listCrises(model), ...furtherCrises.filter((crisis) => crises.length > 0 || isAdded(crisis))]
    .filter((crisis) => (crises.length === 0 ? isPossible(crisis) : crises.includes(crisis.name)))
    .map((crisis): Entry => {
      const late = lateTicks !== undefined && crisis.hazards.includes("delay") && { lateTicks };
      const setting = { model, isOwn, nodes, parameters, changes: { ...late, ...changes, bounds } };
      const scenario = scenarioOf(crisis, setting);
      return {
        id: `${name}, ${crisis.name}`,
        algorithm: name,
        title: `${model.protocol.name}: ${crisis.name}`,
        row: name,
        crisis: crisis.name,
        scenario,
        given: Object.keys(changes),
        fault: findOpenFault(scenario, setting),
        missingFault: findMissingFault(crisis, scenario, model, countAssumedRestarts({ model, scenario })),
        parameters,
        model: asked,
        ...(model.claims.length === 0 ? {} : { own: withFairnessOf(model, scenario) }),
        promise: "at most one leads",
      };
    });
  const problems = entries.map(({ scenario }) => findProblem(model, scenario));
  const first = problems.find((problem) => problem !== null);
  if (first !== undefined && (crises.length > 0 || !problems.includes(null))) throw first;
  return entries.filter((_, i) => problems[i] === null);
}

/** A model whose claims assume what recovery assumes in a scenario. */
function withFairnessOf(model: Model, scenario: Scenario): Model {
  if (!mustReturn({ model, scenario })) return model;
  return changed(model, { claims: model.claims.map((claim) => assumeRestart(claim, { model, scenario })) });
}

/** Why a scenario is invalid; `null` if it is valid. */
function findProblem(model: Model, scenario: Scenario): InputError | null {
  try {
    checkScenario(model, scenario);
    return null;
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
}

/**
 * Whether a protocol is meant to elect leaders, even if it never does.
 *
 * @remarks
 * Locks, commits and queues have no leader, so it makes no sense to ask whether one leads again after a fault. Such a
 * protocol has claims of its own, and its `leadership` takes no argument.
 */
export function isElection(protocol: AnyProtocol, signal: { readonly aborted: boolean }): boolean {
  const { claims, protocol: functions } = protocol.model;
  const aboutLeaders = [...leadersClaims(), ...recoveryClaims(), oneLeaderPerEpoch()].map(({ name }) => name);
  if (claims.length === 0 || claims.some(({ name }) => aboutLeaders.includes(name))) return true;
  return functions.leadership.length > 0 || electsSomebody(protocol, signal);
}

/** Whether some process has a leader in some run without faults. */
function electsSomebody(
  { model, nodes, bounds, parameters, changes }: AnyProtocol,
  signal: { readonly aborted: boolean },
): boolean {
  const name = "somebody is taken for the leader";
  const seen = sometimes(name, ({ processes }) => processes.some(({ leadership: { leader } }) => leader !== null));
  const scenario = { ...calmScenario, nodes, bounds, requests: changes?.requests ?? 0 };
  const [verdict] = explore(changed(model, { claims: [seen] }), scenario, {
    parameters,
    maxStates: 50_000,
    signal: withinSeconds(5, signal),
  }).verdicts;
  return verdict?.verdict === "holds";
}

/** The number of processes that a hazard needs, if more than one. */
const leastNodes: Readonly<Partial<Record<Hazard, number>>> = {
  partition: 2,
  pause: 2,
  "fast clock": 2,
  "missing link": 3,
};
