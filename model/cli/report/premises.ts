/** Prints the premises of a proof, and what the checker found for them. */
import type { Premise } from "../../../proofs/inductive/premises.ts";
import type { CheckedPremise } from "../../catalogue/proved.ts";
import { hanging } from "../../output/text/layout.ts";
import { counted, listed } from "../../output/text/words.ts";
import type { Page } from "../../output/trace/lines.ts";

/** The conditions on the scenario, and then the claims. */
export function describePremises(
  premises: readonly Premise[],
  checked: readonly CheckedPremise[],
  page: Page,
): readonly string[] {
  const conditions = premises.flatMap((premise) =>
    "isMet" in premise ? hanging("  · ", premise.words, page.width) : [],
  );
  return [...conditions, ...describeChecked(checked, page)];
}

/** A paragraph for each claim and outcome. */
export function describeChecked(checked: readonly CheckedPremise[], { width }: Page): readonly string[] {
  const signs = { holds: "✓", violated: "✗", undecided: " " } as const;
  const isFirst = (one: CheckedPremise): boolean => listAlike(one)[0] === one;
  const listAlike = ({ words, outcome }: CheckedPremise): readonly CheckedPremise[] =>
    checked.filter((one) => one.words === words && one.outcome === outcome);
  return checked.filter(isFirst).flatMap((first) => {
    const { words, outcome } = first;
    const places = listAlike(first).map(({ where, steps }) =>
      steps === undefined ? where : `${where} (${counted(steps, "step")})`,
    );
    const verdict = outcome === "holds" ? "holds" : `is ${outcome}`;
    return hanging(`  ${signs[outcome]} `, `${words} In the checker, this ${verdict} under ${listed(places)}.`, width);
  });
}
