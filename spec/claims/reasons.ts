import type { Steps } from "./steps.ts";

/**
 * Why the claims about an algorithm hold, for its page of invariants. No entry of the package imports these texts.
 * Code stands in backticks. The name of another claim in “quotation marks” says that the reason depends on it.
 */
export interface Reasons {
  /** The argument as a whole, in paragraphs. */
  readonly argument: readonly string[];
  /** The reason for each claim, by its name. */
  readonly claims: Readonly<Record<string, string>>;
  /** The parts of these reasons that the checker checks, under the premises of their claims. */
  readonly steps: Steps;
  /** What the names in its formulas mean. */
  readonly terms: Readonly<Record<string, string>>;
}
