import { expect, test } from "vitest";
import { sometimes } from "../../spec/claim.ts";
import { leads } from "../../spec/world.ts";
import { changed } from "../catalogue/entry.ts";
import { type Row, rows } from "../catalogue/index.ts";
import { bothWays, calmScenario, explore } from "../checker/index.ts";
import { electsInMinority } from "./minority.ts";

const findRow = (name: string): Row => rows.find(({ id }) => id === name)!;

test("a minority elects in the token ring and in Bully, and in no term of Raft or Paxos", () => {
  const answers = ["token-ring", "bully", "raft", "paxos"].map(findRow).map(electsInMinority);
  expect(answers).toEqual(["yes", "yes", "no", "no"]);
});

test("in the token ring, both sides lead, and the minority can have the higher epoch", () => {
  const { model, parameters, bounds } = findRow("token-ring");
  const claim = sometimes("the minority outranks a leader", ({ processes }) => {
    const alone = processes[1]!;
    return leads(alone) && processes.some((other) => leads(other) && other.leadership.epoch! < alone.leadership.epoch!);
  });
  const scenario = { ...calmScenario, links: bothWays([[1, 3]]), bounds };
  expect(explore(changed(model, { claims: [claim] }), scenario, { parameters }).verdicts[0]!.verdict).toBe("holds");
});

test("an election counts also if it lies beyond the bounds", () => {
  const raft = findRow("raft");
  const { protocol } = raft.model;
  const leadership: typeof protocol.leadership = (cluster, state) => {
    const real = protocol.leadership(cluster, state);
    return (state as { role: string }).role === "candidate" ? { ...real, leader: cluster.self } : real;
  };
  const model = changed(raft.model, { protocol: { ...protocol, leadership } });
  const answers = [0, 1].map((term) => electsInMinority({ ...raft, model, bounds: { term } }));
  expect(answers).toEqual(["yes", "yes"]);
});
