import type { Lessons } from "./lesson.ts";

/** The lessons of `hirschberg-sinclair`. */
export const hirschbergSinclair: Lessons = {
  "at most one leads": {
    change: {
      suppose:
        "Suppose that a process makes its reply from a copy of the message and forgets to change the type to `ok`.",
      in: "letPass",
      replace: ['type: "ok",', "...message,"],
      entry: "hirschberg-sinclair, calm",
      story:
        "Processes 2 and 3 both send their ids to their neighbour, process 1, which sends each id straight back. Each of the two believes that its id has gone all the way round, so both lead.",
    },
  },
  "the highest is elected": {
    lines: {
      "elected only when": [["hirschbergSinclair", "win(ring)"]],
      "never turns back": [["letPass", "if (num", '"ok"']],
      "refuses an id": [
        ["hirschbergSinclair", "refuse("],
        ["refuse", "return"],
      ],
    },
    change: {
      suppose: "Suppose that a process lets a lower id pass, as it does a higher one.",
      in: "hirschbergSinclair",
      replace: ["refuse(ring, message)", "letPass(ring, message)"],
      entry: "hirschberg-sinclair, reordered messages",
      scenario: { nodes: 2 },
      story:
        "In a ring of two, process 2 answers id 1 with `ok` on both sides. The replies overtake id 2, so process 1 is still a candidate and begins the next phase. Its id now passes process 2 and returns, so the lower process is elected.",
    },
  },
  "winners of a phase stand apart": {
    lines: {
      "begins the next phase": [["countReply", "if (maxnum", "if (state.replied", "2 * maxnum"]],
      "is sent only if": [["letPass", "const num", "if (num", '"ok"']],
      "would have refused": [["hirschbergSinclair", "refuse("]],
    },
    change: {
      suppose: "Suppose that a candidate counts two replies without checking that they come from different sides.",
      exhibit: "replies-not-sides",
      story:
        "Process 1 sends an `ok` to each of processes 2 and 3, and both replies arrive twice. Each candidate counts two replies and begins the next phase. So two neighbours have won the first phase, although process 3 would have refused process 2.",
    },
  },
  "followers agree": {
    lines: {
      "starts an announcement": [
        ["win", "return"],
        ["hearOfTheElected", "const passOn", "return [state.leader"],
      ],
    },
    change: {
      suppose: "Suppose that a process puts its own id into the announcement that it forwards.",
      in: "hearOfTheElected",
      replace: ['{ type: "elected", leader }', '{ type: "elected", leader: self }'],
      entry: "hirschberg-sinclair, calm",
      story:
        "Process 3 wins in its third phase and announces this to process 1. Process 1 follows it, but forwards its own id. So process 2 names process 1 as the leader, while the others name process 3.",
    },
  },
};
