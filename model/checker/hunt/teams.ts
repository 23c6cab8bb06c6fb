/** The configurations of a model for one number of processes. They are the same in all scenarios. */
import type { Model } from "../../../spec/model.ts";
import type { Cluster, Configuration, Ticks } from "../../../spec/vocabulary.ts";
import { configurationsOf } from "../semantics/check-model.ts";
import { ProtocolCache } from "../semantics/protocol-cache.ts";

/** One process of a configuration. */
export interface Member {
  readonly cluster: Cluster;
  readonly timerNames: readonly string[];
  /** In the order of the names. */
  readonly durations: readonly Ticks[];
}

/** One configuration of the model. */
export interface Team {
  readonly configuration: Configuration;
  readonly members: readonly Member[];
  /** The ways to begin. Each has a local state for each position. */
  readonly beginnings: readonly (readonly unknown[])[];
  /** @throws InputError if the model's `requests` is wrong */
  listRequests(position: number): readonly unknown[];
}

export class Teams {
  /** One that was checked. */
  readonly model: Model;
  readonly configurations: readonly Configuration[];
  /** A model may have thousands of configurations, so each is prepared when a run first needs it. */
  readonly #prepared: Team[] = [];

  constructor(model: Model, nodes: number, parameters: unknown) {
    this.model = model;
    this.configurations = configurationsOf(model, nodes, parameters ?? model.parameters ?? null);
  }

  /** @throws InputError if the timers or the initial states break the contract */
  at(index: number): Team {
    return (this.#prepared[index] ??= prepareTeam(this.model, this.configurations[index]!));
  }
}

/** These few calls go through the checker, so a mistake in them gets the checker's own error. */
function prepareTeam(model: Model, configuration: Configuration): Team {
  const checked = new ProtocolCache(model, [configuration]);
  const members = configuration.processes.map((_, position): Member => {
    const durations = checked.durations(0, position);
    return {
      cluster: checked.cluster(0, position),
      timerNames: [...durations.keys()].map((timer) => checked.timerNames.value(timer)),
      durations: [...durations.values()],
    };
  });
  const beginnings = checked.beginnings(0).map((locals) => locals.map((local) => checked.locals.value(local)));
  const requests: (readonly unknown[])[] = [];
  const listRequests = (position: number): readonly unknown[] => (requests[position] ??= checked.requests(0, position));
  return { configuration, members, beginnings, listRequests };
}
