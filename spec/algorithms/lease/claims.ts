/** Claims about the lease. */
import { always, type Claim, monotone, type StateClaim, type StepClaim, sometimes } from "../../claim.ts";
import { atMostOneLeads, followersAgree, oneLeaderPerEpoch, somebodyLeads } from "../../claims/election.ts";
import { crashOfCandidate } from "../../claims/store.ts";
import { type Crisis, everythingBut, leaderCrash } from "../../crisis.ts";
import { titled } from "../../titles.ts";
import { leads, type View } from "../../world.ts";
import type { Lease } from "./vocabulary.ts";

/**
 * The premises of all claims that depend on time: clocks run at the same speed, no process is
 * paused, and no message is both late and duplicated.
 */
const whereClocksAgree: readonly Crisis[] = [
  ...everythingBut("asynchrony", "pause", "fast clock", "amnesia", "lost write"),
  {
    name: "late messages that arrive once",
    words: "messages are late, are lost or overtake each other, and processes crash and return",
    hazards: ["delay", "loss", "reordering", "partition", "missing link", "crash", "restart", "torn step"],
    times: "any number of times",
  },
];

/** Claims that at most one process leads, if clocks agree and the grantor's disk keeps what it wrote. */
export const atMostOneHolderLeads: Claim<Lease> = atMostOneLeads(whereClocksAgree);

/** Claims that no process leads in an epoch that was not granted. */
export const leadersWereGranted: StateClaim<Lease> = always<Lease>(
  "leaders were granted",
  ({ processes }) => {
    const granted = grantedEpoch(processes);
    return granted === null || processes.every((view) => !leads(view) || (view.leadership.epoch ?? 0) <= granted);
  },
  {
    ...titled("leaders were granted", "no leader is ahead of the grantor"),
    words: "No process leads in an epoch later than the grantor's latest.",
    formula: "□ ∀p: leader(p) = p ⇒ epoch(p) ≤ epoch(grantor)",
    under: everythingBut("amnesia", "lost write"),
    witness: somebodyLeads,
    relativeEpochs: true,
    saturation: 2,
  },
);

/** Claims that the grantor's epochs only increase, unless its disk is lost. */
export const grantsAreNumberedUpwards: StepClaim<Lease> = monotone<Lease>(
  "grants are numbered upwards",
  ({ state }) => (state?.role === "grantor" ? state.epoch : null),
  {
    words: "The epoch of the grantor never decreases, not even after a crash.",
    formula: "□ epoch′(grantor) ≥ epoch(grantor)",
    under: everythingBut("amnesia", "lost write"),
    witness: somebodyLeads,
    source: "Chubby (Burrows, 2006), section 2.4: sequencers, so that a server can refuse a former holder",
    relativeEpochs: true,
    saturation: 2,
  },
);

/** Shows that another process can get the lease: after a crash a second one leads. */
export const theLeasePassesOn: StateClaim<Lease> = sometimes<Lease>(
  "the lease passes on",
  ({ processes, faults }) =>
    faults.crashes > 0 && processes.some((view) => leads(view) && (view.leadership.epoch ?? 0) > 1),
  {
    ...titled("the lease passes on", "a new lease follows a crash"),
    words: "After a crash a process leads in a later epoch.",
    formula: "EF ∃p: leader(p) = p ∧ epoch(p) > 1",
    under: [leaderCrash],
    needs: crashOfCandidate,
    relativeEpochs: true,
  },
);

/** Every claim about the lease. */
export const leaseClaims: readonly Claim<Lease>[] = [
  oneLeaderPerEpoch(),
  atMostOneHolderLeads,
  leadersWereGranted,
  followersAgree(),
  grantsAreNumberedUpwards,
  theLeasePassesOn,
];

/** The latest epoch that the grantor has granted; `null` if it cannot be seen. */
function grantedEpoch(processes: readonly View<Lease>[]): number | null {
  const grantor = processes.find(({ state }) => state?.role === "grantor")?.state;
  return grantor?.role === "grantor" ? grantor.epoch : null;
}
