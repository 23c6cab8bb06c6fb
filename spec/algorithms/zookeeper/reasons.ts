import type { Reasons } from "../../claims/reasons.ts";
import { zookeeperSteps } from "./steps.ts";

/** Why the claims about ZooKeeper's fast leader election hold. */
export const zookeeperReasons: Reasons = {
  argument: [
    "The votes of the fast election only find a good candidate; safety does not depend on them. The elected process must then get a new epoch accepted by a quorum, and a process accepts each epoch once. That gives “one leader per epoch”. It must also be as recent as that quorum (“leaders are most recent”), and bring a quorum to its log before it leads (“leaders are followed”).",
  ],
  claims: {
    "one leader per epoch":
      "A process leads only after a quorum has accepted its epoch. A process accepts an epoch only if it is later than `acceptedEpoch`, and “epochs never go back”, so it accepts each epoch from one proposer at most. Two quorums overlap, so two proposers cannot both succeed with the same epoch.",
    "followers agree":
      "A follower names a leader only after a `newLeader` message with the epoch that it has accepted. That message is sent only after a quorum has accepted the epoch from its sender. As with “one leader per epoch”, only one process gets this far in an epoch.",
    "epochs never go back":
      "The measure is `acceptedEpoch`. A follower replaces it only by a later one, and a leader proposes one that is later than its own. It is on the disk.",
    "at most one leads":
      "A leader sends a heartbeat every tick, and a follower looks for another leader only after three ticks without one, or if its leader proposes an earlier epoch than the follower has accepted. So if messages arrive in time, at most one is lost and no process restarts, no quorum accepts a later epoch while the leader is up. One restart is enough for two leaders. Within an epoch there is “one leader per epoch”.",
    "current epochs were accepted":
      "Leader and follower both set `currentEpoch` only to the epoch that they have already accepted. Both numbers are in one durable value, so no crash can leave one written without the other.",
    "leaders are most recent":
      "A follower that accepts an epoch reports its current epoch and last transaction. `countAccepted` does not count a follower that is more recent than the leader, and the leader goes on only with a quorum. Since “epochs never go back”, these followers still have this epoch or a later one.",
    "leaders are followed":
      "A process leads only when a quorum, including itself, has acknowledged its `newLeader`. A follower acknowledges only after it has the leader's log and has made the epoch its current one. The current epoch is on the disk and never decreases, since “current epochs were accepted” and “epochs never go back”.",
    "leaders stay in their round":
      "A process that looks for a leader is elected either by the votes of its own round, or by the reports of processes that have already settled. `hearOfLeader` takes over the round of such reports, but if they name this process itself, it accepts them only from its own round.",
    "everybody finds the leader":
      "A process without a leader repeats its vote, and every process that follows or leads answers with its leader. A leader and its followers put the new epoch into their votes, so their answers are alike. The process joins a leader that a quorum names with the same epoch, whatever their rounds are, if that leader confirms it. If there is no such leader, the others time out too, and a new round spreads the best vote.",
  },
  steps: zookeeperSteps,
  terms: {
    "acceptedEpoch(p)": "the latest epoch that p has accepted from an elected process",
    "currentEpoch(p)": "the latest epoch whose leader's log p has taken over",
    "accepted(p)": "a quorum has accepted the epoch that p proposed",
    "log(p)": "how recent the log of p is: its current epoch, then its last transaction",
    "looking(p)": "p looks for a leader",
    "leading(p)": "p is elected, though it may not lead yet",
    "round(p)": "the round of votes that p is in",
  },
};
