/**
 * tsx compiles all files with one configuration, that of the protocol. This refuses an imported file for which that gives
 * other code than its own configuration does.
 *
 * For example, `app/model.ts` imports `lib/quorum.ts`, and only `lib/tsconfig.json` turns `useDefineForClassFields` off. If
 * `quorum.ts` has no class with fields, both configurations make the same code. If it has one, the checker would check
 * other code than `lib` ships.
 */
import { readFileSync } from "node:fs";
import { dirname } from "node:path";
import { InputError, said } from "../../checker/util/errors.ts";
import { isOfUser } from "./imported-files.ts";
import { findConfig, includes, resolveOptions, type Tsconfig } from "./tsconfig.ts";

/**
 * @param applied - the configuration that tsx has got
 * @param main - the one of the protocol, from which that was made
 * @throws InputError `file-tsconfig`
 */
export async function checkOwnConfigs(
  sources: Iterable<string>,
  applied: Tsconfig,
  main: Tsconfig | undefined,
): Promise<void> {
  const known = new Map<string, Tsconfig>();
  for (const source of sources) {
    const own = isOfUser(source) && /\.(?:[cm]?ts|tsx)$/.test(source) ? findConfig(source, known) : undefined;
    if (own === undefined) continue;
    await checkFieldsAreDecided(source, own);
    await checkClasses(source, own, applied, main);
    await checkImports(source, own, main);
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

/** @throws InputError `file-tsconfig` if an alias of the file's own configuration leads elsewhere in the protocol's */
async function checkImports(source: string, own: Tsconfig, main: Tsconfig | undefined): Promise<void> {
  const [wanted, used] = [own, main].map(pickPathOptions) as [string, string];
  if (wanted === used || wanted === pickPathOptions(undefined)) return;
  const targets = await resolveImports(source, wanted);
  const found = await resolveImports(source, used);
  const alias = [...targets.keys()].find((name) => targets.get(name) !== found.get(name));
  if (alias === undefined) return;
  throw new InputError(
    "file-tsconfig",
    `${source} imports ${alias}, which is another file under its own ${own.path} than under the configuration of the protocol\nGive both projects the same paths, write a relative path, or import the compiled file.`,
  );
}

function pickPathOptions(tsconfig: Tsconfig | undefined): string {
  const { baseUrl, paths } = resolveOptions(tsconfig);
  return JSON.stringify({ compilerOptions: { baseUrl, paths } });
}

/** The file for each import of a source that is no package. */
async function resolveImports(source: string, tsconfigRaw: string): Promise<ReadonlyMap<string, string>> {
  const { build } = await import("esbuild");
  const targets = new Map<string, string>();
  await build({
    entryPoints: [source],
    absWorkingDir: dirname(source),
    bundle: true,
    write: false,
    format: "esm",
    packages: "external",
    tsconfigRaw,
    logLevel: "silent",
    plugins: [
      {
        name: "note imports",
        setup(bundler) {
          bundler.onResolve({ filter: /^[^.]/ }, async ({ path, kind, resolveDir, pluginData }) => {
            if (kind === "entry-point" || pluginData === targets) return undefined;
            const target = await bundler.resolve(path, { kind, resolveDir, pluginData: targets });
            if (!target.external && target.errors.length === 0) targets.set(path, target.path);
            return { external: true };
          });
          bundler.onResolve({ filter: /^\./ }, () => ({ external: true }));
        },
      },
    ],
  });
  return targets;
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
