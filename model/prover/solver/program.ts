/** Solvers that are installed as programs. */
import { spawn, spawnSync } from "node:child_process";
import { mostSteps } from "./packaged-z3.ts";
import { type Solution, type Solver, usualSeconds, valuesIn } from "./solver.ts";

/** The programs that can be used, each with the arguments that make it read SMT-LIB from its standard input. */
const programs: Readonly<Record<"z3" | "cvc5", readonly string[]>> = {
  z3: ["-in", "-smt2", `rlimit=${mostSteps}`],
  // Without the search for finite models, it never answers that something is satisfiable.
  cvc5: ["--lang=smt2", "--finite-model-find", `--rlimit-per=${mostSteps}`, "--produce-models", "-"],
};

/** The name of a program that is a solver. */
export type ProgramName = "z3" | "cvc5";

/** The solver, or `null` if it is not on the path. */
export function installedProgram(name: ProgramName, seconds: number = usualSeconds): Solver | null {
  const found = spawnSync(name, ["--version"], { stdio: "ignore" });
  if (found.error !== undefined || found.status !== 0) return null;
  const solve = async (commands: readonly string[], constants: readonly string[] = []): Promise<Solution> => {
    const question = ["(set-logic UF)", ...commands, "(check-sat)"];
    const asked = constants.length === 0 ? [] : [`(get-value (${constants.join(" ")}))`];
    const text = await answerOf(name, [...question, ...asked, ""].join("\n"), seconds);
    const [answer] = text.split("\n", 1);
    if (answer === "sat") return { answer, values: valuesIn(text, constants) };
    if (answer === "unsat" || answer === "unknown") return { answer, values: new Map() };
    throw new Error(`${name} does not understand a condition: ${text.slice(0, 300)}`);
  };
  return { name, solve, close: async () => {} };
}

/** What the program prints when it reads this text; `unknown` if it takes too long. */
function answerOf(name: ProgramName, text: string, seconds: number): Promise<string> {
  return new Promise((resolve, reject) => {
    const child = spawn(name, programs[name], { stdio: ["pipe", "pipe", "ignore"] });
    const limit = setTimeout(() => child.kill("SIGKILL"), seconds * 1000);
    let printed = "";
    child.stdout.setEncoding("utf8").on("data", (part: string) => {
      printed += part;
    });
    child.on("error", reject).on("close", () => {
      clearTimeout(limit);
      resolve(child.killed ? "unknown" : printed);
    });
    // A solver that gives up early stops reading. Its output says why.
    child.stdin.on("error", () => {});
    child.stdin.end(text);
  });
}
