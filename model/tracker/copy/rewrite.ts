/**
 * Rewrites a script so that it can compute with sealed numbers.
 *
 * A sealed number is a proxy, which notices every conversion and every property that is read. JavaScript has a few ways to
 * look at a value without these. This file replaces each of them by a call of `runtime.ts`:
 *
 * | way | before | after |
 * |---|---|---|
 * | identity; also order and sums, which must work | `a === b` | `$["==="](a, b)` |
 * | the same in an assignment | `a.b += 1` | `a.b = $["+"](a.b, 1)` |
 * | truth, after `if`, `while`, `for` and `!`, and before `?`, `&&` and `||` | `if (a)` | `if ($.testTruth((a)))` |
 * | identity in a `switch` | `switch (a) { case b:` | `const c = (a); switch (true) { case $["==="](c, (b)):` |
 * | a text, which may go only to a log | `` `term ${a}` `` | `` $.joinTexts`term ${$.toText((a))}` `` |
 * | a number | `+a` | `$.toNumber(a)` |
 * | the type | `typeof a.b` | `$.typeOf(a.b)` |
 * | an exception that only a sealed number causes | `catch {` | `catch { $.noteCatch();` |
 * | the same, if a `return` in `finally` drops it | `} finally {` | `} catch (error) { $.noteCatch(); throw error; } finally {` |
 * | a number that a constructor returns | `new A(b)` | `($.unseal(new A(b)))` |
 * | the truth of what `Symbol.hasInstance` returns | `a instanceof B` | `$["instanceof"](a, B)` |
 * | the length in `[].constructor(a)` | `a.constructor` | `($.guardClass(a.constructor))` |
 *
 * The script also names the variables and objects that it creates while the module is loaded: see `name-variables.ts`.
 *
 * **Invariant.** With plain values, the rewritten script does what the original does, in the same order. Whatever is not
 * rewritten converts a sealed number, and so meets an obstacle. An example is `next().term++`, whose target must not be
 * evaluated twice.
 *
 * Nodes are rewritten from the inside out, so that the text of an outer one surrounds that of an inner one.
 */
import { parse } from "@babel/parser";
import type * as t from "@babel/types";
import { walk } from "estree-walker";
import MagicString from "magic-string";
import { nameVariables } from "./name-variables.ts";
import { type Origins, ownOrigins } from "./origins.ts";

/** The name of the runtime in the rewritten script. */
export const runtimeName = "$interregnum";

/** The rewritten script, which also knows where its parts came from. */
export function rewrite(code: string, origins: Origins = ownOrigins): MagicString {
  const script = new MagicString(code);
  const { program } = parse(code, { createParenthesizedExpressions: true, attachComment: false });
  walk(program as never, {
    leave(node: unknown, parent: unknown) {
      rewriteNode(script, node as t.Node, parent as t.Node | null, origins.isOfLibrary);
      nameVariables(script, node as t.Node, parent as t.Node | null, `${runtimeName}.variables`, origins);
    },
  });
  return script;
}

function rewriteNode(
  script: MagicString,
  node: t.Node,
  parent: t.Node | null,
  isOfLibrary: (node: t.Node) => boolean,
): void {
  switch (node.type) {
    case "BinaryExpression": {
      // Libraries such as Immer compare objects only to spare a copy.
      const owner = /^[=!]==?$/.test(node.operator) && !isOfLibrary(node) ? `${runtimeName}.own` : runtimeName;
      if (mayReadNumber(node)) writeCall(script, node, `${owner}["${node.operator}"](`, ", ");
      break;
    }
    case "AssignmentExpression":
      rewriteAssignment(script, node);
      break;
    case "UpdateExpression":
      rewriteUpdate(script, node);
      break;
    case "LogicalExpression":
      if (node.operator !== "??") rewriteTest(script, node.left);
      break;
    case "UnaryExpression":
      if (node.operator === "!") rewriteTest(script, node.argument);
      if (node.operator === "typeof") rewriteTypeof(script, node);
      if (node.operator === "+") rewritePlus(script, node);
      break;
    case "IfStatement":
    case "WhileStatement":
    case "DoWhileStatement":
    case "ForStatement":
    case "ConditionalExpression":
      if (node.test) rewriteTest(script, node.test);
      break;
    case "SwitchStatement":
      rewriteSwitch(script, node);
      break;
    case "TemplateLiteral":
      if (parent?.type !== "TaggedTemplateExpression" || parent.quasi !== node) rewriteTemplate(script, node);
      break;
    case "CatchClause":
      script.appendLeft(node.body.start! + 1, ` ${runtimeName}.noteCatch();`);
      break;
    case "TryStatement":
      if (!node.handler)
        script.appendLeft(node.block.end!, ` catch (error) { ${runtimeName}.noteCatch(); throw error; }`);
      break;
    case "NewExpression":
      surround(script, node, `(${runtimeName}.unseal(`, "))");
      break;
    case "MemberExpression":
      if (readsClass(node, parent)) surround(script, node, `(${runtimeName}.guardClass(`, "))");
      if (readOriginal(script, node) === "Math.random" && isOfLibrary(node))
        script.update(node.start!, node.end!, `${runtimeName}.random`);
      break;
    case "CallExpression":
      rewriteCloneByJson(script, node);
      break;
    default:
  }
}

/** `in` asks the proxy. And nothing that is sealed is identical to `null`. */
function mayReadNumber({ operator, left, right }: t.BinaryExpression): boolean {
  if (operator === "in") return false;
  const hasNull = left.type === "NullLiteral" || right.type === "NullLiteral";
  return !((operator === "===" || operator === "!==") && hasNull);
}

function rewriteSwitch(script: MagicString, { start, end, discriminant, cases }: t.SwitchStatement): void {
  const value = `${runtimeName}Switch${start}`;
  const closing = script.original.indexOf(")", discriminant.end!);
  script.update(start!, discriminant.start!, `{ const ${value} = (`);
  script.update(closing, closing + 1, "); switch (true)");
  for (const { test } of cases) if (test) surround(script, test, `${runtimeName}.own["==="](${value}, (`, "))");
  script.appendLeft(end!, " }");
}

/** Each part becomes a text before the next one is computed, as in the original. */
function rewriteTemplate(script: MagicString, node: t.TemplateLiteral): void {
  if (node.expressions.length === 0) return;
  for (const part of node.expressions) surround(script, part, `${runtimeName}.toText((`, "))");
  surround(script, node, `(${runtimeName}.joinTexts`, ")");
}

function rewritePlus(script: MagicString, { start, end, argument }: t.UnaryExpression): void {
  script.update(start!, argument.start!, ` ${runtimeName}.toNumber(`);
  script.appendLeft(end!, ")");
}

function rewriteTest(script: MagicString, test: t.Node): void {
  const isBoolean =
    (test.type === "UnaryExpression" && test.operator === "!") ||
    (test.type === "BinaryExpression" && /^([=!]==?|[<>]=?)$/.test(test.operator));
  if (!isBoolean) surround(script, test, `${runtimeName}.testTruth((`, "))");
}

function rewriteTypeof(script: MagicString, { start, end, argument }: t.UnaryExpression): void {
  // `typeof` may name a variable that does not exist.
  const guard = argument.type === "Identifier" ? `typeof ${argument.name} === "undefined" ? "undefined" : ` : "";
  script.update(start!, argument.start!, `(${guard}${runtimeName}.typeOf(`);
  script.appendLeft(end!, "))");
}

function rewriteAssignment(script: MagicString, node: t.AssignmentExpression): void {
  const { operator, left } = node;
  if (!/^([-+*&|^]|<<|>>>?)=$/.test(operator) || !isRepeatable(left)) return;
  writeCall(script, node, "", ` = ${runtimeName}["${operator.slice(0, -1)}"](${readOriginal(script, left)}, `);
}

function rewriteUpdate(script: MagicString, { start, end, operator, argument, prefix }: t.UpdateExpression): void {
  if (!isRepeatable(argument)) return;
  const target = readOriginal(script, argument);
  const update = `${target} = ${runtimeName}.increase(${target}, ${operator === "++" ? 1 : -1})`;
  script.overwrite(start!, end!, prefix ? `(${update})` : `${runtimeName}.increase(${target}, 0, ${update})`);
}

/** Whether an expression can be evaluated twice, without a change to what the script does. */
function isRepeatable(node: t.Node): boolean {
  if (node.type === "MemberExpression") return isRepeatable(node.object) && isRepeatable(node.property);
  return ["Identifier", "PrivateName", "ThisExpression", "NumericLiteral", "StringLiteral"].includes(node.type);
}

function readsClass(node: t.MemberExpression, parent: t.Node | null): boolean {
  const { property, computed } = node;
  const key = computed ? property.type === "StringLiteral" && property.value : (property as t.Identifier).name;
  const isWritten = parent?.type === "AssignmentExpression" && parent.left === node;
  return key === "constructor" && !isWritten;
}

/** `JSON.parse(JSON.stringify(state))` only copies its numbers. Each of the two calls alone is an obstacle. */
function rewriteCloneByJson(script: MagicString, outer: t.CallExpression): void {
  const findArgument = (call: t.Node | undefined, callee: string): t.Node | undefined =>
    call?.type === "CallExpression" && call.arguments.length === 1 && readOriginal(script, call.callee) === callee
      ? call.arguments[0]
      : undefined;
  const value = findArgument(findArgument(outer, "JSON.parse"), "JSON.stringify");
  if (value === undefined || value.type === "SpreadElement") return;
  script.update(outer.start!, value.start!, `${runtimeName}.cloneByJson(`);
  script.update(value.end!, outer.end!, ")");
}

/** Writes a node with two sides as a call: an opening, the left side, a text in place of the operator, the right side. */
function writeCall(
  script: MagicString,
  node: t.BinaryExpression | t.AssignmentExpression,
  opening: string,
  between: string,
): void {
  script.update(node.left.end!, node.right.start!, between);
  surround(script, node, opening, ")");
}

function surround(script: MagicString, { start, end }: t.Node, before: string, after: string): void {
  script.prependRight(start!, before);
  script.appendLeft(end!, after);
}

function readOriginal({ original }: MagicString, { start, end }: t.Node): string {
  return original.slice(start!, end!);
}
