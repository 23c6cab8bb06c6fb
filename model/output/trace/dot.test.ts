import { expect, test } from "vitest";
import { always } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { calmScenario, explore, InputError, stateGraph } from "../../checker/index.ts";
import lock from "../../cli/test/fixtures/lock.ts";
import { dotOf } from "./dot.ts";

const scenario = { ...calmScenario, nodes: 2, crashes: 1, restarts: 1, partitions: 1 };

test("the graph has all states and transitions of the exploration, and marks violations", () => {
  const found = explore(lock, scenario, { toTheEnd: true });
  const graph = stateGraph(lock, scenario);
  const { states, transitions, initial } = found;
  expect([graph.states.length, graph.transitions.length, graph.initial]).toEqual([states, transitions, initial]);
  const isViolated = found.verdicts.some(({ verdict, kind }) => kind === "always" && verdict === "violated");
  expect([isViolated, graph.violated.some((claims) => claims.length > 0)]).toEqual([true, true]);
});

test("DOT has a line for each state and each transition", () => {
  const graph = stateGraph(lock, { ...calmScenario, nodes: 2 });
  const text = dotOf(graph, lock.protocol.name);
  expect(text.split("\n").filter((line) => / -> /.test(line))).toHaveLength(graph.transitions.length);
  expect(text).toContain('label="server receives acquire from client 2"');
  expect(text.match(/penwidth=3/g)).toHaveLength(1);
});

interface Strange extends Vocabulary {
  readonly State: string;
  readonly Message: never;
  readonly Timer: never;
}
const text = 'a "quoted" \\N <b>\n}';
const strange: Model<Strange> = {
  protocol: {
    name: 'st"range',
    init: () => text,
    durable: () => null,
    leadership: () => ({ leader: null }),
    timers: () => ({}),
    step: (_cluster, state) => [state],
  },
  claims: [always("fine", () => true)],
};

test("text from a protocol is escaped", () => {
  const lines = dotOf(stateGraph(strange, { ...calmScenario, nodes: 1 }), strange.protocol.name).split("\n");
  expect(lines[0]).toBe('digraph "st\\"range" {');
  // Each string starts and ends with a quotation mark, and all others in it are escaped.
  const [state] = lines.filter((line) => line.includes("s0 "));
  expect(state).toMatch(/^ {2}s0 \[label="(?:[^"\\]|\\.)*", penwidth=3\];$/);
  expect(state).not.toContain(" \\N");
});

test("too many states are refused", () => {
  expect(() => stateGraph(lock, scenario, { maxStates: 10 })).toThrow(InputError);
});
