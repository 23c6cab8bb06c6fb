/** Claims about Raft with its log: the five properties of figure 3, and the facts that they depend on. */
import { always, type Claim, everyStep, type StateClaim, type StepClaim, sometimes } from "../../claim.ts";
import { epochsNeverGoBack, followersAgree, oneLeaderPerEpoch, somebodyLeads } from "../../claims/election.ts";
import { everythingBut } from "../../crisis.ts";
import { leads, type View, type World } from "../../world.ts";
import { type Commit, commits, inLog, isIn, isSame } from "./commits.ts";
import { decide, endOf, entryAt, termAt, votersOf } from "./log.ts";
import type { Log, RaftLog } from "./vocabulary.ts";

/** If a disk is wiped or loses its last write, the claims about the log do not hold: see the matrix. */
const aDiskThatKeeps = everythingBut("amnesia", "lost write");

/** Shows that an entry can be committed at all. */
const somethingIsCommitted: StateClaim<RaftLog> = sometimes<RaftLog>(
  "something is committed",
  (world) => world.processes.some(({ state }) => state !== undefined && state.commitIndex > 0),
  { words: "A process knows an entry to be committed.", formula: "EF ∃p: commitIndex(p) > 0", relativeEpochs: true },
);

/** Election Safety: at most one leader can be elected in a given term. */
export const electionSafety: Claim<RaftLog> = {
  ...(oneLeaderPerEpoch() as Claim<RaftLog>),
  source: "Ongaro and Ousterhout 2014, figure 3, Election Safety",
};

/** Leader Append-Only: a leader never overwrites or deletes entries in its log; it only appends new ones. */
export const leaderAppendOnly: StepClaim<RaftLog> = everyStep<RaftLog>(
  "leaders only append",
  (before, after) => {
    if (!leads(before) || !leads(after) || before.state === undefined || after.state === undefined) return true;
    return before.state.term !== after.state.term || isBeginningOf(before.state.log, after.state.log);
  },
  {
    words: "As long as a process leads, its log keeps every entry, or has it in its snapshot.",
    formula: "□[step] ∀p: leader(p) = p = leader′(p) ∧ term(p) = term′(p) ⇒ log(p) ⊑ log′(p)",
    under: everythingBut(),
    witness: sometimes<RaftLog>(
      "a leader has appended",
      (world) => {
        return world.processes.some((view) => leads(view) && endOf(view.state!.log).term === view.state!.term);
      },
      {
        words: "A leader's log ends with an entry of its own term.",
        formula: "EF ∃p: leader(p) = p ∧ lastTerm(p) = term(p)",
      },
    ),
    source: "Ongaro and Ousterhout 2014, figure 3, Leader Append-Only",
    relativeEpochs: true,
  },
);

/** Log Matching: if two logs have an entry with the same index and term, they are equal up to this entry. */
export const logMatching: StateClaim<RaftLog> = always<RaftLog>(
  "logs match",
  (world) => pairsOf(world).every(([one, other]) => areAlike(one, other, lastInCommon(one, other))),
  {
    words: "If two logs have an entry with the same position and the same term, they are equal up to that entry.",
    formula: "□ ∀p, q, i: term(log(p)[i]) = term(log(q)[i]) ⇒ ∀j ≤ i: log(p)[j] = log(q)[j]",
    under: aDiskThatKeeps,
    witness: sometimes<RaftLog>(
      "two logs have an entry in common",
      (world) => pairsOf(world).some(([one, other]) => lastInCommon(one, other) > 0),
      {
        words: "Two logs have an entry with the same position and term.",
        formula: "EF ∃p ≠ q, i: term(log(p)[i]) = term(log(q)[i])",
      },
    ),
    source: "Ongaro and Ousterhout 2014, figure 3, Log Matching",
    relativeEpochs: true,
  },
);

/** Leader Completeness: an entry that is committed in a term is in the logs of the leaders of all later terms. */
export const leaderCompleteness: StateClaim<RaftLog> = always<RaftLog, readonly Commit[]>(
  "leaders have what is committed",
  ({ processes, history }) =>
    processes.every(({ process, leadership, state }) => {
      if (leadership.leader !== process || state === undefined) return true;
      return history.every((commit) => commit.by >= state.term || inLog(state.log, commit));
    }),
  {
    words: "What was committed in a term is in the log of every leader of a later term.",
    formula: "□ ∀p, i, e, t: committed(i, e, t) ∧ leader(p) = p ∧ term(p) > t ⇒ log(p)[i] = e",
    under: aDiskThatKeeps,
    history: commits,
    witness: somethingIsCommitted,
    source: "Ongaro and Ousterhout 2014, figure 3, Leader Completeness",
    relativeEpochs: true,
    mayForget: true,
  },
);

/** State Machine Safety: two processes never apply different entries at the same index. */
export const stateMachineSafety: StateClaim<RaftLog> = always<RaftLog, readonly Commit[]>(
  "state machines agree",
  ({ processes, history }) =>
    new Set(history.map(({ index }) => index)).size === history.length &&
    processes.every(({ state }) => state === undefined || isIn(history, state.log.snapshot)),
  {
    words: "No two processes ever take different entries at the same position for committed, snapshots included.",
    formula: "□ ∀i, d, e: committed(i, d) ∧ committed(i, e) ⇒ d = e",
    under: aDiskThatKeeps,
    history: commits,
    witness: somethingIsCommitted,
    source: "Ongaro and Ousterhout 2014, figure 3, State Machine Safety",
    relativeEpochs: true,
    mayForget: true,
  },
);

/**
 * Claims that a majority of the configuration that a leader had when it was elected voted for it.
 *
 * @remarks
 * The claim reads the voters' states, not the leader's count. If a voter has already entered a
 * later term, its vote is not known any more, and counts as given.
 */
export const logLeadersWereElected: StateClaim<RaftLog> = always<RaftLog>(
  "leaders were elected",
  ({ processes }) =>
    processes.every((view) => {
      if (!leads(view) || view.state === undefined) return true;
      const { term, log } = view.state;
      const { lastIncludedIndex, lastIncludedTerm } = log.snapshot;
      if (lastIncludedIndex > 0 && lastIncludedTerm === term) return true;
      const mayHaveVoted = processes.filter(
        ({ state }) =>
          state === undefined || state.term > term || (state.term === term && state.votedFor === view.process),
      );
      return decide(
        votersOf(log, endOfEarlierTerms(log, term)),
        mayHaveVoted.map(({ process }) => process),
      );
    }),
  {
    words:
      "A leader has the votes of a majority of the configuration that was in its log when it stood for election. A process that is in a later term by now counts as a vote.",
    formula:
      "□ ∀p: leader(p) = p ⇒ decides({q: votedFor(q) = p ∧ term(q) = term(p) ∨ term(q) > term(p)}, configuration of log(p) before term(p))",
    under: aDiskThatKeeps,
    witness: somebodyLeads as StateClaim<RaftLog>,
    source: "Ongaro and Ousterhout 2014, sections 5.2 and 6",
    relativeEpochs: true,
  },
);

/** Every claim about Raft with its log, however its membership changes. */
export const raftLogClaims: readonly Claim<RaftLog>[] = [
  electionSafety,
  followersAgree(),
  { ...epochsNeverGoBack<RaftLog>((state) => state.term), relativeEpochs: true },
  logLeadersWereElected,
  leaderAppendOnly,
  logMatching,
  leaderCompleteness,
  stateMachineSafety,
];

/** The index at which a log ended before its entries of a term. */
function endOfEarlierTerms(log: Log, term: number): number {
  return endOf(log).index - log.entries.filter((entry) => entry.term === term).length;
}

/** The last index at which two logs have an entry of the same term that neither has compacted; 0 if there is none. */
function lastInCommon(one: Log, other: Log): number {
  let index = Math.min(endOf(one).index, endOf(other).index);
  while (index > 0 && (entryAt(one, index) === undefined || termAt(one, index) !== entryAt(other, index)?.term))
    index--;
  return index;
}

/** Whether two logs are equal up to an index, as far as both still have the entries. */
function areAlike(one: Log, other: Log, upTo: number): boolean {
  for (let index = upTo; index > 0; index--) {
    const [a, b] = [entryAt(one, index), entryAt(other, index)];
    if (a !== undefined && b !== undefined && !isSame(a, b)) return false;
  }
  return true;
}

/** Whether one log is a prefix of the other. Compacted entries are not compared, since they are committed. */
function isBeginningOf(one: Log, other: Log): boolean {
  return endOf(one).index <= endOf(other).index && areAlike(one, other, endOf(one).index);
}

function pairsOf({ processes }: World<RaftLog>): readonly (readonly [Log, Log])[] {
  const logs = processes.flatMap(({ state }: View<RaftLog>) => (state === undefined ? [] : [state.log]));
  return logs.flatMap((one, i) => logs.slice(i + 1).map((other) => [one, other] as const));
}
