import type { Lessons } from "./lesson.ts";

/** The lessons of the page on agreed voters. */
export const voters: Lessons = {
  "one leader per epoch": {
    lines: {
      "a majority of its roster": [["listElectors"]],
      "one voter at a time": [["planVoters", "const added", "if (added", "const removed", "return removed"]],
      "has stored the roster": [
        ["reviseRoster", "if (roster.term", "const holders", "const isAgreed", "return isAgreed"],
      ],
      "gives no vote": [["answer", "if (isNewer"]],
      "without a file": [["answer", "message.term <= state.forgotten"]],
      "all voters of the list": [["foundIfAble", "const supporters", "if (!awaited"]],
    },
    change: {
      suppose: "Suppose that a candidate counts the votes by its own wish.",
      in: "listElectors",
      replace: [
        "state.roster === null || standsByWish(state) ? wishOf(cluster) : state.roster.voters",
        "wishOf(cluster)",
      ],
      entry: "voters, pause in a removal",
      story:
        "Process 1 has the list of one, so its own vote is enough in term 1. Process 2 still has the list of three and wins the same term with the vote of process 3.",
    },
    fault: {
      entry: "voters, override in a partition",
      story:
        "Process 1 has the list of one and the option to override, and is cut off from the two removed processes. They elect process 2 in the epoch after their clock. Process 1 overrides the roster, and its clock gives the same epoch.",
    },
  },
  "epochs rise": {
    lines: {
      "skips to a term": [["skipTerms", "const term"]],
      "raises the floor": [["readClock"]],
    },
    change: {
      suppose: "Suppose that a candidate always takes the next term.",
      in: "skipTerms",
      replace: ["Math.max(core.term, before.floor + 1)", "core.term"],
      entry: "voters, lost file of two",
      parameters: { updated: [2] },
      story:
        "Process 1 leads in epoch 1, and comes back with an empty disk. It learns from process 2 that it is the only voter. It ignores its clock and leads in epoch 1 again.",
    },
    fault: {
      entry: "voters, pause in a removal",
      story:
        "Process 3 votes for process 1 in term 1, but that vote is held back. Process 2 wins term 2. Then the late vote arrives, and process 1 begins a reign in term 1, whose writes a fence would refuse.",
    },
  },
  "at most one leads": {
    lines: {
      "whatever their lists are": [["voters/receive", "const { roster, floor }", "const informed"]],
      "founds no cluster": [
        ["foundIfAble", "if (state.roster"],
        ["findPurpose", "return roster.voters"],
      ],
      "stays with its candidate": [["voters/vote", "if (state.isPledged"]],
      "met a rival": [["yieldsToRival"]],
      "are silent": [["isDeserted", "const removed", "if (isMajority"]],
    },
    change: {
      suppose: "Suppose that a new process takes its list for the voters, and ignores processes with another list.",
      exhibit: "voters-from-the-options",
      story:
        "Process 1 has the list of one and elects itself. Processes 2 and 3 have the list of three, and never learn its roster. They count the votes by their own list, and elect process 2.",
    },
    fault: {
      entry: "voters, override in a partition",
      story:
        "Process 1 has the list of one and the option to override, and is cut off from the two removed processes. They are still a majority of the roster and elect process 2. Process 1 suspects that they have stopped, overrides the roster, and leads in an epoch from its clock.",
    },
  },
  "a change ends": {
    lines: {
      "at each heartbeat": [["beat", "const revised"]],
      "third election timeout": [["missLeader", "const lastResort", "const waits", "const purpose"]],
    },
    change: {
      suppose: "Suppose that nobody ever overrides the roster.",
      in: "missLeader",
      replace: ["findLastResort(cluster, before)", "null"],
      entry: "voters, stop of all",
      story:
        "Process 1 has the list of one, but its roster still names three voters. It repeatedly asks the two stopped processes for their pre-votes and never leads.",
    },
  },
};
