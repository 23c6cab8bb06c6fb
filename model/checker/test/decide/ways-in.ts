/** Asks for the verdicts on the claims of a case in many ways. */
import { expect } from "vitest";
import { type Claim, isLiveness } from "../../../../spec/claim.ts";
import type { Model } from "../../../../spec/model.ts";
import { checkAllStates } from "../../../testing/index.ts";
import { isForSets } from "../../decide/steps/diagrams.ts";
import { decide, explore, InputError, judge, type Scenario, withWitnesses } from "../../index.ts";
import type { VerdictName } from "../../state-space/claims.ts";
import { exploreNaively } from "../naive/explore.ts";
import { judgeNaively } from "../naive/liveness.ts";
import { checkAsFile } from "./command-line.ts";
import { createClock, decideBeyondBounds, decideQuickly, withoutBreadth } from "./quick.ts";
import type { Case } from "./random-case.ts";
import { sharings, writeClaims } from "./write-claims.ts";

/** One verdict on one claim. */
export interface Answer {
  readonly way: string;
  /** Says which statement the claim was written from. */
  readonly key: string;
  readonly kind: Claim["kind"];
  readonly verdict: VerdictName;
  /** The search that has decided, if `decide` has chosen one. */
  readonly decidedBy?: string | undefined;
}

interface Named {
  readonly claim: string;
  readonly verdict: VerdictName;
  readonly decidedBy?: string;
}

/** A case with more states is left out. */
const mostStates = 300;

/** The verdicts of the naive checker; `null` if there are too many states. */
export function askNaively(given: Case): readonly Answer[] | null {
  const model = withClaims(given, writeClaims(given, "shared"));
  const found = exploreNaively(model, given.scenario, { limit: mostStates });
  if (found === null) return null;
  const ofRuns = judgeNaively(model, given.scenario, { limit: mostStates })!;
  const others = found.verdicts.filter(({ claim }) => !ofRuns.some((one) => one.claim === claim));
  return listAnswers("the naive checker", model, [...ofRuns, ...others]);
}

/** Explores each claim alone, and then all claims together in other orders, under other names and with shared parts. */
export function askInEveryForm(given: Case): readonly Answer[] {
  const ask = (way: string, claims: readonly Claim[]): readonly Answer[] => {
    const model = withClaims(given, claims);
    return listAnswers(`explore, ${way}`, model, explore(model, given.scenario).verdicts);
  };
  const shared = writeClaims(given, "shared");
  return [
    ...writeClaims(given, "copied").flatMap((claim) => ask("alone", [claim])),
    ...sharings.flatMap((sharing) => ask(sharing, writeClaims(given, sharing))),
    ...ask("backwards", shared.toReversed()),
    ...ask("three of them", disguise(given).claims.slice(0, 3)),
    ...ask("disguised", disguise(given).claims),
  ];
}

/** Asks the entries that search all states of the scenario, and no others. */
export async function askEveryEntry(given: Case): Promise<readonly Answer[]> {
  const { scenario } = given;
  const model = disguise(given);
  const names = model.claims.map(({ name }) => name);
  const decision = decide(model, scenario);
  const { failed, open } = judge(decision, { demanded: names });
  const listNames = (verdict: VerdictName): readonly string[] =>
    names.filter((name) => decision.verdicts.some((one) => one.claim === name && one.verdict === verdict));
  expect(failed.map(({ claim }) => claim)).toEqual(listNames("violated"));
  expect(open.map(({ claim }) => claim)).toEqual(listNames("undecided"));

  const chosen = names.slice(0, 2);
  const tested = chosen.flatMap((claim) => askTesting(model, scenario, claim).map((verdict) => ({ claim, verdict })));
  const checked = await checkAsFile(model, scenario, [], createClock(1));
  const selection = ["--recovers", ...chosen.flatMap((name) => ["--claim", name])];
  const selected = await checkAsFile(model, scenario, selection, createClock(1));
  const ofChosen = chosen.map((name) => selected.verdicts.find(({ claim }) => claim === name)!);
  expect(checked.verdicts.map(({ claim }) => claim)).toEqual(decision.verdicts.map(({ claim }) => claim));
  return [
    ...listAnswers("decide", model, decision.verdicts),
    ...listAnswers("checkAllStates", model, tested),
    ...listAnswers("check", model, checked.verdicts),
    ...listAnswers("check --recovers --claim", model, ofChosen),
  ];
}

/** Decides the claims about infinite runs together on diagrams. `decide` keeps that result only if all of them hold. */
export function askDiagrams(given: Case): readonly Answer[] {
  const model = withClaims(given, writeClaims(given, "shared").filter(isForSets));
  if (model.claims.length === 0 || "inflight" in given.scenario.bounds) return [];
  const { verdicts } = explore(model, given.scenario, { strategy: "diagrams" });
  return listAnswers("explore on diagrams", model, verdicts);
}

/** Makes `decide` begin with its other searches. With epochs, it also searches beyond the bound on them. */
export function askOtherSearches(given: Case): readonly Answer[] {
  const { scenario } = given;
  const model = disguise(given);
  const askEarly = (way: string, claims: readonly Claim[], where: Scenario): readonly Answer[] => {
    if (claims.length === 0) return [];
    const { verdicts } = decideQuickly(withClaims(given, claims), where, withoutBreadth);
    return listAnswers(`decide early, ${way}`, model, verdicts);
  };
  const forDiagrams = model.claims.filter(isForSets);
  const finite = model.claims.filter((claim) => !isLiveness(claim));
  // The other searches get no early turn while a claim about infinite runs needs the first one.
  const early = [
    ...askEarly("states and steps", finite, scenario),
    ...askEarly("infinite runs", forDiagrams, scenario),
    ...forDiagrams.flatMap((claim) => askEarly("an infinite run alone", [claim], scenario)),
  ];
  if (model.epochs === undefined || "inflight" in scenario.bounds) return early;
  // If even the gaps grow without end, each search takes seconds. The needles in drift.ts cover that.
  const unbounded = { ...scenario, bounds: {} };
  if (exploreNaively(model, unbounded, { relativeEpochs: true, limit: mostStates }) === null) return early;
  return [
    ...early,
    ...askEarly("all epochs", model.claims, unbounded),
    ...listAnswers("decide beyond the bounds", model, decideBeyondBounds(model, scenario).verdicts),
  ];
}

/** The model with the other order and the other names of a case. */
function disguise(given: Case): Model {
  const claims = writeClaims(given, given.sharing, given.names);
  const reordered = given.order.map((i) => claims[i]!);
  return withClaims(given, reordered);
}

/** Without requests in the scenario, the model declares none. Otherwise `decide` would try some. */
function withClaims({ model, scenario }: Case, claims: readonly Claim[]): Model {
  const { requests: _, ...rest } = model;
  return { ...(scenario.requests > 0 ? model : rest), claims };
}

/** No verdict if the claim was not tested: the function then throws, although the claim holds. */
function askTesting(model: Model, { nodes, bounds, ...faults }: Scenario, claim: string): readonly VerdictName[] {
  try {
    const { verdicts } = checkAllStates(model, { nodes, bounds, faults, claims: [claim] });
    return [verdicts.find((one) => one.claim === claim)!.verdict];
  } catch (error) {
    if (error instanceof InputError && error.code === "testing-undecided")
      return error.message.startsWith("no verdict on") ? ["undecided"] : [];
    if (String(error).includes("Violated: ")) return ["violated"];
    throw error;
  }
}

function listAnswers(way: string, { claims }: Model, verdicts: readonly Named[]): readonly Answer[] {
  const all = withWitnesses(claims);
  return verdicts.map(({ claim, verdict, decidedBy }) => {
    const { words, kind } = all.find(({ name }) => name === claim)!;
    return { way, key: words, kind, verdict, decidedBy };
  });
}
