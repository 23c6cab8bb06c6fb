/**
 * The Invitation algorithm: there can be several groups at once, each with one coordinator.
 *
 * At first, each process is a group by itself. Coordinators look for other coordinators from time
 * to time. One that finds some forms a new group with an unused number, and invites them and its
 * own members. Invited coordinators forward the invitation to their members. Processes that accept
 * belong to the new group once it is ready. A member asks its coordinator from time to time whether
 * it still belongs to the group. If it does not, it becomes a group by itself again.
 *
 * Premises: none about time or links. Groups split and merge as links fail and recover, so all work
 * in a group must carry the group's number. A number is never used twice if the disk keeps the
 * counter.
 *
 * Source: Hector Garcia-Molina, "Elections in a Distributed Computing System", IEEE Transactions on
 * Computers C-31(1), 1982: the second of its two algorithms, for networks in which communication
 * may fail. Differences:
 *
 * - Instead of calls with an answer or a time-out there are messages and timers. Accept and Ready
 *   are not acknowledged: a process that misses one notices by its own timer.
 * - In the paper, a coordinator that found others waits before it invites them, and lower ones wait
 *   longer. Here, lower ones look for others less often, and invite them at their next look.
 */
import { match, P } from "ts-pattern";
import type {
  GroupNumber,
  Invitation,
  InvitationCoordinator,
  InvitationInviter,
  InvitationMessage,
  InvitationState,
} from "../../../spec/algorithms/invitation/vocabulary.ts";
import { broadcast, cancelTimer, type Effect, send, setTimer } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { Leadership, ProtocolWithDefaults, Step } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { defineAlgorithm } from "../define.ts";
import * as requirements from "../requirements.ts";

/** The Invitation algorithm as a pure reducer. */
export const invitation: ProtocolWithDefaults<Invitation> = defineAlgorithm<Invitation>({
  name: "invitation",
  init: (_cluster, counter = 0) => ({ role: "coordinator", counter, members: [], others: [] }),
  step,
  durable: ({ counter }) => counter,
  leadership: leadershipOf,
  // Higher processes look for others more often. The answer to an invitation takes one tick.
  timers: ({ processes, self }) => ({ check: processes.length - processes.indexOf(self), answer: 1, ready: 2 }),
  hostRequirements: requirements.invitation,
  usesList: ["places"],
});

/** The timer of each role. A member also has `answer` while it waits for its coordinator's answer. */
const timersOf = {
  coordinator: ["check"],
  inviter: ["answer"],
  accepting: ["ready"],
  member: ["check", "answer"],
} as const;

function step(cluster: Cluster<Invitation>, state: InvitationState, event: Event<Invitation>): Step<Invitation> {
  return (
    match<[InvitationState, Event<Invitation>], Step<Invitation>>([state, event])
      .with([P._, { type: "start" }], () => recover(state))
      .with([{ role: "coordinator", others: [] }, timeout("check")], () => check(cluster, state))
      .with([{ role: "coordinator" }, timeout("check")], ([coordinator]) => merge(cluster, coordinator))
      .with([{ role: "inviter" }, timeout("answer")], ([inviter]) => reorganize(cluster, inviter))
      .with([{ role: "accepting" }, timeout("ready")], () => recover(state))
      .with([{ role: "member" }, timeout("check")], ([{ coordinator, group }]) => [
        state,
        send(coordinator, { type: "AreYouThere", group }),
        setTimer("answer"),
      ])
      .with([{ role: "member" }, timeout("answer")], () => recover(state))

      .with([{ role: "coordinator" }, receive("AreYouCoordinator")], ([, { from }]) => [
        state,
        send(from, { type: "Coordinator" }),
      ])
      .with([{ role: "coordinator" }, receive("Coordinator")], ([coordinator, { from }]) =>
        coordinator.others.includes(from) ? [state] : [{ ...coordinator, others: joined(coordinator.others, from) }],
      )

      .with([{ role: P.union("coordinator", "member") }, receive("Invitation")], ([, { message }]) =>
        message.coordinator === cluster.self || (state.role === "member" && state.group === message.group)
          ? [state]
          : accept(state, message),
      )
      .with([{ role: "inviter" }, receive("Accept")], ([inviter, { from, message }]) =>
        message.group !== numberOf(cluster, state) || inviter.members.includes(from)
          ? [state]
          : [{ ...inviter, members: joined(inviter.members, from) }],
      )
      .with([{ role: "accepting" }, receive("Ready")], ([{ counter, coordinator, group }, { message }]) =>
        message.group === group
          ? [{ role: "member", counter, coordinator, group }, cancelTimer("ready"), setTimer("check")]
          : [state],
      )

      .with(
        [P._, receive("AreYouThere")],
        ([
          ,
          {
            from,
            message: { group },
          },
        ]) => [state, send(from, { type: isMine(cluster, state, from, group) ? "Here" : "Gone", group })],
      )
      .with([{ role: "member" }, receive("Here")], ([{ group }, { message }]) =>
        message.group === group ? [state, cancelTimer("answer"), setTimer("check")] : [state],
      )
      .with([{ role: "member" }, receive("Gone")], ([{ group }, { message }]) =>
        message.group === group ? recover(state) : [state],
      )

      // Everything else arrives too late or is for another role, so it is ignored.
      .otherwise(() => [state])
  );
}

/** Recovery: becomes a group by itself, with a new number. */
function recover(state: InvitationState): Step<Invitation> {
  const alone: InvitationState = { role: "coordinator", counter: state.counter + 1, members: [], others: [] };
  return [alone, ...stopping(state), setTimer("check")];
}

/** Check: looks for coordinators of other groups. */
function check(cluster: Cluster<Invitation>, state: InvitationState): Step<Invitation> {
  const others = cluster.processes.filter((process) => process !== cluster.self);
  return [state, ...broadcast(others, { type: "AreYouCoordinator" }), setTimer("check")];
}

/** Merge: forms a new group, and invites the coordinators that it found and its own members. */
function merge(cluster: Cluster<Invitation>, { counter, members, others }: InvitationCoordinator): Step<Invitation> {
  const inviter: InvitationInviter = { role: "inviter", counter: counter + 1, members: [] };
  const invited = cluster.processes.filter((process) => members.includes(process) || others.includes(process));
  const group = numberOf(cluster, inviter);
  return [inviter, ...broadcast(invited, { type: "Invitation", coordinator: cluster.self, group }), setTimer("answer")];
}

/** Accept: accepts an invitation. A coordinator first forwards it to its members. */
function accept(
  state: InvitationState,
  invited: Extract<InvitationMessage, { readonly type: "Invitation" }>,
): Step<Invitation> {
  const { coordinator, group } = invited;
  const own = state.role === "coordinator" ? state.members.filter((member) => member !== coordinator) : [];
  return [
    { role: "accepting", counter: state.counter, coordinator, group },
    ...stopping(state),
    ...broadcast(own, invited),
    send(coordinator, { type: "Accept", group }),
    setTimer("ready"),
  ];
}

/** Reorganization: the processes that have accepted are the new group, which is ready now. */
function reorganize(cluster: Cluster<Invitation>, inviter: InvitationInviter): Step<Invitation> {
  const { counter, members } = inviter;
  const ready = broadcast(members, { type: "Ready", group: numberOf(cluster, inviter) });
  return [{ role: "coordinator", counter, members, others: [] }, ...ready, setTimer("check")];
}

/** Whether this process coordinates the group with this number, and `asker` is a member. */
function isMine(cluster: Cluster<Invitation>, state: InvitationState, asker: ProcessId, group: GroupNumber): boolean {
  return state.role === "coordinator" && state.members.includes(asker) && numberOf(cluster, state) === group;
}

/** Cancels the timers of a role. */
function stopping({ role }: InvitationState): readonly Effect<Invitation>[] {
  return timersOf[role].map((timer) => cancelTimer(timer));
}

/** The number of the last group that this process has formed. */
function numberOf({ processes, self }: Cluster<Invitation>, { counter }: InvitationState): GroupNumber {
  return counter * processes.length + processes.indexOf(self);
}

function leadershipOf(cluster: Cluster<Invitation>, state: InvitationState): Leadership {
  if (state.role === "coordinator") return { leader: cluster.self, epoch: numberOf(cluster, state) };
  if (state.role === "member") return { leader: state.coordinator, epoch: state.group };
  return { leader: null };
}

/** These processes and one more, in ascending order. */
function joined(processes: readonly ProcessId[], process: ProcessId): readonly ProcessId[] {
  return [...processes, process].sort((a, b) => a - b);
}

const timeout = <const T>(timer: T) => ({ type: "timeout", timer }) as const;
const receive = <const T>(type: T) => ({ type: "receive", message: { type } }) as const;
