import { readdirSync, readFileSync } from "node:fs";
import { dirname, join, normalize } from "node:path";
import { fileURLToPath } from "node:url";

const root = fileURLToPath(new URL("../..", import.meta.url));
const passedOver =
  /(^|\/)node_modules(\/|$)|^(\.git|\.ci\/results|dist|coverage|docs\/site|docs\/generated)(\/|$)|\/stores\/generated$|\.tsbuildinfo$|\/etcd\/adapter$/;

function filesIn(directory: string): readonly string[] {
  return readdirSync(join(root, directory), { withFileTypes: true }).flatMap((entry) => {
    const path = join(directory, entry.name).replaceAll("\\", "/");
    if (passedOver.test(path)) return [];
    return entry.isDirectory() ? filesIn(path) : entry.isFile() ? [path] : [];
  });
}

/** Every file of the project, by its path from the root. */
export const files: readonly string[] = filesIn(".");

/** The text of every file, by its path. */
export const contents: ReadonlyMap<string, string> = new Map(
  files.map((file) => [file, readFileSync(join(root, file), "utf8")]),
);

/** The specifiers of a module's imports, as they are written. */
export function importsOf(file: string): readonly string[] {
  const statements = /^(?:import|export)\b[^"';]*?\bfrom "([^"]+)"|^import "([^"]+)"|\bimport\("([^"]+)"\)/gm;
  return [...contents.get(file)!.matchAll(statements)].map(([, from, bare, dynamic]) => (from ?? bare ?? dynamic)!);
}

/** The files of the project that a module imports. */
export function filesImportedBy(file: string): readonly string[] {
  return importsOf(file)
    .filter((specifier) => specifier.startsWith("."))
    .map((specifier) => normalize(join(dirname(file), specifier)).replaceAll("\\", "/"));
}
