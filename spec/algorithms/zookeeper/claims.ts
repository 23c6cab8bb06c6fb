/** Claims about ZooKeeper's fast leader election. */
import {
  always,
  type Claim,
  eventuallyAlways,
  everyStep,
  type LivenessClaim,
  type StateClaim,
  type StepClaim,
  sometimes,
} from "../../claim.ts";
import {
  atMostOneLeads,
  epochsNeverGoBack,
  followersAgree,
  oneLeaderPerEpoch,
  somebodyLeads,
} from "../../claims/election.ts";
import {
  amnesia,
  calm,
  crashAndReturn,
  duplicatedMessage,
  everythingBut,
  fastClock,
  leaderCrash,
  lostMessage,
  lostWrite,
  partition,
  pausedProcess,
  reorderedMessages,
} from "../../crisis.ts";
import { isQuorum } from "../../quorum.ts";
import { titled } from "../../titles.ts";
import { leads, type View } from "../../world.ts";
import { isMoreRecent } from "./order.ts";
import type { Zookeeper } from "./vocabulary.ts";

/** Claims that no epoch ever has two leaders. */
export const oneLeaderPerZookeeperEpoch: Claim<Zookeeper> = oneLeaderPerEpoch();

/** Claims that two processes never know different leaders of the same epoch. */
export const zookeeperFollowersAgree: Claim<Zookeeper> = followersAgree();

/** Claims that a process never forgets an epoch that it accepted. */
export const acceptedEpochsNeverGoBack: Claim<Zookeeper> = {
  ...epochsNeverGoBack<Zookeeper>(({ acceptedEpoch }) => acceptedEpoch),
  words: "The accepted epoch of a process never decreases, not even after a crash.",
  formula: "□ ∀p: acceptedEpoch′(p) ≥ acceptedEpoch(p)",
  relativeEpochs: true,
};

/** Claims that at most one process leads. */
export const atMostOneZookeeperLeads: Claim<Zookeeper> = atMostOneLeads([
  calm,
  leaderCrash,
  lostMessage,
  duplicatedMessage,
  reorderedMessages,
]);

/**
 * Claims that the current epoch of a process is never later than its accepted one. ZooKeeper
 * refuses to start from such a disk.
 */
export const currentEpochsWereAccepted: StateClaim<Zookeeper> = always<Zookeeper>(
  "current epochs were accepted",
  ({ processes }) => processes.every(({ state }) => state === undefined || state.currentEpoch <= state.acceptedEpoch),
  {
    words: "The current epoch of a process is never later than the one that it accepted last, not even on its disk.",
    formula: "□ ∀p: currentEpoch(p) ≤ acceptedEpoch(p)",
    under: everythingBut(),
    witness: sometimes<Zookeeper>(
      "an epoch is accepted first",
      ({ processes }) => processes.some(({ state }) => state !== undefined && state.currentEpoch < state.acceptedEpoch),
      {
        words: "A process has accepted an epoch that is not its current one.",
        formula: "EF ∃p: currentEpoch(p) < acceptedEpoch(p)",
      },
    ),
    source: "ZooKeeper, QuorumPeer.loadDataBase",
    relativeEpochs: true,
  },
);

/**
 * Claims that an elected process has the most recent log of a quorum that accepted its epoch.
 *
 * @remarks
 * If a process has already accepted a later epoch, it counts as one that accepted this one, since
 * its log may have changed. Reports of the host may also change any log.
 */
export const leadersAreMostRecent: StepClaim<Zookeeper> = everyStep<Zookeeper>(
  "leaders are most recent",
  (before, after, world) => {
    if (isAccepted(before) || !isAccepted(after) || world.faults.requests > 0) return true;
    const behind = world.processes.filter((view) => isBehind(view, before, after)).map(({ process }) => process);
    return isQuorum(after.cluster.processes, behind);
  },
  {
    ...titled("leaders are most recent", "a leader has the latest log of its quorum"),
    words:
      "As long as no host reports a change of its log, an elected process continues only after a quorum whose logs are no more recent than its own has accepted its epoch.",
    formula: "□[step] ∀p: ¬accepted(p) ∧ accepted′(p) ⇒ |{q: acceptedEpoch(q) ≥ epoch′(p) ∧ log(q) ≤ log(p)}| > n / 2",
    under: everythingBut("amnesia", "lost write"),
    witness: somebodyLeads,
    source: "Junqueira, Reed and Serafini 2011; ZooKeeper, Leader.waitForEpochAck",
    relativeEpochs: true,
  },
);

/**
 * Claims that no process leads before a quorum has its log.
 *
 * @remarks
 * So all transactions that a quorum had logged before are kept: the next election compares current
 * epochs first.
 */
export const leadersAreFollowed: StepClaim<Zookeeper> = everyStep<Zookeeper>(
  "leaders are followed",
  (before, after, world) => {
    if (leads(before) || !leads(after) || after.state?.role !== "leading") return true;
    const { epoch } = after.state;
    // The epoch of a process that can never restart is not known, so it is counted.
    const level = world.processes.filter(({ state }) => state === undefined || state.currentEpoch >= epoch);
    const names = level.map(({ process }) => process);
    return isQuorum(after.cluster.processes, names);
  },
  {
    ...titled("leaders are followed", "a quorum has reached a new leader's epoch"),
    words: "When a process begins to lead, a quorum is in its epoch or in a later one.",
    formula: "□[step] ∀p: leader(p) ≠ p ∧ leader′(p) = p ⇒ |{q: currentEpoch(q) ≥ epoch′(p)}| > n / 2",
    under: everythingBut("amnesia", "lost write"),
    witness: somebodyLeads,
    source: "Junqueira, Reed and Serafini 2011; ZooKeeper, Leader.waitForNewLeaderAck",
    relativeEpochs: true,
  },
);

/** Claims that no process is elected by votes of an earlier round. */
export const leadersStayInTheirRound: StepClaim<Zookeeper> = everyStep<Zookeeper>(
  "leaders stay in their round",
  ({ status, state: before }, { state: after }) =>
    status !== "up" || before?.role !== "looking" || after?.role !== "leading" || before.round === after.round,
  {
    words: "An elected process leads in the round in which it was looking for a leader.",
    formula: "□[step] ∀p: looking(p) ∧ leading′(p) ⇒ round′(p) = round(p)",
    under: everythingBut(),
    witness: somebodyLeads,
    source: "ZOOKEEPER-1514",
    relativeEpochs: true,
  },
);

/**
 * Claims that in the end there is a leader that all processes follow, even one that was
 * disconnected.
 *
 * @remarks
 * This fails if a process crashes after it has accepted its own epoch and before it has proposed
 * it. No other process has heard of this epoch, so the others lead in the same or an earlier one.
 * The process does not follow them until there is another election.
 */
export const everybodyFindsTheLeader: LivenessClaim<Zookeeper> = eventuallyAlways<Zookeeper>(
  "everybody finds the leader",
  ({ processes }) => {
    const up = processes.filter(({ status }) => status === "up");
    return up.some(({ process }) => up.every(({ leadership }) => leadership.leader === process));
  },
  {
    words: "Some time after the last fault, all processes that are up follow the same leader permanently.",
    formula: "◇□ ∃p: ∀q: up(q) ⇒ leader(q) = p",
    under: [
      calm,
      leaderCrash,
      crashAndReturn,
      amnesia,
      lostMessage,
      duplicatedMessage,
      reorderedMessages,
      partition,
      pausedProcess,
      fastClock,
      lostWrite,
    ],
    source: "ZOOKEEPER-1732",
    relativeEpochs: true,
  },
);

/** Every claim about ZooKeeper's election. */
export const zookeeperClaims: readonly Claim<Zookeeper>[] = [
  oneLeaderPerZookeeperEpoch,
  zookeeperFollowersAgree,
  acceptedEpochsNeverGoBack,
  atMostOneZookeeperLeads,
  currentEpochsWereAccepted,
  leadersAreMostRecent,
  leadersAreFollowed,
  leadersStayInTheirRound,
  everybodyFindsTheLeader,
];

/** Whether a quorum has accepted the epoch of this process. */
function isAccepted({ state }: View<Zookeeper>): boolean {
  return state?.role === "leading" && (state.phase === "synchronizing" || state.phase === "established");
}

/**
 * Whether a process accepted the new leader's epoch with a log that is no more recent, or has
 * accepted a later epoch since.
 */
function isBehind({ process, state }: View<Zookeeper>, before: View<Zookeeper>, leader: View<Zookeeper>): boolean {
  // The state of a process that can never restart is not known, so it is counted.
  if (state === undefined) return true;
  if (leader.state?.role !== "leading") return false;
  const { epoch } = leader.state;
  if (state.acceptedEpoch !== epoch || process === leader.process) return state.acceptedEpoch >= epoch;
  // The step raises the leader's current epoch, and after that every log would be behind.
  return !isMoreRecent(state, before.state ?? leader.state);
}
