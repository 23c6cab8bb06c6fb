/** The entries of the crisis matrix for a protocol that is not in the catalogue. */

import type { Hazard } from "../../spec/crisis.ts";
import type { Model } from "../../spec/model.ts";
import {
  type FurtherCrisis,
  findCrisis,
  findLinkPlacements,
  findOpenFault,
  furtherCrises,
  listCrises,
  scenarioOf,
} from "../catalogue/crises.ts";
import { changed, type Entry, type MissingFault } from "../catalogue/entry.ts";
import { findRecorded } from "../catalogue/index.ts";
import { questionsOnLeaders } from "../catalogue/leaders.ts";
import { findMissingFault } from "../catalogue/missing-fault.ts";
import { assumeRestart, countAssumedRestarts, mustReturn } from "../catalogue/recoveries.ts";
import { checkScenario, InputError, type Scenario } from "../checker/index.ts";

/** A protocol, and how it is explored under each crisis. */
export interface AnyProtocol {
  /** The name on the command line: an algorithm or a file. */
  readonly name: string;
  readonly model: Model;
  /** `false` by default. */
  readonly isBuiltIn?: boolean;
  /** Whether it is a built-in algorithm, and no option changes its rows; `false` by default. */
  readonly isAsRecorded?: boolean;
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
 * A whole table then has an entry without an answer for each other crisis, so that no row is left out silently.
 *
 * @remarks
 * The claims that apply to every protocol are decided separately from those of the model.
 *
 * @param isWhole - whether the table has those entries, and for a user's protocol the further crises
 * @param signal - ends the search that {@link findMissingFault} may need
 * @throws InputError if no crisis is possible, or a named one is not
 */
export function entriesFor(protocol: AnyProtocol, isWhole = false, signal = { aborted: false }): readonly Entry[] {
  const { name, model, nodes, lateTicks, bounds, parameters, changes = {}, crises = [] } = protocol;
  const asked = changed(model, { claims: questionsOnLeaders() });
  const isOwn = protocol.isBuiltIn !== true;
  // `--nodes` gives every row its size, and so takes the place of a row for another size.
  const isAdded = ({ fields }: FurtherCrisis): boolean => isWhole && isOwn && !(protocol.isSizeGiven && fields?.nodes);
  const entries = [...listCrises(model), ...furtherCrises.filter((crisis) => crises.length > 0 || isAdded(crisis))]
    .filter((crisis) => crises.length === 0 || crises.includes(crisis.name))
    .map((crisis): Entry => {
      const late = lateTicks !== undefined && crisis.hazards.includes("delay") && { lateTicks };
      const setting = { model, isOwn, nodes, parameters, changes: { ...late, ...changes, bounds } };
      const scenario = scenarioOf(crisis, setting);
      const restarts = countAssumedRestarts({ model, scenario });
      return {
        id: `${name}, ${crisis.name}`,
        algorithm: name,
        title: `${model.protocol.name}: ${crisis.name}`,
        row: name,
        crisis: crisis.name,
        scenario,
        given: Object.keys(changes),
        cell: protocol.isAsRecorded === true ? findRecorded(name, crisis.name) : undefined,
        fault: findOpenFault(scenario, setting),
        linkPlacements: findLinkPlacements(crisis, setting),
        missingFault: findMissingFault(crisis, scenario, model, restarts, { parameters, signal }),
        parameters,
        model: asked,
        ...(model.claims.length === 0 ? {} : { own: withFairnessOf(model, scenario) }),
        promise: "at most one leads",
      };
    });
  const fitting = entries.filter((entry) => crises.length > 0 || findMisfit(entry, protocol) === undefined);
  const problems = fitting.map(({ scenario }) => findProblem(model, scenario));
  const first = problems.find((problem) => problem !== null);
  if (first !== undefined && (crises.length > 0 || !problems.includes(null))) throw first;
  const possible = fitting.filter((_, i) => problems[i] === null);
  if (!isWhole) return possible;
  // These come last, since the first row that a table prints chooses its columns.
  const impossible = entries.filter((entry) => !possible.includes(entry));
  return [...possible, ...impossible.map((entry) => markImpossible(entry, protocol))];
}

/** Why a row does not suit the cluster, unless the user names it; `undefined` if it does. */
function findMisfit({ crisis }: Entry, { nodes, changes }: AnyProtocol): MissingFault | undefined {
  const { hazards, fields } = findCrisis(crisis!);
  const least = Math.max(1, ...hazards.map((hazard) => leastNodes[hazard] ?? 1));
  if (nodes < least) return { option: "--nodes", fault: least === 2 ? "a second process" : "a third process" };
  // Links that were given for three processes would cut a fourth one off.
  const isCutOff = fields?.nodes !== undefined && changes?.links !== undefined;
  return isCutOff ? { option: "--links", fault: "a row with another number of processes" } : undefined;
}

function markImpossible(entry: Entry, protocol: AnyProtocol): Entry {
  const cause = findMisfit(entry, protocol) ?? entry.missingFault ?? explainProblem(entry, protocol);
  return { ...entry, missingFault: { ...cause, isImpossible: true } };
}

/** The option without which the scenario of a row would not have its problem. */
function explainProblem({ crisis, scenario }: Entry, { model, changes = {} }: AnyProtocol): MissingFault {
  const { message } = findProblem(model, scenario)!;
  const usual = scenarioOf(findCrisis(crisis!), { nodes: scenario.nodes });
  const isCause = (field: keyof Scenario): boolean =>
    findProblem(model, { ...scenario, [field]: usual[field] })?.message !== message;
  const field = (Object.keys(changes) as (keyof Scenario)[]).find(isCause) ?? "nodes";
  const option = `--${field.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
  // The rest of the message is a remedy for a single scenario.
  const [problem] = message.split(":");
  return { option, fault: `that scenario (${problem})` };
}

/** A model whose claims assume what recovery assumes in a scenario. */
function withFairnessOf(model: Model, scenario: Scenario): Model {
  if (!mustReturn({ model, scenario })) return model;
  return changed(model, { claims: model.claims.map((claim) => assumeRestart(claim, { model, scenario })) });
}

/** Why a scenario is invalid; `null` if it is valid. */
export function findProblem(model: Model, scenario: Scenario): InputError | null {
  try {
    checkScenario(model, scenario);
    return null;
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
}

/** The number of processes that a hazard needs, if more than one. */
const leastNodes: Readonly<Partial<Record<Hazard, number>>> = {
  partition: 2,
  pause: 2,
  "fast clock": 2,
  "missing link": 3,
};
