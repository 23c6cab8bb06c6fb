/** Turns the programs in pages and docstrings into files that can be compiled and run. */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { entries } from "../../model/package-entries.ts";

const root: string = fileURLToPath(new URL("../..", import.meta.url));

/** A program from a page or a docstring. */
export interface Snippet {
  /** Its file and line. */
  readonly where: string;
  readonly code: string;
}

/**
 * The programs of a page. The `ts` blocks under one heading of the second level are one program. If the page
 * contains the comment `<!-- one program -->`, all its blocks are one.
 */
export function snippetsOfPage(file: string): readonly Snippet[] {
  return snippetsOfText(file, readFileSync(join(root, file), "utf8"));
}

/** The same for the text of a page. */
export function snippetsOfText(file: string, text: string): readonly Snippet[] {
  const programs: { where: string; code: string }[] = [];
  let isInside = false;
  let isFirstOfSection = true;
  const isOneProgram = text.includes("<!-- one program -->");
  for (const [index, line] of text.split("\n").entries()) {
    if (!isInside && !isOneProgram && line.startsWith("## ")) isFirstOfSection = true;
    if (!isInside && line.startsWith("```ts")) {
      if (isFirstOfSection) programs.push({ where: `${file}:${index + 1}`, code: "" });
      isFirstOfSection = false;
      isInside = true;
    } else if (isInside && line.startsWith("```")) isInside = false;
    else if (isInside) programs.at(-1)!.code += `${line}\n`;
  }
  return programs;
}

/** The `@example` programs of a module. They use the exports of the module without importing them. */
export function snippetsOfModule(file: string): readonly Snippet[] {
  const text = readFileSync(join(root, file), "utf8");
  return [...text.matchAll(/^ *\* @example\n(?: *\*(?: .*)?\n)*? *\* ```ts\n((?: *\*.*\n)*?) *\* ```/gm)].map(
    (found) => {
      const code = found[1]!.replaceAll(/^ *\* ?/gm, "");
      const where = `${file}:${text.slice(0, found.index).split("\n").length}`;
      return { where, code: `${ownImports(file, text, code)}${code}` };
    },
  );
}

function ownImports(file: string, text: string, code: string): string {
  const names = [...text.matchAll(/^export (?:async )?(const|function\*?|class|interface|type) (\w+)/gm)]
    .filter(([, , name]) => new RegExp(`\\b${name}\\b`).test(code) && !new RegExp(`import.*\\b${name}\\b`).test(code))
    .map(([, kind, name]) => (kind === "interface" || kind === "type" ? `type ${name}` : name));
  return names.length === 0 ? "" : `import { ${names.join(", ")} } from "/${file}";\n`;
}

/**
 * Writes each program as a module into a new directory, so that it can be compiled and imported. Returns the
 * files in the same order.
 *
 * @param folder - where to create the directory, which decides which packages the programs can import
 */
export function written(
  snippets: readonly Snippet[],
  name: string,
  folder: string = join(root, "docs/generated/snippets"),
): readonly string[] {
  const directory = join(folder, name);
  rmSync(directory, { recursive: true, force: true });
  mkdirSync(directory, { recursive: true });
  return snippets.map(({ where, code }) => {
    const file = join(directory, `${where.replaceAll(/[^a-zA-Z0-9]+/g, "-")}.ts`);
    const module = `import { same as $same, shows as $shows } from "/docs/test/same.ts";\n${asserting(code)}\nvoid [$same, $shows];\n`;
    writeFileSync(file, atHome(module, directory));
    return file;
  });
}

/** Makes imports of the package's entries, and of files from the root, point to the sources. */
export function atHome(code: string, directory: string): string {
  const to = (file: string): string => relative(directory, join(root, file)).replaceAll("\\", "/");
  return code.replaceAll(/from "(interregnum(?:\/[\w-]+)*|\/[^"]+)"/g, (whole, specifier: string) => {
    const file = specifier.startsWith("/")
      ? specifier.slice(1)
      : entries.find(({ name }) => name === specifier)?.source;
    return file === undefined ? whole : `from "${to(file)}"`;
  });
}

/** Turns `expression; // value` into an assertion, and also `console.log(...); // output`. */
export function asserting(code: string): string {
  return code
    .split("\n")
    .map((line) => {
      const logged = /^console\.log\((.*)\); \/\/ (.+)$/.exec(line);
      if (logged !== null) return `$shows([${logged[1]}], ${JSON.stringify(logged[2])});`;
      const [, expression, value] =
        /^((?!const |let |import |export |return |type |\/\/).*\S); \/\/ (.+)$/.exec(line) ?? [];
      return value === undefined || !isValue(value) ? line : `$same(${expression}, ${value});`;
    })
    .join("\n");
}

function isValue(text: string): boolean {
  try {
    new Function(`"use strict"; return (${text});`)();
    return true;
  } catch {
    return false; // A remark in words, then.
  }
}
