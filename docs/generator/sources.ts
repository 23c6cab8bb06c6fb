/**
 * Writes a page with the code of each reducer into `generated/sources`, and a list of them: the address of the
 * repository is unknown here, so that the site brings the code along.
 */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { type Algorithm, registry } from "../../model/catalogue/registry.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const generated = new URL("../generated/", import.meta.url);

/** Writes the pages. */
export function writeSourcePages(): void {
  rmSync(new URL("sources", generated), { recursive: true, force: true });
  mkdirSync(new URL("sources", generated), { recursive: true });
  const names = Object.keys(registry);
  const listed = names.map((name) => `- [${titleOf(name)}](sources/${name}.md)`);
  writeFileSync(
    new URL("sources.md", generated),
    `# Source code\n\nThe reducers, as they were checked and as you import them:\n\n${listed.join("\n")}\n`,
  );
  for (const name of names) writeFileSync(new URL(`sources/${name}.md`, generated), sourcePage(name, registry[name]!));
}

/** For each file of a reducer, the address of a page that shows it: that of its own algorithm, if it has one. */
export function locateSources(): ReadonlyMap<string, string> {
  const addresses = new Map<string, string>();
  for (const name of Object.keys(registry)) {
    for (const file of listFiles(name)) {
      const isOwn = file.startsWith(`impl/algorithms/${name}/`);
      if (isOwn || !addresses.has(file)) addresses.set(file, `sources/${name}.html`);
    }
  }
  return addresses;
}

/** The files of a reducer, by their paths from the root of the repository. */
function listFiles(name: string): readonly string[] {
  const main = declaring(join(root, "impl/algorithms", name, "index.ts"), registry[name]!.exported.protocol);
  return filesOf(main).map((file) => relative(root, file).replaceAll("\\", "/"));
}

function sourcePage(name: string, { exported }: Algorithm): string {
  const { from, protocol } = exported!;
  const shown = listFiles(name).map(
    (file) => `## ${file}\n\n\`\`\`ts\n${readFileSync(join(root, file), "utf8")}\`\`\`\n`,
  );
  return `# Source of ${titleOf(name)}

The reducer \`${protocol}\` of \`${from}\`. The model checker explores this code, and you import the same code.

${shown.join("\n")}`;
}

/** The title of the page about an algorithm. */
function titleOf(name: string): string {
  const page = readFileSync(new URL(`../algorithms/${name}.md`, import.meta.url), "utf8");
  return /^# (.+)$/m.exec(page)![1]!;
}

/** The file that declares what an entry exports under a name. */
function declaring(entry: string, name: string): string {
  const files = [...readFileSync(entry, "utf8").matchAll(/^export .* from "([^"]+)"/gm)].map(([, path]) =>
    join(dirname(entry), path!),
  );
  const file = files.find((one) => new RegExp(`^export const ${name}\\b`, "m").test(readFileSync(one, "utf8")));
  if (file === undefined) throw new Error(`${entry} does not export ${name}`);
  return file;
}

/** A file and all that it imports from `impl`, each before those that it imports. */
function filesOf(file: string, known: readonly string[] = []): readonly string[] {
  if (known.includes(file) || !relative(root, file).startsWith("impl")) return known;
  const imports = readFileSync(file, "utf8").matchAll(/^(?:import|export) (?!type)[^"]*? from "(\.[^"]+)"/gm);
  return [...imports].reduce<readonly string[]>(
    (all, [, path]) => filesOf(join(dirname(file), path!), all),
    [...known, file],
  );
}
