import { recordLeaseModel } from "../../../impl/algorithms/record-lease/model.ts";
import type { LeaseRecord, RecordLease } from "../../../spec/algorithms/record-lease/vocabulary.ts";
import { below, type Dice, type Link, type SeenWithIds } from "../../../spec/proof/link.ts";
import { generateHolder } from "../lease/link.ts";
import { withJumps } from "./jumps.ts";
import { recordLease } from "./proof.ts";

/** The lease over a record, as the proof sees it. Two versions keep the exhaustive comparison small. */
export const recordLeaseLink: Link<RecordLease> = {
  specification: recordLease,
  ids: "any",
  model: withJumps(
    {
      ...recordLeaseModel,
      parameters: { versions: 2 },
      requests: (process, { processes }) =>
        process === processes[0] ? [] : [{ type: "resign" }, { type: "wake" }, { type: "gone" }],
    },
    [2, 5],
  ),
  sizes: ({ bounds }) => ({ epoch: bounds["epoch"]! + 1 }),
  lasting: ["asked", "written"],
  generate(processes, dice) {
    const versions = [2, 12, 1000][dice.choose(3)]!;
    return {
      parameters: { versions, disconnects: dice.choose(2) === 0 },
      disks: [generateRecord(processes, versions, dice)],
    };
  },
  *facts(seen) {
    const { process, numberOf, state, leadership, inbox } = seen;
    if (state.role === "store") yield ["past", below(state.epoch)];
    if (state.role === "holding" || state.role === "renewing") yield ["leads", process, state.seen.epoch];
    const { leader, epoch } = leadership;
    if (leader !== null) yield [leader === process ? "leads" : "written", leader, epoch!];
    for (const { holder, epoch: own } of listRecords(seen))
      if (holder !== null) yield ["written", numberOf(holder), own];
    for (const { from, message } of inbox) {
      if (message.type !== "write") continue;
      yield ["asked", message.holder === null ? from : numberOf(message.holder), message.over.epoch, message.epoch];
    }
  },
};

/** The records in the state of a process and in its messages. */
export function listRecords({ state, inbox }: SeenWithIds<RecordLease>): readonly LeaseRecord[] {
  return [
    ...(state.role === "store" ? [state] : "seen" in state ? [state.seen] : []),
    ...inbox.flatMap(({ message }) => ("record" in message ? [message.record] : [])),
  ];
}

/** Any record. Its version is often one of the last before the versions repeat. */
export function generateRecord(processes: readonly number[], versions: number, dice: Dice): LeaseRecord {
  const epoch = dice.epoch();
  const version = [0, dice.choose(versions), Math.max(0, versions - 1 - dice.choose(4))][dice.choose(3)]!;
  return { epoch, version, holder: generateHolder(processes, epoch, dice) };
}
