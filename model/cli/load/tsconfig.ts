/** Finds the `tsconfig.json` whose `paths` apply to a user's file. */
import { dirname, resolve } from "node:path";
import { createFilesMatcher, findTsconfig, parseTsconfig, type TsConfigResult } from "get-tsconfig";
import { said } from "../../checker/util/errors.ts";

/** The configuration of a file. It has neither part if no configuration maps imports. */
export interface Tsconfig {
  /** The configuration, as an absolute path. */
  readonly path?: string;
  /** Why it cannot be read. That matters only if an import is not found. */
  readonly problem?: string;
}

/**
 * The nearest `tsconfig.json` above a file, or the project among its `references` that includes the file. The working
 * directory does not matter.
 */
export function findPathsConfig(file: string): Tsconfig {
  const nearest = findTsconfig(dirname(file));
  if (nearest === undefined) return {};
  try {
    const root = readConfig(nearest);
    if (mapsImports(root)) return { path: root.path };
    const projects = (root.config.references ?? []).map(({ path }) =>
      readConfig(resolve(dirname(nearest), path, path.endsWith(".json") ? "" : "tsconfig.json")),
    );
    const project = projects.find((one) => mapsImports(one) && createFilesMatcher(one)(file) !== undefined);
    return project === undefined ? {} : { path: project.path };
  } catch (error) {
    return { problem: `${nearest} cannot be read, so its paths do not apply: ${said(error)}` };
  }
}

function readConfig(path: string): TsConfigResult {
  return { path, config: parseTsconfig(path) };
}

function mapsImports({ config: { compilerOptions } }: TsConfigResult): boolean {
  return compilerOptions?.paths !== undefined || compilerOptions?.baseUrl !== undefined;
}
