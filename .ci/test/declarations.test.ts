/** An editor shows the comments of the built declarations. Oxc drops those in some places, and does not say so. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import { expect, test } from "vitest";
import { contents, files } from "./sources.ts";

const remedy = `Oxc keeps no comment on a member of a union or a tuple, or on a parameter. Put it on the property that tells the
member from the others, into the comment of the whole type, or into @param.`;

const locateDeclarations = (file: string): string =>
  join(import.meta.dirname, "../../dist", file.replace(/\.ts$/, ".d.ts"));

/** Oxc changes the indentation. */
const simplify = (text: string): string => text.replaceAll(/\s+/g, " ");

function hasModifier(node: ts.Node, kind: ts.SyntaxKind): boolean {
  return ts.canHaveModifiers(node) && (ts.getModifiers(node) ?? []).some((modifier) => modifier.kind === kind);
}

/** Whether a declaration file leaves this out: a body, a private member, or a value whose type is written. */
function isImplementation(node: ts.Node): boolean {
  const { body, initializer, type } = node.parent as { body?: ts.Node; initializer?: ts.Node; type?: ts.Node };
  if (node === body || (node === initializer && type !== undefined)) return true;
  if (!ts.isClassElement(node)) return false;
  return hasModifier(node, ts.SyntaxKind.PrivateKeyword) || node.name?.kind === ts.SyntaxKind.PrivateIdentifier;
}

/** The doc comments before any token of a node. TypeScript's own list lacks those on members of unions. */
function listComments(node: ts.Node, text: string): readonly string[] {
  if (ts.isJSDoc(node) || isImplementation(node)) return [];
  if (!ts.isToken(node)) return node.getChildren().flatMap((child) => listComments(child, text));
  return text.slice(node.pos, node.getStart()).match(/\/\*\*[\s\S]*?\*\//g) ?? [];
}

/** The doc comments of what a source exports, as far as its declarations lack them. */
function findLost(source: string, declarations: string): readonly string[] {
  // A first comment with an empty line after it describes the file.
  const text = source.replace(/^\/\*\*(?:(?!\*\/)[\s\S])*\*\/\r?\n\r?\n/, "");
  const { statements } = ts.createSourceFile("source.ts", text, ts.ScriptTarget.Latest, true);
  const exported = statements.filter((statement) => hasModifier(statement, ts.SyntaxKind.ExportKeyword));
  let unmatched = simplify(declarations);
  const lost: string[] = [];
  for (const comment of exported.flatMap((statement) => listComments(statement, text)).map(simplify)) {
    if (unmatched.includes(comment)) unmatched = unmatched.replace(comment, "");
    else lost.push(comment);
  }
  return lost;
}

test("The built declarations have every doc comment of what is exported", { tags: ["long", "gate"] }, () => {
  const declared = files.filter((file) => file.endsWith(".ts") && existsSync(locateDeclarations(file)));
  expect(declared.length).toBeGreaterThan(300);
  const lost = declared.flatMap((file) => {
    const declarations = readFileSync(locateDeclarations(file), "utf8");
    return findLost(contents.get(file)!, declarations).map((comment) => `${file}: ${comment}`);
  });
  expect(lost, remedy).toEqual([]);
});

test.each([
  ["before a member of a union", 'export type A =\n  /** Lost. */\n  | "a"\n  | "b";'],
  ["after the bar of a union", 'export type A = "a" | /** Lost. */ "b";'],
  ["on a member of a tuple", "export type A = [\n  /** Lost. */\n  first: number,\n];"],
  ["on a parameter", "export function f(\n  /** Lost. */\n  a: number,\n): void {}"],
])("A lost comment %s is found", (_place, source) => {
  expect(findLost(source, "")).toEqual(["/** Lost. */"]);
});

test("A comment that stands twice must be kept twice", () => {
  const kept = "/** Twice. */\nexport type A = 1;\n";
  expect(findLost(`${kept}/** Twice. */\nexport type B = 2;`, kept)).toEqual(["/** Twice. */"]);
});
