/** Claims about Viewstamped Replication. */
import { always, type Claim, everyStep, type StateClaim, type StepClaim, sometimes } from "../../claim.ts";
import {
  atMostOneLeads,
  epochsNeverGoBack,
  followersAgree,
  oneLeaderPerEpoch,
  somebodyLeads,
} from "../../claims/election.ts";
import {
  calm,
  crashAndReturn,
  duplicatedMessage,
  everythingBut,
  type Hazard,
  leaderCrash,
  lostMessage,
  reorderedMessages,
} from "../../crisis.ts";
import { isQuorum } from "../../quorum.ts";
import { leads, type World } from "../../world.ts";
import { type ViewstampedCommit, viewstampedCommits } from "./commits.ts";
import type { ViewNumber, Viewstamped } from "./vocabulary.ts";

/** A process that forgets which views it has left may return to one of them. */
const aDiskThatKeeps = everythingBut("amnesia", "lost write");

/** What can go wrong in one crash. */
const partsOfACrash: readonly Hazard[] = ["crash", "restart", "amnesia", "torn step", "lost write"];

/** Claims that no view ever has two leaders, since each belongs to one process. */
export const oneLeaderPerView: Claim<Viewstamped> = oneLeaderPerEpoch(everythingBut());

/** Claims that processes which take part in the same view follow the same leader. */
export const viewstampedFollowersAgree: Claim<Viewstamped> = followersAgree(everythingBut());

/** Shows that a process can ask for another view. */
const aProcessAsksForAView: StateClaim<Viewstamped> = sometimes<Viewstamped>(
  "a process asks for a view",
  ({ processes }) => processes.some(({ state }) => state?.status === "view-change"),
  {
    words: "A process asks for another view.",
    formula: "EF ∃p: status(p) = view-change",
    under: [leaderCrash],
    relativeEpochs: true,
  },
);

/** Claims that a process never goes back to an earlier view, although it loses its log in a crash. */
export const viewsNeverGoBack: Claim<Viewstamped> = {
  ...epochsNeverGoBack<Viewstamped>(({ view }) => view),
  relativeEpochs: true,
  witness: aProcessAsksForAView,
};

/** Shows that a later view can begin with committed operations. */
const aLaterViewHasACommit: StateClaim<Viewstamped> = sometimes<Viewstamped>(
  "a later view has something committed",
  ({ processes }) =>
    processes.some(({ process, leadership, state }) => {
      if (leadership.leader !== process || committedBy(state) === 0 || state?.status !== "normal") return false;
      return state.operations[0] !== `begun by ${process}`;
    }),
  {
    words: "A process leads and knows of a committed operation from before its view.",
    formula: "EF ∃p: leader(p) = p ∧ committed(p) > 0 ∧ log(p)[0] ≠ “begun by p”",
    under: [leaderCrash],
    relativeEpochs: true,
  },
);

/** Claims that a committed operation stays committed at the same position. */
export const committedOperationsStay: StateClaim<Viewstamped> = always<Viewstamped, readonly ViewstampedCommit[]>(
  "committed operations stay",
  ({ history }) => new Set(history.map(({ index }) => index)).size === history.length,
  {
    words: "No two processes ever commit different operations at the same position.",
    formula: "□ ∀i, a, b: committed(i, a) ∧ committed(i, b) ⇒ a = b",
    under: aDiskThatKeeps,
    history: viewstampedCommits,
    witness: aLaterViewHasACommit,
    source: "Liskov and Cowling 2012, section 8.1",
    relativeEpochs: true,
    mayForget: true,
  },
);

/** Claims that committed operations survive every view change. */
export const leadersHaveWhatIsCommitted: StateClaim<Viewstamped> = always<Viewstamped, readonly ViewstampedCommit[]>(
  "leaders have what is committed",
  ({ processes, history }) =>
    processes.every((leader) => {
      if (!leads(leader) || leader.state?.status !== "normal") return true;
      const { view, operations } = leader.state;
      return history.every((commit) => commit.view > view || operations[commit.index] === commit.operation);
    }),
  {
    words:
      "An operation that was committed in a view is in the log of the leader of that view and of every later view.",
    formula: "□ ∀p, i, a, v: committed(i, a, v) ∧ leader(p) = p ∧ view(p) ≥ v ⇒ log(p)[i] = a",
    under: aDiskThatKeeps,
    history: viewstampedCommits,
    witness: aLaterViewHasACommit,
    source: "Liskov and Cowling 2012, section 8.1",
    relativeEpochs: true,
    mayForget: true,
  },
);

/** Claims that a view begins only after a majority has left all earlier ones. */
export const viewsBeginWithAMajority: StateClaim<Viewstamped> = always<Viewstamped>(
  "views begin with a majority",
  (world) => world.processes.every((leader) => !leads(leader) || hasMajorityIn(world, leader.leadership.epoch ?? 0)),
  {
    words: "If a process leads a view, a majority has left all earlier views.",
    formula: "□ ∀p: leader(p) = p ⇒ |{q: view(q) ≥ view(p)}| > n / 2",
    under: aDiskThatKeeps,
    witness: aLaterViewHasACommit,
    source: "Liskov and Cowling 2012, section 4.2",
    relativeEpochs: true,
  },
);

/** Claims that a process that no other process hears does not ask for one view after the other. */
export const viewsRiseWithAMajority: StateClaim<Viewstamped> = always<Viewstamped>(
  "views rise with a majority",
  (world) => world.processes.every(({ state }) => state === undefined || hasMajorityIn(world, state.view - 1)),
  {
    words: "If a process is in a view or asks for it, a majority has reached the previous view.",
    formula: "□ ∀p: |{q: view(q) ≥ view(p) - 1}| > n / 2",
    under: aDiskThatKeeps,
    witness: aProcessAsksForAView,
    relativeEpochs: true,
  },
);

/** Claims that a process that has lost its log takes part in no view until it has one again. */
export const recoveredProcessesAreUpToDate: StepClaim<Viewstamped> = everyStep<
  Viewstamped,
  readonly ViewstampedCommit[]
>(
  "recovered processes are up to date",
  ({ state: before }, { state: after }, { history }) => {
    if (before?.status !== "recovering" || after === undefined || after.status === "recovering") return true;
    const { operations } = after;
    return (
      after.status === "normal" &&
      history.every(({ index, view, operation }) => {
        return view >= before.view || operations[index] === operation;
      })
    );
  },
  {
    words:
      "A process that has lost its log joins no view change until it has every operation that was committed before the view in which it crashed.",
    formula:
      "□[step] ∀p: status(p) = recovering ≠ status′(p) ⇒ status′(p) = normal ∧ ∀i, a, v < view(p): committed(i, a, v) ⇒ log′(p)[i] = a",
    under: aDiskThatKeeps,
    history: viewstampedCommits,
    // After a single crash, the process was in the first view, and no earlier view has commits.
    needs: {
      words: "a restart after another fault has changed the view",
      isMet: (_configuration, { hazards, times }) =>
        hazards.includes("restart") && (times > 1 || hazards.some((hazard) => !partsOfACrash.includes(hazard))),
    },
    witness: sometimes<Viewstamped>(
      "a process has recovered",
      ({ processes }) => processes.some(({ state }) => state?.status === "normal" && state.nonce > 0),
      {
        words: "A process takes part in a view after a crash.",
        formula: "EF ∃p: status(p) = normal ∧ nonce(p) > 0",
        under: [crashAndReturn],
      },
    ),
    source: "Liskov and Cowling 2012, section 4.3",
    relativeEpochs: true,
    mayForget: true,
  },
);

/** Claims that a working leader is not replaced. */
export const nobodyDeposesAPrimary: StepClaim<Viewstamped> = everyStep<Viewstamped>(
  "nobody is deposed",
  (before, after) => !leads(before) || leads(after) || after.status === "down",
  {
    words: "A leader keeps leading until it crashes.",
    formula: "□[step] ∀p: leader(p) = p ∧ up′(p) ⇒ leader′(p) = p",
    under: [calm, leaderCrash, crashAndReturn, lostMessage, duplicatedMessage, reorderedMessages],
    witness: somebodyLeads as StateClaim<Viewstamped>,
    relativeEpochs: true,
  },
);

/** Claims that at most one process leads, if a leader can only be replaced after a crash. */
export const atMostOneOfViewstampedLeads: Claim<Viewstamped> = atMostOneLeads([
  calm,
  leaderCrash,
  crashAndReturn,
  lostMessage,
  duplicatedMessage,
  reorderedMessages,
]);

/** Every claim about Viewstamped Replication. */
export const viewstampedClaims: readonly Claim<Viewstamped>[] = [
  oneLeaderPerView,
  viewstampedFollowersAgree,
  viewsNeverGoBack,
  committedOperationsStay,
  leadersHaveWhatIsCommitted,
  viewsBeginWithAMajority,
  viewsRiseWithAMajority,
  recoveredProcessesAreUpToDate,
  nobodyDeposesAPrimary,
  atMostOneOfViewstampedLeads,
];

/**
 * Whether a majority has reached a view. The view of a process that can never restart is not known,
 * so it is counted.
 */
function hasMajorityIn({ processes }: World<Viewstamped>, view: ViewNumber): boolean {
  const there = processes.filter(({ state }) => state === undefined || state.view >= view);
  return isQuorum(
    processes.map(({ process }) => process),
    there.map(({ process }) => process),
  );
}

function committedBy(state: Viewstamped["State"] | undefined): number {
  return state?.status === "normal" ? state.committed : 0;
}
