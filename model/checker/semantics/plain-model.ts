/** Turns a model with `plainState` into one whose states are plain data. The rest of the checker knows only these. */

import type { Claim } from "../../../spec/claim.ts";
import { identify, keepMark } from "../../../spec/copies.ts";
import type { Model } from "../../../spec/model.ts";
import { copyWith, encodeProtocol, type PlainState } from "../../../spec/plain-state.ts";
import { isPlainObject } from "../../../spec/values.ts";
import type { View, World } from "../../../spec/world.ts";
import { isSnapshot } from "../util/canonical-json.ts";
import { ProtocolError, shown } from "../util/errors.ts";
import { readsThis } from "./same-claim.ts";

/** The same model with encoded states. Each of its functions decodes the states that it gets. */
export function encodeModel(model: Model, given: PlainState): Model {
  const { protocol, claims, bounds, symmetry, epochs, initialStates } = model;
  const decode = (data: unknown): unknown => given.decode(data);
  const encode = (state: unknown): unknown => encodeWhole(state, given, protocol.name);
  const measures = Object.entries(bounds ?? {}).map(([name, measure]) => [
    name,
    (data: unknown) => measure(decode(data)),
  ]);
  return copyWith(model, {
    plainState: undefined,
    protocol: encodeProtocol(protocol, { encode, decode }),
    claims: decodeInClaims(claims, decode),
    bounds: bounds && Object.fromEntries(measures),
    symmetry: symmetry && copyWith(symmetry, { state: (data, how) => encode(symmetry.state(decode(data), how)) }),
    epochs: epochs && copyWith(epochs, { state: (data, ...how) => encode(epochs.state(decode(data), ...how)) }),
    initialStates: initialStates && ((setup) => initialStates.call(model, setup).map((states) => states.map(encode))),
  });
}

/** @throws ProtocolError if the state does not come back from its plain data */
function encodeWhole(state: unknown, plain: PlainState, name: string): unknown {
  const data = plain.encode(state);
  const loss = findLoss(state, plain.decode(data), "state", new Map());
  if (loss === null) return data;
  throw new ProtocolError(
    "model-plain-state",
    `${name}: plainState loses a part of a state: ${loss}\n  encoded  ${shown(data)}\n  Let encode keep every field, and let decode restore it. If a place holds instances of several classes, store which one it is.`,
  );
}

/** Says where a restored value differs from the original; `null` if it does not. It cannot see private fields. */
function findLoss(value: unknown, restored: unknown, path: string, compared: Map<object, unknown>): string | null {
  if (value === restored || (typeof value === "function" && typeof restored === "function")) return null;
  const differs = (was: string, is: string): string => `${path} is ${was}, and ${is} after encode and decode`;
  if (typeof value !== "object" || value === null || typeof restored !== "object" || restored === null) {
    return Object.is(value, restored) ? null : differs(shown(value), shown(restored));
  }
  if (compared.get(value) === restored) return null;
  compared.set(value, restored);
  // A reducer may return `{ ...instance }` in place of an instance.
  if (!isPlainObject(value) && Object.getPrototypeOf(value) !== Object.getPrototypeOf(restored)) {
    return differs(`an instance of ${value.constructor?.name}`, `one of ${restored.constructor?.name}`);
  }
  const [one, other] = [listParts(value), listParts(restored)];
  for (const key of new Set([...Object.keys(one), ...Object.keys(other)])) {
    const loss = findLoss(one[key], other[key], /^\d+$/.test(key) ? `${path}[${key}]` : `${path}.${key}`, compared);
    if (loss !== null) return loss;
  }
  return null;
}

function listParts(value: object): Readonly<Record<string, unknown>> {
  if (value instanceof Set || value instanceof Map) return Object.fromEntries([...value].entries());
  // XState computes these two from the state value, in an order of its own.
  if (isSnapshot(value)) return { ...value, _nodes: undefined, tags: undefined };
  return value instanceof Date ? { time: value.getTime() } : { ...value };
}

/** Claims whose predicates get decoded states. What the claims share, their copies share as well. */
function decodeInClaims(claims: readonly Claim[], decode: (data: unknown) => unknown): readonly Claim[] {
  const states = new WeakMap<object, unknown>();
  const copies = new WeakMap<object, unknown>();
  const decodeView = (view: View): View =>
    mapProperty(view, "state", (data) =>
      typeof data === "object" && data !== null ? remember(states, data, () => decode(data)) : decode(data),
    );
  const decodeArgument = (given: View | World): unknown =>
    "status" in given ? decodeView(given) : mapProperty(given, "processes", (views) => views.map(decodeView));
  const wrap = <T extends (...given: never[]) => boolean>(predicate: T, owner: object): T =>
    remember(readsThis(predicate) ? new WeakMap() : copies, identify(predicate), () => {
      const decoding = (...given: (View | World)[]): boolean =>
        Reflect.apply(predicate, owner, [...given.slice(0, 3).map(decodeArgument), ...given.slice(3)]);
      // A page of invariants shows the code of a predicate.
      return Object.assign(keepMark(decoding, predicate), { toString: () => String(predicate) });
    }) as T;
  const copyClaim = (claim: Claim): Claim => {
    const { holds, history, witness } = claim;
    const calls = "calls" in claim ? claim.calls : undefined;
    const parts = "parts" in claim ? claim.parts : undefined;
    const next = (value: unknown, before: View, after: View): unknown =>
      history!.next(value, decodeView(before), decodeView(after));
    return copyWith<object>(claim, {
      holds: wrap(holds, claim),
      ...(calls && { calls: wrap(calls, claim) }),
      ...(parts && { parts: Object.fromEntries(Object.entries(parts).map(([name, is]) => [name, wrap(is, parts)])) }),
      ...(history && { history: remember(copies, identify(history), () => copyWith(history, { next })) }),
      ...(witness && { witness: copyClaim(witness) }),
    }) as Claim;
  };
  return claims.map(copyClaim);
}

function remember(known: WeakMap<object, unknown>, key: object, make: () => unknown): unknown {
  if (!known.has(key)) known.set(key, make());
  return known.get(key);
}

/** A view with one property changed. It reads a property only if the claim does, since the checker records that. */
function mapProperty<T extends object, Key extends keyof T>(view: T, name: Key, change: (part: T[Key]) => unknown): T {
  const descriptors = Object.entries(Object.getOwnPropertyDescriptors(view)).map(([key, { enumerable }]) => {
    const get = (): unknown => (key === name ? change(view[name]) : view[key as keyof T]);
    return [key, { enumerable, get }];
  });
  return Object.defineProperties({}, Object.fromEntries(descriptors)) as T;
}
