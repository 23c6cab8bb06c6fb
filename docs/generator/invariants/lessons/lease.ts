import type { Lessons } from "./lesson.ts";

/** The lessons of `lease`. */
export const lease: Lessons = {
  "one leader per epoch": {
    lines: {
      "the next epoch": [["decide", "const next", "return [next"]],
      "leads only": [["extend", "if (holder !=="], ["lead"]],
    },
    change: {
      suppose: "Suppose that the grantor forgets the epoch together with the holder when a lease expires.",
      in: "runOut",
      replace: ["...granted, holder: null", "...granted, epoch: 0, holder: null"],
      entry: "lease, slow network",
      story:
        "The grantor gives epoch 1 to process 2, the lease expires, and the grantor gives epoch 1 to process 3 as well. The network delivers each grant twice, and each candidate mistakes the copy for the answer to its first renewal. Both lead in epoch 1.",
    },
    fault: {
      entry: "lease, amnesia",
      story:
        "The grantor gives epoch 1 to process 2, answers its first renewal, and restarts with an empty disk. It counts from 0 again and gives epoch 1 to process 3 as well. Both candidates lead in epoch 1.",
    },
  },
  "at most one leads": {
    lines: {
      "its four ticks": [
        ["lease", 'timeout("tenure")], ([leader])', 'timeout("extension")', "timers:"],
        ["claim", "return [next"],
        ["renew"],
      ],
      "this very renewal": [["keep"]],
      "its six ticks": [["extend", 'setTimer("lease")'], ["honour"]],
      refuses: [["decide", "if (holder !=="]],
      "gives the lease back": [["resign"], ["takeBack"]],
    },
    change: {
      suppose: "Suppose that the grantor's timer has two ticks, and so is shorter than the leader's.",
      in: "lease",
      replace: ["lease: 6", "lease: 2"],
      entry: "lease, partition",
      story:
        "Process 2 leads in epoch 1, and a partition cuts it off, so its next renewal is lost. After two ticks, the grantor ends the lease, and gives epoch 2 to process 3. Process 2 has two of its four ticks left, so both lead.",
    },
    fault: {
      entry: "lease, a long pause",
      story:
        "Process 2 is granted epoch 1, sends its first renewal, and is paused for six ticks, during which its timers do not advance. The lease expires, and the grantor gives epoch 2 to process 3. Process 2 resumes, reads the old answer and begins to lead, and then process 3 leads too.",
    },
  },
  "leaders were granted": {
    lines: { "takes the epoch": [["lead"], ["extend", "if (holder !==", 'type: "granted"']] },
    change: {
      suppose: "Suppose that a new leader raises the epoch itself, although the grantor has done so already.",
      in: "lead",
      replace: ['"holding", epoch,', '"holding", epoch: epoch + 1,'],
      entry: "lease, calm",
      story:
        "The grantor gives epoch 1 to process 2 and answers its first renewal. Process 2 then leads in epoch 2, which the grantor has not granted, and could still give to another process.",
    },
    fault: {
      entry: "lease, lost write",
      story:
        "The grantor gives epoch 1 to process 2, answers its first renewal, and crashes. Its disk has lost the grant and says epoch 0. The answer still arrives, so process 2 leads in a later epoch than the grantor's.",
    },
  },
  "followers agree": {
    lines: { "learns a leader": [["decide", "if (holder !=="], ["giveWay"]], forgets: [["claim", "const next"]] },
    change: {
      suppose: "Suppose that a candidate that is granted the lease keeps the leader that it knew.",
      in: "claim",
      replace: ['{ role: "asking", epoch, leader: null,', '{ ...state, role: "asking", epoch,'],
      entry: "lease, slow network",
      story:
        "The grantor refuses process 3, since process 2 holds epoch 1. That lease expires, a copy of the request arrives, and the grantor gives epoch 2 to process 3. After both answers, process 3 names process 2 as the leader of epoch 2, while the grantor names process 3.",
    },
    fault: {
      entry: "lease, amnesia",
      story:
        "The grantor gives epoch 1 to process 2, answers its first renewal, and restarts with an empty disk. It then gives epoch 1 to process 3. When the old answer arrives, process 2 names itself as the leader of epoch 1, while the grantor names process 3.",
    },
  },
  "grants are numbered upwards": {
    paper:
      "Such a number is known as a fencing token. In Chubby, it is the lock generation number of a sequencer (section 2.4).",
    lines: {
      "adds one": [["decide", "const next"]],
      "A lease that ends": [["runOut"], ["takeBack", "holder: null"]],
      "on the disk": [["lease", "init:", "durable: ("]],
    },
    change: {
      suppose: "Suppose that the epoch is not written to the disk.",
      in: "lease",
      replace: ["({ epoch, holder: state", "({ epoch: 0, holder: state"],
      entry: "lease, crash and return",
      story:
        "The grantor gives epoch 1 to process 2 and crashes. Its disk still says epoch 0, so its next grant would have epoch 1 again.",
    },
    fault: {
      entry: "lease, lost write",
      story:
        "The grantor gives epoch 1 to process 2 and crashes. Its disk has lost this write, so its epoch falls from 1 to 0.",
    },
  },
};
