/** `interregnum merge`: combines the parts that `--shard` printed. */
import { resolve } from "node:path";
import { InputError } from "../../checker/index.ts";
import { mostBytes } from "../../output/input/limits.ts";
import { printable } from "../../output/text/words.ts";
import { readText } from "../input/read-text.ts";
import { type Command, type Context, helpOption } from "../options/command.ts";
import { parsed } from "../options/options.ts";
import type { ExitStatus } from "../process/stage.ts";
import { build } from "../process/version.ts";
import type { sweepingCommands } from "../sweep/jobs.ts";
import { merged } from "../sweep/part.ts";
import { checkResults, readPart } from "../sweep/read-part.ts";

const options = { ...helpOption } as const;

/** The command `merge`. */
export const merge: Command = {
  name: "merge",
  summary: "Combine parts that were run with --shard",
  usage: "merge <part.json>...",
  description: [
    "Prints the same output as the command without --shard, and ends with the same status. Only measured times are sums. If the command used a protocol file, the unchanged file must be there.",
    "Exit status: that of the command, or 2 if a part is missing, is damaged or does not belong to the others.",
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
  const { positionals } = parsed("merge", options, Number.POSITIVE_INFINITY, args);
  if (positionals.length === 0) {
    throw new InputError("argument-missing", "merge: no part is named\nName the files with the output of --shard.");
  }
  const parts = positionals.map((path) => {
    const absolute = resolve(context.terminal.directory, path);
    const text = readText({ path, absolute, mostBytes: mostBytes.json, code: "part-unreadable", remedy });
    return { path, part: readPart(text, path, remedy) };
  });
  for (const { path, part } of parts) checkResults(part, path, "Run this part again.");
  const whole = merged(parts);
  const [name, ...rest] = whole.command as [keyof typeof commands, ...string[]];
  const status = await (await commands[name]()).run(rest, { ...context, merged: whole }).catch((error: unknown) => {
    const others = parts.length > 1 ? " and the other parts" : "";
    if (error instanceof InputError) error.message = `${positionals[0]}${others}: ${error.message}`;
    throw error;
  });
  if (whole.interregnum !== build()) {
    const from = printable(whole.interregnum);
    context.terminal.err(`These results are from interregnum ${from}. This is ${build()}, whose results may differ.`);
  }
  return status;
}

const remedy = "Name a file with the output of --shard.";
