/** Adds causes to a trace: the step that sent a message, set a timer, stopped a process or cut a link. */

import type { Effect } from "../../../spec/effect.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import {
  type Action,
  canonical,
  type ProcessSnapshot,
  type Snapshot,
  type Trace,
  type TraceStep,
} from "../../checker/index.ts";
import { type Names, namesIn } from "../text/names.ts";

/** A step of async code has words of its own, since it has no state, no ticks and no effects to describe. */
export interface NarratedStep extends TraceStep {
  readonly narration?: {
    readonly action: string;
    readonly why: string;
    readonly facts: readonly (readonly [label: string, text: string])[];
  };
}

/** A step with its causes. Steps are identified by their numbers, from 1; 0 is the beginning. */
export interface CausalStep extends NarratedStep {
  readonly before: Snapshot;
  /** The process that acts or is affected; `null` if there is none, as for a tick, a partition or a healing. */
  readonly actor: ProcessId | null;
  /** If a message arrives or is lost: the step that sent it. */
  readonly sentIn?: number;
  /**
   * The step that made this one possible. For example, it set the timer that expires now,
   * stopped the process that restarts or cannot be reached, or cut the link.
   */
  readonly since?: number;
  /** If a timer expires: the step since which it is due, if the model keeps time. */
  readonly dueSince?: number;
  /** The receivers to which no link leads. The messages to them were lost at once. */
  readonly unlinked: readonly ProcessId[];
  /** The names of the processes. */
  readonly names: Names;
}

/** A message that was sent and has not arrived at the end of the trace. */
export interface Flight {
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly message: unknown;
  readonly sentIn: number;
}

/** A trace with the causes of its steps. */
export interface CausalTrace {
  readonly trace: Trace;
  readonly processes: readonly ProcessId[];
  readonly episodes: readonly CausalStep[];
  readonly inFlight: readonly Flight[];
}

/** Finds the causes of all steps of a trace. */
export function causalTraceOf(trace: Trace): CausalTrace {
  const flights = new Flights(trace.initial);
  const times = new Times(trace.initial);
  const names = namesIn(trace);
  let before = trace.initial;
  const episodes = trace.steps.map((step): CausalStep => {
    const { action, after } = step;
    const episode: CausalStep = {
      ...step,
      before,
      actor: "process" in action ? action.process : null,
      unlinked: unlinkedIn(step),
      names,
      ...flights.arrival(action),
      ...times.reason(action),
    };
    flights.follow(step);
    times.follow(step);
    before = after;
    return episode;
  });
  return {
    trace,
    processes: trace.initial.processes.map(({ process }) => process),
    episodes,
    inFlight: flights.left(),
  };
}

/** The receivers whose message is not in flight after the step. All other losses are steps of their own. */
function unlinkedIn({ action, effects, after }: TraceStep): readonly ProcessId[] {
  if (!("process" in action)) return [];
  const missed = (effects as readonly Effect[]).flatMap((effect) => {
    if (effect.type !== "send") return [];
    const sent = canonical(effect.message);
    const { inbox } = processIn(after, effect.to);
    return inbox.some(({ from, message }) => from === action.process && canonical(message) === sent) ? [] : [effect.to];
  });
  return [...new Set(missed)];
}

/** Finds a process in a global state by its number. */
export function processIn({ processes }: Snapshot, id: ProcessId): ProcessSnapshot {
  const found = processes.find(({ process }) => process === id);
  if (found === undefined) throw new RangeError(`there is no process ${id} in this state`);
  return found;
}

/** The whole step in place of a torn one; other actions unchanged. */
export function wholeOf(action: Action): Action {
  return action.type === "tornStep" ? action.step : action;
}

/** Finds the origin of every message in flight. Equal messages on a link are distinguished by when they were sent. */
class Flights {
  readonly #flights = new Map<string, Flight[]>();

  constructor({ processes }: Snapshot) {
    for (const { process, inbox } of processes) {
      for (const { from, message } of inbox) this.#send({ from, to: process, message, sentIn: 0 });
    }
  }

  arrival(done: Action): { readonly sentIn?: number } {
    const action = wholeOf(done);
    if (!("message" in action)) return {};
    return { sentIn: this.#of(action.from, action.process, action.message)[0]?.sentIn ?? 0 };
  }

  /** Continues with the state after a step. Its inboxes show what happened to equal messages. */
  follow({ step, action: done, effects, after }: TraceStep): void {
    const action = wholeOf(done);
    const touched: Flight[][] = [];
    const hasTooMany = (flights: readonly Flight[]): boolean => {
      const [first] = flights;
      if (first === undefined) return false;
      const { from, to, message } = first;
      const wanted = canonical(message);
      const { inbox } = processIn(after, to);
      const left = inbox.filter((other) => other.from === from && canonical(other.message) === wanted);
      return flights.length > left.length;
    };
    if ("process" in action) {
      for (const effect of effects as readonly Effect[]) {
        if (effect.type !== "send") continue;
        touched.push(this.#send({ from: action.process, to: effect.to, message: effect.message, sentIn: step }));
      }
    }
    if ("message" in action) {
      const flights = this.#of(action.from, action.process, action.message);
      if (hasTooMany(flights)) flights.shift();
    }
    // If the network does not keep an equal message twice, the older one is the one that arrives.
    for (const flights of touched) while (hasTooMany(flights)) flights.pop();
  }

  left(): readonly Flight[] {
    return [...this.#flights.values()].flat().sort((a, b) => a.sentIn - b.sentIn);
  }

  #of(from: ProcessId, to: ProcessId, message: unknown): Flight[] {
    const key = `${from} ${to} ${canonical(message)}`;
    const known = this.#flights.get(key) ?? [];
    this.#flights.set(key, known);
    return known;
  }

  #send(flight: Flight): Flight[] {
    const flights = this.#of(flight.from, flight.to, flight.message);
    flights.push(flight);
    return flights;
  }
}

/** Finds the steps since which timers run or are due, processes are down, and links are cut. */
class Times {
  readonly #armed = new Map<string, number>();
  readonly #due = new Map<string, number>();
  readonly #down = new Map<ProcessId, number>();
  #cut = 0;

  constructor(initial: Snapshot) {
    this.#note(0, initial);
  }

  reason(done: Action): { readonly since?: number; readonly dueSince?: number } {
    const action = wholeOf(done);
    switch (action.type) {
      case "timeout": {
        const key = `${action.process} ${action.timer}`;
        const due = this.#due.get(key);
        return { since: this.#armed.get(key) ?? 0, ...(due === undefined ? {} : { dueSince: due }) };
      }
      case "restart":
      case "amnesia":
        return { since: this.#down.get(action.process) ?? 0 };
      case "drop":
        if (action.cause === "lost") return {};
        return { since: action.cause === "cut" ? this.#cut : (this.#down.get(action.process) ?? 0) };
      case "heal":
        return { since: this.#cut };
      default:
        return {};
    }
  }

  follow({ step, action, effects, after }: TraceStep): void {
    if ("process" in action) {
      for (const effect of effects as readonly Effect[]) {
        if (effect.type === "setTimer") this.#armed.set(`${action.process} ${effect.timer}`, step);
      }
    }
    const isCrash = action.type === "crash" || action.type === "tornStep" || action.type === "lostWrite";
    if (isCrash) this.#down.set(action.process, step);
    if (action.type === "cut") this.#cut = step;
    this.#note(step, after);
  }

  #note(step: number, { processes }: Snapshot): void {
    for (const { process, timers } of processes) {
      for (const [timer, ticks] of Object.entries(timers)) {
        const key = `${process} ${timer}`;
        if (ticks !== 0) this.#due.delete(key);
        else if (!this.#due.has(key)) this.#due.set(key, step);
      }
    }
  }
}

/** Why a step was possible; empty if it has no cause in the trace, since faults can happen at any time. */
export function whyInWords({ action: done, before, sentIn, since, dueSince, narration }: CausalStep): string {
  if (narration !== undefined) return narration.why;
  const action = wholeOf(done);
  switch (action.type) {
    case "deliver":
    case "duplicate":
      return `sent ${at(sentIn)}`;
    case "drop": {
      const sent = `sent ${at(sentIn)}`;
      if (action.cause === "lost") return sent;
      return `${sent}; ${action.cause === "cut" ? "cut" : "down"} ${from(since)}`;
    }
    case "timeout": {
      const set = `set ${at(since)}`;
      const ticks = processIn(before, action.process).timers[action.timer];
      if (ticks === null) return `${set}; it may expire at any moment`;
      return dueSince === undefined || dueSince === since ? set : `${set}, due ${from(dueSince)}`;
    }
    case "restart":
    case "amnesia":
      return `down ${from(since)}`;
    case "heal":
      return `cut ${from(since)}`;
    case "tick":
    case "extraTick":
      return before.processes.some(({ inbox }) => inbox.length > 0)
        ? "messages wait on cut links, and no timer is due"
        : "no message is in flight, and no timer is due";
    default:
      return "";
  }
}

function at(step: number | undefined): string {
  return step === undefined || step === 0 ? "in the beginning" : `in step ${step}`;
}

function from(step: number | undefined): string {
  return step === undefined || step === 0 ? "from the beginning" : `since step ${step}`;
}
