/** Gathers what the page on fencing says. Its model is no algorithm, so it has no row in the matrix. */
import {
  furtherOverRecordLease,
  mostStatesCountedTwice,
  overRaft,
  overRaftOfTwo,
  overRecordLease,
} from "../../../model/catalogue/fencing/entries.ts";
import { writeList } from "../../../model/output/pages/markdown.ts";
import type { Subject } from "../../../model/output/pages/subject.ts";
import { grouped } from "../../../model/output/text/words.ts";
import { drawSequence } from "../pictures/sequence.ts";
import type { Counterexamples } from "./counterexamples.ts";
import { explainClaims, readAll } from "./host-model.ts";
import { origin } from "./subjects.ts";

const opening = [
  "An election cannot stop an old leader from writing to your data (the protected resource). A *fence* can: it is the highest [epoch](../concepts/glossary.md#epoch-term-ballot-view) (the number of an election) that a leader has written there. The epoch thus serves as a [fencing token](../concepts/glossary.md#fencing-token).",
  "[How to use it in a program](../production/guarantees.md#protect-your-data) · [How to read this page](README.md#how-to-read-a-page)",
];

const argument = [
  "Two rules make a fence work:",
  [
    "1. Each leader **raises the fence** before its first read, and waits for the answer. The fence becomes the leader's epoch. If it is already higher, the leader is refused.",
    "2. Your data **refuses every write of a lower epoch**. It compares and writes in one atomic step.",
  ].join("\n"),
  "The model runs the unchanged reducer of an election, and one more process stands for your data: a counter with a fence. A new leader sends `raise`. Then it reads the counter with `get`, adds 1, and writes the sum with `set`. It makes two such additions. It never checks whether it still leads, so its work goes on after its reign has ended. It can pause anywhere and for any time, and each request and each answer can be late.",
  "The results on this page are for the [lease over a record](record-lease.md), with a store, two candidates and your data. The same claims are checked [over Raft](#raft).",
];

const appendix = [
  "## What was left out",
  writeList([
    "**Runs beyond the bounds.** There are at most two epochs, two additions in each reign, and one fault. `inflight` counts the messages of the election too, so few requests are late at once. `renewals ≤ 0` leaves out the runs in which a leader renews its lease. The versions of the record repeat after two writes.",
    "**Data that loses its fence**, for example when you restore a backup. In the model, your data keeps all that it has accepted.",
    "**A leader that goes on after a write without an answer.** In the model it waits forever. If it read and wrote again, the first write could still arrive, and undo the second. The fence does not tell apart the writes of one epoch, as the scenario *duplicated message* shows.",
    "**Transactions.** `raiseFence` accepts only the epoch that equals the fence, and its transactions hold a shared lock on the fence's row until they commit. It is tested on real servers, and is not modelled.",
    "**Progress.** No claim says that a leader's write is accepted in the end.",
  ]),
  `The tests search each scenario of up to ${grouped(mostStatesCountedTwice)} states a second time, with an [independent, naive checker](../reference/semantics.md#tests-of-the-checker), and compare all counts and verdicts.`,
];

/** The subject of the page `fencing.md`. */
export async function gatherFencing(counterexamples: Counterexamples): Promise<Subject> {
  const explored = [...readAll(overRecordLease, true), ...readAll(furtherOverRecordLease, false)];
  const { claims, examples } = await explainClaims(overRaft[0]!, explored, counterexamples);
  return {
    file: "fencing",
    title: "fencing",
    origin,
    opening,
    argument,
    cast: "namely two candidates, the store of their lease, and your data",
    hasSecondPage: true,
    claims,
    examples,
    explored,
    appendix,
    variants: [
      {
        title: "over Raft",
        place: "raft",
        claims,
        explored: readAll(overRaft, true),
        writeOpening: () => [
          "Three processes elect with [Raft](raft.md), and the fourth is your data. The epoch is the term.",
        ],
      },
      {
        title: "over Raft with two processes",
        place: "raft-of-two",
        claims,
        explored: readAll(overRaftOfTwo, true),
        writeOpening: () => [
          "Two processes elect, and the third is your data. The old leader steps down when it votes for the new one, but its work goes on.",
        ],
      },
    ],
    terms: {
      "read(e)": "the leader of epoch e has read your data",
      "accepts(f)": "your data accepts a write of epoch f in this step",
      "reigns(e)": "the number of reigns that have begun in epoch e",
    },
    draw: (trace, title) => drawSequence(trace, title, ["total"]),
  };
}
