/**
 * Recognises an invariant that speaks of each process by itself, such as `({ processes }) => processes.every(isRight)`.
 *
 * No call of a predicate can show that, since it might keep a count between the processes. So this reads its source.
 *
 * **Invariant.** If a claim is recognised, a world breaks it only if a world with one of its processes alone breaks it.
 *
 * **Example.** `processes.filter(leads).every((view) => view.state.voted)` is recognised. It is not if the inner function
 * takes an index or mentions `processes`, and nor is `processes.filter(leads).length <= 1`.
 */
import { parseExpression } from "@babel/parser";
import type * as t from "@babel/types";
import { walk } from "estree-walker";
import type { Claim } from "../../../spec/claim.ts";

/** What a predicate says of itself if it was made of several. */
interface Joined {
  readonly quantifier: "every" | "some";
  readonly predicates: readonly (readonly [name: string, predicate: (world: never) => unknown])[];
}

export function isAboutEachProcess({ kind, holds, history }: Claim): boolean {
  if ((kind !== "always" && kind !== "never") || history !== undefined) return false;
  const isWanted = kind === "always";
  const joined = Object.getOwnPropertyDescriptor(holds, Symbol.for("interregnum.joins"))?.value as Joined | undefined;
  if (joined === undefined) return isQuantified(holds, isWanted);
  const fits = joined.quantifier === (isWanted ? "every" : "some");
  return fits && joined.predicates.every(([, predicate]) => isQuantified(predicate, isWanted));
}

/** @param isWanted - whether the claim wants the predicate to be true */
function isQuantified(predicate: (world: never) => unknown, isWanted: boolean): boolean {
  const source = parseFunction(predicate);
  const body = source && findReturned(source.body);
  const [world] = source?.params ?? [];
  const name = world && findName(world);
  if (!body || !name) return false;
  const isList = (node: t.Node): boolean =>
    world.type === "Identifier" ? isField(node, "processes") && isNamed(node.object, name) : isNamed(node, name);
  const isSelection = (node: t.Node, method: string): boolean => {
    if (node.type !== "CallExpression" || !isField(node.callee, method) || node.arguments.length !== 1) return false;
    const [callback] = node.arguments;
    const isPlain = isPath(callback!) || callback!.type === "ArrowFunctionExpression";
    const { object } = node.callee;
    return isPlain && !mentions(callback!, name) && (isList(object) || isSelection(object, "filter"));
  };
  const isForAll = (node: t.Node, truth: boolean): boolean => {
    if (node.type === "UnaryExpression" && node.operator === "!") return isForAll(node.argument, !truth);
    if (node.type === "LogicalExpression" && node.operator === (truth ? "&&" : "||"))
      return isForAll(node.left, truth) && isForAll(node.right, truth);
    return isSelection(node, truth ? "every" : "some");
  };
  return (
    isForAll(body, isWanted) && listCallbacks(predicate, isWanted).every((one) => parseFunction(one) !== undefined)
  );
}

/** The functions that a predicate of that form gives to the list. An empty list has the wanted answer, so it gives all. */
function listCallbacks(predicate: (world: never) => unknown, isWanted: boolean): readonly unknown[] {
  const callbacks: unknown[] = [];
  const answer = (result: () => unknown) => (callback: unknown) => callbacks.push(callback) && result();
  const processes: object = { every: answer(() => true), some: answer(() => false), filter: answer(() => processes) };
  return predicate({ processes } as never) === isWanted ? callbacks : [undefined];
}

/** The source of a function that can see only its first argument. */
function parseFunction(any: unknown): t.ArrowFunctionExpression | t.FunctionExpression | undefined {
  try {
    const node = parseExpression(Function.prototype.toString.call(any));
    if (node.type !== "ArrowFunctionExpression" && node.type !== "FunctionExpression") return undefined;
    const seesMore = node.params.length > 1 || node.params[0]?.type === "RestElement" || mentions(node, "arguments");
    return seesMore || node.async || node.generator ? undefined : node;
  } catch {
    // A method and a bound function have no source that is an expression.
    return undefined;
  }
}

function findReturned(body: t.Expression | t.BlockStatement): t.Node | null | undefined {
  if (body.type !== "BlockStatement") return body;
  const [only] = body.body;
  return body.body.length === 1 && only!.type === "ReturnStatement" ? only!.argument : undefined;
}

/** The name that `world` or `{ processes }` binds. */
function findName(parameter: t.Node): string | undefined {
  if (parameter.type === "Identifier") return parameter.name;
  const [only, ...others] = parameter.type === "ObjectPattern" ? parameter.properties : [];
  if (only?.type !== "ObjectProperty" || only.computed || others.length > 0) return undefined;
  return isNamed(only.key, "processes") && only.value.type === "Identifier" ? only.value.name : undefined;
}

function isField(node: t.Node, name: string): node is t.MemberExpression {
  return node.type === "MemberExpression" && !node.computed && isNamed(node.property, name);
}

/** A name such as `leads` or `kit.leads`. */
function isPath(node: t.Node): boolean {
  return node.type === "Identifier" || (node.type === "MemberExpression" && !node.computed && isPath(node.object));
}

function isNamed(node: t.Node, name: string): boolean {
  return node.type === "Identifier" && node.name === name;
}

/** `cluster.processes` is no mention of `processes`. */
function mentions(node: t.Node, name: string): boolean {
  let isFound = false;
  walk(node as never, {
    enter(inner: unknown, parent: unknown, key: unknown) {
      const isLabel = (key === "property" || key === "key") && !(parent as t.MemberExpression).computed;
      isFound ||= !isLabel && [name, "eval"].some((word) => isNamed(inner as t.Node, word));
    },
  });
  return isFound;
}
