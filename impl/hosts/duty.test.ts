import { AsyncLocalStorage } from "node:async_hooks";
import { expect, test } from "vitest";
import { raftModel } from "../algorithms/raft/model.ts";
import { createMemoryCluster } from "./memory/index.ts";

test("The work runs in the asynchronous context of lead, whatever has caused the election", () => {
  const context = new AsyncLocalStorage<string>();
  const cluster = createMemoryCluster({ algorithm: raftModel, size: 1 });
  const process = cluster.process(1);
  const seen: unknown[] = [];
  void context.run("start", () => process.lead(() => void seen.push(context.getStore())));
  void process.lead(() => void seen.push(context.getStore()));
  context.run("request", () => cluster.advance(10));
  expect(seen).toEqual(["start", undefined]);
});
