/** Claims about the synod. */
import type { Claim, StateClaim, StepClaim } from "../../claim.ts";
import { atMostOneLeads, followersAgree } from "../../claims/election.ts";
import { everythingBut } from "../../crisis.ts";
import { synodClaimsAt } from "./shared-claims.ts";
import type { Synod } from "./vocabulary.ts";

const claims = synodClaimsAt<Synod>((synod) => ({ epoch: 1, synod }));

/** Claims that two different values are never chosen. */
export const synodAgreement: StateClaim<Synod> = claims.agreement;

/** Claims that a process is chosen only if it proposed itself. */
export const synodValidity: StateClaim<Synod> = claims.validity;

/** Claims that two different values are never proposed in one ballot. */
export const synodOneValuePerBallot: StateClaim<Synod> = claims.oneValuePerBallot;

/** Claims that once a value is chosen, every later proposal has the same value. */
export const synodChosenStaysChosen: StateClaim<Synod> = claims.chosenStaysChosen;

/** Claims that a proposer proposes the value that was accepted last. */
export const synodValueRule: StateClaim<Synod> = claims.valueRule;

/** Claims that if any process learns a value, a quorum has accepted it in one ballot. */
export const synodOnlyChosenIsLearned: StateClaim<Synod> = claims.onlyChosenIsLearned;

/** Claims that an acceptor accepts no proposal lower than its promise. */
export const synodPromisesAreKept: StepClaim<Synod> = claims.promisesAreKept;

/** Claims that an acceptor never forgets a promise. */
export const synodPromisesNeverGoBack: StepClaim<Synod> = claims.promisesNeverGoBack;

/** Claims that a learner never changes its mind. */
export const synodLearnedStaysLearned: StepClaim<Synod> = claims.learnedStaysLearned;

/** Claims that at most one process considers itself chosen. */
export const atMostOneOfSynodLeads: Claim<Synod> = atMostOneLeads(everythingBut("amnesia", "lost write"));

/** Claims that two processes never know different chosen processes. */
export const synodLearnersAgree: Claim<Synod> = followersAgree();

/** Every claim about the synod. */
export const synodClaims: readonly Claim<Synod>[] = [
  synodAgreement,
  synodValidity,
  synodOneValuePerBallot,
  synodChosenStaysChosen,
  synodValueRule,
  synodOnlyChosenIsLearned,
  synodPromisesAreKept,
  synodPromisesNeverGoBack,
  synodLearnedStaysLearned,
  atMostOneOfSynodLeads,
  synodLearnersAgree,
];
