import type { Protocol } from "./protocol.ts";
import type { Vocabulary } from "./vocabulary.ts";

/**
 * How a state that is not plain data, such as an instance of a class or a snapshot of XState, becomes plain data and
 * back.
 *
 * @remarks
 * The model checker and the hosts keep only the plain data between two steps. The protocol, its claims and the other
 * functions of the model get decoded states. Traces and logs show the plain data. The model checker refuses a pair of
 * functions that loses a field. It cannot see private `#fields`, and neither can a spread: let the class encode them.
 *
 * For XState, encode with `machine.getPersistedSnapshot` and decode with `machine.resolveState`. That does not restore
 * history states: for a machine that has them, the checker's error shows what to use.
 *
 * `createRunner` takes only the protocol, and encodes nothing. There, a step must not change its state in place.
 *
 * @example
 * ```ts
 * import type { PlainState, Vocabulary } from "interregnum";
 *
 * class Counter {
 *   count = 0;
 * }
 * interface Counting extends Vocabulary {
 *   readonly State: Counter;
 * }
 * const plainState: PlainState<Counting> = {
 *   encode: (state) => ({ ...state }),
 *   decode: (data) => Object.assign(new Counter(), data),
 * };
 * ```
 */
export interface PlainState<V extends Vocabulary = Vocabulary> {
  /** The state as plain data. */
  encode(state: V["State"]): unknown;
  /** The state that `encode` has turned into `data`. Like the result of `JSON.parse`, `data` has no checked type. */
  decode(data: ReturnType<typeof JSON.parse>): V["State"];
}

/** The same protocol with encoded states. */
export function encodeProtocol(protocol: Protocol, plain: PlainState): Protocol {
  return {
    name: protocol.name,
    init: (...given) => plain.encode(protocol.init(...given)),
    step(cluster, data, event) {
      const answer = protocol.step(cluster, plain.decode(data), event);
      // The model checker explains an answer that is no step.
      if (!Array.isArray(answer as unknown) || answer.length === 0) return answer;
      const [state, ...effects] = answer;
      return [plain.encode(state), ...effects];
    },
    durable: (data) => protocol.durable(plain.decode(data)),
    leadership: (cluster, data) => protocol.leadership(cluster, plain.decode(data)),
    timers: (cluster) => protocol.timers(cluster),
    ...(protocol.hostRequirements && { hostRequirements: protocol.hostRequirements.bind(protocol) }),
    ...(protocol.completeParameters && { completeParameters: protocol.completeParameters.bind(protocol) }),
  };
}

/** A copy of a part of a model with some properties replaced. It keeps what the part inherits. */
export function copyWith<T extends object>(part: T, changes: { readonly [Key in keyof T]?: T[Key] | undefined }): T {
  const descriptors = { ...Object.getOwnPropertyDescriptors(part), ...Object.getOwnPropertyDescriptors(changes) };
  return Object.create(Object.getPrototypeOf(part) as object | null, descriptors) as T;
}
