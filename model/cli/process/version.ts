import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { packageRoot } from "../../package-root.ts";

/** The version in the package's own package.json. */
export function version(): string {
  const { version: found } = JSON.parse(readFileSync(join(packageRoot(), "package.json"), "utf8")) as {
    version: string;
  };
  return found;
}

/**
 * The version and a hash of the program, because two clones with the same version may differ.
 *
 * @remarks
 * The bundled program names each of its parts by a hash of its content. So its first file identifies all of them.
 */
export function build(): string {
  // In a clone, dist/cli may already be a later build than the bundle that is running.
  const main = [new URL("main.js", import.meta.url), join(packageRoot(), "dist/cli/main.js")].find(existsSync);
  const hash = main ? createHash("sha256").update(readFileSync(main)).digest("hex").slice(0, 8) : "sources";
  return `${version()}-${hash}`;
}
