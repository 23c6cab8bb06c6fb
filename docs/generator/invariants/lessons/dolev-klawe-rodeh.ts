import type { Lessons } from "./lesson.ts";

/** The lessons of `dolev-klawe-rodeh`. */
export const dolevKlaweRodeh: Lessons = {
  "at most one leads": {
    change: {
      suppose: "Suppose that a lower value also starts an announcement, and not only the process's own.",
      in: "hearOfLeft",
      replace: ["left === state.maximum", "left <= state.maximum"],
      entry: "dolev-klawe-rodeh, calm",
      story:
        "Process 2 receives the value 1 and announces process 1, and process 3 receives the value 2 and announces process 2. Each announcement travels on to the process that it names. So processes 1 and 2 both lead.",
    },
    fault: {
      entry: "dolev-klawe-rodeh, crash and return",
      story:
        "Process 2 forwards the announcement that elects process 3, and then restarts. It is active again and sends the value 2, which the other two only forward. The value returns and elects process 2, so both lead.",
    },
  },
  "the highest is elected": {
    lines: {
      "only by an announcement": [
        ["hearOfLeft", "if (left"],
        ["hearOfTheHighest", "const next"],
      ],
      "only passive processes": [["dolevKlaweRodeh", "hearOfLeft(", "[passing"]],
    },
    change: {
      suppose: "Suppose that the last active process announces its own id, and not the value that it carries.",
      in: "hearOfLeft",
      replace: ["(ring, state, left)", "(ring, state, ring.self)"],
      entry: "dolev-klawe-rodeh, calm",
      story:
        "Process 1 takes over the value 3, and the other two become passive. The value goes round the ring and returns to process 1. Process 1 now elects itself, although process 3 is the highest.",
    },
    fault: {
      entry: "dolev-klawe-rodeh of four, reordered messages",
      story:
        "In the ring 4, 1, 3, 2, process 2 takes over the value 3 and sends it on for the second phase. It overtakes the value 4 on the way to process 1, which takes it over as well. Process 3 is still in the first phase when it receives its own value, and is elected although process 4 is the highest.",
    },
  },
  "the highest stays in play": {
    lines: {
      "sends its value": [["dolevKlaweRodeh", '"start"', "[passing"]],
      "takes it over": [
        ["hearOfLeft", '"M2"'],
        ["compare", "if (left", '"M1"'],
      ],
    },
    change: {
      suppose: "Suppose that the comparison with the process's own value is the wrong way round.",
      in: "compare",
      replace: ["left < maximum", "left > maximum"],
      entry: "dolev-klawe-rodeh, calm",
      story:
        "Process 3 gives up its own value for the value 2. Process 1 should take over the value 3, but becomes passive because that value is higher than its own. Now no active process has the highest id or can take it over.",
    },
    fault: {
      entry: "dolev-klawe-rodeh, lost message",
      story:
        "Process 3 sends its value to process 1 and becomes passive at the end of the first phase. The highest id is now only in that message, and the message is lost.",
    },
  },
  "higher and higher": {
    lines: {
      "not lower": [["compare", "if (left", '"M1"']],
    },
    change: {
      suppose: "Suppose that a process does not compare the neighbour's value with its own.",
      in: "compare",
      replace: [" || left < maximum", ""],
      entry: "dolev-klawe-rodeh, calm",
      story:
        "Process 3 learns that the two values before it are 2 and 1. The nearer one is the higher of these, so process 3 takes it over. Its value falls from 3 to 2.",
    },
  },
  "followers agree": {
    lines: {
      "learns the leader": [
        ["dolevKlaweRodeh", "hearOfTheHighest("],
        ["hearOfLeft", "if (left"],
      ],
      "forwards it unchanged": [["hearOfTheHighest", "const next", "return [next"]],
    },
    change: {
      suppose: "Suppose that a process puts its own id into the announcement that it sends on.",
      in: "hearOfTheHighest",
      replace: ['{ type: "elected", leader }', '{ type: "elected", leader: ring.self }'],
      entry: "dolev-klawe-rodeh, calm",
      story:
        "Process 1 is the last active process and finds that process 3 is the leader. But its announcement names process 1. So process 2 follows process 1, while process 1 follows process 3.",
    },
    fault: {
      entry: "dolev-klawe-rodeh, torn step",
      story:
        "Process 1 finds that process 3 is the leader, but process 2 crashes before it has forwarded the announcement. Process 2 restarts and sends the value 2, which returns since no other process is active. Now process 2 names itself, and process 1 names process 3.",
    },
  },
};
