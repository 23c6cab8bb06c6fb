import type { Claim } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Trace } from "../semantics/trace-types.ts";
import { scheduleOf } from "../trace/schedule.ts";
import { retake } from "./retake.ts";

/** Which parts of a claim the end of its counterexample violates. Empty if the claim has no parts. */
export function failedParts<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  claim: Claim<V>,
  trace: Trace,
): { readonly failed?: readonly string[] } {
  if (!("parts" in claim) || claim.parts === undefined) return {};
  const { parts, witness: _, ...whole } = claim;
  const schedule = scheduleOf(trace);
  const failed = Object.entries(parts).filter(([name, holds]) => {
    const part = { ...whole, name, holds } as Claim<V>;
    const alone: Model<V> = Object.create(model, { claims: { value: [part] } }) as Model<V>;
    const { decided } = retake(alone, scenario, schedule, { parameters: trace.parameters });
    return decided.some(({ step }) => step === trace.steps.length);
  });
  return { failed: failed.map(([name]) => name) };
}
