import type { Lessons } from "./lesson.ts";

/** The lessons of `record-lease`. */
export const recordLease: Lessons = {
  "one leader per epoch": {
    paper: "The epoch is what others call a fencing token, and the conditional write is a compare-and-swap.",
    lines: {
      "only with a higher epoch": [
        ["consider", "const epoch", "return take("],
        ["toWrite", "return send"],
      ],
      "are refused": [["write", "if (!isSame"]],
      "confirmed its own write": [["lead", "if (!isSame", 'role: "holding"']],
    },
    change: {
      suppose: "Suppose that the store writes without comparing the record.",
      in: "write",
      replace: ["  if (!isSame(over, store)) return show(store, from);\n", ""],
      entry: "record-lease, calm",
      story:
        "Processes 2 and 3 both read the free record, and both write themselves into it with epoch 1. The store accepts the second write over the first. Both writes are confirmed, so both processes lead in epoch 1.",
    },
    fault: {
      entry: "record-lease, lost write",
      story:
        "Processes 2 and 3 both read the free record. The store confirms the write of process 2 and restarts without it. The record looks unchanged, so the write of process 3 succeeds too, and both lead in epoch 1.",
    },
  },
  "at most one leads": {
    paper: "The usual name for this is mutual exclusion.",
    lines: {
      "counts its tenure": [
        ["take", "return ["],
        ["renew", "const other", "return ["],
        ["stepAsLeader", '[leading, timeout("tenure")]', 'timeout("extension")'],
      ],
      "unchanged for a lease": [
        ["consider", "if ((record.holder", 'setTimer("lease")'],
        ["stepAsWatcher", 'timeout("lease")'],
        ["recordLease", "timers:"],
        ["runOut", "return ["],
      ],
    },
    change: {
      suppose: "Suppose that the others wait no longer than the leader's tenure lasts.",
      in: "recordLease",
      replace: ["lease: 6", "lease: 4"],
      entry: "record-lease, partition",
      story:
        "Process 2 leads, and then the store is cut off for four ticks, so no renewal arrives. The tenure of process 2 and the wait of process 3 end in the same tick. Process 3 acts first and leads in epoch 2 before process 2 has stopped.",
    },
    fault: {
      entry: "record-lease, amnesia",
      story:
        "The store confirms the write of process 2 and then loses its disk. Process 3 had read the free record, and the record is free again, so its write succeeds without any wait. Both processes lead.",
    },
  },
  "leaders were written": {
    lines: {
      "the store has answered": [
        ["lead", "if (!isSame", 'role: "holding"'],
        [
          "leadershipOf",
          'case "taking"',
          "leader: null, epoch: state.epoch",
          'case "holding"',
          'case "renewing"',
          "leader: self",
        ],
      ],
    },
    change: {
      suppose: "Suppose that a candidate leads as soon as it has sent its write.",
      in: "leadershipOf",
      replace: ["leader: null, epoch: state.epoch", "leader: self, epoch: state.epoch"],
      entry: "record-lease, calm",
      story:
        "Process 2 reads the free record, sends its write, and leads in epoch 1. The record still has epoch 0, and another candidate may yet take it.",
    },
    fault: {
      entry: "record-lease, lost write",
      story:
        "The store writes epoch 1 for process 2, sends its confirmation, and loses the write in a crash. Process 2 gets the confirmation and leads in epoch 1, while the record has epoch 0.",
    },
  },
  "followers agree": {
    lines: {
      "only the holder": [["leadershipOf", 'case "watching"', "state.seen.holder"]],
      "renews or clears": [
        ["renew", "return ["],
        ["release", "return ["],
      ],
    },
    change: {
      suppose: "Suppose that a candidate takes the record without raising its epoch.",
      in: "consider",
      replace: ["Math.max(epoch + 1, leastEpoch)", "epoch"],
      entry: "record-lease, paused process",
      story:
        "Process 2 takes the record in epoch 0 and is paused. After a lease, process 3 takes the record, also in epoch 0. The store now names process 3 as the leader of this epoch, and process 2 names itself.",
    },
    fault: {
      entry: "record-lease, amnesia",
      story:
        "The store gives epoch 1 to process 2, loses its disk, and gives epoch 1 to process 3. When process 2 gets its confirmation, it names itself as the leader of epoch 1, and the store names process 3.",
    },
  },
  "recorded epochs grow": {
    lines: {
      "succeeds only over": [
        ["write", "if (!isSame"],
        ["isSame", "return"],
      ],
      "a takeover": [
        ["release", "return ["],
        ["consider", "return take("],
      ],
      "on its disk": [["recordLease", "durable: ("]],
    },
    change: {
      suppose: "Suppose that the store keeps the record only in memory.",
      in: "recordLease",
      replace: ['(state) => (state.role === "store" ? recordOf(state) : null)', "() => null"],
      entry: "record-lease, crash and return",
      story:
        "Process 2 writes epoch 1 into the record, and the store crashes. The record is back at epoch 0, so the next candidate can get epoch 1 again.",
    },
    fault: {
      entry: "record-lease, lost write",
      story:
        "Process 2 writes epoch 1 into the record. The store crashes before this write is really on its disk, and the record is back at epoch 0.",
    },
  },
};
