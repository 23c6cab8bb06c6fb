import type { Reasons } from "../../claims/reasons.ts";
import { raftLogSteps } from "./steps.ts";

/** Why the claims about Raft with its log hold. */
export const raftLogReasons: Reasons = {
  argument: [
    "The goal is that “state machines agree”: no two processes ever apply different entries at the same position. The claims here are the five properties of figure 3 of the Raft paper, and the facts that they rest on.",
    "There is “one leader per epoch”, and “leaders only append”, so a position and a term name one entry. A follower accepts entries only if it has the entry before them, so “logs match”. An entry is committed on a majority, and a leader is elected by a majority that compares logs, so “leaders have what is committed”. None of this depends on time. It needs a disk that keeps term, vote and log.",
  ],
  claims: {
    "one leader per epoch":
      "A process votes once per term and keeps its vote on the disk, and “epochs never go back”. Since “leaders were elected” by a majority, and two majorities of one configuration overlap, a term cannot have two winners. When the voters change, “majorities meet across a change”. Two single changes that begin from the same configuration cannot both elect a leader in one term, since “a leader commits before it changes who votes”.",
    "followers agree":
      "A follower learns the leader only from an `AppendEntries` or `InstallSnapshot` of its own term, and forgets it in a later term. Only a leader sends these, and there is “one leader per epoch”.",
    "epochs never go back":
      "The term changes only when a process starts an election, which adds one, or receives a higher term. It is on the disk, so a restart continues with it.",
    "leaders were elected":
      "`countVote` counts each voter once, and only votes that were granted in the candidate's own term. It makes a leader only if these voters are a quorum of the latest configuration of the candidate's log. Each voter keeps its vote on the disk until it enters a later term. The claim skips a leader whose snapshot reaches its own term, because the configuration of its election may be gone.",
    "leaders only append":
      "Entries are removed only by the receiver of `AppendEntries` or `InstallSnapshot`. A leader ignores these in its own term and becomes a follower before it handles one of a later term. Its own compaction moves only committed entries into the snapshot and keeps the entries after them.",
    "logs match":
      "There is “one leader per epoch”, and “leaders only append”, so a position and a term name one entry. A follower takes new entries only if it has the leader's entry before them, and removes whatever conflicts with them. By induction over the positions, two logs that share an entry share all earlier ones.",
    "leaders have what is committed":
      "A leader commits only by counting an entry of its own term on a majority. Later “leaders were elected” by a majority, too. One process is in both, and it votes only for a log that is at least as up to date as its own. Such a log has the entry, from that leader or from a later one that had it too, and all entries before it, since “logs match”.",
    "state machines agree":
      "A follower commits a position only if the leader says so, and only as far as its log is known to match the leader's. Since “leaders have what is committed”, every later leader has the same entry there, and never replaces it. A snapshot covers only committed entries.",
    "majorities meet across a change":
      "With `membership` set to `single`, a change adds or removes one voter, and majorities of two such configurations always overlap. With `joint`, a configuration in between needs a majority of both the old and the new voters. A leader begins a change only after the last one is committed.",
    "new voters have caught up":
      "`reconfigure` first notes where the leader's log ends, and from then on the leader sends its log to the new processes without giving them a vote. `admit` appends the configuration only when each of them has acknowledged that position.",
    "a leader commits before it changes who votes":
      "With `membership` set to `single`, `reconfigure` refuses until the last committed entry is of the leader's own term. From then on, an uncommitted change by an earlier leader can no longer win an election. A joint change does not need this rule.",
  },
  steps: raftLogSteps,
  terms: {
    "term(p)": "the term of a process, which is its epoch, or the term in which an entry was written",
    "log(p)": "the log of p; log(p)[i] is its entry at position i",
    "votedFor(p)": "the vote of p in its term",
    "committed(i, e, t)": "some process has committed entry e at position i, first in term t",
    "commitIndex(p)": "the last position that p knows to be committed",
    "configuration(p)": "the voters according to the log of p",
    "decides(A, c)": "the processes A are a majority of configuration c, or of both its halves during a joint change",
    "upTo(p)": "the position that new voters must reach before leader p admits them",
    "lastTerm(p)": "the term of the last entry of p",
  },
};
