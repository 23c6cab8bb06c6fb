/**
 * Takes the steps of a golden trace with given reducers. It is bundled with those of the built package and
 * runs in every runtime, so it uses nothing but the language.
 */
import { canonical } from "../../../../model/checker/util/canonical-json.ts";
import type { Event } from "../../../../spec/event.ts";
import type { Protocol } from "../../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../../spec/vocabulary.ts";

/** An event for one process, and the expected answer. */
export interface Call {
  readonly process: ProcessId;
  /** How the process boots before, if it does: for the first time, with its durable state, or with an empty disk. */
  readonly boot?: "first" | "restart" | "amnesia";
  readonly event: Event;
  /** The canonical text of the answer. */
  readonly answer: string;
}

/** A schedule of one protocol, with all the answers that the explorer got. */
export interface Golden {
  readonly protocol: string;
  readonly title: string;
  readonly processes: readonly ProcessId[];
  readonly parameters: unknown;
  readonly calls: readonly Call[];
}

/** The result in one runtime. */
export interface Report {
  /** The number of steps that were taken. */
  readonly steps: number;
  /** A digest of all answers, in hexadecimal digits. */
  readonly digest: string;
  /** The first step with a different answer; `null` if there is none. */
  readonly differs: {
    readonly title: string;
    readonly step: number;
    readonly expected: string;
    readonly got: string;
  } | null;
}

/** Takes all steps of all schedules. If a protocol throws, the error is its answer. */
export function play(golden: readonly Golden[], protocols: Readonly<Record<string, Protocol>>): Report {
  let steps = 0;
  let digest = emptyDigest;
  let differs: Report["differs"] = null;
  for (const { protocol, title, processes, parameters, calls } of golden) {
    const take = processesOf(protocols[protocol]!, processes, parameters);
    for (const [step, call] of calls.entries()) {
      const got = take(call);
      steps += 1;
      digest = digested(digest, got);
      if (got !== call.answer) differs ??= { title, step: step + 1, expected: call.answer, got };
    }
  }
  return { steps, digest: digest.map((word) => (word >>> 0).toString(16).padStart(8, "0")).join(""), differs };
}

/** The text of an answer: the new state, the effects, and what can be observed of the process. */
export function answerOf(protocol: Protocol, cluster: Cluster, state: unknown, effects: readonly unknown[]): string {
  const { step: _step, init: _init, name, ...asked } = protocol;
  return canonical({
    name,
    state,
    effects,
    durable: asked.durable(state),
    leadership: asked.leadership(cluster, state),
    timers: asked.timers(cluster),
  });
}

/** The processes of a cluster. Each keeps its state between calls. */
function processesOf(protocol: Protocol, processes: readonly ProcessId[], parameters: unknown): (call: Call) => string {
  const states = new Map<ProcessId, unknown>();
  return ({ process, boot, event }) => {
    const cluster: Cluster = { self: process, processes, parameters };
    try {
      if (boot === "restart") states.set(process, protocol.init(cluster, protocol.durable(states.get(process))));
      else if (boot !== undefined) states.set(process, protocol.init(cluster));
      const [state, ...effects] = protocol.step(cluster, states.get(process), event);
      states.set(process, state);
      return answerOf(protocol, cluster, state, effects);
    } catch (error) {
      return `threw ${String(error)}`;
    }
  };
}

type Digest = readonly [number, number];
const emptyDigest: Digest = [0x811c9dc5, 0x01000193];

/**
 * FNV-1a over the code units of a text, twice with different start values. It detects differences, but is not
 * secure.
 */
function digested([first, second]: Digest, text: string): Digest {
  let [a, b] = [first, second];
  for (let i = 0; i < text.length; i++) {
    a = Math.imul(a ^ text.charCodeAt(i), 0x01000193);
    b = Math.imul(b ^ text.charCodeAt(i) ^ i, 0x01000193);
  }
  return [a, b];
}
