/**
 * Each released reducer takes the same steps as today's, or as its latest version in `model/catalogue/earlier`. If
 * this fails after a correction, add an earlier version there: otherwise stored traces and logs no longer open.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import { plainParameters } from "../../impl/algorithms/raft-production/index.ts";
import { chances } from "../../impl/hosts/memory/agenda.ts";
import { createMemoryCluster } from "../../impl/hosts/memory/index.ts";
import { listEarlier } from "../../model/catalogue/earlier/index.ts";
import { registry } from "../../model/catalogue/registry.ts";
import { canonical } from "../../model/checker/index.ts";
import type { Model } from "../../spec/model.ts";
import type { Protocol } from "../../spec/protocol.ts";
import { importEntry } from "./packages.ts";
import { release } from "./release.ts";

const all = { preVote: true, checkQuorum: true, leaderLease: true, transfer: true, resign: true };

const longLog = Array.from({ length: 66 }, () => ({ type: "command", term: 1, command: "" }));

/** Parameters that reach the steps that the defaults leave out. */
const variants: Readonly<Record<string, readonly object[]>> = {
  "raft-production": [{ ...plainParameters, ...all }],
  "raft-log": [
    { membership: "single", voters: [1, 2] },
    { membership: "joint", voters: [1, 2] },
    { logs: { 1: longLog, 2: longLog } },
  ],
};

/** Runs a model in memory, with lost and late messages, crashes, partitions and requests. */
function runWithFaults(model: Model, parameters: unknown, seed: number): void {
  const network = { lossPercent: 5 * (seed % 3), latencyTicks: [0.05, seed % 2 === 0 ? 0.3 : 1.5] } as const;
  const cluster = createMemoryCluster({ algorithm: model, size: 3, seed, parameters, ...network });
  const chance = chances(seed);
  const pick = <T>(all: readonly T[]): T | undefined => all[Math.floor(chance() * all.length)];
  for (let round = 0; round < 12; round++) {
    cluster.advance(8 * chance());
    const process = pick([...cluster.leaders, ...cluster.leaders, ...cluster.processes])!;
    const request = pick(model.requests?.(process.id, { processes: [1, 2, 3], parameters }) ?? []);
    if (round % 6 === 2) cluster.cut([process.id], [1, 2, 3]);
    else if (round % 6 === 4) cluster.heal();
    else if (round === 7) {
      process.crash();
      process.restart();
    } else if (request !== undefined) process.ask(request);
    // The store of a lease over a record loses it.
    const [store] = cluster.processes;
    if (round === 1 && model.protocol.name === "record-lease") {
      store!.wipe();
      store!.restart();
    }
  }
}

/** A leader hears another leader of its own term, which takes a forgotten vote and much luck in a run. */
function meetRival(protocol: Protocol, parameters: unknown): void {
  const alone = { self: 1, processes: [1], parameters };
  const [leader] = protocol.step(alone, protocol.init(alone), { type: "timeout", timer: "election" });
  const message = { type: "AppendEntries", term: protocol.leadership(alone, leader).epoch };
  protocol.step({ ...alone, processes: [1, 2, 3] }, leader, { type: "receive", from: 2, message });
}

/** A protocol that takes the steps of `released`, and records each answer of `kept` that differs. */
function compareWith(released: Protocol, kept: Protocol, differences: string[]): Protocol {
  const check =
    <Name extends "init" | "step" | "durable" | "leadership" | "timers">(name: Name) =>
    (...args: readonly unknown[]) => {
      const [then, now] = [released, kept].map((protocol) => Reflect.apply(protocol[name], protocol, args));
      if (canonical(then) !== canonical(now)) differences.push(canonical({ name, args, now, before: then }));
      return then;
    };
  const [init, step, durable] = [check("init"), check("step"), check("durable")];
  return { ...released, init, step, durable, leadership: check("leadership"), timers: check("timers") };
}

/** The first call of seeded runs that `kept` answers differently than the released reducer. */
function findDifference(released: Model, kept: Protocol): string | undefined {
  const differences: string[] = [];
  const protocol = compareWith(released.protocol, kept, differences);
  for (const variant of [undefined, ...(variants[protocol.name] ?? [])]) {
    const parameters = variant ? { ...(released.parameters as object), ...variant } : (released.parameters ?? null);
    for (let seed = 0; seed < 4; seed++) runWithFaults({ ...released, protocol }, parameters, seed);
  }
  if (protocol.name === "raft-production") meetRival(protocol, released.parameters);
  return differences[0];
}

for (const [name, { model, exported }] of Object.entries(registry)) {
  test(`${name} of version ${release} takes the steps that files are checked against`, async () => {
    const released = (await importEntry<Record<string, Model>>(release, `${name}/model`))[exported.model]!;
    const difference = findDifference(released, model.protocol);
    if (difference === undefined) return;
    const [earlier] = listEarlier(name);
    assert.ok(earlier !== undefined && findDifference(released, earlier.protocol) === undefined, difference);
  });
}
