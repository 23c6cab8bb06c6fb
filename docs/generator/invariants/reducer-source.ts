/** The source of a reducer: quotes its lines, and compiles it with a change. */
import { readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { runInThisContext } from "node:vm";
import { build } from "esbuild";
import { registry } from "../../../model/catalogue/registry.ts";
import type { Quoted } from "../../../model/output/pages/subject.ts";
import { findDeclarations, parseFile } from "../../../model/output/pages/syntax.ts";
import { packageRoot } from "../../../model/package-root.ts";
import { subjects } from "../../../proofs/mutants/subjects.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import type { Quote } from "./lessons/lesson.ts";

/** A function or a constant at the top of a file. */
export interface Declaration {
  readonly name: string;
  /** The path from the root of the repository. */
  readonly file: string;
  /** The number of its first line, from 1. */
  readonly line: number;
  readonly text: string;
}

/** Some lines of a declaration, by their numbers in its file. */
export interface Excerpt extends Declaration {
  readonly numbers: readonly number[];
}

/** Reads a file, given by its path from the root of the repository. */
export function readSource(file: string): string {
  return readFileSync(join(packageRoot(), file), "utf8");
}

/** Compiles the reducer of an algorithm, with other texts for some files. Also lists the files that it imports. */
export async function compile(
  algorithm: string,
  texts: Readonly<Record<string, string>> = {},
): Promise<{ readonly protocol: Protocol; readonly files: readonly string[] }> {
  const [main, name] = findReducer(algorithm);
  const changed = new Map(Object.entries(texts).map(([file, text]) => [join(packageRoot(), file), text]));
  const { outputFiles, metafile } = await build({
    entryPoints: [main],
    absWorkingDir: packageRoot(),
    bundle: true,
    write: false,
    metafile: true,
    globalName: "reducer",
    logLevel: "silent",
    plugins: [
      {
        name: "changed files",
        setup: ({ onLoad }) =>
          onLoad({ filter: /\.ts$/ }, ({ path }) =>
            changed.has(path) ? { contents: changed.get(path)!, loader: "ts" } : undefined,
          ),
      },
    ],
  });
  const exports: Record<string, Protocol> = runInThisContext(`(() => { ${outputFiles[0]!.text}; return reducer; })()`);
  return {
    protocol: exports[name]!,
    files: Object.keys(metafile.inputs).filter((file) => /^(impl|model|spec)\//.test(file)),
  };
}

/** The file that exports the reducer of an algorithm, and the name of that export. */
export function findReducer(algorithm: string): readonly [file: string, exported: string] {
  if (algorithm === "fencing") return ["model/catalogue/fencing/counter.ts", "counterOverRaft"];
  if (algorithm === "voters") return ["model/catalogue/voters/rollout.ts", "rollout"];
  return [subjects[algorithm as keyof typeof subjects][0]!, registry[algorithm]!.exported.protocol];
}

/** The declarations of a reducer and of what it imports. */
export async function listDeclarations(algorithm: string): Promise<readonly Declaration[]> {
  const { files } = await compile(algorithm);
  // What all algorithms share has no steps, but it has some of the same names.
  return files
    .filter((file) => dirname(file) !== "impl/algorithms")
    .flatMap((file) => {
      const text = readSource(file);
      return [...findDeclarations(parseFile(file, text)!.program)]
        .filter(([, { type }]) => type !== "ImportDeclaration")
        .map(([name, { start, end }]) => ({
          name,
          file,
          line: text.slice(0, start).split("\n").length,
          text: text.slice(start, end),
        }));
    });
}

/**
 * Finds the lines of a quote.
 *
 * @throws Error if its name or one of its pieces does not occur exactly once
 */
export function findExcerpt(declarations: readonly Declaration[], [wanted, ...pieces]: Quote): Excerpt {
  const found = declarations.filter(({ file, name }) => [name, `${basename(file, ".ts")}/${name}`].includes(wanted));
  if (found.length !== 1) throw new Error(`the reducer declares ${wanted} ${found.length} times, not once`);
  const declaration = found[0]!;
  const lines = declaration.text.split("\n");
  const indexes = pieces.flatMap((piece) => {
    const starts = [...lines.keys()].filter((i) => lines[i]!.includes(piece));
    if (starts.length !== 1) throw new Error(`${starts.length} lines of ${wanted} contain “${piece}”, not one`);
    return listContinued(lines, starts[0]!);
  });
  // A gap of one line would take as much room as the line.
  const isQuoted = (i: number): boolean => indexes.includes(i) || (indexes.includes(i - 1) && indexes.includes(i + 1));
  const chosen = [...lines.keys()].filter((i) => pieces.length === 0 || isQuoted(i));
  return { ...declaration, numbers: chosen.map((i) => declaration.line + i) };
}

/** The indexes of a line, of the deeper lines that follow it, and of a line that closes them. */
function listContinued(lines: readonly string[], start: number): readonly number[] {
  const depth = measureIndentation(lines[start]!);
  const continues = (line: string): boolean =>
    measureIndentation(line) > depth || (measureIndentation(line) === depth && /^\s*[)\]}]/.test(line));
  const end = lines.findIndex((line, i) => i > start && !continues(line));
  return [...lines.keys()].slice(start, end === -1 ? undefined : end);
}

/** The lines of an excerpt, and where they stand. */
export function writeExcerpt({ name, file, line, text, numbers }: Excerpt): Quoted {
  const lines = text.split("\n");
  const quoted = unindent(numbers.map((number) => lines[number - line]!));
  const withGaps = quoted.flatMap((one, i) => (i > 0 && numbers[i]! > numbers[i - 1]! + 1 ? ["// …", one] : [one]));
  const place = `${file.replace("impl/algorithms/", "")}, line ${numbers[0]}`;
  // The package and the site have the source of the algorithms, but not of all that these import.
  const link = file.startsWith("impl/algorithms/") ? `[${place}](../../${file}#L${numbers[0]})` : place;
  return { place: numbers[0] === line ? link : `${link}, in \`${name}\``, code: withGaps.join("\n") };
}

/** Lines without the indentation that all of them have. */
export function unindent(lines: readonly string[]): readonly string[] {
  const depth = Math.min(...lines.map(measureIndentation).filter((one) => one >= 0));
  return lines.map((line) => line.slice(depth));
}

/** The number of spaces before a line; -1 if it is empty. */
function measureIndentation(line: string): number {
  return line.search(/\S/);
}
