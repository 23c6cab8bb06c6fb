/** Makes one decision of the answers to all questions. Each claim gets the worst of its answers. It runs no search. */
import type { Claim } from "../../spec/claim.ts";
import { identifyClaim } from "../../spec/titles.ts";
import { addEvidence, emptySearch, isUntested, leaveUndecided, listReasonsOfRow } from "../checker/decide/index.ts";
import {
  type ClaimResult,
  calmScenario,
  type Decision,
  judge,
  type Reason,
  type Scenario,
  type VerdictName,
} from "../checker/index.ts";
import type { Question, Setting } from "./questions.ts";

/** A decision, and the claims for which it answers a question. */
export interface Answer {
  readonly question: Question;
  readonly claims: readonly string[];
  readonly decision: Decision;
}

/** The answer for one claim under one fault. */
export interface FaultResult {
  readonly claim: string;
  /** The name of the fault, or `calm`. */
  readonly crisis: string;
  readonly scenario: Scenario;
  readonly verdict: VerdictName | "not searched";
  /** Set if the yes is for any number of all faults that keep the disk, at once. */
  readonly isForAll?: true;
}

/** What the random runs have had. */
export interface RandomRuns {
  /** Their numbers of processes. */
  readonly nodes: readonly number[];
  /** Whether some have had several kinds of fault. Those must then be in one premise. */
  readonly mixesFaults: boolean;
  /** The numbers for which the model gives an error. */
  readonly refused: readonly { readonly nodes: number; readonly message: string }[];
  /** The claims that only runs with other parameters have put to a full test. */
  readonly needs: readonly { readonly claim: string; readonly words: string; readonly parameters: object }[];
}

/** The result of a plain `check`. After a violation it has only that verdict, and the scenario of its run. */
export interface PromiseDecision extends Decision {
  readonly promises: readonly FaultResult[];
  readonly randomRuns: RandomRuns;
  /** The names of the claims that the model promises without having them. */
  readonly implied: readonly string[];
}

/** All that was asked and found. */
interface Found {
  readonly questions: readonly Question[];
  readonly answers: readonly Answer[];
  readonly hunts: readonly Decision[];
  readonly randomRuns: RandomRuns;
  readonly isInterrupted: boolean;
}

/** Why the answer for a claim is no pass. */
function listReasons(decision: Decision, name: string): readonly Reason[] {
  const verdicts = decision.verdicts.filter(({ claim, witnessOf }) => claim === name || witnessOf?.includes(name));
  return listReasonsOfRow({ ...decision, verdicts });
}

export function isOpenIn(decision: Decision, name: string): boolean {
  return listReasons(decision, name).length > 0;
}

export function summarise(setting: Setting, found: Found): PromiseDecision {
  const { model, parameters, bounds, nodes = calmScenario.nodes, requests = 0, implied = [] } = setting;
  const { answers, hunts, randomRuns, isInterrupted } = found;
  const decisions = [...new Set([...hunts, ...answers.map(({ decision }) => decision)])];
  const promises = listResults(found);
  const unused = [...new Set(decisions.flatMap((one) => one.unused ?? []))];
  const common = { promises, randomRuns, implied, ...(unused.length > 0 && { unused }) };
  const broken = decisions.find((one) => judge(one).outcome === "failed");
  if (broken !== undefined) return { ...describeFailure(broken), ...common };

  const scenario = { ...calmScenario, nodes, bounds, requests };
  const blank: Decision = {
    ...emptySearch,
    algorithm: model.protocol.name,
    scenario,
    parameters,
    stopped: null,
    verdicts: [],
  };
  const promised = model.claims.filter(({ under }) => under.length > 0);
  const verdicts = promised.map((claim) => ({
    ...(findWorst(claim, found, promises) ?? leaveUnasked(claim, blank)),
    // Its questions have left out the requests that the user has asked for.
    ...(claim.withoutRequests === true && requests > 0 && { withoutRequests: true as const }),
  }));
  const isOpen = [...verdicts, ...promises].some(({ verdict }) => !verdict.startsWith("holds"));
  const collect = <Key extends keyof Decision>(key: Key): Partial<Pick<Decision, Key>> => {
    const value = answers.find(({ decision }) => decision[key] !== undefined)?.decision[key];
    return value === undefined ? {} : ({ [key]: value } as Pick<Decision, Key>);
  };
  const sum = (key: "states" | "transitions"): number => decisions.reduce((all, one) => all + one[key], 0);
  return {
    ...blank,
    states: sum("states"),
    transitions: sum("transitions"),
    stopped: isInterrupted ? "interrupted" : isOpen ? "states" : null,
    verdicts,
    ...common,
    ...(isOpen && collect("growth")),
    ...collect("requests"),
    ...collect("boundWithoutRoom"),
    ...collect("boundsWithoutFailover"),
    ...collect("pauseWithoutFailover"),
    ...collect("contradiction"),
    ...collect("unfollowed"),
    ...collect("unmarked"),
    ...collect("foreign"),
  };
}

/** A claim about states is easier to read than one about infinite runs, and a short run than a long one. */
function describeFailure(decision: Decision): Decision {
  const rate = ({ trace, liveness, steps = 0 }: ClaimResult): readonly number[] => [
    Number(trace === undefined),
    Number(liveness !== undefined),
    steps,
  ];
  const compare = (one: ClaimResult, other: ClaimResult): number =>
    rate(one).flatMap((number, i) => number - rate(other)[i]! || [])[0] ?? 0;
  const first = judge(decision).failed.toSorted(compare)[0]!;
  const { growth: _, covered: __, ...rest } = decision;
  return { ...rest, scenario: first.evidence.scenario, stopped: "violated", verdicts: [first] };
}

function listResults({ questions, answers }: Found): readonly FaultResult[] {
  return questions.flatMap(({ crisis, scenario, claims }) =>
    claims.map(({ name: claim }): FaultResult => {
      const answer = answers.find(
        ({ question, claims }) =>
          question.crisis === crisis && question.scenario.links === scenario.links && claims.includes(claim),
      );
      if (answer === undefined) return { claim, crisis, scenario, verdict: "not searched" };
      const { verdict, evidence } = readResult(answer.decision, claim);
      const isOpen = verdict !== "violated" && isOpenIn(answer.decision, claim);
      const isForAll = verdict === "holds" && evidence.isOneTerm === true;
      const about = { claim, crisis, scenario: answer.question.scenario };
      return { ...about, verdict: isOpen ? "undecided" : verdict, ...(isForAll && { isForAll }) };
    }),
  );
}

/**
 * The result for a claim. It is undecided if any of its runs are, such as those with a request. Bounds that leave no room
 * keep their own reason, since `--smoke` does not accept them.
 */
export function readResult(decision: Decision, name: string): ClaimResult {
  const result = decision.verdicts.find(({ claim }) => claim === name)!;
  const isUnfinished = listReasons(decision, name).some((reason) => reason !== "no room" && reason !== "no failover");
  if (!isUnfinished || result.verdict === "undecided" || result.verdict === "violated") return result;
  const { longWalk, longRun, obstacle = result.withRequests?.obstacle, withRequests } = result;
  const hints = { ...(longWalk && { longWalk }), ...(longRun && { longRun }), ...(obstacle && { obstacle }) };
  return { ...leaveUndecided(result), ...hints, ...(withRequests && { withRequests }) };
}

/** `undefined` if the claim has no answer. */
function findWorst({ name }: Claim, found: Found, promises: readonly FaultResult[]): ClaimResult | undefined {
  const rate = (answer: Answer): number => {
    const { verdict, longWalk, longRun } = readResult(answer.decision, name);
    if ((longWalk ?? longRun) !== undefined) return 4;
    if (verdict === "undecided") return 3;
    return isOpenIn(answer.decision, name) ? 2 : Number(verdict === "holds within bounds");
  };
  const answers = found.answers.filter(({ claims }) => claims.includes(name));
  const results = answers
    .toSorted((one, other) => rate(other) - rate(one))
    .map((one) => readResult(one.decision, name));
  const [first] = results;
  if (first === undefined) return undefined;
  const suspects = found.hunts.flatMap(({ verdicts }) => verdicts).filter(({ claim }) => claim === name);
  const longWalk = first.longWalk ?? suspects.find((one) => one.longWalk)?.longWalk;
  const isWhole = promises.every(({ claim, verdict }) => claim !== name || verdict !== "not searched");
  // A bound that leaves no room has ended its questions, and stays the reason for the result.
  const isOpen = first.verdict === "undecided" || answers.some(({ decision }) => isOpenIn(decision, name));
  const worst = isOpen ? first : isWhole ? joinYeses(first, results) : leaveUndecided(first);
  return { ...worst, ...(longWalk && { longWalk }) };
}

/** A yes reaches only as far as all of its answers do. One fault that tests the claim is enough. */
function joinYeses(worst: ClaimResult, results: readonly ClaimResult[]): ClaimResult {
  const { notTested, liveness, withRequests: _, ...rest } = worst;
  const counts = results.flatMap(({ withRequests }) => withRequests ?? []);
  const findLeast = (of: "same" | "withinBounds"): number => Math.min(...counts.map((one) => one[of]));
  const trackedFields = results.find((one) => one.trackedFields)?.trackedFields;
  const runs = liveness && {
    ...liveness,
    staysAfter: null,
    almostSurely: results.some((one) => one.liveness?.almostSurely),
    vacuous: results.every((one) => one.liveness?.vacuous === liveness.vacuous) ? liveness.vacuous : null,
  };
  return {
    ...rest,
    ...(notTested && results.every(isUntested) && { notTested }),
    ...(runs && { liveness: runs }),
    ...(trackedFields && { trackedFields }),
    ...(counts.length > 0 && { withRequests: { same: findLeast("same"), withinBounds: findLeast("withinBounds") } }),
  };
}

/** The searches have ended before this claim, or no scenario has its premises. */
function leaveUnasked(claim: Claim, blank: Decision): ClaimResult {
  const { kind, under } = claim;
  return addEvidence({ ...identifyClaim(claim), kind, under, claimed: true, verdict: "undecided" }, blank);
}
