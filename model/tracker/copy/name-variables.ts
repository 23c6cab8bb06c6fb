/** Lets the user's files name to `variables.ts` each variable and each object that they create while the module is loaded. */
import type * as t from "@babel/types";
import { walk } from "estree-walker";
import type MagicString from "magic-string";
import type { Origins } from "./origins.ts";

/**
 * Rewrites a node if it has variables, or creates an object. Libraries are left out: XState counts its actors, and Redux
 * Toolkit builds a reducer at its first call.
 *
 * @param variables - the expression for the object that gets the names
 */
export function nameVariables(
  script: MagicString,
  node: t.Node,
  parent: t.Node | null,
  variables: string,
  { isOfLibrary, isTemporary }: Origins,
): void {
  if (node.type === "ClassBody" && !isOfLibrary(node)) nameClass(script, node, variables);
  if (createsObject(node) && !isOfLibrary(node)) nameObject(script, node, variables);
  const patterns = listBound(node, parent).filter((pattern) => !isOfLibrary(pattern));
  const names = [...new Set(patterns.flatMap(listNames))].filter((name) => !isTemporary(name));
  // Only an inner function can keep a variable beyond the end of its scope.
  if (names.length === 0 || !hasFunction(node)) return;
  const readers = names.map((name) => `["${name}"]: () => ${name}`).join(", ");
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
function listBound(node: t.Node, parent: t.Node | null): readonly t.Node[] {
  if ("params" in node) return node.params;
  if (node.type === "CatchClause") return node.param ? [node.param] : [];
  if (node.type === "ForStatement") return node.init ? listDeclared(node.init) : [];
  if (node.type === "ForOfStatement" || node.type === "ForInStatement") return listDeclared(node.left);
  const isWholeBody = node.type === "StaticBlock" || (node.type === "BlockStatement" && isFunction(parent));
  return [...listStatements(node), ...(isWholeBody ? listHoisted(node) : [])].flatMap(listDeclared);
}

/** A `var` belongs to the whole body of its function, even if its own block never runs. */
function listHoisted(body: t.Node): readonly t.Node[] {
  const declarations: t.Node[] = [];
  walk(body as never, {
    enter(part: unknown) {
      const node = part as t.Node;
      if (node.type === "VariableDeclaration" && node.kind === "var") declarations.push(node);
      if (node !== body && (isFunction(node) || node.type === "StaticBlock")) this.skip();
    },
  });
  return declarations;
}

function listStatements(node: t.Node): readonly t.Statement[] {
  if (node.type === "SwitchCase") return node.consequent;
  return node.type === "BlockStatement" || node.type === "StaticBlock" ? node.body : [];
}

/** A function without a name cannot reach itself, and would lose the name that JavaScript infers for it. */
function createsObject(node: t.Node): boolean {
  if (node.type === "FunctionExpression") return Boolean(node.id);
  return ["ObjectExpression", "ArrayExpression", "RegExpLiteral", "NewExpression"].includes(node.type);
}

/** A message quotes at most this many characters of an object. */
const quotedLength = 40;

function nameObject(script: MagicString, { start, end }: t.Node, variables: string): void {
  const source = script.original.slice(start!, end!).replaceAll(/\s+/g, " ");
  const quote = source.length > quotedLength ? `${source.slice(0, quotedLength)}…` : source;
  script.prependRight(start!, `(${variables}.addObject(${JSON.stringify(quote)}, `).appendLeft(end!, "))");
}

/** Names the class itself, and the private fields, which no description of an object shows. */
function nameClass(script: MagicString, { body, end }: t.ClassBody, variables: string): void {
  script.prependRight(end! - 1, `; static { ${variables}.addObject("class", this); } `);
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

function isFunction(node: t.Node | null): boolean {
  return node !== null && /Function|Method/.test(node.type);
}

function hasFunction(scope: t.Node): boolean {
  let isFound = false;
  walk(scope as never, {
    enter(node: unknown) {
      isFound ||= node !== scope && isFunction(node as t.Node);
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
