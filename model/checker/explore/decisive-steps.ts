/** Finds the step of an infinite run that shows its violation, so that a report does not fold it. */
import type { Model } from "../../../spec/model.ts";
import type { Scenario } from "../semantics/scenario.ts";
import { scheduleOf } from "../trace/schedule.ts";
import { InputError } from "../util/errors.ts";
import type { Verdict } from "./result.ts";
import { retakeWithPredicates } from "./retake.ts";

/**
 * The numbers of the steps that a reader must see. For `eventuallyAlways`, that is the first step of the loop after which
 * the predicate is false. For `leadsTo`, it is the step whose call is never answered. Other claims are false throughout
 * the loop. If the run cannot be taken again, every step counts.
 */
export function listDecisiveSteps(model: Model, scenario: Scenario, verdict: Verdict): readonly number[] {
  const { claim, kind, longRun, longWalk } = verdict;
  const trace = verdict.trace ?? longRun ?? longWalk?.trace;
  if (trace === undefined || (kind !== "eventuallyAlways" && kind !== "leadsTo")) return [];
  const where = { ...(trace === longWalk?.trace ? longWalk.scenario : scenario), bounds: {} };
  const all = trace.steps.map(({ step }) => step);
  try {
    const states = retakeWithPredicates(model, where, scheduleOf(trace), claim);
    if (states === null) return all;
    if (kind === "leadsTo") {
      const lastGood = states.findLastIndex(({ isGood }) => isGood);
      return all.filter((step) => step > lastGood && states[step]!.calls).slice(0, 1);
    }
    const bad = all.filter((step) => !states[step]!.isGood);
    // A long walk has no loop, so its last lapse counts.
    if (trace.repeatsFrom === undefined) return bad.filter((step) => states[step - 1]!.isGood).slice(-1);
    return bad.filter((step) => step > trace.repeatsFrom!).slice(0, 1);
  } catch (error) {
    // A step beside the run may throw. That must not replace the violation that was found.
    if (error instanceof InputError) return all;
    throw error;
  }
}
