/**
 * The scenarios of the hunt: all faults of a premise at once, and more processes. No search could end there, so they only
 * ever refute a claim.
 *
 * **Invariant.** Each mixture lies within a premise of all its claims. In a fair run against a claim about infinite runs,
 * a majority runs in the end, and so does the store.
 *
 * **Example.** `oneLeadsForGood()` is hunted with one crash, beside lost messages, partitions and pauses. In a second hunt
 * all three processes may crash, and each must restart.
 */
import { type Claim, isClaimed, isLiveness } from "../../spec/claim.ts";
import { type Crisis, type Hazard, hasHazard, storeCrash } from "../../spec/crisis.ts";
import { hasRequests, isPartOf, type Mixture, mostRequests, spareStore } from "../checker/decide/index.ts";
import { calmScenario, circumstances, type Scenario } from "../checker/index.ts";
import { findForeign } from "../checker/semantics/foreign.ts";
import { findLongestTimer } from "../checker/semantics/longest-timer.ts";
import { canonical } from "../checker/util/canonical-json.ts";
import { findProblem } from "../matrix/any-protocol.ts";
import type { Setting } from "./questions.ts";

/** How often a fault happens at most, if its premise allows any number. */
const often = 3;

/** What a hunt is about. */
interface Wanted {
  readonly claims: readonly Claim[];
  /** Whether all processes may crash and must restart. The claims then assume that. */
  readonly isOutage: boolean;
}

/** The mixtures for some claims, from the mildest on. */
export function listMixtures(setting: Setting, { claims, isOutage }: Wanted): readonly Mixture[] {
  const { model } = setting;
  const all = new Map<string, Mixture>();
  for (const nodes of listSizes(setting)) {
    const isOptional = nodes > (setting.nodes ?? calmScenario.nodes);
    for (const claim of claims.filter(({ kind }) => kind !== "sometimes")) {
      const scenarios = claim.under
        .flatMap((premise) => mixFaults(premise, claim, { ...setting, nodes }, isOutage))
        .filter((one) => findProblem(model, one) === null && isClaimed(claim, circumstances(one, model)));
      for (const scenario of scenarios) {
        const key = canonical(scenario);
        all.set(key, { scenario, isOptional, claims: [...new Set([...(all.get(key)?.claims ?? []), claim.name])] });
      }
    }
  }
  const mixtures = [...all.values()];
  return mixtures.filter((one) => !mixtures.some((other) => other !== one && isNeedlessBeside(one, other)));
}

/** The numbers of processes. A program may be written for one. */
export function listSizes({ model, nodes }: Setting): readonly number[] {
  if (nodes !== undefined) return [nodes];
  return findForeign(model.protocol) === undefined ? [3, 4, 5] : [3];
}

/** A run on a FIFO network is easier to read, so that network keeps its own mixture. So do the races without time. */
function isNeedlessBeside(one: Mixture, other: Mixture): boolean {
  const hasClaims = one.claims.every((claim) => other.claims.includes(claim));
  const isAlike = one.scenario.network === other.scenario.network && one.scenario.timing === "timely";
  return hasClaims && isAlike && isPartOf(one.scenario, other.scenario);
}

/** The scenarios with all faults of a premise. Some faults exclude each other, such as a pause and a network without time. */
function mixFaults(
  premise: Crisis,
  claim: Claim,
  setting: Setting & { readonly nodes: number },
  isOutage: boolean,
): readonly Scenario[] {
  const { model, nodes, parameters, bounds } = setting;
  const has = (hazard: Hazard): boolean => hasHazard(premise.hazards, hazard);
  const isOnce = premise.times === "once";
  const count = (hazard: Hazard, most: number = often): number => (has(hazard) ? Math.min(most, isOnce ? 1 : most) : 0);
  const isAboutRuns = isLiveness(claim);
  const minority = Math.floor((nodes - 1) / 2);
  const crashes = count("crash", isOutage ? nodes : isAboutRuns ? minority : often);
  const restarts = count("restart", crashes);
  if (isOutage && restarts === 0) return [];

  const counted: Scenario = {
    ...calmScenario,
    nodes,
    bounds,
    requests: claim.withoutRequests === true ? 0 : countRequests(setting),
    crashes,
    restarts,
    amnesia: count("amnesia", crashes),
    tornSteps: count("torn step", crashes),
    lostWrites: count("lost write", restarts),
    losses: count("loss"),
    duplicates: count("duplication"),
    partitions: nodes > 1 ? count("partition") : 0,
    ...(premise.name === storeCrash.name && model.store !== undefined && { crashing: [model.store] }),
  };
  const base = (isAboutRuns && !isOutage && spareStore(counted, model)) || counted;
  // Enough for two faults that each outlast every timer.
  const ticks = 2 * (findLongestTimer(model, nodes, parameters) + 1);
  const timely: Scenario = {
    ...base,
    missedTicks: nodes > 1 ? count("pause", ticks) : 0,
    extraTicks: nodes > 1 ? count("fast clock", ticks) : 0,
    lateTicks: count("delay", ticks),
    cutMessages: has("delay") && base.partitions > 0 ? "wait" : "lost",
  };
  const network = has("reordering") ? "unordered" : "fifo";
  // A fair run cannot end on a network that repeats every message.
  const repeatsAll = has("loss") && has("duplication") && has("reordering") && !isOnce && !isAboutRuns;
  const slow: Scenario = repeatsAll
    ? { ...base, timing: "asynchronous", network: "duplicating", losses: 0, duplicates: 0, partitions: 0 }
    : { ...base, timing: "asynchronous", network };
  // A crash destroys the rare state that a race has built up. Without any, such bugs are found three times as soon.
  const race: Scenario = { ...calmScenario, nodes, bounds, requests: base.requests, timing: "asynchronous" };
  return [
    timely,
    ...(has("reordering") ? [{ ...timely, network } as const] : []),
    ...(has("missing link") && base.partitions > 0 ? [{ ...timely, partitions: 1, failingLinks: true }] : []),
    ...(has("asynchrony") ? [slow, { ...race, network: slow.network }] : []),
  ];
}

function countRequests({ model, parameters, requests }: Setting): number {
  return requests ?? (hasRequests(model, { scenario: calmScenario, parameters }) ? mostRequests : 0);
}
