/**
 * The operators of the tracked copy. With plain values, they are those of JavaScript. With a sealed number, they follow
 * the rules that the invariant of `sealed.ts` needs:
 *
 * | use | example | noted |
 * |---|---|---|
 * | two epochs are compared | `a + 2 < b` | a reach of 2: the difference of the offsets |
 * | a difference is compared with a constant | `b - a > 2` | the same |
 * | an epoch is compared with a constant | `a + 1 === 3` | the special epoch 2 |
 * | an epoch is tested for truth | `if (a)` | the special epoch 0 |
 * | an integer is added or subtracted | `a + 1` | nothing: the result has another offset |
 * | two epochs are subtracted | `a - b` | nothing: the result is a difference |
 * | an epoch is subtracted from a constant | `-1 - a` | the special epoch 0: the result is a difference from it |
 * | anything else | `a % 3`, `a + b`, `2 ** a` | an obstacle |
 *
 * No epoch is negative. So `a >= 0` and `a > -1` are always true, and make no epoch special. A term is a safe integer, so
 * the same goes for a comparison with `Infinity` or `Number.MAX_SAFE_INTEGER`.
 */
import { currentUses, derive, type Form, formOf, isSealed, noteObstacle, problems, unseal } from "./sealed.ts";

/** The operands may be any values. The types only satisfy the compiler. */
type Operation = (left: number, right: number) => unknown;

const comparisons = {
  "<": (left, right) => left < right,
  "<=": (left, right) => left <= right,
  ">": (left, right) => left > right,
  ">=": (left, right) => left >= right,
  // biome-ignore lint/suspicious/noDoubleEquals: this is the user's operator.
  "==": (left, right) => left == right,
  // biome-ignore lint/suspicious/noDoubleEquals: this is the user's operator.
  "!=": (left, right) => left != right,
  "===": (left, right) => left === right,
  "!==": (left, right) => left !== right,
} satisfies Record<string, Operation>;

const computations = {
  "+": (left, right) => left + right,
  "-": (left, right) => left - right,
  "*": (left, right) => left * right,
  "/": (left, right) => left / right,
  "%": (left, right) => left % right,
  "**": (left, right) => left ** right,
  "&": (left, right) => left & right,
  "|": (left, right) => left | right,
  "^": (left, right) => left ^ right,
  "<<": (left, right) => left << right,
  ">>": (left, right) => left >> right,
  ">>>": (left, right) => left >>> right,
} satisfies Record<string, Operation>;

type Comparison = keyof typeof comparisons;
type Computation = keyof typeof computations;

/** Each binary operator that can look at a number. */
export const operators: Readonly<Record<string, (left: unknown, right: unknown) => unknown>> = Object.fromEntries([
  ...Object.keys(comparisons).map((name) => [name, compare.bind(null, name as Comparison)]),
  ...Object.keys(computations).map((name) => [name, compute.bind(null, name as Computation)]),
]);

/** The answer of a comparison, for any values. */
export function compare(
  operator: "<" | "<=" | ">" | ">=" | "==" | "!=" | "===" | "!==",
  left: unknown,
  right: unknown,
): boolean {
  const one = formOf(left);
  const other = formOf(right);
  if (one !== undefined && other !== undefined) noteComparison(one, other);
  else if (one !== undefined) noteConstant(one, operator, right);
  else if (other !== undefined) noteConstant(other, mirrored[operator] ?? operator, left);
  return comparisons[operator]((one?.value ?? left) as number, (other?.value ?? right) as number);
}

const mirrored: Readonly<Partial<Record<Comparison, Comparison>>> = { "<": ">", "<=": ">=", ">": "<", ">=": "<=" };

function noteComparison(one: Form, other: Form): void {
  const uses = currentUses();
  if (one.place !== other.place) uses.links.push([one.place, other.place]);
  if (one.isDifference || other.isDifference) noteObstacle(problems.distance, one.place);
  else uses.noteReach(Math.abs(one.offset - other.offset), one.place);
}

/** Notes the comparison of a sealed number, on the left, with a plain value. */
function noteConstant({ offset, isDifference, place }: Form, operator: Comparison, plain: unknown): void {
  const isStrict = operator === "===" || operator === "!==";
  const isLoose = operator === "==" || operator === "!=";
  // These have the same answer for every number.
  if (plain === undefined || (isStrict && typeof plain !== "number") || (isLoose && plain === null)) return;
  if (typeof plain !== "number" && typeof plain !== "boolean" && plain !== null) {
    noteObstacle(problems.conversion, place);
    return;
  }
  const constant = Number(plain);
  if (Number.isNaN(constant) || Math.abs(constant) >= Number.MAX_SAFE_INTEGER) return;
  const border = constant - offset;
  const uses = currentUses();
  if (isDifference) uses.noteReach(Math.ceil(Math.abs(border)), place);
  else uses.noteSpecial(operator === "<" || operator === ">=" ? Math.ceil(border) - 1 : Math.floor(border), place);
}

/** The result of an arithmetic operator, for any values. */
export function compute(
  operator: "+" | "-" | "*" | "/" | "%" | "**" | "&" | "|" | "^" | "<<" | ">>" | ">>>",
  left: unknown,
  right: unknown,
): unknown {
  const one = formOf(left);
  const other = formOf(right);
  const value = computations[operator]((one?.value ?? left) as number, (other?.value ?? right) as number);
  if (one === undefined && other === undefined) return value;
  const offset = findOffset(operator, left, right);
  // In `self + round * 3`, the result belongs with the round.
  const source = other !== undefined && (one === undefined || one.place.role === "process") ? other : one!;
  const isOfTwo = one !== undefined && other !== undefined;
  if (offset !== null) {
    const isSubtracted = operator === "-" && other?.isDifference === false;
    if (isOfTwo) currentUses().links.push([one.place, other.place]);
    else if (isSubtracted) currentUses().noteSpecial(0, source.place);
    return derive(source, { value, offset, isDifference: isSubtracted || source.isDifference });
  }
  unseal(one === undefined ? right : left, typeof value === "string" ? problems.conversion : problems.size);
  // The result stays sealed, so that the guess learns where it goes. A remainder is no epoch.
  const staysSealed = typeof value === "number" && operator !== "%";
  return staysSealed ? derive(source, { value, offset: 0, isDifference: false }) : value;
}

/** The offset of a result; `null` if it is neither an epoch nor a difference. */
function findOffset(operator: Computation, left: unknown, right: unknown): number | null {
  if (operator !== "+" && operator !== "-") return null;
  const sign = operator === "+" ? 1 : -1;
  const one = formOf(left);
  const other = formOf(right);
  if (one !== undefined && other !== undefined)
    return sign < 0 && !one.isDifference && !other.isDifference ? one.offset - other.offset : null;
  const constant = (one === undefined ? left : right) as number;
  // A far greater constant could make a term an unsafe integer.
  if (!Number.isInteger(constant) || Math.abs(constant) > 2 ** 32) return null;
  return one === undefined ? constant + sign * other!.offset : one.offset + sign * constant;
}

/** A value that is as true or false as the given one, and equal to it. */
export function testTruth(any: unknown): unknown {
  return isSealed(any) && compare("===", any, 0) ? 0 : any;
}
