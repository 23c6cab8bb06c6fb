/** Gathers what the page on agreed voters says. */
import { mostStatesCountedTwice } from "../../../model/catalogue/fencing/entries.ts";
import { furtherEntries, mainEntries } from "../../../model/catalogue/voters/entries.ts";
import { rolloutModel } from "../../../model/catalogue/voters/model.ts";
import type { Trace } from "../../../model/checker/index.ts";
import { writeList } from "../../../model/output/pages/markdown.ts";
import type { Subject } from "../../../model/output/pages/subject.ts";
import { grouped } from "../../../model/output/text/words.ts";
import { drawSequence } from "../pictures/sequence.ts";
import type { Counterexamples } from "./counterexamples.ts";
import { explainClaims, readAll } from "./host-model.ts";
import { origin } from "./subjects.ts";

const opening = [
  "During a rollout, the processes of a cluster have different lists. If each counted votes by its own list, two groups could each have a majority. So the host between processes keeps the voters in a *roster*, which every message carries. The list in the options is only a *wish*. Four rules stand around the unchanged reducer of [Raft with options](raft-production.md):",
  [
    "1. **The leader changes the roster**, by one voter at a time. Each process keeps the newest roster that it sees.",
    "2. **A process without a file follows the leader.** It votes only above the epoch of its clock, and reports that epoch as a *floor*. The next candidate skips to a term above it.",
    "3. **A majority with the same wish founds a cluster**, unless a process answers that it has a roster.",
    "4. **A majority of a shorter list overrides the roster**, if the removed voters stay silent and the others cannot elect without them.",
  ].join("\n"),
  "The last two rules take a silent process for stopped. **No design can tell a stopped process from a partition.** If the silent processes still run, or come back at that moment, there can be two leaders. The scenarios *override in a partition* and *founding apart* show that.",
  "The model runs the host's own reducer. A request *switches* any process between the old and the new list, at any moment, so it covers rollouts and rollbacks in every order. The process restarts with its file, or stops if that list does not name it. Epochs from the clock are multiples of 10.",
  "[Change the processes](../reference/hosts/processes.md#change-the-processes) shows how to do this · [How to read this page](README.md#how-to-read-a-page)",
];

const appendix = [
  "## What was left out",
  writeList([
    "**More than three processes**, and more switches or faults than a scenario names. The tests take random walks from three processes to five and back, which can find a violation but cannot rule one out.",
    "**Equal priorities**, except in the two scenarios *without priorities*. Where messages are held back, pre-votes, the check of the quorum and most greetings are off.",
    "**A wrong clock.** In the model, the clock is ahead of every epoch that a process has forgotten.",
    "**A lost file together with a partition.** A process that has forgotten the latest roster can help a candidate with an earlier one, if it reaches nobody else.",
    "**Handovers, connections that end, learners, witnesses, addresses, strangers and processes of earlier releases.** These are tested on the host, and are not modelled. In the model, two clusters that were founded apart unite as soon as they meet. The host first requires that their processes list each other.",
  ]),
  `The tests search each scenario of up to ${grouped(mostStatesCountedTwice)} states a second time, with an [independent, naive checker](../reference/correctness.md#tests-of-the-checker). Decision diagrams confirm the counts of the scenarios with timely messages and fewer than 600,000 states. The other counts come from one search.`,
];

/** The subject of the page `voters.md`. */
export async function gatherVoters(counterexamples: Counterexamples): Promise<Subject> {
  const explored = [...readAll(mainEntries, true), ...readAll(furtherEntries, false)];
  return {
    file: "voters",
    title: "agreed voters",
    origin,
    opening,
    ...(await explainClaims({ ...mainEntries[0]!, model: rolloutModel }, explored, counterexamples)),
    explored,
    appendix,
    terms: {
      "reign(n)": "the epoch of the n-th reign",
      rolling: "the processes have different lists, or one has crashed",
      "voters(p)": "the voters in the roster of p",
    },
    draw: (trace, title) => drawSequence(simplify(trace), title),
  };
}

/** Leaves in a trace what the stories speak of: the election, the voters and the floor. */
function simplify(trace: Trace): Trace {
  return JSON.parse(JSON.stringify(trace), (key, value) => {
    if (key === "report") return undefined;
    return key === "state" ? { ...value.core, voters: value.roster?.voters ?? null, floor: value.floor } : value;
  });
}
