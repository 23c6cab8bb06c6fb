/**
 * A change of a fixed list of processes from three to five, while elections go on. Each running process is
 * restarted with the new list at some moment. The host for Node decides when it takes part again, and its
 * code is used here.
 *
 * The two new processes are one process here, with two votes, because they decide nothing by themselves. This
 * model is about when processes take part, so the election is as simple as possible, with terms and votes.
 */
import { Admission } from "../../../../impl/hosts/portable/fixed-list/admission.ts";
import type { Kept } from "../../../../impl/hosts/portable/kept.ts";
import { Names } from "../../../../impl/hosts/portable/names.ts";
import { oneLeaderPerEpoch } from "../../../../spec/claims/election.ts";
import { broadcast, type Effect, send, setTimer } from "../../../../spec/effect.ts";
import type { Event } from "../../../../spec/event.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Protocol, Step } from "../../../../spec/protocol.ts";
import type { Cluster, ProcessId, Vocabulary } from "../../../../spec/vocabulary.ts";

/** A process, with the list that it was started with. */
export interface ResizeState {
  readonly list: "old" | "new";
  /**
   * The processes that are known to have the new list, each with its term, while this one waits; `null` if it
   * takes part.
   */
  readonly moved: Readonly<Record<ProcessId, number>> | null;
  readonly term: number;
  readonly votedFor: ProcessId | null;
  readonly votes: readonly ProcessId[];
  readonly leads: boolean;
}

export interface Resize extends Vocabulary {
  readonly State: ResizeState;
  readonly Message:
    | { readonly type: "terms"; readonly epoch: number; readonly isAnswer: boolean }
    | { readonly type: "RequestVote" | "Vote"; readonly list: "old" | "new"; readonly term: number };
  readonly Timer: "election";
  readonly Request: { readonly type: "restart with the new list" };
  readonly Durable: null;
  /** A mistake of the host. */
  readonly Parameters: { readonly mistake: "waits for nobody" | "keeps its epoch" | null };
}

const members = { old: [1, 2, 3], new: [1, 2, 3, 4] } as const;
/** The number of votes of a process. */
const weight = (process: ProcessId): number => (process === 4 ? 2 : 1);
const enough = { old: 2, new: 3 } as const;

const resize: Protocol<Resize> = {
  name: "resize",
  init: ({ self }) => {
    const list = self === 4 ? "new" : "old";
    return { list, moved: null, term: 0, votedFor: null, votes: [], leads: false };
  },
  step,
  durable: () => null,
  leadership: ({ self }, { leads, term }) => ({ leader: leads ? self : null, epoch: term }),
  timers: () => ({ election: 1 }),
};

function step(cluster: Cluster<Resize>, state: ResizeState, event: Event<Resize>): Step<Resize> {
  switch (event.type) {
    case "start":
      return [state, setTimer("election")];
    case "request":
      return state.list === "old" ? move(cluster, state) : [state];
    case "timeout":
      return state.moved === null && !state.leads ? stand(cluster, state) : [state, setTimer("election")];
    case "receive":
      return event.message.type === "terms"
        ? meet(cluster, state, event.from, event.message)
        : elect(cluster, state, event.from, event.message);
  }
}

/** It keeps only its term and its vote, and tells the others. */
function move(cluster: Cluster<Resize>, { term, votedFor }: ResizeState): Step<Resize> {
  const moved: ResizeState = { list: "new", moved: {}, term, votedFor, votes: [], leads: false };
  const others = members.new.filter((process) => process !== cluster.self);
  const [next, ...effects] = takePart(cluster, moved);
  return [next, ...broadcast(others, { type: "terms" as const, epoch: term, isAnswer: false }), ...effects];
}

/** Processes with different lists do not talk to each other. */
function meet(
  cluster: Cluster<Resize>,
  state: ResizeState,
  from: ProcessId,
  { epoch, isAnswer }: Resize["Message"] & { readonly type: "terms" },
): Step<Resize> {
  if (state.list === "old") return [state];
  const answer: readonly Effect<Resize>[] = isAnswer
    ? []
    : [send(from, { type: "terms", epoch: state.term, isAnswer: true })];
  if (state.moved === null) return [state, ...answer];
  const [next, ...effects] = takePart(cluster, { ...state, moved: { ...state.moved, [from]: epoch } });
  return [next, ...answer, ...effects];
}

/** A waiting process takes part when the host allows it, with the epoch that the host gives it. */
function takePart({ self, parameters: { mistake } }: Cluster<Resize>, state: ResizeState): Step<Resize> {
  const admission = new Admission(self, members.new, null, new Names([]), { needs: [], lacks: [] });
  const kept: Kept = { incarnation: 1, durable: null, members: members.old };
  admission.boot(kept, true);
  for (const [id, epoch] of Object.entries(state.moved ?? {})) {
    const other = { id: Number(id), incarnation: 1, hasPulse: true };
    admission.judge(1, other, { members: members.new, parameters: null, epoch, beatMs: 1 });
  }
  if (mistake !== "waits for nobody" && admission.change?.isSafe !== true) return [state];
  const term = mistake === "keeps its epoch" ? state.term : Math.max(state.term, admission.firstEpoch(kept, 0));
  return [{ ...state, moved: null, term }];
}

function stand({ self }: Cluster<Resize>, state: ResizeState): Step<Resize> {
  const term = state.term + 1;
  const others = members[state.list].filter((process) => process !== self);
  const candidate: ResizeState = { ...state, term, votedFor: self, votes: [self], leads: false };
  return [
    candidate,
    ...broadcast(others, { type: "RequestVote" as const, list: state.list, term }),
    setTimer("election"),
  ];
}

/** A process votes once in each term, and a majority of a list elects the leader. */
function elect(
  { self }: Cluster<Resize>,
  before: ResizeState,
  from: ProcessId,
  { type, list, term }: Exclude<Resize["Message"], { readonly type: "terms" }>,
): Step<Resize> {
  if (before.list !== list || before.moved !== null || term < before.term) return [before];
  const state = term > before.term ? { ...before, term, votedFor: null, votes: [], leads: false } : before;
  if (type === "RequestVote") {
    if (state.votedFor !== null && state.votedFor !== from) return [state];
    return [{ ...state, votedFor: from }, send(from, { type: "Vote", list, term })];
  }
  if (state.votedFor !== self || state.votes.includes(from)) return [state];
  const votes = [...state.votes, from].sort((a, b) => a - b);
  const leads = votes.reduce((sum, process) => sum + weight(process), 0) >= enough[list];
  return [{ ...state, votes, leads }];
}

/** Four processes; the last one stands for the two new ones. The bound is the highest term. */
export function resizeModel(mistake: Resize["Parameters"]["mistake"]): Model<Resize> {
  return {
    protocol: resize,
    claims: [oneLeaderPerEpoch()],
    parameters: { mistake },
    bounds: { term: ({ term }) => term },
    requests: (process) => (process === 4 ? [] : [{ type: "restart with the new list" }]),
  };
}
