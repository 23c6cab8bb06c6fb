/** The user's files that were imported, with hashes of their content. Results depend on them and on this package. */
import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { relative, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { packageRoot } from "../../package-root.ts";
import { tellWatcher } from "../process/watch.ts";

/** The hashes of the imported files, at the time of the import. Installed packages and this package are left out. */
const imported = new Map<string, string>();
const compiled = `${packageRoot()}${sep}dist${sep}`;

/**
 * Records that a file was imported, and reports it to a process that watches. The name is a URL or a path; any other
 * name is a module of Node and is ignored.
 *
 * @returns the path of the file
 */
export function noteImport(name: string): string | undefined {
  if (!/^(?:file:|\/|[A-Z]:)/i.test(name)) return undefined;
  const bare = name.replace(/\?.*$/, "");
  const file = bare.startsWith("file:") ? fileURLToPath(bare) : bare;
  if (isOfUser(file) && existsSync(file)) imported.set(file, hashOf(file));
  tellWatcher(file);
  return file;
}

/** Whether a file belongs neither to an installed package nor to this one. */
export function isOfUser(file: string): boolean {
  return !/[\\/]node_modules[\\/]/.test(file) && !file.startsWith(compiled);
}

/** Whether a file was imported, and has not changed since. The files of packages are taken on trust. */
export function isAsImported(file: string): boolean {
  return !isOfUser(file) || (existsSync(file) && imported.get(file) === hashOf(file));
}

/** The hashes of files, by their paths relative to a directory, with `/` between folders. */
export type Hashes = Readonly<Record<string, string>>;

/** The hashes of all user's files that were imported so far. */
export function importedFiles(directory: string): Hashes {
  const named = Array.from(
    imported,
    ([file, hash]) => [relative(directory, file).replaceAll("\\", "/"), hash] as const,
  );
  return Object.fromEntries(named.sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** The SHA-256 of a file. */
export function hashOf(file: string): string {
  return createHash("sha256").update(readFileSync(file)).digest("hex");
}

const variable = "INTERREGNUM_ONLY_FILES";

/** The environment for a process that may import only these of the user's files, relative to its directory. */
export function onlyThese(files: readonly string[]): Readonly<Record<string, string>> {
  return { [variable]: JSON.stringify(files) };
}

/** Whether this process may load a protocol from a file, relative to its directory. */
export function mayImport(file: string): boolean {
  const files = process.env[variable];
  return files === undefined || (JSON.parse(files) as readonly string[]).includes(file.replaceAll("\\", "/"));
}
