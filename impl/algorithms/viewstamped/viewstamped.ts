/**
 * Viewstamped Replication: the number of the view says who leads, and committed operations survive
 * the leader.
 *
 * In each view one process is the primary, and processes take turns. If a backup does not hear from
 * the primary, it asks all others for the next view. Once a majority wants it, each of them sends
 * its log to the new primary. The new primary takes the best log of a majority, so that no
 * committed operation is missing, and begins the view. Logs are kept only in memory. After a crash,
 * a process asks the others for theirs, and does nothing else until it has one.
 *
 * Premises: fewer than half of the processes are down or recovering at a time, and the numbers of
 * the view and of the recovery survive a crash. A view never has two leaders, whatever happens,
 * since it belongs to one process.
 *
 * Source: Barbara Liskov and James Cowling, "Viewstamped Replication Revisited",
 * MIT-CSAIL-TR-2012-021, 2012, sections 4.1 to 4.3. Differences:
 *
 * - In the report, nothing is on disk. Here, the number of the view is, as in the first version of
 *   the protocol (Oki and Liskov, 1988). Without it, a process can forget that it has left a view,
 *   and a committed operation can be lost (Michael, Ports, Sharma and Szekeres, "Recovering Shared
 *   Objects Without Stable Storage", 2017).
 * - In the report, a view change that takes too long is followed by the next one. Here, this
 *   happens only if a majority wants the view. Until then the process repeats its request.
 * - In the report, the primary sends each operation separately, and a backup asks for operations
 *   that it has missed. Here, the primary always sends the whole log.
 * - Here, the first primary writes an operation of its own, so that there is always one that must
 *   not be lost.
 */
import { match } from "ts-pattern";
import type {
  ViewNumber,
  Viewstamped,
  ViewstampedMessage,
  ViewstampedState,
} from "../../../spec/algorithms/viewstamped/vocabulary.ts";
import { setTimer } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { ProtocolWithDefaults, Step } from "../../../spec/protocol.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { defineAlgorithm } from "../define.ts";
import * as requirements from "../requirements.ts";
import { type Cell, count, follow, isPrimary, lead, primaryOf, propose, tell } from "./normal.ts";
import { answer, ask, recover } from "./recovery.ts";
import { join, loseHope } from "./view-change.ts";

/** Viewstamped Replication as a pure reducer. */
export const viewstamped: ProtocolWithDefaults<Viewstamped> = defineAlgorithm<Viewstamped>({
  name: "viewstamped",
  init: (cluster, durable) =>
    durable === undefined || durable.isNew
      ? enter(cluster, durable?.view ?? 0)
      : { status: "recovering", view: durable.view, nonce: durable.nonce + 1, answers: [] },
  step: (cluster, state, event) =>
    match<Event<Viewstamped>, Step<Viewstamped>>(event)
      .with({ type: "start" }, () => begin(cluster, state))
      .with({ type: "timeout", timer: "heartbeat" }, () => (isPrimary(cluster, state) ? tell(cluster, state) : [state]))
      .with({ type: "timeout", timer: "progress" }, () =>
        state.status === "recovering" ? ask(cluster, state) : loseHope(cluster, state),
      )
      .with({ type: "receive" }, ({ from, message }) => receive(cluster, state, from, message))
      .with({ type: "request" }, ({ request }) => propose(cluster, state, request))
      .exhaustive(),
  durable: ({ view, nonce }) => ({ view, nonce }),
  leadership: (cluster, { status, view }) => ({
    leader: status === "normal" ? primaryOf(cluster, view) : null,
    epoch: view,
  }),
  timers: () => ({ heartbeat: 1, progress: 3 }),
  hostRequirements: requirements.viewstamped,
  usesList: ["places", "majorities"],
});

/**
 * The state of a new process. It can only ask for a later view than the first: if it took part at
 * once, its empty log would count as the latest. A single process has nobody to ask.
 */
function enter({ processes }: Cell, view: ViewNumber): ViewstampedState {
  const empty = { view, nonce: 0, operations: [], committed: 0 };
  if (view === 0 || processes.length === 1) return { status: "normal", ...empty, acks: [] };
  return { status: "view-change", ...empty, lastNormal: 0, joined: [], changes: [] };
}

/** The primary of the first view leads at once. A process that restarts asks for the log. */
function begin(cluster: Cell, state: ViewstampedState): Step<Viewstamped> {
  if (state.status === "recovering") return ask(cluster, state);
  return isPrimary(cluster, state) ? lead(cluster, state, state) : [state, setTimer("progress")];
}

function receive(
  cluster: Cell,
  state: ViewstampedState,
  from: ProcessId,
  message: ViewstampedMessage,
): Step<Viewstamped> {
  return match<ViewstampedMessage, Step<Viewstamped>>(message)
    .with({ type: "StartViewChange" }, { type: "DoViewChange" }, (wish) => join(cluster, state, from, wish))
    .with({ type: "StartView" }, (view) => follow(cluster, state, view))
    .with({ type: "PrepareOk" }, (ack) => count(cluster, state, from, ack))
    .with({ type: "Recovery" }, (question) => answer(cluster, state, from, question))
    .with({ type: "RecoveryResponse" }, (told) => recover(cluster, state, from, told))
    .exhaustive();
}
