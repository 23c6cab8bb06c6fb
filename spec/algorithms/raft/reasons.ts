import type { Reasons } from "../../claims/reasons.ts";
import { raftSteps } from "./steps.ts";

/** Why the claims about Raft's election hold. */
export const raftReasons: Reasons = {
  argument: [
    "Raft numbers its elections. It calls the number a term, and the claims that all algorithms share call it an epoch. Raft is safe because no term ever has two leaders. Every message carries its term, so a receiver can always tell the newer leader from the older one and refuse the older.",
    "The argument has three steps. First, “epochs never go back”, so a process has only “one vote per term”. Second, “leaders were elected” by a majority of these votes. Third, any two majorities share a process, and that process voted once. So there is “one leader per epoch”. With five processes, for example, two leaders of one term would need six votes, and there are only five.",
    "No step of this mentions time. Messages may be late, lost or repeated, processes may pause, and clocks may drift: that can delay an election, but cannot give a term two leaders. The argument needs only that `term` and `votedFor` are on the disk before a vote is sent, and are still there after a crash. A process that loses them can vote twice.",
    "Two more claims matter in practice. The election restriction (“leaders are up to date”) preserves a replicated log when the leader changes. The claim “at most one leads” holds only on a good network: in a partition, the old leader keeps leading in its old term while a majority elects a new one. So each leader must write its term to your data before its first read, and your data must refuse every write of a lower term.",
  ],
  claims: {
    "one leader per epoch":
      "Two leaders of one term would each have the votes of a majority, since “leaders were elected”. Two majorities of the same processes overlap, so some process would have voted for both. It has only “one vote per term”.",
    "followers agree":
      "A follower learns the leader only from an `AppendEntries` of its own term, and only a leader sends one. It forgets the leader when it enters a later term. There is “one leader per epoch”, so all followers of a term name the same leader.",
    "epochs never go back":
      "Only two steps change `term`: `standForElection` adds one, and `enterTerm` takes a higher term from a message. A message with a lower term is refused or ignored. The term is on the disk, so a restart continues with it.",
    "one vote per term":
      "`vote` grants a request only if `votedFor` is empty or already names this candidate, and a candidate has used its vote for itself. `votedFor` is on the disk and is replaced only when the term rises. Since “epochs never go back”, a process never returns to a term in which it could vote again.",
    "leaders were elected":
      "`countVote` is the only step that makes a leader, and does so only with a majority. It counts each voter once, because `tally` counts voters, not answers. The count starts empty in each term, and an answer from an earlier term is ignored.",
    "leaders are up to date":
      "`vote` refuses a candidate whose log ends in an earlier term than the voter's, or in the same term and is shorter. Since “leaders were elected” by a majority, the winner has passed this test with a majority. That majority overlaps with any majority that has stored an entry, which is how committed entries reach the next leader.",
    "at most one leads":
      "A leader sends a heartbeat every tick, and a follower becomes a candidate only after three or four ticks without one. So if messages arrive in time and at most one is lost, no later term begins while the leader is up, and a leader that restarts is a follower. Within a term there is “one leader per epoch”.",
    "one leads again and again":
      "This claim shows that recovery relies on timers that outlast messages. If timers can fire at any moment, each candidate can begin a new term just before its votes arrive, forever.",
    "one can lead again":
      "This claim shows what remains of recovery on a slow network. Even with timers that fire at any moment, a candidate whose requests and votes happen to arrive in time still wins.",
  },
  steps: raftSteps,
  terms: {
    "term(p)": "the term of p, which is its epoch",
    "voted(p, t, c)": "p has voted for c in term t, now or earlier",
    "log(p)": "where the log of p ends; logs are compared by their last term, then by their length",
    "log₀(p)": "where the log of p ended at the beginning",
  },
};
