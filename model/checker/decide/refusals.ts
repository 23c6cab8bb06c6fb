/** What becomes of claims that a shortcut refuses: the others go on, and the result says which declaration was missing. */

import type { Claim } from "../../../spec/claim.ts";
import type { Exploration, Verdict } from "../explore/result.ts";
import type { Declaration } from "../reduction/epochs/allowed.ts";
import type { Trace } from "../semantics/trace-types.ts";
import { withPredicates } from "../state-space/claims.ts";
import type { Progress } from "../state-space/limits.ts";
import { ClaimRefusal, type InputError } from "../util/errors.ts";
import type { Decision } from "./decision.ts";
import { isRefusal } from "./search.ts";

const missingByCode: Readonly<Record<string, Declaration>> = {
  "epochs-unmarked": "relativeEpochs",
  "saturation-unmarked": "saturation",
};

/** The codes of tests that have shown a declaration to be false. */
const refuting = /^(epochs|saturation)-(protocol|claim|history|forgetting|shift)$/;

/** Collects why searches that nobody has asked for were refused. */
export class Refusals {
  /** By claim: the run that would violate it if the missing declaration were made. */
  readonly longRuns: Map<string, Trace> = new Map();
  /** What a tracker has said against the declaration of the model. */
  doubts: Pick<Decision, "contradiction" | "unfollowed"> = {};
  /** Why the tracker has given up: by claim, and under `null` for all. */
  readonly #obstacles = new Map<string | null, string>();
  /** By claim: why the search for one term has given up, where no other search can say yes. */
  readonly withoutTiming: Map<string, string> = new Map();
  readonly #missing = new Map<string, Declaration>();
  readonly #refuted = new Set<string>();

  /**
   * Searches for some claims. If one is refused, the others go on without it. Yields progress.
   *
   * @param onRefusal - gets the error, and the claims that are left out for it
   * @returns what the search for the rest has returned; `null` if all were refused
   */
  *searching<R>(
    some: readonly Claim[],
    search: (claims: readonly Claim[]) => Generator<Progress, R>,
    onRefusal?: (error: InputError, refused: readonly Claim[]) => void,
  ): Generator<Progress, R | null> {
    for (let left = some; left.length > 0; ) {
      try {
        return yield* search(left);
      } catch (error) {
        if (!isRefusal(error)) throw error;
        const named = left.filter((claim) => isAbout(error, claim));
        const refused = named.length > 0 ? named : left;
        this.note(error, refused);
        onRefusal?.(error, refused);
        left = left.filter((claim) => !refused.includes(claim));
      }
    }
    return null;
  }

  /** Notes an error that says that these claims lack a declaration, or that a declaration is false. */
  note(error: InputError, refused: readonly Claim[]): void {
    const missing = missingByCode[error.code];
    if (missing !== undefined) for (const { name } of refused) this.noteMissing(name, missing);
    if (refuting.test(error.code)) this.#refuted.add(error.message.split("\n")[0]!);
  }

  /** Notes why these claims, or all if there are none, have no verdict for all terms. The first reason counts. */
  noteObstacle(obstacle: string, refused: readonly Claim[]): void {
    const names = refused.length === 0 ? [null] : refused.map(({ name }) => name);
    for (const name of names) if (!this.#obstacles.has(name)) this.#obstacles.set(name, obstacle);
  }

  /** Notes that a claim lacks a declaration. The first one counts, but every shortcut needs `relativeEpochs`. */
  noteMissing(claim: string, declaration: Declaration): void {
    if (!this.#missing.has(claim) || declaration === "relativeEpochs") this.#missing.set(claim, declaration);
  }

  /** A search without the verdicts that it has withheld for a missing declaration. Other searches may still decide them. */
  dropWithheld(search: Exploration): Exploration {
    for (const { claim, undeclared } of search.verdicts) if (undeclared) this.noteMissing(claim, undeclared);
    return { ...search, verdicts: search.verdicts.filter(({ undeclared }) => undeclared === undefined) };
  }

  /** Adds the reasons to the claims that are still not decided for all epochs. */
  explain(decision: Decision): Decision {
    const isOpen = ({ verdict }: Verdict): boolean => verdict === "undecided" || verdict === "holds within bounds";
    const verdicts = decision.verdicts.map((verdict) => {
      const undeclared = this.#missing.get(verdict.claim);
      const longRun = this.longRuns.get(verdict.claim);
      // Without growth, it is not the terms that keep the claim out of the graph.
      const ofGraph = decision.growth?.field && (this.#obstacles.get(verdict.claim) ?? this.#obstacles.get(null));
      const obstacle = this.withoutTiming.get(verdict.claim) ?? ofGraph;
      const isOpenWithRequests = verdict.withRequests?.same === 0;
      if (!isOpen(verdict))
        return isOpenWithRequests && undeclared && longRun ? { ...verdict, undeclared, longRun } : verdict;
      if (undeclared !== undefined) return { ...verdict, undeclared, ...(longRun && { longRun }) };
      return obstacle ? { ...verdict, obstacle } : verdict;
    });
    const unmarked = verdicts.filter(({ undeclared }) => undeclared === "relativeEpochs").map(({ claim }) => claim);
    const refuted = [...this.#refuted].map((problem) => `A declaration about epochs has failed its test: ${problem}.`);
    const unused = [...new Set([...(decision.unused ?? []), ...refuted])];
    return {
      ...decision,
      verdicts,
      ...(unmarked.length > 0 && { unmarked }),
      ...(unused.length > 0 && { unused }),
      ...this.doubts,
    };
  }
}

function isAbout(error: InputError, claim: Claim): boolean {
  const names = [...withPredicates([claim]), claim.witness].map((one) => one?.name);
  return error instanceof ClaimRefusal && names.includes(error.claim);
}
