/** The table of the page *Which algorithm?*: what a reader has, and the algorithm for it. */
import { readFileSync } from "node:fs";
import { type AlgorithmName, registry } from "../../model/catalogue/registry.ts";
import { writeTable } from "../../model/output/pages/markdown.ts";
import { findCell, findCellWithoutRequests } from "./cells.ts";

/** What readers have or need, each with the algorithm to choose. Where several apply, the first is usually right. */
const choices: Readonly<Record<AlgorithmName, string>> = {
  "record-lease": "a database that all processes use",
  lease: "one place that outlives the others",
  "raft-production": "a network that may split, and a majority that is usually up",
  "raft-log": "a network that may split, and decisions that must survive their leader",
  raft: "a network that may split, and processes that seldom leave",
  "omni-paxos": "links that fail one by one",
  viewstamped: "no time to write to a disk, and half of the processes never fail together",
  zookeeper: "a log of your own that is expensive to copy",
  paxos: "quorums other than majorities",
  synod: "a single decision that is never changed",
  stoller: "a preferred leader, on a network that may split",
  "garcia-molina": "a preferred leader, on a reliable network",
  bully: "a preferred leader, and two at once do no harm",
  invitation: "sides of a partition that should each continue, and merge later",
  "token-ring": "a ring in which the neighbour takes over, without a majority",
  "chang-roberts": "a small reliable ring",
  "dolev-klawe-rodeh": "a large reliable ring, with links one way and in order",
  "hirschberg-sinclair": "a large reliable ring, with links both ways",
  "itai-rodeh": "a reliable ring of processes without names",
  lelann: "ring elections to understand, not to use",
};

/** The table, from the results that are pinned. */
export function choicesTable(): string {
  const rows = Object.entries(choices).map(([algorithm, need]) => {
    const page = readFileSync(new URL(`../algorithms/${algorithm}.md`, import.meta.url), "utf8");
    const title = /^title: (.*)$/m.exec(page)![1]!;
    return [need, `[${title}](../algorithms/${algorithm}.md)`, describeSuccession(algorithm)];
  });
  return writeTable(["you have", "choose", "new leader after a crash"], rows);
}

function describeSuccession(algorithm: string): string {
  const { recovery } = findCell(algorithm, "leader crash");
  if (recovery === "undecided" && findCellWithoutRequests(algorithm, "leader crash").recovery === "recovers")
    return "yes; undecided with requests";
  if (recovery !== "recovers")
    return recovery === "stuck" ? "**no**" : recovery === "refused" ? "yes, but its epoch may be lower" : recovery;
  return registry[algorithm]!.model.store === undefined ? "yes" : "yes, if the store is up";
}
