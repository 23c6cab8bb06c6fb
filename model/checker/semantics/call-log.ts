/** The calls of a protocol that an exploration has made, in numbers. */
import type { Effect } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { Leadership } from "../../../spec/protocol.ts";
import type { Cluster, Vocabulary } from "../../../spec/vocabulary.ts";
import type { Interner } from "../util/interner.ts";
import type { ContractChecker } from "./contract.ts";

/** An event as a step of the reducer gets it, in numbers. */
export type NumberedEvent =
  | { readonly type: "start" }
  | { readonly type: "receive"; readonly envelope: number }
  | { readonly type: "timeout"; readonly timer: number }
  | { readonly type: "request"; readonly request: unknown };

/** The result of a step of the reducer, in numbers. */
export interface StepResult {
  /** The index of the step in the log of calls. */
  readonly call: number;
  readonly local: number;
  /** The messages in the order of sending: the receiver's position, and the envelope. */
  readonly sends: readonly (readonly [to: number, envelope: number])[];
  /** The envelopes of `sends` to the process itself. Computed here once, and not again for every cell. */
  readonly toSelf: readonly number[];
  /** The envelopes of `sends` to other processes, by the receiver's position. */
  readonly toOthers: ReadonlyMap<number, readonly number[]>;
  /** For each timer that the step sets or cancels: whether it is armed after the step. */
  readonly timers: ReadonlyMap<number, boolean>;
  readonly effects: readonly Effect[];
}

/** The calls of the protocol's functions with their results, in numbers: by function, in the order of the calls. */
export interface CallLog {
  readonly steps: (readonly [
    configuration: number,
    position: number,
    local: number,
    event: NumberedEvent,
    result: StepResult,
  ])[];
  readonly boots: (readonly [configuration: number, position: number, durable: number, local: number])[];
  readonly durables: (readonly [configuration: number, position: number, local: number, durable: number])[];
  readonly leaderships: (readonly [configuration: number, position: number, local: number, leadership: Leadership])[];
}

/** A log of calls, and the values for its numbers. */
interface Calls<V extends Vocabulary> {
  readonly callLog: CallLog;
  readonly locals: Interner<V["State"]>;
  readonly durables: Interner<V["Durable"]>;
  cluster(configuration: number, position: number): Cluster<V>;
  eventOf(configuration: number, event: NumberedEvent): Event<V>;
}

/** Checks all calls again if a further field was `undefined` since they were made. This is rare: a protocol has few fields. */
export function checkEarlierCalls<V extends Vocabulary>(cache: Calls<V>, checker: ContractChecker<V>): void {
  while (checker.hasNewAbsentFields) {
    checker.hasNewAbsentFields = false;
    const { locals, durables, callLog } = cache;
    for (const [configuration, position, disk] of callLog.boots) {
      if (disk >= 0) checker.init(cache.cluster(configuration, position), { value: durables.value(disk) });
    }
    for (const [configuration, position, local] of callLog.durables) {
      checker.durable(cache.cluster(configuration, position), locals.value(local));
    }
    for (const [configuration, position, local] of callLog.leaderships) {
      checker.leadership(cache.cluster(configuration, position), locals.value(local));
    }
    for (const [configuration, position, local, event] of callLog.steps) {
      checker.step(cache.cluster(configuration, position), locals.value(local), cache.eventOf(configuration, event));
    }
  }
}
