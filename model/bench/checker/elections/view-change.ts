// The view change of Viewstamped Replication without the log: the primary of a view is fixed by its number, and takes
// over once a majority has sent it DoViewChange. The view number is kept on disk. It has no known flaw.

import type { Cluster, Effect, Model, ProcessId, Step, Vocabulary } from "../../../../spec/index.ts";
import { always, broadcast, isQuorum, leads, send, setTimer } from "../../../../spec/index.ts";

interface Replica {
  view: number;
  status: "normal" | "view-change" | "recovering";
  starters: ProcessId[];
  doers: ProcessId[];
}
interface Views extends Vocabulary {
  State: Replica;
  Message: { type: "StartViewChange" | "DoViewChange" | "Commit"; view: number };
  Timer: "watchdog" | "commit";
  Durable: { view: number };
}

function primaryOf({ processes }: Cluster<Views>, view: number): ProcessId | null {
  return processes[view % processes.length] ?? null;
}

function tell({ self, processes }: Cluster<Views>, type: "StartViewChange" | "Commit", view: number): Effect<Views>[] {
  return [
    ...broadcast(
      processes.filter((id) => id !== self),
      { type, view },
    ),
    setTimer("watchdog"),
  ];
}

function begin(cluster: Cluster<Views>, view: number): Step<Views> {
  const replica: Replica = { view, status: "view-change", starters: [cluster.self], doers: [cluster.self] };
  return [replica, ...tell(cluster, "StartViewChange", view)];
}

const model: Model<Views> = {
  protocol: {
    name: "view-change",
    init: (_cluster, disk) => ({ view: disk?.view ?? 0, status: "recovering", starters: [], doers: [] }),
    durable: ({ view }) => ({ view }),
    leadership: (cluster, r) => ({ leader: r.status === "normal" ? primaryOf(cluster, r.view) : null, epoch: r.view }),
    timers: () => ({ watchdog: [4, 5], commit: 1 }),
    step(cluster, old, event) {
      const { self, processes } = cluster;
      if (event.type === "start") return [old, setTimer("watchdog")];
      if (event.type === "request") return [old];
      if (event.type === "timeout") {
        const isPrimary = old.status === "normal" && primaryOf(cluster, old.view) === self;
        if (isPrimary) return [old, ...tell(cluster, "Commit", old.view), setTimer("commit")];
        return event.timer === "watchdog" ? begin(cluster, old.view + 1) : [old];
      }
      const { type, view } = event.message;
      const normal: Replica = { view, status: "normal", starters: [], doers: [] };
      if (view < old.view) return [old];
      if (type === "Commit") return [normal, setTimer("watchdog")];
      const [replica, ...effects]: Step<Views> = view > old.view ? begin(cluster, view) : [old];
      if (replica.status !== "view-change") return [replica];
      const add = (ids: ProcessId[]): ProcessId[] => processes.filter((id) => id === event.from || ids.includes(id));
      if (type === "DoViewChange") {
        const doers = add(replica.doers);
        if (!isQuorum(processes, doers)) return [{ ...replica, doers }, ...effects];
        return [normal, ...tell(cluster, "Commit", view), setTimer("commit")];
      }
      const starters = add(replica.starters);
      const primary = primaryOf(cluster, view);
      const isReady = isQuorum(processes, starters) && !isQuorum(processes, replica.starters);
      if (!isReady || primary === null || primary === self) return [{ ...replica, starters }, ...effects];
      return [{ ...replica, starters }, ...effects, send(primary, { type: "DoViewChange", view })];
    },
  },
  claims: [
    always<Views>("a majority has reached the view of a primary", ({ processes }) =>
      processes.filter(leads).every(({ cluster, leadership }) => {
        const reached = processes.filter((other) => {
          const view = other.status === "down" ? other.durable?.view : other.state.view;
          return view === undefined || view >= (leadership.epoch ?? 0);
        });
        return isQuorum(
          cluster.processes,
          reached.map((other) => other.process),
        );
      }),
    ),
  ],
};
export default model;
