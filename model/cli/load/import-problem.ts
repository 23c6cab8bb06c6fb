/** Explains to the author of a file why it could not be imported. */

import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { getBOMEncoding } from "@exodus/bytes/encoding-lite.js";
import * as mainEntry from "../../../spec/index.ts";
import { findMeant } from "../../../spec/spelling.ts";
import { InputError, said } from "../../checker/util/errors.ts";
import { type Position, positionIn } from "../process/position.ts";
import { offeringFile } from "./own-package.ts";
import type { Tsconfig } from "./tsconfig.ts";

/**
 * Explains why the import of a file failed: the cause, the place, and the remedy.
 *
 * @param error - the value that the import threw, of any type
 * @param file - the file that was imported, as an absolute path
 * @param path - the file as the user would write it
 */
export function importProblem(error: unknown, file: string, path: string, tsconfig?: Tsconfig): InputError {
  if (isUtf16(file)) return new InputError("file-encoding", `${path} is in UTF-16\nSave it as UTF-8.`);
  if (!(error instanceof Error) && !isErrorLike(error)) {
    return new InputError("file-throws", `${path} throws ${said(error)} when it is imported\n${whenThrown}`);
  }
  const { message, name } = error;
  if (name === "TransformError" || message.startsWith("Transform failed")) return notCompiling(message, file, path);
  const missing = /Cannot find (?:module|package) '([^']+)'/.exec(message)?.[1];
  const entry = findMissingEntry(message, missing ?? "");
  if (entry !== undefined) {
    const name = nameOfPackage(entry.directory);
    return new InputError(
      "file-import",
      `${importerIn(message, file, path)} imports ${name}${entry.subpath}, which does not exist: ${name} has no such entry\nCheck the path after ${name}.`,
    );
  }
  if (missing !== undefined) return notFound(missing, importerIn(message, file, path), tsconfig);
  const unexported = /module '([^']+)' does not provide an export named '([^']+)'/.exec(message);
  if (unexported !== null) {
    const [, module, missingName] = unexported;
    return new InputError(
      "file-import",
      `${path} imports \`${missingName}\` from ${module}, which does not export it\nCheck the name. If \`${missingName}\` is a type, import it with \`import type\`.`,
    );
  }
  if (name === "SyntaxError" && isOfTheLoader(error.stack ?? "")) return notParsing(message, file, path);
  const at = positionIn(error.stack ?? "", file);
  const place = at === undefined ? path : `${path}:${at.line}:${at.column}`;
  const source = at === undefined ? [] : sourceLines(file, at);
  return new InputError(
    "file-throws",
    [`${place} throws when it is imported: ${name}: ${message}`, ...source, proposeRemedy(message)].join("\n"),
  );
}

/** Node and esbuild read only UTF-8. */
function isUtf16(file: string): boolean {
  try {
    return getBOMEncoding(readFileSync(file))?.startsWith("utf-16") === true;
  } catch {
    return false;
  }
}

const whenThrown = "A protocol's file should only define and export values.";

/** The files to which the patterns in the `exports` of this package lead. */
const fileOfEntry = /^(.+)\/dist\/impl(?:\/algorithms|(\/hosts))(\/.+?)(?:\/index|(\/model))\.js$/;

/** The entry that a package lacks. If its name fits one of our patterns, Node reports only the missing file. */
function findMissingEntry(message: string, missing: string): { directory: string; subpath: string } | undefined {
  const unlisted = /Package subpath '\.([^']*)' is not defined by "exports" in (.+?)[/\\]package\.json/.exec(message);
  if (unlisted !== null) return { directory: unlisted[2]!, subpath: unlisted[1]! };
  const [, directory, ...parts] = fileOfEntry.exec(missing.replaceAll("\\", "/")) ?? [];
  return directory === undefined ? undefined : { directory, subpath: parts.join("") };
}

/** A name that is not defined mostly lacks its import. */
function proposeRemedy(message: string): string {
  const name = /^(\S+) is not defined$/.exec(message)?.[1];
  if (name === undefined) return whenThrown;
  return Object.hasOwn(mainEntry, name)
    ? `Add: import { ${name} } from "interregnum";`
    : `Check the spelling of \`${name}\`, or import it.`;
}

function isErrorLike(error: unknown): error is Error {
  return typeof error === "object" && error !== null && "message" in error && typeof error.message === "string";
}

function notCompiling(message: string, file: string, path: string): InputError {
  const found = /^(.*):(\d+):(\d+): ERROR: (.*)$/m.exec(message);
  if (found === null) return new InputError("file-syntax", `${path} does not compile: ${message}\nCorrect it there.`);
  const [, where, line, column, what] = found;
  // The compiler counts columns from 0, editors from 1.
  const at = { line: Number(line), column: Number(column) + 1 };
  const place = where === file ? path : where!;
  const remedy = what!.includes("Top-level await")
    ? 'Name the file .mts, or put "type": "module" into its package.json.'
    : "Correct it there.";
  return new InputError(
    "file-syntax",
    [`${place}:${at.line}:${at.column} does not compile: ${what}`, ...sourceLines(where!, at), remedy].join("\n"),
  );
}

/** Whether a syntax error is in a file that was loaded, and not in a text that a file parses while it runs. */
function isOfTheLoader(stack: string): boolean {
  const first = stack.split("\n").find((line) => /^\s+at /.test(line)) ?? "";
  return /compileSourceTextModule|wrapSafe|compileFunction|node:internal\/(?:modules|vm)/.test(first);
}

/**
 * Explains JavaScript that does not parse.
 *
 * @remarks
 * The loader reports the error without its place. A second Node process that only parses the
 * file finds the place. If it finds no error, the error is in a file that this one imports.
 */
function notParsing(message: string, file: string, path: string): InputError {
  const at = placeOfSyntaxError(file);
  const place = at === undefined ? `${path}, or a file that it imports,` : `${path}:${at.line}:${at.column}`;
  const source = at === undefined ? [] : sourceLines(file, at);
  return new InputError(
    "file-syntax",
    [`${place} does not compile: ${message}`, ...source, "Correct it there."].join("\n"),
  );
}

function placeOfSyntaxError(file: string): Position | undefined {
  const kind = file.endsWith(".cjs") ? "commonjs" : "module";
  try {
    const input = readFileSync(file);
    const { stderr } = spawnSync(process.execPath, ["--check", `--input-type=${kind}`, "-"], {
      input,
      encoding: "utf8",
      env: {},
      timeout: 10_000,
    });
    const found = /^\[stdin\]:(\d+)\n.*\n( *)\^/m.exec(stderr);
    return found === null ? undefined : { line: Number(found[1]), column: found[2]!.length + 1 };
  } catch {
    return undefined;
  }
}

function notFound(missing: string, path: string, tsconfig: Tsconfig | undefined): InputError {
  const isFile = /^[./]|^[A-Za-z]:\\/.test(missing);
  // Do not simply advise to install the package: a misspelt name could be that of a malicious package.
  const remedy = isFile
    ? "Check the path and the extension."
    : findMeant(packageOf(missing), ["interregnum"]) !== undefined
      ? `Did you mean interregnum${missing.slice(packageOf(missing).length)}?`
      : `Check the name. If ${packageOf(missing)} is a package, install it in the directory of the file.`;
  const unmapped = /^[@~]\//.test(missing) && "No tsconfig.json above the file has paths that could map it.";
  const { paths: aliases, baseUrl } = tsconfig?.config.compilerOptions ?? {};
  const isMapping = aliases !== undefined || baseUrl !== undefined;
  const paths = isMapping ? `The paths of ${tsconfig!.path} lead to no such file either.` : unmapped;
  const lines = [`${path} imports ${missing}, which does not exist`, remedy, ...(isFile || !paths ? [] : [paths])];
  return new InputError("file-import", lines.join("\n"));
}

/** The file that contains the import: the loaded file, or one that it imports. */
function importerIn(message: string, file: string, path: string): string {
  const found = /(?: imported from |Require stack:\n- )(.+?)(?:\?|$)/m.exec(message)?.[1];
  return found === undefined || found === file || found === offeringFile ? path : found;
}

function nameOfPackage(directory: string): string {
  try {
    return String(JSON.parse(readFileSync(join(directory, "package.json"), "utf8")).name ?? directory);
  } catch {
    return directory;
  }
}

function packageOf(specifier: string): string {
  return specifier
    .split("/")
    .slice(0, specifier.startsWith("@") ? 2 : 1)
    .join("/");
}

/** The line of an error with a mark under its column; empty if the file cannot be read. */
function sourceLines(file: string, { line, column }: Position): readonly string[] {
  try {
    const text = readFileSync(file, "utf8").split("\n")[line - 1];
    if (text === undefined || text.length > 200) return [];
    const margin = `${line} | `;
    return [margin + text, `${" ".repeat(margin.length + column - 1)}^`];
  } catch {
    return [];
  }
}
