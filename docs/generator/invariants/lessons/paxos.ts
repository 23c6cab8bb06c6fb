import type { Lessons } from "./lesson.ts";
import { teachSynodIn } from "./synod.ts";

const shared = teachSynodIn("paxos");

/** The lessons of `paxos`. */
export const paxos: Lessons = {
  ...shared,
  "one leader per epoch": {
    lines: {
      "A process leads": [
        ["paxos", "leadership:"],
        ["synod", "leadership:"],
      ],
      "Every message": [
        ["decide", "const said"],
        ["paxos/step", "if (isMatching("],
      ],
      "drops its promises": [
        ["enterEpoch", "const entered"],
        ["succeed", "const begun"],
      ],
    },
    change: {
      suppose: "Suppose that a process that hears of a later epoch keeps the state of its old synod.",
      in: "enterEpoch",
      replace: ["newSynod", "state.synod"],
      entry: "paxos, calm",
      scenario: { timing: "asynchronous", bounds: { epoch: 2, ballot: 2 } },
      story:
        "Process 1 is chosen in epoch 1, and process 2 times out and begins epoch 2. Its request takes process 1 into epoch 2, where process 1 still considers itself chosen. Processes 2 and 3 then choose process 2, so epoch 2 has two leaders.",
    },
  },
  "epochs never go back": {
    lines: {
      "rises by one": [
        ["succeed", "const begun"],
        ["paxos/step", "epoch > state.epoch"],
        ["enterEpoch", "const entered"],
      ],
      "an earlier epoch": [["paxos/step", "epoch < state.epoch"], ["helpToCatchUp"]],
      "on the disk": [["paxos", "init:", "durable: ("]],
    },
    change: {
      suppose: "Suppose that a process enters the epoch of every message, even an earlier one.",
      in: "paxos/step",
      replace: ["epoch > state.epoch", "epoch !== state.epoch"],
      entry: "paxos of 2, slow network",
      story:
        "Process 2 learns that process 1 leads in epoch 1, times out, and begins epoch 2. Then a late copy of the `prepare` of epoch 1 arrives and takes process 2 back to epoch 1.",
    },
  },
  "at most one leads": {
    lines: {
      "every tick": [
        ["paxos", "timers:"],
        ["showItself", "...broadcast("],
        ["hear"],
        ["paxos/step", 'timer: "silence"'],
      ],
    },
    change: {
      suppose: "Suppose that a heartbeat does not restart the follower's timer.",
      in: "hear",
      replace: ['from === leader ? [state, setTimer("silence")] : [state]', "[state]"],
      entry: "paxos, calm",
      story:
        "Process 3 is chosen in epoch 1, and its heartbeats arrive in time. Four ticks later, process 2 begins epoch 2 anyway and is chosen with the vote of process 1. Process 3 has not heard of epoch 2 yet, so both lead.",
    },
    fault: {
      entry: "paxos, crash and return",
      story:
        "Process 3 is chosen in epoch 1 and crashes. After four ticks of silence, the other two choose process 2 in epoch 2. Process 3 then restarts and reads on its disk that it is chosen, so both lead, in different epochs.",
    },
  },
  "promises never go back": {
    ...shared["promises never go back"],
    lines: { ...shared["promises never go back"]!.lines, "together with its epoch": [["paxos", "durable: ("]] },
  },
  "what is learned stays learned": {
    ...shared["what is learned stays learned"],
    lines: { ...shared["what is learned stays learned"]!.lines, "together with its epoch": [["paxos", "durable: ("]] },
  },
};
