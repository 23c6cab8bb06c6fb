/**
 * Imports a user's file with tsx, so that its code is the code that the user's compiler makes.
 *
 * @remarks
 * tsx takes one configuration, and applies it only to the files that it includes. TypeScript also applies it to all that
 * those import. So tsx gets a copy of the file's configuration that includes every file.
 * `own-config.ts` refuses an imported file for which that is the wrong configuration.
 */

import { randomUUID } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join, sep } from "node:path";
import { setImmediate } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { optionalParts } from "../../checker/semantics/known-keys.ts";
import { InputError } from "../../checker/util/errors.ts";
import { reason } from "../input/read-bytes.ts";
import { askNodeFirst } from "./as-node.ts";
import { noteImport } from "./imported-files.ts";
import { isCommonJs } from "./module-kind.ts";
import { checkOwnConfigs } from "./own-config.ts";
import { leaveOfferedToNode, offerToImport, offerToRequire } from "./own-package.ts";
import { resolveOptions, type Tsconfig } from "./tsconfig.ts";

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
  await checkOwnConfigs(sources, applied, tsconfig, isCommonJs(file));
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

const ofProtocol: readonly string[] = ["name", "init", "step", "durable", "leadership", "timers"];

/** `tsImport` also loads CommonJS, but from a data URL, in which an error has no line. */
async function requireCommonJs(file: string, applied: Tsconfig): Promise<Exports> {
  offerToRequire();
  const { register } = await import("tsx/cjs/api");
  const loader = withConfig(applied, () => register({ namespace: randomUUID() }));
  askNodeFirst();
  leaveOfferedToNode();
  const exports: unknown = loader.require(file, import.meta.url);
  // With `module.exports = protocol`, the other parts of the model stand beside the functions of the protocol.
  const names = [...Object.keys(Object(exports)), "claims", ...optionalParts].filter(
    (name) => !ofProtocol.includes(name),
  );
  return { ...Object.fromEntries(names.map((name) => [name, Object(exports)[name]])), default: exports };
}

/** The same options for every file. A module is strict code also as CommonJS, as in TypeScript. */
function widen(tsconfig: Tsconfig | undefined, file: string): Tsconfig {
  // Only with `allowJs` does tsx apply them to JavaScript. But it then resolves as in TypeScript there, too: see `as-node.ts`.
  const compilerOptions = { ...resolveOptions(tsconfig), alwaysStrict: true, allowJs: isCommonJs(file) };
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
