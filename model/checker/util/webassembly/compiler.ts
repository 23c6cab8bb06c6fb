import { type Bytes, opcodes, unsigned } from "./encoding.ts";
import { ExpressionCompiler, elementOf, type Surroundings } from "./expressions.ts";
import { Reader } from "./reader.ts";

/** The code of a function, without its local variables. */
export interface CompiledFunction {
  readonly parameters: number;
  /** How many local variables it has besides the parameters. */
  readonly locals: number;
  readonly code: Bytes;
}

/**
 * Compiles a function on 32-bit integers from a small subset of JavaScript to WebAssembly code.
 *
 * @remarks
 * The text is `function name(a, b) {…}`. It may have `let` and `const` with a value, assignments as
 * statements, `if`, `for`, `while`, labels, `break`, `continue`, `return`, blocks, and all operators on
 * integers, with `Math.imul`, `Math.clz32` and the conditional operator. All values are signed 32-bit integers, and a
 * comparison gives 1 or 0. Each index of an array must lie within it: only tests check this. A sum with a number
 * is added to the address, so the rest of an index must not be negative.
 */
export function compileFunction(source: string, surroundings: Surroundings): CompiledFunction {
  return new FunctionCompiler(new Reader(source), surroundings).function();
}

/** A statement that `break` or `continue` can leave, by how many blocks were open when each of its two blocks began. */
interface Loop {
  readonly label: string | null;
  readonly break: number;
  readonly continue: number;
}

class FunctionCompiler extends ExpressionCompiler {
  readonly #loops: Loop[] = [];

  function(): CompiledFunction {
    this.reader.expect("function");
    this.reader.take();
    this.reader.expect("(");
    while (!this.reader.takes(")")) {
      this.declare(this.reader.take());
      this.reader.takes(",");
    }
    const parameters = this.variables;
    this.reader.expect("{");
    while (!this.reader.takes("}")) this.#statement(null);
    this.constant(0);
    return { parameters, locals: this.variables - parameters, code: this.code };
  }

  #statement(label: string | null): void {
    const first = this.reader.take();
    const isLabel = this.reader.next === ":" && /^\w+$/.test(first);
    if (isLabel) {
      this.reader.take();
      this.#statement(first);
    } else if (first === "{") this.#block();
    else if (first === "let" || first === "const") this.#declarations();
    else if (first === "if") this.#if();
    else if (first === "for") this.#for(label);
    else if (first === "while") this.#while(label);
    else if (first === "break" || first === "continue") this.#leave(first);
    else if (first === "return") {
      this.expression();
      this.code.push(opcodes.return);
      this.reader.expect(";");
    } else if (first !== ";") {
      this.reader.at--;
      this.#assignments();
      this.reader.expect(";");
    }
  }

  #block(): void {
    this.scopes.push(new Map());
    while (!this.reader.takes("}")) this.#statement(null);
    this.scopes.pop();
  }

  #declarations(): void {
    do {
      const name = this.reader.take();
      this.reader.expect("=");
      this.expression();
      this.code.push(opcodes.setLocal, ...unsigned(this.declare(name)));
    } while (this.reader.takes(","));
    this.reader.expect(";");
  }

  #if(): void {
    this.#condition();
    this.open(opcodes.if);
    this.#statement(null);
    if (this.reader.takes("else")) {
      this.code.push(opcodes.else);
      this.#statement(null);
    }
    this.close();
  }

  #while(label: string | null): void {
    this.#loop(label, () => this.#condition(), null);
  }

  #for(label: string | null): void {
    this.scopes.push(new Map());
    this.reader.expect("(");
    if (this.reader.takes("let")) this.#declarations();
    else if (!this.reader.takes(";")) {
      this.#assignments();
      this.reader.expect(";");
    }
    const condition = this.reader.next === ";" ? null : () => this.expression();
    const step = (): number => {
      this.reader.expect(";");
      const from = this.reader.at;
      for (let open = 1; open > 0; ) {
        const next = this.reader.take();
        open += next === "(" ? 1 : next === ")" ? -1 : 0;
      }
      return from;
    };
    this.#loop(label, condition, step);
    this.scopes.pop();
  }

  /** @param skipStep - skips the step of a `for`, and returns where it begins: it is compiled after the body */
  #loop(label: string | null, condition: (() => void) | null, skipStep: (() => number) | null): void {
    const isEndless = condition === null;
    this.open(opcodes.block);
    const end = this.openBlocks;
    this.open(opcodes.loop);
    const begin = this.openBlocks;
    if (!isEndless) {
      condition();
      this.code.push(opcodes.isZero, opcodes.branchIf, ...unsigned(this.openBlocks - end));
    }
    const step = skipStep?.() ?? null;
    this.open(opcodes.block);
    this.#loops.push({ label, break: end, continue: this.openBlocks });
    this.#statement(null);
    this.#loops.pop();
    this.close();
    if (step !== null) {
      const after = this.reader.at;
      this.reader.at = step;
      if (this.reader.next !== ")") this.#assignments();
      this.reader.at = after;
    }
    this.code.push(opcodes.branch, ...unsigned(this.openBlocks - begin));
    this.close();
    this.close();
  }

  #leave(how: "break" | "continue"): void {
    const label = this.reader.next === ";" ? null : this.reader.take();
    const loop = this.#loops.findLast((candidate) => label === null || candidate.label === label);
    if (loop === undefined) throw new Error(`Cannot compile "${how} ${label ?? ""}": there is no such loop.`);
    this.code.push(opcodes.branch, ...unsigned(this.openBlocks - loop[how]));
    this.reader.expect(";");
  }

  /** Assignments and calls, separated by commas. */
  #assignments(): void {
    do this.#assignment();
    while (this.reader.takes(","));
  }

  #assignment(): void {
    const name = this.reader.take();
    if (this.reader.next === "(") {
      this.call(name);
      this.code.push(opcodes.drop);
    } else if (this.reader.takes("[")) {
      const { array, offset } = this.address(name);
      const { load, store } = elementOf(array);
      const operator = this.reader.take();
      if (operator !== "=") {
        const place = unsigned(this.variables++);
        this.code.push(opcodes.teeLocal, ...place, opcodes.getLocal, ...place, load, 0, ...unsigned(offset));
      }
      this.expression();
      if (operator !== "=") this.code.push(this.operatorOf(operator));
      this.code.push(store, 0, ...unsigned(offset));
    } else {
      const variable = unsigned(this.variable(name));
      const operator = this.reader.take();
      if (operator !== "=") this.code.push(opcodes.getLocal, ...variable);
      if (operator === "++" || operator === "--") this.constant(1);
      else this.expression();
      if (operator !== "=") this.code.push(this.operatorOf(operator));
      this.code.push(opcodes.setLocal, ...variable);
    }
  }

  #condition(): void {
    this.reader.expect("(");
    this.expression();
    this.reader.expect(")");
  }
}
