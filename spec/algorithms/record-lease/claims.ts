/** Claims about the lease over a record. */
import { always, type Claim, monotone, type StateClaim, type StepClaim, sometimes } from "../../claim.ts";
import { atMostOneLeads, followersAgree, oneLeaderPerEpoch, somebodyLeads } from "../../claims/election.ts";
import { crashOfCandidate } from "../../claims/store.ts";
import { type Crisis, everythingBut, leaderCrash } from "../../crisis.ts";
import type { History } from "../../history.ts";
import { titled } from "../../titles.ts";
import type { ProcessId } from "../../vocabulary.ts";
import { leads } from "../../world.ts";
import type { RecordLease } from "./vocabulary.ts";

/** The premises of all claims that depend on time: clocks run at the same speed, and no process is paused. */
const whereClocksAgree: readonly Crisis[] = everythingBut("asynchrony", "pause", "fast clock", "amnesia", "lost write");

/** Claims that at most one process leads, if clocks agree and the store keeps what it wrote. */
export const atMostOneRecordHolderLeads: Claim<RecordLease> = atMostOneLeads(whereClocksAgree);

/** Claims that no process leads in an epoch that was never written. */
export const leadersWereWritten: StateClaim<RecordLease> = always<RecordLease>(
  "leaders were written",
  ({ processes }) => {
    const store = processes.find(({ state }) => state?.role === "store")?.state;
    if (store?.role !== "store") return true;
    return processes.every((view) => !leads(view) || (view.leadership.epoch ?? 0) <= store.epoch);
  },
  {
    ...titled("leaders were written", "no leader is ahead of the record"),
    words: "No process leads in an epoch later than that of the record.",
    formula: "□ ∀p: leader(p) = p ⇒ epoch(p) ≤ epoch(record)",
    under: everythingBut("amnesia", "lost write"),
    witness: somebodyLeads,
    relativeEpochs: true,
    saturation: 2,
  },
);

/** Claims that the epoch of the record only increases, as long as the store keeps what it wrote. */
export const recordedEpochsGrow: StepClaim<RecordLease> = monotone<RecordLease>(
  "recorded epochs grow",
  ({ state }) => (state?.role === "store" ? state.epoch : null),
  {
    words: "The epoch of the record never decreases, not even after a restart of the store.",
    formula: "□ epoch′(record) ≥ epoch(record)",
    under: everythingBut("amnesia", "lost write"),
    witness: somebodyLeads,
    relativeEpochs: true,
    saturation: 2,
  },
);

/** History variable: every process that has ever led. */
const leadersSoFar: History<RecordLease, readonly ProcessId[]> = {
  name: "leaders so far",
  words: "who has led, from the beginning",
  initial: [],
  next: (history, _before, after) =>
    leads(after) && !history.includes(after.process) ? [...history, after.process].sort((a, b) => a - b) : history,
  rename: (history, rename) => history.map(rename).sort((a, b) => a - b),
  shift: (history) => history,
};

/** Shows that another process can take the record: after a crash a second one leads. */
export const theRecordPassesOn: StateClaim<RecordLease> = sometimes<RecordLease, readonly ProcessId[]>(
  "the record passes on",
  ({ faults, history }) => faults.crashes > 0 && history.length > 1,
  {
    ...titled("the record passes on", "a second process leads after a crash"),
    words: "After a crash a second process leads.",
    formula: "EF ∃p ≠ q: led(p) ∧ led(q)",
    under: [leaderCrash],
    needs: crashOfCandidate,
    history: leadersSoFar,
    relativeEpochs: true,
  },
);

/** Every claim about the lease over a record. */
export const recordLeaseClaims: readonly Claim<RecordLease>[] = [
  oneLeaderPerEpoch(),
  atMostOneRecordHolderLeads,
  leadersWereWritten,
  followersAgree(),
  recordedEpochsGrow,
  theRecordPassesOn,
];
