/**
 * Exported names stay. `released.txt` lists every name that each entry of the package exported in its first
 * release, including types. Names may be added, but none may be removed. If a name changes, the old one stays
 * as an alias.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import ts from "typescript";
import { expect, test } from "vitest";
import { entries } from "./entries.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));

/** A line for each entry: its name, a colon, and the names that it exports. */
const released: ReadonlyMap<string, readonly string[]> = new Map(
  readFileSync(new URL("released.txt", import.meta.url), "utf8")
    .trim()
    .split("\n")
    .map((line) => line.split(": "))
    .map(([entry, names]) => [entry!, names!.split(" ")]),
);

/** The names that each entry exports now. Names of types end with a star. */
function exportedNow(): ReadonlyMap<string, ReadonlySet<string>> {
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

test("Every released name is still exported by its entry, as a value or as a type", { tags: "long" }, () => {
  const now = exportedNow();
  const missing = [...released].flatMap(([entry, names]) =>
    names.filter((name) => !now.get(entry)?.has(name)).map((name) => `${entry}: ${name}`),
  );
  expect(missing).toEqual([]);
  expect([...released.values()].flat().length).toBeGreaterThan(500);
});
