/** The field `trial` of a decision, for programs and `--json`. It groups the evidence by search, and nothing reads it. */
import type { Exploration } from "../explore/result.ts";
import type { Decision } from "./decision.ts";
import { type ClaimResult, copySearch, hasOtherBounds, isElsewhere } from "./evidence.ts";

/** A decision with that field, unless all its evidence is from the given scenario. */
export function addTrial(decision: Decision): Decision {
  const { verdicts, scenario, failover: chance } = decision;
  const runs = verdicts.filter((one) => one.evidence.shows === "run" && isElsewhere(one, scenario));
  const rest = verdicts.filter(
    (one) => one.evidence.shows !== "run" && (one.evidence.isFitted ?? hasOtherBounds(one, scenario)),
  );
  if (runs.length + rest.length === 0 && chance === undefined) return decision;
  const usual = rest.filter(({ evidence }) => !evidence.isFitted);
  const inAllEpochs = join(usual.filter(({ evidence }) => evidence.shows === "all"));
  const raised = join(usual.filter(({ evidence }) => evidence.shows !== "all"));
  const recorded = join(rest.filter(({ evidence }) => evidence.isFitted));
  const trial = {
    ...(inAllEpochs && { inAllEpochs }),
    ...(chance && { chance }),
    ...(raised && { raised }),
    ...(recorded && { recorded }),
    refutations: runs.map((one) => join([one])!),
  };
  return { ...decision, trial };
}

function join(results: readonly ClaimResult[]): Exploration | undefined {
  const verdicts = results.map(({ evidence: _, ...verdict }) => verdict);
  return results[0] && { ...copySearch(results[0].evidence), verdicts };
}
