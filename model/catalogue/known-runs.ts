/** Counterexamples to built-in algorithms that the usual searches miss. No result may be better than one of them. */
import { readFileSync } from "node:fs";
import type { Model } from "../../spec/model.ts";
import { countRuns } from "../checker/decide/index.ts";
import { calmScenario, canonical, type Decision, retake, type Scenario, type Schedule } from "../checker/index.ts";
import { checkModel } from "../checker/semantics/check-model.ts";
import { changed } from "./entry.ts";

/** A counterexample as it is stored. */
export interface StoredRun {
  /** The name of the protocol. */
  readonly algorithm: string;
  readonly claim: string;
  /** What differs from the calm scenario. */
  readonly scenario: Partial<Scenario>;
  readonly schedule: Schedule;
  /** For an infinite run: the steps before its loop, and whether epochs rise in it. */
  readonly loop?: { readonly repeatsFrom: number; readonly epochsRise: boolean };
}

/** Reads a file that has a run on each line. The build copies the usual one beside the bundle of the command line. */
export function readRuns(file: URL = new URL("known-runs.jsonl", import.meta.url)): readonly StoredRun[] {
  const lines = readFileSync(file, "utf8").split("\n");
  return lines.filter((line) => line !== "").map((line) => JSON.parse(line) as StoredRun);
}

/** A decision about a built-in algorithm, in which each known run counts as far as the scenario allows its steps. */
export function countKnownRuns(given: Model, decision: Decision): Decision {
  const model = checkModel(given, "check");
  const { scenario, parameters, algorithm, verdicts } = decision;
  const known = readRuns().flatMap(({ schedule, ...run }) => {
    if (run.algorithm !== algorithm || canonical(schedule.parameters) !== canonical(parameters ?? null)) return [];
    if (schedule.processes.length !== scenario.nodes || verdicts.length === 0) return [];
    const { trace } = retake(changed(model, { claims: [] }), { ...calmScenario, ...run.scenario }, schedule, {
      parameters,
    });
    return { ...verdicts[0]!, verdict: "violated" as const, trace };
  });
  return countRuns(model, decision, known);
}
