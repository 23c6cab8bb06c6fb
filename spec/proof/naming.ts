import type { Variable } from "./formula.ts";

/** The names of the variables that are in use where a formula is written. */
export class Names {
  readonly #names = new Map<Variable, string>();

  /** Gives names to new variables while `write` runs: the first letter of their sort that is free. */
  within(variables: readonly Variable[], write: (names: readonly string[]) => string): string {
    const names = variables.map((variable) => {
      const name = this.#freeNameFor(variable);
      this.#names.set(variable, name);
      return name;
    });
    const text = write(names);
    for (const variable of variables) this.#names.delete(variable);
    return text;
  }

  of(variable: Variable): string {
    const name = this.#names.get(variable);
    if (name === undefined)
      throw new Error(`a ${variable.sort.name} is used where no quantifier and no action binds it`);
    return name;
  }

  #freeNameFor({ sort }: Variable): string {
    const used = new Set(this.#names.values());
    for (let round = 0; ; round++) {
      const name = sort.letters
        .map((letter) => (round === 0 ? letter : `${letter}${round}`))
        .find((one) => !used.has(one));
      if (name !== undefined) return name;
    }
  }
}
