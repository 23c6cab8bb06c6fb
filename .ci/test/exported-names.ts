/** The names that the entries export: today, and in the releases. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import ts from "typescript";
import { entries } from "./entries.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));

/** It has a line for each entry: its name, a colon, and the names that it exports. */
export const namesFile: URL = new URL("released.txt", import.meta.url);

export const released: ReadonlyMap<string, readonly string[]> = new Map(
  readFileSync(namesFile, "utf8")
    .trim()
    .split("\n")
    .map((line) => line.split(": "))
    .map(([entry, names]) => [entry!, names!.split(" ")]),
);

/** The names that each entry exports now. Names of types end with a star. */
export function exportedNow(): ReadonlyMap<string, ReadonlySet<string>> {
  const sources = entries.map(({ source }) => join(root, source));
  const { config } = ts.readConfigFile(join(root, "tsconfig.json"), ts.sys.readFile);
  const { options } = ts.parseJsonConfigFileContent({ ...config, files: sources, references: [] }, ts.sys, root);
  const program = ts.createProgram(sources, { ...options, composite: false, noEmit: true, types: ["node"] });
  const checker = program.getTypeChecker();
  const isValue = (symbol: ts.Symbol): boolean => {
    const meant = symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
    return (meant.flags & ts.SymbolFlags.Value) !== 0;
  };
  return new Map(
    entries.map(({ name, source }) => {
      const module = checker.getSymbolAtLocation(program.getSourceFile(join(root, source))!)!;
      const names = checker.getExportsOfModule(module);
      return [name, new Set(names.map((symbol) => `${symbol.name}${isValue(symbol) ? "" : "*"}`))];
    }),
  );
}
