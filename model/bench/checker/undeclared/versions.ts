// A lease in a record that process 1 stores. A client writes it with compare-and-swap on its version: to renew its own
// lease, or once the version has stood still for four ticks. Leaders have no epochs. It has no known flaw without faults.

import type { Model, ProcessId, Step, Vocabulary } from "../../../../spec/index.ts";
import { atMostOneLeads, send, setTimer } from "../../../../spec/index.ts";

interface Row {
  readonly owner: ProcessId | null;
  readonly version: number;
}

interface Member {
  /** The record itself in the store. In a client, what it has last read. */
  readonly row: Row | null;
  readonly isStale: boolean;
  readonly isLeader: boolean;
}

interface Versions extends Vocabulary {
  readonly State: Member;
  readonly Message: { readonly type: "Read" } | { readonly type: "Value" | "Swap" | "Swapped"; readonly row: Row };
  readonly Timer: "poll" | "resign" | "stale";
  readonly Durable: Row | null;
}

const store = 1;

function serve(member: Member, from: ProcessId, message: Versions["Message"]): Step<Versions> {
  const stored = member.row!;
  if (message.type === "Read") return [member, send(from, { type: "Value", row: stored })];
  if (message.row.version !== stored.version) return [member];
  const row = { owner: from, version: stored.version + 1 };
  return [{ ...member, row }, send(from, { type: "Swapped", row })];
}

function read(self: ProcessId, member: Member, row: Row): Step<Versions> {
  const isNew = row.version !== member.row?.version;
  const current = isNew ? { ...member, row, isStale: false } : member;
  const watch = isNew ? [setTimer("stale" as const)] : [];
  const mayWrite = row.owner === null || row.owner === self || current.isStale;
  return mayWrite ? [current, ...watch, send(store, { type: "Swap", row })] : [current, ...watch];
}

const model: Model<Versions> = {
  store,
  protocol: {
    name: "versions",
    init: ({ self }, disk) => ({
      row: self === store ? (disk ?? { owner: null, version: 0 }) : null,
      isStale: false,
      isLeader: false,
    }),
    durable: ({ row }) => row,
    leadership: ({ self }, { isLeader }) => ({ leader: isLeader ? self : null }),
    timers: () => ({ poll: [1, 2], resign: 3, stale: 4 }),
    step({ self }, member, event) {
      if (self === store) return event.type === "receive" ? serve(member, event.from, event.message) : [member];
      if (event.type === "receive") {
        const { message } = event;
        if (message.type === "Value") return read(self, member, message.row);
        return [{ ...member, isLeader: true }, setTimer("resign")];
      }
      if (event.type === "timeout" && event.timer === "resign") return [{ ...member, isLeader: false }];
      if (event.type === "timeout" && event.timer === "stale") return [{ ...member, isStale: true }];
      return [member, send(store, { type: "Read" }), setTimer("poll")];
    },
  },
  claims: [atMostOneLeads()],
};
export default model;
