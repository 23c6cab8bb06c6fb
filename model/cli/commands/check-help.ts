/** The texts of `interregnum check --help`. */
import type { Command } from "../options/command.ts";

export const checkHelp: Pick<Command, "description" | "brief" | "examples"> = {
  description: [
    "Checks all that a protocol promises: each claim under the faults of its premises. It shows a run that breaks a promise, or says what the pass covers. Ctrl-C shows what was found so far.",
    "Every election in a file also promises that epochs tell its leaders apart if nothing fails, and that one leader stays after transient faults. To promise less, give it these claims with other premises.",
    "With --crisis or a fault option, it explores one scenario instead, and shows a shortest counterexample. That scenario has only the faults that you name: --crisis calm has none. --recovers and the options that choose a search apply to one scenario. For your own file, they pass only if you name it.",
    "Your TypeScript or JavaScript file exports `protocol` and `claims`, by name or in its default export. For an example, run interregnum new.",
    "The default bounds of a built-in algorithm rise until a leader can be replaced, and results are tested beyond them. The scenario of its page is searched, too. Bounds that you give stay as they are.",
    "Without --requests, a few of the model's requests are tried. If the states of a single scenario grow without end, the search names the bound within which it ended.",
    "Exit status: 0 passed; 1 a claim is violated, in a single scenario even outside its premises; 2 bad input; 3 undecided, for example because nothing was tested, a bound is too narrow, or runs with requests are not decided.",
  ],
  brief: {
    description:
      "Checks each claim under all faults that it is promised for.\nExit status: 0 passed, 1 a claim is violated, 2 bad input, 3 undecided.",
    options: [
      [
        "--crisis NAME",
        "Check only one fault: calm, leader-crash, crash-and-return, lost-message, partition, slow-network, amnesia, …",
      ],
      ["--crashes N", "Or count faults; also --restarts, --losses, --partitions"],
      ["--nodes N", "The number of processes; by default 3, and more in random runs"],
      ["--claim NAME", "Decide only this claim"],
      ["--bound name=N", "Explore no states beyond a bound, such as term=2"],
      ["--set name=value", "Set a parameter of the algorithm"],
      ["--trace NAME", "The form of the trace: text, short, svg, json, test"],
      ["--watch", "Check again whenever you save your file"],
      ["--notes", "Also print how the verdicts were reached"],
      ["--smoke", "End with 0 if no violation was found, even if undecided"],
      ["--junit FILE", "Also write the verdicts as JUnit XML"],
      ["--json", "Print the whole result as JSON"],
    ],
  },
  examples: [
    ["interregnum check ./my-protocol.ts", "Does your protocol keep all its promises?"],
    ["interregnum check raft --crisis crash-and-return", "Does the election survive a crash?"],
    [
      "interregnum check bully --crisis slow-network --claim at-most-one-leads",
      "How a wrong suspicion leads to two leaders.",
    ],
    [
      "interregnum check ./my-protocol.ts --nodes 2 --losses 1 --bound inflight=4",
      "Your own protocol, on a network that may lose one message.",
    ],
    ["interregnum check raft --losses 1 --relative-epochs", "All terms, without a bound."],
    ["interregnum check raft --nodes 4 --symmetry", "Four processes, with fewer states to explore."],
    [
      "interregnum check raft --crisis crash-and-return --saturation 2 --recovers",
      "Does it recover, even if the difference between terms grows without end?",
    ],
    ["interregnum check raft --nodes 4 --symmetry --relative-epochs --requests 0", "Four processes, in all terms."],
    ["interregnum check bully --crisis slow-network --recovers", "Does one process lead again after the last fault?"],
    ["interregnum check raft --reduction", "Fewer states: only one order of messages whose order has no effect."],
    [
      "interregnum check raft --nodes 7 --losses 3 --strategy walk --walks 50",
      "Random walks, since seven processes have too many states.",
    ],
    ["interregnum check raft --crisis partition --trace svg --trace-out raft.svg", "The counterexample as a diagram."],
    [
      "interregnum check raft --nodes 4 --losses 1 --checkpoint raft.kept",
      "Saves a long run. To continue it, add --resume raft.kept.",
    ],
    [
      "interregnum check raft --crisis calm --bound term=3 --claimed --json",
      "The claims that are made without faults, as JSON.",
    ],
  ],
};
