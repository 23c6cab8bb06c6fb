/** Z3 from the package `z3-solver`, which runs it as WebAssembly. */
import { type Solution, type Solver, valuesIn } from "./solver.ts";

/** The number of solver steps after which a condition is undecided. Unlike time, it does not depend on the machine. */
export const mostSteps = 100_000_000;

/** Loads the package. Rejects if it is not installed. */
export async function packagedZ3(seconds: number): Promise<Solver> {
  const { init, killThreads } = await import("z3-solver");
  const { Z3: z3, em: module } = await init();

  // Each question needs its own context. `eval_smtlib2_string` mixes questions up: it passes a text to
  // another thread and frees it before that thread has read it.
  const solve = async (commands: readonly string[], constants: readonly string[] = []): Promise<Solution> => {
    const config = z3.mk_config();
    z3.set_param_value(config, "rlimit", String(mostSteps));
    const context = z3.mk_context(config);
    z3.del_config(config);
    const solver = z3.mk_solver(context);
    z3.solver_inc_ref(context, solver);
    // Z3 forgets an interruption that comes before it has begun, so it is repeated.
    const limit = setInterval(() => z3.interrupt(context), seconds * 1000);
    try {
      z3.solver_from_string(context, solver, commands.join("\n"));
      const code = z3.get_error_code(context);
      if (code !== 0) throw new Error(`Z3 does not understand a condition: ${z3.get_error_msg(context, code)}`);
      const result = await z3.solver_check(context, solver);
      if (result !== 1) return { answer: result === -1 ? "unsat" : "unknown", values: new Map() };
      const model = z3.model_to_string(context, z3.solver_get_model(context, solver));
      return { answer: "sat", values: valuesIn(model, constants) };
    } finally {
      clearInterval(limit);
      z3.solver_dec_ref(context, solver);
      z3.del_context(context);
    }
  };
  return { name: "z3-solver", solve, close: () => killThreads(module) };
}
