/**
 * Which shortcuts over epochs a claim allows. Every search that nobody has asked for gets its claims and options here.
 *
 * @remarks
 * A shortcut rests on properties of the user's code that can be tested, but not proved. So it gives *holds* only if the
 * model declares them. The options `relativeEpochs` and `saturation` count as such a declaration, except for `mayForget`.
 */
import type { Claim } from "../../../../spec/claim.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { Scenario } from "../../semantics/scenario.ts";
import { isAboutSteps } from "../../state-space/claims.ts";
import { isAftermath } from "../../state-space/state-space.ts";
import { ClaimRefusal, InputError, shown } from "../../util/errors.ts";

/** Relative epochs state by state; the same on diagrams, which lower them between rounds; and that with merged gaps. */
export type Shortcut = "relative epochs" | "lowered rounds" | "merged gaps";

/** A declaration without which a claim is not decided for all epochs: a mark of the claim, or a part of the model. */
export type Declaration = "relativeEpochs" | "mayForget" | "saturation" | "epochs.saturation";

/** A search in all epochs that the declarations allow. */
export interface Allowed {
  /** Those of the given claims that it may decide; at least one. */
  readonly claims: readonly Claim[];
  /** With `needsMark`, the search refuses a claim as soon as it reads an epoch without a mark. */
  readonly options: { readonly relativeEpochs: true; readonly needsMark: true; readonly saturation?: number };
}

/** The claims that allow a shortcut in a scenario, and the options of its search; `null` if no claim does. */
export function allowShortcut(
  shortcut: Shortcut,
  model: Model,
  scenario: Scenario,
  some: readonly Claim[],
): Allowed | null {
  const saturation = model.epochs?.saturation;
  if (shortcut === "merged gaps" && saturation === undefined) return null;
  const claims = some.filter((claim) => suitsShortcut(shortcut, model, scenario, claim));
  if (claims.length === 0) return null;
  const relative = { relativeEpochs: true, needsMark: true } as const;
  return { claims, options: shortcut === "merged gaps" ? { ...relative, saturation: saturation! } : relative };
}

/** Whether a shortcut could decide a claim, if the model had every declaration. */
export function suitsShortcut(shortcut: Shortcut, model: Model, scenario: Scenario, claim: Claim): boolean {
  if (findObstacle(model, scenario, [claim]) !== null) return false;
  // This network keeps every message, so the least epoch never rises.
  if (scenario.network === "duplicating") return false;
  if (shortcut === "relative epochs") return true;
  // Without ticks, a round has no end.
  if (scenario.timing !== "timely") return false;
  if (shortcut === "lowered rounds") return true;
  const isStrong = "fairness" in claim && claim.fairness.deliveries === "strong";
  const period = model.epochs!.period?.(scenario.nodes) ?? 1;
  return period === 1 && claim.history === undefined && !isAboutSteps(claim) && !isStrong;
}

const refutation = Symbol("refutes the declaration of epochs");

/** The same model, after a test has shown that its `epochs` are false. Another search might miss that, so none uses them. */
export function refuteEpochs(model: Model, error: InputError): Model {
  return Object.create(model, { [refutation]: { value: error } }) as Model;
}

/** Why epochs cannot be relative, even if the user asks for it; `null` if they can. */
export function findObstacle<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  claims: readonly Claim<V>[],
): InputError | null {
  if (refutation in model) return model[refutation] as InputError;
  const { epochs } = model;
  const { name } = model.protocol;
  if (epochs === undefined) {
    return new InputError(
      "epochs-undeclared",
      `${name} does not declare how epochs occur in its values: it may have none, or more than their differences may matter\n  Explore it without relative epochs, or declare them: { protocol, claims, epochs }.`,
    );
  }
  if (scenario.amnesia > 0 && !isAftermath(model)) {
    return new InputError(
      "epochs-amnesia",
      `${name}: a process that has lost its disk starts at the first epoch again, so not only the differences between epochs matter\n  Explore it without relative epochs, or without amnesia.`,
    );
  }
  const claim = claims.find(({ history }) => history !== undefined && history.shift === undefined);
  if (claim === undefined) return null;
  return new ClaimRefusal(
    "epochs-history",
    claim.name,
    `the history variable ${shown(claim.history!.name)} of the claim ${shown(claim.name)} has no function shift\n  Say how epochs occur in its value: shift: (history, shift) => ...; or leave the claim out, or explore without relative epochs.`,
  );
}

/**
 * Whether a claim may read epochs in a search that nobody has asked for. A witness has the marks of its claim.
 *
 * @param widest - the width from which on the search merges gaps, if it does
 */
export function isMarked<V extends Vocabulary>(claim: Claim<V>, claims: readonly Claim<V>[], widest?: number): boolean {
  const owners = [claim, ...claims.filter(({ witness }) => witness?.name === claim.name)];
  return owners.some(({ relativeEpochs, saturation = Number.POSITIVE_INFINITY }) =>
    widest === undefined ? relativeEpochs === true : saturation <= widest,
  );
}

/** The error for a claim that reads an epoch, and is not {@link isMarked}. */
export function refuseUnmarked(name: string, widest?: number): ClaimRefusal {
  const problem = `the claim ${shown(name)} reads an epoch`;
  if (widest !== undefined) {
    const remedy = "If it only compares the order of epochs, give it saturation: 2.";
    return new ClaimRefusal("saturation-unmarked", name, `${problem}\n  ${remedy}`);
  }
  const remedy = "If it depends only on differences between epochs, give it relativeEpochs: true.";
  return new ClaimRefusal("epochs-unmarked", name, `${problem}\n  ${remedy}`);
}
