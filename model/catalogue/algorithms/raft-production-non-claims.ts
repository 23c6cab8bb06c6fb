import type { NonClaim } from "../entry.ts";

const stale = "a lease read is never stale";
const deposed = "whom a majority follows is not deposed";
const stays = "a leader comes to stay, whatever is drawn";

/** Known failures of Raft with options: a premise is missing, or one option is used without the other. */
export const raftProductionNonClaims: readonly NonClaim[] = [
  {
    entry: "raft-production (lease; a slow clock)",
    claim: stale,
    story: "A leader whose clock stands still keeps its lease while another one is elected.",
  },
  {
    entry: "raft-production (lease; a fast clock)",
    claim: stale,
    story:
      "A leader is cut off, and a voter whose clock is two ticks ahead is elected while the leader's lease still runs.",
  },
  {
    entry: "raft-production (lease; a slow network)",
    claim: stale,
    story: "If timers can expire at any moment, a lease guarantees nothing.",
  },
  {
    entry: "raft-production (check-quorum alone; a partition)",
    claim: deposed,
    story: "Without pre-votes, a process that was cut off returns in a later term, and a healthy leader steps down.",
  },
  {
    entry: "raft-production (no option; two arms)",
    claim: deposed,
    story:
      "A process that cannot hear the leader stands for election again and again, and deposes a leader that a majority follows.",
  },
  {
    entry: "raft-production (no option; a chain led from within)",
    claim: stays,
    story:
      "In a chain of four, a leader in the middle does not reach one end. This end deposes it, and elections never stop.",
  },
  {
    entry: "raft-production (no option; two arms for ever)",
    claim: stays,
    story:
      "Two arms have a process at their end. No leader reaches both, and the one that hears nothing deposes it, again and again.",
  },
  {
    entry: "raft-production (the leader's check alone; a chain led from within)",
    claim: stays,
    story: "A leader that reaches a majority passes its own check, but the end that it does not reach deposes it.",
  },
  {
    entry: "raft-production (pre-vote; a chain led from its end)",
    claim: "a majority can follow a leader again",
    story:
      "A leader reaches only one process. This process refuses pre-votes to the others, and no other leader can ever be elected.",
  },
  {
    entry: "raft-production (pre-vote, check-quorum; a chain led from its end)",
    claim: stays,
    story:
      "With both options, a leader needs only luck. But if two processes always draw the same timeouts, they stand for election forever.",
  },
  {
    entry: "raft-production (strict followers; a leader stands anew)",
    claim: "a follower refuses its own leader's pre-vote",
    story:
      "If a follower refuses every pre-vote while it hears from a leader, it also refuses this leader, which has to wait.",
  },
  {
    entry: "raft-production (lease; a voter returns, and its leader stands anew)",
    claim: "a voter refuses a pre-vote to whom it elected",
    story: "A voter that restarts under a lease keeps its promise, but no longer knows to which leader it was given.",
  },
  {
    entry: "raft-production (pre-votes that tell no term; a process lags behind)",
    claim: "one can lead again",
    story: "Two processes need each other's votes. One is in an earlier term, and neither ever learns of this.",
  },
];
