/** Tests that a trace is checked by running the protocol again: wrong steps and wrong loops are found. */
import { describe, expect, test } from "vitest";
import { eventually, type Model, send, type Vocabulary } from "../../../spec/index.ts";
import { explore } from "../explore/explore.ts";
import { calmScenario } from "../semantics/scenario.ts";
import type { Snapshot, Trace, TraceStep } from "../semantics/trace-types.ts";
import { isBack, retaken } from "./trace.ts";

interface Rally extends Vocabulary {
  readonly State: { readonly epoch: number };
  readonly Message: { readonly epoch: number };
  readonly Timer: never;
  readonly Request: never;
  readonly Durable: null;
  readonly Parameters: null;
}

/** Two processes that send a message back and forth, each time in the next epoch. */
const model: Model<Rally> = {
  protocol: {
    name: "rally",
    init: () => ({ epoch: 0 }),
    step: ({ self }, state, event) => {
      if (event.type === "start" && self === 1) return [state, send(2, state)];
      if (event.type !== "receive") return [state];
      const epoch = event.message.epoch + 1;
      return [{ epoch }, send(event.from, { epoch })];
    },
    durable: () => null,
    leadership: (_cluster, { epoch }) => ({ leader: null, epoch }),
    timers: () => ({}) as never,
  },
  claims: [eventually("it ends", () => false)],
  epochs: {
    state: ({ epoch }, shift) => ({ epoch: shift(epoch) }),
    message: ({ epoch }, shift) => ({ epoch: shift(epoch) }),
  },
};

const [{ trace } = { trace: undefined }] = explore(
  model,
  { ...calmScenario, nodes: 2 },
  { relativeEpochs: true },
).verdicts;
const rally: Trace = trace!;
const start = rally.repeatsFrom! === 0 ? rally.initial : rally.steps[rally.repeatsFrom! - 1]!.after;
const end = rally.steps.at(-1)!.after;

function withLast(change: (step: TraceStep) => TraceStep): Trace {
  return { ...rally, steps: rally.steps.map((step, i) => (i === rally.steps.length - 1 ? change(step) : step)) };
}

/** A snapshot in which the message in flight is replaced by one with another epoch. */
function withBall(snapshot: Snapshot, epoch: number): Snapshot {
  return {
    ...snapshot,
    processes: snapshot.processes.map((process) => ({
      ...process,
      inbox: process.inbox.map((envelope) => ({ ...envelope, message: { epoch } })),
    })),
  };
}

test("a trace of the protocol is returned unchanged", () => {
  expect(rally.epochsRise).toBe(2);
  expect(retaken(model, rally)).toBe(rally);
});

describe("a trace that is no run of the protocol is refused:", () => {
  test("a process reaches another state", () => {
    const other = withLast(({ after, ...step }) => ({
      ...step,
      after: { ...after, processes: after.processes.map((process) => ({ ...process, state: { epoch: 9 } })) },
    }));
    expect(() => retaken(model, other)).toThrow(`step ${rally.steps.length} of a trace is no step of rally`);
  });

  test("a process sends something else", () => {
    const other = withLast((step) => ({ ...step, effects: [] }));
    expect(() => retaken(model, other)).toThrow(`step ${rally.steps.length} of a trace is no step of rally`);
  });

  test("its end is not the state from which it repeats", () => {
    const message = "a trace of rally does not lead back to where it repeats";
    expect(() => retaken(model, { ...rally, epochsRise: 1 })).toThrow(message);
    const { epochsRise: _, ...same } = rally;
    expect(() => retaken(model, same)).toThrow(message);
    const other = withLast(({ after, ...step }) => ({ ...step, after: withBall(after, 9) }));
    expect(() => retaken(model, other)).toThrow(message);
  });
});

describe("a run is back", () => {
  const { epochs } = model;

  test("in the same state, or in one whose epochs are all higher by the rise", () => {
    expect(isBack<Rally>(start, start, {})).toBe(true);
    expect(isBack<Rally>(start, end, { epochs })).toBe(false);
    expect(isBack<Rally>(start, end, { rise: 2, epochs })).toBe(true);
    expect(isBack<Rally>(start, withBall(end, 9), { rise: 2, epochs })).toBe(false);
  });

  test("if only its history variables differ, but not with another partition", () => {
    expect(isBack<Rally>(start, { ...end, histories: { more: 1 } }, { rise: 2, epochs })).toBe(true);
    expect(isBack<Rally>(start, { ...end, cut: [[1], [2]] }, { rise: 2, epochs })).toBe(false);
  });
});
