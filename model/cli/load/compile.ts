/**
 * Imports a user's file with tsx, so that its code is the code that the user's compiler makes.
 *
 * @remarks
 * tsx takes one configuration, and applies it only to the files that it includes. TypeScript also applies it to all that
 * those import. So tsx gets a copy of the file's configuration that includes every file.
 *
 * **Invariant.** The classes of each imported file of the user are compiled as that file's own configuration says.
 * Otherwise the import is refused.
 *
 * **Example.** `app/model.ts` imports `lib/quorum.ts`, and only `lib/tsconfig.json` turns `useDefineForClassFields` off. If
 * `quorum.ts` has no class with fields, both configurations make the same code. If it has one, the checker would check
 * other code than `lib` ships.
 */

import { randomUUID } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join, sep } from "node:path";
import { setImmediate } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { InputError, said } from "../../checker/util/errors.ts";
import { reason } from "../input/read-bytes.ts";
import { isOfUser, noteImport } from "./imported-files.ts";
import { isCommonJs } from "./module-kind.ts";
import { leaveOfferedToNode, offerToImport, offerToRequire } from "./own-package.ts";
import { findConfig, includes, resolveOptions, type Tsconfig } from "./tsconfig.ts";

/** The exports of a module, as `import` gives them. */
export type Exports = Readonly<Record<string, unknown>>;

/**
 * Runs a file, and records what it imports.
 *
 * @param file - an absolute path without symbolic links
 * @throws InputError `file-tsconfig`, or whatever the file or its compiler throws
 */
export async function importFile(file: string, tsconfig: Tsconfig | undefined): Promise<Exports> {
  const applied = widen(tsconfig, file);
  const sources = new Set<string>();
  const note = (name: string): void => {
    const source = noteImport(name);
    if (source !== undefined) sources.add(source);
  };
  const { cache } = createRequire(import.meta.url);
  const requiredBefore = new Set(Object.keys(cache));
  let exports: Exports;
  try {
    exports = await (isCommonJs(file) ? requireCommonJs(file, applied) : importModule(file, applied, note));
  } finally {
    for (const name of Object.keys(cache)) if (!requiredBefore.has(name)) note(name);
  }
  await checkClasses(sources, applied, tsconfig);
  return exports;
}

async function importModule(file: string, applied: Tsconfig, onImport: (url: string) => void): Promise<Exports> {
  offerToImport();
  offerToRequire();
  const { tsImport } = await import("tsx/esm/api");
  try {
    const url = pathToFileURL(file).href;
    return await withConfig(applied, (tsconfig) => tsImport(url, { parentURL: import.meta.url, tsconfig, onImport }));
  } finally {
    // In Node 20, tsx posts each import from another thread, and the module can overtake that message. Between these
    // two waits, the event loop delivers what was posted.
    await setImmediate();
    await setImmediate();
  }
}

/** `tsImport` also loads CommonJS, but from a data URL, in which an error has no line. */
async function requireCommonJs(file: string, applied: Tsconfig): Promise<Exports> {
  offerToRequire();
  const { register } = await import("tsx/cjs/api");
  const loader = withConfig(applied, () => register({ namespace: randomUUID() }));
  leaveOfferedToNode();
  const exports: unknown = loader.require(file, import.meta.url);
  const hasParts = typeof exports === "object" && exports !== null && "protocol" in exports;
  return { ...(hasParts ? exports : {}), default: exports };
}

/** The same options for every file. A module is strict code also as CommonJS, as in TypeScript. */
function widen(tsconfig: Tsconfig | undefined, file: string): Tsconfig {
  const compilerOptions = { ...resolveOptions(tsconfig), alwaysStrict: true, allowJs: true };
  // `**` skips a folder whose name begins with a dot, and the project may lie in one.
  const include = listFoldersAbove(file).map((folder) => useSlashes(join(folder, "**/*")));
  return { path: file, config: { compilerOptions, files: [useSlashes(file)], include, exclude: [] } };
}

function listFoldersAbove(path: string): readonly string[] {
  const folder = dirname(path);
  return folder === path ? [] : [folder, ...listFoldersAbove(folder)];
}

function useSlashes(path: string): string {
  return path.replaceAll(sep, "/");
}

/**
 * Gives a configuration to tsx, which reads it from a file while a loader is registered. For CommonJS files, tsx has no
 * option. It reads this variable, or else the configuration of the working directory.
 */
function withConfig<T>({ config }: Tsconfig, register: (path: string) => T): T {
  const before = process.env["TSX_TSCONFIG_PATH"];
  const path = writeTemporary(JSON.stringify(config));
  try {
    process.env["TSX_TSCONFIG_PATH"] = path;
    return register(path);
  } finally {
    if (before === undefined) delete process.env["TSX_TSCONFIG_PATH"];
    else process.env["TSX_TSCONFIG_PATH"] = before;
    rmSync(dirname(path), { recursive: true });
  }
}

function writeTemporary(text: string): string {
  try {
    const path = join(mkdtempSync(join(tmpdir(), "interregnum-")), "tsconfig.json");
    writeFileSync(path, text);
    return path;
  } catch (error) {
    throw new InputError(
      "file-unwritable",
      `the compiler's options cannot be written into ${tmpdir()}: ${reason(error)}\nSet TMPDIR to a directory that you can write to.`,
    );
  }
}

/** @throws InputError `file-tsconfig` if the own configuration of a file makes other classes than the applied one */
async function checkClasses(sources: Iterable<string>, applied: Tsconfig, main: Tsconfig | undefined): Promise<void> {
  const known = new Map<string, Tsconfig>();
  for (const source of sources) {
    const own = isOfUser(source) && /\.(?:[cm]?ts|tsx)$/.test(source) ? findConfig(source, known) : undefined;
    if (own === undefined) continue;
    await checkFieldsAreDecided(source, own);
    const isApplied = includes(applied, source);
    const options = [own, isApplied ? applied : undefined].map(pickClassOptions);
    if (options[0] === options[1]) continue;
    const [wanted, made] = await Promise.all(options.map((one) => compile(source, one)));
    if (wanted === made) continue;
    const other = isApplied && main !== undefined ? main.path : "the default options";
    const remedy = isApplied
      ? "Give the protocol's tsconfig.json the same target, useDefineForClassFields and experimentalDecorators"
      : "Move the file out of the folder whose name begins with a dot";
    throw new InputError(
      "file-tsconfig",
      `${source} has other classes under its own ${own.path} than under ${other}, with which the protocol is compiled\n${remedy}, or import the compiled file.`,
    );
  }
}

/**
 * Without a `target`, TypeScript 5 assigns the fields of a class, while TypeScript 6 and bundlers define them. A `module`
 * for Node implies a target at which all define them.
 *
 * @throws InputError `file-tsconfig` if the code of a file depends on that
 */
async function checkFieldsAreDecided(source: string, own: Tsconfig): Promise<void> {
  const { target, useDefineForClassFields, experimentalDecorators, module } = own.config.compilerOptions ?? {};
  if (target || typeof useDefineForClassFields === "boolean" || /^node/i.test(module ?? "")) return;
  const compileWith = (defines: boolean): Promise<string> =>
    compile(source, JSON.stringify({ compilerOptions: { experimentalDecorators, useDefineForClassFields: defines } }));
  if ((await compileWith(true)) === (await compileWith(false))) return;
  throw new InputError(
    "file-tsconfig",
    `${source} has a class with fields, and ${own.path} does not say how these are compiled\nCompilers differ in that. Set target or useDefineForClassFields there.`,
  );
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
