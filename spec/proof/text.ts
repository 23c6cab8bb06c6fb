/** Formulas in the usual notation. */
import type { Formula } from "./formula.ts";
import { Names } from "./naming.ts";
import type { Action } from "./specification.ts";

/** The formula with the signs of logic, such as `∀p, t: leads(p, t) ⇒ past(p, t)`. */
export function formulaText(formula: Formula, names: Names = new Names()): string {
  switch (formula.type) {
    case "relation": {
      const terms = formula.terms.map((term) => names.of(term));
      const { sign } = formula.relation;
      if (sign !== undefined) return terms.join(` ${sign} `);
      return terms.length === 0 ? formula.relation.name : `${formula.relation.name}(${terms.join(", ")})`;
    }
    case "equal":
      return formula.terms.map((term) => names.of(term)).join(" = ");
    case "not":
      if (formula.part.type === "equal") return formula.part.terms.map((term) => names.of(term)).join(" ≠ ");
      if (formula.part.type === "relation" && formula.part.relation.sign !== undefined) {
        return `¬(${formulaText(formula.part, names)})`;
      }
      return `¬${inBrackets(formula.part, names)}`;
    case "and":
      return formula.parts.map((part) => inBrackets(part, names)).join(" ∧ ");
    case "or":
      return formula.parts.map((part) => inBrackets(part, names)).join(" ∨ ");
    case "implies":
      return `${withoutArrow(formula.parts[0], names)} ⇒ ${withoutArrow(formula.parts[1], names)}`;
    default:
      return names.within(
        formula.variables,
        (letters) =>
          `${formula.type === "forall" ? "∀" : "∃"}${letters.join(", ")}: ${formulaText(formula.body, names)}`,
      );
  }
}

function inBrackets(formula: Formula, names: Names): string {
  const isOne = formula.type === "relation" || formula.type === "equal" || formula.type === "not";
  return isOne ? formulaText(formula, names) : `(${formulaText(formula, names)})`;
}

/** Arrows have the lowest precedence. So their parts only need brackets if they contain an arrow or a quantifier. */
function withoutArrow(formula: Formula, names: Names): string {
  const isOpen = formula.type === "implies" || formula.type === "forall" || formula.type === "exists";
  return isOpen ? `(${formulaText(formula, names)})` : formulaText(formula, names);
}

/** What an action does, with the letters of its parameters: `p votes in t for q`. */
export function actionText({ words, parameters }: Action): string {
  return new Names().within(parameters, (letters) =>
    words.replaceAll(/\{(\d)\}/g, (_, place: string) => letters[Number(place) - 1]!),
  );
}
