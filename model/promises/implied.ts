/** What every election promises, unless its model says otherwise. */
import type { Claim } from "../../spec/claim.ts";
import { epochsTellLeadersApart } from "../../spec/claims/fencing.ts";
import { oneLeadsAgainAndAgain, oneLeadsForGood } from "../../spec/claims/recovery.ts";
import {
  type Crisis,
  calm,
  covers,
  crashAndReturn,
  crises,
  leaderCrash,
  lostMessage,
  partition,
  pausedProcess,
  reorderedMessages,
  transientFaults,
} from "../../spec/crisis.ts";
import type { Model } from "../../spec/model.ts";
import { withClaims } from "../catalogue/leaders.ts";

/**
 * The implied claims that the model of an election lacks.
 *
 * @param recoversUnder - the premises of recovery, if they are not the usual ones
 */
export function listImplied(model: Model, recoversUnder?: readonly Crisis[]): readonly Claim[] {
  // That claim is for a protocol whose leadership moves on by design.
  const rotates = model.claims.some(({ name }) => name === oneLeadsAgainAndAgain().name);
  const implied = [epochsTellLeadersApart([calm]), ...(rotates ? [] : [oneLeadsForGood(recoversUnder)])];
  return withClaims(model, implied).slice(model.claims.length);
}

/** The transient faults from which a built-in algorithm does not recover. A test compares this with its page. */
const fatalFaults: Readonly<Record<string, readonly Crisis[]>> = {
  lelann: [leaderCrash, crashAndReturn, lostMessage, reorderedMessages, partition],
  "chang-roberts": [leaderCrash, crashAndReturn, lostMessage, partition],
  "hirschberg-sinclair": [leaderCrash, crashAndReturn, lostMessage, partition],
  "dolev-klawe-rodeh": [leaderCrash, crashAndReturn, lostMessage, reorderedMessages, partition],
  "itai-rodeh": [leaderCrash, crashAndReturn, lostMessage, partition],
  "garcia-molina": [partition, pausedProcess],
  synod: [leaderCrash, crashAndReturn, partition],
};

/**
 * The usual faults from which all of some built-in algorithms recover, each alone. A copy promises no more than its
 * original.
 */
export function listRecordedPremises(algorithms: readonly string[]): readonly Crisis[] {
  return crises
    .filter(({ hazards }) => covers(transientFaults, { hazards, times: 1 }))
    .filter((crisis) => algorithms.every((algorithm) => !fatalFaults[algorithm]?.includes(crisis)));
}
