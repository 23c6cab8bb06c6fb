import type { Lessons } from "./lesson.ts";

/** The lessons of `stoller`. */
export const stoller: Lessons = {
  "one leader per epoch": {
    lines: {
      "plus its position": [["numberOf"]],
      "numbered itself": [["leadershipOf", '=== "leader"']],
    },
    change: {
      suppose: "Suppose that the number of an election leaves out the position of the process.",
      in: "numberOf",
      replace: [" + processes.indexOf(self)", ""],
      entry: "stoller, partition",
      story:
        "A partition cuts off process 1, so processes 1 and 3 each win an election. It is the first election of each, so both give it the number 3. Epoch 3 has two leaders.",
    },
  },
  "followers agree": {
    lines: {
      "takes leader and epoch": [["step", 'receive("Leader"']],
      "sends it": [["continueStage2", "const election", '"Leader"']],
    },
    change: {
      suppose: "Suppose that a halted process accepts `Leader` from any election.",
      in: "step",
      replace: ["election === message.election", "election !== null"],
      entry: "stoller, crash and return",
      story:
        "Process 3 crashes, and process 2 wins election 4, but its `Leader` message is slow. Process 3 has restarted and halted process 1 for election 8 when the message arrives, so process 1 mistakes process 2 for the winner of election 8. The real winner of election 8 is process 3.",
    },
  },
  "at most one leads": {
    lines: {
      "goes on to win": [["step", '"elec1" }, timeout', 'receive("Up"']],
      "halts the lower ones": [
        ["startStage2", "return"],
        ["continueStage2", "const pending", "if (pending"],
        ["halt", "if (superiorOf", "return wait"],
      ],
    },
    change: {
      suppose: "Suppose that a winner skips the halting of the lower processes.",
      exhibit: "winner-that-halts-nobody",
      story:
        "Process 3 is down when process 2 asks for it. It restarts and leads at once, without a `Halt` that would stop the election of process 2. After a tick without an answer, process 2 leads as well.",
    },
    fault: {
      entry: "stoller, partition",
      story:
        "Process 3 halts process 2, but a partition cuts off process 1. After a tick, each side concludes that the other is down. Process 3 wins election 5 and process 1 wins election 3, so both lead, in different epochs.",
    },
  },
  "the highest leads": {
    lines: {
      "begins to halt": [
        ["startStage1", "const above", "if (above", '"elec1"'],
        ["step", '"elec1" }, timeout', 'receive("Up"', 'receive("NotNorm"'],
      ],
      "answers at once": [["step", 'receive("AreYouUp"']],
    },
    change: {
      suppose: "Suppose that only a leader answers `AreYouUp`.",
      in: "step",
      replace: ['[P._, receive("AreYouUp"', '[{ role: "leader" }, receive("AreYouUp"'],
      entry: "stoller, leader crash",
      story:
        "No process leads yet, so none answers process 1. Process 2 crashes, and process 3 waits a tick for it before it would halt process 1. The timer of process 1 fires first, and it leads although process 3 is up.",
    },
    fault: {
      entry: "stoller, late messages",
      story:
        "Process 1 asks the two higher processes, but a tick passes before its questions arrive. It has no lower process to halt, so it leads at once, although both others are up.",
    },
  },
  "leaders outrank followers": {
    lines: {
      "The only step": [["step", 'receive("Leader"']],
      "compares the two": [["step", "const outranking"]],
      "reports the sender": [["leadershipOf", '"follower"']],
    },
    change: {
      suppose:
        "Suppose that a follower works out its leader from the number of the election and takes the wrong part of that number.",
      in: "step",
      replace: ["leader: from,", "leader: Math.floor(election / cluster.processes.length),"],
      entry: "stoller, calm",
      story:
        "Process 3 wins election 5 and tells process 2. Process 2 divides 5 by 3 and gets 1, which is the winner's count and not its position. So it follows process 1, which is lower.",
    },
  },
  "epochs never go back": {
    lines: {
      "adds one": [["startStage2", "return"]],
      "on the disk": [["stoller", "init:", "durable:"]],
    },
    change: {
      suppose: "Suppose that the count is not written to the disk.",
      in: "stoller",
      replace: ["({ held }) => held", "() => 0"],
      entry: "stoller, crash and return",
      story:
        "Process 3 begins its first election as it starts, and then crashes. Its count falls from 1 to 0, so it would use the same number again.",
    },
    fault: {
      entry: "stoller, lost write",
      story:
        "Process 3 begins its first election as it starts, and then crashes. Its disk has lost that write, so its count falls from 1 to 0.",
    },
  },
  "followers follow winners": {
    lines: {
      "follows only on": [
        ["halt", "return wait"],
        ["step", 'receive("Leader"'],
      ],
      "ends the election": [["continueStage2", "const leader", '"Leader"']],
    },
    change: {
      suppose: "Suppose that a process follows the sender of `Halt` at once, without waiting for `Leader`.",
      in: "halt",
      replace: [
        'wait(state, asker, election, send(asker, { type: "Ack", election }))',
        '[{ role: "follower", held: state.held, leader: asker, election }, send(asker, { type: "Ack", election })]',
      ],
      entry: "stoller, calm",
      story:
        "Process 3 begins election 5, and halts process 2. Process 2 follows it at once, although process 3 has not halted process 1 yet, and so has not won.",
    },
    fault: {
      entry: "stoller, lost write",
      story:
        "Process 3 wins election 5, sends `Leader`, and crashes, and its disk loses the count. Process 1 then receives the message. It follows process 3 in an election that, according to the disk, process 3 has not begun.",
    },
  },
};
