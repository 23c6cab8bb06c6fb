/**
 * Why both options are needed: Raft with links that are missing forever, with neither option, with each one
 * alone, and with both, in all terms.
 *
 * Howard and Abraham (2020) describe two graphs of five processes, one for each option. A chain of four
 * processes shows both problems. A leader inside the chain does not reach one process, which starts elections
 * again and again. A leader at the end, elected before the links broke, prevents the processes that hear it
 * from electing another one. Priorities let the two processes in the middle stand first, so that fewer orders
 * are possible.
 */

import {
  aLeaderStays,
  aLeaderStaysWhateverIsDrawn,
  aMajorityCanFollow,
  noLeaderStays,
} from "../../../spec/algorithms/raft-production/stability-claims.ts";
import type { ProductionParameters, RaftProduction } from "../../../spec/algorithms/raft-production/vocabulary.ts";
import type { LivenessClaim } from "../../../spec/claim.ts";
import type { Entry } from "../entry.ts";
import { anyModel } from "../registry.ts";
import { across, afterElectionOf, chainOfFour, twoArms, unstickyVoters } from "./raft-partial.ts";
import { raftProductionEntry } from "./raft-production-entry.ts";

/** A case: its name, the first leader, and the claims. */
interface Case {
  readonly name: string;
  readonly leader: number;
  readonly options: Partial<ProductionParameters>;
  readonly claims: readonly LivenessClaim<RaftProduction>[];
  readonly why: string;
  /** Whether the leader checks its quorum, but voters do not protect a leader. */
  readonly isLeadersCheckAlone?: boolean;
}

const middleFirst: Partial<ProductionParameters> = { priority: { 2: 1, 3: 1 } };
const livelock = [aLeaderStaysWhateverIsDrawn, noLeaderStays, aMajorityCanFollow];
const stability = [aLeaderStaysWhateverIsDrawn, aMajorityCanFollow];

const cases: readonly Case[] = [
  {
    name: "no option; a chain led from within",
    leader: 2,
    options: middleFirst,
    claims: livelock,
    why: "a process that the leader does not reach deposes it with a later term, so no leader stays",
  },
  {
    name: "the leader's check alone; a chain led from within",
    leader: 2,
    options: { ...middleFirst, checkQuorum: true },
    claims: livelock,
    why: "a leader that reaches a majority passes its own check, and is deposed all the same",
    isLeadersCheckAlone: true,
  },
  {
    name: "pre-vote; a chain led from within",
    leader: 2,
    options: { ...middleFirst, preVote: true },
    claims: stability,
    why: "who could not win begins no term",
  },
  {
    name: "pre-vote; a chain led from its end",
    leader: 1,
    options: { ...middleFirst, preVote: true },
    claims: livelock,
    why: "who hears a leader without a majority refuses the others, so that nobody is ever elected",
  },
  {
    name: "pre-vote, check-quorum; a chain led from within",
    leader: 2,
    options: { ...middleFirst, preVote: true, checkQuorum: true },
    claims: stability,
    why: "with both options a leader that reaches a majority stays",
  },
  {
    name: "pre-vote, check-quorum; a chain led from its end",
    leader: 1,
    options: { ...middleFirst, preVote: true, checkQuorum: true },
    claims: [aLeaderStays, aLeaderStaysWhateverIsDrawn, aMajorityCanFollow],
    why: "with both options a leader that reaches no majority steps down, and sooner or later another is elected and stays",
  },
];

/**
 * The graph of the paper and of the outage. Processes 2 and 3 reach all but one, and 3 stands first. Process
 * 1 never stands.
 */
const ofThePaper: Entry = {
  ...entry({
    name: "no option; two arms for ever",
    leader: 3,
    options: { witnesses: [1], priority: { 3: 2, 2: 1 } },
    claims: livelock,
    why: "the processes at the two ends take turns to depose the leader",
  }),
  scenario: across(twoArms),
};

/** The entries about leaders that stay, and about clusters in which none does. */
export const raftLivelockEntries: readonly Entry[] = [...cases.map(entry), ofThePaper];

function entry({ name, leader, options, claims, why, isLeadersCheckAlone = false }: Case): Entry {
  const asked = { claims, ...(isLeadersCheckAlone ? { protocol: unstickyVoters } : {}) };
  const model = anyModel(afterElectionOf(leader, options, asked));
  return { ...raftProductionEntry(name, model, across(chainOfFour, {}, 4), why), relativeEpochs: true };
}
