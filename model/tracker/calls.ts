/** The calls that a search has made, in the form in which the tracked copy repeats them. */
import type { Event } from "../../spec/event.ts";
import type { Model } from "../../spec/model.ts";
import type { Protocol } from "../../spec/protocol.ts";
import type { Vocabulary } from "../../spec/vocabulary.ts";
import type { Setting } from "../checker/all-epochs/index.ts";
import type { ProtocolCache } from "../checker/semantics/protocol-cache.ts";
import type { Kind } from "./needs.ts";
import { elsewhere, type Place, roots } from "./places.ts";

/** Copies values between the checker and the tracked copy, for one call. */
export interface Border {
  /** A value as the tracked copy gets it: with sealed numbers. */
  enter(value: unknown, place: Place): unknown;
  /** A list of the copy's realm, of values that have already entered. */
  makeList(items: readonly unknown[]): unknown;
  /** A result of the tracked copy as a plain value. It notes where the sealed numbers have gone. */
  leave(value: unknown, place: Place): unknown;
}

/** One call of a user's function. */
export interface Call {
  readonly kind: Kind;
  /** The function, for a message. */
  readonly name: string;
  /** What the user's own module has answered. */
  readonly answer: unknown;
  /** Makes the same call in a tracked copy. */
  repeat(copy: Functions, border: Border): unknown;
}

/** The functions of a tracked copy. States are plain data here, even if the model has a `plainState`. */
export interface Functions {
  readonly protocol: Protocol;
  /** The optional functions of the model. */
  readonly model: Partial<Model>;
  /** A state as the claims of the copy get it. */
  decode(data: unknown): unknown;
  /** The twin of a predicate, or of the function `next` of a history variable; `undefined` if the file has none. */
  findTwin(original: object): ((...given: unknown[]) => unknown) | undefined;
}

/**
 * All calls that come before the first step, as one. They get no epoch, but they may store a setting that later calls read.
 * Without them, the tracked copy would be another program than the user's own module.
 */
export function describeSetUp({ scenario, parameters, configurations }: Setting): Call {
  return {
    kind: "init",
    name: "the start of the protocol",
    answer: null,
    repeat({ protocol, model }, border) {
      const enter = (value: unknown): never => border.enter(value, elsewhere) as never;
      model.configurations?.(scenario.nodes, enter(parameters));
      for (const configuration of configurations) {
        model.initialStates?.(enter(configuration));
        for (const self of configuration.processes) {
          protocol.timers(enter({ ...configuration, self }));
          protocol.init(enter({ ...configuration, self }));
          model.requests?.(self, enter(configuration));
        }
      }
      return null;
    },
  };
}

/** The functions of a protocol that can get epochs: the places of their arguments beside the cluster, and of their result. */
const signatures = {
  init: { given: [roots.durable], result: roots.state },
  step: { given: [roots.state, roots.event], result: roots.state },
  durable: { given: [roots.state], result: roots.durable },
  leadership: { given: [roots.state], result: roots.leadership },
} as const;

export type FunctionName = "init" | "step" | "durable" | "leadership";

/** The place of a part of an answer. Only a step has more than one: its effects follow its state. */
export function findPlaceOfPart(name: FunctionName, part: number): Place {
  return part === 0 ? signatures[name].result : roots.effect;
}

/** A call of one of these. Its answer is a list of parts. */
export function describeCall(
  name: FunctionName,
  cluster: unknown,
  given: readonly unknown[],
  answer: readonly unknown[],
): Call {
  return {
    kind: name === "step" && (given[1] as Event).type === "start" ? "start" : name,
    name: `the function ${name}`,
    answer,
    repeat({ protocol }, { enter, leave }) {
      const setup = name === "durable" ? [] : [enter(cluster, roots.cluster)];
      const entered = given.map((value, i) => enter(value, signatures[name].given[i]!));
      const result: unknown = Reflect.apply(protocol[name], protocol, [...setup, ...entered]);
      const parts = name === "step" ? [...(result as Iterable<unknown>)] : [result];
      return parts.map((part, i) => leave(part, findPlaceOfPart(name, i)));
    },
  };
}

/** Reads the log of a state space, each call once. */
export class NewCalls {
  readonly #cache: ProtocolCache<Vocabulary>;
  readonly #done = { boots: 0, durables: 0, leaderships: 0, steps: 0 };
  readonly #seen = { state: 0, message: 0, durable: 0 };

  constructor(cache: ProtocolCache<Vocabulary>) {
    this.#cache = cache;
  }

  /** The states, messages and durable values since the last time. */
  *listValues(): Generator<readonly [value: unknown, root: Place], void> {
    const { locals, messages, durables } = this.#cache;
    const all = [
      ["state", locals],
      ["message", messages],
      ["durable", durables],
    ] as const;
    for (const [part, values] of all)
      while (this.#seen[part] < values.size) yield [values.value(this.#seen[part]++), roots[part]];
  }

  /** The calls since the last time. */
  *listCalls(): Generator<Call, void> {
    const { boots, durables, leaderships, steps } = this.#cache.callLog;
    const { locals, durables: disks } = this.#cache;
    const cluster = this.#cache.cluster.bind(this.#cache);
    const done = this.#done;
    while (done.boots < boots.length) {
      const [configuration, position, disk, local] = boots[done.boots++]!;
      // Without a disk, `init` belongs to the set-up. The graph pins the epochs to which a process can go back in that way.
      if (disk >= 0)
        yield describeCall("init", cluster(configuration, position), [disks.value(disk)], [locals.value(local)]);
    }
    while (done.durables < durables.length) {
      const [configuration, position, local, disk] = durables[done.durables++]!;
      yield describeCall("durable", cluster(configuration, position), [locals.value(local)], [disks.value(disk)]);
    }
    while (done.leaderships < leaderships.length) {
      const [configuration, position, local, answer] = leaderships[done.leaderships++]!;
      yield describeCall("leadership", cluster(configuration, position), [locals.value(local)], [answer]);
    }
    while (done.steps < steps.length) {
      const [configuration, position, local, event, result] = steps[done.steps++]!;
      const given = [locals.value(local), this.#cache.eventOf(configuration, event)];
      yield describeCall("step", cluster(configuration, position), given, [
        locals.value(result.local),
        ...result.effects,
      ]);
    }
  }
}
