/** Finds a solver on this machine. */

import { InputError } from "../../checker/index.ts";
import { describeWrongVersion } from "../../output/optional-packages.ts";
import { packagedZ3 } from "./packaged-z3.ts";
import { installedProgram } from "./program.ts";
import { type Solver, usualSeconds } from "./solver.ts";

/** The solvers that can be used, in the order in which they are looked for. */
export const solverNames: readonly ["z3-solver", "z3", "cvc5"] = ["z3-solver", "z3", "cvc5"];

/** The name of a solver: a package, or a program on the path. */
export type SolverName = (typeof solverNames)[number];

const remedy =
  "Install the package z3-solver (npm install --save-dev z3-solver), or the program z3 or cvc5 from your distribution.";

/**
 * Opens a solver; the first that is installed if none is named.
 *
 * @param seconds - the time limit for one question
 * @throws InputError `solver-missing` if it is not installed
 */
export async function installedSolver(name?: SolverName, seconds: number = usualSeconds): Promise<Solver> {
  const wrong = describeWrongVersion("z3-solver", import.meta.url);
  for (const wanted of name === undefined ? solverNames : [name]) {
    if (wanted === "z3-solver" && wrong !== null) continue;
    const solver = wanted === "z3-solver" ? await packaged(seconds) : installedProgram(wanted, seconds);
    if (solver !== null) return solver;
  }
  const what = name === undefined ? "there is no solver on this machine" : `the solver ${name} is not installed`;
  const why = wrong !== null && (name ?? "z3-solver") === "z3-solver" ? `: ${wrong}` : "";
  throw new InputError("solver-missing", `prove: ${what}${why}\n${remedy}`);
}

async function packaged(seconds: number): Promise<Solver | null> {
  try {
    return await packagedZ3(seconds);
  } catch (error) {
    if ((error as { readonly code?: unknown }).code === "ERR_MODULE_NOT_FOUND") return null;
    throw error;
  }
}
