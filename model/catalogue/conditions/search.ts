/** Searches a scenario for the conditions of claims. */
import { type Claim, everyStep, never } from "../../../spec/claim.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { type ExploreOptions, explore } from "../../checker/index.ts";
import { sharingChecks } from "../../checker/semantics/checked-calls.ts";
import { isAboutSteps } from "../../checker/state-space/claims.ts";
import { changed, type Entry } from "../entry.ts";
import { optionsOf } from "../explore-entry.ts";
import { findCondition } from "./index.ts";
import type { Condition } from "./terms.ts";

/** Claims that a condition never occurs, so that a counterexample is a run in which it does. */
function deny(claim: Claim, { occurs }: Condition): Claim {
  const { name, history } = claim;
  const about = { relativeEpochs: true, ...(history && { history, mayForget: true }) };
  return isAboutSteps(claim)
    ? everyStep<Vocabulary, unknown>(
        name,
        (before, after, world, step) => !occurs({ before, after, world, step }),
        about,
      )
    : never<Vocabulary, unknown>(
        name,
        (world) => world.processes.some((view) => occurs({ before: view, after: view, world })),
        about,
      );
}

/** The names of those claims whose conditions occur in no run of an entry that a search with these limits sees. */
export function listUnmet(
  entry: Pick<Entry, "algorithm" | "model" | "scenario" | "parameters" | "relativeEpochs" | "symmetry">,
  claims: readonly Claim[],
  limits: Pick<ExploreOptions, "maxStates" | "signal"> = {},
): readonly string[] {
  let open = claims.flatMap((claim) => {
    const condition = findCondition(entry.algorithm, claim);
    return condition === undefined ? [] : deny(claim, condition);
  });
  // Most conditions occur in the first few random runs.
  const walks: ExploreOptions = {
    strategy: "walk",
    walks: 100,
    steps: 150,
    parameters: entry.parameters,
    ...(limits.signal && { signal: limits.signal }),
  };
  for (const options of [walks, { ...optionsOf(entry), ...limits }]) {
    if (open.length === 0) break;
    const model = sharingChecks(changed(entry.model, { claims: open }));
    const { verdicts } = explore(model, entry.scenario, { ...options, traces: false });
    open = open.filter((_, i) => verdicts[i]!.verdict !== "violated");
  }
  return open.map(({ name }) => name);
}
