/**
 * Explores the catalogue with reduction. The verdicts must be the pinned ones, and only entries that need it
 * may be refused.
 */

import { describe, expect, test } from "vitest";
import { isLiveness } from "../../spec/claim.ts";
import { explore } from "../checker/index.ts";
import { sharingChecks } from "../checker/semantics/checked-calls.ts";
import { catalogue } from "./index.ts";
import { pinned } from "./pins.ts";
import type { AlgorithmName } from "./registry.ts";
import { testEach } from "./test/each-entry.ts";

/** Whether a claim of the entry reads messages, which makes every transition visible. */
const seesMessages = ({ claims }: (typeof catalogue)[number]["model"]): boolean =>
  claims.some(({ name, witness }) => inFlight.includes(name) || (witness && inFlight.includes(witness.name)));
const inFlight: readonly string[] = ["a token travels", "the highest stays in play"];

/**
 * Algorithms whose messages have numbers that grow with every election, so that infinitely many messages are
 * possible.
 */
const endless: readonly string[] = [
  "itai-rodeh",
  "invitation",
  "raft-production",
  "paxos",
  "omni-paxos",
  "viewstamped",
  "record-lease",
  // It runs raft-production.
  "voters",
] satisfies (AlgorithmName | "voters")[];

/**
 * The synod has finitely many messages. With the ballots of its rows it takes seconds to find them, so one
 * entry is enough.
 */
const isSlow = (algorithm: string, id: string): boolean => algorithm === "synod" && id !== "synod, lost message";

/** Whether too many messages are possible, so that the reduction is refused. */
const refused = (algorithm: string, id: string): boolean => endless.includes(algorithm) || refusedEntries.includes(id);
const refusedEntries: readonly string[] = [
  "lease, two resignations",
  "lease, wrong notices",
  // Their bounds are so high that the possible situations of one process exceed the limit of the reduction.
  "stoller, paused process",
  "raft-log, missing link",
];

/** Relative epochs cannot be combined with reduction, because the epochs themselves are unbounded. */
const bounded = catalogue.filter(({ id, model, scenario: { bounds }, relativeEpochs = false }) => {
  // A short pause has no bounds, so infinitely many messages are possible in it.
  const isRefused = "inflight" in bounds || "depth" in bounds || id.endsWith("a short pause");
  return !seesMessages(model) && !isRefused && !relativeEpochs;
});
const reducible = bounded.filter(({ algorithm, id, model }) => {
  return !refused(algorithm, id) && !isSlow(algorithm, id) && !model.claims.some(isLiveness);
});

/** A pinned verdict without its number of steps. */
const withoutSteps = (pin: string): string => pin.replace(/, \d+ steps$/, "");

describe("with reduction, every verdict is the same", { tags: "long" }, () => {
  testEach(reducible, (id, { model, scenario, parameters }) => {
    const options = { reduction: true, toTheEnd: true, ...(parameters === undefined ? {} : { parameters }) };
    const { states, verdicts } = pinned[id]!;
    const found = explore(sharingChecks(model), scenario, options);
    expect(found.states).toBeLessThanOrEqual(states);
    expect(Object.fromEntries(found.verdicts.map(({ claim, verdict }) => [claim, verdict]))).toEqual(
      Object.fromEntries(Object.entries(verdicts).map(([claim, pin]) => [claim, withoutSteps(pin)])),
    );
  });

  test("for many of the entries", () => {
    expect(reducible.length).toBeGreaterThan(160);
  });

  test.each(["paxos", "raft-production"])(
    "and %s is refused, because it may send infinitely many messages",
    { tags: "long" },
    (name) => {
      const { model, scenario, parameters } = bounded.find(({ algorithm }) => algorithm === name)!;
      const options = { reduction: true, ...(parameters === undefined ? {} : { parameters }) };
      expect(() => explore(model, scenario, options)).toThrow(/is too large for a reduction/);
    },
  );
});

test("a claim that reads messages is named in the error", () => {
  const { model, scenario } = catalogue.find((entry) => seesMessages(entry.model))!;
  expect(() => explore(model, scenario, { reduction: true })).toThrow(
    /"(a token travels|the highest stays in play)" reads messages in flight/,
  );
});

/** Messages travel round the ring one by one, and no claim about leaders depends on their order. */
test.each([3, 4, 5, 6])(
  "Chang and Roberts' ring of %i has a single path to a leader if all claims are about leaders",
  (nodes) => {
    const { model, scenario } = catalogue.find(({ id }) => id === "chang-roberts, calm")!;
    const options = { claims: ["at most one leads", "somebody leads"], toTheEnd: true };
    const found = explore(model, { ...scenario, nodes }, { ...options, reduction: true });
    expect(found.states).toBeLessThanOrEqual(nodes + 1);
    expect(found.terminal).toBe(explore(model, { ...scenario, nodes }, options).terminal);
  },
);
