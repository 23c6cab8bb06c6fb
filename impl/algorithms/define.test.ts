import { describe, expect, test } from "vitest";
import { registry } from "../../model/catalogue/registry.ts";
import type { Protocol } from "../../spec/protocol.ts";
import type { Cluster } from "../../spec/vocabulary.ts";
import { bully } from "./bully/bully.ts";
import { defineAlgorithm } from "./define.ts";

test("a definition without usesList gets an error that names the algorithm and the field", () => {
  expect(() => defineAlgorithm(bully as never)).toThrow("bully needs the field usesList");
});

const cluster = { self: 1, processes: [1, 2], parameters: null };

function define(changes: object): Protocol {
  return defineAlgorithm({
    name: "mine",
    init: ({ parameters }) => parameters,
    step: (_cluster, state) => [state],
    durable: () => null,
    leadership: () => ({ leader: null }),
    timers: () => ({}),
    usesList: ["places"],
    ...changes,
  });
}

describe("a parameter of another kind than its default", () => {
  const defaults = { first: null, list: [1] };
  const reading = define({ defaults, init: ({ parameters }: Cluster) => Object(parameters).list.includes(1) });

  test.for([
    [null, "null"],
    [new Set(), "a Set"],
    [new Map(), "a Map"],
  ] as const)("is named if init fails, with the first error as the cause: %o", ([list, kind]) => {
    const message = expect.stringContaining(`mine: init failed, and parameters.list is ${kind}\n`);
    expect(() => reading.init({ ...cluster, parameters: { first: null, list } })).toThrow(
      expect.objectContaining({ name: "RangeError", message, cause: expect.any(TypeError) }),
    );
  });

  test("is accepted if init works with it", () => {
    const parameters = { first: new Set(), list: null };
    expect(define({ defaults }).init({ ...cluster, parameters })).toEqual(parameters);
  });

  test("is not blamed for a mistake in another place", () => {
    expect(() => reading.init({ ...cluster, parameters: { first: null, list: 1 } })).toThrow(TypeError);
  });
});

describe("notFilled", () => {
  const protocol = define({
    defaults: { size: 1, fast: true, safe: true, added: 2 },
    notFilled: { switches: ["fast", "safe"], others: ["size"] },
  });

  test.for([
    [null, { size: 1, fast: true, safe: true, added: 2 }],
    [{ added: 3 }, { size: 1, fast: true, safe: true, added: 3 }],
    [
      { added: 3, fast: false },
      { size: 1, fast: false, safe: true, added: 3 },
    ],
    [{ size: 5 }, { size: 5, fast: false, safe: false, added: 2 }],
    [{ safe: true }, { size: 1, fast: false, safe: true, added: 2 }],
  ])("%j has one meaning, whether or not a host has filled it before init", ([given, expected]) => {
    for (const parameters of [given, protocol.completeParameters!(given)]) {
      expect(protocol.init({ ...cluster, parameters })).toEqual(expected);
    }
  });

  test.for([
    ["token-ring", []],
    ["chang-roberts", []],
    ["paxos", ["quorums"]],
    ["synod", ["quorums"]],
    ["record-lease", ["versions"]],
    ["itai-rodeh", ["identities", "uncounted"]],
    ["raft-log", ["voters", "membership", "logs"]],
  ] as const)("%s leaves its switches unset beside all its other parameters", ([name, others]) => {
    const { protocol: original } = registry[name]!.model;
    const filled = original.completeParameters!({});
    expect(Object.keys(Object(filled))).toEqual(others);
    expect(original.completeParameters!(filled)).toBe(filled);
  });
});

describe("a stored value of an older form", () => {
  type Old = { readonly term?: number; readonly round?: number } | undefined;
  const storing = (read: (stored: Old) => unknown): Protocol =>
    define({
      init: (_cluster: unknown, stored: Old) => ({ round: read(stored) }),
      durable: (state: unknown) => state,
    });

  test.for([0, 7])("is accepted if init reads it: %i", (term) => {
    const renamed = storing((stored) => stored?.round ?? stored?.term ?? 0);
    expect(renamed.init(cluster, { term })).toEqual({ round: term });
    const wrapped = storing((stored) => (typeof stored === "number" ? stored : (stored?.round ?? 0)));
    expect(wrapped.init(cluster, term)).toEqual({ round: term });
  });

  test.for([7, { term: 7 }])("is refused if init would forget it: %j", (old) => {
    const refusal = expect.objectContaining({ code: "stored-state", message: expect.not.stringContaining("promise") });
    expect(() => storing((stored) => stored?.round ?? 0).init(cluster, old)).toThrow(refusal);
    expect(() => storing((stored) => (stored ? stored.round : 0)).init(cluster, old)).toThrow(refusal);
  });
});
