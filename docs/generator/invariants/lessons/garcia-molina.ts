import type { Lessons } from "./lesson.ts";

/** The lessons of `garcia-molina`. */
export const garciaMolina: Lessons = {
  "at most one leads": {
    lines: {
      "only as the coordinator": [["leadershipOf"]],
    },
    change: {
      suppose: "Suppose that a coordinator ignores `Halt`.",
      in: "step",
      replace: ['[P._, receive("Halt")]', '[{ role: P.not("coordinator") }, receive("Halt")]'],
      entry: "garcia-molina, crash and return",
      scenario: { nodes: 2 },
      story:
        "In a cluster of two, process 2 crashes, and process 1 becomes the coordinator. Process 2 restarts and sends `Halt`, but process 1 neither stops nor answers. After a tick, process 2 concludes that process 1 is down, and both lead.",
    },
    fault: {
      entry: "garcia-molina, late messages",
      story:
        "The questions of process 1 are late, so after a tick it concludes that the higher processes are down, and leads. Process 3 gets no answer to either `Halt` in time, so it concludes that the lower ones are down. It leads as well, before its `Halt` has reached process 1.",
    },
  },
  "all have the same coordinator": {
    paper: "Garcia-Molina's paper demands this in Assertion 1.",
    lines: {
      "names itself": [
        ["step", '"halting" }, timeout', 'receive("Halt")', 'answerTo("Halt")'],
        ["halt", "return"],
      ],
      "from the highest down": [["haltNext", "const below", "if (below", "const pending", '"halting"']],
      "A higher rival": [["step", '"candidate" }, answerTo']],
    },
    change: {
      suppose: "Suppose that a winner begins with the lowest process, and so skips those in between.",
      in: "haltNext",
      replace: ["Math.max", "Math.min"],
      entry: "garcia-molina, crash and return",
      story:
        "Process 3 is down when process 2 asks for it, and restarts just before process 2 wins. Both halt process 1, but process 3 never halts process 2. Each gets its answer and names itself coordinator, so there are two.",
    },
    fault: {
      entry: "garcia-molina, late messages",
      story:
        "Process 3 halts process 2, but all messages to and from process 1 are late. After a tick, process 3 concludes that process 1 is down, and process 1 concludes the same of both others. Each of the two names itself coordinator.",
    },
  },
  "the highest leads": {
    lines: {
      "begins to halt": [
        ["elect", "const above", "if (above", '"candidate"'],
        ["step", '"candidate" }, timeout', '"candidate" }, answerTo'],
      ],
      "answers at once": [["step", "receive(P.union("]],
    },
    change: {
      suppose: "Suppose that a candidate ignores the answer of a higher process.",
      in: "step",
      replace: ["halt(state, null)", "[state]"],
      entry: "garcia-molina, leader crash",
      story:
        "Process 2 answers the question of process 1, and process 3 crashes before it has halted process 1. Process 1 is still a candidate when its timer fires. It leads, although process 2 is up.",
    },
    fault: {
      entry: "garcia-molina, late messages",
      story:
        "Process 1 asks the two higher processes, but a tick passes before its questions arrive. It has no lower process to halt, so it leads at once, although both others are up.",
    },
  },
  "leaders outrank followers": {
    lines: {
      "only to lower": [["haltNext", "const below", "const pending", '"halting"']],
    },
    change: {
      suppose: "Suppose that a member takes the sender of any heartbeat for its coordinator.",
      in: "step",
      replace: [
        "coordinator === from ? [state, ...hear()] : [state]",
        'coordinator === from ? [state, ...hear()] : [{ role: "member", coordinator: from }]',
      ],
      entry: "garcia-molina, partition",
      story:
        "A partition cuts off process 1, which becomes its own coordinator, while process 2 follows process 3. The partition heals, and a heartbeat of process 1 reaches process 2. Process 2 now follows a lower process.",
    },
  },
  "members have halted": {
    lines: {
      "only while it is halted": [["step", 'receive("NewCoordinator")']],
      confirms: [["step", 'receive("Ready")']],
      "the heartbeat": [["step", '"member" }, receive("AreYouNormal")']],
    },
    change: {
      suppose: "Suppose that a process checks that it was halted, but not by which process.",
      in: "step",
      replace: ["by === from", "by !== null"],
      entry: "garcia-molina, crash and return",
      story:
        "While process 3 is down, process 2 wins and halts process 1. Process 3 restarts and halts both, before the `NewCoordinator` of process 2 has arrived. Process 1 then accepts process 2 as its coordinator, although process 3 has halted it last.",
    },
  },
  "nobody returns as the leader": {
    lines: {
      "on the disk": [["garcia-molina/garciaMolina", "init:", "durable:"]],
      "Its first step": [
        ["step", '"start"'],
        ["elect", "if (above", '"candidate"'],
      ],
      "alone in its cluster": [
        ["haltNext", "if (below"],
        ["reorganize", "if (up"],
      ],
    },
    change: {
      suppose: "Suppose that the highest process leads at once, as in the textbook Bully.",
      in: "elect",
      replace: ["haltNext(cluster, state, cluster.self, [])", "lead(state)"],
      scenario: { start: "staggered" },
      entry: "garcia-molina, crash and return",
      story:
        "Process 3 has no higher process to ask, so it leads as soon as it starts, without having called the others. The first start already violates the claim, and a restart runs the same code.",
    },
  },
};
