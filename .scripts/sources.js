// Which files the build reads, and their hash.
import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export const root = fileURLToPath(new URL("..", import.meta.url));

export const rooms = ["spec", "impl", "model", "proofs"];

/** Has the hash of the sources. A build removes this file before it writes anything, and writes it last. */
export const stamp = join(root, "dist/sources.sha1");

/** Tests run from their sources. Editors keep their own files under names that begin with a dot. */
const skipped = /\/(node_modules|test|examples|\.[^/]*)$|^proofs\/(mutants|properties)$|\.test\.ts$/;

/** The files below a folder that the build may read, by their paths from the root. */
export function listSources(folder) {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const file = `${folder}/${entry.name}`;
    if (skipped.test(file)) return [];
    if (entry.isDirectory()) return listSources(file);
    return /\.(tsx?|js|jsonl?|css|html)$/.test(file) ? [file] : [];
  });
}

/** A hash of the names and contents. The times of files would not do: a restored backup is older than the build. */
export function hashSources() {
  const hash = createHash("sha1");
  const files = ["package.json", "tsconfig.json", ...[...rooms, ".scripts"].flatMap(listSources)];
  for (const file of files.sort()) hash.update(`\0${file}\0`).update(readFileSync(join(root, file)));
  return hash.digest("hex");
}

/**
 * The copy of dist/cli that a clone runs for the sources with this hash. A command loads parts of itself and starts
 * threads while it runs, and these must not come from a later build.
 */
export function locateCommand(hash) {
  return join(root, "dist/commands", hash);
}
