/** Finds and reads the `tsconfig.json` of a user's file. */
import { dirname, resolve } from "node:path";
import { createFilesMatcher, createPathsMatcher, findTsconfig, parseTsconfig, type TsConfigResult } from "get-tsconfig";
import stripComments from "strip-json-comments";
import * as v from "valibot";
import { InputError, said } from "../../checker/util/errors.ts";
import { findMismatch, recordOf } from "../../output/input/json.ts";
import { tellWatcher } from "../process/watch.ts";

/** A configuration with all that it extends, and its absolute path. */
export type Tsconfig = TsConfigResult;

/** The field `compilerOptions` of a configuration. */
type CompilerOptions = NonNullable<Tsconfig["config"]["compilerOptions"]>;

/**
 * The nearest `tsconfig.json` above a file, or the project among its `references` that includes the file. The working
 * directory does not matter.
 *
 * @param known - the configurations that were read before, by their paths
 * @throws InputError `file-tsconfig` if one cannot be read
 */
export function findConfig(file: string, known: Map<string, Tsconfig> = new Map()): Tsconfig | undefined {
  const path = findTsconfig(dirname(file));
  if (path === undefined) return undefined;
  const read = (one: string): Tsconfig => {
    if (!known.has(one)) known.set(one, readConfig(one));
    return known.get(one)!;
  };
  const nearest = read(resolve(path));
  const projects = new Set(listReferences(nearest).map(read));
  // The loop also visits what it adds.
  for (const project of projects) {
    if (includes(project, file)) return project;
    for (const other of listReferences(project)) projects.add(read(other));
  }
  return nearest;
}

/** The options with absolute paths, so that they mean the same in any directory. */
export function resolveOptions(tsconfig: Tsconfig | undefined): CompilerOptions {
  if (tsconfig === undefined) return {};
  const options = { ...tsconfig.config.compilerOptions };
  const { baseUrl, paths } = options;
  if (baseUrl) options.baseUrl = resolve(dirname(tsconfig.path), baseUrl);
  if (paths) {
    // A pattern matches itself, and its `*` then stays in the targets.
    const findTargets = createPathsMatcher(tsconfig)!;
    options.paths = Object.fromEntries(Object.keys(paths).map((pattern) => [pattern, findTargets(pattern)]));
  }
  return options;
}

/** Whether `files`, `include` and `exclude` select a file. */
export function includes(tsconfig: Tsconfig, file: string): boolean {
  return createFilesMatcher(tsconfig)(file) !== undefined;
}

function listReferences({ path, config }: Tsconfig): readonly string[] {
  return (config.references ?? []).map((reference) =>
    resolve(dirname(path), reference.path, reference.path.endsWith(".json") ? "" : "tsconfig.json"),
  );
}

function readConfig(path: string): Tsconfig {
  const cache = new Map<string, string>();
  let config: Tsconfig["config"];
  try {
    config = parseTsconfig(path, cache);
    // This refuses invalid patterns and targets.
    createPathsMatcher({ path, config });
  } catch (error) {
    throw refuse(path, said(error));
  } finally {
    // get-tsconfig skips what it cannot parse. Its cache has the text of each file that it has read.
    for (const [key, text] of cache) {
      const file = /^readFileSync:(.*):utf8$/.exec(key)?.[1];
      if (file === undefined) continue;
      tellWatcher(file);
      checkText(file, text);
    }
  }
  return { path, config };
}

/** The fields on which the compiled code depends. With `null`, a configuration resets an option of its base. */
const configSchema = v.intersect([
  recordOf(v.unknown()),
  v.object({
    references: v.nullish(v.array(v.object({ path: v.string() }))),
    compilerOptions: v.nullish(
      v.object({
        target: v.nullish(v.string()),
        useDefineForClassFields: v.nullish(v.boolean()),
        experimentalDecorators: v.nullish(v.boolean()),
        baseUrl: v.nullish(v.string()),
        paths: v.nullish(recordOf(v.array(v.string()))),
      }),
    ),
  }),
]);

function checkText(file: string, text: string): void {
  // `trimStart` also removes a byte-order mark. For TypeScript, an empty file has the default options.
  const json = stripComments(text.trimStart(), { trailingCommas: true });
  let content: unknown;
  try {
    content = json.trim() === "" ? {} : JSON.parse(json);
  } catch (error) {
    throw refuse(file, said(error));
  }
  const mismatch = findMismatch(configSchema, content);
  if (mismatch !== undefined) throw refuse(file, mismatch);
}

function refuse(file: string, cause: string): InputError {
  const why = cause.replaceAll(/\s+/g, " ");
  return new InputError(
    "file-tsconfig",
    `${file} cannot be read: ${why}\nIt decides how your protocol is compiled. Correct it, save it as UTF-8, and install what it extends.`,
  );
}
