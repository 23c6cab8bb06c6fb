/** Tells the user's own code in a bundle from that of libraries, and from what esbuild has added. */
import { join, resolve, sep } from "node:path";
import type * as t from "@babel/types";
import { packageRoot } from "../../package-root.ts";
import type { Bundle } from "./bundle.ts";

export interface Origins {
  isOfLibrary(node: t.Node): boolean;
  /** Whether esbuild has made up a variable to translate an expression such as `a.b?.c`. It sets that before each read. */
  isTemporary(name: string): boolean;
}

/** Those of a script that is all the user's. */
export const ownOrigins: Origins = { isOfLibrary: () => false, isTemporary: () => false };

/** The names of esbuild's variables, without the number that it adds to make a name unique. */
const temporaryNames = /\b_[a-z]{1,2}(?=\d*\b)/g;

export function findOrigins({ code, map, directory }: Bundle): Origins {
  const isLibrary = (path: string): boolean => isInPackage(resolve(directory, path));
  // esbuild begins each file with a comment that has its path, and puts its own helpers before the first.
  const files = [...code.matchAll(/^ {2}\/\/ (.+)$/gm)].map(({ index, 1: path }) => [index, isLibrary(path!)] as const);
  const { sources, sourcesContent } = JSON.parse(map) as Record<"sources" | "sourcesContent", readonly string[]>;
  const ownText = sourcesContent.filter((_, i) => !isLibrary(sources[i]!)).join("\n");
  const written = new Set(ownText.match(temporaryNames));
  return {
    isOfLibrary: ({ start }) => files.findLast(([index]) => index < start!)?.[1] ?? files.length > 0,
    isTemporary: (name) => name.match(temporaryNames)?.some((stem) => !written.has(stem)) === true,
  };
}

/** The helpers of this package belong to it wherever it lies. */
function isInPackage(file: string): boolean {
  const ours = ["spec", "dist"].map((folder) => join(packageRoot(), folder, sep));
  const inPackage = file.startsWith(packageRoot() + sep) ? file.slice(packageRoot().length) : file;
  return inPackage.split(sep).includes("node_modules") || ours.some((folder) => file.startsWith(folder));
}
