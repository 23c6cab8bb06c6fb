import type { Reasons } from "../../claims/reasons.ts";
import { raftProductionSteps } from "./steps.ts";

/** Why the claims about Raft's election with options hold. */
export const raftProductionReasons: Reasons = {
  argument: [
    "This is Raft's election with options that keep a healthy leader and replace an unhealthy one. The options only decide when a process starts an election, refuses a vote or steps down. None of them adds a vote, so the argument for “one leader per epoch” is that of plain Raft: each voter has “one vote per term”, and a leader needs a majority.",
    "The other claims say what each option guarantees. A claim that needs non-default options is checked in extra scenarios. Only leases and the claims about keeping a leader depend on time.",
  ],
  claims: {
    "one leader per epoch":
      "Since “leaders were elected by voters”, two leaders of one term would each have a majority of the voters. These majorities overlap in a process that has only “one vote per term”. A pre-vote is not counted as a vote, and a transfer only tells a process to begin an ordinary election.",
    "followers agree":
      "A follower learns the leader only from an `AppendEntries` of its own term and forgets it in a later term. Only a leader sends one, and there is “one leader per epoch”.",
    "epochs never go back":
      "The term changes only when a process starts an election, which adds one, or receives a higher term. A leader that steps down keeps its term. The term is on the disk.",
    "one vote per term":
      "`vote` grants a request only if `votedFor` is empty or already names this candidate. `votedFor` is on the disk and stays when a process asks for pre-votes or steps down. It is replaced only when the term rises, and “epochs never go back”.",
    "leaders were elected by voters":
      "`countVote` makes a leader only with a majority of the voters, each counted once and in the candidate's own term. A voter refuses a log that is behind its own. Learners are not asked, and refuse if they are.",
    "a pre-vote changes no term":
      "A request for pre-votes carries the term that the sender is already in, not the next one. A receiver that is behind may enter that term, and none goes beyond it. So only `standForElection` makes a new term, and there the process votes for itself.",
    "no term without pre-votes":
      "With `preVote`, the election timer starts a request for pre-votes instead of an election. `countPreVote` begins the next term only with a majority of the voters. The only other way into an election is a leader's `TimeoutNow`, which needs `transfer`.",
    "who heard from a leader votes for nobody else":
      "With `checkQuorum`, a heartbeat sets `heard` in a voter until the timer `silence` fires. While it is set, `staysWithLeader` refuses any request for a vote that is not from this leader, before it even looks at the term of the request. Only a candidate that a transfer has named is exempt.",
    "a learner votes or leads, or a witness leads":
      "Every step that leaves the role of follower first asks `mayLead`, which is false for learners and witnesses. `couldWinVote` refuses every request for a vote at a learner.",
    "a lease read is never stale":
      "A leader holds its lease only after a majority has answered a heartbeat, and only until its next heartbeat: at most two ticks after the answered one was sent. These voters refuse other candidates for three ticks after it arrived, and also for three ticks after a restart, so no later term gets a majority meanwhile. A transfer lifts their refusal, so the leader first gives up its lease for the rest of the term.",
    "whom a majority hears is not deposed":
      "Voters that have recently heard from the leader refuse pre-votes. If they are a majority, no other process collects enough to begin a later term, and their answers keep the leader's quorum check satisfied. A process that is already in a later term still deposes the leader with its answer, which is why the premises are narrow.",
    "a transfer ends":
      "`handOver` sets the timer `transfer`. Either the chosen process begins a later term, which deposes the old leader and leads to an election, or the timer fires and the old leader continues.",
    "a transfer is given up cleanly":
      "`giveUpTransfer` only clears `transferee`, so term and vote stay. `handOver` has already marked the lease as given up, and no answer renews it in this term, because the `TimeoutNow` may only be late.",
    "a follower refuses its own leader's pre-vote":
      "`staysWithLeader` makes an exception for the leader that a process follows: if that one asks for pre-votes, it no longer leads. Messages must arrive in order, or an old heartbeat could arrive after the refusal and make the follower name the sender as its leader again.",
    "a voter refuses a pre-vote to whom it elected":
      "With leases, a process that restarts must assume that it has promised to stay with a leader, but it does not know which one. So for three ticks it refuses everybody, even the process that it elected.",
    "whom a majority follows is not deposed":
      "This claim compares the options under partial partitions. Without the options, a process that cannot hear the leader begins a later term, and this term reaches the leader through the others.",
    "a leader that a majority follows comes to stay":
      "This claim compares the options under partial partitions, with random timeouts. The result depends on the options and on which links are missing.",
    "a leader comes to stay, whatever is drawn":
      "This claim compares the options under partial partitions, with worst-case timeouts. Two processes that cannot hear each other may then depose each other forever.",
    "no leader stays": "This claim describes a livelock. It holds in the scenarios in which elections never end.",
    "a majority can follow a leader again":
      "This claim compares the options under partial partitions. A leader that has lost its majority and never steps down can keep its remaining follower from helping another candidate.",
    "one leads for good": "This claim compares variants of the pre-vote rules, to show which of them recovery needs.",
    "one leads again and again":
      "This claim compares variants of the pre-vote rules, to show which of them recovery needs.",
    "one can lead again": "This claim compares variants of the pre-vote rules, to show which of them recovery needs.",
    "at most one leads":
      "A leader that is paused or cut off does not learn at once that a later term has a leader. The options shorten this overlap but cannot remove it.",
  },
  steps: raftProductionSteps,
  terms: {
    "term(p)": "the term of p, which is its epoch",
    "role(p)": "follower, preCandidate, candidate or leader",
    "voted(p, t, c)": "p has voted for c in term t, now or earlier",
    "votedFor(p)": "the vote of p in its term",
    "log(p)": "where the log of p ends; logs are compared by their last term, then by their length",
    "stood(p, t)": "p was a candidate in term t, now or earlier",
    "preVotes(p)": "the processes that would vote for p",
    "heard(p)": "p has heard from a leader within the shortest election timeout",
    "lease(p)": "whether the lease of p is held, has lapsed or was given up",
    "transferee(p)": "the process that p has told to take over",
    "refused(q, p)": "a refusal of a pre-vote is on its way from q to p",
  },
};
