/** The entries of the crisis matrix for a protocol that is not in the catalogue. */

import { sometimes } from "../../spec/claim.ts";
import type { Hazard } from "../../spec/crisis.ts";
import type { Model } from "../../spec/model.ts";
import { fitCrisis, linksIn, listCrises, scenarioOf } from "../catalogue/crises.ts";
import { changed, type Entry } from "../catalogue/entry.ts";
import { leadersClaims } from "../catalogue/leaders.ts";
import { calmScenario, explore, type Scenario } from "../checker/index.ts";
import { withinSeconds } from "./findings.ts";

/** A protocol, and how it is explored under each crisis. */
export interface AnyProtocol {
  /** The name on the command line: an algorithm or a file. */
  readonly name: string;
  readonly model: Model;
  readonly nodes: number;
  /**
   * How many ticks may pass while messages are in flight, in the crisis *late messages*. The default is in
   * `crises.ts`.
   */
  readonly lateTicks?: number | undefined;
  readonly bounds: Scenario["bounds"];
  readonly parameters: unknown;
}

/**
 * The entries of a protocol: one for every crisis that is possible with this number of processes.
 *
 * @remarks
 * The claims that apply to every protocol are decided separately from those of the model.
 */
export function entriesFor({ name, model, nodes, lateTicks, bounds, parameters }: AnyProtocol): readonly Entry[] {
  // Claim nothing about the protocol, not even that somebody leads.
  const claims = leadersClaims().map((claim) => {
    return claim.witness === undefined ? claim : { ...claim, witness: { ...claim.witness, under: [] } };
  });
  const asked = changed(model, { claims });
  return listCrises(model)
    .filter(({ hazards }) => hazards.every((hazard) => nodes >= (leastNodes[hazard] ?? 1)))
    .map((crisis) => ({
      id: `${name}, ${crisis.name}`,
      algorithm: name,
      title: `${model.protocol.name}: ${crisis.name}`,
      row: name,
      crisis: crisis.name,
      scenario: {
        ...scenarioOf(crisis),
        ...fitCrisis(crisis, model, nodes, parameters),
        ...linksIn(crisis, nodes),
        ...(lateTicks !== undefined && crisis.hazards.includes("delay") ? { lateTicks } : {}),
        ...{ nodes, bounds },
      },
      parameters,
      model: asked,
      ...(model.claims.length === 0 ? {} : { own: model }),
      promise: "at most one leads",
    }));
}

/**
 * Whether a protocol elects leaders: whether some process has a leader in some run without faults.
 *
 * @remarks
 * Locks, commits and queues have no leader, so it makes no sense to ask whether one leads again after a
 * fault.
 */
export function electsSomebody(
  { model, nodes, bounds, parameters }: AnyProtocol,
  signal: { readonly aborted: boolean },
): boolean {
  const name = "somebody is taken for the leader";
  const seen = sometimes(name, ({ processes }) => processes.some(({ leadership: { leader } }) => leader !== null));
  const scenario = { ...calmScenario, nodes, bounds };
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
