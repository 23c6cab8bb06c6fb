import type { Lessons } from "./lesson.ts";

/** The lessons about one synod. Each story must be true of the stored runs of both rows. */
export function teachSynodIn(row: "synod" | "paxos"): Lessons {
  const bounds = { ballot: 2, ...(row === "paxos" && { epoch: 1 }) };
  const slow = { entry: `${row}, calm`, scenario: { network: "set", timing: "asynchronous", bounds } } as const;
  return {
    agreement: {
      change: {
        suppose: "Suppose that a proposer always proposes itself, whatever the acceptors report.",
        in: "countPromise",
        replace: ["highest?.value ?? self", "self"],
        ...slow,
        story:
          "Processes 1 and 2 accept the value 1 in ballot 1, so it is chosen. Process 2 then begins ballot 2 and proposes the value 2 although process 1 reports the value 1. Both accept this proposal as well, so two values are chosen.",
      },
    },
    validity: {
      lines: {
        "proposes either": [["countPromise", "const highest", "const proposal"]],
        "A reported value": [
          ["promise", "const { accepted }", "const promised"],
          ["accept", "isKnown ?"],
        ],
      },
      change: {
        suppose: "Suppose that a proposer that is free to choose takes `acceptor` instead of `self`.",
        in: "countPromise",
        replace: ["?? self", "?? acceptor"],
        entry: `${row}, calm`,
        story:
          "Process 3 begins ballot 3, and the promise of process 1 completes its quorum. Process 3 then proposes and accepts the value 1, although process 1 has never proposed itself.",
      },
    },
    "one value per ballot": {
      paper: "This corresponds to condition B1 of The Part-Time Parliament (section 2.1).",
      lines: {
        "belongs to one process": [["ballotAfter"], ["countPromise", "const proposal", "const issued"]],
        "on the disk": [
          ["prepare", "const ballot", "const begun"],
          ["synod", "durable: ("],
        ],
      },
      change: {
        suppose:
          "Suppose that a process writes `promised` and `accepted` to the disk only as an acceptor, and not as a proposer.",
        in: "synod",
        replace: [
          "{ promised: state.promised, accepted: state.accepted }",
          'state.role === "acceptor" ? { promised: state.promised, accepted: state.accepted } : { promised: 0, accepted: null }',
        ],
        entry: `${row}, crash and return`,
        scenario: slow.scenario,
        story:
          "Process 2 makes a proposal in ballot 2, restarts without a note of it, and begins ballot 2 again. One attempt gets the promise of process 1, which reports the value 1, and the other that of process 3, which reports nothing. So process 2 proposes both the value 1 and the value 2 in ballot 2.",
      },
    },
    "what is chosen stays chosen": {
      paper: "Paxos Made Simple calls this P2b (section 2.2).",
      lines: {
        overlaps: [
          ["synod", "checkQuorumSystem("],
          ["promise", "const { accepted }", "const promised"],
        ],
      },
      change: {
        suppose: "Suppose that a promise does not report what the acceptor has accepted.",
        in: "promise",
        replace: ['"promise", ballot, accepted }', '"promise", ballot, accepted: null }'],
        ...slow,
        story:
          "Process 1 accepts its own value 1 in ballot 1 and then promises ballot 2 without reporting it. So process 2 proposes the value 2. When process 3 accepts the proposal of ballot 1, the value 1 is chosen, although a higher ballot has another value.",
      },
    },
    "proposals obey the rule": {
      paper: "Paxos Made Simple calls this P2c (section 2.2), and The Part-Time Parliament calls it B3 (section 2.1).",
      lines: {
        "waits for promises": [
          ["synod/step", 'receive("promise")'],
          ["countPromise", "const highest", "if (!includesQuorum", "const proposal"],
          ["higher"],
        ],
      },
      change: {
        suppose: "Suppose that a proposer keeps the report that arrived last, instead of the highest.",
        in: "countPromise",
        replace: ["higher(proposer.highest, accepted)", "accepted"],
        ...slow,
        story:
          "Processes 1 and 2 accept the value 1 in ballot 1. Process 2 begins ballot 2, and the empty report of process 3 replaces its own, so it proposes the value 2. No quorum allows that, since each contains a process that has accepted the value 1.",
      },
    },
    "only what is chosen is learned": {
      lines: {
        "this very ballot": [
          ["synod/step", 'receive("accepted")'],
          ["countVote", "if (!includesQuorum", "...learn("],
          ["includesQuorum", "isQuorum(", "quorums.some"],
          ["tally", "const needed", '"won"'],
        ],
        "All others": [
          ["synod/step", "receive(request)", 'receive("chosen")'],
          ["countVote", "...learn(", "...broadcast("],
        ],
      },
      change: {
        suppose: "Suppose that a proposer counts an `accepted` of any ballot.",
        in: "synod/step",
        replace: [
          "message.ballot === proposer.promised ? countVote(cluster, proposer, from) : [state]",
          "countVote(cluster, proposer, from)",
        ],
        entry: `${row}, calm`,
        scenario: { ...slow.scenario, nodes: 2, bounds: { ...bounds, ballot: 3 } },
        story:
          "Process 2 accepts the proposal of process 1 in ballot 1, but its answer is slow. Process 1 proposes again in ballot 3 and then counts the old answer. It learns that the proposal of ballot 3 is chosen, although only process 1 has accepted it.",
      },
    },
    "promises are kept": {
      paper: "Paxos Made Simple calls this P1a (section 2.2).",
      lines: { "ignores a proposal": [["accept", "if (ballot <"]], abandons: [["promise", "const next"]] },
      change: {
        suppose: "Suppose that an acceptor does not compare a proposal with its promise.",
        in: "accept",
        replace: ["  if (ballot < acceptor.promised) return [acceptor];\n", ""],
        ...slow,
        story:
          "Process 2 promises ballot 1 and then begins ballot 2, which it promises to itself. The proposal of ballot 1 arrives afterwards, and process 2 accepts it against its higher promise.",
      },
    },
    "promises never go back": {
      lines: {
        "takes only": [
          ["promise", "if (ballot <=", "const next"],
          ["accept", "if (ballot <", "isKnown ?"],
          ["prepare", "const ballot", "const begun"],
        ],
        "on the disk": [["synod", "durable: ("]],
      },
      change: {
        suppose: "Suppose that the promise is not written to the disk.",
        in: "synod",
        replace: ["promised: state.promised", "promised: 0"],
        entry: `${row}, crash and return`,
        story:
          "Process 3 begins ballot 3, promises it to itself, and crashes. Its disk says that it has promised nothing, so after a restart it would accept a lower ballot.",
      },
      fault: {
        entry: `${row}, lost write`,
        story:
          "Process 3 begins ballot 3 and promises it to itself. It crashes, and its disk has lost this write, so its promise falls from 3 to 0.",
      },
    },
    "what is learned stays learned": {
      lines: {
        "A learner": [["synod/step", "receive(request)", 'receive("chosen")'], ["undecided"]],
        "on its disk": [["synod", '"chosen" in durable', "durable: ("]],
      },
      change: {
        suppose: "Suppose that a learner stores the chosen proposal as if it had only accepted it.",
        in: "synod",
        replace: ["{ chosen: state.chosen }", "{ promised: state.chosen.ballot, accepted: state.chosen }"],
        entry: `${row}, crash and return`,
        story:
          "Process 3 learns that it is chosen, with the vote of process 1, and crashes. Its disk holds only an accepted proposal, so it no longer knows that a value is chosen.",
      },
      fault: {
        entry: `${row}, lost write`,
        story:
          "Process 3 learns that it is chosen, with the vote of process 1. It crashes, and its disk has lost this last write. It still has the accepted proposal, but no longer knows that it is chosen.",
      },
    },
    "followers agree": {
      lines: { "names as the leader": [["synod", "leadership:"]] },
      change: {
        suppose: "Suppose that a process mistakes the sender of `chosen` for the chosen process.",
        in: "synod/step",
        replace: ["{ message }]) => learn(message)", "{ from, message }]) => learn({ ...message, value: from })"],
        ...slow,
        story:
          "Process 2 adopts the value 1 from the promise of process 1 and gets it chosen in ballot 2. It announces the result, and process 1 mistakes the sender for the winner. Now process 2 names process 1 as the leader, and process 1 names process 2.",
      },
    },
  };
}

const shared = teachSynodIn("synod");

/** The lessons of `synod`. */
export const synod: Lessons = {
  ...shared,
  agreement: {
    ...shared["agreement"],
    fault: {
      entry: "synod, quorums that do not meet",
      story:
        "Here process 1 alone is a quorum, and processes 2 and 3 are another. Process 1 chooses the value 1 by itself in ballot 1. The other two have not heard of it and choose the value 2 in ballot 2.",
    },
  },
  "one value per ballot": {
    ...shared["one value per ballot"],
    fault: {
      entry: "synod, amnesia in a slow network",
      story:
        "Process 2 proposes the value 2 in ballot 2, restarts with an empty disk, and begins ballot 2 again. This time process 1 answers and reports the value 1 from ballot 1. Process 2 must adopt it, so ballot 2 has two values.",
    },
  },
  "what is chosen stays chosen": {
    ...shared["what is chosen stays chosen"],
    fault: {
      entry: "synod, quorums that do not meet",
      story:
        "Process 1 is a quorum by itself and chooses the value 1 in ballot 1. Processes 2 and 3 are a quorum too, and have no proposal to report. So process 2 proposes the value 2 in the higher ballot 2.",
    },
  },
  "proposals obey the rule": {
    ...shared["proposals obey the rule"],
    fault: {
      entry: "synod, amnesia in a slow network",
      story:
        "Process 1 accepts its own value 1 in ballot 1, restarts with an empty disk, and promises ballot 2 with nothing to report. Process 3 accepts the value 1 as well, so every quorum contains a process that has accepted it. Process 2 trusts the empty report and proposes the value 2.",
    },
  },
  "only what is chosen is learned": {
    ...shared["only what is chosen is learned"],
    fault: {
      entry: "synod, amnesia in a slow network",
      story:
        "Process 2 proposes the value 2 in ballot 2, restarts with an empty disk, and proposes the value 1 in the same ballot. Process 1 accepts the first proposal, but its answer names only the ballot, so process 2 counts it for the second. Process 2 learns the value 1, which no other process has accepted in ballot 2.",
    },
  },
  "followers agree": {
    ...shared["followers agree"],
    fault: {
      entry: "synod, quorums that do not meet",
      story:
        "Process 1 is a quorum by itself and learns the value 1. Process 2 forms the other quorum with process 3 and learns the value 2. So processes 1 and 2 name different leaders.",
    },
  },
  "at most one leads": {
    lines: { "A process leads": [["synod", "leadership:"]] },
    change: {
      suppose: "Suppose that a process names a leader as soon as it has accepted a proposal.",
      in: "synod",
      replace: ["state.chosen.value : null", "state.chosen.value : (state.accepted?.value ?? null)"],
      entry: "synod, slow network",
      story:
        "Process 1 proposes itself in ballot 1, with the promise of process 2, and process 2 proposes itself in ballot 2, with the promise of process 3. Each accepts its own proposal. So both lead, although nothing is chosen yet.",
    },
    fault: {
      entry: "synod, quorums that do not meet",
      story:
        "Process 1 is a quorum by itself, so it chooses itself and leads at once. Process 2 gets the promise and the vote of process 3, with which it forms the other quorum. It learns that it is chosen too, so both lead.",
    },
  },
};
