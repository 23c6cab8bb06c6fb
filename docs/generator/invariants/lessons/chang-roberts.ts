import type { Lessons } from "./lesson.ts";

/** The lessons of `chang-roberts`. */
export const changRoberts: Lessons = {
  "at most one leads": {
    lines: { "ids are distinct": [["changRoberts", "P.number.gt", "P.number.lt", "win(cluster)"]] },
    change: {
      suppose: "Suppose that a candidate mistakes a higher id for its own id and wins.",
      in: "changRoberts",
      replace: ["([, { message }]) => [lost, send(next(cluster), message)]", "() => win(cluster)"],
      entry: "chang-roberts, calm",
      story:
        "Process 2 receives id 3, and process 1 receives id 2. Both take the lead, although no id has gone round the ring.",
    },
  },
  "the highest is elected": {
    lines: {
      "its own id returns": [["changRoberts", "win(cluster)"]],
      "drops all lower ones": [["racing"], ["changRoberts", "P.number.gt", "P.number.lt"]],
      "after a restart": [["changRoberts", "init:"]],
    },
    change: {
      suppose: "Suppose that a candidate forwards a lower id instead of dropping it.",
      exhibit: "lower-id-passed-on",
      story: "Processes 3 and 2 both let id 1 pass. It returns to process 1, so the lowest process is elected.",
    },
  },
  "the others have lost": {
    lines: {
      "in which it loses": [["changRoberts", "P.number.gt"]],
      "Only a restart": [["changRoberts", "init:", "durable:"]],
    },
    change: {
      suppose: "Suppose that a candidate forwards a higher id and stays a candidate.",
      in: "changRoberts",
      replace: ["[lost, send(", "[state, send("],
      entry: "chang-roberts, calm",
      story:
        "Processes 2 and 1 forward id 3, and process 3 is elected. The right process has won, but the other two are still candidates.",
    },
    fault: {
      entry: "chang-roberts, crash and return",
      story:
        "Process 2 forwards id 3 and has lost. It then restarts and is a candidate again, since nothing is on its disk. Id 3 completes its round, so process 3 is elected while process 2 is a candidate.",
    },
  },
  "followers agree": {
    lines: {
      "forward it unchanged": [
        ["win", 'type: "elected"'],
        ["changRoberts", "hearOfTheElected"],
        ["hearOfTheElected", "const passOn", 'role: "following"'],
      ],
    },
    change: {
      suppose: "Suppose that a process mistakes the sender of the announcement for the leader.",
      in: "changRoberts",
      replace: [
        "([, { message }]) => hearOfTheElected(cluster, state, message.leader)",
        "([, { from }]) => hearOfTheElected(cluster, state, from)",
      ],
      entry: "chang-roberts, calm",
      story:
        "Process 3 is elected, and its announcement reaches process 1 through process 2. Process 1 follows its neighbour, process 2, while the other two name process 3.",
    },
  },
};
