/** Decides which declarations a copy of an algorithm contains, and which it imports. */
import { type Declaration, type Origin, parseModule, readOwnFile, type SourceModule } from "./source-module.ts";

/** A name that a copy imports. Its `file` is an entry of a package. */
export interface Import extends Origin {
  readonly isType: boolean;
}

/** What a name in a copy stands for. */
export type Target = Declaration | Import;

/** The copied part of a source file. */
export interface Section extends Pick<SourceModule, "header" | "declarations"> {
  readonly file: string;
}

/** The parts of a copy. */
export interface Gathered {
  readonly imports: readonly Import[];
  /** Each file stands after those that it uses. */
  readonly sections: readonly Section[];
  /** What a name stands for in a file; `undefined` for a global. */
  resolve(origin: Origin): Target | undefined;
}

/** The entries whose exports every copy imports, with their files. */
const commonEntries: Readonly<Record<string, string>> = {
  interregnum: "spec/index.ts",
  "interregnum/define": "impl/algorithms/index.ts",
};

/**
 * Gathers a model with all that it uses, except for its claims and the exports of the common entries.
 *
 * @remarks
 * Claims share helpers with their reducer, such as `isUpToDate`. If the claims were copied too, a change of such a
 * helper would change the claim that should catch it.
 *
 * @param entry - the entry of the package that is compiled from the file of the model
 * @param adapt - changes the text of a file in `impl` before it is read
 */
export function gather(model: Origin, entry: string, adapt: (text: string) => string): Gathered {
  const modules = new Map<string, SourceModule>();
  const imports = new Map<string, Import>();

  function open(file: string): SourceModule {
    if (!modules.has(file)) {
      const text = readOwnFile(file);
      modules.set(file, parseModule(file, file.startsWith("impl/") ? adapt(text) : text));
    }
    return modules.get(file)!;
  }

  function addImport(wanted: Import): Import {
    const key = `${wanted.file} ${wanted.name}`;
    if (!imports.has(key)) imports.set(key, wanted);
    return imports.get(key)!;
  }

  function resolve(origin: Origin): Target | undefined {
    if (!origin.file.endsWith(".ts")) return addImport({ ...origin, isType: false });
    const { links, declarations } = open(origin.file);
    const link = links.get(origin.name);
    if (link !== undefined) return resolve(link);
    const declaration = declarations.find((one) => one.name === origin.name);
    if (declaration === undefined) return undefined;
    const [common] =
      Object.entries(commonEntries).find(([, file]) => open(file).links.get(origin.name)?.file === origin.file) ?? [];
    if (common === undefined && !origin.file.endsWith("claims.ts")) return declaration;
    return addImport({ file: common ?? entry, name: origin.name, isType: declaration.isType });
  }

  function listUsed({ file, references }: Declaration): readonly Declaration[] {
    const targets = references.flatMap((reference) => resolve({ file, name: reference.name }) ?? []);
    return targets.filter((target): target is Declaration => "code" in target);
  }

  const copied = new Set([resolve(model) as Declaration]);
  for (const declaration of copied) for (const used of listUsed(declaration)) copied.add(used);

  const begun = new Set<string>();
  function listSections(file: string): readonly Section[] {
    if (begun.has(file)) return [];
    begun.add(file);
    const { header, declarations: all } = open(file);
    const declarations = all.filter((one) => copied.has(one));
    const earlier = declarations.flatMap(listUsed).flatMap((used) => listSections(used.file));
    return [...earlier, { file, header, declarations }];
  }
  const sections = listSections(model.file);
  return { imports: [...imports.values()], sections, resolve };
}
