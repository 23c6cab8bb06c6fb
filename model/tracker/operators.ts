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
 * | it is multiplied by a positive integer | `a * 3` | nothing: the result has another period |
 * | it is divided by a divisor of its period | `Math.floor(a / 3)` | the same |
 * | its remainder by such a divisor | `a % 3` | nothing: the result is plain, since the offset decides it |
 * | a text is added | `"term " + a` | nothing: the result is a sealed text |
 * | any other sum, product or operation on bits | `a + b`, `a << 8` | nothing: the result is opaque |
 * | anything else | `2 ** a` | an obstacle |
 *
 * Each comparison is also noted as a test. No epoch is negative. So `a >= 0` and `a > -1` are always true, and make no epoch
 * special. The same goes for a comparison with `Infinity` or `Number.MAX_SAFE_INTEGER`: see `beyondEpochs`.
 */
import { wishCommonPeriod, wishMultiple } from "./periods.ts";
import {
  currentUses,
  derive,
  deriveOpaque,
  type Form,
  formOf,
  isSealed,
  isSealedText,
  noteObstacle,
  peek,
  problems,
  type Sum,
  unseal,
} from "./sealed.ts";
import { writeText } from "./texts.ts";
import { beyondEpochs, mostPeriod } from "./values.ts";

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
  // A logger may ask whether it has got a text at all.
  const asksForNothing = !(operator in mirrored) && ((left ?? null) === null || (right ?? null) === null);
  if (asksForNothing || (typeof left !== "object" && typeof right !== "object"))
    return comparisons[operator](left as number, right as number);
  const one = formOf(left);
  const other = formOf(right);
  if (one !== undefined && other !== undefined) noteComparison(one, operator, other);
  else if (one !== undefined) noteConstant(one, operator, right);
  else if (other !== undefined) noteConstant(other, mirrored[operator] ?? operator, left);
  return comparisons[operator]((one?.value ?? left) as number, (other?.value ?? right) as number);
}

const mirrored: Readonly<Partial<Record<Comparison, Comparison>>> = { "<": ">", "<=": ">=", ">": "<", ">=": "<=" };

function noteComparison(one: Form, operator: Comparison, other: Form): void {
  const difference = subtract(one, other);
  if (difference === null) noteObstacle(problems.distance, one.place);
  else noteBorder({ ...one, ...difference }, operator, 0);
}

/** Notes the comparison of a sealed number, on the left, with a plain value. */
function noteConstant(form: Form, operator: Comparison, plain: unknown): void {
  // These have the same answer for every number.
  if (plain === undefined || (typeof plain !== "number" && (operator === "===" || operator === "!=="))) return;
  if (typeof plain !== "number" && typeof plain !== "boolean" && plain !== null) {
    noteObstacle(problems.conversion, form.place);
    return;
  }
  const constant = Number(plain);
  if (Math.abs(constant) < beyondEpochs) noteBorder(form, operator, constant);
}

/** Notes the epochs, or the differences, between which the answer of a comparison changes. */
function noteBorder(form: Form, operator: Comparison, constant: number): void {
  const { period, offset, minus, place } = form;
  const uses = currentUses();
  if (!Number.isInteger(offset)) uses.noteObstacle(problems.size, place);
  const findMost = (highest: number): number => Math.floor((highest - offset) / period);
  const below = findMost(Math.ceil(constant) - 1);
  const upTo = findMost(Math.floor(constant));
  const isEquality = !(operator in mirrored);
  // No epochs give that number.
  if (isEquality && below === upTo) return;
  const most = operator === "<" || operator === ">=" ? below : upTo;
  if (!isEquality || !uses.noteTest(form, below)) uses.noteTest(form, most);
  if (minus === 0) uses.noteSpecial(most, place);
  else uses.noteReach(Math.floor(Math.abs(constant - offset) / period), place);
}

/** The result of an arithmetic operator, for any values. */
export function compute(
  operator: "+" | "-" | "*" | "/" | "%" | "**" | "&" | "|" | "^" | "<<" | ">>" | ">>>",
  left: unknown,
  right: unknown,
): unknown {
  if (!isSealed(left) && !isSealed(right)) return computations[operator](left as number, right as number);
  if (operator === "+" && [left, right].some((one) => typeof one === "string" || isSealedText(one)))
    return writeText([left, right], ([start, end]) => (start as string) + (end as string));
  const one = peek(left);
  const other = peek(right);
  const operands = [one, other].filter((form) => form !== undefined);
  const value = computations[operator]((one?.value ?? left) as number, (other?.value ?? right) as number);
  // In `self + round * 3`, the result belongs with the round.
  const source = other !== undefined && (one === undefined || one.place.role === "process") ? other : one!;
  const sum = findSum(operator, one ?? left, other ?? right, source);
  if (sum !== null && operands.every(({ problem }) => problem === undefined))
    return operator === "%" ? value : derive(source, value as number, sum);
  // Any other result might become NaN, which a list or a set finds without reading it.
  const isInteger = !["/", "%", "**"].includes(operator) && [left, right].every(isIntegerOperand);
  if (!isInteger)
    unseal(one === undefined ? right : left, typeof value === "string" ? problems.conversion : problems.size);
  // The guess learns from a sealed result where it goes. A remainder is no epoch.
  return typeof value === "number" && operator !== "%" ? deriveOpaque(source, value, operands) : value;
}

function isIntegerOperand(any: unknown): boolean {
  return Number.isSafeInteger(any) || (isSealed(any) && !isSealedText(any));
}

/**
 * The result as a sum; `null` if it is none. For a remainder, only that answer counts.
 *
 * @param left - a form, or a plain value. So is `right`
 * @param source - one of the two that is a form
 */
function findSum(operator: Computation, left: unknown, right: unknown, source: Form): Sum | null {
  const constant = left === source ? right : left;
  if (isForm(constant)) return operator === "-" ? subtract(left as Form, right as Form) : null;
  const { period, plus, minus, offset, place } = source;
  // A far greater constant could make a term an unsafe integer.
  if (typeof constant !== "number" || !Number.isInteger(constant) || Math.abs(constant) > 2 ** 32) return null;
  if (!Number.isInteger(offset)) return null;
  if (operator === "+") return { ...source, offset: offset + constant };
  if (operator === "-" && left === source) return { ...source, offset: offset - constant };
  if (operator === "-") {
    if (minus === 0) currentUses().noteSpecial(0, place);
    return { period, plus: minus, minus: plus, offset: constant - offset };
  }
  if (constant < 1) return null;
  if (operator === "*" && period * constant <= mostPeriod)
    return { plus, minus, period: period * constant, offset: offset * constant };
  return (operator === "/" || operator === "%") && left === source ? divide(source, operator, constant) : null;
}

function isForm(any: unknown): any is Form {
  return typeof any === "object" && (any as Partial<Form> | null)?.call === currentUses();
}

function divide(form: Form, operator: "/" | "%", divisor: number): Sum | null {
  const { period, plus, minus, offset, place } = form;
  if (minus > 0) return null;
  if (period % divisor !== 0) {
    currentUses().noteObstacle(problems.size, place, { wish: wishMultiple(form, divisor) });
    return null;
  }
  // The remainder of a negative number is negative. Within one period, that happens only in the epoch 0.
  if (operator === "%" && offset < -period) return null;
  if (operator === "%" && offset < 0) noteBorder(form, "<", 0);
  return { plus, minus, period: period / divisor, offset: offset / divisor };
}

/** The difference of two epochs; `null` if they are none, or have different periods. */
function subtract(one: Form, other: Form): Sum | null {
  const uses = currentUses();
  if (one.place !== other.place) uses.links.push([one.place, other.place]);
  if (one.minus > 0 || other.minus > 0 || ![one.offset, other.offset].every(Number.isInteger)) return null;
  if (one.period === other.period)
    return { period: one.period, plus: one.plus, minus: other.plus, offset: one.offset - other.offset };
  uses.noteObstacle(problems.size, one.place, { wish: wishCommonPeriod(one, other) });
  return null;
}

/** The result of `Math.floor` or one of its kin, for a sealed number. Only its offset can be a fraction. */
export function round(way: "ceil" | "floor" | "round" | "trunc", number: unknown): unknown {
  const form = formOf(number)!;
  if (Number.isInteger(form.offset)) return derive(form, Math[way](form.value as number));
  // Towards 0, a negative number is rounded up.
  if (way === "trunc" && form.offset < 0) unseal(number);
  return derive(form, Math[way](form.value as number), { ...form, offset: Math[way](form.offset) });
}

/** A value that is as true or false as the given one, and equal to it. */
export function testTruth(any: unknown): unknown {
  return isSealed(any) && !isSealedText(any) && compare("===", any, 0) ? 0 : any;
}
