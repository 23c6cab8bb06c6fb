/** Tiny protocols with a term and a role, and what the tests expect of their graphs. */
import { expect } from "vitest";
import type { Claim } from "../../../../spec/claim.ts";
import { setTimer } from "../../../../spec/effect.ts";
import type { Shift } from "../../../../spec/epochs.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Protocol, Step } from "../../../../spec/protocol.ts";
import type { ProcessId, Ticks, Vocabulary } from "../../../../spec/vocabulary.ts";
import type { World } from "../../../../spec/world.ts";
import type { Findings } from "../../all-epochs/index.ts";
import { calmScenario, explore, type Scenario } from "../../index.ts";
import { listYeses, searchGraph } from "./graph.ts";

/** The vocabulary of all these protocols. A process with the role "leader" leads in its term. */
export interface Toy extends Vocabulary {
  readonly State: { readonly term: number; readonly role: string };
  readonly Message: { readonly type: string; readonly term: number };
  readonly Timer: string;
  readonly Request: { readonly term: number };
  readonly Durable: { readonly term: number } | null;
  readonly Parameters: null;
}

/** What a process knows in a step, besides its state. */
interface Context {
  readonly self: ProcessId;
  readonly others: readonly ProcessId[];
  /** The sender of a message; otherwise the process itself. */
  readonly from: ProcessId;
  /** The term of a message or a request; otherwise that of the process. */
  readonly theirs: number;
}

/** One step of a process. */
export type Handler = (state: Toy["State"], context: Context) => Step<Toy>;

/** A protocol in few lines. By default it begins in term 0, and keeps its term on disk. */
export interface Sketch extends Partial<Pick<Protocol<Toy>, "init" | "durable" | "leadership">> {
  /** The steps, by "start", "request", the name of a timer or the type of a message. Other events change nothing. */
  readonly on: Readonly<Record<string, Handler>>;
  readonly timers?: Readonly<Record<string, Ticks>>;
  /** The declared width of gaps; 2 by default. */
  readonly saturation?: number;
  /** Whether symmetry is declared. */
  readonly isSymmetric?: boolean;
}

export const pair: Scenario = { ...calmScenario, nodes: 2 };

/** The marks of a claim that only compares the order of terms. */
export const marks = { relativeEpochs: true, saturation: 2 } as const;

/** The model of a sketch, with its epochs declared. */
export function makeToy(sketch: Sketch, ...claims: readonly (Claim<Toy> | Claim)[]): Model<Toy> {
  const { on, timers = {}, saturation = 2, isSymmetric = false, ...own } = sketch;
  const protocol: Protocol<Toy> = {
    name: "toy",
    init: (_cluster, disk) => ({ term: disk?.term ?? 0, role: "idle" }),
    step: ({ self, processes }, state, event) => {
      const others = processes.filter((process) => process !== self);
      const context = { self, others, from: self, theirs: state.term };
      const run = (name: string, more: Partial<Context> = {}): Step<Toy> =>
        on[name]?.(state, { ...context, ...more }) ?? [state];
      if (event.type === "receive") return run(event.message.type, { from: event.from, theirs: event.message.term });
      if (event.type === "request") return run("request", { theirs: event.request.term });
      return run(event.type === "timeout" ? event.timer : "start");
    },
    durable: ({ term }) => ({ term }),
    leadership: ({ self }, { term, role }) => ({ leader: role === "leader" ? self : null, epoch: term }),
    timers: () => timers,
    ...own,
  };
  const same = <T>(value: T): T => value;
  return {
    protocol,
    claims: claims as readonly Claim<Toy>[],
    bounds: { term: ({ term }) => term },
    epochs: {
      state: shiftTerm,
      message: shiftTerm,
      durable: (disk, shift) => disk && shiftTerm(disk, shift),
      saturation,
    },
    ...(isSymmetric && { symmetry: { state: same, message: same, durable: same } }),
  };
}

function shiftTerm<T extends { readonly term: number }>(value: T, shift: Shift): T {
  return { ...value, term: shift(value.term) };
}

/** Process 1 leads, and begins a new term in each tick. The others do nothing, so they fall behind without end. */
export const runaway: Sketch = {
  timers: { round: 1 },
  on: {
    start: (state, { self }) => (self === 1 ? [{ ...state, role: "leader" }, setTimer("round")] : [state]),
    round: (state) => [{ ...state, term: state.term + 1 }, setTimer("round")],
  },
};

/** A sketch with more steps, or other ones. */
export function withSteps(sketch: Sketch, on: Sketch["on"], timers: Sketch["timers"] = {}): Sketch {
  return { ...sketch, on: { ...sketch.on, ...on }, timers: { ...sketch.timers, ...timers } };
}

/** Whether some process has a role. */
export function someoneIs(role: string): (world: World<Toy>) => boolean {
  return ({ processes }) => processes.some(({ state }) => state?.role === role);
}

/** Expects that a run with real terms up to `term` breaks each claim, and that the graph says yes to none. */
export function expectRealBug(model: Model<Toy>, scenario: Scenario, term = 8): void {
  const { verdicts } = explore(model, { ...scenario, bounds: { term } });
  for (const { name, kind } of model.claims) {
    const real = verdicts.find(({ claim }) => claim === name)!;
    expect(real.verdict, name).toBe(kind === "sometimes" ? "holds" : "violated");
  }
  expect(listYeses(searchGraph(model, scenario))).toEqual([]);
}

/** Expects that the graph says yes to each claim. */
export function expectYes(model: Model<Toy>, scenario: Scenario): Findings {
  const outcome = searchGraph(model, scenario);
  expect(listYeses(outcome)).toEqual(model.claims.map(({ name }) => name));
  return outcome as Findings;
}
