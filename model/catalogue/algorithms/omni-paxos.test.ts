/**
 * The three scenarios of partial connectivity in the paper on Omni-Paxos: a cluster has a leader, and then
 * links fail for good. Other protocols stop electing leaders in these scenarios.
 */
import { describe, expect, test } from "vitest";
import { omniPaxosModel } from "../../../impl/algorithms/omni-paxos/model.ts";
import { omniPaxos } from "../../../impl/algorithms/omni-paxos/omni-paxos.ts";
import type { Heard, OmniPaxos } from "../../../spec/algorithms/omni-paxos/vocabulary.ts";
import { eventuallyAlways } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { leads } from "../../../spec/world.ts";
import { bothWays, calmScenario, explore, type Link } from "../../checker/index.ts";

/** A cluster in which process 3 leads, all follow it, and all have heard from each other. */
function ledByTheThird(nodes: number): Model<OmniPaxos> {
  const ballot = nodes + 2;
  const all = Array.from({ length: nodes }, (_, i) => i + 1);
  const heardBy = (self: ProcessId): readonly Heard[] =>
    all
      .filter((from) => from !== self)
      .map((from) => ({ from, ballot, stands: from === 3, happy: true, isNew: false }));
  const init = ({ self }: { readonly self: ProcessId }): OmniPaxos["State"] => {
    return { role: self === 3 ? "leader" : "follower", ballot, happy: true, heard: heardBy(self) };
  };
  return { ...omniPaxosModel, protocol: { ...omniPaxos, init } };
}

interface Scene {
  readonly name: string;
  readonly nodes: number;
  /** The links that still work. */
  readonly links: readonly Link[];
  /** The process that leads from some moment on. If it is not the first leader, the first one has lost its majority. */
  readonly leader: ProcessId;
}

/** These claims only hold if links do not fail under a leader. */
const ofStayingLeaders = ["followed leaders stay", "nobody is deposed"];

const scenes: readonly Scene[] = [
  {
    name: "Quorum loss: the leader reaches one process only, and this one is the only one that reaches a majority",
    nodes: 5,
    links: [
      [1, 2],
      [1, 3],
      [1, 4],
      [1, 5],
    ],
    leader: 1,
  },
  {
    name: "Constrained election: the leader reaches nobody, and one process is left that reaches a majority",
    nodes: 5,
    links: [
      [1, 2],
      [1, 4],
      [1, 5],
    ],
    leader: 1,
  },
  {
    name: "Chain: one process does not reach the leader, and a third one reaches both",
    nodes: 3,
    links: [
      [1, 2],
      [1, 3],
    ],
    leader: 3,
  },
];

describe("Ng, Haridi and Carbone 2023: one process leads for good after", () => {
  test.each(scenes)("$name", ({ nodes, links, leader }) => {
    const model = ledByTheThird(nodes);
    const isSettled = eventuallyAlways<OmniPaxos>("one leads for good", ({ processes }) =>
      processes.every((view) => leads(view) === (view.process === leader)),
    );
    const scenario = { ...calmScenario, nodes, links: bothWays(links) };
    const { verdicts } = explore({ ...model, claims: [...model.claims, isSettled] }, scenario);
    const verdictOn = (name: string): unknown => verdicts.find(({ claim }) => claim === name)?.verdict;
    const claimed = model.claims.filter(({ name }) => leader === 3 || !ofStayingLeaders.includes(name));
    for (const { name } of [...claimed, isSettled]) expect([name, verdictOn(name)]).toEqual([name, "holds"]);
  });
});
