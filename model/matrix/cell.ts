/** The two answers of a cell of the matrix, from verdicts: how many can lead at once, and whether it recovers. */
import { atMostOneLeads, oneLeaderPerEpoch, somebodyLeads } from "../../spec/claims/election.ts";
import { epochsTellLeadersApart } from "../../spec/claims/fencing.ts";
import { oneCanLeadAgain, oneLeadsAgainAndAgain, oneLeadsForGood } from "../../spec/claims/recovery.ts";
import { findCrisis, isIncludedIn } from "../catalogue/crises.ts";
import { isSteppingDown } from "../catalogue/leaders.ts";
import type { Verdict, VerdictName } from "../checker/index.ts";

export type Found = Pick<Verdict, "claim" | "verdict">;

/** How many can lead at once. `marks.ts` says what each word means. */
export interface SafetyAnswer {
  readonly word: "one" | "fenced" | "two" | "one or fenced" | "fenced or two" | "undecided" | "not tested";
  /** Whether a proof says that it is no worse, for any number of processes. */
  readonly isProved: boolean;
  /** Whether it may be worse beyond the bounds. */
  readonly isWithinBounds: boolean;
  /**
   * Whether it is favourable, but outside the premises of safe writes, or of the claim that its word stands for.
   *
   * @remarks
   * *One* is in brackets outside the premises of *at most one leads*. *One* and *fenced* are also in brackets outside
   * the premises of *one leader per epoch*, or else of *at most one leads*, or else of all safety claims, unless *at
   * most one leads* is promised for any amount of the fault. A built-in algorithm also gets brackets if more of the
   * same fault is known to give *two*. A proved answer has none. See `model/catalogue/promised.ts`.
   */
  readonly isInBrackets: boolean;
  /** The claim whose counterexample shows why it is not better; `null` if there is none. */
  readonly because: string | null;
}

/** Whether one process leads for good after the last fault, in an epoch that a store accepts. */
export interface RecoveryAnswer {
  readonly word: "recovers" | "loops" | "stuck" | "refused" | "undecided";
  /** Whether it may be worse beyond the bounds. */
  readonly isWithinBounds: boolean;
  /** What is known although the word is `undecided`. Tables show this instead. */
  readonly outlook?: "can recover" | "may loop";
  /** The claim whose counterexample shows why it does not recover; `null` if there is none. */
  readonly because: string | null;
}

/** The verdicts that decide a cell of the matrix. */
export interface CellVerdicts {
  readonly crisis: string;
  /** On the claims about states. A claim may be there twice, if it was refuted beyond the bounds. */
  readonly safety: readonly Found[];
  readonly runs: readonly Found[];
  /** Whether `runs` were decided on all states within their bounds. */
  readonly isWhole: boolean;
  /** Whether what holds within the bounds says nothing, since no leader is replaced within them. */
  readonly isUnearned: boolean;
  /** The claim about the number of leaders that is proved: see `proved.ts`. */
  readonly proved?: string | undefined;
}

/** The verdicts that decide how many can lead. */
export interface SafetyVerdicts extends Pick<CellVerdicts, "crisis" | "safety" | "isUnearned" | "proved"> {
  /** Whether the protocol promises safe writes here: see `promised.ts`. */
  readonly isPromised: boolean;
  /** Whether it promises that at most one leads; as `isPromised` by default. */
  readonly isOnePromised?: boolean;
  /** Whether the search for one term has lifted the bounds of *fenced*: see `watched.ts`. */
  readonly isFencedInAllTerms?: boolean;
}

const [alone, apart] = [atMostOneLeads().name, epochsTellLeadersApart().name];

/**
 * How many can lead at once. A counterexample under a milder crisis counts, too, and outweighs a proof.
 *
 * @param row - the cells of the same protocol
 */
export function decideSafety(cell: SafetyVerdicts, row: readonly SafetyVerdicts[] = []): SafetyAnswer {
  const milder = row.filter(({ crisis }) => isIncludedIn(findCrisis(crisis), findCrisis(cell.crisis)));
  const verdictOn = (claim: string): VerdictName =>
    milder.some(({ safety }) => findViolated(safety, claim)) ? "violated" : readVerdict(cell, cell.safety, claim);
  const answer = (word: SafetyAnswer["word"], because: string | null): SafetyAnswer => {
    return { word, isProved: false, isWithinBounds: false, isInBrackets: false, because };
  };
  const { isPromised, isOnePromised = isPromised } = cell;
  const favour = (word: SafetyAnswer["word"], verdict: VerdictName, isProved: boolean): SafetyAnswer => ({
    ...answer(word, word === "fenced" ? alone : null),
    isProved,
    isWithinBounds: !isProved && verdict === "holds within bounds",
    isInBrackets: !isProved && !(word === "one" ? isOnePromised : isPromised),
  });
  const [one, searched] = [verdictOn(alone), verdictOn(apart)];
  const fenced = cell.isFencedInAllTerms === true && searched === "holds within bounds" ? "holds" : searched;
  const isFencedProved = cell.proved === oneLeaderPerEpoch().name && fenced !== "violated";
  if (one === "violated") {
    if (fenced === "violated") return answer("two", apart);
    return fenced === "undecided" && !isFencedProved
      ? answer("fenced or two", alone)
      : favour("fenced", fenced, isFencedProved);
  }
  if (findViolated(cell.safety, somebodyLeads.name)) return answer("not tested", null);
  if (one !== "undecided" || cell.proved === alone) return favour("one", one, cell.proved === alone);
  return answer(isFencedProved ? "one or fenced" : "undecided", null);
}

/**
 * The verdicts on how many lead in all runs of a cell. What holds only in those without requests holds within bounds.
 *
 * @param requested - the verdicts that include the runs with requests, if these were asked
 */
export function addRequests(plain: readonly Found[], requested: readonly Found[] | undefined): readonly Found[] {
  if (requested === undefined) return plain;
  const changed = [alone, apart].flatMap((claim): readonly Found[] => {
    const [before, verdict] = [plain, requested].map((all) => readVerdict({ isUnearned: false }, all, claim));
    if (verdict === "violated" || verdict === "holds") return [{ claim, verdict }];
    return before === "holds" ? [{ claim, verdict: "holds within bounds" }] : [];
  });
  return [...changed, ...plain];
}

/** How many can lead at once by the verdicts of one search, without proofs or other cells. */
export function safetyIn(safety: readonly Found[]): Pick<SafetyAnswer, "word" | "because"> {
  return decideSafety({ crisis: "calm", safety, isUnearned: false, isPromised: true });
}

/** The verdicts that decide whether a cell recovers. */
export interface RecoveryVerdicts extends Pick<CellVerdicts, "isUnearned"> {
  /** Those of the search for recovery. */
  readonly recovery: readonly Found[];
  /** Those of the other searches of the cell. */
  readonly others: readonly Found[];
  /** Whether leaders may have epochs even if no search has looked for a refused one. */
  readonly hasEpochs: boolean;
  /** Whether the fault lasts fewer ticks than for safety; `false` by default. */
  readonly isMilder?: boolean;
  /** Whether the bounds of the search for recovery let a leader be replaced; `false` by default. */
  readonly hasWideBounds?: boolean;
}

/** Whether a cell recovers. */
export function decideRecovery(cell: RecoveryVerdicts): RecoveryAnswer {
  const { recovery, others, hasEpochs } = cell;
  const refused = [...recovery, ...others].find(
    ({ claim, verdict }) => isSteppingDown(claim) && verdict === "violated",
  );
  const failures = [
    ["stuck", findViolated(recovery, oneCanLeadAgain().name)],
    ["refused", refused],
    ["loops", findViolated(recovery, oneLeadsAgainAndAgain().name) ?? findViolated(recovery, oneLeadsForGood().name)],
  ] as const;
  const [word, failed] = failures.find(([, found]) => found !== undefined) ?? [];
  if (word !== undefined) return { word, isWithinBounds: false, because: failed!.claim };

  const stepping = recovery.filter(({ claim }) => isSteppingDown(claim));
  const isAccepted = stepping.length === 0 ? !hasEpochs : stepping.every(({ verdict }) => verdict.startsWith("holds"));
  const isBounded = stepping.some(({ verdict }) => verdict !== "holds");
  const stays = readVerdict(cell, recovery, oneLeadsForGood().name) === "holds";
  if (stays && isAccepted)
    return { word: "recovers", isWithinBounds: isBounded || cell.isMilder === true, because: null };
  const hasWayBack =
    cell.hasWideBounds === true && readVerdict(cell, recovery, oneCanLeadAgain().name).startsWith("holds");
  return { word: "undecided", isWithinBounds: false, because: null, ...(hasWayBack && { outlook: "can recover" }) };
}

/** The verdict that a claim is violated, if there is one. */
export function findViolated(all: readonly Found[], name: string): Found | undefined {
  return all.find(({ claim, verdict }) => claim === name && verdict === "violated");
}

/** The verdict on a claim. What holds within bounds that were not earned is undecided. */
export function readVerdict(
  { isUnearned }: Pick<CellVerdicts, "isUnearned">,
  all: readonly Found[],
  name: string,
): VerdictName {
  const { verdict = "undecided" } = findViolated(all, name) ?? all.find(({ claim }) => claim === name) ?? {};
  return isUnearned && verdict === "holds within bounds" ? "undecided" : verdict;
}
