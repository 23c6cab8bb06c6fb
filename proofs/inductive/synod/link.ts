import { synodModel } from "../../../impl/algorithms/synod/model.ts";
import type { Proposal, Synod, SynodMessage, SynodState } from "../../../spec/algorithms/synod/vocabulary.ts";
import {
  above,
  below,
  type Denial,
  type Fact,
  type Link,
  type NumberOf,
  type SeenWithIds,
} from "../../../spec/proof/link.ts";
import { generateBallots } from "./ballots.ts";
import { synod } from "./proof.ts";

/** The synod, as the proof sees it. The values are the processes, and ballot 1 is the first. */
export const synodLink: Link<Synod> = {
  specification: synod,
  ids: "any",
  model: synodModel,
  sizes: ({ bounds, nodes }) => ({ ballot: bounds["ballot"]!, value: nodes }),
  lasting: ["promised", "proposed", "accepted", "chosen"],
  generate: (processes, dice) => ({
    parameters: { ...synodModel.parameters!, backOff: dice.choose(4) > 0 },
    ...generateBallots(processes, dice),
  }),
  *facts(seen) {
    const { numberOf, state, leadership, inbox } = seen;
    yield* readState(seen, state);
    if (leadership.leader !== null) yield readLeader(state, leadership.leader);
    for (const { from, message } of inbox) yield* readMessage(from, message, numberOf);
  },
};

/** A process may only report a leader that was chosen. */
export function readLeader(state: SynodState, leader: number): Fact {
  return ["chosen", (state.role === "learner" ? state.chosen.ballot : state.promised) - 1, leader];
}

/** What the state of a process says. */
export function* readState(
  { process, size, numberOf }: Pick<SeenWithIds<Synod>, "process" | "size" | "numberOf">,
  state: SynodState,
): Generator<Fact | Denial> {
  if (state.role === "learner") {
    yield ["chosen", state.chosen.ballot - 1, numberOf(state.chosen.value)];
    yield ["left", process, below()];
    // The proposer took part in its own ballot. In a cluster of one, no message shows this.
    const { ballot, value } = state.chosen;
    yield* readMessage((ballot - 1) % size, { type: "prepare", ballot }, numberOf);
    yield* readMessage((ballot - 1) % size, { type: "accept", ballot, value }, numberOf);
    return;
  }
  const ballot = state.promised - 1;
  yield ["left", process, below(ballot)];
  if (state.accepted !== null) yield ["accepted", process, state.accepted.ballot - 1];
  yield* readLatest([process], state.accepted, Number.POSITIVE_INFINITY, numberOf);
  if (state.role === "proposing") for (const voter of state.votes) yield ["accepted", numberOf(voter), ballot];
  if (state.role !== "preparing") return;
  const acceptors = state.promises.map(numberOf);
  for (const acceptor of acceptors) yield ["promised", acceptor, ballot];
  yield* readLatest(acceptors, state.highest, ballot, numberOf);
}

/** What a message says. A proposer promises its own ballot when it starts it, and accepts its own proposal. */
export function* readMessage(from: number, message: SynodMessage, numberOf: NumberOf): Generator<Fact | Denial> {
  const ballot = message.ballot - 1;
  if (message.type === "prepare" || message.type === "promise") yield ["promised", from, ballot];
  if (message.type === "promise") yield* readLatest([from], message.accepted, ballot, numberOf);
  if (message.type === "accept" || message.type === "accepted") yield ["accepted", from, ballot];
  if (message.type === "accept") yield ["proposed", ballot, numberOf(message.value)];
  if (message.type === "chosen") yield ["chosen", ballot, numberOf(message.value)];
}

/** This was proposed, and before the ballot `end` these acceptors have accepted nothing later. */
function* readLatest(
  acceptors: readonly number[],
  latest: Proposal | null,
  end: number,
  numberOf: NumberOf,
): Generator<Fact | Denial> {
  if (latest !== null) yield ["proposed", latest.ballot - 1, numberOf(latest.value)];
  for (const acceptor of acceptors) yield { not: ["accepted", acceptor, above((latest?.ballot ?? 0) - 1, end)] };
}
