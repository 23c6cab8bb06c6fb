/** Two claims about refused pre-votes. They read the answers in flight. */
import { never, type StateClaim, sometimes } from "../../claim.ts";
import { everythingBut } from "../../crisis.ts";
import { titled } from "../../titles.ts";
import type { View, World } from "../../world.ts";
import { isUpToDate } from "../raft/vocabulary.ts";
import type { ProductionFollower, RaftProduction } from "./vocabulary.ts";

/**
 * Claims that no process refuses a pre-vote to the leader that it follows: if this leader asks, it
 * no longer leads.
 *
 * @remarks
 * Messages must arrive in order. If a heartbeat arrives after the request, the process can follow a
 * leader whose request it has just refused.
 */
export const leadersAreNotRefused: StateClaim<RaftProduction> = never<RaftProduction>(
  "a follower refuses its own leader's pre-vote",
  (world) => refusals(world).some(({ asking, refusing }) => refusing.leader === asking.process),
  {
    ...titled("a follower refuses its own leader's pre-vote", "a follower never refuses its own leader's pre-vote"),
    words:
      "A follower never refuses a pre-vote to the leader that it has just heard in the same term, provided that the leader's log is at least as up to date as its own.",
    formula: "□¬ ∃p, q: refused(q, p) ∧ leader(q) = p ∧ log(q) ≤ log(p)",
    under: everythingBut("reordering", "asynchrony"),
    witness: sometimes<RaftProduction>("somebody is refused a pre-vote", (world) => world.processes.some(isRefused), {
      words: "A refusal of a pre-vote is on its way.",
      formula: "EF ∃p, q: refused(q, p)",
      under: [],
    }),
    source: "Ongaro 2014, sections 4.2.3 and 9.6",
    relativeEpochs: true,
  },
);

/**
 * Claims that no process refuses a pre-vote to the process that it voted for in the same term.
 *
 * @remarks
 * This claim is not made under any crisis. With leases, a process that restarts keeps a promise
 * that it may have made, but does not know to which leader. So it can refuse the leader that it
 * elected itself. That leader then has to wait until the promise is over, three ticks.
 */
export const theElectedAreNotRefused: StateClaim<RaftProduction> = never<RaftProduction>(
  "a voter refuses a pre-vote to whom it elected",
  (world) =>
    refusals(world).some(({ asking, refusing }) => refusing.votedFor === asking.process && refusing.leader === null),
  {
    ...titled("a voter refuses a pre-vote to whom it elected", "a voter never refuses a pre-vote to its own candidate"),
    words: "A process that knows no leader never refuses its pre-vote to the candidate that it voted for in that term.",
    formula: "□¬ ∃p, q: refused(q, p) ∧ votedFor(q) = p ∧ leader(q) = ⊥ ∧ log(q) ≤ log(p)",
    under: [],
    source: "Ongaro 2014, sections 4.2.3, 6.4.1 and 9.6",
    relativeEpochs: true,
  },
);

/** The requests that are refused although the asker's term is the same and its log is not behind. */
function refusals({ processes }: World<RaftProduction>): readonly Refusal[] {
  return processes.filter(isRefused).flatMap((asking) =>
    processes.flatMap(({ process, status, state }) => {
      const isFromIt = asking.inbox.some(({ from, message }) => from === process && isRefusal(message));
      if (!isFromIt || status !== "up" || state.role !== "follower" || state.term !== asking.state?.term) return [];
      return state.heard && isUpToDate(asking.state.log, state.log) ? [{ asking, refusing: state }] : [];
    }),
  );
}

interface Refusal {
  readonly asking: View<RaftProduction>;
  readonly refusing: ProductionFollower;
}

/** Whether a refusal is in flight to a process that asks for pre-votes. */
function isRefused({ status, state, inbox }: View<RaftProduction>): boolean {
  return status === "up" && state.role === "preCandidate" && inbox.some(({ message }) => isRefusal(message));
}

function isRefusal(message: RaftProduction["Message"]): boolean {
  return message.type === "RequestPreVoteResponse" && !message.voteGranted;
}
