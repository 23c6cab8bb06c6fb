import type { Lessons } from "./lesson.ts";

/** The lessons of `bully`. */
export const bully: Lessons = {
  "at most one leads": {
    paper: "Garcia-Molina's Assertion 1 demands more: all processes that work know the same coordinator.",
    lines: { "would have answered": [["step", '[{ role: "leader" }, receive("Election"', 'receive("Coordinator"']] },
    change: {
      suppose: "Suppose that a candidate ignores `Coordinator`, because it is busy with its own election.",
      in: "step",
      replace: ['[P._, receive("Coordinator"', '[{ role: P.not("candidate") }, receive("Coordinator"'],
      entry: "bully, calm",
      story:
        "Process 3 leads from the start and answers the `Election` of process 2 with `Coordinator`. Process 2 ignores this answer, so its timer `answer` keeps running. A tick later it suspects process 3 and becomes a second leader.",
    },
    fault: {
      entry: "bully, partition",
      story:
        "Process 3 leads from the start, but a partition cuts it off before process 2 has heard of that. The `Election` of process 2 gets no answer. A tick later process 2 leads too: each side has elected its highest process.",
    },
  },
  "the highest leads": {
    lines: {
      "takes the lead only": [["holdElection"], ["step", 'timer: "answer"']],
      "answers at once": [
        [
          "step",
          '[{ role: "follower" }, receive("Election"',
          '[{ role: "leader" }, receive("Election"',
          '[P._, receive("Election"',
        ],
      ],
      "ends the candidate's wait": [["step", 'receive("Answer"', 'receive("Coordinator"'], ["defer"]],
    },
    change: {
      suppose: "Suppose that a process does not answer while it holds an election of its own.",
      in: "step",
      replace: [
        '      .with([P._, receive("Election", outranked)], ([, { from }]) => [state, send(from, { type: "Answer" })])\n',
        "",
      ],
      entry: "bully, leader crash",
      story:
        "The leader, process 3, crashes, and processes 1 and 2 both begin an election. Process 2 is a candidate now, so it does not answer process 1. A tick later process 1 takes the lead, although process 2 is up.",
    },
    fault: {
      entry: "bully, late messages",
      story:
        "The `Election` messages of process 1 are still on their way when its timer `answer` fires. Process 1 cannot tell a late answer from a crash. It takes the lead, although processes 2 and 3 are up.",
    },
  },
  "the followed lead": {
    lines: {
      "only a leader sends one": [
        ["lead"],
        ["step", '[{ role: "leader" }, receive("Election"', '[P._, receive("Election"'],
      ],
      "stops leading only": [["step", 'receive("Coordinator"']],
    },
    change: {
      suppose: "Suppose that a candidate answers with `Coordinator`, before it has won.",
      in: "step",
      replace: ['{ type: "Answer" }', '{ type: "Coordinator" }'],
      entry: "bully, calm",
      story:
        "Process 1 asks process 2, gets `Coordinator` back, and follows process 2. But process 2 is only a candidate, and process 3 is the leader.",
    },
    fault: {
      entry: "bully, late messages",
      story:
        "Process 2 does not hear from process 3 in time, so it leads and sends `Coordinator` to process 1. Then the late `Coordinator` of process 3 arrives, and process 2 steps down. Process 1 gets the message of process 2 only afterwards, so it follows a process that no longer leads.",
    },
  },
  "leaders outrank followers": {
    lines: { "The only step": [["step", "const outranking", 'receive("Coordinator"']] },
    change: {
      suppose: "Suppose that a process follows the first process of the cluster, instead of the sender.",
      in: "step",
      replace: ["([, { from }]) => follow(state, from)", "() => follow(state, cluster.processes[0]!)"],
      entry: "bully, calm",
      story:
        "Process 2 receives `Coordinator` from process 3. It notes process 1 as its leader, which is lower than process 2 itself.",
    },
  },
  "nobody returns as the leader": {
    lines: {
      "Nothing is kept": [
        ["bully", "init:", "durable:"],
        ["step", '{ type: "start" }'],
      ],
      "lead at once": [["holdElection"]],
    },
    change: {
      suppose: "Suppose that a process skips the election when it starts.",
      in: "step",
      replace: ['{ type: "start" }], () => holdElection(cluster)', '{ type: "start" }], () => lead(cluster)'],
      entry: "bully, crash and return",
      scenario: { start: "staggered" },
      story: "Process 1 starts and leads in the same step. It has not asked whether process 2 or 3 is up.",
    },
  },
};
