import { opcodes, signed, unsigned } from "./encoding.ts";
import type { Reader } from "./reader.ts";

/** An array in memory that a function reads and writes by name. */
export interface ArrayInMemory {
  readonly kind: ArrayKind;
  /** Where it begins, in bytes: a number, or the name of the variable that has it. */
  readonly at: number | string;
}

export type ArrayKind = "int32" | "uint16" | "uint8";

/** By kind: how far an index is shifted to give bytes, and the instructions that read and write an element. */
const arrayKinds: Readonly<
  Record<ArrayKind, { readonly shift: number; readonly load: number; readonly store: number }>
> = {
  int32: { shift: 2, load: opcodes.load32, store: opcodes.store32 },
  uint16: { shift: 1, load: opcodes.load16, store: opcodes.store16 },
  uint8: { shift: 0, load: opcodes.load8, store: opcodes.store8 },
};

/** What the text of a function may use besides its own variables. */
export interface Surroundings {
  readonly arrays: Readonly<Record<string, ArrayInMemory>>;
  /** The functions that it may call. */
  readonly calls: readonly string[];
}

/**
 * If the calls include this name, that function is called before each access to an array: see {@link AccessCheck}. No
 * text can call it, since it is no token.
 */
export const accessCheckName = "check access";

/**
 * Throws if an access is out of bounds.
 *
 * @param array - the position of the array among the arrays of the function
 * @param at - where the code takes the array to begin, in bytes
 * @param index - the index, without `added`
 * @param added - a number at the end of the index, which is added to the address
 */
export type AccessCheck = (array: number, at: number, index: number, added: number) => void;

/** The binary operators with how strongly they bind, and their instructions. Two of them are not one instruction. */
const operators: ReadonlyMap<string, readonly [strength: number, instruction: number]> = new Map([
  ["||", [1, 0]],
  ["&&", [2, 0]],
  ["|", [3, opcodes.or]],
  ["^", [4, opcodes.xor]],
  ["&", [5, opcodes.and]],
  ["===", [6, opcodes.equal]],
  ["!==", [6, opcodes.different]],
  ["<", [7, opcodes.less]],
  [">", [7, opcodes.greater]],
  ["<=", [7, opcodes.atMost]],
  [">=", [7, opcodes.atLeast]],
  ["<<", [8, opcodes.shiftLeft]],
  [">>", [8, opcodes.shiftSigned]],
  [">>>", [8, opcodes.shiftUnsigned]],
  ["+", [9, opcodes.add]],
  ["-", [9, opcodes.subtract]],
  ["*", [10, opcodes.multiply]],
  ["/", [10, opcodes.divide]],
  ["%", [10, opcodes.remainder]],
]);

/** The instructions that read and write an element of an array. */
export function elementOf({ kind }: ArrayInMemory): { readonly load: number; readonly store: number } {
  return arrayKinds[kind];
}

/** Compiles expressions. */
export class ExpressionCompiler {
  readonly code: number[] = [];
  /** How many blocks are open. */
  openBlocks = 0;
  protected readonly reader: Reader;
  readonly #surroundings: Surroundings;
  /** The variables of each enclosing block, by name. */
  protected readonly scopes: Map<string, number>[] = [new Map()];
  protected variables = 0;
  /** The last sum with a number: where its right side begins, where it ends, and the number. */
  #sum = { from: 0, to: -1, number: 0 };

  constructor(reader: Reader, surroundings: Surroundings) {
    this.reader = reader;
    this.#surroundings = surroundings;
  }

  /** The instruction of an operator such as `+=` or `++`. */
  operatorOf(assignment: string): number {
    const found = operators.get(assignment.slice(0, -1));
    if (found === undefined) throw new Error(`Cannot compile "${assignment}".`);
    return found[1];
  }

  expression(): void {
    this.#binary(1);
    if (!this.reader.takes("?")) return;
    this.open(opcodes.if, opcodes.integer);
    this.expression();
    this.reader.expect(":");
    this.code.push(opcodes.else);
    this.expression();
    this.close();
  }

  /** An expression of operators that bind at least so strongly. */
  #binary(weakest: number): void {
    this.#unary();
    for (;;) {
      const operator = this.reader.next;
      const [strength, instruction] = operators.get(operator) ?? [0, 0];
      if (strength < weakest) return;
      this.reader.take();
      if (instruction === 0) {
        this.#logical(operator === "||", strength);
        continue;
      }
      const from = this.code.length;
      const number = Number(this.reader.next);
      this.#binary(strength + 1);
      const isNumber = Number.isInteger(number) && this.code.length === from + 1 + signed(number).length;
      this.code.push(instruction);
      if (operator === "+" && isNumber) this.#sum = { from, to: this.code.length, number };
    }
  }

  /** The right side of `||` or `&&`, which is only evaluated if it decides. */
  #logical(isOr: boolean, strength: number): void {
    this.open(opcodes.if, opcodes.integer);
    if (isOr) this.constant(1);
    else this.#binary(strength + 1);
    this.code.push(opcodes.else);
    if (isOr) this.#binary(strength + 1);
    else this.constant(0);
    this.close();
  }

  #unary(): void {
    const first = this.reader.take();
    if (first === "(") {
      this.expression();
      this.reader.expect(")");
    } else if (first === "!") {
      this.#unary();
      this.code.push(opcodes.isZero);
    } else if (first === "Math.clz32") {
      this.#unary();
      this.code.push(opcodes.leadingZeros);
    } else if (first === "~" || first === "-") {
      this.constant(first === "~" ? -1 : 0);
      this.#unary();
      this.code.push(first === "~" ? opcodes.xor : opcodes.subtract);
    } else if (/^\d/.test(first)) this.constant(Number(first));
    else if (first === "Math.imul") {
      this.reader.expect("(");
      this.expression();
      this.reader.expect(",");
      this.expression();
      this.reader.expect(")");
      this.code.push(opcodes.multiply);
    } else if (this.reader.next === "(") this.call(first);
    else if (this.reader.takes("[")) {
      const { array, offset } = this.address(first);
      this.code.push(arrayKinds[array.kind].load, 0, ...unsigned(offset));
    } else this.code.push(opcodes.getLocal, ...unsigned(this.variable(first)));
  }

  call(name: string): void {
    const number = this.#surroundings.calls.indexOf(name);
    if (number < 0) throw new Error(`Cannot compile "${name}()": there is no such function.`);
    this.reader.expect("(");
    while (!this.reader.takes(")")) {
      this.expression();
      this.reader.takes(",");
    }
    this.code.push(opcodes.call, ...unsigned(number));
  }

  /** The address of an element, without a constant offset. The name of its array and `[` have been taken. */
  address(name: string): { readonly array: ArrayInMemory; readonly offset: number } {
    const array = this.#surroundings.arrays[name];
    if (array === undefined) throw new Error(`Cannot compile "${name}[…]": there is no such array.`);
    this.expression();
    this.reader.expect("]");
    const { shift } = arrayKinds[array.kind];
    const added = this.#takeAddedNumber();
    const offset = (typeof array.at === "number" ? array.at : 0) + (added << shift);
    this.#checkAccess(name, array, added);
    if (shift > 0) {
      this.constant(shift);
      this.code.push(opcodes.shiftLeft);
    }
    if (typeof array.at === "string") {
      this.code.push(opcodes.getLocal, ...unsigned(this.variable(array.at)), opcodes.add);
    }
    return { array, offset };
  }

  /** If the code ends with the addition of a number, removes it and returns the number. Otherwise returns 0. */
  #takeAddedNumber(): number {
    const { from, to, number } = this.#sum;
    if (to !== this.code.length) return 0;
    this.code.length = from;
    // Other code may grow to the same length.
    this.#sum.to = -1;
    return number;
  }

  /** Passes the index on the stack to the {@link AccessCheck}, if there is one. The stack stays the same. */
  #checkAccess(name: string, { at }: ArrayInMemory, added: number): void {
    const { arrays, calls } = this.#surroundings;
    const check = calls.indexOf(accessCheckName);
    if (check < 0) return;
    const index = unsigned(this.variables++);
    this.code.push(opcodes.teeLocal, ...index);
    this.constant(Object.keys(arrays).indexOf(name));
    if (typeof at === "number") this.constant(at);
    else this.code.push(opcodes.getLocal, ...unsigned(this.variable(at)));
    this.code.push(opcodes.getLocal, ...index);
    this.constant(added);
    this.code.push(opcodes.call, ...unsigned(check), opcodes.drop);
  }

  constant(value: number): void {
    this.code.push(opcodes.constant, ...signed(value | 0));
  }

  open(kind: number, result: number = opcodes.nothing): void {
    this.code.push(kind, result);
    this.openBlocks++;
  }

  close(): void {
    this.code.push(opcodes.end);
    this.openBlocks--;
  }

  declare(name: string): number {
    this.scopes.at(-1)!.set(name, this.variables);
    return this.variables++;
  }

  variable(name: string): number {
    const scope = this.scopes.findLast((candidate) => candidate.has(name));
    if (scope === undefined) throw new Error(`Cannot compile "${name}": there is no such variable.`);
    return scope.get(name)!;
  }
}
