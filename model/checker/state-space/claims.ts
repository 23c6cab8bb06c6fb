/**
 * Selects the claims of an exploration, and defines what evaluating them involves.
 */

import { type Claim, isLiveness, type LivenessClaim } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { isSameClaim } from "../semantics/same-claim.ts";
import { InputError, ProtocolError, placeOf, said, shown } from "../util/errors.ts";

/** The claims with these names, and their witnesses. Without names: all claims and witnesses. */
export function selectedClaims<V extends Vocabulary>(
  model: Model<V>,
  names: readonly string[] | undefined,
): readonly Claim<V>[] {
  const known = withWitnesses(model.claims);
  const missing = names?.find((name) => !known.some((claim) => claim.name === name));
  if (missing !== undefined) {
    throw new InputError(
      "claim-unknown",
      `${model.protocol.name} has no claim ${shown(missing)}: it has ${known.map(({ name }) => shown(name)).join(", ")}`,
    );
  }
  const claims = names === undefined ? known : withWitnesses(known.filter(({ name }) => names.includes(name)));
  if (withPredicates(claims).length > maxClaims) {
    throw new InputError(
      "claims-many",
      `${claims.length} claims and witnesses are too many: select at most ${maxClaims}`,
    );
  }
  return claims;
}

/**
 * Claims and their witnesses, without duplicates.
 *
 * @throws InputError if two different ones have the same name
 */
export function withWitnesses<V extends Vocabulary>(claims: readonly Claim<V>[]): readonly Claim<V>[] {
  const all = new Map<string, Claim<V>>();
  for (const claim of [...claims, ...claims.flatMap(({ witness }) => (witness === undefined ? [] : [witness]))]) {
    const known = all.get(claim.name);
    if (known !== undefined && !isSameClaim(known, claim)) {
      throw new InputError(
        "claim-name",
        `two different claims or witnesses are called ${shown(claim.name)}\n  Give each a name of its own, or let the claims share one witness. Take the claims of a built-in algorithm all from interregnum or all from interregnum-elect.`,
      );
    }
    if (known === undefined) all.set(claim.name, claim);
  }
  return [...all.values()];
}

/**
 * Calls the predicate of a claim and checks its answer.
 *
 * @param ask - calls the predicate
 * @throws InputError if the predicate throws, or returns anything but true or false
 */
export function answered(claim: string, ask: () => unknown): boolean {
  let answer: unknown;
  try {
    answer = ask();
  } catch (error) {
    // The state of a process that is down is what `init` returns.
    if (error instanceof ProtocolError) throw error;
    if (error instanceof TypeError && "code" in error && error.code === "claim-answer")
      throw new InputError(error.code, `the claim ${shown(claim)}: ${error.message}`);
    throw new InputError(
      "claim-throws",
      `the claim ${shown(claim)} threw ${said(error)}${placeOf(error)}\n  Make it return true or false in every state; a process that is down may have no state.`,
    );
  }
  if (typeof answer === "boolean") return answer;
  throw new InputError(
    "claim-answer",
    `the claim ${shown(claim)} returned ${shown(answer)}\n  Make its predicate return true or false; it cannot be asynchronous.`,
  );
}

/** Called when a state or a step decides a claim: an `always` is violated, or a `sometimes` has its example. */
export type Decided = (claim: number) => void;

/** Whether the predicate of a claim gets a step, and not a state. */
export function isAboutSteps({ kind }: Pick<Claim, "kind">): boolean {
  return kind === "everyStep" || kind === "monotone";
}

/**
 * The most claims of one exploration: each is a bit of a small integer, which a JavaScript engine
 * stores without an object.
 */
export const maxClaims = 30;

/**
 * The result for a claim.
 *
 * - `holds`: true of every reachable state or run. For a `sometimes`: a state was found in which it
 *   is true.
 * - `holds within bounds`: true of everything within the bounds, and the bounds cut something. For
 *   a `recoverable`: from each state within the bounds, a path within the bounds leads to a good
 *   state.
 * - `violated`: there is a trace. For a `sometimes`: it is true in no reachable state.
 * - `undecided`: the exploration ended too early. For a claim about infinite runs: the answer may
 *   depend on what the bounds cut.
 */
export type VerdictName = "holds" | "holds within bounds" | "violated" | "undecided";

/** A claim about infinite runs, with the numbers of its predicates in {@link withPredicates}. */
export interface LivenessQuestion<V extends Vocabulary> {
  readonly claim: LivenessClaim<V>;
  /** The predicate of the states that must be reached. */
  readonly good: number;
  /** For `leadsTo`: the predicate of the states from which they must be reached. */
  readonly calls?: number;
}

/**
 * The claims that a state space evaluates: the selected ones, followed by a claim for each second
 * predicate of a `leadsTo`.
 */
export function withPredicates<V extends Vocabulary>(claims: readonly Claim<V>[]): readonly Claim<V>[] {
  const calls = claims.flatMap((claim): readonly LivenessClaim<V>[] =>
    isLiveness(claim) && claim.calls !== undefined
      ? [{ ...claim, name: `${claim.name}: what calls for it`, holds: claim.calls }]
      : [],
  );
  return [...claims, ...calls];
}

/** The claims about infinite runs, with the numbers of their predicates in {@link withPredicates}. */
export function questionsOf<V extends Vocabulary>(claims: readonly Claim<V>[]): readonly LivenessQuestion<V>[] {
  let calls = claims.length;
  return claims.flatMap((claim, good): readonly LivenessQuestion<V>[] => {
    if (!isLiveness(claim)) return [];
    return [claim.calls === undefined ? { claim, good } : { claim, good, calls: calls++ }];
  });
}
