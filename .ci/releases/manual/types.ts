/** Compiles programs of a manual in a project. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import type { Snippet } from "../../../docs/test/snippets.ts";

const options: ts.CompilerOptions = {
  module: ts.ModuleKind.NodeNext,
  moduleDetection: ts.ModuleDetectionKind.Force,
  target: ts.ScriptTarget.ES2023,
  types: ["node"],
  strict: true,
  exactOptionalPropertyTypes: true,
  experimentalDecorators: true,
  skipLibCheck: true,
  noEmit: true,
};

/** The errors of each program, as their code and the text that they mark. Paths and lines would differ between projects. */
export function listTypeErrors(programs: readonly Snippet[], project: string): readonly (readonly string[])[] {
  const files = programs.map(({ where, code }) => {
    const file = join(project, `${where.replaceAll(/\W+/g, "-")}.mts`);
    writeFileSync(file, code);
    return file;
  });
  const compiled = ts.createProgram(files, options);
  return files.map((file) => {
    const source = compiled.getSourceFile(file)!;
    return compiled
      .getSemanticDiagnostics(source)
      .map(({ code, start = 0, length = 0 }) => `TS${code} at ${source.text.slice(start, start + length)}`);
  });
}
