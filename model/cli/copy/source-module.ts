/** Reads a source file of this package as a list of declarations, each with its comments and the names that it uses. */
import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { type Node, parseFile } from "../../output/pages/syntax.ts";
import { packageRoot } from "../../package-root.ts";
import { listReferences, type Reference } from "./references.ts";

/** A name in a file of this package, given by its path from the root, or in another package. */
export interface Origin {
  readonly file: string;
  readonly name: string;
}

/** A function, constant or type at the top of a file. */
export interface Declaration extends Origin {
  /** The comments and blank lines above it. */
  readonly lead: string;
  /** Its text, without `export`. */
  readonly code: string;
  readonly isType: boolean;
  /** Their positions count from the beginning of `code`. */
  readonly references: readonly Reference[];
}

/** A source file. */
export interface SourceModule {
  /** The comment about the whole file; empty if there is none. */
  readonly header: string;
  readonly declarations: readonly Declaration[];
  /** What it imports, or exports from another file, by the name that it has here. */
  readonly links: ReadonlyMap<string, Origin>;
}

/** The text of a file of this package. An editor may have saved it with CRLF. */
export function readOwnFile(file: string): string {
  return readFileSync(join(packageRoot(), file), "utf8").replaceAll("\r\n", "\n");
}

/** Divides the text of a file, which has the style of this package: one name for each declaration. */
export function parseModule(file: string, text: string): SourceModule {
  const statements = parseFile(file, text)!.program.body as readonly Node[];
  const header = findHeader(text, statements[0]!);
  const declarations = statements.flatMap((statement, index): Declaration[] => {
    const node = statement.declaration ?? statement;
    const name = (node.declarations?.[0] ?? node).id?.name;
    if (name === undefined) return [];
    const lead = text.slice(statements[index - 1]?.end ?? header.length, statement.start);
    const code = text.slice(node.start, node.end);
    const isType = /^(interface|type) /.test(code);
    return [{ file, name, lead, code, isType, references: listReferences(node) }];
  });
  return { header, declarations, links: new Map(statements.flatMap((statement) => listLinks(file, statement))) };
}

/** A comment directly above a declaration belongs to that declaration. */
function findHeader(text: string, first: Node): string {
  const above = text.slice(0, first.start);
  return first.source ? above.trimEnd() : above.slice(0, Math.max(0, above.lastIndexOf("\n\n")));
}

function listLinks(importer: string, { source, specifiers = [] }: Node): (readonly [string, Origin])[] {
  if (!source) return [];
  const path = String(source.value);
  const file = path.startsWith(".") ? posix.join(posix.dirname(importer), path) : path;
  return specifiers.map(({ local, imported = local, exported = local }) => [
    exported!.name!,
    { file, name: imported!.name! },
  ]);
}
