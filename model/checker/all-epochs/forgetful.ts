/**
 * Drops the claims that may hold only because their history variable has forgotten old epochs. The rules and the tests
 * are those of relative epochs: see `explore/forgotten.ts`.
 */
import type { Claim } from "../../../spec/claim.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { explore } from "../explore/explore.ts";
import { testForgetting, withholdForgotten } from "../explore/forgotten.ts";
import type { Job } from "../explore/options.ts";
import type { Exploration, Verdict } from "../explore/result.ts";
import { ClaimRefusal } from "../util/errors.ts";
import { isCommon } from "./common-claims.ts";
import { latestLeaders } from "./latest-leaders.ts";

/**
 * Those of some claims that need no forgotten epoch.
 *
 * @param jobs - one for each graph
 */
export function dropForgetful(
  claims: readonly Claim[],
  jobs: readonly Job<Vocabulary>[],
  counts: Exploration,
): readonly Claim[] {
  // The stand-ins notice by themselves if a forgotten epoch comes back.
  const marked = claims.filter(({ history }) => history !== undefined && history !== latestLeaders);
  const withheld = marked.filter((claim) => jobs.some((job) => isWithheld(job, claim)));
  const walked = marked.filter((claim) => !withheld.includes(claim) && !isCommon(claim, counts.scenario.nodes));
  const job = { ...jobs[0]!, claims: walked };
  const isWrong = isRefused(() => testForgetting(job, { ...counts, verdicts: walked.map(assume) }, explore));
  return claims.filter((claim) => !withheld.includes(claim) && !(isWrong && walked.includes(claim)));
}

function isWithheld(job: Job<Vocabulary>, claim: Claim): boolean {
  let verdict = assume(claim);
  const isWrong = isRefused(() => {
    verdict = withholdForgotten(job, claim, verdict, () => undefined);
  });
  return isWrong || verdict.verdict === "undecided";
}

function assume({ name, kind, under }: Claim): Verdict {
  return { claim: name, kind, verdict: "holds", claimed: true, under };
}

function isRefused(test: () => void): boolean {
  try {
    test();
    return false;
  } catch (error) {
    if (error instanceof ClaimRefusal) return true;
    throw error;
  }
}
