import type { Model } from "../../spec/model.ts";
import { type Exploration, type ExploreOptions, exploring, type Progress } from "../checker/index.ts";
import type { Entry, Evidence } from "./entry.ts";

/** The limit for the search on a FIFO network, where heartbeats multiply without end under asynchronous timing. */
const mostStatesForATrace = 300_000;

/** Explores an entry to the end, and then looks for traces that are easier to follow. Yields progress. */
export function* exploreEntry(
  entry: Entry,
  limits: Pick<ExploreOptions, "signal" | "memory" | "maxStates"> = {},
): Generator<Progress, Evidence> {
  const { model, scenario } = entry;
  const common: ExploreOptions = { ...limits, ...optionsOf(entry) };
  const exploration = yield* exploring(model, scenario, { ...common, toTheEnd: true });
  const easier = exploringOnFifo(model, exploration, common);
  return { entry, exploration, onFifo: easier === null ? null : yield* easier };
}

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
