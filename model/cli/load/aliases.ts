/**
 * tsx resolves the imports of all files with the `paths` and `baseUrl` of the protocol. This compares each import of a
 * file with what that file gets without the checker, and refuses the file if the two differ.
 *
 * | the file | without the checker, it gets |
 * |---|---|
 * | TypeScript | what its own configuration gives |
 * | JavaScript | what Node finds, and otherwise what its own configuration gives |
 */
import { InputError } from "../../checker/util/errors.ts";
import { resolveOptions, type Tsconfig } from "./tsconfig.ts";

/** The file for each import that is no relative path and can be found. */
type Targets = ReadonlyMap<string, string>;

const noAliases = pickAliases(undefined);

/**
 * @param own - the nearest configuration of the file
 * @param main - that of the protocol
 * @param wasNodeAsked - whether the loader has asked Node first: see `as-node.ts`
 * @throws InputError `file-tsconfig`
 */
export async function checkAliases(
  source: string,
  own: Tsconfig | undefined,
  main: Tsconfig | undefined,
  wasNodeAsked: boolean,
): Promise<void> {
  const applied = pickAliases(main);
  const wanted = own === undefined ? applied : pickAliases(own);
  const isJavaScript = /\.[cm]?js$/.test(source);
  const mayHideNode = isJavaScript && !wasNodeAsked && applied !== noAliases;
  if (wanted === applied && !mayHideNode) return;
  const inNode: Targets = isJavaScript ? await resolveImports(source, noAliases) : new Map();
  const expected = new Map([...(await resolveImports(source, wanted)), ...inNode]);
  const found = new Map([...(await resolveImports(source, applied)), ...(wasNodeAsked ? inNode : [])]);
  for (const [name, file] of found) {
    if (file === (expected.get(name) ?? file)) continue;
    throw new InputError(
      "file-tsconfig",
      `${source} imports ${name}, which is ${expected.get(name)} in its own project, but ${file} under the configuration of the protocol\nGive both the same paths and baseUrl, or write a relative path. To check a build, put an empty tsconfig.json into its folder.`,
    );
  }
}

function pickAliases(tsconfig: Tsconfig | undefined): string {
  const { baseUrl, paths } = resolveOptions(tsconfig);
  return JSON.stringify({ compilerOptions: { baseUrl, paths } });
}

async function resolveImports(source: string, tsconfigRaw: string): Promise<Targets> {
  const { build } = await import("esbuild");
  const targets = new Map<string, string>();
  await build({
    entryPoints: [source],
    bundle: true,
    write: false,
    format: "esm",
    platform: "node",
    tsconfigRaw,
    logLevel: "silent",
    plugins: [
      {
        name: "note imports",
        setup(bundler) {
          bundler.onResolve({ filter: /./ }, async ({ path, kind, resolveDir, pluginData }) => {
            if (kind === "entry-point" || pluginData === targets) return undefined;
            if (path.startsWith(".")) return { external: true };
            const target = await bundler.resolve(path, { kind, resolveDir, pluginData: targets });
            if (!target.external && target.errors.length === 0) targets.set(path, target.path);
            return { external: true };
          });
        },
      },
    ],
  });
  return targets;
}
