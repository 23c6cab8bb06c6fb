import type { Model } from "../../spec/model.ts";
import { type Exploration, type ExploreOptions, exploring, type Progress, type Verdict } from "../checker/index.ts";
import type { Exhibit } from "./exhibit.ts";

/** Explores one version of an exhibit's algorithm, only with the claim that detects the bug. */
export function exploringExhibit(
  model: Model,
  { scenario, claim, symmetry = false }: Exhibit,
  limits: Pick<ExploreOptions, "signal" | "memory"> = {},
): Generator<Progress, Exploration> {
  return exploring(model, scenario, { ...limits, claims: [claim], symmetry });
}

/** The verdict on the claim that detects the bug. */
export function verdictOf({ verdicts }: Exploration, { claim }: Exhibit): Verdict {
  return verdicts.find((verdict) => verdict.claim === claim)!;
}

/** Whether a version of the algorithm keeps the claim, at least within the bounds. */
export function isKept({ verdict }: Verdict): boolean {
  return verdict === "holds" || verdict === "holds within bounds";
}
