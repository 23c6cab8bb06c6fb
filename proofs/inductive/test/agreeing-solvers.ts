import { installedSolver } from "../../../model/prover/solver/installed.ts";
import { installedProgram } from "../../../model/prover/solver/program.ts";
import type { Solver } from "../../../model/prover/solver/solver.ts";

/** On a busy machine, one solver must not run out of time before the other. */
const seconds = 500;

/**
 * Z3 from the package, and cvc5 if it is installed. Both get every question, and must give the same answer.
 *
 * @remarks
 * With INTERREGNUM_RUNTIMES=all a missing cvc5 is an error.
 */
export async function agreeingSolvers(): Promise<Solver> {
  const first = await installedSolver("z3-solver", seconds);
  const second =
    process.env["INTERREGNUM_RUNTIMES"] === "all"
      ? await installedSolver("cvc5", seconds)
      : installedProgram("cvc5", seconds);
  if (second === null) return first;
  return {
    name: `${first.name} and ${second.name}`,
    async solve(commands, constants) {
      const [solution, other] = await Promise.all([first.solve(commands, constants), second.solve(commands)]);
      if (solution.answer === other.answer) return solution;
      throw new Error(`${first.name} says ${solution.answer}, ${second.name} ${other.answer}:\n${commands.join("\n")}`);
    },
    close: () => first.close(),
  };
}
