/** Gathers what the page on agreed voters says. */
import { mostStatesCountedTwice } from "../../../model/catalogue/fencing/entries.ts";
import { furtherEntries, mainEntries } from "../../../model/catalogue/voters/entries.ts";
import { growth, rolloutModel } from "../../../model/catalogue/voters/model.ts";
import type { Trace } from "../../../model/checker/index.ts";
import { writeList } from "../../../model/output/pages/markdown.ts";
import type { Subject } from "../../../model/output/pages/subject.ts";
import { grouped } from "../../../model/output/text/words.ts";
import { drawSequence } from "../pictures/sequence.ts";
import type { Counterexamples } from "./counterexamples.ts";
import { explainClaims, readAll } from "./host-model.ts";
import { origin } from "./subjects.ts";

const opening = [
  "During a rollout, the processes of a cluster have different lists of members. If each counted votes by its own list, two groups could each have a majority. This page shows how the host between processes changes the membership safely. An [epoch](../concepts/glossary.md#epoch-term-ballot-view) (term) is the number of an election.",
  "[How to change the processes](../production/membership.md#change-the-processes) · [How to read this page](README.md#how-to-read-a-page)",
];

const argument = [
  "The host keeps the voters in a *roster* (the configuration), which every message carries. The list in the options is only a *wish*. Five rules are added to the unchanged reducer of [Raft with PreVote and CheckQuorum](raft-production.md):",
  [
    "1. **The leader changes the roster**, by one voter at a time. Each process keeps the newest roster that it sees.",
    "2. **A candidate skips to a term above every *floor*.** Its own clock gives one. A process without a file reports the epoch of its clock as a floor, votes only above it, and follows the leader.",
    "3. **The first voter of a list founds a cluster**, when all other voters of the list have answered that they know none.",
    "4. **Clusters never merge.** A listed process of another cluster is a *rival*. A process that has met one leads only if its other voters are a majority of its list.",
    "5. **With `allowTwoLeadersOnRemoval`, a majority of a shorter list overrides the roster**, if the removed voters stay silent and the others cannot elect without them.",
  ].join("\n"),
  "Rule 5 assumes that a silent process has stopped. **No design can tell a stopped process from a partition.** If the silent processes still run, or come back at that moment, there can be two leaders. The scenario *override in a partition* shows that.",
  "**What an operator must do.** The promises under faults have these premises:",
  writeList([
    "**Leave `allowTwoLeadersOnRemoval` off**, or remove one voter in each rollout with it.",
    "**Start a new process without files.** A process with the files of another cluster leads that cluster until it meets a rival.",
    "**Replace one disk at a time**, while all other processes run and are connected. Restore all files from a backup or none, and delete the files of removed processes.",
    "**Keep the clocks synchronized**, and leave `firstEpoch` unset. [A lost file](../reference/hosts/processes.md#a-lost-file) has the exact condition.",
  ]),
  "Even then, a leader that is cut off can lead for a moment beside its successor, in an older epoch. That is the ✗ in the row *partition*, and the reason for [a fence](fencing.md).",
  "Every row of [the table of results](#results) runs the host's own reducer. The override is off unless a row names it. The first rows put an established cluster under a crash, a partition and a change of voters. The two rows that combine faults have only two processes. A request *switches* any process between the old and the new list, at any moment, so it covers rollouts in every order. The process restarts with its file. If that list does not name it, it stops or becomes a learner. Epochs from the clock are multiples of 10, and the clock of a process moves on when it restarts.",
];

const appendix = [
  "## What was left out",
  writeList([
    "**More than three processes**, and more switches or faults than a scenario names. The tests take random walks from three processes to five and back, which can find a violation but cannot rule one out.",
    "**Equal priorities**, except in *crash*, *partition* and the scenarios *without priorities*. Priorities are an option of the host, and keep the search small. In the further scenarios that hold messages back, pre-votes, the check of the quorum and most greetings are off.",
    "**A wrong clock.** In the model, clocks differ, but each is ahead of every epoch that its process has forgotten.",
    "**A lost file together with a partition.** A process that has forgotten the latest roster can help a candidate with an earlier one, if it reaches nobody else.",
    "**Handovers, connections that end, witnesses, addresses, a rival that stops, and the clock that a voter reads for a candidate.** These are tested on the host, and are not modelled. The model treats each message between two clusters as a new call, which the host refuses.",
  ]),
  `The tests search each scenario of up to ${grouped(mostStatesCountedTwice)} states a second time, with an [independent, naive checker](../reference/semantics.md#tests-of-the-checker). Decision diagrams confirm the counts of the scenarios with timely messages and fewer than 600,000 states, and of some larger ones. The other counts come from one search.`,
];

/** The subject of the page `voters.md`. */
export async function gatherVoters(counterexamples: Counterexamples): Promise<Subject> {
  const explored = [...readAll(mainEntries, true), ...readAll(furtherEntries, false)];
  return {
    file: "voters",
    title: "agreed voters",
    origin,
    opening,
    argument,
    hasSecondPage: true,
    ...(await explainClaims(
      { ...mainEntries[0]!, parameters: growth, model: rolloutModel },
      explored,
      counterexamples,
    )),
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
