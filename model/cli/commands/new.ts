/** `interregnum new`: writes a small protocol with claims to start from. */

import { writeFileSync } from "node:fs";
import { basename, extname, resolve } from "node:path";
import { InputError } from "../../checker/index.ts";
import { said } from "../../checker/util/errors.ts";
import { type Command, type Context, helpOption } from "../options/command.ts";
import { parsed } from "../options/options.ts";
import type { ExitStatus } from "../process/stage.ts";
import { quoted } from "../report/check-command.ts";
import { locatePage } from "../report/manual.ts";
import { exampleProtocol } from "./example-protocol.ts";
import { nameExpectedTable } from "./matrix/matrix-call.ts";

const options = { ...helpOption } as const;

/** By extension: whether the file has types. */
const extensions: Readonly<Record<string, boolean>> = { ".ts": true, ".mts": true, ".js": false, ".mjs": false };

/** The command `new`. */
export const newProtocol: Command = {
  name: "new",
  summary: "Write a small example protocol to start from",
  usage: "new <my-protocol.ts>",
  description: [
    "Writes an election with a bug, in 40 lines with comments, and prints the commands that find the bug.",
    "The file may be TypeScript (.ts, .mts) or JavaScript (.js, .mjs). An existing file is never overwritten.",
    "Exit status: 0 the file was written, 2 it was not.",
  ],
  options: [["Options", options]],
  examples: [["interregnum new my-protocol.ts", "Then: interregnum check ./my-protocol.ts"]],
  run,
};

async function run(args: readonly string[], context: Context): Promise<ExitStatus> {
  const { positionals } = parsed("new", options, 1, args);
  const { terminal } = context;
  const [path] = positionals;
  if (path === undefined || path.trim() === "") {
    throw new InputError(
      "argument-missing",
      "new: the name of the file is missing\nName it: interregnum new my-protocol.ts",
    );
  }
  const extension = extname(path);
  const isTyped = Object.hasOwn(extensions, extension) ? extensions[extension] : undefined;
  if (isTyped === undefined) {
    throw new InputError(
      "new-extension",
      `new: “${path}” is not a TypeScript or JavaScript file\nUse one of the extensions ${Object.keys(extensions).join(", ")}, for example: interregnum new my-protocol.ts`,
    );
  }
  write(resolve(terminal.directory, path), path, exampleProtocol(basename(path, extension), isTyped));
  const typed = quoted(/^([./]|[a-z]:)/i.test(path) ? path : `./${path}`);
  const expecting = `npx interregnum matrix ${typed} --expect ${quoted(nameExpectedTable(path))}`;
  terminal.out(
    [
      `${path} contains an election with a bug. Find it, then correct it:`,
      "",
      `  npx interregnum check ${typed}`,
      `  npx interregnum matrix ${typed}`,
      "",
      "Then record its table, and let your CI compare with that:",
      "",
      `  ${expecting} --update`,
      `  ${expecting}`,
      "",
      `A majority vote corrects it: see ${locatePage("guides/check-a-protocol.md", terminal.directory)}`,
    ].join("\n"),
  );
  return 0;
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
