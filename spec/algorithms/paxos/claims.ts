/** Claims about the election by Paxos. */
import type { Claim, StateClaim, StepClaim } from "../../claim.ts";
import { atMostOneLeads, epochsNeverGoBack, followersAgree, oneLeaderPerEpoch } from "../../claims/election.ts";
import { calm, duplicatedMessage, leaderCrash, lostMessage, reorderedMessages } from "../../crisis.ts";
import { synodClaimsAt } from "../synod/shared-claims.ts";
import type { Paxos } from "./vocabulary.ts";

const claims = synodClaimsAt<Paxos>((state) => state);

/** Claims that no epoch ever has two leaders. */
export const oneLeaderPerPaxosEpoch: Claim<Paxos> = oneLeaderPerEpoch();

/** Claims that two processes never know different leaders of the same epoch. */
export const paxosFollowersAgree: Claim<Paxos> = followersAgree();

const neverBack = { ...epochsNeverGoBack<Paxos>(({ epoch }) => epoch), relativeEpochs: true };

/**
 * Claims that the epoch of a process never decreases. The witness needs a crash, since otherwise
 * the first epoch never ends.
 */
export const paxosEpochsNeverGoBack: Claim<Paxos> = {
  ...neverBack,
  witness: { ...neverBack.witness!, under: [leaderCrash] },
};

/**
 * Claims that at most one process leads, if heartbeats arrive before the timer `silence` fires.
 *
 * @remarks
 * Paxos only guarantees one leader per epoch. A leader that has been replaced may not know it yet,
 * and neither may one that restarts and finds on its disk that it leads.
 */
export const atMostOneOfPaxosLeads: Claim<Paxos> = atMostOneLeads([
  calm,
  leaderCrash,
  lostMessage,
  duplicatedMessage,
  reorderedMessages,
]);

/** Claims that two different leaders are never chosen for one epoch. */
export const paxosAgreement: StateClaim<Paxos> = claims.agreement;

/** Claims that a process is chosen for an epoch only if it proposed itself. */
export const paxosValidity: StateClaim<Paxos> = claims.validity;

/** Claims that two different values are never proposed in one ballot of an epoch. */
export const paxosOneValuePerBallot: StateClaim<Paxos> = claims.oneValuePerBallot;

/** Claims that once a value is chosen in an epoch, every later proposal there has the same value. */
export const paxosChosenStaysChosen: StateClaim<Paxos> = claims.chosenStaysChosen;

/** Claims that a proposer proposes the value that was accepted last in its epoch. */
export const paxosValueRule: StateClaim<Paxos> = claims.valueRule;

/** Claims that if any process knows a leader, a quorum has accepted this leader in one ballot. */
export const paxosOnlyChosenIsLearned: StateClaim<Paxos> = claims.onlyChosenIsLearned;

/** Claims that an acceptor accepts no proposal lower than its promise. */
export const paxosPromisesAreKept: StepClaim<Paxos> = claims.promisesAreKept;

/** Claims that an acceptor never forgets a promise within an epoch. */
export const paxosPromisesNeverGoBack: StepClaim<Paxos> = claims.promisesNeverGoBack;

/** Claims that a process never changes its mind about the leader of an epoch. */
export const paxosLearnedStaysLearned: StepClaim<Paxos> = claims.learnedStaysLearned;

/** Every claim about the election by Paxos. */
export const paxosClaims: readonly Claim<Paxos>[] = [
  oneLeaderPerPaxosEpoch,
  paxosFollowersAgree,
  paxosEpochsNeverGoBack,
  atMostOneOfPaxosLeads,
  paxosAgreement,
  paxosValidity,
  paxosOneValuePerBallot,
  paxosChosenStaysChosen,
  paxosValueRule,
  paxosOnlyChosenIsLearned,
  paxosPromisesAreKept,
  paxosPromisesNeverGoBack,
  paxosLearnedStaysLearned,
];
