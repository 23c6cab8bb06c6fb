/** Records which function of a user's model is running, so that a watchdog can check that it returns. */

import type { Claim } from "../../../spec/claim.ts";
import { keepMark } from "../../../spec/copies.ts";
import { keepLemma } from "../../../spec/lemmas.ts";
import type { Model } from "../../../spec/model.ts";
import type { Cluster } from "../../../spec/vocabulary.ts";
import type { View, World } from "../../../spec/world.ts";
import { findForeign } from "../../checker/semantics/foreign.ts";
import { shown } from "../../checker/util/errors.ts";
import { positionIn } from "./position.ts";
import { currentStage } from "./stage.ts";

/** A call of one of the user's functions. */
interface Call {
  /** The name of the function, for messages. */
  readonly of: string;
  /** The names of the arguments. */
  readonly names: readonly string[];
  readonly given: readonly unknown[];
}

/** The call that is running in this thread. */
let underWay: Call | null = null;

/** Whether calls may wait for another program, which takes no processor time of this one. */
let mayWait = false;

/** Whether another program runs the model that was loaded last. */
export function isForeignLoaded(): boolean {
  return mayWait;
}

/** The functions of a part of a model, with the names of their arguments. */
type Functions = Readonly<Record<string, readonly string[]>>;

const ofProtocol: Functions = {
  init: ["cluster", "durable"],
  step: ["cluster", "state", "event"],
  durable: ["state"],
  leadership: ["cluster", "state"],
  timers: ["cluster"],
};
const ofModel: Functions = {
  configurations: ["size", "parameters"],
  initialStates: ["configuration"],
  requests: ["process", "configuration"],
  processName: ["process", "configuration"],
};
const ofClaims: Functions = { holds: ["world"], calls: ["world"] };
const ofStepClaims: Functions = { holds: ["before", "after", "world", "step"] };
const ofHistories: Functions = { next: ["history", "before", "after"], rename: ["history"], shift: ["history"] };
const ofValues: Functions = {
  state: ["state"],
  message: ["message"],
  durable: ["durable"],
  request: ["request"],
  parameters: ["parameters"],
  period: ["size"],
};

/** Makes a call, perhaps with other arguments than the given ones, and returns its result. */
export type Caller = (call: (given: readonly unknown[]) => unknown, given: readonly unknown[]) => unknown;

/**
 * Says how the predicates of a claim, or `next` of a history variable, are called.
 *
 * @param reader - the part, for messages
 * @param noted - gives the model whose calls are recorded, once it is complete
 */
export type Guard = (
  part: Claim | NonNullable<Claim["history"]>,
  reader: string,
  noted: () => Model,
) => Caller | undefined;

/**
 * Returns the same model with functions that record their calls here.
 *
 * @remarks
 * If two parts share a function or a history variable, their copies share it as well.
 */
export function noted(model: Model, guard?: Guard): Model {
  const { protocol, claims, bounds, symmetry, epochs } = model;
  mayWait = findForeign(protocol) !== undefined;
  const copies = new Map<object, object>();
  const wrapped = new Map<string, readonly [original: unknown, wrapped: unknown]>();
  const noting = (of: string, names: readonly string[], owner: object, original: AnyFunction): unknown => {
    const known = wrapped.get(of);
    if (known?.[0] === original) return known[1];
    const readsViews = names.includes("world") || names.includes("after");
    const caller = readsViews ? guard?.(owner as Claim, of, () => whole) : undefined;
    const call = (given: readonly unknown[]): unknown => Reflect.apply(original, owner, given);
    const wrapper = (...given: unknown[]): unknown => {
      const before = underWay;
      underWay = { of, names, given };
      try {
        return caller === undefined ? call(given) : caller(call, given);
      } finally {
        underWay = before;
      }
    };
    // A page of invariants shows the code of a predicate.
    wrapper.toString = (): string => String(original);
    // The matrix asks whether `leadership` takes arguments.
    Object.defineProperty(wrapper, "length", { value: original.length });
    wrapped.set(of, [original, keepLemma(keepMark(wrapper, original), original)]);
    return wrapper;
  };
  /** A copy of a part that includes `others` and keeps what the part inherits. */
  const copyOf = <T extends object>(part: T, functions: Functions, of: (name: string) => string, others = {}): T => {
    const known = copies.get(part) as T | undefined;
    if (known !== undefined) return known;
    const changed = Object.entries(functions).flatMap(([name, names]) => {
      const original = (part as Readonly<Record<string, unknown>>)[name];
      return typeof original === "function" ? [[name, noting(of(name), names, part, original as AnyFunction)]] : [];
    });
    const copy = Object.create(Object.getPrototypeOf(part) as object | null, {
      ...Object.getOwnPropertyDescriptors(part),
      ...Object.getOwnPropertyDescriptors({ ...others, ...Object.fromEntries(changed) }),
    }) as T;
    copies.set(part, copy);
    return copy;
  };
  const claimOf = (claim: Claim): Claim => {
    const { kind, history, witness } = claim;
    const isAboutSteps = kind === "everyStep" || kind === "monotone";
    const name = `the claim ${shown(claim.name)}`;
    return copyOf(
      claim,
      isAboutSteps ? ofStepClaims : ofClaims,
      (part) => (part === "calls" ? `calls of ${name}` : name),
      {
        ...(history && { history: copyOf(history, ofHistories, () => `the history variable ${shown(history.name)}`) }),
        ...(witness && { witness: claimOf(witness) }),
      },
    );
  };
  const named = (name: string): string => `${protocol.name}: ${name}`;
  const measures = Object.fromEntries(Object.keys(bounds ?? {}).map((name) => [name, ["state"]]));
  const whole: Model = copyOf(model, ofModel, named, {
    protocol: copyOf(protocol, ofProtocol, named),
    claims: claims.map(claimOf),
    ...(bounds && { bounds: copyOf(bounds, measures, (name) => named(`the bound ${shown(name)}`)) }),
    ...(symmetry && { symmetry: copyOf(symmetry, ofValues, (name) => named(`symmetry.${name}`)) }),
    ...(epochs && { epochs: copyOf(epochs, ofValues, (name) => named(`epochs.${name}`)) }),
  });
  return whole;
}

type AnyFunction = (...given: never) => unknown;

/** The last call that was seen, for how many milliseconds, and when the last check was. */
let seen: { readonly call: Call | null; readonly for: number; readonly at: number; readonly used: number } = {
  call: null,
  for: 0,
  at: 0,
  used: 0,
};

/**
 * The most milliseconds that one check can add to the duration of a call. A garbage
 * collection prevents checks, and therefore counts as little.
 */
const mostAtOnce = 500;

/**
 * Describes the running call if it has run for at least `least` milliseconds.
 *
 * @remarks
 * Another thread asks this repeatedly while the call runs. Time counts only while the
 * process gets processor time. So a busy machine, a suspended machine or a debugger does
 * not make a call look long.
 *
 * @param least - milliseconds
 * @param isInterrupted - whether a Ctrl-C came. Then the wait for another program counts, too
 * @returns the function on the first line, then its arguments and its place; null if no call has run for that long
 */
export function callOf(least: number, isInterrupted = false): string | null {
  const { user, system } = process.cpuUsage();
  const [at, used] = [performance.now(), (user + system) / 1000];
  const passed = Math.min(at - seen.at, isInterrupted && mayWait ? mostAtOnce : used - seen.used, mostAtOnce);
  seen = { call: underWay, for: underWay === seen.call ? seen.for + passed : 0, at, used };
  return underWay === null || seen.for < least ? null : inWords(underWay);
}

function inWords({ of, names, given }: Call): string {
  const rows = given.flatMap((value, i) => (typeof value === "function" ? [] : rowsOf(names[i] ?? "", value)));
  const width = Math.max(...rows.map(([name]) => name.length)) + 2;
  const { file } = currentStage();
  const at = file === undefined ? undefined : positionIn(String(new Error().stack), file.absolute);
  const place = at === undefined ? [] : [`  at ${file!.path}:${at.line}:${at.column}`];
  return [of, ...rows.map(([name, text]) => `  ${name.padEnd(width)}${text}`), ...place].join("\n");
}

/** An argument of a function, as rows of a name and a text. */
function rowsOf(name: string, value: unknown): readonly (readonly [name: string, text: string])[] {
  if (name === "cluster") return [["process", String((value as Cluster).self)]];
  if (name === "before" || name === "after")
    return [[name, `process ${(value as View).process}, ${viewInWords(value as View)}`]];
  if (name === "world") return (value as World).processes.map((view) => [`process ${view.process}`, viewInWords(view)]);
  return [[name, shown(value)]];
}

/** For a process that is down, this shows the disk. Its state after a restart would need another call. */
function viewInWords(view: View): string {
  const { status, inbox } = view;
  const state = shown(status === "down" ? view.durable : view.state);
  return `${status}, ${state}${inbox.length === 0 ? "" : `, inbox ${shown(inbox)}`}`;
}
