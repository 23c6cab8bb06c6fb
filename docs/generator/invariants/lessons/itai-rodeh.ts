import type { Lessons } from "./lesson.ts";

/** The lessons of `itai-rodeh`. */
export const itaiRodeh: Lessons = {
  "at most one leads": {
    lines: {
      "Only an active": [
        ["receive", "compare("],
        ["compare", "win("],
      ],
      "never becomes active": [["receive", ".otherwise"]],
    },
    change: {
      suppose: "Suppose that an active process forwards an identity that equals its own without marking it.",
      exhibit: "equal-identity-not-marked",
      story:
        "Processes 2 and 3 both draw identity 2, and process 1 draws identity 1 and becomes passive. Each of the two forwards the other's message unmarked. Both messages return as unique, so both processes lead.",
    },
    fault: {
      entry: "itai-rodeh, four that think they are two",
      story:
        "Four processes believe that the ring has two. Processes 2 and 4, which are two hops apart, both draw identity 2, and the others draw identity 1. Each of the two mistakes the other's message for its own, so both lead.",
    },
  },
  "the elected is the last": {
    lines: {
      "still marked": [["compare", "message.hops", "win("]],
      "on the way": [["compare", "const order", "order > 0", "order < 0", "message.hops"]],
      "still drawing": [
        ["keep", "const isKept", "return isKept"],
        ["draw", "kept.reduce"],
      ],
    },
    change: {
      suppose: "Suppose that a process that has not drawn yet forwards an identity instead of holding it back.",
      in: "keep",
      replace: ["[{ ...state, kept: [...state.kept, message] }]", "[state, ...passOn(ring, message)]"],
      entry: "itai-rodeh, calm",
      story:
        "Process 1 draws first, and its identity passes processes 2 and 3 before they have drawn. It returns as unique, so process 1 is elected while the other two are still drawing.",
    },
    fault: {
      entry: "itai-rodeh, crash and return",
      story:
        "Process 3 draws the highest identity, and process 1 forwards it and becomes passive. Process 1 then restarts and has forgotten that it lost. When the identity returns, process 3 is elected while process 1 is drawing again.",
    },
  },
  "somebody stays in the running": {
    lines: {
      "passive only on": [
        ["keep", "giveWay("],
        ["compare", "const order", "order > 0"],
      ],
      "draws again": [["compare", "win("]],
    },
    change: {
      suppose: "Suppose that a process also gives way to an identity that equals its own.",
      in: "compare",
      replace: ["order > 0", "order >= 0"],
      entry: "itai-rodeh, calm",
      story:
        "All three processes draw identity 1. Each receives the identity of its neighbour and becomes passive. No process is left to draw again.",
    },
    fault: {
      entry: "itai-rodeh without rounds, overtaken",
      story:
        "In this run, rounds have no numbers. Processes 2 and 3 tie with identity 3, and their messages overtake the identity 2 of process 1, which becomes passive. Both then draw identity 1 and give way to that old message, so all three are passive.",
    },
  },
  "followers agree": {
    lines: {
      "starts an announcement": [["win", "return"]],
      "counts its hops": [
        ["passOn", "return"],
        ["itai-rodeh/hearOfTheElected", "isNews ?"],
        ["leaderOf", "({ distance })"],
      ],
    },
    change: {
      suppose: "Suppose that the announcement counts its hops from 0, and not from 1.",
      in: "win",
      replace: ["hops: 1", "hops: 0"],
      entry: "itai-rodeh, calm",
      story:
        "Process 3 draws the highest identity and is elected. Its announcement reaches process 1 with a count of 0 hops. So processes 1 and 3 each name themselves as the leader.",
    },
    fault: {
      entry: "itai-rodeh, four that think they are two",
      story:
        "Four processes believe that the ring has two. Processes 2 and 4 both draw identity 2, and each mistakes the other's message for its own after two hops. Each then names itself as the leader.",
    },
  },
};

/** The lessons of `itai-rodeh (no rounds)`. */
export const itaiRodehWithoutRounds: Lessons = {
  "at most one leads": {
    lines: itaiRodeh["at most one leads"]!.lines!,
    change: {
      suppose: "Suppose that a process does not look at the mark when its identity returns.",
      in: "compare",
      replace: ["message.unique ? win(ring) : drawAgain(ring, state)", "win(ring)"],
      entry: "itai-rodeh (no rounds), calm",
      story:
        "Processes 2 and 3 both draw identity 2, and each marks the other's message as not unique. When the messages return, both processes should draw again. Instead, both lead.",
    },
  },
  "the elected is the last": {
    lines: itaiRodeh["the elected is the last"]!.lines!,
    change: {
      suppose: "Suppose that a process mistakes an equal identity for its own one hop too early.",
      in: "compare",
      replace: ["message.hops < size(ring)", "message.hops < size(ring) - 1"],
      entry: "itai-rodeh (no rounds), calm",
      story:
        "Processes 2 and 3 both draw identity 2. The message of process 3 reaches process 2 after two hops, and process 2 mistakes it for its own. So process 2 is elected while process 3 is still active.",
    },
    fault: {
      entry: "itai-rodeh (no rounds), crash and return",
      story:
        "Process 1 gives way to the identity of process 3 and then restarts. When that identity returns, process 3 is elected while process 1 is drawing again.",
    },
  },
  "somebody stays in the running": {
    lines: {
      "passive only on": [["compare", "const order", "order > 0"]],
      "draw again": [
        ["compare", "win("],
        ["drawAgain", "const next", "return"],
      ],
    },
    change: {
      suppose: "Suppose that a process gives way to every identity that differs from its own.",
      in: "compare",
      replace: ["order > 0", "order !== 0"],
      entry: "itai-rodeh (no rounds), calm",
      story:
        "Process 3 draws identity 2, and the others draw identity 1. Process 3 gives way to the lower identity of process 2, but its own message is already on its way. That message makes the other two passive, so no process is left.",
    },
    fault: {
      entry: "itai-rodeh (no rounds), duplicated message",
      story:
        "Processes 2 and 3 tie with identity 2, process 1 becomes passive, and the marked message of process 3 returns twice. Process 3 draws identity 2 again, which makes process 2 passive, but it mistakes the copy for another tie. It then draws identity 1 and gives way to its own earlier message, so all three are passive.",
    },
  },
  "followers agree": {
    lines: itaiRodeh["followers agree"]!.lines!,
    change: {
      suppose: "Suppose that the distance to the leader is counted in the wrong direction.",
      in: "leaderOf",
      replace: ["- distance", "+ distance"],
      entry: "itai-rodeh (no rounds), calm",
      story:
        "Process 3 is elected, and its announcement reaches process 1 after one hop. One place forward from process 1 is process 2. So process 1 names process 2 as the leader, while process 3 names itself.",
    },
  },
};
