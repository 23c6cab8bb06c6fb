/** Two variants of Raft in the first release, as their differences from today's reducers. */
import { admit, reconfigure } from "../../../impl/algorithms/raft-log/membership.ts";
import { raftLog } from "../../../impl/algorithms/raft-log/raft-log.ts";
import { proceed } from "../../../impl/algorithms/raft-log/replication.ts";
import { raftProduction } from "../../../impl/algorithms/raft-production/production.ts";
import type { RaftLog } from "../../../spec/algorithms/raft-log/vocabulary.ts";
import type { RaftProduction } from "../../../spec/algorithms/raft-production/vocabulary.ts";
import { cancelTimer, type Effect, setTimer } from "../../../spec/effect.ts";
import type { Protocol } from "../../../spec/protocol.ts";

/** A leader's lease had a timer of its own, which began with the answers of a majority. */
export const earlierRaftProduction: Protocol<RaftProduction> = {
  ...raftProduction,
  step(cluster, state, event) {
    const wasHeld = state.role === "leader" && state.lease === "held";
    if (wasHeld && event.type === "timeout" && event.timer === "lease") return [{ ...state, lease: "lapsed" }];
    const [next, ...today] = raftProduction.step(cluster, state, event);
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

/** A leader changed the voters at once, as if the new ones had nothing to catch up on. */
export const earlierRaftLog: Protocol<RaftLog> = {
  ...raftLog,
  step(cluster, state, event) {
    if (state.role !== "leader" || event.type !== "request" || event.request.type !== "reconfigure")
      return raftLog.step(cluster, state, event);
    const leader = reconfigure(cluster, state, event.request);
    const { catchingUp } = leader;
    const changed = catchingUp && admit(cluster, { ...leader, catchingUp: { ...catchingUp, upTo: 0 } });
    return proceed(cluster, state, changed ?? leader);
  },
};
