/**
 * tsx compiles all files with one configuration, that of the protocol. This refuses an imported file for which that gives
 * other code than its own configuration does.
 *
 * For example, `app/model.ts` imports `lib/quorum.ts`, and only `lib/tsconfig.json` turns `useDefineForClassFields` off. If
 * `quorum.ts` has no class with fields, both configurations make the same code. If it has one, the checker would check
 * other code than `lib` ships.
 */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { InputError, said } from "../../checker/util/errors.ts";
import { checkAliases } from "./aliases.ts";
import { isOfUser } from "./imported-files.ts";
import { findConfig, includes, type Tsconfig } from "./tsconfig.ts";

/**
 * @param applied - the configuration that tsx has got
 * @param main - the one of the protocol, from which that was made
 * @param wasNodeAsked - see `checkAliases`
 * @throws InputError `file-tsconfig`
 */
export async function checkOwnConfigs(
  sources: Iterable<string>,
  applied: Tsconfig,
  main: Tsconfig | undefined,
  wasNodeAsked: boolean,
): Promise<void> {
  const known = new Map<string, Tsconfig>();
  for (const source of sources) {
    if (!isOfUser(source) || !/\.(?:[cm]?[jt]s|tsx)$/.test(source)) continue;
    const own = findConfig(source, known);
    await checkAliases(source, own, main, wasNodeAsked);
    if (own === undefined || source.endsWith("js")) continue;
    await checkFieldsAreDecided(source, own);
    await checkClasses(source, own, applied, main);
  }
}

/** @throws InputError `file-tsconfig` if the own configuration of a file makes other classes than the applied one */
async function checkClasses(
  source: string,
  own: Tsconfig,
  applied: Tsconfig,
  main: Tsconfig | undefined,
): Promise<void> {
  const isApplied = includes(applied, source);
  const options = [own, isApplied ? applied : undefined].map(pickClassOptions);
  if (options[0] === options[1]) return;
  const [wanted, made] = await Promise.all(options.map((one) => compile(source, one)));
  if (wanted === made) return;
  const other = isApplied && main !== undefined ? main.path : "the default options";
  const remedy = isApplied
    ? "Give the protocol's tsconfig.json the same target, useDefineForClassFields and experimentalDecorators"
    : "Move the file out of the folder whose name begins with a dot";
  throw new InputError(
    "file-tsconfig",
    `${source} has other classes under its own ${own.path} than under ${other}, with which the protocol is compiled\n${remedy}, or import the compiled file.`,
  );
}

/**
 * Without a `target`, TypeScript 5 assigns the fields of a class, while TypeScript 6 and bundlers define them. A `module`
 * for Node implies a target at which all define them. So only a project with TypeScript 5 or earlier has two answers.
 *
 * @throws InputError `file-tsconfig` if the code of a file depends on that
 */
async function checkFieldsAreDecided(source: string, own: Tsconfig): Promise<void> {
  const { target, useDefineForClassFields, experimentalDecorators, module } = own.config.compilerOptions ?? {};
  if (target || typeof useDefineForClassFields === "boolean" || /^node/i.test(module ?? "")) return;
  if (!hasOldTypeScript(source)) return;
  const compileWith = (defines: boolean): Promise<string> =>
    compile(source, JSON.stringify({ compilerOptions: { experimentalDecorators, useDefineForClassFields: defines } }));
  if ((await compileWith(true)) === (await compileWith(false))) return;
  throw new InputError(
    "file-tsconfig",
    `${source} has a class with fields, and ${own.path} does not say how these are compiled\nYour version of TypeScript and bundlers differ in that. Set target or useDefineForClassFields there.`,
  );
}

function hasOldTypeScript(source: string): boolean {
  try {
    return Number.parseInt(createRequire(source)("typescript/package.json").version, 10) <= 5;
  } catch {
    return false;
  }
}

/** The options that decide what a class does, as the text of a configuration. */
function pickClassOptions(tsconfig: Tsconfig | undefined): string {
  const { target, useDefineForClassFields, experimentalDecorators } = tsconfig?.config.compilerOptions ?? {};
  return JSON.stringify({ compilerOptions: { target, useDefineForClassFields, experimentalDecorators } });
}

/** The code of a file, or the error of its compiler. */
async function compile(file: string, tsconfigRaw: string): Promise<string> {
  const { transform } = await import("esbuild");
  const loader = file.endsWith(".tsx") ? "tsx" : "ts";
  return transform(readFileSync(file), { loader, tsconfigRaw }).then(({ code }) => code, said);
}
