/** `interregnum new`: writes a small protocol with claims to start from, or a copy of a built-in algorithm. */

import { writeFileSync } from "node:fs";
import { basename, dirname, extname, resolve } from "node:path";
import { InputError } from "../../checker/index.ts";
import { said } from "../../checker/util/errors.ts";
import { quoted } from "../../output/text/shell.ts";
import { insteadOf, listed } from "../../output/text/words.ts";
import { isInstalled } from "../load/installed.ts";
import { type Command, type Context, helpOption } from "../options/command.ts";
import { parsed } from "../options/options.ts";
import type { ExitStatus } from "../process/stage.ts";
import { locatePage } from "../report/manual.ts";
import { exampleProtocol } from "./example-protocol.ts";

const options = {
  from: { takes: "word", value: "ALGORITHM", names: "algorithm", words: "Copy this built-in algorithm, such as raft" },
  ...helpOption,
} as const;

/** By extension: whether the file has types. */
const extensions: Readonly<Record<string, boolean>> = { ".ts": true, ".mts": true, ".js": false, ".mjs": false };

/** The command `new`. */
export const newProtocol: Command = {
  name: "new",
  summary: "Write an example protocol, or copy an algorithm",
  usage: "new <my-protocol.ts> [options]",
  description: [
    "Writes an election with a bug, in 40 lines with comments, and prints the command that finds the bug.",
    "The file may be TypeScript (.ts, .mts) or JavaScript (.js, .mjs). An existing file is never overwritten.",
    "With --from, it writes the reducer of a built-in algorithm instead, with its comments and a model with its claims. Change a line, and check what breaks. Hosts run the copy as they run its original. A copy is always TypeScript.",
    "Exit status: 0 the file was written, 2 it was not.",
  ],
  options: [["Options", options]],
  examples: [
    ["interregnum new my-protocol.ts", "Then: interregnum check ./my-protocol.ts"],
    ["interregnum new mine.ts --from raft", "Copy Raft to change it."],
  ],
  run,
};

async function run(args: readonly string[], context: Context): Promise<ExitStatus> {
  const { given, positionals } = parsed("new", options, 1, args);
  const { terminal } = context;
  const [path] = positionals;
  if (path === undefined || path.trim() === "") {
    throw new InputError(
      "argument-missing",
      "new: the name of the file is missing\nName it: interregnum new my-protocol.ts",
    );
  }
  if (given.from !== undefined) return writeCopy(given.from, path, context);
  const extension = extname(path);
  const isTyped = Object.hasOwn(extensions, extension) ? extensions[extension] : undefined;
  if (isTyped === undefined) {
    throw new InputError(
      "new-extension",
      `new: “${path}” is not a TypeScript or JavaScript file\nUse one of the extensions ${Object.keys(extensions).join(", ")}, for example: interregnum new my-protocol.ts`,
    );
  }
  write(resolve(terminal.directory, path), path, exampleProtocol(basename(path, extension), isTyped));
  const typed = writeArgument(path);
  terminal.out(
    [
      `${path} contains an election with a bug. Find it, then correct it:`,
      "",
      `  npx interregnum check ${typed}`,
      "",
      `A majority vote corrects it: see ${locatePage("guides/check-a-protocol.md", terminal.directory)}`,
    ].join("\n"),
  );
  return 0;
}

async function writeCopy(algorithm: string, path: string, { terminal }: Context): Promise<ExitStatus> {
  // The example needs neither the algorithms nor a parser.
  const { registry } = await import("../../catalogue/registry.ts");
  const { copyAlgorithm } = await import("../copy/copy.ts");
  const { listCheckAdvice, listRunAdvice } = await import("../copy/first-check.ts");
  if (!Object.hasOwn(registry, algorithm)) {
    const remedy = insteadOf(algorithm, Object.keys(registry), "built-in algorithms");
    throw new InputError(
      "algorithm-unknown",
      `new: --from names “${algorithm}”, which is no built-in algorithm\n${remedy}`,
    );
  }
  const extension = extname(path);
  if (extensions[extension] !== true) {
    throw new InputError(
      "new-extension",
      `new: --from writes TypeScript, and “${path}” does not end with .ts or .mts\nThe commands read such a file without a build. For example: interregnum new mine.ts --from ${algorithm}`,
    );
  }
  const absolute = resolve(terminal.directory, path);
  write(absolute, path, copyAlgorithm(algorithm, basename(path, extension)));
  const missing = ["interregnum", "ts-pattern"].filter((name) => !isInstalled(name, dirname(absolute)));
  terminal.out(
    [
      `${path} contains a copy of ${algorithm}. Check it, change a line, and check it again:`,
      "",
      ...listCheckAdvice(algorithm, writeArgument(path)),
      "",
      ...listRunAdvice(algorithm),
      ...(missing.length === 0 ? [] : [`For types in your editor, or to import the file, install ${listed(missing)}.`]),
      `For changes to try, see ${locatePage(`invariants/${algorithm}.md`, terminal.directory)}`,
    ].join("\n"),
  );
  return 0;
}

/** A path as the argument of a command. */
function writeArgument(path: string): string {
  return quoted(/^([./]|[a-z]:)/i.test(path) ? path : `./${path}`);
}

function write(absolute: string, path: string, text: string): void {
  try {
    writeFileSync(absolute, text, { flag: "wx" });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "EEXIST") {
      throw new InputError("new-exists", `new: ${path} already exists\nChoose another name, or delete the file first.`);
    }
    const why = code === "ENOENT" ? "its directory does not exist" : said(error);
    throw new InputError(
      "new-unwritten",
      `new: ${path} cannot be written: ${why}\nName a file in a directory that exists.`,
    );
  }
}
