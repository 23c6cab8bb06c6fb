/**
 * Claims that a leader with a majority of followers stays. This is the purpose of the options, and
 * measures them if only some links work.
 */
import {
  alwaysEventually,
  eventuallyAlways,
  everyStep,
  type LivenessClaim,
  recoverable,
  type StepClaim,
} from "../../claim.ts";
import { isQuorum } from "../../quorum.ts";
import { titled } from "../../titles.ts";
import type { ProcessId } from "../../vocabulary.ts";
import { leads, type View, type World } from "../../world.ts";
import type { RaftProduction } from "./vocabulary.ts";

const source =
  'Howard and Abraham, "Raft does not guarantee liveness in the face of network faults", 2020; Jensen, Howard and Mortier, "Examining Raft\'s behaviour during partial network failures", 2021';
const followed = "∃p: leader(p) = p ∧ |{q: leader(q) = p ∧ term(q) = term(p)}| > |Processes| / 2";

/** Claims that a leader is never deposed if a majority, itself included, follows it. */
export const followedLeadersStay: StepClaim<RaftProduction> = everyStep<RaftProduction>(
  "whom a majority follows is not deposed",
  (before, after, world) => {
    if (before.status !== "up" || after.status !== "up" || !leads(before) || leads(after)) return true;
    const asBefore = world.processes.map((view) => (view.process === before.process ? before : view));
    return !isFollowed(before.process, asBefore);
  },
  {
    ...titled("whom a majority follows is not deposed", "a leader that a majority follows is not deposed"),
    words: "A leader keeps leading as long as a majority, including itself, follows it in its term.",
    formula: "□[step] ∀p: leader(p) = p ∧ |{q: leader(q) = p ∧ term(q) = term(p)}| > n / 2 ⇒ leader′(p) = p",
    under: [],
    source,
    relativeEpochs: true,
  },
);

/** Claims that from some moment on there is always a leader that a majority follows. */
export const aLeaderStays: LivenessClaim<RaftProduction> = eventuallyAlways<RaftProduction>(
  "a leader that a majority follows comes to stay",
  somebodyIsFollowed,
  {
    ...titled("a leader that a majority follows comes to stay", "eventually a leader with a majority stays"),
    words: "Eventually there is always a leader that a majority follows.",
    formula: `◇□ ${followed}`,
    under: [],
    source,
    relativeEpochs: true,
  },
);

/** Claims the same even if an adversary chooses the durations of timers. */
export const aLeaderStaysWhateverIsDrawn: LivenessClaim<RaftProduction> = eventuallyAlways<RaftProduction>(
  "a leader comes to stay, whatever is drawn",
  somebodyIsFollowed,
  {
    ...titled("a leader comes to stay, whatever is drawn", "eventually a leader stays, for any timeouts"),
    words: "Eventually there is always a leader that a majority follows, for any choice of timeouts.",
    formula: `◇□ ${followed}`,
    under: [],
    fairness: { durations: "none" },
    source,
    relativeEpochs: true,
  },
);

/** Claims that no leader stays: a livelock. If it holds, elections go on forever in every fair run. */
export const noLeaderStays: LivenessClaim<RaftProduction> = alwaysEventually<RaftProduction>(
  "no leader stays",
  (world) => !somebodyIsFollowed(world),
  {
    words: "Infinitely often there is no leader that a majority follows, for any choice of timeouts.",
    formula: `□◇ ¬${followed}`,
    under: [],
    fairness: { durations: "none" },
    source,
    relativeEpochs: true,
  },
);

/** Claims that a leader that a majority follows can always be reached again. */
export const aMajorityCanFollow: LivenessClaim<RaftProduction> = recoverable<RaftProduction>(
  "a majority can follow a leader again",
  somebodyIsFollowed,
  {
    words: "A state in which a majority follows a leader is reachable from every reachable state.",
    formula: `AG EF ${followed}`,
    under: [],
    source,
    relativeEpochs: true,
  },
);

/** Whether there is a leader that a majority follows. */
function somebodyIsFollowed({ processes }: World<RaftProduction>): boolean {
  return processes.some(({ process }) => isFollowed(process, processes));
}

/** Whether a majority follows `leader` in its own term. */
export function isFollowed(leader: ProcessId, processes: readonly View<RaftProduction>[]): boolean {
  const epoch = processes.find(({ process }) => process === leader)?.leadership.epoch;
  const following = processes.filter(({ leadership }) => leadership.leader === leader && leadership.epoch === epoch);
  return isQuorum(
    processes.map(({ process }) => process),
    following.map(({ process }) => process),
  );
}
