/** The history of votes in Raft, and the claim that no process votes twice in a term. */
import { always, type StateClaim, sometimes } from "../../claim.ts";
import { markAsCopy } from "../../copies.ts";
import { everythingBut } from "../../crisis.ts";
import type { History } from "../../history.ts";
import { followsFrom } from "../../lemmas.ts";
import type { ProcessId } from "../../vocabulary.ts";
import { votesStay } from "./lemmas.ts";
import { isUpToDate, type LogPosition, type Raft } from "./vocabulary.ts";

/** A vote. */
export interface Vote {
  readonly term: number;
  readonly voter: ProcessId;
  readonly candidate: ProcessId;
  /** The end of the voter's log when it voted. */
  readonly log: LogPosition;
}

/** History variable: all votes, from the states of the voters. Candidates vote for themselves. */
export const votes: History<Raft, readonly Vote[]> = {
  name: "votes",
  words: "who has voted for whom in which term, and where the voter's log ended then",
  initial: [],
  next: (given, before, after) => {
    if (after.state === undefined || after.state.votedFor === null) return given;
    const { term, votedFor: candidate, log } = after.state;
    const voter = after.process;
    const known = given.find((vote) => vote.term === term && vote.voter === voter && vote.candidate === candidate);
    // A process that has lost its disk can give the same vote again, with an older log.
    const isGivenNow = before.state !== undefined && (before.state.term !== term || before.state.votedFor === null);
    if (known !== undefined && (!isGivenNow || isUpToDate(log, known.log))) return given;
    return [...given.filter((vote) => vote !== known), { term, voter, candidate, log }].sort(inOrder);
  },
  rename: (given, rename) =>
    given.map((vote) => ({ ...vote, voter: rename(vote.voter), candidate: rename(vote.candidate) })).sort(inOrder),
  shift: (given, shift) => given.map((vote) => ({ ...vote, term: shift(vote.term) })).filter(({ term }) => term >= 0),
};
markAsCopy(votes, "votes of Raft");

function inOrder(a: Vote, b: Vote): number {
  return a.term - b.term || a.voter - b.voter || a.candidate - b.candidate;
}

/** Claims that a process votes once per term, and does not forget its vote in a crash. */
export const oneVotePerTerm: StateClaim<Raft> = always<Raft, readonly Vote[]>(
  "one vote per term",
  ({ history }) => history.every((a) => history.every((b) => a === b || a.term !== b.term || a.voter !== b.voter)),
  {
    words: "No process ever votes for two candidates in the same term.",
    formula: "□ ∀p, t, c, d: voted(p, t, c) ∧ voted(p, t, d) ⇒ c = d",
    under: everythingBut("amnesia", "lost write"),
    history: votes,
    witness: sometimes<Raft, readonly Vote[]>(
      "a vote is given away",
      ({ history }) => history.some(({ voter, candidate }) => voter !== candidate),
      {
        words: "A process votes for another one.",
        formula: "EF ∃p, t, c ≠ p: voted(p, t, c)",
        history: votes,
        relativeEpochs: true,
        mayForget: true,
        saturation: 2,
      },
    ),
    source: "Ongaro and Ousterhout 2014, section 5.2",
    relativeEpochs: true,
    mayForget: true,
    saturation: 2,
  },
);
followsFrom(votesStay, oneVotePerTerm);
