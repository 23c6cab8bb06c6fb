import { createHash } from "node:crypto";
import fc from "fast-check";
import { expect, test } from "vitest";
import { registry } from "../../../model/catalogue/registry.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import { createMemoryCluster } from "../memory/index.ts";
import { requirementsByName } from "../test/algorithms/requirements.ts";
import { numberOf } from "./names.ts";

test("The number of a name comes from SHA-256, as in stored files", { tags: "long" }, () => {
  const names = fc.string({ unit: "binary", maxLength: 150, size: "max" }).map((text) => `n${text}`);
  fc.assert(
    fc.property(names, (name) => {
      const bits = createHash("sha256").update(name).digest().readUIntBE(0, 6);
      expect(numberOf(name)).toBe(2 ** 47 + (bits % 2 ** 47));
    }),
    { seed: 1, numRuns: 30, examples: [54, 55, 56, 63, 64, 119, 120].map((length) => ["n".repeat(length)]) },
  );
});

/** Whether a step of a run with a crash has another result if the processes are listed in reverse. */
function findsOrderInSteps(name: string): boolean {
  const { model } = registry[name]!;
  const sort = (all: readonly unknown[]): string => String(all.map((one) => JSON.stringify(one)).sort());
  let differs = false;
  const step: Protocol["step"] = (cluster, state, event) => {
    const [one, other] = [cluster, { ...cluster, processes: cluster.processes.toReversed() }].map((each) => {
      const [next, ...effects] = model.protocol.step(each, state, event);
      const { init, leadership, timers } = model.protocol;
      return JSON.stringify([init(each), next, sort(effects), leadership(each, next), timers(each)]);
    });
    differs ||= one !== other;
    return model.protocol.step(cluster, state, event);
  };
  const cluster = createMemoryCluster({ algorithm: { ...model, protocol: { ...model.protocol, step } }, size: 4 });
  cluster.advance(20);
  cluster.leaders[0]?.crash();
  cluster.advance(20);
  return differs;
}

test("The algorithms that may list their processes in any order are those whose steps do not depend on it", {
  tags: "long",
}, () => {
  expect(
    Object.keys(registry)
      .filter((name) => !findsOrderInSteps(name))
      .sort(),
  ).toEqual(
    Object.keys(requirementsByName)
      .filter((name) => !requirementsByName[name]!.needs.includes("one order"))
      .sort(),
  );
});
