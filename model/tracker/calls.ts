/** The calls that a search has made, in the form in which the tracked copy repeats them. */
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
    const done = this.#done;
    while (done.boots < boots.length) {
      const [configuration, position, disk, local] = boots[done.boots++]!;
      // Without a disk, `init` belongs to the set-up. The graph pins the epochs to which a process can go back in that way.
      if (disk >= 0) yield this.#describeInit(this.#cache.cluster(configuration, position), disk, local);
    }
    while (done.durables < durables.length) yield this.#describeDurable(durables[done.durables++]!);
    while (done.leaderships < leaderships.length) yield this.#describeLeadership(leaderships[done.leaderships++]!);
    while (done.steps < steps.length) yield this.#describeStep(steps[done.steps++]!);
  }

  #describeInit(cluster: unknown, disk: number, local: number): Call {
    const { durables, locals } = this.#cache;
    return {
      kind: "init",
      name: "the function init",
      answer: locals.value(local),
      repeat: ({ protocol }, { enter, leave }) =>
        leave(
          protocol.init(enter(cluster, roots.cluster) as never, enter(durables.value(disk), roots.durable)),
          roots.state,
        ),
    };
  }

  #describeDurable([, , local, disk]: Log["durables"][number]): Call {
    const { durables, locals } = this.#cache;
    return {
      kind: "durable",
      name: "the function durable",
      answer: durables.value(disk),
      repeat: ({ protocol }, { enter, leave }) =>
        leave(protocol.durable(enter(locals.value(local), roots.state)), roots.durable),
    };
  }

  #describeLeadership([configuration, position, local, answer]: Log["leaderships"][number]): Call {
    const cluster = this.#cache.cluster(configuration, position);
    const state = this.#cache.locals.value(local);
    return {
      kind: "leadership",
      name: "the function leadership",
      answer,
      repeat: ({ protocol }, { enter, leave }) =>
        leave(protocol.leadership(enter(cluster, roots.cluster) as never, enter(state, roots.state)), roots.leadership),
    };
  }

  #describeStep([configuration, position, local, numbered, result]: Log["steps"][number]): Call {
    const cluster = this.#cache.cluster(configuration, position);
    const state = this.#cache.locals.value(local);
    const event = this.#cache.eventOf(configuration, numbered);
    return {
      kind: event.type === "start" ? "start" : "step",
      name: "the function step",
      answer: [this.#cache.locals.value(result.local), ...result.effects],
      repeat({ protocol }, { enter, leave }) {
        const [next, ...effects] = protocol.step(
          enter(cluster, roots.cluster) as never,
          enter(state, roots.state),
          enter(event, roots.event) as never,
        );
        return [leave(next, roots.state), ...effects.map((effect) => leave(effect, roots.effect))];
      },
    };
  }
}

type Log = ProtocolCache<Vocabulary>["callLog"];
