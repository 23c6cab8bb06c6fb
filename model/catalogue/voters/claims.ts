/** The claims about a cluster whose list of processes changes. */
import { isSameList } from "../../../impl/hosts/voters/roster.ts";
import { always, type Claim, eventuallyAlways, type Need } from "../../../spec/claim.ts";
import { atMostOneLeads, oneLeaderPerEpoch, somebodyLeads } from "../../../spec/claims/election.ts";
import { amnesia, calm, crashAndReturn, everythingBut } from "../../../spec/crisis.ts";
import type { History } from "../../../spec/history.ts";
import { leads, type World } from "../../../spec/world.ts";
import type { Rollout, RolloutParameters } from "./rollout.ts";

/**
 * Whether the operator rules out a second majority. The override takes a silent process for stopped, which can be wrong
 * under a fault.
 */
export function keepsPremises(parameters: RolloutParameters): boolean {
  const { old, new: next, neverRollsBack, mayOverride } = parameters;
  const added = next.filter((process) => !old.includes(process));
  const removed = old.filter((process) => !next.includes(process));
  const mostRemoved = Math.max(removed.length, neverRollsBack ? 0 : added.length);
  const changes = added.length + removed.length;
  return !mayOverride || mostRemoved === 0 || changes === 1;
}

const noWrongGuess: Need<Rollout> = {
  words: "no override of more than one voter, if there are faults",
  isMet: ({ parameters }, { hazards }) => hazards.length === 0 || keepsPremises(parameters),
};

const onePerEpoch: Claim<Rollout> = {
  ...oneLeaderPerEpoch([...everythingBut("amnesia", "lost write"), amnesia]),
  needs: noWrongGuess,
  reason:
    "A candidate needs a majority of its roster. A process votes once in a term, so two leaders of one term would need two majorities that do not overlap. A leader adds or removes one voter at a time, so the majorities of a roster overlap those of the next. It makes a change only when a majority has stored the roster before it, in the leader's own term. A process gives no vote to a candidate with an older roster, so a roster that is two changes behind cannot elect. A process without a file votes only above the epoch of its clock. A cluster is founded only when all voters of the list have said that they know none. A process that overrides the roster by more than one voter has no such overlap. The silent processes must then really be stopped.",
};

interface Reigns {
  readonly latest: number;
  readonly haveRisen: boolean;
}

const reigns: History<Rollout, Reigns> = {
  name: "reigns",
  words: "the epoch of the latest reign, and whether each reign had a higher epoch than the one before",
  initial: { latest: 0, haveRisen: true },
  next(history, before, after) {
    const { epoch = 0 } = after.leadership;
    if (leads(before) || !leads(after)) return history;
    return { latest: epoch, haveRisen: history.haveRisen && epoch > history.latest };
  },
};

const epochsRise: Claim<Rollout> = always<Rollout, Reigns>("epochs rise", ({ history }) => history.haveRisen, {
  words: "Each reign begins in a higher epoch than the reign before it.",
  formula: "□ ∀n: reign(n + 1) > reign(n)",
  reason:
    "The majority that elects a leader overlaps the majority of the last election, as in “one leader per epoch”, so one of its voters knows that term. If that voter has lost its file, it reports the epoch of its clock as a floor. A candidate skips to a term above every floor, and its own clock raises the floor at each campaign. So epochs also rise if all files are restored from a backup. The votes must arrive in time: a candidate that gets them late can win an old term, as in any Raft.",
  under: [calm, crashAndReturn, amnesia],
  needs: noWrongGuess,
  history: reigns,
  witness: somebodyLeads,
});

const neverTwo: Claim<Rollout> = {
  ...atMostOneLeads([calm]),
  reason:
    "Processes talk to each other whatever their lists are, so each process that starts gets the roster and the heartbeats before its first election timeout. A process that knows a roster founds no cluster, and stands only if the roster names it. A voter stays with its candidate for two ticks, so two candidates cannot win different terms at once. Only the first voter of a list founds a cluster, and only if it is the first in the lists of the others, too. A process that has met a rival stands only if its other voters are a majority of its list. A process overrides the roster only while all removed voters are silent, and without faults a silent process is stopped.",
};

/** Whether the operator is still at work, or a process has crashed, or a leader has the list of all processes as its voters. */
function isChangeOver({ processes }: World<Rollout>): boolean {
  const settings = new Set(processes.map(({ state }) => state?.setting));
  if (settings.size > 1 || processes.some(({ status }) => status !== "up")) return true;
  return processes.filter(leads).some(({ state, cluster }) => {
    return state?.roster != null && isSameList(state.roster.voters, cluster.parameters[state.setting]);
  });
}

/**
 * Whether the new list can stop voters before the leader has removed them, while no process may override the roster. So
 * can the rollback of a finished growth, which takes more switches than a scenario has.
 */
function canStrand({ old, new: next, hasLearners, mayOverride }: RolloutParameters): boolean {
  return old.some((process) => !next.includes(process)) && !hasLearners && !mayOverride;
}

const changeEnds: Claim<Rollout> = eventuallyAlways<Rollout>("a change ends", isChangeOver, {
  words: "If all processes keep the same list, a process leads in the end, and the voters are those of the list.",
  formula: "◇□ (rolling ∨ ∃p: leader(p) = p ∧ voters(p) = list)",
  reason:
    "If a majority of the voters runs, it elects a leader. That leader adds or removes a voter at each heartbeat, until the roster is the list. If the removed voters were stopped too early for that, the others need the option to override the roster, which they do at their third election timeout. The priorities keep the votes from splitting again and again, which chance does in a real cluster.",
  under: [calm],
  needs: {
    words: "priorities, no files of another cluster, and the override if voters stop before they are removed",
    isMet: ({ parameters }) => parameters.hasPriorities && parameters.foreign === undefined && !canStrand(parameters),
  },
});

export const votersClaims: readonly Claim<Rollout>[] = [onePerEpoch, epochsRise, neverTwo, changeEnds];
