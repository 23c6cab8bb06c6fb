/**
 * The versions of optional packages that this one works with. `package.json` accepts any, since npm would otherwise
 * refuse a project that has another version for its own purposes.
 */
import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";

type Name = "bullmq" | "fast-check" | "ioredis" | "wasmoon" | "z3-solver";

/** The lowest and the highest major version, and the lowest minor one of the first. */
const suitable: Readonly<Record<Name, readonly [number, number, number]>> = {
  bullmq: [6, 6, 0],
  "fast-check": [3, Number.POSITIVE_INFINITY, 0],
  ioredis: [5, Number.POSITIVE_INFINITY, 0],
  wasmoon: [1, 1, 16],
  "z3-solver": [5, 5, 2],
};

/**
 * What is wrong with the version of a package, such as `bullmq 5.1.0 is installed, and 6 is needed`; `null` if
 * nothing is, or if it is not installed.
 *
 * @param from - the path or URL of the file that would load it
 */
export function describeWrongVersion(name: Name, from: string): string | null {
  const folders = createRequire(from).resolve.paths(name) ?? [];
  const file = folders.map((folder) => join(folder, name, "package.json")).find((each) => existsSync(each));
  if (file === undefined) return null;
  const version = String((JSON.parse(readFileSync(file, "utf8")) as { readonly version?: unknown }).version);
  const [[major = 0, minor = 0], [least, most, leastMinor]] = [version.split(".").map(Number), suitable[name]];
  if (major <= most && (major > least || (major === least && minor >= leastMinor))) return null;
  const first = leastMinor === 0 ? `${least}` : `${least}.${leastMinor}`;
  const needed = most > least ? `${first} or later` : leastMinor === 0 ? first : `${first} or a later ${least}`;
  return `${name} ${version} is installed, and version ${needed} is needed`;
}
