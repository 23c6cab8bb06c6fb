import type { Effect } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { Leadership, Protocol } from "../../../spec/protocol.ts";
import type { Cluster, Ticks, Vocabulary } from "../../../spec/vocabulary.ts";
import { canonical, isExactCopy, NotPlain, parseCanonical, writeOwn } from "../util/canonical-json.ts";
import { ProtocolError, placeOf, said, shown } from "../util/errors.ts";
import { Interner } from "../util/interner.ts";
import { AbsentFields, listCombinations, listUndefined, type Path } from "./absent-fields.ts";
import { asProgramError, describeForeignStep } from "./foreign.ts";
import { findResembling, listUnknown } from "./known-keys.ts";
import { advisePlainState } from "./plain-advice.ts";

/** The input of a call to a function of a protocol, for error messages. */
export interface CallContext<V extends Vocabulary> {
  readonly cluster: Cluster<V>;
  readonly state?: V["State"];
  readonly event?: Event<V>;
}

/** The result of a step. The next state, and the messages in the order of sending, are canonical texts. */
export interface CheckedStep {
  readonly state: string;
  readonly effects: readonly Effect[];
  readonly messages: readonly string[];
}

/** The functions of a protocol. */
type FunctionName = "init" | "step" | "durable" | "leadership" | "timers";

/** The kinds of values that a protocol gets back, after it or the model has made them. */
type ValueKind = "state" | "durable" | "event";

/** The kinds of the arguments of each function; `null` for the cluster. */
const argumentKinds: Readonly<Record<FunctionName, readonly (ValueKind | null)[]>> = {
  init: [null, "durable"],
  step: [null, "state", "event"],
  durable: ["state"],
  leadership: [null, "state"],
  timers: [null],
};

/**
 * Calls the functions of a protocol and checks that they are pure and return
 * valid values.
 *
 * @remarks
 * Each call is made twice, the second time with fresh copies of the input. Both
 * results must be equal and plain data, and the input must not change. Otherwise
 * a {@link ProtocolError} is thrown.
 */
export class ContractChecker<V extends Vocabulary> {
  /** Set when a further field was `undefined`: earlier calls were not tried with it. See `checkEarlierCalls`. */
  hasNewAbsentFields = false;
  /** The fields that were `undefined`. Workers share them: one may write a field, and another read it. */
  readonly absentPaths: Interner<null> = new Interner((key) => this.#addAbsentField(key));

  readonly #protocol: Protocol<V>;
  readonly #absent = { state: new AbsentFields(), durable: new AbsentFields(), event: new AbsentFields() };
  readonly #timerNames = new WeakMap<Cluster<V>, readonly string[]>();

  constructor(protocol: Protocol<V>) {
    this.#protocol = protocol;
  }

  /** Records the fields of a value that are `undefined`. Later calls are also tried with these fields present. */
  learnAbsentFields(kind: ValueKind, value: unknown): void {
    for (const path of listUndefined(value)) {
      const key = JSON.stringify([kind, path]);
      this.absentPaths.number(key, () => this.#addAbsentField(key));
    }
  }

  #addAbsentField(key: string): null {
    const [kind, path] = JSON.parse(key) as [ValueKind, Path];
    this.#absent[kind].add(path);
    this.hasNewAbsentFields = true;
    return null;
  }

  /** The canonical text of the state in which a process boots. */
  init(cluster: Cluster<V>, durable: { readonly value: V["Durable"] } | undefined): string {
    const context = { cluster };
    return this.#twice("init", context, [cluster, ...(durable === undefined ? [] : [durable.value])], (answer) =>
      this.#plain("init", context, "the state", answer, "state"),
    );
  }

  /** The canonical text of the durable value of `state`. */
  durable(cluster: Cluster<V>, state: V["State"]): string {
    const context = { cluster, state };
    return this.#twice("durable", context, [state], (answer) =>
      this.#plain("durable", context, "the durable value", answer, "durable"),
    );
  }

  /** The canonical text of a leadership. */
  leadership(cluster: Cluster<V>, state: V["State"]): string {
    const context = { cluster, state };
    return this.#twice("leadership", context, [cluster, state], (answer) => {
      const text = this.#plain("leadership", context, "the leadership", answer);
      const problem = findLeadershipProblem(answer, cluster.processes);
      if (problem !== null) throw this.#error("protocol-leadership", "leadership", context, problem);
      return text;
    });
  }

  /** The duration of each timer, by name. */
  timers(cluster: Cluster<V>): Readonly<Record<string, Ticks>> {
    const context = { cluster };
    const text = this.#twice("timers", context, [cluster], (answer) => {
      const plain = this.#plain("timers", context, "the table of durations", answer);
      if (typeof answer !== "object" || answer === null || Array.isArray(answer)) {
        throw this.#error("protocol-timers", "timers", context, [
          `answered ${shown(answer)}`,
          "Return an object with a duration for each timer, {} if there are none.",
        ]);
      }
      for (const [name, duration] of Object.entries(answer)) {
        if (!isDuration(duration)) {
          throw this.#error("protocol-timers", "timers", context, [
            `gives the timer ${shown(name)} the duration ${shown(duration)}`,
            `Give an integer of ticks from 1 to ${longest}, or a range [least, most] with at most ${widest} values.`,
          ]);
        }
      }
      return plain;
    });
    return JSON.parse(text) as Readonly<Record<string, Ticks>>;
  }

  /** The result of a step. */
  step(cluster: Cluster<V>, state: V["State"], event: Event<V>): CheckedStep {
    const context = { cluster, state, event };
    let next = "";
    const text = this.#twice("step", context, [cluster, state, event], (answer) => {
      if (!Array.isArray(answer) || answer.length === 0) {
        throw this.#error("protocol-step", "step", context, [
          `answered ${shown(answer)}, which is not a list of a state and effects`,
          "Return [state, ...effects]; [state] if there are no effects.",
        ]);
      }
      const parts: readonly unknown[] = answer;
      next = this.#plain("step", context, "the next state", parts[0], "state");
      const effects = parts.slice(1).map((effect, i) => this.#effect(context, effect, i));
      return `[${[next, ...effects].join(",")}]`;
    });
    const [, ...effects] = parseCanonical(text) as [unknown, ...Effect[]];
    const messages = effects.filter((effect) => effect.type === "send").map(({ message }) => canonical(message));
    return { state: next, effects, messages };
  }

  /**
   * Repeats a step long after its first call, and compares the results.
   *
   * @throws ProtocolError if they differ
   */
  repeat(context: CallContext<V>, expected: readonly unknown[]): void {
    const { cluster, state, event } = context;
    const answer = this.#call("step", context, [cluster, state, event]) as readonly unknown[];
    if (isExactCopy(answer, expected)) return;
    const [first, second] = [canonical(expected), canonicalOrNothing(answer)];
    if (second !== first) throw this.#impurity("step", context, first, second ?? "null");
  }

  #impurity(name: string, context: CallContext<V>, first: string, second: string): ProtocolError {
    return this.#error("protocol-impure", name, context, [
      `answered differently the second time:\n    first   ${shown(JSON.parse(first))}\n    second  ${shown(JSON.parse(second))}`,
      "Use no clock, no random numbers and no variable that outlives a call: time and randomness arrive as timeouts.",
    ]);
  }

  #effect(context: CallContext<V>, effect: unknown, index: number): string {
    const text = this.#plain("step", context, `effect ${index + 1}`, effect, "event");
    const wrong = (...what: string[]): ProtocolError =>
      this.#error("protocol-effect", "step", context, [`effect ${index + 1} is ${shown(effect)}`, ...what]);
    const { type, to, timer, message } = (effect ?? {}) as Record<string, unknown>;
    switch (type) {
      case "send":
        if (!context.cluster.processes.includes(to as number)) {
          throw wrong(`There is no process ${shown(to)}: the processes are ${shown(context.cluster.processes)}.`);
        }
        if (message === undefined) throw wrong('A send needs a message: { type: "send", to, message }.');
        return text;
      case "setTimer":
      case "cancelTimer": {
        const known = this.#timersOf(context.cluster);
        if (!known.includes(timer as string)) {
          throw wrong(`There is no timer ${shown(timer)}: timers() names ${shown(known)}. Name every timer there.`);
        }
        return text;
      }
      default:
        throw wrong("Its type must be send, setTimer or cancelTimer.");
    }
  }

  /** The names of the timers; asked for once. */
  #timersOf(cluster: Cluster<V>): readonly string[] {
    const known = this.#timerNames.get(cluster) ?? Object.keys(this.#protocol.timers(cluster));
    this.#timerNames.set(cluster, known);
    return known;
  }

  /**
   * Calls a function of the protocol twice and returns the result as a text, which
   * `read` makes. The first call gets the frozen input, so that a write to it throws
   * in the line that writes. The second call gets copies that can be changed: this
   * also finds writes in sloppy mode, which do not throw. Their keys are in the
   * opposite order: a host keeps keys as the protocol wrote them, the explorer does not.
   */
  #twice(
    name: FunctionName,
    context: CallContext<V>,
    input: readonly unknown[],
    read: (answer: unknown) => string,
  ): string {
    const first = read(this.#call(name, context, input));
    const copies = input.map(turned);
    const second = read(this.#call(name, context, copies));
    const changed = copies.findIndex((copy, i) => !isExactCopy(copy, input[i]));
    if (changed >= 0)
      throw this.#mutation(name, context, `argument ${changed + 1} is ${shown(copies[changed])} afterwards`);
    if (first === second) {
      if (this.absentPaths.size > 0) this.#tryUndefined(name, context, input, first, read);
      return first;
    }
    const asFirst = input.map((value) => parseCanonical(canonical(value)));
    if (read(this.#call(name, context, asFirst)) !== first) throw this.#impurity(name, context, first, second);
    throw this.#error("protocol-key-order", name, context, [
      `answers otherwise if the keys of an object are in another order:\n    one order    ${shown(JSON.parse(first))}\n    the other    ${shown(JSON.parse(second))}`,
      "The order of keys is no part of a state: use a list where an order matters, and do not compare by JSON.stringify.",
    ]);
  }

  /** Calls a function again with `undefined` in absent fields that have had it before, and expects the same answer. */
  #tryUndefined(
    name: FunctionName,
    context: CallContext<V>,
    input: readonly unknown[],
    expected: string,
    read: (answer: unknown) => string,
  ): void {
    const fill = (isChosen: (path: string) => boolean): readonly unknown[] =>
      input.map((value, i) => {
        const kind = argumentKinds[name][i]!;
        return kind === null ? value : this.#absent[kind].fill(value, kind, isChosen);
      });
    const paths: string[] = [];
    fill((path) => paths.push(path) > 0);
    for (const isChosen of listCombinations(paths.length)) {
      let field = 0;
      let answer: string;
      try {
        const text = read(
          this.#call(
            name,
            context,
            fill(() => isChosen(field++)),
          ),
        );
        if (text === expected) continue;
        answer = shown(JSON.parse(text));
      } catch (error) {
        if (!(error instanceof ProtocolError)) throw error;
        answer = error.message.split("\n")[0]!;
      }
      const fields = paths.filter((_, i) => isChosen(i)).join(" and ");
      throw this.#error("protocol-undefined", name, context, [
        `answers otherwise with undefined in ${fields}:\n    absent     ${shown(JSON.parse(expected))}\n    undefined  ${answer}`,
        "A field that is undefined counts as absent. Compare it with undefined: do not find it by in, Object.keys or a spread over other values. Or use null.",
      ]);
    }
  }

  #call(name: FunctionName, context: CallContext<V>, input: readonly unknown[]): unknown {
    try {
      return Reflect.apply(this.#protocol[name], this.#protocol, input) as unknown;
    } catch (error) {
      if (error instanceof ProtocolError && error.code === "model-plain-state") throw error;
      const [failure, ofStep] = [asProgramError(error), describeForeignStep(error)];
      if (failure !== null) throw failure;
      if (ofStep !== null) throw this.#error("protocol-throws", name, context, ofStep);
      if (
        error instanceof TypeError &&
        /read.?only|extensible|Cannot (delete|define|redefine|add)/.test(error.message)
      ) {
        throw this.#mutation(name, context, error.message + placeOf(error));
      }
      const what = said(error) + placeOf(error);
      throw this.#error("protocol-throws", name, context, [
        `threw ${what}`,
        name === "step"
          ? "Accept every event in every state; return [state] if nothing changes."
          : "It must not throw.",
      ]);
    }
  }

  #mutation(name: string, context: CallContext<V>, what: string): ProtocolError {
    return this.#error("protocol-mutates", name, context, [
      `changed its input: ${what}`,
      "Return a new value instead: { ...state, changed: true }.",
    ]);
  }

  /** @param kind - as what the value comes back. A `send` and a `receive` both have their message in `message`. */
  #plain(name: string, context: CallContext<V>, what: string, value: unknown, kind?: ValueKind): string {
    try {
      return writeOwn(value, kind && ((unusual) => this.learnAbsentFields(kind, unusual)));
    } catch (error) {
      if (!(error instanceof NotPlain)) throw error;
      const advice = kind === "state" ? advisePlainState(value) : [];
      throw this.#error("protocol-not-plain", name, context, [
        `answered with something that is not plain data: in ${what}, ${error.message}`,
        ...(advice.length > 0
          ? advice
          : ["Use null, booleans, finite numbers, strings, arrays, sets, maps and plain objects only."]),
      ]);
    }
  }

  #error(code: string, name: string, context: CallContext<V>, [what, ...remedies]: readonly string[]): ProtocolError {
    const lines = [`${this.#protocol.name}: ${name} ${what}`, `  process  ${context.cluster.self}`];
    if (context.state !== undefined) lines.push(`  state    ${shown(context.state)}`);
    if (context.event !== undefined) lines.push(`  event    ${shown(context.event)}`);
    return new ProtocolError(code, [...lines, ...remedies.map((remedy) => `  ${remedy}`)].join("\n"));
  }
}

/** The longest duration in ticks, and the greatest number of values in a range: each value is a successor of its own. */
const longest = 1_000_000;
const widest = 1_000;

function isDuration(duration: unknown): duration is Ticks {
  const [least, most] = Array.isArray(duration) && duration.length === 2 ? duration : [duration, duration];
  const areTicks = Number.isInteger(least) && Number.isInteger(most) && least >= 1 && most <= longest;
  return areTicks && most >= least && most - least < widest;
}

function canonicalOrNothing(value: unknown): string | undefined {
  try {
    return canonical(value);
  } catch {
    return undefined;
  }
}

/** A copy of plain data with the keys of all objects in the opposite order. */
function turned(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(turned);
  if (value instanceof Set) return new Set(value);
  if (value instanceof Map) return new Map([...value].map(([key, part]) => [key, turned(part)]));
  const keys = Object.keys(value);
  let copy: Record<string, unknown> = {};
  for (let i = keys.length - 1; i >= 0; i--) {
    const key = keys[i]!;
    const part = turned((value as Record<string, unknown>)[key]);
    // An assignment would set the prototype.
    if (key === "__proto__") copy = { ...copy, [key]: part };
    else copy[key] = part;
  }
  return copy;
}

/** What is wrong with an answer of `leadership`, and the remedy; `null` if nothing is. */
export function findLeadershipProblem(answer: unknown, processes: readonly number[]): readonly string[] | null {
  const { leader, epoch } = (answer ?? {}) as Partial<Leadership>;
  const describe = (problem: string, remedy = "Return { leader } or { leader, epoch }."): readonly string[] => [
    `answered ${shown(answer)}: ${problem}`,
    remedy,
  ];
  if (leader !== null && !processes.includes(leader as number))
    return describe(`leader must be null or one of the processes ${shown(processes)}`);
  if (epoch === undefined) {
    const slip = listUnknown(answer as object, ["leader", "epoch"]).find((key) => findResembling(key, ["epoch"]));
    return slip === undefined ? null : describe(`the key ${shown(slip)} is unknown`);
  }
  if (Number.isInteger(epoch)) return null;
  const remedy =
    "Leave epoch out if the protocol has none. For a ballot [round, id], give round * size + the place of id.";
  return describe("epoch must be an integer", remedy);
}
