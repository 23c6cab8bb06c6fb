/**
 * The second half of recovery, for `check --recovers` and the matrix of a user: whether a store accepts the leader that stays.
 *
 * @remarks
 * These claims have a history variable, which rules out merged gaps between epochs. Where epochs may drift apart, they
 * follow from two others, as in the recorded matrix: no leader stays behind an epoch that is known, and every epoch that had a
 * leader is known. The second has a history variable, too, so it is only checked within bounds.
 */

import type { Claim } from "../../spec/claim.ts";
import { ledEpochsAreKnown } from "../../spec/claims/fencing.ts";
import { oneLeadsForGood } from "../../spec/claims/recovery.ts";
import type { Model } from "../../spec/model.ts";
import { changed } from "../catalogue/entry.ts";
import { steppingDownClaims } from "../catalogue/leaders.ts";
import {
  addEvidence,
  answering,
  isRefusal,
  mayDrift,
  replaceResults,
  usualStatesOfACell,
} from "../checker/decide/index.ts";
import { isClaimedIn, lacksNeed } from "../checker/explore/tested.ts";
import {
  type ClaimResult,
  configurationsOf,
  type DecideOptions,
  type Decision,
  type Progress,
  type Scenario,
  type Verdict,
} from "../checker/index.ts";
import { allowShortcut } from "../checker/reduction/epochs/allowed.ts";
import { findMeasure } from "../checker/semantics/measures.ts";

/** What is decided. */
export interface RecoveryQuestion {
  readonly model: Model;
  readonly scenario: Scenario;
  readonly options: DecideOptions;
  /** For each process in turn, the claim that it does not stay a refused leader. */
  readonly refused: readonly Claim[];
  /** The model's default bounds. */
  readonly bounds: Scenario["bounds"];
}

/** The limit of the search for a forgotten epoch, if the model has no bounds. */
const withoutBounds = { bounds: { spread: 2 }, maxStates: 2_000_000 } as const;

/** Decides the claims of `--recovers`. Yields progress. */
export function* decideWithAcceptance(question: RecoveryQuestion): Generator<Progress, Decision> {
  const { model, scenario, options, refused } = question;
  const search = (asked: Model): Generator<Progress, Decision> => answering(asked, scenario, options);
  const names = refused.map(({ name }) => name);
  const outdated = listStandIns(refused);
  const isCutOff = mayDrift(scenario) || scenario.crashes > 0 || scenario.links !== null;
  const isChosen = options.relativeEpochs === true || options.strategy !== undefined;
  const mayMerge = !isChosen && isCutOff && allowShortcut("merged gaps", model, scenario, outdated) !== null;
  if (!mayMerge && options.saturation === undefined) return dropNeedless(yield* search(model), names);

  const claims = model.claims.map((claim) => outdated.find(({ name }) => name === claim.name) ?? claim);
  options.graphs?.expect(changed(model, { claims: refused }));
  const first = yield* search(changed(model, { claims }));
  const isMerged = ({ evidence }: ClaimResult): boolean =>
    evidence.shows === "all" && evidence.saturation !== undefined;
  const standIns = first.verdicts.filter(({ claim }) => names.includes(claim));
  if (standIns.every((one) => one.verdict === "holds" && lacksNeed(one))) return dropNeedless(first, names);
  const triesRequests = (first.requests?.tried ?? 0) > 0;
  const inGraph = readGraphs(question, standIns);
  const known = inGraph ?? (standIns.every(isMerged) ? yield* decideKnown(question, triesRequests) : null);
  const configurations = configurationsOf(model, scenario.nodes, first.parameters);
  const weaken = ({ claim, kind, liveness, withRequests, evidence }: ClaimResult): ClaimResult => {
    const asked = refused[names.indexOf(claim)]!;
    const about = { claim, kind, under: asked.under, claimed: isClaimedIn(asked, { scenario, configurations }, model) };
    if (known === null) return addEvidence({ ...about, verdict: "undecided" }, evidence);
    // The claim follows from two others, so both must hold with the requests.
    const most = Math.min(withRequests?.withinBounds ?? 0, known.requests);
    const counts = withRequests && { withRequests: { same: Math.min(withRequests.same, most), withinBounds: most } };
    const verdict = known === inGraph ? "holds" : "holds within bounds";
    const shown = verdict === "holds" ? undefined : ({ shows: "bounded", chosenBy: "model" } as const);
    return addEvidence({ ...about, ...counts, verdict, liveness: { ...liveness!, vacuous: null } }, evidence, shown);
  };
  const weakened = replaceResults(first, standIns.map(weaken));
  if (inGraph !== null) return weakened;
  if (known !== null) return { ...weakened, acceptedWithin: known.bounds };
  if (options.signal?.aborted === true) return { ...weakened, stopped: "interrupted" };

  const { saturation: _, onVerdicts: __, ...unmerged } = options;
  const exact = yield* answering(model, scenario, { ...unmerged, claims: names });
  const stopped = exact.stopped === "interrupted" ? exact.stopped : weakened.stopped;
  return dropNeedless(replaceResults({ ...weakened, stopped }, exact.verdicts), names);
}

/** For each claim that a process does not stay a refused leader, one of the same name without a history variable. */
export function listStandIns(refused: readonly Claim[]): readonly Claim[] {
  return steppingDownClaims(refused.length, false).map((claim, i) => ({
    ...claim,
    ...("fairness" in refused[i]! && { fairness: refused[i].fairness }),
    name: refused[i]!.name,
  }));
}

/** Within which bounds, and with how many further requests, every epoch that had a leader stays known. */
interface Known {
  readonly bounds: Scenario["bounds"];
  readonly requests: number;
}

/**
 * What the graphs in all epochs say about the real claims; `null` unless they have said yes to all of them, and with a
 * request if the stand-ins have had one.
 */
function readGraphs(
  { model, scenario, options, refused }: RecoveryQuestion,
  standIns: readonly Verdict[],
): Known | null {
  if (!standIns.every(({ verdict }) => verdict === "holds")) return null;
  const most = Math.min(...standIns.map(({ withRequests }) => withRequests?.withinBounds ?? 0));
  for (let requests = most; requests >= Math.min(1, most); requests--) {
    const asked = { ...scenario, requests: Math.max(scenario.requests, requests) };
    const holdsWith = (links: Scenario["links"]): boolean => {
      const answer = options.graphs?.read({ model, scenario: { ...asked, links }, claims: refused, options });
      return answer?.search.verdicts.filter(({ notTested }) => notTested === undefined).length === refused.length;
    };
    if ((options.linkPlacements ?? [scenario.links]).every(holdsWith)) return { bounds: {}, requests };
  }
  return null;
}

/** Decides whether every epoch that had a leader stays known; `null` if that is false or undecided. */
function* decideKnown(question: RecoveryQuestion, triesRequests: boolean): Generator<Progress, Known | null> {
  const { model, scenario } = question;
  const { linkPlacements } = question.options;
  const { parameters, signal, memory, effort = "check", maxStates: limit = usualStatesOfACell } = question.options;
  // In a matrix, this search keeps to the effort of the others.
  const isLow = effort === "glance" || (effort === "cell" && limit < usualStatesOfACell);
  const maxStates = Math.min(withoutBounds.maxStates, isLow ? limit : withoutBounds.maxStates);
  const { spread: _, ...given } = { ...question.bounds, ...scenario.bounds } as Scenario["bounds"];
  const hasBounds = Object.keys(given).some((name) => findMeasure(model, name) !== undefined);
  const bounds = hasBounds ? given : { ...given, ...withoutBounds.bounds };
  // A forgotten epoch is below that of every leader, so a store refuses nobody for it.
  const asked = changed(model, { claims: [{ ...ledEpochsAreKnown([]), mayForget: true }] });
  try {
    const found = yield* answering(
      asked,
      { ...scenario, bounds },
      {
        ...{ parameters, triesRequests, linkPlacements, ...(signal && { signal }), ...(memory && { memory }) },
        ...(!hasBounds && { relativeEpochs: true, maxStates }),
        ...(effort !== "check" && { maxStates }),
      },
    );
    const { verdict, withRequests } = found.verdicts[0]!;
    return verdict.startsWith("holds") ? { bounds, requests: withRequests?.withinBounds ?? 0 } : null;
  } catch (error) {
    if (isRefusal(error)) return null;
    throw error;
  }
}

/**
 * A store cannot refuse the leaders of a protocol without epochs. If a leader is known to stay beyond the bounds, it is
 * not enough that no leader has an epoch within them.
 */
function dropNeedless(decision: Decision, names: readonly string[]): Decision {
  const staysInAll = decision.verdicts.some(
    ({ claim, verdict }) => claim === oneLeadsForGood().name && verdict === "holds",
  );
  const isNeedless = (one: Verdict): boolean =>
    names.includes(one.claim) && lacksNeed(one) && (one.verdict === "holds" || !staysInAll);
  return { ...decision, verdicts: decision.verdicts.filter((verdict) => !isNeedless(verdict)) };
}
