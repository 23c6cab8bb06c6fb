/** What is violated before an exploration ends: it can be shown at once, or end the exploration. */

import { type Claim, isClaimed } from "../../../spec/claim.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { circumstances } from "../semantics/scenario.ts";
import type { Trace } from "../semantics/trace-types.ts";
import type { Violation } from "../state-space/limits.ts";
import { failedParts } from "./failed-parts.ts";
import { isDoubtful } from "./forgotten.ts";
import type { Job } from "./options.ts";
import type { Decider } from "./verdicts.ts";

/** The violations that an exploration has found so far. */
export class Violations<V extends Vocabulary> {
  readonly #job: Job<V>;
  readonly #deciders = new Map<number, Decider>();
  #found: readonly Violation[] = [];

  constructor(job: Job<V>) {
    this.#job = job;
  }

  /**
   * Takes note of the claims that are decided.
   *
   * @param deciderOf - the path to the decision; asked once for each violated claim
   * @returns all violations so far, as a part of the progress
   */
  note(
    decided: readonly { readonly claim: number }[],
    deciderOf: (claim: number) => Decider | undefined,
  ): { readonly violations?: readonly Violation[] } {
    const { claims, model, space } = this.#job;
    const news = decided.flatMap(({ claim: index }): readonly Violation[] => {
      const claim = claims[index]!;
      if (claim.kind === "sometimes" || this.#deciders.has(index)) return [];
      const decider = deciderOf(index);
      if (decider === undefined) return [];
      this.#deciders.set(index, decider);
      if (isDoubtful(this.#job, claim, () => decider.trace())) return [];
      const claimed = isClaimed(claim as Claim<V>, circumstances(space.scenario, model));
      const trace = (): Trace | undefined => decider.trace();
      const failed = (found: Trace): readonly string[] =>
        failedParts(model, space.scenario, claim as Claim<V>, found).failed ?? [];
      return [{ claim: claim.name, claimed, steps: decider.steps, trace, failed }];
    });
    if (news.length > 0) this.#found = [...this.#found, ...news];
    return this.#found.length === 0 ? {} : { violations: this.#found };
  }

  /** Whether the exploration is to end now, since something that is claimed is violated. */
  get isEnough(): boolean {
    return this.#job.options.endAtViolation === true && this.#found.some(({ claimed }) => claimed);
  }

  /** The path to a violation that was noted: its trace is made once. */
  deciderOf(claim: number): Decider | undefined {
    return this.#deciders.get(claim);
  }
}
