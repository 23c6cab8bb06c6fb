import type { Lessons } from "./lesson.ts";

/** The lessons of `lelann`. */
export const lelann: Lessons = {
  "at most one leads": {
    lines: {
      "both ids went": [["leLann", "decide("]],
      "sent its own id": [["leLann", '"start"', "note("]],
      "did not elect itself": [
        ["note", "return"],
        ["decide", "return"],
      ],
    },
    change: {
      suppose: "Suppose that a process forwards an id without noting it.",
      in: "leLann",
      replace: ["note(state, message.id)", "state"],
      entry: "lelann, calm",
      story:
        "In the ring 3, 2, 1, process 2 forwards id 3, but still believes that its own id is the highest. Id 3 returns and elects process 3. Then id 2 returns and elects process 2, so both lead.",
    },
    fault: {
      entry: "lelann, reordered messages",
      story:
        "Id 1 overtakes ids 2 and 3 on its last link. Process 1 has seen no other id when its own returns, so it elects itself. Then id 3 returns to process 3, and both lead.",
    },
  },
  "the highest is elected": {
    lines: {
      "is its own": [["decide"]],
    },
    change: {
      suppose: "Suppose that the comparison of ids is the wrong way round.",
      in: "note",
      replace: ["id > state.highest", "id < state.highest"],
      entry: "lelann, calm",
      story:
        "Process 1 sees ids 2 and 3, and keeps its own id because it is lower. When id 1 returns, process 1 is elected, although process 3 is the highest.",
    },
    fault: {
      entry: "lelann, lost message",
      story:
        "Id 3 is lost on its first link. Process 2 sees only id 1 before its own id returns. So process 2 is elected, although process 3 is the highest.",
    },
  },
  "whoever decides knows all": {
    lines: {
      "sends its own id": [["leLann", '"start"', "note("]],
      "When it returns": [["leLann", "decide("]],
      "has kept": [
        ["leLann", "init:"],
        ["note", "return"],
      ],
    },
    change: {
      suppose: "Suppose that the highest id so far begins as 0, and not as the process's own id.",
      in: "leLann",
      replace: ['({ self }) => ({ role: "collecting", highest: self })', '() => ({ role: "collecting", highest: 0 })'],
      entry: "lelann, calm",
      story:
        "Process 3 notes ids 1 and 2, but never its own. When id 3 returns, process 3 decides for process 2, which is not the highest.",
    },
    fault: {
      entry: "lelann, reordered messages",
      story:
        "Id 1 overtakes first id 3 and then id 2. It returns before process 1 has seen any other id. So process 1 decides for itself, without knowing the highest id.",
    },
  },
  "followers agree": {
    lines: {
      "decides for": [
        ["note", "return"],
        ["decide", "return"],
      ],
    },
    change: {
      suppose: "Suppose that a process keeps the last id that it has seen, and not the highest.",
      in: "note",
      replace: [" && id > state.highest", ""],
      entry: "lelann, calm",
      story:
        "The last id that process 3 sees before its own is id 2, so it follows process 2. The last id that process 2 sees before its own is id 1, so it follows process 1. The two name different leaders.",
    },
    fault: {
      entry: "lelann, reordered messages",
      story:
        "Id 1 overtakes ids 2 and 3, so process 1 decides for itself. Then id 3 returns to process 3, which also decides for itself. The two name different leaders.",
    },
  },
};
