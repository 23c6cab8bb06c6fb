/** A small election by votes, into which bugs can be planted. Its state has the fields of the random protocols. */
import fc from "fast-check";
import { broadcast, cancelTimer, send, setTimer } from "../../../../spec/effect.ts";
import type { Shift } from "../../../../spec/epochs.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Protocol, Step } from "../../../../spec/protocol.ts";
import type { Cluster, ProcessId, Ticks, Vocabulary } from "../../../../spec/vocabulary.ts";

/** The vocabulary of the election. A process has voted in its epoch if `hasVoted` is true. */
export interface Voting extends Vocabulary {
  readonly State: { readonly mode: number; readonly epoch: number; readonly hasVoted: boolean };
  readonly Message: { readonly kind: "ask" | "vote" | "won"; readonly epoch: number };
  readonly Timer: "patience";
  readonly Request: "resign";
  readonly Durable: { readonly epoch: number; readonly hasVoted: boolean };
  readonly Parameters: null;
}

type State = Voting["State"];

const [follower, candidate, leader] = [0, 1, 2];

const bugs = [
  "a vote is not on the disk",
  "an old vote counts",
  "a process votes twice",
  "a leader ignores later epochs",
  "a candidate does not try again",
  "a candidate keeps its epoch",
] as const;

/** An election as plain data, which a failing test prints. */
export interface VotingTable {
  readonly bug: (typeof bugs)[number] | null;
  readonly patience: Ticks;
}

/** An election with at most one bug. */
export const arbitraryVotingTable: fc.Arbitrary<VotingTable> = fc.record({
  bug: fc.option(fc.constantFrom(...bugs), { freq: 4 }),
  patience: fc.constantFrom<Ticks>(1, [1, 2], [1, 2], [2, 3]),
});

/** The model of an election among two or three processes. One vote of another process makes a majority. */
export function votingModelOf(table: VotingTable): Model<Voting> {
  const { bug, patience } = table;
  const protocol: Protocol<Voting> = {
    name: "voting",
    init: (_cluster, disk) => ({ mode: follower, epoch: 0, hasVoted: false, ...disk }),
    step: (cluster, state, event) => {
      if (event.type === "receive") return receive(table, cluster, state, event.from, event.message);
      if (event.type === "timeout") return stand(table, cluster, state);
      return [{ ...state, mode: follower }, setTimer("patience")];
    },
    durable: ({ epoch, hasVoted }) => ({ epoch, hasVoted: hasVoted && bug !== "a vote is not on the disk" }),
    leadership: ({ self }, { mode, epoch }) => ({ leader: mode === leader ? self : null, epoch }),
    timers: () => ({ patience }),
  };
  const same = <T>(value: T): T => value;
  const shifted = <T extends { readonly epoch: number }>(value: T, shift: Shift): T => ({
    ...value,
    epoch: shift(value.epoch),
  });
  return {
    protocol,
    claims: [],
    requests: () => ["resign"],
    symmetry: { state: same, message: same, durable: same },
    epochs: { state: shifted, message: shifted, durable: shifted, saturation: 2 },
  };
}

function stand({ bug }: VotingTable, cluster: Cluster<Voting>, state: State): Step<Voting> {
  const epoch = state.epoch + (bug === "a candidate keeps its epoch" && state.mode === candidate ? 0 : 1);
  const retry = bug === "a candidate does not try again" ? [] : [setTimer("patience")];
  return [
    { mode: candidate, epoch, hasVoted: true },
    ...broadcast(listOthers(cluster), { kind: "ask", epoch }),
    ...retry,
  ];
}

function receive(
  { bug }: VotingTable,
  cluster: Cluster<Voting>,
  before: State,
  from: ProcessId,
  { kind, epoch }: Voting["Message"],
): Step<Voting> {
  if (before.mode === leader && bug === "a leader ignores later epochs") return [before];
  if (epoch < before.epoch && !(kind === "vote" && bug === "an old vote counts")) return [before];
  const state = epoch > before.epoch ? { mode: follower, epoch, hasVoted: false } : before;
  if (kind === "won") return [{ ...state, mode: follower }, cancelTimer("patience")];
  if (kind === "ask") {
    if (state.hasVoted && bug !== "a process votes twice") return [state];
    return [{ ...state, hasVoted: true }, send(from, { kind: "vote", epoch }), setTimer("patience")];
  }
  if (state.mode !== candidate) return [state];
  const won = broadcast(listOthers(cluster), { kind: "won", epoch: state.epoch });
  return [{ ...state, mode: leader }, ...won, cancelTimer("patience")];
}

function listOthers({ self, processes }: Cluster<Voting>): readonly ProcessId[] {
  return processes.filter((process) => process !== self);
}
