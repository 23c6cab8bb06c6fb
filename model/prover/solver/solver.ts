/** The answer of a solver: whether all commands can be true together. */
export type Answer = "unsat" | "sat" | "unknown";

/** The answer, and the values of constants. */
export interface Solution {
  readonly answer: Answer;
  /** If the answer is `sat`: the values of the constants that were asked for. */
  readonly values: ReadonlyMap<string, boolean>;
}

/** The time limit for one question. The answer is then `unknown`. */
export const usualSeconds = 60;

/** Decides whether commands can all be true. */
export interface Solver {
  readonly name: string;
  /**
   * @param commands - SMT-LIB commands without `set-logic` and `check-sat`
   * @param constants - the Boolean constants whose values are wanted
   */
  solve(commands: readonly string[], constants?: readonly string[]): Promise<Solution>;
  /** Ends its threads. Without this the program does not end. */
  close(): Promise<void>;
}

/** The lines that start with the name of a constant and end with its value. */
export function valuesIn(text: string, constants: readonly string[]): ReadonlyMap<string, boolean> {
  const found = [...text.matchAll(/([\w.!-]+)(?: -> | )(true|false)\b/g)].map(
    ([, name, value]) => [name!, value === "true"] as const,
  );
  const values = new Map(found);
  // A solver may leave out constants whose values do not matter.
  return new Map(constants.map((name) => [name, values.get(name) ?? false]));
}
