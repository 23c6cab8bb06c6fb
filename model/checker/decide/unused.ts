/** Finds declarations of a model that have no effect. Their author believes that they are checked. */
import { isLiveness } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { shown } from "../util/errors.ts";

/** The parts of a model beside its protocol and its claims. */
export const optionalParts = [
  "parameters",
  "bounds",
  "configurations",
  "initialStates",
  "requests",
  "processName",
  "store",
  "symmetry",
  "epochs",
  "plainState",
] as const;

const ofModels: readonly string[] = ["protocol", "claims", ...optionalParts];

const ofClaims: readonly string[] = [
  ...["kind", "name", "words", "formula", "under", "holds", "parts", "calls", "fairness"],
  ...["history", "witness", "needs", "relativeEpochs", "reason", "source"],
];

/** A sentence for each declaration that the checker does not read. */
export function listUnused(model: Model): readonly string[] {
  const { protocol, claims } = model;
  const strangers = (part: object, known: readonly string[]): readonly string[] => {
    const names: string[] = [];
    for (const name in part) if (!known.includes(name) && part[name as keyof object] !== undefined) names.push(name);
    return names;
  };
  return [
    ...strangers(model, ofModels).map((name) => `The model has ${shown(name)}, which is no part of a model.`),
    ...ofModels
      .filter((name) => name in protocol && model[name as keyof Model] === undefined)
      .map((name) => `The protocol has ${shown(name)}: move it to the model, beside the protocol.`),
    ...claims.flatMap((claim) => [
      ...strangers(claim, ofClaims).map(
        (name) => `The claim ${shown(claim.name)} has ${shown(name)}, which is no part of a claim.`,
      ),
      ...(!isLiveness(claim) && "fairness" in claim
        ? [`The claim ${shown(claim.name)} has fairness, but it is not about infinite runs.`]
        : []),
      ...(claim.witness?.witness === undefined
        ? []
        : [`The witness of ${shown(claim.name)} has a witness of its own.`]),
    ]),
  ];
}
