/** Writes a built-in algorithm and its model as one file that a user can change. */
import { posix } from "node:path";
import { registry } from "../../catalogue/registry.ts";
import { type Gathered, gather, type Import, type Section, type Target } from "./gather.ts";
import { detachProtocol, leaveEpochsToHosts } from "./guarantees.ts";
import type { Declaration } from "./source-module.ts";

/** The name that each declaration and import has in the copy. */
type Names = ReadonlyMap<Target | undefined, string>;

/** As in the copied source. */
const lineWidth = 120;

/**
 * The text of a TypeScript file with the reducer of a built-in algorithm. Its default export is the model.
 *
 * @param name - the name of the protocol. A built-in name gets `my-`, since hosts and logs know our algorithms by name
 */
export function copyAlgorithm(algorithm: string, name: string): string {
  const { exported } = registry[algorithm]!;
  const model = { file: `impl/algorithms/${algorithm}/model.ts`, name: exported.model };
  const ownName = Object.hasOwn(registry, name) ? `my-${name}` : name;
  const gathered = gather(model, `${exported.from}/model`, (text) => detachProtocol(text, algorithm, ownName));
  const protocol = gathered.resolve({ ...model, name: exported.protocol })!;
  const names = chooseNames(gathered, protocol.file);

  function writeDeclaration(declaration: Declaration): string {
    const code = markTypeParameters(rename(declaration, gathered, names));
    return `${declaration.lead}${declaration === protocol ? "export " : ""}${code}`;
  }

  function writeSection({ file, header, declarations }: Section): string {
    const title = `// --- ${file} `.padEnd(lineWidth, "-");
    const code = declarations.map(writeDeclaration).join("").trim();
    // The header of the model describes an entry of the package.
    const texts = file === model.file ? [title, leaveEpochsToHosts(code)] : [title, header, code];
    return texts.filter((text) => text !== "").join("\n\n");
  }

  const parts = [
    writeOpening(algorithm, exported.protocol),
    writeImports(gathered.imports),
    ...gathered.sections.map(writeSection),
    `export default ${exported.model};`,
  ];
  return `${parts.join("\n\n")}\n`;
}

function writeOpening(algorithm: string, protocol: string): string {
  return `// A copy of the algorithm ${algorithm} from interregnum. Change a line, and let \`interregnum check\` show what breaks.
//
// The types and helpers come first, then the reducer (\`export const ${protocol}\`), and then its model.
// The model is the default export. To run it, give it to \`createElector\` as \`algorithm\`.
// The claims are imported, so they keep their meaning if you change a helper. Keep the names of fields and roles.`;
}

/** If two files declare one name, the one nearer to the reducer keeps it. The other adds its file, as in `stepOfRaft`. */
function chooseNames({ imports, sections }: Gathered, reducer: string): Names {
  const end = sections.findIndex(({ file }) => file === reducer) + 1;
  const ranked = [...sections.slice(0, end).reverse(), ...sections.slice(end)];
  const names = new Map<Target, string>();
  const taken = new Set<string>();
  for (const target of [...imports, ...ranked.flatMap(({ declarations }) => declarations)]) {
    const { dir, name: file } = posix.parse(target.file);
    const owner = file === "vocabulary" ? posix.basename(dir) : file;
    const suffix = owner.replaceAll(/(?:^|-)(\w)/g, (_, letter: string) => letter.toUpperCase());
    const name = taken.has(target.name) ? `${target.name}Of${suffix}` : target.name;
    names.set(target, name);
    taken.add(name);
  }
  return names;
}

/** The code of a declaration with the names of the copy. */
function rename({ file, code, references }: Declaration, { resolve }: Gathered, names: Names): string {
  return references.reduceRight((text, { name, start, isShorthand }) => {
    const chosen = names.get(resolve({ file, name })) ?? name;
    if (chosen === name) return text;
    return text.slice(0, start) + (isShorthand ? `${name}: ${chosen}` : chosen) + text.slice(start + name.length);
  }, code);
}

/** In an `.mts` file, `<T>(value: T) => …` needs a comma after `T`. Our formatter removes that comma from a `.ts` file. */
function markTypeParameters(code: string): string {
  return code.replaceAll(/(?<=[\s(])<((?:const )?\w+)>(?=\()/g, "<$1,>");
}

function writeImports(imports: readonly Import[]): string {
  const sorted = imports.toSorted((a, b) => a.name.localeCompare(b.name, "en"));
  const entries = [...new Set(imports.map(({ file }) => file))].sort();
  const statements = entries.map((entry) => {
    const names = sorted
      .filter(({ file }) => file === entry)
      .map(({ name, isType }) => (isType ? `type ${name}` : name));
    const end = `from "${entry}";`;
    const line = `import { ${names.join(", ")} } ${end}`;
    return line.length <= lineWidth ? line : `import {\n  ${names.join(",\n  ")},\n} ${end}`;
  });
  return statements.join("\n");
}
