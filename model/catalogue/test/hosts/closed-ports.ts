/** Raft in a host that stops waiting for a process whose port is closed. */
import { raftProductionModelWith } from "../../../../impl/algorithms/raft-production/model.ts";
import { listEarlyTimers } from "../../../../impl/hosts/pacing.ts";
import type { ProductionParameters, RaftProduction } from "../../../../spec/algorithms/raft-production/vocabulary.ts";
import type { Claim } from "../../../../spec/claim.ts";
import { cancelTimer } from "../../../../spec/effect.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Step } from "../../../../spec/protocol.ts";
import type { ProcessId } from "../../../../spec/vocabulary.ts";

/** Some processes refuse this one. Only if `isDue` have the timers run out that the host sets to a later moment. */
interface Closed {
  readonly refusing: readonly ProcessId[];
  readonly isDue: boolean;
}

/**
 * Process 1 leads. Each of `told` may find at any moment that it is refused by the others' ports, whether they run or not.
 *
 * @param assumed - options that the host wrongly takes to be set, to plant a mistake
 */
export function makeClosedPortsModel(
  options: Partial<ProductionParameters>,
  told: readonly ProcessId[],
  claims: readonly Claim<RaftProduction>[],
  assumed: Partial<ProductionParameters> = {},
): Model<RaftProduction> {
  const { symmetry: _, ...model } = raftProductionModelWith(options);
  const { step } = model.protocol;
  return {
    ...model,
    claims,
    requests: (self, { processes }) =>
      (told.includes(self) ? [false, true] : []).map(
        (isDue) => ({ refusing: processes.filter((other) => other !== self), isDue }) as never,
      ),
    protocol: {
      ...model.protocol,
      init({ self }) {
        const kept = { term: 1, votedFor: 1, log: { term: 0, index: 0 } };
        return self === 1
          ? { role: "candidate", votes: [1], ...kept }
          : { role: "follower", leader: null, heard: false, ...kept };
      },
      step(cluster, state, event) {
        if (event.type === "start") {
          const { term } = state;
          const [vote, heartbeat] = [
            { type: "RequestVoteResponse", term, voteGranted: true },
            { type: "AppendEntries", term },
          ] as const;
          const [from, message] = cluster.self === 1 ? [2, vote] : [1, heartbeat];
          return step(cluster, state, { type: "receive", from, message });
        }
        if (event.type !== "request") return step(cluster, state, event);
        const { refusing, isDue } = event.request as unknown as Closed;
        const seen = { ...cluster, parameters: { ...cluster.parameters, ...assumed } };
        return listEarlyTimers(seen, state, { refusing, connected: cluster.processes, roundTripTicks: 0 })
          .filter(([, ticks]) => isDue || ticks === 0)
          .reduce<Step<RaftProduction>>(
            ([before, ...earlier], [timer]) => {
              const [after, ...effects] = step(cluster, before, { type: "timeout", timer });
              return [after, ...earlier, cancelTimer(timer), ...effects];
            },
            [state],
          );
      },
    },
  };
}
