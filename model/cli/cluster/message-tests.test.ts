/** Checks the message tests with all messages that the algorithms send on random walks, and with changed ones. */

import fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Effect } from "../../../spec/effect.ts";
import type { Cluster } from "../../../spec/vocabulary.ts";
import { registry } from "../../catalogue/registry.ts";
import { calmScenario, choosingBy, walk } from "../../checker/index.ts";
import { messageTests } from "./message-tests.ts";

const scenario = {
  ...calmScenario,
  nodes: 4,
  timing: "asynchronous",
  network: "unordered",
  crashes: 2,
  restarts: 2,
} as const;
const cluster: Cluster = { self: 1, processes: [1, 2, 3, 4], parameters: null };

/** The fields that may be null. */
const mayBeNull = ["accepted", "gone", "holder", "log"];
/** The fields that may be empty. */
const mayBeEmpty = ["operations"];
/** The fields that may be absent. */
const mayBeAbsent = ["question"];

/** All messages that are sent on some random walks. */
function sentBy(name: string): readonly object[] {
  const all = Array.from(
    { length: 20 },
    (_, seed) => walk(registry[name]!.model, scenario, choosingBy(seed), { steps: 200 }).trace,
  )
    .flatMap(({ steps }) => steps.flatMap(({ effects }) => effects as readonly Effect[]))
    .flatMap((effect) => (effect.type === "send" ? [JSON.stringify(effect.message)] : []));
  return [...new Set(all)].map((text) => JSON.parse(text) as object);
}

describe.each(Object.keys(messageTests))("the messages of %s", (name) => {
  const isMessage = messageTests[name]!;
  const tags = name === "raft" ? ["long", "gate"] : ["long"];
  let walked: readonly object[] | undefined;
  // The walks take up to seconds, so only a test that runs may start them.
  const listSent = (): readonly object[] => (walked ??= sentBy(name));

  test("are all accepted", { tags }, () => {
    const sent = listSent();
    expect(sent.length).toBeGreaterThan(1);
    expect(sent.filter((message) => !isMessage(cluster, message))).toEqual([]);
  });

  test("are refused with an additional field, a missing field, or a field of another type", { tags }, () => {
    fc.assert(
      fc.property(
        fc.constantFrom(...listSent()),
        fc.nat(),
        fc.constantFrom(-1, 0.5, "x", null, [], {}, 2 ** 53),
        (message, n, odd) => {
          const fields = Object.keys(message);
          const field = fields[n % fields.length]!;
          const { [field as keyof typeof message]: _, ...less } = message;
          expect(isMessage(cluster, { ...message, more: 1 })).toBe(false);
          expect(isMessage(cluster, less)).toBe(mayBeAbsent.includes(field));
          const mayBe = odd === null ? mayBeNull : Array.isArray(odd) ? mayBeEmpty : [];
          if (!mayBe.includes(field)) expect(isMessage(cluster, { ...message, [field]: odd })).toBe(false);
        },
      ),
    );
  });

  test("are distinguished from arbitrary values", () => {
    fc.assert(fc.property(fc.anything(), (value) => !isMessage(cluster, value)));
  });
});

test("Every algorithm has a message test, except the one whose log no host applies", () => {
  expect(Object.keys(registry).filter((name) => !Object.hasOwn(messageTests, name))).toEqual(["raft-log"]);
});

test("A request for a vote may say that the leader told the candidate to stand, but only with the value true", () => {
  const isMessage = messageTests["raft-production"]!;
  const request = { type: "RequestVote", term: 2, lastLogTerm: 1, lastLogIndex: 1 };
  expect([{}, { disruptsLeader: true }].map((told) => isMessage(cluster, { ...request, ...told }))).toEqual([
    true,
    true,
  ]);
  for (const disruptsLeader of [false, null, 1]) expect(isMessage(cluster, { ...request, disruptsLeader })).toBe(false);
});

test("An accepted value is a complete proposal without other fields", () => {
  const promise = (accepted: unknown): object => ({ type: "promise", ballot: 4, accepted });
  const isMessage = messageTests["synod"]!;
  expect(isMessage(cluster, promise({ ballot: 1, value: 2 }))).toBe(true);
  for (const accepted of [{ ballot: 1 }, { ballot: 1, value: 9 }, { ballot: 1, value: 2, more: 3 }, [1, 2]])
    expect(isMessage(cluster, promise(accepted))).toBe(false);
});
