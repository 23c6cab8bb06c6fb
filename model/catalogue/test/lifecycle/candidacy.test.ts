// @module-tag long
/** Explores a cluster of Raft in which only process 2 may lead, with the rule of `impl/hosts/candidacy.ts`. */
import { describe, expect, test } from "vitest";
import { raftModel } from "../../../../impl/algorithms/raft/model.ts";
import { hostParameters } from "../../../../impl/algorithms/raft-production/cluster.ts";
import { raftProductionModelWith } from "../../../../impl/algorithms/raft-production/model.ts";
import { wouldStand } from "../../../../impl/hosts/candidacy.ts";
import { always, eventuallyAlways } from "../../../../spec/claim.ts";
import { setTimer } from "../../../../spec/effect.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { World } from "../../../../spec/world.ts";
import { calmScenario, explore } from "../../../checker/index.ts";
import { anyModel } from "../../registry.ts";

const willing = 2;
const listLeaders = ({ processes }: World<Vocabulary>): readonly number[] =>
  processes.filter(({ process, leadership }) => leadership.leader === process).map(({ process }) => process);

const takesNothing = always<Vocabulary>("a process that may not lead is never elected", (world) =>
  listLeaders(world).every((leader) => leader === willing),
);
const isElected = eventuallyAlways<Vocabulary>(
  "if a live process may lead, it eventually does",
  (world) => world.processes[willing - 1]!.status === "down" || listLeaders(world).includes(willing),
);

/** As in a host, a timer that is withheld is set again, and a message or a request is lost. */
function restrict({ symmetry: _, ...model }: Model, withholds: typeof wouldStand): Model {
  const step: Model["protocol"]["step"] = (cluster, state, event) => {
    if (cluster.self === willing || !withholds(event)) return model.protocol.step(cluster, state, event);
    return event.type === "timeout" ? [state, setTimer(event.timer)] : [state];
  };
  return { ...model, protocol: { ...model.protocol, step }, claims: [takesNothing, isElected] };
}

const production = anyModel(raftProductionModelWith({ ...hostParameters, campaign: true }));

test.each([
  ["raft", anyModel(raftModel), 0],
  ["raft-production, with a request to transfer or to campaign", production, 1],
] as const)("Both claims hold with a crash and a restart: %s", (_, model, requests) => {
  const found = explore(restrict(model, wouldStand), { ...calmScenario, crashes: 1, restarts: 1, requests });
  expect(found.verdicts.map(({ verdict }) => verdict)).toEqual(["holds", "holds"]);
  expect(found.exhaustive).toBe(true);
});

describe("a planted mistake is detected", () => {
  const mistakes: readonly (readonly [name: string, claim: string, withholds: typeof wouldStand])[] = [
    ["the timer runs out", takesNothing.name, (event) => event.type !== "timeout" && wouldStand(event)],
    ["a transfer is taken", takesNothing.name, (event) => event.type !== "receive" && wouldStand(event)],
    ["a request to campaign is followed", takesNothing.name, (event) => event.type !== "request" && wouldStand(event)],
    ["the process does not vote", isElected.name, (event) => event.type === "receive" || wouldStand(event)],
  ];
  test.each(mistakes)("%s", (_, claim, withholds) => {
    const scenario = { ...calmScenario, requests: 1, bounds: { term: 2 } };
    const { verdicts } = explore(restrict(production, withholds), scenario, { claims: [claim] });
    expect(verdicts).toMatchObject([{ claim, verdict: "violated" }]);
  });
});
