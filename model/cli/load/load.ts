/** Loads a protocol from a TypeScript or JavaScript file, without a build step. */

import { realpathSync, type Stats, statSync } from "node:fs";
import { relative, resolve } from "node:path";
import type { Model } from "../../../spec/model.ts";
import { editDistance } from "../../../spec/spelling.ts";
import { checkModel, InputError } from "../../checker/index.ts";
import { findForeign } from "../../checker/semantics/foreign.ts";
import { findResembling, isSlipInModel, optionalParts } from "../../checker/semantics/known-keys.ts";
import { refuseLostClaims } from "../../checker/semantics/lost-claims.ts";
import { said } from "../../checker/util/errors.ts";
import { listed } from "../../output/text/words.ts";
import { noted } from "../process/calls.ts";
import { enter } from "../process/stage.ts";
import type { Exports } from "./compile.ts";
import { isAsImported, mayImport } from "./imported-files.ts";
import { offeredImports } from "./own-package.ts";

/** Whether an argument is a path, and not the name of an algorithm. */
export function isPath(argument: string): boolean {
  return /[/\\]|^\.|\.[cm]?[jt]sx?$/.test(argument);
}

/**
 * Loads the model that a file exports.
 *
 * @remarks
 * A file can export a model as its default export. Or it can export a protocol, as its default export
 * or under the name `protocol`, and the other parts of the model, such as `claims` and `bounds`, under
 * their own names. A model needs no claims: its states are then only counted.
 *
 * @param path - the file, relative to `directory`
 * @param isTracked - whether the model gets a tracker, with which a search can decide claims for all terms
 * @throws InputError with a code `file-…` if there is no such file or it fails, and with `model` if it
 * exports no complete model
 */
export async function loadModel(path: string, directory: string, isTracked = false): Promise<Loaded> {
  const file = resolve(directory, path);
  enter("importing", { absolute: file, path });
  checkFile(file, path);
  if (!mayImport(relative(directory, file))) {
    throw new InputError("file-unnamed", `${path} does not belong to these runs\nStart the command with that file.`);
  }
  const { exports, compilerOptions } = await imported(file, path);
  const model = modelIn(exports, path);
  // Imported here because it needs all built-in algorithms.
  const { guardImportedClaims, listLostSwitches } = await import("./imported-claims.ts");
  const guarded = noted(model, guardImportedClaims(model));
  return {
    model: isTracked ? await addTracker(guarded, file, directory, compilerOptions) : guarded,
    file,
    compilerOptions,
    unused: [...listUnusedExports(exports, path), ...listLostSwitches(model)],
    ...waysIn(exports),
    ...("proof" in exports ? { proof: exports["proof"] } : {}),
  };
}

/** The tracker loads the file a second time, which cannot be done with another program. */
async function addTracker(model: Model, file: string, directory: string, compilerOptions: object): Promise<Model> {
  if (findForeign(model.protocol) !== undefined) return model;
  const { trackModel } = await import("../../tracker/index.ts");
  return trackModel(
    model,
    { file, directory: realpathSync(directory), compilerOptions, offered: offeredImports },
    isAsImported,
  );
}

/** A model from a file, and how another module can import it. */
export interface Loaded {
  readonly model: Model;
  /** The file as an absolute path. */
  readonly file: string;
  /** The options of its `tsconfig.json`, with absolute paths. */
  readonly compilerOptions: object;
  /** The name under which the whole model, or only the protocol, is exported. */
  readonly exported: { readonly model: "default" } | { readonly protocol: "default" | "protocol" };
  /** The parts of the model that are exported under their own names, if only the protocol is exported. */
  readonly parts: readonly string[];
  /** A sentence for each export that looks like a part of the model and is none, and for each switch that a copy has lost. */
  readonly unused: readonly string[];
  /** The export `proof`, unchecked. */
  readonly proof?: unknown;
}

/** @throws InputError for an export that misses the name of a part by one letter */
function listUnusedExports(exports: Exports, path: string): readonly string[] {
  const { default: main } = exports;
  const isBeside = (name: string): boolean =>
    isObject(main) && "protocol" in main && name in exports && main[name] === undefined;
  return [
    ...optionalParts
      .filter(isBeside)
      .map((name) => `The export ${name} stands beside the default export: move it into the model.`),
    ...Object.keys(exports).flatMap((name) => {
      const lacking = isObject(main) && "protocol" in main ? [] : optionalParts.filter((part) => !(part in exports));
      const meant = findResembling(name, lacking);
      if (meant === undefined) return [];
      const problem = `export ${name} is no part of a model`;
      // A shorter name, such as `initial`, is more often that of a helper than a slip.
      const isSlip = editDistance(name, meant) <= 1 && isSlipInModel(exports, name, meant);
      if (!isSlip) return `The ${problem}. Did you mean ${meant}?`;
      throw new InputError(
        "key-unknown",
        `${path}: the ${problem}\nDid you mean ${meant}? If not, give it another name.`,
      );
    }),
  ];
}

function waysIn(exports: Exports): Pick<Loaded, "exported" | "parts"> {
  const { default: main } = exports;
  if (isObject(main) && "protocol" in main) return { exported: { model: "default" }, parts: [] };
  const parts = ["claims", ...optionalParts].filter((name) => name in exports);
  return { exported: { protocol: isProtocolLike(main) ? "default" : "protocol" }, parts };
}

/**
 * The file or directory under a path; undefined if there is none.
 *
 * @throws InputError if this cannot be determined, for example for a symbolic link to itself
 */
export function statusOf(file: string, path: string): Stats | undefined {
  try {
    return statSync(file, { throwIfNoEntry: false });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const why = code === "ELOOP" ? "its symbolic links form a loop" : said(error);
    throw new InputError("file-unreadable", `${path} cannot be read: ${why}\nGive the path of a file that exists.`);
  }
}

function checkFile(file: string, path: string): void {
  const found = statusOf(file, path);
  if (found === undefined) {
    throw new InputError(
      "file-missing",
      `there is no file ${path}\nCheck the path. It is relative to the current directory.`,
    );
  }
  if (found.isDirectory()) {
    throw new InputError("file-directory", `${path} is a directory\nName the file in it that exports the protocol.`);
  }
  if (!/\.[cm]?[jt]s$/.test(file)) {
    throw new InputError(
      "file-kind",
      `${path} is not a TypeScript or JavaScript file\nGive a file with the extension .ts, .mts, .cts, .js, .mjs or .cjs.`,
    );
  }
}

async function imported(file: string, path: string): Promise<{ exports: Exports; compilerOptions: object }> {
  // Without source maps, an error would point to the compiled lines, and not to the lines of the source.
  process.setSourceMapsEnabled(true);
  // Imported here because only users' own files need them.
  const [{ importFile }, { findConfig, resolveOptions }] = await Promise.all([
    import("./compile.ts"),
    import("./tsconfig.ts"),
  ]);
  const real = realpathSync(file);
  const tsconfig = findConfig(real);
  try {
    return { exports: exportsOf(await importFile(real, tsconfig)), compilerOptions: resolveOptions(tsconfig) };
  } catch (error) {
    if (error instanceof InputError) throw error;
    const { importProblem } = await import("./import-problem.ts");
    throw importProblem(error, file, path, tsconfig);
  }
}

/**
 * The exports of a module. A compiled CommonJS module has them one level deeper, in a
 * default export that the author did not write.
 */
export function exportsOf(module: Exports): Exports {
  const inner = module["default"];
  const isCommon = isObject(inner) && (Object.hasOwn(inner, "__esModule") || Object.keys(inner).length === 0);
  const all = isCommon ? { ...module, ...inner, default: inner["default"] } : module;
  return Object.fromEntries(
    Object.entries(all).filter(([name, value]) => value !== undefined && name !== "__esModule"),
  );
}

/**
 * Finds the model among the exports of a file.
 *
 * @param path - the file, for messages
 * @throws InputError if there is none, if a part of it is missing, or if the file has a claim that it lacks
 */
export function modelIn(exports: Exports, path: string): Model {
  const written = assembleModel(exports, path);
  const model = checkModel(written, path);
  refuseLostClaims(written, path, exports);
  return model;
}

function assembleModel(exports: Exports, path: string): object {
  const { default: main, protocol, claims = [] } = exports;
  if (isObject(main) && "protocol" in main) {
    // A model may be an instance of a class, whose methods a copy would lose.
    const methods = ["claims", ...optionalParts].filter(
      (name) => main[name] !== undefined && !Object.hasOwn(main, name),
    );
    const inherited = methods.map((name) => [
      name,
      typeof main[name] === "function" ? main[name].bind(main) : main[name],
    ]);
    return { claims, ...main, ...Object.fromEntries(inherited) };
  }
  const bare = isProtocolLike(main) ? main : protocol;
  if (bare === undefined) throw noProtocol(exports, path);
  const present = Object.fromEntries(
    optionalParts.filter((name) => exports[name] !== undefined).map((name) => [name, exports[name]]),
  );
  return { protocol: bare, claims, ...present };
}

function noProtocol(exports: Exports, path: string): InputError {
  const names = Object.keys(exports);
  const likely = names.find((name) => isProtocolLike(exports[name]) || isModelLike(exports[name]));
  const offers = names.length === 0 ? "It exports nothing." : `It exports ${listed(names)}.`;
  if (typeof exports["default"] === "function") {
    return new InputError(
      "model",
      `${path}: the default export is a function, not a protocol\nExport what it returns: export default make(...).`,
    );
  }
  const remedy =
    likely === undefined
      ? "Add `export default { protocol, claims }`, or export `protocol` and `claims` by name."
      : `If \`${likely}\` is the protocol, add \`export default ${likely}\`.`;
  return new InputError("model", `${path} exports no protocol\n${offers} ${remedy}`);
}

/** Whether a value was probably meant to be a protocol, complete or not. */
function isProtocolLike(value: unknown): boolean {
  return isObject(value) && ["init", "step"].some((name) => typeof value[name] === "function");
}

function isModelLike(value: unknown): boolean {
  return isObject(value) && isProtocolLike(value["protocol"]);
}

function isObject(value: unknown): value is Exports {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
