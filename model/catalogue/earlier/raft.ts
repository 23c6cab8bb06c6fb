/** Two variants of Raft in earlier releases, as their differences from today's reducers. */
import { admit, reconfigure } from "../../../impl/algorithms/raft-log/membership.ts";
import { raftLog } from "../../../impl/algorithms/raft-log/raft-log.ts";
import { proceed } from "../../../impl/algorithms/raft-log/replication.ts";
import { raftProduction } from "../../../impl/algorithms/raft-production/production.ts";
import type { RaftLog } from "../../../spec/algorithms/raft-log/vocabulary.ts";
import type { RaftProduction } from "../../../spec/algorithms/raft-production/vocabulary.ts";
import { cancelTimer, type Effect, setTimer } from "../../../spec/effect.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import type { Cluster } from "../../../spec/vocabulary.ts";

/** A leader ignored another leader of its own term. */
export const laterRaftProduction: Protocol<RaftProduction> = {
  ...raftProduction,
  step(cluster, state, event) {
    const isRival =
      event.type === "receive" && event.message.type === "AppendEntries" && event.message.term === state.term;
    return isRival && state.role === "leader" ? [state] : raftProduction.step(cluster, state, event);
  },
};

/**
 * In version 0.1.0-79de08a, a leader's lease also had a timer of its own, which began with the answers of a majority.
 */
export const firstRaftProduction: Protocol<RaftProduction> = {
  ...raftProduction,
  step(cluster, state, event) {
    const wasHeld = state.role === "leader" && state.lease === "held";
    if (wasHeld && event.type === "timeout" && event.timer === "lease") return [{ ...state, lease: "lapsed" }];
    const [next, ...today] = laterRaftProduction.step(cluster, state, event);
    const endsLease = (effect: Effect<RaftProduction>): boolean =>
      wasHeld && (concerns(effect, "cancelTimer", "quorum") || concerns(effect, "setTimer", "transfer"));
    const effects = today.flatMap((effect) => (endsLease(effect) ? [effect, cancelTimer("lease")] : [effect]));
    if (next.role !== "leader") return [next, ...effects];
    const isRenewed = next.lease === "held" && concerns(effects.at(-1), "setTimer", "quorum");
    if (isRenewed) return [next, ...effects, setTimer("lease")];
    return [wasHeld && next.lease === "lapsed" ? { ...next, lease: "held" } : next, ...effects];
  },
  timers: (cluster) => ({ ...raftProduction.timers(cluster), lease: 2 }),
};

function concerns(
  effect: Effect<RaftProduction> | undefined,
  type: "setTimer" | "cancelTimer",
  timer: string,
): boolean {
  return effect?.type === type && effect.timer === timer;
}

/** The whole log was one batch, and a refusal did not say how far to go back. */
export const laterRaftLog: Protocol<RaftLog> = {
  ...raftLog,
  step(cluster, state, event) {
    const [next, ...effects] = raftLog.step(removeLimit(cluster), state, event);
    return [next, ...effects.map(removeHint)];
  },
};

function removeHint(effect: Effect<RaftLog>): Effect<RaftLog> {
  if (effect.type !== "send" || effect.message.type !== "AppendEntriesResponse") return effect;
  const { lastPossible: _, ...message } = effect.message;
  return { ...effect, message };
}

function removeLimit(cluster: Cluster<RaftLog>): Cluster<RaftLog> {
  return { ...cluster, parameters: { ...cluster.parameters, maxEntries: Number.MAX_SAFE_INTEGER } };
}

/**
 * In version 0.1.0-79de08a, a leader also changed the voters at once, as if the new ones had nothing to catch up on.
 */
export const firstRaftLog: Protocol<RaftLog> = {
  ...raftLog,
  step(cluster, state, event) {
    if (state.role !== "leader" || event.type !== "request" || event.request.type !== "reconfigure")
      return laterRaftLog.step(cluster, state, event);
    const leader = reconfigure(cluster, state, event.request);
    const { catchingUp } = leader;
    const changed = catchingUp && admit(cluster, { ...leader, catchingUp: { ...catchingUp, upTo: 0 } });
    return proceed(removeLimit(cluster), state, changed ?? leader);
  },
};
