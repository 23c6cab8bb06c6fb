/** Claims about transfers of leadership: they end, and a failed one leaves nothing behind. */
import {
  type Claim,
  everyStep,
  type LivenessClaim,
  leadsTo,
  type StateClaim,
  type StepClaim,
  sometimes,
} from "../../claim.ts";
import { calm, everythingBut, leaderCrash, lostMessage } from "../../crisis.ts";
import { titled } from "../../titles.ts";
import { leads, type View, type World } from "../../world.ts";
import type { ProductionLeader, RaftProduction } from "./vocabulary.ts";

const source = "Ongaro 2014, section 3.10";

/** Shows that the new leader can lead while the old one still waits for the end of the transfer. */
const aTransferSucceeds: StateClaim<RaftProduction> = sometimes<RaftProduction>(
  "a transfer succeeds",
  ({ processes }) => {
    const told = processes.map((view) => leaderIn(view)?.transferee);
    return processes.some((view) => leads(view) && told.includes(view.process));
  },
  {
    words: "The target of a transfer leads, and the old leader does not know it yet.",
    formula: "EF ∃p, q: transferee(p) = q ∧ leader(q) = q",
    relativeEpochs: true,
  },
);

/**
 * Claims that a transfer ends, whether it succeeds or not: then there is a leader that is not
 * waiting for another one.
 *
 * @remarks
 * Like every election, this requires that messages arrive and time passes. A leader gives up a
 * transfer only by its timer.
 */
export const transfersEnd: LivenessClaim<RaftProduction> = leadsTo<RaftProduction>(
  "a transfer ends",
  isUnderWay,
  (world) => !isUnderWay(world) && world.processes.some((view) => leaderIn(view) !== undefined),
  {
    words: "After a leader has begun a transfer, there is eventually a leader and no pending transfer.",
    formula: "(∃p: transferee(p) ≠ ⊥) ⇝ (∃p: leader(p) = p) ∧ (∀p: transferee(p) = ⊥)",
    under: [calm, leaderCrash, lostMessage],
    witness: aTransferSucceeds,
    source,
    relativeEpochs: true,
  },
);

/** Claims that a leader that gives up a transfer continues to lead as before, but without a lease. */
export const transfersAreGivenUpCleanly: StepClaim<RaftProduction> = everyStep<RaftProduction>(
  "a transfer is given up cleanly",
  (before, after) => {
    const [was, is] = [leaderIn(before), leaderIn(after)];
    if (was === undefined || is === undefined || was.transferee === null || is.transferee === was.transferee)
      return true;
    const isTheSame = is.term === was.term && is.votedFor === was.votedFor;
    // The other process may still stand if its message was late, and the leader's followers may vote for it.
    return isTheSame && is.transferee === null && is.lease !== "held";
  },
  {
    words:
      "A leader that aborts a transfer and still leads is in the same term, has no pending transfer and holds no lease.",
    formula:
      "□[step] ∀p: leader(p) = leader′(p) = p ∧ ⊥ ≠ transferee(p) ≠ transferee′(p) ⇒ term′(p) = term(p) ∧ transferee′(p) = ⊥ ∧ lease′(p) ≠ held",
    under: everythingBut(),
    witness: sometimes<RaftProduction>("a leader waits to be relieved", isUnderWay, {
      ...titled("a leader waits to be relieved", "a leader begins a transfer"),
      words: "A leader has told another process to start an election.",
      formula: "EF ∃p: transferee(p) ≠ ⊥",
    }),
    source,
    relativeEpochs: true,
  },
);

/** Every claim about a transfer of leadership. */
export const transferClaims: readonly Claim<RaftProduction>[] = [transfersEnd, transfersAreGivenUpCleanly];

/** Whether a leader waits for another process to take over. */
function isUnderWay({ processes }: World<RaftProduction>): boolean {
  return processes.some((view) => (leaderIn(view)?.transferee ?? null) !== null);
}

function leaderIn({ status, state }: View<RaftProduction>): ProductionLeader | undefined {
  return status === "up" && state.role === "leader" ? state : undefined;
}
