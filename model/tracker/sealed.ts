/**
 * Sealed numbers, and all that the tracked copy may do with them.
 *
 * The tracked copy gets a *sealed number* in place of each epoch. That is an object which shows nothing of its value. The
 * copy's operators come here, so every use of an epoch is either understood and noted in {@link Uses}, or is an *obstacle*.
 *
 * A sealed number is one of two things, times a known *period* and plus a known *offset*:
 *
 * - an epoch of the call's input, as in `state.term + 1`;
 * - the difference of two such epochs, as in the comparison function `(a, b) => a - b`.
 *
 * The period is 1, unless the code packs a process into its epochs. In a place with the period 3, the ballot 14 is the
 * epoch 4 with the offset 2. So the searches abstract only from the 4, and the remainder stays an ordinary number.
 *
 * Another integer, such as `term << 8`, is *opaque*: it may be passed on, but to read it or to return it is an obstacle. So is
 * a text that contains a sealed number: see `texts.ts`.
 *
 * **Invariant.** A call without an obstacle takes the same path with any other epochs, under two conditions. The epochs up
 * to `special` stay as they are. And the difference of any two, the special ones included, stays the same, or it is above
 * `reach` before and after.
 *
 * **Example.** `message.term > state.term + 1` compares offsets of 0 and 1. Its answer can change between the differences 1
 * and 2, but no further, so `reach` is 1. `term === 0` makes 0 special. `term % 3` needs the period 3.
 *
 * The call goes on after an obstacle, with the plain number. An exception would be of no use: the protocol may catch it.
 */
import type { Place } from "./places.ts";

/** The number `period * (plus - minus) + offset`. The epochs of the input count from 1, and 0 stands for none. */
export interface Sum {
  readonly period: number;
  readonly plus: number;
  readonly minus: number;
  /** Only a division makes it a fraction. */
  readonly offset: number;
}

/** What a sealed number stands for. */
export interface Form extends Sum {
  /** A sealed text has a string here. */
  readonly value: number | string;
  /** Set if it is opaque: the problem of the obstacle. Its sum then means nothing. */
  readonly problem?: string | undefined;
  /** Where its epoch was in the input. */
  readonly place: Place;
  /** The uses of the call that has made it. */
  readonly call: Uses;
  /** Where it was computed, if its call is located. */
  readonly stack?: string | undefined;
}

/** A use that the tracker cannot follow. */
export interface Obstacle {
  /** Follows the expression in a sentence. */
  readonly problem: string;
  /** Where the epoch came from, if one is involved. */
  readonly place?: Place | undefined;
  readonly stack?: string | undefined;
  /** Set if the use could be followed with a longer period. */
  readonly wish?: Wish | undefined;
}

/** The period of a place should be multiplied by a factor. */
export interface Wish {
  readonly place: Place;
  readonly factor: number;
  /** Whether the code divides by it. Otherwise the place meets one with a longer period. */
  readonly isDivisor: boolean;
}

/** What a comparison has found out about the epochs of the input: whether `plus - minus <= most`. See {@link Sum}. */
export interface Test {
  readonly plus: number;
  readonly minus: number;
  readonly most: number;
  readonly isTrue: boolean;
}

/** The problems of obstacles that involve an epoch. */
export const problems = {
  size: "depends on the size of a term",
  distance: "depends on the distance between two terms",
  conversion: "uses a term as a text, a key or an amount",
  wrapped: "gets a term from the valueOf or toString of an object",
  kept: "uses a term that a variable of the module has kept from an earlier call",
} as const;

/** The limits of the graph: each of these multiplies its states. */
export interface Tolerance {
  readonly special: number;
  readonly reach: number;
  /** The only problems that count as obstacles; all by default. */
  readonly problems?: readonly string[];
}

/** What one call has done with its epochs. */
export class Uses {
  /** The highest epoch that a constant tells apart from higher ones; -1 if there is none. */
  special = -1;
  /** The greatest difference of two epochs that a comparison tells apart from greater ones. */
  reach = 0;
  /** The greatest offset of an epoch in the result. */
  raise = 0;
  /** The epochs of the input, in the order in which they were sealed. */
  readonly epochs: number[] = [];
  /** In their order. Any epochs that pass the same tests take the same path. */
  readonly tests: Test[] = [];
  /** Whether the user's code has asked if two equal objects of its input are one: see `copy/identity.ts`. */
  hasComparedObjects = false;
  /** The first one. */
  obstacle: Obstacle | null = null;
  /** The pairs of places whose numbers were compared, or copied from one to the other. */
  readonly links: (readonly [Place, Place])[] = [];
  readonly #tolerance: Tolerance;
  readonly #isLocated: boolean;

  /** @param isLocated - whether stacks are kept. That is slow, so a call is only repeated with it after an obstacle */
  constructor(tolerance: Tolerance, isLocated = false) {
    this.#tolerance = tolerance;
    this.#isLocated = isLocated;
  }

  noteSpecial(epoch: number, place: Place): void {
    this.special = Math.max(this.special, epoch);
    if (epoch > this.#tolerance.special) this.noteObstacle(problems.size, place);
  }

  noteReach(difference: number, place: Place): void {
    this.reach = Math.max(this.reach, difference);
    if (difference > this.#tolerance.reach) this.noteObstacle(problems.distance, place);
  }

  /** Notes whether `plus - minus <= most` for the epochs of this call, and returns that. */
  noteTest({ plus, minus }: Sum, most: number): boolean {
    const isTrue = (this.epochs[plus - 1] ?? 0) - (this.epochs[minus - 1] ?? 0) <= most;
    if (plus !== minus) this.tests.push({ plus, minus, most, isTrue });
    return isTrue;
  }

  noteObstacle(problem: string, place?: Place, { stack, wish }: Pick<Obstacle, "stack" | "wish"> = {}): void {
    if (this.#tolerance.problems?.includes(problem) === false) return;
    this.obstacle ??= { problem, place, stack: stack ?? this.takeStack(), wish };
  }

  takeStack(): string | undefined {
    if (!this.#isLocated) return undefined;
    const usual = Error.stackTraceLimit;
    // A library of patterns can put many frames between the user's line and the comparison.
    Error.stackTraceLimit = 100;
    const { stack } = new Error();
    Error.stackTraceLimit = usual;
    return stack;
  }
}

const forms = new WeakMap<object, Form>();

/** The uses of the call that is running. */
let running = new Uses({ special: 0, reach: 0 });

/** Notes in `uses` what a function does with sealed numbers. */
export function noteUses<T>(uses: Uses, call: () => T): T {
  const before = running;
  running = uses;
  try {
    return call();
  } finally {
    running = before;
  }
}

/** Notes an obstacle in the call that is running. */
export function noteObstacle(problem: string, place?: Place): void {
  running.noteObstacle(problem, place);
}

/** A number of the input of the call that is running, from a place of epochs with this period. */
export function seal(value: number, place: Place, period = 1): object {
  const plus = running.epochs.push(Math.floor(value / period));
  return create({ value, period, plus, minus: 0, offset: value % period, place, call: running });
}

/** A number of the input that is made of epochs in an unknown way. */
export function sealOpaque(value: number, place: Place): object {
  return create({ value, problem: problems.size, period: 1, plus: 0, minus: 0, offset: 0, place, call: running });
}

/** Whether a value is a sealed number or a sealed text. */
export function isSealed(any: unknown): boolean {
  return typeof any === "object" && forms.has(any as object);
}

/** What a value stands for; `undefined` unless it is sealed. For an opaque one, this is an obstacle. */
export function formOf(any: unknown): Form | undefined {
  const form = peek(any);
  if (form?.problem !== undefined) running.noteObstacle(form.problem, form.place, { stack: form.stack });
  return form;
}

/** The same without that obstacle, for a use that does not read the value. */
export function peek(any: unknown): Form | undefined {
  const form = typeof any === "object" ? forms.get(any as object) : undefined;
  if (form !== undefined && form.call !== running) noteObstacle(problems.kept, form.place);
  return form;
}

export function isSealedText(any: unknown): boolean {
  return typeof any === "object" && typeof forms.get(any as object)?.value === "string";
}

/** A value as a plain one, for a use that is not followed. */
export function unseal(any: unknown, problem: string = problems.size): unknown {
  const form = formOf(any);
  if (form === undefined) return any;
  noteObstacle(form.minus > 0 ? problems.distance : problem, form.place);
  return form.value;
}

/** The result of an operation on a sealed number. */
export function derive(from: Form, value: number | string, { period, plus, minus, offset }: Sum = from): object {
  const { place } = from;
  const problem = typeof value === "string" ? problems.conversion : from.problem;
  return create({ value, problem, period, plus, minus, offset, place, call: running, stack: running.takeStack() });
}

/**
 * A result that no sum describes. It names the first operation that was not followed.
 *
 * @param operands - the forms of the sealed ones
 */
export function deriveOpaque(from: Form, value: number, operands: readonly Form[]): object {
  const own = { problem: operands[0]!.minus > 0 ? problems.distance : problems.size, stack: running.takeStack() };
  const { problem, stack } = operands.find((form) => form.problem !== undefined) ?? own;
  return create({ ...from, value, problem, stack, call: running });
}

/** The uses of the call that is running. */
export function currentUses(): Uses {
  return running;
}

function create(form: Form): object {
  const sealed = new Proxy(emptyTarget, traps);
  forms.set(sealed, form);
  return sealed;
}

const emptyTarget: object = Object.create(null) as object;

function refuseAsObject(): never {
  noteObstacle(problems.conversion);
  throw new TypeError("a term is used as an object");
}

/** The methods that only make a text of a number, or another text of a text. */
const writingMethods: readonly unknown[] = ["toString", "toFixed", "padStart", "padEnd", "toLowerCase", "toUpperCase"];

/** JavaScript asks an object for `Symbol.toPrimitive` before it converts it. So every conversion ends in `get`. */
const traps: ProxyHandler<object> = {
  get(_target, key, sealed) {
    const form = peek(sealed);
    // An object that inherits from a sealed number is none itself.
    if (form === undefined) return refuseAsObject();
    const isText = typeof form.value === "string";
    // Libraries such as Immer ask any value for their marks, and then ask its class. No number has them, and nor has its class.
    if (key === "constructor" && !isText) return classOfNumbers;
    const isIndex = isText && typeof key === "string" && /^\d+$/.test(key);
    const isConversion = key === Symbol.toPrimitive || key === Symbol.toStringTag;
    if (!(key in Object(form.value)) && !isIndex && !isConversion) return undefined;
    const part: unknown = Reflect.get(Object(form.value) as object, key);
    if (writingMethods.includes(key))
      return (...given: unknown[]) => derive(form, Reflect.apply(part as () => string, form.value, given));
    const value = unseal(sealed, problems.conversion);
    if (key === Symbol.toPrimitive) return () => value;
    return typeof part === "function" ? part.bind(value) : part;
  },
  // For `instanceof`, which is false of every number.
  getPrototypeOf: () => null,
  set: refuseAsObject,
  has: refuseAsObject,
  deleteProperty: refuseAsObject,
  defineProperty: refuseAsObject,
  getOwnPropertyDescriptor: refuseAsObject,
  ownKeys: refuseAsObject,
  isExtensible: refuseAsObject,
  preventExtensions: refuseAsObject,
  setPrototypeOf: refuseAsObject,
};

let classOfNumbers: unknown = Number;

/** Each realm has its own `Number`. Call this before a call in that realm. */
export function setClassOfNumbers(ofRealm: unknown): void {
  classOfNumbers = ofRealm;
}
