/** Shows counterexamples during an exploration, because it may take hours or never end. */

import type { Claim } from "../../../spec/claim.ts";
import type { Progress, Trace, Violation } from "../../checker/index.ts";
import { nameAmong } from "../../output/text/claims.ts";
import { hanging } from "../../output/text/layout.ts";
import { counted, printable } from "../../output/text/words.ts";
import { type Page, traceLines } from "../../output/trace/lines.ts";
import { partsInWords } from "./failed-parts.ts";

/** The delay before a violation is shown, in milliseconds. Most explorations end earlier, with a complete report. */
const patience = 1000;

/** Shows each counterexample once. */
export class EarlyTraces {
  /** The claims whose counterexamples were shown. */
  readonly shown: Set<string> = new Set<string>();
  readonly #claims: readonly Pick<Claim, "name" | "kind" | "words">[];
  readonly #page: Page;
  readonly #known = new Set<string>();
  readonly #waiting: { readonly violation: Violation; readonly trace: Trace; readonly due: number }[] = [];

  constructor(claims: readonly Pick<Claim, "name" | "kind" | "words">[], page: Page) {
    this.#claims = claims;
    this.#page = page;
  }

  /**
   * Records the progress of an exploration.
   *
   * @param now - the time, in milliseconds
   * @returns the text to show now, or `null`
   */
  note({ violations = [] }: Progress, now: number): string | null {
    for (const violation of violations.slice(this.#known.size)) {
      this.#known.add(violation.claim);
      // A claim that is not made in the scenario is only in the final report.
      const trace = violation.claimed ? violation.trace() : undefined;
      if (trace !== undefined) this.#waiting.push({ violation, trace, due: now + patience });
    }
    const [first] = this.#waiting;
    if (first === undefined || first.due > now) return null;
    this.#waiting.shift();
    const { claim, steps } = first.violation;
    this.shown.add(claim);
    const { width, paint } = this.#page;
    const { words } = this.#claims.find(({ name }) => name === claim) ?? {};
    return [
      ...hanging(
        "",
        `${paint("red", `Counterexample to “${printable(nameAmong(claim, this.#claims))}”`)}, ${counted(steps, "step")}${partsInWords(first.violation.failed(first.trace))}`,
        width,
      ),
      ...(words === undefined || words === claim ? [] : hanging("  ", printable(words), width)),
      "",
      ...traceLines(first.trace, this.#page),
      "",
      ...hanging("", "The exploration continues. Press Ctrl-C to end it. --end-at-violation ends it here.", width),
      "",
    ].join("\n");
  }
}
