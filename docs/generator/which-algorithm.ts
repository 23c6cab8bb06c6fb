/** The table of the page *Which algorithm?*: what a reader has, the algorithm for it, and what that one survives. */
import { readFileSync } from "node:fs";
import { changed } from "../../model/catalogue/entry.ts";
import type { Leaders } from "../../model/catalogue/leaders.ts";
import { mapOf } from "../../model/catalogue/map.ts";
import { pinned, pinnedRecoveries } from "../../model/catalogue/pins.ts";
import { recoveryClaims, recoveryIn } from "../../model/catalogue/recoveries.ts";
import { type AlgorithmName, registry } from "../../model/catalogue/registry.ts";
import { calmScenario, explore } from "../../model/checker/index.ts";
import { plainName } from "../../model/output/text/words.ts";
import { long, table } from "./markdown.ts";

/** What readers have or need, each with the algorithm to choose. Where several apply, the first is usually right. */
const choices: Readonly<Record<AlgorithmName, string>> = {
  "record-lease": "a database or store that all processes use",
  lease: "one place that outlives the others, such as the storage of a browser",
  "raft-production": "a network that may split, and a majority that is usually up",
  "raft-log": "a network that may split, and decisions that must survive their leader",
  raft: "a network that may split, and processes that seldom leave",
  "omni-paxos": "links that fail one by one, between data centres for example",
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

/** The faults with a column of their own. */
const faults = ["crash and return", "partition", "late messages", "amnesia"];

const inWords: Readonly<Record<Leaders | "nobody", string>> = {
  one: "one",
  fenced: "fenced",
  two: "**two**",
  undecided: "undecided",
  nobody: "nobody",
};

/** The table, from the results that are pinned. */
export function choicesTable(): string {
  const map = mapOf(pinned, pinnedRecoveries);
  const rows = Object.entries(choices).map(([algorithm, need]) => {
    const page = readFileSync(new URL(`../algorithms/${algorithm}.md`, import.meta.url), "utf8");
    const title = /^title: (.*)$/m.exec(page)![1]!;
    const leaders = faults.map((fault) => {
      const { leaders: most, isWithinBounds } = map[algorithm]![plainName(fault)]!;
      return inWords[most] + (isWithinBounds ? " ≤" : "");
    });
    const isReplaced = pinnedRecoveries[`${algorithm}, leader crash`]!.recovery !== "never again";
    const successor = isReplaced ? "yes" : successorUnlessOneStops(algorithm);
    return [long(need), `[${title}](algorithms/${algorithm}.md)`, successor, ...leaders];
  });
  const head = ["you have", "choose", "new leader after a crash", ...faults];
  return table(head, rows);
}

/** A lease depends on one process. Whether the others elect a new leader is explored anew, while that one cannot stop. */
function successorUnlessOneStops(algorithm: string): string {
  const { model, bounds } = registry[algorithm]!;
  const [first, ...others] = [1, 2, 3] as const;
  const name = model.processName?.(first, { processes: [first, ...others], parameters: model.parameters });
  if (typeof name !== "string") return "**no**";
  const scenario = { ...calmScenario, crashes: 1, crashing: others, bounds };
  const recovers = recoveryIn(explore(changed(model, { claims: recoveryClaims() }), scenario)) === "surely";
  return recovers ? `yes, unless<br>the ${name} stops` : "**no**";
}
