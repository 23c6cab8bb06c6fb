import type { Model } from "../../spec/model.ts";
import { type Exploration, type ExploreOptions, exploring, type Progress } from "../checker/index.ts";
import type { Entry } from "./entry.ts";

/** The limit for the search on a FIFO network, where heartbeats multiply without end under asynchronous timing. */
const mostStatesForATrace = 300_000;

/** The options for exploring an entry. */
export function optionsOf({
  parameters,
  relativeEpochs = false,
  symmetry,
}: Pick<Entry, "parameters" | "relativeEpochs" | "symmetry">): ExploreOptions {
  return { relativeEpochs, ...(symmetry && { symmetry }), ...(parameters === undefined ? {} : { parameters }) };
}

/**
 * Explores the violated claims of the duplicating network again on a FIFO network, where traces are easier to
 * follow. Returns `null` if there is nothing to look for.
 */
export function exploringOnFifo(
  model: Model,
  { scenario, verdicts, stopped }: Exploration,
  options: ExploreOptions,
): Generator<Progress, Exploration> | null {
  // Fairness depends on the network, so an infinite run is only shown on the network on which it was found.
  const violated = verdicts.filter(({ kind, verdict, liveness }) => {
    return kind !== "sometimes" && verdict === "violated" && liveness === undefined;
  });
  if (scenario.network !== "duplicating" || violated.length === 0 || stopped === "interrupted") return null;
  const claims = violated.map(({ claim }) => claim);
  const maxStates = Math.min(options.maxStates ?? mostStatesForATrace, mostStatesForATrace);
  return exploring(model, { ...scenario, network: "fifo" }, { ...options, claims, maxStates });
}
