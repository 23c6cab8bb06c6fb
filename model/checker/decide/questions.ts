/**
 * The scenarios of a decision. Each claim is a question in each of them, and all are listed before any search.
 *
 * A bug may need a request, a longer fault or another missing link than the user has asked for. So harder scenarios
 * follow the given one, like the rungs of a ladder. A pass needs an answer in the *required* ones. In the others, only a
 * violation counts. `other-links.ts` then gives each other link a decision of its own.
 */
import type { Claim } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import type { Exploration } from "../explore/result.ts";
import { configurationsOf } from "../semantics/check-model.ts";
import { findForeign } from "../semantics/foreign.ts";
import { ProtocolCache } from "../semantics/protocol-cache.ts";
import type { Scenario } from "../semantics/scenario.ts";
import { canonical } from "../util/canonical-json.ts";
import { type OpenFault, openFault } from "./open-fault.ts";
import type { DecideOptions } from "./options.ts";

/** A scenario in which the claims are asked. */
export interface Rung {
  readonly change: "none" | "requests" | "longer fault" | "other link" | "more faults" | "more processes";
  readonly scenario: Scenario;
  readonly isRequired: boolean;
  /** The rung with one request fewer. A claim is searched here only once that has an answer. */
  readonly milder?: Rung;
  /** Set if it is only for the claims that are made without requests. Another rung adds one for the others. */
  readonly isWithoutRequests?: true;
  /** Set if it is only for the claims with these names. */
  readonly claims?: readonly string[];
}

/** The most requests in one run. */
export const mostRequests = 3;

/** The fault whose other lengths are tried. */
export function findFault({ missedTicks }: Scenario, { fault, triesLongPause }: DecideOptions): OpenFault | undefined {
  return triesLongPause === true && missedTicks > 0 ? openFault("missedTicks", missedTicks) : fault;
}

/** The working links for each other place of a scenario's missing link. */
export function listOtherLinks(
  { links }: Scenario,
  { linkPlacements = [] }: DecideOptions,
): readonly Scenario["links"][] {
  return linkPlacements.filter((other) => canonical(other) !== canonical(links));
}

/** Whether some process can get a request. */
export function hasRequests(
  model: Model,
  { scenario, parameters }: Pick<Exploration, "scenario" | "parameters">,
): boolean {
  if (model.requests === undefined) return false;
  const configurations = configurationsOf(model, scenario.nodes, parameters);
  const protocol = new ProtocolCache(model, configurations);
  return configurations.some(({ processes }, i) =>
    processes.some((_, position) => protocol.requests(i, position).length > 0),
  );
}

/** Whether a claim is a question on a rung. */
export function isAsked({ name, withoutRequests = false }: Claim, rung: Rung, given: Rung): boolean {
  if (rung.claims !== undefined) return rung.claims.includes(name);
  if (rung.isWithoutRequests === true) return withoutRequests;
  return !withoutRequests || rung.scenario.requests === given.scenario.requests;
}

/** The given scenario, and the harder ones. */
export function listRungs(model: Model, scenario: Scenario, options: DecideOptions): readonly [Rung, ...Rung[]] {
  const given: Rung = { change: "none", scenario, isRequired: true };
  // A seed must give the same walks here as in the command `walks`.
  if (options.strategy === "walk") return [given];

  const parameters = options.parameters ?? model.parameters ?? null;
  const lacksRequests = scenario.requests === 0 || options.isRecovery === true;
  const addsRequests = lacksRequests && options.triesRequests !== false && hasRequests(model, { scenario, parameters });
  const asked: Rung[] = [];
  for (let requests = scenario.requests + 1; addsRequests && requests <= mostRequests; requests++) {
    const milder = asked.at(-1) ?? given;
    asked.push({ change: "requests", scenario: { ...scenario, requests }, isRequired: requests === 1, milder });
  }

  const { budget = "missedTicks", longer = [] } = findFault(scenario, options) ?? {};
  const { requests } = (asked[0] ?? given).scenario;
  const long = longer.filter((ticks) => ticks > (scenario[budget] ?? 0));
  // Links are given for one number of processes, and a program may be written for one.
  const mayGrow = scenario.nodes === 3 && scenario.links === null && findForeign(model.protocol) === undefined;
  const sizes = options.triesMoreProcesses === true && mayGrow ? [4, 5] : [];
  const needsTwin = requests > scenario.requests && model.claims.some(({ withoutRequests }) => withoutRequests);
  const add = (change: Rung["change"], fields: Partial<Scenario>): readonly Rung[] => {
    const plain: Rung = { change, scenario: { ...scenario, ...fields }, isRequired: false };
    const twins = needsTwin ? [{ ...plain, isWithoutRequests: true } as const] : [];
    return [{ ...plain, scenario: { ...plain.scenario, requests } }, ...twins];
  };
  return [
    given,
    ...asked,
    ...long.flatMap((ticks) => add("longer fault", { [budget]: ticks })),
    ...listOtherLinks(scenario, options).flatMap((links) => add("other link", { links })),
    ...sizes.flatMap((nodes) => add("more processes", { nodes })),
    ...(options.mixtures ?? []).map(({ isOptional, ...mixture }): Rung => {
      return { ...mixture, change: isOptional ? "more processes" : "more faults", isRequired: false };
    }),
  ];
}
