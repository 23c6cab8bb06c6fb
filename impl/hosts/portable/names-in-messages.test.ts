/** No error, warning or line of `log` shows the number of a name. */
import { inspect } from "node:util";
import { describe, expect, test, vi } from "vitest";
import { registry } from "../../../model/catalogue/registry.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import { createMemoryStorage } from "../test/bus.ts";
import { NamedCluster, names } from "../test/named-cluster.ts";
import { Names, numberOf } from "./names.ts";

/** All that a program can print of these values, with stacks and causes. */
function expectNames(told: unknown, text: string): void {
  const printed = inspect(told, { depth: null, maxStringLength: null, maxArrayLength: null });
  expect(printed).toContain(text);
  expect(printed).not.toMatch(/\d{15}/);
}

function pick(name: string, changes: Partial<Protocol> = {}): object {
  const { model, isMessage } = registry[name]!;
  return { algorithm: { ...model, protocol: { ...model.protocol, ...changes } }, isMessage: isMessage ?? (() => true) };
}

const keep = (error: unknown): unknown => error;

test.for([
  [null, { learners: names }, "leave at least one of web-0,web-1,web-2 a vote"],
  [null, { witnesses: names }, "leave at least one of web-0,web-1,web-2 its data"],
  [null, { learners: ["web-1"], witnesses: ["web-1"] }, "process web-1 is a learner and a witness"],
  [null, { learners: ["web-1", "web-1"] }, "twice: [web-1,web-1]"],
  [null, { learners: ["web-1"], priority: { "web-1": 1 } }, "process web-1 has a priority"],
  [null, { priority: { "web-1": -1 } }, "the priority of process web-1"],
  [null, { learners: [7] }, "the processes are web-0, web-1, web-2"],
  [null, { learners: [numberOf("web-7")] }, "names the process (unknown name)"],
  ["paxos", { quorums: { phase1: [["web-0"]], phase2: [["web-1"]] } }, "[web-0] of phase1 and [web-1] of phase2"],
  ["raft-log", { voters: ["web-1", "web-1"] }, "voters [web-1, web-1]"],
] as const)("The check of %s for %j", async ([name, parameters, text]) => {
  const options = { ...(name && pick(name)), parameters };
  const error = await new NamedCluster().start("web-0", options).catch(keep);
  expectNames((error as Error).message, text);
  if (!text.includes("unknown")) expectNames(error, text);
});

describe("what a protocol throws", () => {
  const fail = ({ self }: { readonly self: number }): never => {
    throw new TypeError(`no plan for ${self}`, { cause: new Error(`${self} is new`) });
  };

  test.for(["init", "leadership", "timers", "hostRequirements"])("in %s", async (part) => {
    expectNames(await new NamedCluster().start("web-0", pick("raft", { [part]: fail })).catch(keep), "plan for web-0");
  });

  test("in a step stays the same kind of error", async () => {
    const cluster = new NamedCluster();
    await cluster.elect(pick("raft", { step: fail }));
    expectNames(cluster.errors, "web-2 is new");
    expect(cluster.errors[0]).toBeInstanceOf(TypeError);
  });

  test("without onError", async () => {
    const cluster = new NamedCluster();
    expectNames(await cluster.elect({ ...pick("raft", { step: fail }), onError: undefined }).catch(keep), "for web-0");
  });

  test("at a request", async () => {
    const { step } = registry["raft"]!.model.protocol;
    const picky: Protocol["step"] = (own, state, event) =>
      event.type === "request" ? fail(own) : step(own, state, event);
    const cluster = new NamedCluster();
    await cluster.elect(pick("raft", { step: picky }));
    const thrown = await (async () => cluster.electors[0]!.ask({ type: "unknown" }))().catch(keep);
    expectNames([thrown, cluster.errors], "no plan for web-0");
  });
});

test.for([
  ["web-1", "process web-1, protocol"],
  ["db-1", "process (unknown name), protocol"],
])("The storage of %s", async ([owner, text]) => {
  const storage = createMemoryStorage();
  const cluster = new NamedCluster();
  await cluster.start(owner!, { storage, processes: [owner] });
  await vi.advanceTimersByTimeAsync(1_000);
  expectNames(await cluster.start("web-0", { storage }).catch(keep), text!);
});

test.for([
  [{ parameters: { priority: { "web-1": 5 } } }, '{"priority":{"web-1":5}} here'],
  [{ processes: ["web-0", "web-1"] }, "(unknown name)"],
] as const)("A process that differs from the others in %j", async ([other, text]) => {
  const cluster = new NamedCluster();
  await cluster.start("web-0", pick("omni-paxos"));
  await vi.advanceTimersByTimeAsync(1_000);
  await cluster.start("web-1", { ...pick("omni-paxos"), ...other });
  await vi.advanceTimersByTimeAsync(10_000);
  expectNames([cluster.errors, cluster.warnings, cluster.lines], text);
});

test.for(Object.keys(registry))("%s, when it loses its majority", { tags: "long" }, async (name) => {
  const cluster = new NamedCluster();
  await cluster.elect(pick(name));
  for (const elector of cluster.electors) elector.cutOff(names.map(numberOf));
  await vi.advanceTimersByTimeAsync(20_000);
  expectNames([cluster.errors, cluster.warnings, cluster.lines], "process web-1 is not connected any more");
});

test("A path, a longer number and a program's own number stay", () => {
  const id = numberOf("web-0");
  const text = `/data/${id}/process-${id}.json, ${id}0, order ${id + 1}`;
  const error = new Error(`${text}, process ${id}.`);
  error.cause = error;
  expect(new Names(names).showInError(error).message).toBe(`${text}, process web-0.`);
});
