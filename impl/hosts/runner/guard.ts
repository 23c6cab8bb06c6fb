/** Catches the slips of a reducer that is run before the model checker has seen it. */
import type { Protocol } from "../../../spec/protocol.ts";
import { toJson } from "../../../spec/values.ts";
import type { Cluster } from "../../../spec/vocabulary.ts";
import { HostError } from "../error.ts";

const effectTypes: readonly unknown[] = ["send", "setTimer", "cancelTimer"];

/** The same protocol, whose `step` throws the HostError `algorithm` if the interpreter could not carry it out. */
export function guardSteps(protocol: Protocol): Protocol {
  const formatDurable = (state: unknown): string => JSON.stringify(toJson(protocol.durable(state)));

  /** Users of our algorithms leave the parameters out, but their own protocol may have no defaults. */
  function call<Result>({ parameters }: Cluster, work: () => Result): Result {
    try {
      return work();
    } catch (cause) {
      if (parameters !== null || !(cause instanceof TypeError) || !cause.message.includes("null")) throw cause;
      const remedy = "The cluster has no parameters. If the protocol needs them, add parameters: model.parameters.";
      throw new HostError("algorithm", `${protocol.name} throws ${String(cause)}\n${remedy}`, { cause });
    }
  }

  return {
    ...protocol,
    init: (...given) => call(given[0], () => protocol.init(...given)),
    leadership: (cluster, state) => call(cluster, () => protocol.leadership(cluster, state)),
    timers: (cluster) => call(cluster, () => protocol.timers(cluster)),
    step(cluster, state, event) {
      function refuse(what: string): never {
        throw new HostError("algorithm", `at a ${event.type} event, ${protocol.name} ${what}`);
      }
      const before = formatDurable(state);
      const answer = call(cluster, () => protocol.step(cluster, state, event));
      // The interpreter would see no difference between the two states, and write nothing.
      if (formatDurable(state) !== before) refuse("changes its state in place\nReturn a changed copy.");
      if (!Array.isArray(answer as unknown)) refuse("returns no array\nReturn [state, ...effects].");
      const [, ...effects] = answer;
      for (const effect of effects) {
        if (!effectTypes.includes(effect?.type)) {
          refuse("returns an unknown effect\nUse send, setTimer or cancelTimer, and spread a list of them.");
        }
        if (effect.type === "setTimer" && protocol.timers(cluster)[effect.timer] === undefined) {
          refuse(`sets the unknown timer ${effect.timer}\nAdd it to timers().`);
        }
      }
      return answer;
    },
  };
}
