/** Sets, maps and `undefined` in states, messages and durable values, against the naive explorer, which keeps them as they are. */

import { describe, expect, test } from "vitest";
import {
  always,
  alwaysEventually,
  atMostOneLeads,
  broadcast,
  leads,
  type Model,
  type Step,
  send,
  setTimer,
  type Vocabulary,
} from "../../../../spec/index.ts";
import {
  calmScenario,
  type ExploreOptions,
  explore,
  exploring,
  retake,
  type Scenario,
  scheduleOf,
} from "../../index.ts";
import { exploreNaively } from "../naive/explore.ts";
import { orbitsNaively } from "../naive/orbits.ts";
import { Interleaved } from "../support/interleaved.ts";

interface Gathering extends Vocabulary {
  readonly State: { readonly heard: ReadonlySet<number>; readonly told: ReadonlyMap<number, ReadonlySet<number>> };
  readonly Message: { readonly heard: ReadonlySet<number> };
  readonly Durable: ReadonlySet<number>;
}

/** Process 1 hears from all, and tells process 2 whom it has heard. `choose` picks the leader from a complete list. */
function gather(choose: (heard: readonly number[]) => number | undefined): Model<Gathering> {
  return {
    protocol: {
      name: "gathering",
      init: (_, heard = new Set()) => ({ heard, told: new Map() }),
      durable: ({ heard }) => heard,
      timers: () => ({}),
      leadership: ({ processes }, { heard, told }) => {
        const known = [...(told.get(1) ?? heard)];
        return { leader: known.length === processes.length ? (choose(known) ?? null) : null };
      },
      step({ self, processes }, state, event) {
        if (event.type !== "receive") return [state, send(1, { heard: new Set([self]) })];
        if (self !== 1) return [{ ...state, told: new Map(state.told).set(event.from, event.message.heard) }];
        const heard = new Set([...state.heard, ...event.message.heard]);
        return heard.size === processes.length ? [{ ...state, heard }, send(2, { heard })] : [{ ...state, heard }];
      },
    },
    claims: [
      always("2 does not lead", ({ processes }) => !leads(processes[1]!)),
      alwaysEventually("2 follows", ({ processes }) => !leads(processes[1]!)),
    ],
  };
}

const scenario: Scenario = { ...calmScenario, network: "unordered", timing: "asynchronous" };
const safety = { claims: ["2 does not lead"], toTheEnd: true };

describe("the order of a set", () => {
  const choices = {
    least: ["holds", (heard: readonly number[]) => Math.min(...heard)],
    first: ["violated", (heard: readonly number[]) => heard[0]],
    // Neither the sorted order nor its reverse shows this.
    "one rotation": ["violated", (heard: readonly number[]) => (heard.join() === "2,3,1" ? 2 : 1)],
  } as const;

  test.each(Object.entries(choices))("is explored as it is: %s", { tags: ["long", "gate"] }, (_, [verdict, choose]) => {
    const crashes = { ...scenario, crashes: 1, restarts: 1 };
    const naive = exploreNaively(gather(choose), crashes, safety);
    expect(naive.verdicts[0]!.verdict).toBe(verdict);
    const ways: readonly ExploreOptions[] = [{}, { generate: true }, { strategy: "depth" }, { strategy: "diagrams" }];
    for (const way of ways) {
      const { states, verdicts } = explore(gather(choose), crashes, { ...safety, ...way });
      expect([states, verdicts[0]!.verdict]).toEqual([naive.states, verdict]);
    }
    expect(explore(gather(choose), crashes, { ...safety, reduction: true }).verdicts[0]!.verdict).toBe(verdict);
  });

  test("is in traces, which are JSON and can be taken again", () => {
    const model = gather(choices["one rotation"][1]);
    const { verdicts } = explore(model, scenario);
    expect(verdicts.map(({ verdict }) => verdict)).toEqual(["violated", "violated"]);
    for (const { trace } of verdicts) {
      const stored = JSON.parse(JSON.stringify(trace));
      expect(stored).toEqual(trace);
      expect(JSON.stringify(trace!.steps.at(-1)!.after)).toContain('"told":{"$Map":[[1,{"$Set":[2,3,1]}]]}');
      expect(retake(model, scenario, scheduleOf(stored)).trace.steps).toEqual(trace!.steps);
    }
  });
});

interface Terms extends Vocabulary {
  readonly State: {
    readonly term: number;
    readonly seen: ReadonlyMap<number, number>;
    readonly last?: number | undefined;
  };
  readonly Message: ReadonlySet<number>;
}

/** Each process announces new terms. It keeps who has announced its current term, in the order of arrival. */
const terms: Model<Terms> = {
  protocol: {
    name: "terms",
    init: () => ({ term: 0, seen: new Map(), last: undefined }),
    durable: () => null,
    timers: () => ({ next: 1 }),
    leadership: (_, { term }) => ({ leader: null, epoch: term }),
    step({ self, processes }, state, event) {
      if (event.type === "start") return [state, setTimer("next")];
      if (event.type === "receive") {
        const [term = 0] = event.message;
        return [
          term === state.term ? { term, seen: new Map(state.seen).set(event.from, term), last: event.from } : state,
        ];
      }
      const others = processes.filter((other) => other !== self);
      const term = state.term + 1;
      return [{ term, seen: new Map(), last: undefined }, ...broadcast(others, new Set([term])), setTimer("next")];
    },
  },
  claims: [],
  bounds: { term: ({ term }) => term },
  symmetry: {
    state: ({ term, seen, last }, rename) => ({
      term,
      seen: new Map([...seen].map(([from, at]) => [rename(from), at])),
      last: last && rename(last),
    }),
    message: (message) => message,
  },
  epochs: {
    state: ({ term, seen, last }, shift) => ({
      term: shift(term),
      seen: new Map([...seen].map(([from, at]) => [from, shift(at)])),
      last,
    }),
    message: (message, shift) => new Set([...message].map(shift)),
  },
};

test("Symmetry and relative epochs give the counts of the naive explorer", { tags: ["long", "gate"] }, () => {
  const bounded = { ...calmScenario, bounds: { term: 1 } };
  expect(explore(terms, bounded, { symmetry: true }).states).toBe(orbitsNaively(terms, bounded)!.orbits);
  const relative = { relativeEpochs: true };
  expect(explore(terms, calmScenario, relative).states).toBe(exploreNaively(terms, calmScenario, relative).states);
});

test("A map whose order distinguishes processes is refused under symmetry", () => {
  const init: Model<Terms>["protocol"]["init"] = ({ processes }) => ({
    term: 0,
    seen: new Map(processes.map((one) => [one, 0])),
  });
  const model = { ...terms, protocol: { ...terms.protocol, init } };
  expect(() => explore(model, { ...calmScenario, bounds: { term: 1 } }, { symmetry: true })).toThrow(/symmetr/);
});

type Fields = Readonly<Record<string, unknown>>;

interface Loose extends Vocabulary {
  readonly State: Fields;
  readonly Message: Fields;
  readonly Durable: Fields;
}

/** A process writes `fields` to its state, its disk and a message. It leads if `isSeen` is true of the one that is named. */
function write(
  fields: Fields,
  where: "state" | "message" | "durable" | "leadership",
  isSeen: (value: Fields) => boolean,
): Model<Loose> {
  const see = (place: typeof where, state: Fields, value: Fields): Fields =>
    place === where && isSeen(value) ? { ...state, leads: true } : state;
  return {
    protocol: {
      name: "loose",
      init: (_, durable = {}) => see("durable", {}, durable),
      durable: (state) => (state["wrote"] === true ? fields : {}),
      timers: () => ({ write: 1, look: 1 }),
      leadership: ({ self }, state) => ({
        leader: see("leadership", state, state)["leads"] === true ? self : null,
        epoch: undefined as never,
      }),
      step({ self }, state, event): Step<Loose> {
        if (event.type === "receive") return [see("message", state, event.message)];
        if (event.type !== "timeout") return [state, setTimer("look"), setTimer("write")];
        if (event.timer === "look") return [see("state", state, state)];
        return [{ ...state, ...fields, wrote: true }, send(3 - self, fields)];
      },
    },
    claims: [atMostOneLeads(), always("nobody leads", ({ processes }) => !processes.some(leads))],
  };
}

describe("a field that is undefined", () => {
  const two = { ...scenario, nodes: 2, crashes: 1, restarts: 1 };
  const options = { claims: ["nobody leads"] };
  const places = ["state", "message", "durable", "leadership"] as const;

  test.each(places)("is refused if the protocol tells it from an absent one, in %s", (where) => {
    const model = write({ a: undefined }, where, (value) => "a" in value);
    expect(exploreNaively(model, two, options).verdicts[0]!.verdict).toBe("violated");
    expect(() => explore(model, two, options)).toThrow(expect.objectContaining({ code: "protocol-undefined" }));
  });

  test.each<[string, Fields, (value: Fields) => boolean]>([
    [
      "state.list[0].a",
      { list: [{ a: undefined }] },
      ({ list = [{}] }) => Object.keys((list as object[])[0]!).length > 0,
    ],
    [
      "state.map.get(1).a",
      { map: new Map([[1, { a: undefined }]]) },
      ({ map }) => "a" in ((map as Map<1, object>)?.get(1) ?? {}),
    ],
    ["state.a", { a: undefined }, (value) => ({ a: 1, ...value }).a !== 1],
    ["state.b:", { a: undefined, b: undefined }, (value) => "b" in value && !("a" in value)],
  ])("is named: %s", (path, fields, isSeen) => {
    expect(() => explore(write(fields, "state", isSeen), two, options)).toThrow(`with undefined in ${path}`);
  });

  test("is tried in the steps that were taken before it was written", () => {
    const model = write({ a: undefined }, "state", (value) => "a" in value && !("wrote" in value));
    const step: Model<Loose>["protocol"]["step"] = (cluster, state, event) =>
      event.type === "timeout" && event.timer === "write"
        ? [{ ...state, a: undefined }]
        : model.protocol.step(cluster, state, event);
    const late = { ...model, protocol: { ...model.protocol, step, timers: () => ({ look: 1, write: 2 }) } };
    expect(() => explore(late, { ...calmScenario, nodes: 1 }, options)).toThrow("with undefined in state.a");
  });

  test.each([1, 2, 3, 4, 5, 6])("is refused if one worker writes it and another reads it, in step %i", (at) => {
    const { protocol, claims } = write({}, "state", () => false);
    const step: Model<Loose>["protocol"]["step"] = (_, state) => {
      const count = Number(state["count"] ?? 0) + 1;
      if (count === at) return [{ count, a: undefined }, setTimer("look")];
      return count > at ? [{ count, leads: "a" in state }] : [{ count }, setTimer("look")];
    };
    const model = { claims, protocol: { ...protocol, step } };
    const crew = new Interleaved(model, 3, at);
    const run = (): unknown => crew.run(exploring(model, { ...scenario, nodes: 1 }, { ...options, crew }));
    expect(run).toThrow("with undefined in state.a");
  });

  test.each(places)("counts as absent otherwise, in %s", (where) => {
    const isSeen = ({ a }: Fields): boolean => a !== undefined;
    const { states, transitions, verdicts } = explore(write({ a: undefined }, where, isSeen), two, options);
    expect(exploreNaively(write({}, where, isSeen), two, options)).toMatchObject({ states, transitions });
    expect(verdicts[0]!.verdict).toBe("holds");
  });
});

describe("values that are refused", () => {
  const run = (step: Model<Gathering>["protocol"]["step"]): unknown => {
    const model = gather(() => 1);
    return explore({ ...model, protocol: { ...model.protocol, step } }, scenario);
  };

  test("A set that is changed in place, with the line that changes it", () => {
    expect(() => run((_, state) => [{ ...state, heard: (state.heard as Set<number>).add(1) }])).toThrow(
      /changed its input: Cannot change a read-only Set\n +at .*values\.test\.ts/,
    );
  });

  test("A send of undefined", () => {
    expect(() => run((_, state) => [state, send(1, undefined as never)])).toThrow("A send needs a message");
  });

  test("An object that would be read as a set", () => {
    expect(() => run((_, state) => [{ ...state, heard: { $Set: [1] } as never }])).toThrow("which is reserved");
  });

  test.each([new Set([1]), undefined])("Parameters with %o", (value) => {
    expect(() => explore(terms, scenario, { parameters: { value } })).toThrow("Parameters are JSON");
  });
});
