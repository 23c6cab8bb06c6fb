/** Lets `await using` close the participants of all hosts. */

/**
 * The method that `await using` calls, if your TypeScript knows `Symbol.asyncDispose`. Otherwise the type is empty, so
 * a program without the library `esnext.disposable` still compiles.
 */
export type ClosedByUsing = {
  [Key in SymbolConstructor extends { readonly asyncDispose: infer Known extends symbol }
    ? Known
    : never]: () => Promise<void>;
};

/** Where the runtime lacks the symbol, esbuild and Babel look for the registered one. */
const asyncDispose: symbol = Reflect.get(Symbol, "asyncDispose") ?? Symbol.for("Symbol.asyncDispose");

/** The base of a class whose `close` is called at the end of a block with `await using`. */
export const Closable = class {
  async [asyncDispose](this: { close(): Promise<void> }): Promise<void> {
    await this.close();
  }
} as new () => ClosedByUsing;
