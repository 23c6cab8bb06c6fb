/** The bounds that a run needs. */
import type { Model } from "../../../spec/model.ts";
import { fromJson } from "../../../spec/values.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { findMeasure } from "../semantics/measures.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Snapshot, Trace } from "../semantics/trace-types.ts";

/** A scenario whose bounds are raised as far as a run needs. Those that cannot be read from a run are left out. */
export function fitBounds<V extends Vocabulary>(model: Model<V>, scenario: Scenario, trace: Trace): Scenario {
  const snapshots = [trace.initial, ...trace.steps.map(({ after }) => after)];
  const fitted = Object.entries(scenario.bounds).flatMap(([name, most]) => {
    const measure = findMeasure(model, name);
    if (measure === undefined && name !== "inflight") return [];
    const measureAll = ({ processes }: Snapshot): readonly number[] =>
      measure === undefined
        ? [processes.flatMap(({ inbox }) => inbox).length]
        : processes.flatMap(({ state }) => (state === undefined ? [] : measure(fromJson(state))));
    return [[name, Math.max(most, ...snapshots.flatMap(measureAll))] as const];
  });
  return { ...scenario, bounds: Object.fromEntries(fitted) };
}
