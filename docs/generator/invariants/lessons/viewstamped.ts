import type { Lessons } from "./lesson.ts";

const keepsOldPrimary = {
  suppose: "Suppose that a process goes on naming the previous primary during a view change.",
  in: "viewstamped",
  replace: [
    'status === "normal" ? primaryOf(cluster, view) : null',
    'primaryOf(cluster, status === "view-change" ? view - 1 : view)',
  ],
} as const;

/** The lessons of `viewstamped`. */
export const viewstamped: Lessons = {
  "committed operations stay": {
    lines: {
      "only appends": [
        ["propose", "if (!isPrimary", "return tell("],
        ["follow", "const isIn", "// In one view", "const operations"],
      ],
    },
    change: {
      suppose: "Suppose that a recovering process takes part in a view change, with an empty log.",
      exhibit: "vote-without-a-log",
      story:
        "Process 1 commits its first operation with process 3, while the copy for process 2 is lost. Process 1 restarts without its log and joins view 1, so process 2 begins that view from two empty logs. It writes an operation of its own and commits it at the same position.",
    },
  },
  "one leader per epoch": {
    lines: { "take turns": [["primaryOf"]], "names only the primary": [["viewstamped", "leadership:"]] },
    change: {
      ...keepsOldPrimary,
      entry: "viewstamped, slow network",
      story:
        "Process 2 asks for view 1. Process 1, the primary of view 0, enters view 1 and sends its log, but still names itself as the leader. With that log, process 2 begins view 1, which now has two leaders.",
    },
  },
  "followers agree": {
    lines: { "computes the leader": [["viewstamped", "leadership:"]] },
    change: {
      ...keepsOldPrimary,
      entry: "viewstamped, leader crash",
      story:
        "Process 1, the primary of view 0, crashes, and the others change to view 1. Process 2 begins that view and names itself. Process 3 is in view 1 too, but has no `StartView` of it yet and still names process 1.",
    },
  },
  "epochs never go back": {
    lines: {
      "changes its view only": [
        ["loseHope", "if (state.status"],
        ["join", "view < state.view"],
        ["follow", "view < state.view"],
        ["answer", "view > state.view"],
      ],
      "on the disk": [
        ["viewstamped", "durable: ("],
        ["recover", "const latest"],
      ],
    },
    change: {
      suppose: "Suppose that a process accepts a `StartView` of an earlier view.",
      in: "follow",
      replace: [" || view < state.view", ""],
      entry: "viewstamped, slow network",
      story:
        "The first message of the primary is slow, so process 2 times out and enters view 1. Then the `StartView` of view 0 arrives and takes it back to view 0.",
    },
  },
  "leaders have what is committed": {
    lines: {
      "when a majority has it": [["commit", "const isCommitted", "const counts", "const committed"]],
      "of these the longest": [
        ["join", "return lead("],
        ["bestLog", "changes.reduce("],
      ],
      "sends none before": [["join", '"recovering"']],
    },
    change: {
      suppose: "Suppose that a new primary keeps its own log.",
      in: "join",
      replace: ["bestLog([...next.changes, { ...next, from: cluster.self }])", "next"],
      entry: "viewstamped, slow network",
      story:
        "Process 1 commits its first operation with process 3, before process 2 has received it. Process 3 has asked for view 1, so process 1 sends its log to process 2, the next primary. Process 2 ignores that log, and leads without the committed operation.",
    },
    fault: {
      entry: "viewstamped, amnesia, with a request",
      story:
        "Process 1, the primary of view 0, commits a client's operation with process 2. It crashes and restarts with an empty disk, so it believes that the cluster is new. It leads view 0 again, without the committed operation.",
    },
  },
  "views begin with a majority": {
    lines: {
      "leads only after": [["join", "const senders", "hasMajority(cluster, senders)", "return lead("], ["hasMajority"]],
      "has entered the view": [["join", "const [changing"]],
    },
    change: {
      suppose: "Suppose that the primary of a new view does not wait for the logs of a majority.",
      in: "join",
      replace: ["  if (!hasMajority(cluster, senders)) return [next, ...effects];\n", ""],
      entry: "viewstamped, slow network",
      scenario: { nodes: 5 },
      story:
        "Process 3 asks for view 1, and process 2, its primary, begins it at once. Only two of the five processes have left view 0. The other three are a majority, and could go on committing there.",
    },
  },
  "views rise with a majority": {
    lines: {
      "asks for the next view only": [["loseHope"]],
      "only copies a view": [["join", "const { view }", "const [changing"]],
    },
    change: {
      suppose: "Suppose that a process counts all processes, and not only those that have asked for its view.",
      in: "loseHope",
      replace: ["hasMajority(cluster, state.joined)", "hasMajority(cluster, cluster.processes)"],
      entry: "viewstamped, slow network",
      story:
        "Process 2 hears nothing and asks for view 1. It times out again before any process has joined it, and asks for view 2. The other two are still in view 0, so no majority has reached view 1.",
    },
  },
  "recovered processes are up to date": {
    lines: {
      "ignores view changes": [
        ["join", '"recovering"'],
        ["recover", "nonce !== state.nonce"],
      ],
      "waits for enough": [["recover", "!areEnough("], ["areEnough"]],
      "takes the log": [["recover", "const latest", "const found", 'status: "normal"']],
    },
    change: {
      suppose:
        "Suppose that a process ends its recovery with an empty log, and relies on the next heartbeat to fill it.",
      in: "recover",
      replace: ["...found", "operations: [], committed: 0"],
      entry: "viewstamped, two crashes",
      story:
        "Process 1 commits an operation in view 0 and crashes, and process 3 crashes during the change to view 1. Both restart and get the log from process 2, the new primary, but discard it. So process 3, which crashed in view 1, takes part again without the operation that was committed in view 0.",
    },
  },
  "nobody is deposed": {
    lines: {
      "every tick": [
        ["viewstamped", "timers:"],
        ["tell", "return ["],
        ["follow", 'setTimer("progress")'],
      ],
      "A backup that restarts": [["recover", "const latest", 'status: "normal"']],
    },
    change: {
      suppose: "Suppose that a heartbeat does not restart the backup's timer.",
      in: "follow",
      replace: ['    setTimer("progress"),\n', ""],
      entry: "viewstamped, calm",
      story:
        "Process 1 leads in view 0, and its heartbeats arrive in time. After three ticks, process 2 asks for view 1 anyway. Process 1 joins the view change, and so stops leading although nothing has failed.",
    },
    fault: {
      entry: "viewstamped, paused process",
      story:
        "Process 1, the primary of view 0, is paused for three ticks and sends no heartbeat. Process 2 asks for view 1. Process 1 wakes up and joins the view change, so it stops leading although it has not crashed.",
    },
  },
  "at most one leads": {
    lines: { "A primary that restarts": [["viewstamped", "init:", "leader: status"]] },
    change: {
      suppose: "Suppose that a recovering process names the primary of the view on its disk as the leader.",
      in: "viewstamped",
      replace: ['leader: status === "normal"', 'leader: status !== "view-change"'],
      entry: "viewstamped, crash and return",
      story:
        "Process 1, the primary of view 0, crashes, and process 2 begins view 1 with process 3. Process 1 restarts, finds view 0 on its disk, and names itself. Now processes 1 and 2 both lead.",
    },
    fault: {
      entry: "viewstamped, paused process",
      story:
        "Process 1, the primary of view 0, is paused for three ticks. Processes 2 and 3 change to view 1, and process 2 begins it as its primary. Process 1 has not heard of this yet, so both lead.",
    },
  },
};
