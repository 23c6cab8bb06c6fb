/** Claims about Raft's election with options: those about plain Raft, and the guarantee of each option. */
import {
  always,
  type Claim,
  everyStep,
  type Need,
  never,
  type StateClaim,
  type StepClaim,
  sometimes,
} from "../../claim.ts";
import { epochsNeverGoBack, followersAgree, oneLeaderPerEpoch, somebodyLeads } from "../../claims/election.ts";
import { calm, duplicatedMessage, everythingBut, leaderCrash, lostMessage, reorderedMessages } from "../../crisis.ts";
import type { Shift } from "../../epochs.ts";
import type { History } from "../../history.ts";
import { isQuorum, majority } from "../../quorum.ts";
import { titled } from "../../titles.ts";
import type { ProcessId } from "../../vocabulary.ts";
import { leads, type View } from "../../world.ts";
import { isUpToDate } from "../raft/vocabulary.ts";
import { oneVotePerTerm as oneVotePerTermOfRaft, type Vote, votes as votesOfRaft } from "../raft/votes.ts";
import type { ProductionParameters, RaftProduction } from "./vocabulary.ts";

// These read only terms, votes and logs, which are the same with and without options.
const votes = votesOfRaft as unknown as History<RaftProduction, readonly Vote[]>;
const oneVotePerTerm = oneVotePerTermOfRaft as unknown as StateClaim<RaftProduction>;

/**
 * Claims that a new leader has the votes of a majority of the voters, and that their logs were no
 * more up to date than its own.
 */
export const electedByVoters: StepClaim<RaftProduction> = everyStep<RaftProduction, readonly Vote[]>(
  "leaders were elected by voters",
  (before, after, { history }) => {
    const { state, cluster, process } = after;
    if (leads(before) || !leads(after) || state === undefined) return true;
    const given = history.filter(({ term, candidate, log }) => {
      return term === state.term && candidate === process && isUpToDate(state.log, log);
    });
    return (
      isQuorum(
        voters(after),
        given.map(({ voter }) => voter),
      ) && !cluster.parameters.learners.includes(process)
    );
  },
  {
    words:
      "A new leader has votes in its term from a majority of the voters (not counting learners), and none of them had a more up-to-date log when it voted.",
    formula:
      "□[step] ∀p: leader(p) ≠ p ∧ leader′(p) = p ⇒ |{q ∈ Voters: voted(q, term′(p), p) ∧ log(q) when it voted ≤ log′(p)}| > |Voters| / 2",
    under: everythingBut(),
    history: votes,
    witness: somebodyLeads,
    source: "Ongaro 2014, sections 3.4, 3.6.1 and 4.2.1",
    relativeEpochs: true,
    mayForget: true,
    saturation: 2,
  },
);

/** History variable: the latest term in which any process has stood for election. */
const begun: History<RaftProduction, number> = {
  name: "latest term begun",
  words: "the latest term in which somebody stood for election, and so voted for itself",
  initial: 0,
  next: (latest, _before, { process, state }) => (state?.votedFor === process ? Math.max(latest, state.term) : latest),
  rename: (latest) => latest,
  shift: latestAfter,
};

/** Claims that pre-votes never bring a process into a term in which no process has stood for election. */
export const preVotesChangeNoTerm: StateClaim<RaftProduction> = always<RaftProduction, number>(
  "a pre-vote changes no term",
  ({ processes, history }) =>
    processes.every((view) => (view.state?.term ?? 0) <= Math.max(history, ...logTerms(view))),
  {
    words:
      "A pre-vote never begins a term: no process gets beyond the latest term in which a process was a candidate or started up.",
    formula: "□ ∀p: term(p) ≤ max {t: ∃q: stood(q, t)}",
    under: everythingBut(),
    history: begun,
    needs: options({ preVote: true }),
    witness: sometimes<RaftProduction>(
      "somebody asks in advance",
      ({ processes }) => processes.some(({ state }) => state?.role === "preCandidate"),
      {
        ...titled("somebody asks in advance", "a process asks for pre-votes"),
        words: "A process asks for pre-votes.",
        formula: "EF ∃p: role(p) = preCandidate",
        needs: options({ preVote: true }),
      },
    ),
    source: "Ongaro 2014, section 9.6",
    relativeEpochs: true,
    mayForget: true,
    saturation: 2,
  },
);

/** Claims that with pre-votes a process begins a term only if it could win it, except in a transfer. */
export const noTermWithoutPreVotes: StepClaim<RaftProduction> = everyStep<RaftProduction>(
  "no term without pre-votes",
  (before, after) => {
    const { preVote, transfer } = after.cluster.parameters;
    const [was, is] = [before.state, after.state];
    if (!preVote || transfer || was === undefined || is?.role !== "candidate" || is.term === was.term) return true;
    // The last pre-vote, which completed the majority, arrived in this step and is not in `preVotes` yet.
    return was.role === "preCandidate" && was.preVotes.length + 1 >= majority(voters(after).length);
  },
  {
    words:
      "If pre-votes are on and leadership is not transferred, a process begins a term only when a majority of the voters would vote for it.",
    formula: "□[step] ∀p: role′(p) = candidate ∧ term′(p) > term(p) ⇒ |preVotes(p)| + 1 > |Voters| / 2",
    under: everythingBut(),
    needs: options({ preVote: true, transfer: false }),
    witness: somebodyLeads,
    source: "Ongaro 2014, section 9.6",
    relativeEpochs: true,
    saturation: 2,
  },
);

/** Claims that a process that recently heard from a leader votes for no other one. */
export const whoHeardStays: StepClaim<RaftProduction> = everyStep<RaftProduction>(
  "who heard from a leader votes for nobody else",
  (before, after) => {
    if (before.status !== "up" || after.status !== "up" || before.state.role !== "follower" || !before.state.heard)
      return true;
    const { checkQuorum, transfer } = after.cluster.parameters;
    const { votedFor, term } = after.state;
    const isNew = votedFor !== null && (term !== before.state.term || votedFor !== before.state.votedFor);
    return !checkQuorum || transfer || !isNew || votedFor === after.process || votedFor === before.state.leader;
  },
  {
    ...titled("who heard from a leader votes for nobody else", "a process that hears a leader votes for no rival"),
    words:
      "If the quorum check is on and leadership is not transferred, a process that heard from a leader within the minimum election timeout votes only for that leader or for itself.",
    formula: "□[step] ∀p: heard(p) ∧ votedFor′(p) ≠ votedFor(p) ⇒ votedFor′(p) ∈ {⊥, p, leader(p)}",
    under: everythingBut(),
    needs: options({ checkQuorum: true, transfer: false }),
    witness: sometimes<RaftProduction>(
      "somebody heard from a leader",
      ({ processes }) =>
        processes.some(({ state }) => state?.role === "follower" && state.heard && state.leader !== null),
      {
        words: "A process has recently heard from a leader.",
        formula: "EF ∃p: heard(p)",
        needs: options({ checkQuorum: true }),
      },
    ),
    source: "Ongaro 2014, section 4.2.3",
    relativeEpochs: true,
    saturation: 2,
  },
);

/** Claims that learners only follow, and that witnesses never lead. */
export const learnersNeverLead: StateClaim<RaftProduction> = never<RaftProduction>(
  "a learner votes or leads, or a witness leads",
  ({ processes }) =>
    processes.some(({ process, cluster: { parameters }, state }) => {
      if (state === undefined) return false;
      const isLearner = parameters.learners.includes(process);
      const isIdle = state.role === "follower";
      return (isLearner && (!isIdle || state.votedFor !== null)) || (parameters.witnesses.includes(process) && !isIdle);
    }),
  {
    ...titled("a learner votes or leads, or a witness leads", "learners never vote or lead, and witnesses never lead"),
    words: "A learner never votes, and neither a learner nor a witness ever becomes a candidate or a leader.",
    formula: "□ ∀p: (p ∈ Learners ⇒ votedFor(p) = ⊥ ∧ role(p) = follower) ∧ (p ∈ Witnesses ⇒ role(p) = follower)",
    under: everythingBut(),
    needs: {
      words: "learners or witnesses",
      isMet: ({ parameters: { learners, witnesses } }) => learners.length + witnesses.length > 0,
    },
    witness: somebodyLeads,
    source: "Ongaro 2014, section 4.2.1",
    relativeEpochs: true,
    saturation: 2,
  },
);

/** History variable: the latest term that had a leader. */
const latestLed: History<RaftProduction, number> = {
  name: "latest term led",
  words: "the latest term that anybody has led",
  initial: 0,
  next: (latest, _before, after) => (leads(after) ? Math.max(latest, after.leadership.epoch ?? 0) : latest),
  rename: (latest) => latest,
  shift: latestAfter,
};

/**
 * Claims that no process leads a later term while a leader holds its lease. So the leader's answers
 * are not outdated.
 */
export const leaseReadsAreFresh: StateClaim<RaftProduction> = always<RaftProduction, number>(
  "a lease read is never stale",
  ({ processes, history }) => processes.every((view) => !holdsLease(view) || view.state?.term === history),
  {
    words:
      "While a leader holds its lease, no later term has had a leader, provided that clocks run at the same speed and a round trip takes less than two ticks.",
    formula: "□ ∀p: lease(p) = held ⇒ ∄q, t > term(p): led(q, t)",
    under: everythingBut("asynchrony", "pause", "fast clock", "amnesia", "lost write"),
    history: latestLed,
    needs: options({ leaderLease: true }),
    witness: sometimes<RaftProduction>("somebody holds a lease", ({ processes }) => processes.some(holdsLease), {
      words: "A leader holds a lease.",
      formula: "EF ∃p: lease(p) = held",
      needs: options({ leaderLease: true }),
    }),
    source: "Ongaro 2014, section 6.4.1",
    relativeEpochs: true,
    mayForget: true,
    saturation: 2,
  },
);

/**
 * Claims that a leader that a majority of the voters recently heard is not deposed. This requires
 * pre-votes and the check of the quorum.
 */
export const heardLeadersStay: StepClaim<RaftProduction> = everyStep<RaftProduction>(
  "whom a majority hears is not deposed",
  (before, after, world) => {
    const { preVote, checkQuorum, leaderLease } = after.cluster.parameters;
    // With leases, a process that has just started votes for no other, so a candidate can begin a term and not win it.
    if (!preVote || !checkQuorum || leaderLease) return true;
    if (before.status !== "up" || after.status !== "up" || !leads(before) || leads(after)) return true;
    // Check the other processes last, since most steps do not need it.
    if (world.faults.requests > 0) return true;
    const hearing = world.processes.filter(({ process, status, state }) => {
      if (process === before.process) return true;
      return status === "up" && state?.role === "follower" && state.heard && state.leader === before.process;
    });
    return !isQuorum(
      voters(after),
      hearing.map(({ process }) => process),
    );
  },
  {
    ...titled("whom a majority hears is not deposed", "a leader that a majority hears is not deposed"),
    words:
      "With pre-votes and the quorum check, and without leases or requests, a leader is never deposed while a majority of the voters has heard from it within the minimum election timeout.",
    formula: "□[step] ∀p: leader(p) = p ∧ |{q: heard(q) ∧ leader(q) = p} ∪ {p}| > |Voters| / 2 ⇒ leader′(p) = p",
    under: [calm, leaderCrash, lostMessage, duplicatedMessage, reorderedMessages],
    needs: options({ preVote: true, checkQuorum: true, leaderLease: false }),
    witness: somebodyLeads,
    source: "Ongaro 2014, section 9.6",
    relativeEpochs: true,
    saturation: 2,
  },
);

/** Every claim about Raft's election with options. */
export const raftProductionClaims: readonly Claim<RaftProduction>[] = [
  oneLeaderPerEpoch(),
  followersAgree(),
  { ...epochsNeverGoBack<RaftProduction>((state) => state.term), relativeEpochs: true, saturation: 2 },
  oneVotePerTerm,
  electedByVoters,
  preVotesChangeNoTerm,
  noTermWithoutPreVotes,
  whoHeardStays,
  learnersNeverLead,
  leaseReadsAreFresh,
  heardLeadersStay,
];

/** The latest of some terms after a shift. If no process knows a term any more, one number can represent it. */
function latestAfter(latest: number, shift: Shift): number {
  return Math.max(-1, shift(latest));
}

function voters({ cluster: { processes, parameters } }: View<RaftProduction>): readonly ProcessId[] {
  return processes.filter((process) => !parameters.learners.includes(process));
}

function holdsLease({ status, state }: View<RaftProduction>): boolean {
  return status === "up" && state.role === "leader" && state.lease === "held";
}

/** The terms in which the initial logs end. */
function logTerms({ cluster }: View<RaftProduction>): readonly number[] {
  return Object.values(cluster.parameters.log).map(({ term }) => term);
}

/** The need for these values of options. */
function options(values: Partial<Record<keyof ProductionParameters, boolean>>): Need<RaftProduction> {
  const pairs = Object.entries(values) as [keyof ProductionParameters, boolean][];
  return {
    words: pairs.map(([option, value]) => `${option}=${value}`).join(" and "),
    isMet: ({ parameters }) => pairs.every(([option, value]) => parameters[option] === value),
  };
}
