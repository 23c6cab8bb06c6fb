/** Claims about changes of the voters. */
import { type Claim, everyStep, type StateClaim, type StepClaim, sometimes } from "../../claim.ts";
import { everythingBut } from "../../crisis.ts";
import { titled } from "../../titles.ts";
import { leads, type View } from "../../world.ts";
import { decide, endOf, entryAt, everybodyIn, termAt, votersOf } from "./log.ts";
import type { ConfigurationEntry, RaftLog, RaftLogParameters, Voters } from "./vocabulary.ts";

/** Shows that the voters can change at all. This requires a scenario with a budget for requests. */
const aChangeIsCommitted: StateClaim<RaftLog> = sometimes<RaftLog>(
  "a change of voters is committed",
  ({ processes }) =>
    processes.some(
      ({ state }) => state !== undefined && votersOf(state.log, state.commitIndex) !== votersOf(state.log, 0),
    ),
  {
    words: "A process knows that a configuration after the first one is committed.",
    formula: "EF ∃p: commitIndex(p) ≥ configuration(p)",
    under: [],
    relativeEpochs: true,
  },
);

/**
 * Claims that a leader changes the voters one at a time only after an entry of its own term is
 * committed: Ongaro's correction.
 */
export const commitsBeforeItChanges: StepClaim<RaftLog> = everyStep<RaftLog>(
  "a leader commits before it changes who votes",
  (before, after) => {
    const { state } = before;
    if (!leads(before) || state === undefined || newConfiguration(before, after) === undefined) return true;
    return termAt(state.log, state.commitIndex) === state.term;
  },
  {
    words:
      "With single-server membership changes, a leader appends a configuration only after it has committed an entry of its own term.",
    formula:
      "□[step] ∀p: leader(p) = p ∧ configuration′(p) ≠ configuration(p) ⇒ term(log(p)[commitIndex(p)]) = term(p)",
    under: everythingBut(),
    witness: aChangeIsCommitted,
    source: "Ongaro on changes of one process at a time (raft-dev, July 2015)",
    relativeEpochs: true,
  },
);

/**
 * Claims that a leader begins a change only after the last one is committed, and that all
 * majorities before and after it overlap.
 */
export const changesOverlap: StepClaim<RaftLog> = everyStep<RaftLog>(
  "majorities meet across a change",
  (before, after) => {
    const entry = leads(before) ? newConfiguration(before, after) : undefined;
    return entry === undefined || meet(votersOf(before.state!.log), entry.voters);
  },
  {
    ...titled("majorities meet across a change", "old and new quorums overlap"),
    words:
      "Every quorum of a configuration that a leader appends overlaps with every quorum of the previous configuration.",
    formula:
      "□[step] ∀p, A, B: leader(p) = p ∧ decides(A, configuration(p)) ∧ decides(B, configuration′(p)) ⇒ A ∩ B ≠ ∅",
    under: everythingBut(),
    witness: aChangeIsCommitted,
    source: "Ongaro and Ousterhout 2014, section 6; Ongaro's thesis, section 4.1",
    relativeEpochs: true,
  },
);

/** Claims that a process gets the log before it gets a vote. */
export const newVotersHaveCaughtUp: StepClaim<RaftLog> = everyStep<RaftLog>(
  "new voters have caught up",
  (before, after, world) => {
    const entry = leads(before) ? newConfiguration(before, after) : undefined;
    if (entry === undefined || before.state?.role !== "leader") return true;
    const { log, term, catchingUp } = before.state;
    const old = everybodyIn(votersOf(log));
    const joining = everybodyIn(entry.voters).filter((process) => !old.includes(process) && process !== after.process);
    const upTo = catchingUp?.upTo ?? endOf(log).index;
    return joining.every((process) => {
      const state = world.processes.find((view) => view.process === process)?.state;
      // A process that has seen a later leader may have lost uncommitted entries.
      return state === undefined || state.term > term || endOf(state.log).index >= upTo;
    });
  },
  {
    words:
      "A leader adds new voters only after they have every entry that it had when their last catch-up round began.",
    formula:
      "□[step] ∀p, q: leader(p) = p ∧ q ∈ configuration′(p) ∖ configuration(p) ⇒ |log(q)| ≥ upTo(p) ∨ term(q) > term(p)",
    under: everythingBut("amnesia", "lost write"),
    witness: aChangeIsCommitted,
    source: "Ongaro's thesis, section 4.2.1",
    relativeEpochs: true,
  },
);

/** The claims that apply if the voters can change as `membership` says. */
export function membershipClaimsWith({ membership }: RaftLogParameters): readonly Claim<RaftLog>[] {
  if (membership === "fixed") return [];
  return membership === "single"
    ? [changesOverlap, newVotersHaveCaughtUp, commitsBeforeItChanges]
    : [changesOverlap, newVotersHaveCaughtUp];
}

/** The configuration that the leader of `before` appended in this step, if any. */
function newConfiguration(before: View<RaftLog>, after: View<RaftLog>): ConfigurationEntry | undefined {
  if (before.state === undefined || before.state.term !== after.state?.term) return undefined;
  for (let index = endOf(after.state.log).index; index > endOf(before.state.log).index; index--) {
    const entry = entryAt(after.state.log, index);
    if (entry?.type === "configuration") return entry;
  }
  return undefined;
}

/** Whether all sets of processes that can decide in one configuration overlap those that can decide in another. */
function meet(one: Voters, other: Voters): boolean {
  const all = [...new Set([...everybodyIn(one), ...everybodyIn(other)])];
  const sets = Array.from({ length: 2 ** all.length }, (_, bits) => all.filter((_, i) => ((bits >> i) & 1) === 1));
  return sets.every(
    (set) =>
      !decide(one, set) ||
      !decide(
        other,
        all.filter((process) => !set.includes(process)),
      ),
  );
}
