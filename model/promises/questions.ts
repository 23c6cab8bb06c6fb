/**
 * The scenarios that need a yes: no fault, and each promised fault alone.
 *
 * **Invariant.** A claim is only asked in a scenario that its premises cover. So each violation is a broken promise.
 *
 * **Example.** `everythingBut("lost message")` promises a slow network, but the usual scenario of that fault also loses
 * messages. So this claim is asked on a slow network that only reorders them.
 */
import { type Claim, isClaimed, isLiveness } from "../../spec/claim.ts";
import { type Crisis, calm, crises, include, missingLink, slowNetwork, tornStep } from "../../spec/crisis.ts";
import type { Model } from "../../spec/model.ts";
import { findOpenFault, furtherCrises, listCrises, listMissingLinks, scenarioOf } from "../catalogue/crises.ts";
import { type OpenFault, tickBudgets } from "../checker/decide/index.ts";
import { circumstances, type Scenario } from "../checker/index.ts";
import { canonical } from "../checker/util/canonical-json.ts";
import { InputError, shown } from "../checker/util/errors.ts";
import { findProblem } from "../matrix/any-protocol.ts";

/** A model, and what the user has set. */
export interface Setting {
  /** One that was checked. */
  readonly model: Model;
  /** Whether it is a user's. */
  readonly isOwn: boolean;
  readonly parameters: unknown;
  readonly bounds: Scenario["bounds"];
  /** Unless it is set, questions have three processes, and some random runs have more. */
  readonly nodes?: number | undefined;
  /** Unless it is set, a few requests are tried. */
  readonly requests?: number | undefined;
  /** The names of those claims of the model that its author has not written. */
  readonly implied?: readonly string[];
}

/** Some claims, and one fault under which they are promised. */
export interface Question {
  /** The name of the fault. */
  readonly crisis: string;
  readonly scenario: Scenario;
  /** Set if the fault lasts some ticks, and longer ones are promised, too. */
  readonly fault: OpenFault | undefined;
  readonly claims: readonly Claim[];
}

type Place = Omit<Question, "claims">;

/** All questions, in the order in which they are asked. */
export function listQuestions(setting: Setting): readonly Question[] {
  const questions = new Map<string, Question>();
  const add = (place: Place, claim: Claim): void => {
    const key = canonical([place.crisis, place.scenario]);
    const others = questions.get(key)?.claims.filter(({ name }) => name !== claim.name) ?? [];
    questions.set(key, { ...place, claims: [...others, claim] });
  };
  const { model } = setting;
  const faults = orderFaults(model).flatMap((crisis) => listPlacements(crisis, setting));
  for (const forms of faults) {
    for (const claim of model.claims.filter(({ kind }) => kind !== "sometimes")) {
      const fitting = forms.filter(({ scenario }) => !isLiveness(claim) || scenario.network !== "duplicating");
      const [first] = fitting.flatMap((place) => fitClaim(claim, place, model));
      if (first !== undefined) add(...first);
    }
  }
  const singles = faults.flatMap((forms) => forms.slice(0, 1));
  for (const claim of model.claims.filter(({ kind }) => kind === "sometimes")) {
    for (const premise of claim.under) {
      // What happens under its premise also happens under more faults.
      const places = [...singles, ...listForms(premise, setting)];
      const mildest = places.find(({ scenario }) => isJustUnder(premise, scenario, model));
      if (mildest !== undefined) add(lengthen(mildest), claim);
      else refuseWidePremise(claim, premise);
    }
  }
  return [...questions.values()];
}

/**
 * The further rows of a matrix that combine faults, with the claims about states and steps that are promised there. A bug
 * in them may need many exactly timed steps, so random runs are not enough.
 */
export function listCombinations(setting: Setting): readonly Question[] {
  const { model } = setting;
  const claims = model.claims.filter((claim) => claim.kind !== "sometimes" && !isLiveness(claim));
  return furtherCrises
    .filter(({ name }) => isCombination(name))
    .flatMap((crisis) => listForms(crisis, setting).slice(0, 1))
    .map((place) => ({
      ...place,
      claims: claims.filter((one) => isClaimed(one, circumstances(place.scenario, model))),
    }));
}

/** Whether the crisis of a question combines faults. */
export function isCombination(crisis: string): boolean {
  return furtherCrises.some(({ name, hazards }) => name === crisis && hazards.length > 1);
}

/** A premise does not say how long its fault lasts, and a `sometimes` may need a long one. */
function lengthen(place: Place): Place {
  const { scenario, fault } = place;
  const ticks = fault?.longer.at(-1);
  if (fault === undefined || ticks === undefined) return place;
  return { ...place, scenario: { ...scenario, [fault.budget]: ticks }, fault: undefined };
}

/** A premise says which faults a `sometimes` needs. It may well be for a fault that these options rule out. */
function refuseWidePremise({ name }: Claim, premise: Crisis): void {
  if (crises.some((crisis) => crisis.name === premise.name)) return;
  throw new InputError(
    "model",
    `the claim ${shown(name)} says that something happens, and its premise is “${premise.words}”, which no single scenario has\n  Give it only the fault that it needs, such as { under: [leaderCrash] }, or no premises.`,
  );
}

/** A slow network comes early: most claims that get no yes fail there, and then deserve a long hunt. */
function orderFaults(model: Model): readonly Crisis[] {
  return [...new Set([calm, slowNetwork, ...listCrises(model)])];
}

/** The forms of a fault in each of its places. Processes need not be alike, so any link may be the missing one. */
function listPlacements(crisis: Crisis, setting: Setting): readonly (readonly Place[])[] {
  const forms = listForms(crisis, setting);
  if (crisis !== missingLink) return [forms];
  return forms.flatMap((place) =>
    listMissingLinks(place.scenario.nodes).map((links) => [{ ...place, scenario: { ...place.scenario, links } }]),
  );
}

/** The usual scenario of a fault, followed by milder ones for narrow premises. It leaves out the impossible ones. */
function listForms(crisis: Crisis, { model, isOwn, nodes, parameters, bounds, requests }: Setting): readonly Place[] {
  const describe = (milder: Partial<Scenario>): Place => {
    const changes = { ...milder, bounds, ...(requests !== undefined && { requests }) };
    const setting = { model, isOwn, nodes, parameters, changes };
    const scenario = scenarioOf(crisis, setting);
    return { crisis: crisis.name, scenario, fault: findOpenFault(scenario, setting) };
  };
  const usual = describe({});
  if (crisis === missingLink && usual.scenario.nodes < 3) return [];
  const milder: readonly Partial<Scenario>[] = [
    ...(crisis === slowNetwork ? ([{ network: "unordered" }, { network: "fifo" }] as const) : []),
    ...(crisis === tornStep ? [{ restarts: 0 }] : []),
    ...tickBudgets.filter((budget) => usual.scenario[budget]).map((budget) => ({ [budget]: 1 })),
  ];
  return [usual, ...milder.map(describe)].filter(({ scenario }) => findProblem(model, scenario) === null);
}

/** The claim in the form in which it is promised in a place, if it has one. */
function fitClaim(claim: Claim, place: Place, model: Model): readonly (readonly [Place, Claim])[] {
  // A claim that is made only without requests is still promised for the other runs.
  const scenario = claim.withoutRequests === true ? { ...place.scenario, requests: 0 } : place.scenario;
  const faults = circumstances(scenario, model);
  // Nothing is elected while a store is down, so its restart is assumed.
  const needsStore = model.store !== undefined && scenario.restarts + scenario.amnesia > 0;
  const forms = needsStore ? [assumeReturns(claim)] : [claim, assumeReturns(claim)];
  return forms.filter((form) => isClaimed(form, faults)).map((form) => [{ ...place, scenario }, form]);
}

/** The claim for only those runs in which each crashed process restarts. */
export function assumeReturns(claim: Claim): Claim {
  if (!isLiveness(claim) || (claim.fairness.returns ?? "none") !== "none") return claim;
  return { ...claim, fairness: { ...claim.fairness, returns: "weak" } };
}

/** Whether a scenario has the faults of a premise, and no others. */
function isJustUnder(premise: Crisis, scenario: Scenario, model: Model): boolean {
  const faults = circumstances(scenario, model);
  return include(faults, premise) && faults.hazards.every((hazard) => premise.hazards.includes(hazard));
}
