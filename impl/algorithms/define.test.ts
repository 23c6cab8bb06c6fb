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

describe("a parameter that is left out", () => {
  const protocol = define({ defaults: { size: 1, fast: true }, optionalParameters: ["limit"] });

  test.for([
    [null, { size: 1, fast: true }],
    [{}, { size: 1, fast: true }],
    [{ size: 5 }, { size: 5, fast: true }],
    [{ fast: false }, { size: 1, fast: false }],
    [{ limit: 3 }, { size: 1, fast: true, limit: 3 }],
  ])("has its default in %j, whether or not a host has filled it before init", ([given, expected]) => {
    const renamed = { ...protocol, name: "wrapper" };
    expect(renamed.completeParameters!(given)).toEqual(expected);
    expect(protocol.init({ ...cluster, parameters: given })).toEqual(expected);
  });

  const withDefaults = Object.values(registry).flatMap(({ model }) => (model.parameters ? [model.protocol] : []));

  test.for(withDefaults)("has its default in $name, beside each other parameter", ({ completeParameters }) => {
    const defaults = Object(completeParameters!(null));
    expect(completeParameters!({})).toEqual(defaults);
    for (const [key, value] of Object.entries(defaults))
      expect(completeParameters!({ [key]: value })).toEqual(defaults);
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
