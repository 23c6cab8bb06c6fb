/** `interregnum merge`: combines the parts that `--shard` printed. */
import { resolve } from "node:path";
import { InputError } from "../../checker/index.ts";
import { said } from "../../checker/util/errors.ts";
import { type Command, type Context, helpOf, helpOption } from "../options/command.ts";
import { parsed } from "../options/options.ts";
import { readText } from "../process/read-text.ts";
import type { ExitStatus } from "../process/stage.ts";
import { build } from "../process/version.ts";
import { isJobData, type sweepingCommands } from "../sweep/jobs.ts";
import { merged, type Part } from "../sweep/part.ts";

const options = { ...helpOption } as const;

/** The command `merge`. */
export const merge: Command = {
  name: "merge",
  summary: "Combine parts that were run with --shard",
  usage: "merge <part.json>...",
  description: [
    "Prints the same output as the command without --shard, and ends with the same status. Only measured times are sums. If the command used a protocol file, the unchanged file must be there.",
    "Exit status: that of the command, or 2 if a part is missing or does not belong to the others.",
  ],
  options: [["Options", options]],
  examples: [
    ["interregnum matrix ./my-protocol.ts --shard 1/2 > 1.json", "Do one half. --shard 2/2 does the other half."],
    ["interregnum merge 1.json 2.json", "Print the whole matrix."],
  ],
  run,
};

/** The commands that can be split into parts. */
const commands: Readonly<Record<(typeof sweepingCommands)[number], () => Promise<Command>>> = {
  matrix: async () => (await import("./matrix/matrix.ts")).matrix,
  connectivity: async () => (await import("./connectivity.ts")).connectivity,
  walks: async () => (await import("./walks.ts")).walks,
  soak: async () => (await import("./soak.ts")).soak,
};

async function run(args: readonly string[], context: Context): Promise<ExitStatus> {
  const { given, positionals } = parsed("merge", options, Number.POSITIVE_INFINITY, args);
  if (given.help) {
    context.terminal.out(helpOf(merge, context));
    return 0;
  }
  if (positionals.length === 0) {
    throw new InputError("argument-missing", "merge: no part is named\nName the files with the output of --shard.");
  }
  const parts = positionals.map((path) => ({ path, part: partIn(path, context.terminal.directory) }));
  const whole = merged(parts);
  if (whole.interregnum !== build()) {
    throw new InputError(
      "part-version",
      `these parts are from interregnum ${whole.interregnum}, and this is ${build()}\nUse the same version to merge them.`,
    );
  }
  const [name, ...rest] = whole.command as [keyof typeof commands, ...string[]];
  return (await commands[name]()).run(rest, { ...context, merged: whole });
}

/** Reads a part from a file. */
function partIn(path: string, directory: string): Part {
  let part: unknown;
  try {
    part = JSON.parse(readText(resolve(directory, path)));
  } catch (error) {
    throw new InputError(
      "part-unreadable",
      `${path} cannot be read: ${said(error)}\nName a file with the output of --shard.`,
    );
  }
  const { found, runs } = (part ?? {}) as Partial<Part>;
  if (isJobData(part) && Array.isArray(found) && typeof runs === "number") return part as Part;
  throw new InputError("part-unreadable", `${path} is not a part\nName a file with the output of --shard.`);
}
