/** The step that asks the search for one term. Its yes answers a claim on every rung with as many processes. */
import type { Claim } from "../../../../spec/claim.ts";
import { findLemma } from "../../../../spec/lemmas.ts";
import { identifyClaim } from "../../../../spec/titles.ts";
import { findOneTerm, keepsDisks, type OneTermYes, suitsAllEpochs } from "../../all-epochs/index.ts";
import type { Exploration, Verdict } from "../../explore/result.ts";
import { isClaimedIn, whyNotTested } from "../../explore/tested.ts";
import { configurationsOf } from "../../semantics/check-model.ts";
import type { Scenario } from "../../semantics/scenario.ts";
import { addToTally } from "../../semantics/tally.ts";
import type { Progress } from "../../state-space/limits.ts";
import { hasRoot } from "../../state-space/state-space.ts";
import { emptySearch } from "../evidence.ts";
import type { Inquiry } from "../inquiry.ts";
import { isAsked } from "../questions.ts";

/** The counted milliseconds for a first try. Most elections need fewer. */
const briefWork = 2_500;

/** The rows of a table share this search. And without timing, a quick yes spares all other searches. */
export function* watchOneTermFirst(inquiry: Inquiry): Generator<Progress, void> {
  const mostWork = chooseWork(inquiry);
  if (inquiry.isOneOfMany) yield* watch(inquiry, mostWork);
  else if (inquiry.given.scenario.timing !== "timely") yield* watch(inquiry, Math.min(briefWork, mostWork));
}

/** With timely messages, the graph for all terms of a model that declares its epochs is quicker, and decides more. */
export function* watchOneTermUnlessDeclared(inquiry: Inquiry): Generator<Progress, void> {
  const { model, given } = inquiry;
  const { timing, lateTicks = 0 } = given.scenario;
  const isDeclared = model.epochs !== undefined && suitsAllEpochs(model, given.scenario);
  if (!isDeclared || timing !== "timely" || lateTicks > 0) yield* watch(inquiry, chooseWork(inquiry));
}

/** The graph for all terms has had its turn, so this search goes on with its whole share. */
export function* watchOneTerm(inquiry: Inquiry): Generator<Progress, void> {
  const obstacles = yield* watch(inquiry, inquiry.budget.oneTerm);
  if (inquiry.given.scenario.timing === "timely") return;
  for (const [{ name }, obstacle] of obstacles) inquiry.refusals.withoutTiming.set(name, obstacle);
}

/**
 * The share before the graph for all terms. With timing, that is another way to a yes. But a page may show that this search
 * ends, and its yes spares a promise most further questions.
 */
function chooseWork({ given, budget, options }: Inquiry): number {
  const isWorthAll = given.scenario.timing !== "timely" || options.fitted !== undefined || options.effort === "promise";
  return isWorthAll ? budget.oneTerm : budget.oneTerm / 5;
}

/** Adds the yeses to the findings, and returns why other claims have none. */
function* watch(inquiry: Inquiry, mostWork: number): Generator<Progress, ReadonlyMap<Claim, string>> {
  const obstacles = new Map<Claim, string>();
  const { model, parameters, given, findings } = inquiry;
  const search = findOneTerm(model);
  const scenario = inquiry.reach(given);
  // The bounds of a user ask for a search within them.
  const isBounded = Object.keys(scenario.bounds).length > 0;
  if (search === undefined || hasRoot(model) || isBounded) return obstacles;
  const configurations = configurationsOf(model, scenario.nodes, parameters);
  const rungs = inquiry.rungs.filter((rung) => rung.scenario.nodes === scenario.nodes);
  const open = new Set(rungs.flatMap((rung) => (rung.isRequired ? inquiry.listOpen(rung) : [])));
  const kept = new Map<Claim, OneTermYes>();
  const losesDisks = !keepsDisks(scenario);
  for (const claim of open) {
    if (losesDisks && findLemma(claim)?.needsNoDisk !== true) continue;
    const steps = search({ model, scenario, parameters, configurations }, claim, mostWork);
    let next = steps.next();
    for (; next.done !== true && !inquiry.isInterrupted; next = steps.next()) yield next.value;
    if (next.done !== true || next.value === null) continue;
    if ("obstacle" in next.value) obstacles.set(claim, next.value.obstacle);
    else if (!losesDisks || next.value.needsNoDisk) kept.set(claim, next.value);
  }
  const [yes] = kept.values();
  if (yes === undefined) return obstacles;
  addToTally(model, yes.states, true);
  for (const rung of rungs) {
    const claims = [...kept.keys()].filter((claim) => isAsked(claim, rung, given));
    findings.add({ rung, search: describeYes(inquiry, inquiry.reach(rung), claims, yes), scope: inquiry.scope });
  }
  return obstacles;
}

function describeYes(inquiry: Inquiry, scenario: Scenario, claims: readonly Claim[], yes: OneTermYes): Exploration {
  const { model, parameters } = inquiry;
  const explored = { scenario, configurations: configurationsOf(model, scenario.nodes, parameters) };
  const verdicts = claims.map((claim): Verdict => {
    const { kind, under } = claim;
    // Only a real run reaches a witness. The conclusion looks at that.
    const notTested = whyNotTested(claim, explored, () => "holds");
    const about = { ...identifyClaim(claim), kind, under, claimed: isClaimedIn(claim, explored, model) };
    return {
      ...about,
      verdict: "holds",
      decidedBy: "one term",
      trackedFields: yes.fields,
      ...(notTested && { notTested }),
    };
  });
  const { states, transitions, calls } = yes;
  const counts = { states, transitions, generated: transitions, localStates: states, reducerCalls: calls };
  const about = { algorithm: model.protocol.name, scenario, parameters };
  return { ...emptySearch, ...about, ...counts, isOneTerm: true, stopped: null, exhaustive: true, verdicts };
}
