/** Reads the text of a function token by token. */
const token =
  /\s*(0x[\da-f]+|\d+|[a-z_]\w*(?:\.\w+)?|>>>=|>>>|<<=|>>=|[!=]==|[<>&|]{2}|[-+]{2}|[-+*/%&|^<>]=|[-+*/%&|^<>=!~?:;,(){}[\]])/iy;

export class Reader {
  /** The number of the next token. It can be set to read a part again. */
  at = 0;
  readonly #tokens: string[] = [];

  constructor(source: string) {
    const text = source.trim();
    for (token.lastIndex = 0; token.lastIndex < text.length; ) {
      const from = token.lastIndex;
      const found = token.exec(text);
      if (found === null) throw new Error(`Cannot compile "${text.slice(from, from + 40)}".`);
      this.#tokens.push(found[1]!);
    }
  }

  /** The next token; empty at the end. */
  get next(): string {
    return this.#tokens[this.at] ?? "";
  }

  take(): string {
    const next = this.next;
    if (next === "") throw new Error("Cannot compile a text that ends too early.");
    this.at++;
    return next;
  }

  takes(expected: string): boolean {
    if (this.next !== expected) return false;
    this.at++;
    return true;
  }

  expect(expected: string): void {
    const found = this.take();
    if (found !== expected) throw new Error(`Cannot compile "${found}" where "${expected}" is expected.`);
  }
}
