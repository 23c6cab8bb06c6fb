/** A first election of three processes, in memory and without faults. It shows a host which messages a reducer sends. */
import type { Event } from "../../spec/event.ts";
import type { Model } from "../../spec/model.ts";
import { fillParameters } from "../../spec/parameters.ts";
import type { Cluster, ProcessId } from "../../spec/vocabulary.ts";

/** The parts of a model that an election needs. */
export type Rehearsed = Pick<Model, "protocol" | "parameters" | "configurations">;

/** A message, and the cluster of its receiver. */
export interface Delivery {
  readonly cluster: Cluster;
  readonly message: unknown;
}

/** Every algorithm of ours has a leader by then, and those with heartbeats have sent some. */
const mostSteps = 200;

interface Alarm {
  readonly self: ProcessId;
  readonly timer: string;
  readonly atTicks: number;
}

/**
 * The messages that arrive. By default the processes have the parameters of the model. A reducer that
 * throws may need another cluster, so the result is then `null`.
 */
export function rehearse(model: Rehearsed, parameters: unknown = model.parameters): readonly Delivery[] | null {
  try {
    return elect(model, parameters);
  } catch {
    return null;
  }
}

/** Messages take no time, and each timer runs for its shortest duration. */
function elect(model: Rehearsed, given: unknown): readonly Delivery[] {
  const { protocol } = model;
  const parameters = fillParameters(protocol, given ?? null);
  const configuration = model.configurations?.(3, parameters)[0] ?? { processes: [1, 2, 3], parameters };
  const { processes } = configuration;
  const states = new Map(processes.map((self) => [self, protocol.init({ ...configuration, self })]));
  const events = processes.map((self): readonly [ProcessId, Event] => [self, { type: "start" }]);
  const deliveries: Delivery[] = [];
  let alarms: readonly Alarm[] = [];
  let nowTicks = 0;

  function take(self: ProcessId, event: Event): void {
    const cluster = { ...configuration, self };
    if (event.type === "receive") deliveries.push({ cluster, message: event.message });
    const [state, ...effects] = protocol.step(cluster, states.get(self), event);
    states.set(self, state);
    for (const effect of effects) {
      if (effect.type === "send") {
        events.push([effect.to, { type: "receive", from: self, message: effect.message }]);
        continue;
      }
      const { timer } = effect;
      alarms = alarms.filter((alarm) => alarm.self !== self || alarm.timer !== timer);
      if (effect.type === "cancelTimer") continue;
      const [leastTicks = 1] = [protocol.timers(cluster)[timer] ?? []].flat();
      alarms = [...alarms, { self, timer, atTicks: nowTicks + leastTicks }];
    }
  }

  function ring(): void {
    const [first, ...later] = [...alarms].sort((a, b) => a.atTicks - b.atTicks);
    if (first === undefined) return;
    alarms = later;
    nowTicks = first.atTicks;
    take(first.self, { type: "timeout", timer: first.timer });
  }

  for (let step = 0; step < mostSteps; step++) {
    const next = events.shift();
    if (next === undefined) ring();
    else take(...next);
  }
  return deliveries;
}
