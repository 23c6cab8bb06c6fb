/** Bugs of Raft: a vote that is cleared although the term has not changed. */
import { calmScenario } from "../../checker/index.ts";
import type { Exhibit } from "../exhibit.ts";
import { raftPlace as place } from "./places.ts";

/** Processes that become followers in the same term, and forget for whom they voted in it. */
export const forgottenVotes: readonly Exhibit[] = [
  {
    name: "forgetful-follower",
    title: "A follower clears its vote when it learns who leads",
    story: [
      "A follower clears its vote when it first hears from the leader of its term. The term is still the same, so the follower can now vote for a second candidate in it. Any two majorities share a voter. This voter can help to elect both candidates, and the term then has two leaders.",
      "In this package, a process keeps its vote until the term changes.",
    ],
    seen: [
      {
        system: "Camunda Zeebe",
        reference: "camunda/camunda#5356",
        told: "a follower votes for a candidate, clears its vote when it accepts this candidate as the leader, and votes for another one in the same term; fixed by #5368",
      },
      {
        system: "CCF",
        reference: "microsoft/CCF#8094",
        told: "an AppendEntries of the same term clears the vote; with pre-vote and a delayed second election, one term gets two leaders",
      },
    ],
    place,
    bug: [
      [
        'isKnown ? state : { role: "follower", term, votedFor, leader, log },',
        'isKnown ? state : { role: "follower", term, votedFor: state.role === "follower" ? null : votedFor, leader, log },',
      ],
    ],
    scenario: { ...calmScenario, bounds: { term: 1 } },
    claim: "one leader per epoch",
    steps: 10,
  },
  {
    name: "forgetful-candidate",
    title: "A candidate clears its vote when it steps down",
    story: [
      "A candidate that hears from the leader of its term becomes a follower, and clears its vote for itself. It can now vote for another candidate in the same term.",
      "This bug alone does not elect two leaders. A candidate that steps down has not voted for the leader, and the processes that voted for the leader keep their votes. But a process can now vote twice in a term, and one more bug is enough for two leaders.",
      "In this package, a candidate that steps down keeps its vote.",
    ],
    seen: [
      {
        system: "akka-raft",
        reference: "ktoso/akka-raft#56",
        told: "a candidate that steps down to follower forgets for whom it voted in that term",
      },
      {
        system: "CCF",
        reference: "microsoft/CCF#5891",
        told: "found by reading the code, and considered harmless; two years later, #8094 had two leaders",
      },
    ],
    place,
    bug: [
      [
        'isKnown ? state : { role: "follower", term, votedFor, leader, log },',
        'isKnown ? state : { role: "follower", term, votedFor: state.role === "candidate" ? null : votedFor, leader, log },',
      ],
    ],
    scenario: {
      ...calmScenario,
      nodes: 5,
      timing: "asynchronous",
      network: "set",
      bounds: { term: 1, inflight: 7 },
    },
    symmetry: true,
    claim: "one vote per term",
    steps: 14,
  },
  {
    name: "forgetful-leader",
    title: "A leader clears its vote when it steps down",
    story: [
      "A leader that no longer hears from a majority steps down without a change of term. The code uses the same function as for a later term, which clears the vote. The former leader can then vote for another candidate, and the term can have two leaders.",
      "This package's leader steps down only when it sees a later term. For this exhibit, it is first changed to step down when its heartbeat timer expires, and to keep its vote.",
    ],
    seen: [
      {
        system: "Hazelcast",
        reference: "hazelcast/hazelcast#16643",
        told: "a leader that no longer hears from a majority becomes a follower in the same term, and deletes its vote",
      },
      {
        system: "NATS",
        reference: "nats-io/nats-server#7698",
        told: "a step-down and a leadership transfer reset the vote; simulation found two leaders in one term",
      },
      {
        system: "Redpanda",
        reference: "redpanda-data/redpanda#19",
        told: "stepping down clears the vote, although the term has not changed",
      },
    ],
    place,
    ground: [
      [
        '.with([{ role: "leader" }, timeout("heartbeat")], () => [state, ...heartbeat(cluster, state)])',
        '.with([{ role: "leader" }, timeout("heartbeat")], () => giveUp(state))',
      ],
      [
        "/** Section 5.2: who hears from",
        `/** A leader that hears from too few gives up, and is a follower in the same term. */
function giveUp({ term, votedFor, log }: RaftState): Step<Raft> {
  return [{ role: "follower", term, votedFor, leader: null, log }, setTimer("election")];
}

/** Section 5.2: who hears from`,
      ],
    ],
    bug: [
      [
        'return [{ role: "follower", term, votedFor, leader: null, log }, setTimer("election")];',
        'return [{ role: "follower", term, votedFor: null, leader: null, log }, setTimer("election")];',
      ],
      [
        "function giveUp({ term, votedFor, log }: RaftState): Step<Raft> {",
        "function giveUp({ term, log }: RaftState): Step<Raft> {",
      ],
    ],
    scenario: { ...calmScenario, timing: "asynchronous", network: "set", bounds: { term: 1 } },
    claim: "one leader per epoch",
    steps: 7,
  },
];
