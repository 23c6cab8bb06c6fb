import { expect, test } from "vitest";
import type { Action, Snapshot, Trace } from "../../../checker/index.ts";
import { choosingBy } from "../../../checker/util/random.ts";
import { type Page, traceLines } from "../lines.ts";
import { foldedLines } from "./folded-lines.ts";
import { cutToOneTurn } from "./one-turn.ts";

const text: Page = { width: 200, paint: (_, words) => words };
const short: Page = { ...text, isShort: true };

/** An action, with the leader and the state of all processes after it. Both stay as they are by default. */
interface Move {
  readonly action: Action;
  readonly leader?: number;
  readonly state?: unknown;
}

const tick: Move = { action: { type: "tick" } };
const beat: Move = { action: { type: "timeout", process: 1, timer: "beat" } };
const miss = (process: number): Move => ({ action: { type: "missedTick", process } });
const lose = (from: number, cause: "cut" | "lost"): Move => ({
  action: { type: "drop", from, process: 3, message: "Ask", cause },
});
const beats = (length: number): readonly Move[] => Array.from({ length }, () => beat);

function createTrace(moves: readonly Move[], loop: Partial<Trace> = {}): Trace {
  let leader = 1;
  let state: unknown = 0;
  const takeSnapshot = (): Snapshot => ({
    processes: [1, 2, 3].map((process) => ({
      process,
      status: "up",
      state,
      leadership: { leader },
      timers: {},
      inbox: [],
    })),
    cut: null,
    histories: {},
  });
  const initial = takeSnapshot();
  const steps = moves.map((move, i) => {
    leader = move.leader ?? leader;
    state = move.state ?? state;
    return { step: i + 1, action: move.action, effects: [], after: takeSnapshot() };
  });
  return { initial, parameters: null, steps, ...loop };
}

/** The ranges of the folded steps. */
function listGaps(trace: Trace, page: Page = short): readonly string[] {
  return foldedLines(trace, page).flatMap((line) => /are folded \((.*)\)/.exec(line)?.[1] ?? []);
}

test("the short form joins equal ticks and losses on a cut, but no change of leader and no start of a loop", () => {
  const losses = [lose(1, "cut"), lose(2, "cut"), lose(1, "lost")];
  const moves = [tick, tick, miss(1), miss(1), miss(2), ...losses, tick, { ...tick, leader: 2 }, tick, tick];
  expect(foldedLines(createTrace(moves, { repeatsFrom: 11 }), { ...short, width: 80 })).toMatchInlineSnapshot(`
    [
      "   0  1  2  3  the beginning                                            leads: 1",
      "   1  ║┄┄│┄┄│  2 ticks pass",
      "   3  ║┄┄│┄┄│  2 times: a tick passes, and process 1 misses it",
      "   5  ║┄┄│┄┄│  a tick passes, and process 2 misses it",
      "   6  ║  │  │  2 messages from 1 and 2 are lost on the cut",
      "   8  ├──┼─✗│  Ask from 1 to 3 is lost",
      "   9  ║┄┄│┄┄│  a tick passes",
      "  10  │┄┄║┄┄│  a tick passes                                            leads: 2",
      "  11  │┄┄║┄┄│  a tick passes",
      "",
      "      ↻ these steps repeat forever:",
      "  12  │┄┄║┄┄│  a tick passes",
      "",
      "      ↻ back to the state after step 11: continue with step 12",
    ]
  `);
});

test("a folded loop names all its steps as those that repeat, and says where they are", () => {
  const lines = foldedLines(createTrace([...beats(5), tick, ...beats(94)], { repeatsFrom: 5 }), text);
  expect(lines).toContain("      ↻ steps 6 to 100 repeat forever:");
  expect(lines).toContain("      … 65 steps are folded (36 to 100)");
  expect(lines.at(-1)).toContain("--trace json --trace-out FILE");
});

test("a loop whose turns differ only in their order is printed once", () => {
  const trace = createTrace([miss(1), tick, beat, beat, tick, tick, beat], { repeatsFrom: 1 });
  const lines = foldedLines(trace, text);
  expect(lines.filter((line) => line.includes("times out"))).toHaveLength(1);
  expect(lines).toContain("      ↻ these steps repeat forever:");
  expect(lines.at(-2)).toContain("The whole loop has 3 such turns");
  expect(foldedLines(trace, text, { listDecisive: () => [6] })).toEqual(traceLines(trace, text));
});

test.each<[string, readonly Move[]]>([
  ["action", [tick, beat, tick, tick]],
  ["state", [tick, beat, tick, { ...beat, state: 1 }]],
  ["leader", [tick, beat, { ...tick, leader: 2 }, { ...beat, leader: 1 }]],
])("a turn with another %s is not cut off", (_, moves) => {
  const trace = createTrace(moves, { repeatsFrom: 0 });
  expect(cutToOneTurn(trace)).toBe(trace);
});

test.each<[string, Move]>([
  ["leader", { ...beat, leader: 2 }],
  ["state", { ...beat, state: "refused" }],
  ["number, if no epoch rises,", { ...beat, state: 7 }],
  ["action", tick],
])("a new %s is shown late in a loop", (_, move) => {
  expect(listGaps(createTrace([...beats(60), move, ...beats(39)], { repeatsFrom: 0 }))).toEqual([
    "31 to 60",
    "62 to 100",
  ]);
});

test("a rising epoch is nothing new", () => {
  const moves = beats(100).map((move, term) => ({ ...move, state: { term } }));
  expect(listGaps(createTrace(moves, { repeatsFrom: 0, epochsRise: 100 }))).toEqual(["31 to 100"]);
});

test("the way to a loop and a long run are folded, but not a run that ends in its violation", () => {
  const run = createTrace(beats(100));
  const suspected: Page = { ...text, isSuspected: true };
  expect(listGaps({ ...run, repeatsFrom: 90 })).toEqual(["31 to 90"]);
  expect(listGaps(run, suspected)).toEqual(["31 to 100"]);
  expect(foldedLines(run, suspected).at(-1)).toContain("--json");
  expect(foldedLines(run, text)).toEqual(traceLines(run, text));
});

function drawTrace(seed: number): Trace {
  const choose = choosingBy(seed);
  const usual = [tick, tick, beat, lose(1, "cut"), lose(2, "cut")];
  const moves = Array.from({ length: 1 + choose(300) }, (): Move => {
    if (choose(80) === 0) return lose(1, "lost");
    const move = usual[choose(usual.length)]!;
    return choose(15) === 0 ? { ...move, leader: 1 + choose(3) } : move;
  });
  return createTrace(moves, { repeatsFrom: choose(moves.length) });
}

/** Reads the lines as a person does, and compares what they say with the trace. */
function expectFaithful({ steps, repeatsFrom }: Trace, lines: readonly string[]): void {
  let read = 0;
  let leader: string | undefined = "1";
  for (const line of lines.slice(1)) {
    if (line.includes("repeat forever")) expect(read).toBe(repeatsFrom);
    const gap = /… (?<count>\d+) steps are folded \((?<first>\d+)/.exec(line);
    const printed = /^ {0,3}(?<first>\d+) {2}.{9}(?<count>\d+)?/.exec(line);
    const { first, count = 1 } = (gap ?? printed)?.groups ?? {};
    if (first === undefined) continue;
    expect(Number(first)).toBe(read + 1);
    leader = gap === null ? (/leads: (\d)/.exec(line)?.[1] ?? leader) : undefined;
    for (const { action, after } of steps.slice(read, read + Number(count))) {
      if (action.type === "drop" && action.cause === "lost") expect(line).toContain("from 1 to 3 is lost");
      if (gap === null) expect(Number(leader)).toBe(after.processes[0]!.leadership.leader);
    }
    read += Number(count);
  }
  expect(read).toBe(steps.length);
}

test("each step of a random trace is printed or counted once, each fault is printed, and the leader is known", () => {
  const traces = Array.from({ length: 30 }, (_, seed) => drawTrace(seed));
  for (const trace of traces) {
    for (const page of [text, short]) expectFaithful(cutToOneTurn(trace), foldedLines(trace, page));
  }
  expect(traces.filter((trace) => listGaps(trace).length > 1).length).toBeGreaterThan(5);
});

test("A short trace keeps the sender of a message with its “from”", () => {
  const message = { type: "RequestVoteResponse", term: 2, voteGranted: true };
  const trace = createTrace([{ action: { type: "deliver", process: 3, from: 2, message } }]);
  expect(foldedLines(trace, { ...short, width: 80 }).slice(-2)).toEqual([
    expect.stringMatching(/voteGranted}$/),
    expect.stringMatching(/ {2}from 2$/),
  ]);
});

test.each([
  [{ log: {} }, undefined],
  [{ log: {}, learners: [], patience: 0 }, "parameters  {patience 0}"],
])("A short trace leaves out the empty ones of the parameters %j", (parameters, expected) => {
  const lines = foldedLines({ ...createTrace([tick]), parameters }, short);
  expect(lines.find((line) => line.includes("parameters"))?.trim()).toBe(expected);
});
