/** Runs the command that was typed, and explains errors. */

import type { StepError } from "../checker/index.ts";
import { InputError } from "../checker/util/errors.ts";
import { findAlgorithmName } from "../output/text/aliases.ts";
import { abridge, insteadOf, printable } from "../output/text/words.ts";
import type { Command, Context } from "./options/command.ts";
import { unexpected } from "./process/last-resort.ts";
import { withoutPasswords } from "./process/passwords.ts";
import { withSourcePlaces } from "./process/source-places.ts";
import type { ExitStatus } from "./process/stage.ts";
import { currentStage } from "./process/stage.ts";
import type { Terminal } from "./process/terminal.ts";
import { version } from "./process/version.ts";

/** Every command by its name. Each is imported only when it is called: importing takes longer than most of them run. */
export const commands: Readonly<Record<string, () => Promise<Command>>> = {
  matrix: async () => (await import("./commands/matrix/matrix.ts")).matrix,
  check: async () => (await import("./commands/check.ts")).check,
  explore: async () => (await import("./commands/explore.ts")).explore,
  new: async () => (await import("./commands/new.ts")).newProtocol,
  claims: async () => (await import("./commands/claims.ts")).claims,
  docs: async () => (await import("./commands/docs.ts")).docs,
  walks: async () => (await import("./commands/walks.ts")).walks,
  connectivity: async () => (await import("./commands/connectivity.ts")).connectivity,
  costs: async () => (await import("./commands/costs.ts")).costs,
  replay: async () => (await import("./commands/replay.ts")).replay,
  museum: async () => (await import("./commands/museum.ts")).museum,
  prove: async () => (await import("./commands/prove.ts")).prove,
  run: async () => (await import("./commands/run.ts")).realRun,
  soak: async () => (await import("./commands/soak.ts")).soak,
  validate: async () => (await import("./commands/validate.ts")).validate,
  certificates: async () => (await import("./commands/certificates.ts")).certificates,
  merge: async () => (await import("./commands/merge.ts")).merge,
  worker: async () => (await import("./commands/worker.ts")).worker,
};

/**
 * Runs a command line.
 *
 * @param args - the arguments after `interregnum`
 * @param algorithms - loads the built-in algorithms by their names, if they are needed
 * @returns the exit status. Bad input and all other errors are explained on standard error.
 */
export async function run(
  args: readonly string[],
  terminal: Terminal,
  algorithms: () => Promise<Context["algorithms"]>,
): Promise<ExitStatus> {
  try {
    const [first] = args;
    if (first === "--version" || first === "-v") {
      terminal.out(version());
      return 0;
    }
    return await dispatch(args, { terminal, algorithms: await algorithms() });
  } catch (error) {
    terminal.err(problemText(unexpected(error, currentStage()), terminal));
    if (error instanceof InputError && "exploration" in error) {
      const { exceptionLines } = await import("./report/exception.ts");
      terminal.err(
        exceptionLines(error as StepError, { width: terminal.width, paint: terminal.paintError }).join("\n"),
      );
    }
    return 2;
  }
}

async function dispatch(args: readonly string[], context: Context): Promise<ExitStatus> {
  if (args.length === 0) return (await import("./commands/matrix/first-screen.ts")).showFirstScreen(context.terminal);
  const isAll = args.includes("--all");
  const isHelp = args[0] === "help" || args.includes("--help") || args.includes("-h");
  const [first, ...rest] = isHelp ? args.filter((word) => word !== "--all") : args;
  if (first === "--help" || first === "-h" || (first === "help" && rest.length === 0)) {
    const { overview } = await import("./overview.ts");
    const all = await Promise.all(Object.values(commands).map((load) => load()));
    context.terminal.out(overview(all, context, isAll));
    return 0;
  }
  const isNamed = first !== undefined && !first.startsWith("-");
  const name = first === "help" ? rest[0]! : isNamed ? first : "matrix";
  const typed = first === "help" ? ["--help"] : isNamed ? rest : args;
  const command = await commandNamed(name, context);
  const { withOfficialNames } = await import("./options/official-names.ts");
  const ownArgs = withOfficialNames(command, typed, context.algorithms);
  if (isHelp) {
    const { asksForHelp, helpOf } = await import("./options/command.ts");
    // After `--`, the same word is an argument.
    if (asksForHelp(command, ownArgs)) {
      context.terminal.out(helpOf(command, context.terminal, isAll));
      return 0;
    }
  }
  return command.run(ownArgs, context);
}

async function commandNamed(name: string, { algorithms }: Context): Promise<Command> {
  if (Object.hasOwn(commands, name)) return commands[name]!();
  const { isPath } = await import("./load/load.ts");
  const subject = isPath(name) ? name : findAlgorithmName(name, algorithms);
  const remedy =
    subject !== undefined
      ? `To check it: interregnum check ${subject}`
      : `${insteadOf(name, Object.keys(commands), "commands")} See interregnum --help.`;
  throw new InputError("command-unknown", `there is no command “${name}”\n${remedy}`);
}

/** The text of an error: what is wrong, and on lines of their own where and what to do. */
export function problemText({ code, message }: InputError, { paintError }: Pick<Terminal, "paintError">): string {
  const text = withSourcePlaces(withoutPasswords(message));
  // These messages limit themselves, and have whole runs.
  const [what, ...rest] = (code.startsWith("program-") ? text.split("\n") : shorten(text)).map(printable);
  const lines = rest.map((line) => `  ${line}`);
  return [`${paintError("red", "interregnum:")} ${what} ${paintError("dim", `[${code}]`)}`, ...lines].join("\n");
}

/** The lines of a message, without the middle of a very long one. */
function shorten(message: string): readonly string[] {
  const lines = abridge(message).split("\n");
  return lines.length <= 60 ? lines : [...lines.slice(0, 5), "…", ...lines.slice(-2)];
}
