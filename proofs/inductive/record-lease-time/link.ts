import { recordLeaseModel } from "../../../impl/algorithms/record-lease/model.ts";
import { isSame } from "../../../impl/algorithms/record-lease/store.ts";
import type { RecordLease, RecordStamp } from "../../../spec/algorithms/record-lease/vocabulary.ts";
import { below, type Fact, type Link, type SeenWithIds } from "../../../spec/proof/link.ts";
import { forEver, until } from "../lease-time/link.ts";
import { withJumps } from "../record-lease/jumps.ts";
import { generateRecord, listRecords } from "../record-lease/link.ts";
import { recordLeaseInTime } from "./proof.ts";

/** More than the writes of a generated run, so that its versions never repeat. */
const versions = 1024;

/** The lease over a record in time, as the proof sees it: the armed timers say how long everything lasts. */
export const recordLeaseInTimeLink: Link<RecordLease> = {
  specification: recordLeaseInTime,
  ids: "any",
  model: withJumps(recordLeaseModel, [2]),
  network: { network: "fifo", timing: "timely" },
  sizes: ({ bounds }) => ({
    tick: forEver + 1,
    record: [...Array(bounds["epoch"]! + 1).keys()].flatMap((epoch) =>
      Array.from({ length: recordLeaseModel.parameters!.versions }, (_, version) => numberRecord({ epoch, version })),
    ),
  }),
  lasting: ["used", "names", "free"],
  generate: (processes, dice) => ({
    parameters: { versions },
    disks: [generateRecord(processes, versions, dice)],
    sizes: { tick: forEver + 1 },
    // An answer that is not late may outlast a restart.
    messages: dice.choose(3) === 0 ? ["lost", "doubled"] : ["lost", "lost in a crash", "late"],
  }),
  *facts(seen) {
    yield* readRecords(seen);
    yield* readTimes(seen);
  },
};

function numberRecord({ epoch, version }: RecordStamp): number {
  return epoch * versions + Number(version);
}

function* readRecords(seen: SeenWithIds<RecordLease>): Generator<Fact> {
  const { numberOf, state, inbox } = seen;
  if (state.role === "store") yield ["stored", numberRecord(state)];
  for (const record of listRecords(seen)) {
    yield ["used", numberRecord(record)];
    yield record.holder === null
      ? ["free", numberRecord(record)]
      : ["names", numberRecord(record), numberOf(record.holder)];
  }
  const isTaking = state.role === "taking" && state.epoch !== state.seen.epoch;
  if (isTaking || (state.role === "watching" && state.isOver === true)) yield ["free", numberRecord(state.seen)];
  for (const { message } of inbox) {
    if (message.type !== "write") continue;
    const over = numberRecord(message.over);
    yield ["used", over];
    yield message.holder === null || message.epoch !== message.over.epoch
      ? ["free", over]
      : ["names", over, numberOf(message.holder)];
  }
}

function* readTimes({
  process,
  numberOf,
  status,
  state,
  leadership,
  timers,
  inbox,
}: SeenWithIds<RecordLease>): Generator<Fact> {
  const [own, next] = "until" in state ? ["extension", "tenure"] : ["tenure", "extension"];
  if (state.role === "holding" || state.role === "renewing") yield until("leads", process, timers[own!]);
  else if (leadership.leader === process) yield until("leads", process, undefined);
  if (status !== "up") return;
  if (state.role === "watching" && state.isOver !== true) {
    yield ["watches", process, numberRecord(state.seen)];
    yield ["waits", process, below(timers["lease"] ?? 0)];
  }
  if (state.role !== "taking" && state.role !== "renewing") return;
  yield until("asks", process, timers[state.role === "taking" ? own! : next!]);
  const isOwn = (holder: number | null): boolean => holder !== null && numberOf(holder) === process;
  const isAnswer = inbox.some(
    ({ message }) =>
      message.type === "written" &&
      isSame(message.over, state.seen) &&
      (state.role === "renewing" || (message.record.epoch === state.epoch && isOwn(message.record.holder))),
  );
  if (isAnswer) yield ["answered", process];
}
