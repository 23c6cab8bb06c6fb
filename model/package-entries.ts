/** The entries of this package. The build, the site and the tests all take them from here. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { packageRoot } from "./package-root.ts";

/** An entry of the package. Its files are paths from the root. */
export interface Entry {
  /** The name in an import: `interregnum/raft`. */
  readonly name: string;
  readonly source: string;
  readonly code: string;
  readonly types: string;
  /** Whether loaders such as Jest get a copy as CommonJS. */
  readonly hasCommonJs: boolean;
}

type Exports = Readonly<Record<string, string | { readonly default: string; readonly require?: object }>>;

const root = packageRoot();

/** What the star of a pattern can stand for. As in Node, that may include slashes. */
function listMatches(pattern: string): readonly string[] {
  const [folder, ending] = pattern.split("*") as [string, string];
  return readdirSync(join(root, folder), { recursive: true, encoding: "utf8" })
    .map((file) => file.replaceAll("\\", "/"))
    .filter((file) => file.endsWith(ending))
    .map((file) => file.slice(0, -ending.length))
    .sort();
}

function listEntries(exports: Exports): readonly Entry[] {
  return Object.entries(exports).flatMap(([subpath, target]) => {
    if (typeof target === "string") return [];
    const built = target.default.slice("./".length);
    const matches = subpath.includes("*") ? listMatches(built) : [""];
    return matches.map((match) => {
      const code = built.replace("*", match);
      return {
        name: subpath.replace(".", "interregnum").replace("*", match),
        source: code.replace("dist/", "").replace(/\.js$/, ".ts"),
        code,
        types: code.replace(/\.js$/, ".d.ts"),
        hasCommonJs: target.require !== undefined,
      };
    });
  });
}

/** The `exports` of package.json, with one entry for each built file that a pattern matches. */
export const entries: readonly Entry[] = listEntries(
  JSON.parse(readFileSync(join(root, "package.json"), "utf8")).exports,
);
