/** Lets each scope of the user's files name its variables to `variables.ts`, if it runs while the module is loaded. */
import type * as t from "@babel/types";
import { walk } from "estree-walker";
import type MagicString from "magic-string";

/**
 * Says whether a node of a bundle comes from a library. esbuild begins each file with a comment that has its path, and puts
 * its own helpers before the first.
 */
export function findLibraries(code: string, isLibrary: (path: string) => boolean): (node: t.Node) => boolean {
  const files = [...code.matchAll(/^ {2}\/\/ (.+)$/gm)].map(({ index, 1: path }) => [index, isLibrary(path!)] as const);
  return ({ start }) => files.findLast(([index]) => index < start!)?.[1] ?? files.length > 0;
}

/**
 * Rewrites a node if it has variables. The variables of libraries are left out: XState counts its actors, and Redux Toolkit
 * builds a reducer at its first call.
 *
 * @param variables - the expression for the object that gets the names
 */
export function nameVariables(
  script: MagicString,
  node: t.Node,
  variables: string,
  isOfLibrary: (node: t.Node) => boolean,
): void {
  if (node.type === "ClassBody" && !isOfLibrary(node)) namePrivateFields(script, node, variables);
  if (node.type === "NewExpression" && !isOfLibrary(node)) nameInstance(script, node, variables);
  const patterns = listBound(node).filter((pattern) => !isOfLibrary(pattern));
  // Only an inner function can keep a variable beyond the end of its scope.
  if (patterns.length === 0 || !hasFunction(node)) return;
  const readers = [...new Set(patterns.flatMap(listNames))].map((name) => `["${name}"]: () => ${name}`).join(", ");
  const naming = `${variables}.isLoading && ${variables}.add({ ${readers} })`;
  const [first] = listStatements(node);
  const body = first ?? (node as t.Function | t.For | t.CatchClause).body;
  if (first !== undefined) script.prependRight(first.start!, `${naming}; `);
  else if (body.type === "BlockStatement") script.appendLeft(body.start! + 1, ` ${naming};`);
  else if (node.type === "ArrowFunctionExpression")
    script.prependRight(body.start!, `(${naming}, `).appendLeft(body.end!, ")");
  else script.prependRight(body.start!, `{ ${naming}; `).appendLeft(body.end!, " }");
}

/** The patterns of the variables that a node declares for its body, or among its statements. */
function listBound(node: t.Node): readonly t.Node[] {
  if ("params" in node) return node.params;
  if (node.type === "CatchClause") return node.param ? [node.param] : [];
  if (node.type === "ForStatement") return node.init ? listDeclared(node.init) : [];
  if (node.type === "ForOfStatement" || node.type === "ForInStatement") return listDeclared(node.left);
  return listStatements(node).flatMap(listDeclared);
}

function listStatements(node: t.Node): readonly t.Statement[] {
  if (node.type === "SwitchCase") return node.consequent;
  return node.type === "BlockStatement" || node.type === "StaticBlock" ? node.body : [];
}

/** Its methods may be bound to it, although no variable has it. */
function nameInstance(script: MagicString, { start, end, callee }: t.NewExpression, variables: string): void {
  const name = JSON.stringify(`new ${callee.type === "Identifier" ? callee.name : "…"}`);
  script.prependRight(start!, `(${variables}.addInstance(${name}, `).appendLeft(end!, "))");
}

/** No description of an object shows these. */
function namePrivateFields(script: MagicString, { body, end }: t.ClassBody, variables: string): void {
  for (const member of body) {
    if (member.type !== "ClassPrivateProperty") continue;
    const name = `#${member.key.id.name}`;
    const field = `${member.static ? "static " : ""}${name}$named`;
    const adding = `${variables}.isLoading && ${variables}.add({ ["${name}"]: () => this.${name} })`;
    script.prependRight(end! - 1, `; ${field} = ${adding}; `);
  }
}

/** A function or a class is a variable, too, and can have fields. */
function listDeclared(statement: t.Node): readonly t.Node[] {
  if (statement.type === "VariableDeclaration") return statement.declarations.map(({ id }) => id);
  const isNamed = statement.type === "FunctionDeclaration" || statement.type === "ClassDeclaration";
  return isNamed && statement.id ? [statement.id] : [];
}

function hasFunction(scope: t.Node): boolean {
  let isFound = false;
  walk(scope as never, {
    enter(node: { readonly type: string }) {
      isFound ||= node !== scope && /Function|Method/.test(node.type);
      if (isFound) this.skip();
    },
  });
  return isFound;
}

/** The names that a parameter or a declaration binds. */
function listNames(pattern: t.Node | null): readonly string[] {
  switch (pattern?.type) {
    case "Identifier":
      return [pattern.name];
    case "AssignmentPattern":
      return listNames(pattern.left);
    case "RestElement":
      return listNames(pattern.argument);
    case "ObjectProperty":
      return listNames(pattern.value);
    case "ObjectPattern":
      return pattern.properties.flatMap(listNames);
    case "ArrayPattern":
      return pattern.elements.flatMap(listNames);
    default:
      return [];
  }
}
