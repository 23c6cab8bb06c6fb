/** A protocol may have no claim about its leaders. A split brain must not pass in silence then. */
import { atMostOneLeads, oneLeaderPerEpoch } from "../../../spec/claims/election.ts";
import { epochsTellLeadersApart } from "../../../spec/claims/fencing.ts";
import type { Model } from "../../../spec/model.ts";
import { changed } from "../../catalogue/entry.ts";
import { leadersClaims } from "../../catalogue/leaders.ts";
import { isException } from "../../checker/explore/exception.ts";
import { type Decision, explore, type Limits, type Verdict } from "../../checker/index.ts";
import { safetyIn } from "../../matrix/cell.ts";

/** This search must not make a small check slow. `matrix` and `--claim at-most-one-leads` give a verdict. */
const mostStates = 20_000;

/**
 * Whether a short search finds what the matrix calls *two*. It is left out if a verdict already answers that, and for
 * a program in another process, whose steps are slow.
 */
export function findSplitBrain(
  model: Model,
  decision: Decision,
  { signal }: Required<Pick<Limits, "signal">>,
): boolean {
  const { scenario, parameters, verdicts, foreign } = decision;
  // The `leadership` of a lock or a queue takes no argument.
  if (foreign === true || model.protocol.leadership.length === 0 || verdicts.some(isAboutLeaders)) return false;
  const maxStates = Math.min(mostStates, 2 * decision.states);
  const options = { parameters, signal, maxStates, traces: false, findsGrowth: false };
  try {
    return safetyIn(explore(changed(model, { claims: leadersClaims() }), scenario, options).verdicts).word === "two";
  } catch (error) {
    // The decision may have left out that step. A warning must not replace its verdicts.
    if (isException(error)) return false;
    throw error;
  }
}

function isAboutLeaders({ claim, notTested }: Verdict): boolean {
  const names = [atMostOneLeads().name, oneLeaderPerEpoch().name, epochsTellLeadersApart().name];
  return names.includes(claim) && notTested === undefined;
}
