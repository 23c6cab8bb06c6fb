/** Finds the expression in the user's file at which a stack of the tracked copy stands. */
import { parse } from "@babel/parser";
import type * as t from "@babel/types";
import {
  GREATEST_LOWER_BOUND,
  LEAST_UPPER_BOUND,
  originalPositionFor,
  sourceContentFor,
  TraceMap,
} from "@jridgewell/trace-mapping";
import { walk } from "estree-walker";
import type MagicString from "magic-string";
import type { Bundle } from "./bundle.ts";

/** The name of the rewritten script in stacks. */
export const scriptName = "interregnum-tracked-copy";

/** A longer expression is cut. */
const mostCharacters = 60;

/** A place in a file. Lines count from 1, and columns from 0. */
interface Position {
  readonly source: string;
  readonly line: number;
  readonly column: number;
}

/** Such as "`term === 57` in election.ts:41"; `null` if the stack has no frame of the copy. A frame of a library counts last. */
export function describeSite(stack: string, bundle: Bundle, script: MagicString): string | null {
  const toBundle = new TraceMap(script.generateMap({ hires: true, source: "bundle" }).toString());
  const toSources = new TraceMap(bundle.map);
  const frames = [...stack.matchAll(new RegExp(`${scriptName}:(\\d+):(\\d+)`, "g"))].flatMap(([, line, column]) => {
    const inBundle = findOriginal(toBundle, { line: Number(line), column: Number(column) - 1 });
    return (inBundle && findOriginal(toSources, inBundle)) ?? [];
  });
  const frame = frames.find(({ source }) => !/(^|\/)(node_modules|dist\/(spec|impl))\//.test(source)) ?? frames[0];
  if (frame === undefined) return null;
  const expression = findExpression(sourceContentFor(toSources, frame.source) ?? "", frame);
  return `${expression === null ? "the code" : quote(expression)} in ${frame.source}:${frame.line}`;
}

/** A template has its own quotes. */
function quote(expression: string): string {
  return /^`[^`]*`$/.test(expression) ? expression : `\`${expression}\``;
}

/** The text that the rewriting has put before an expression has no origin. So the next origin counts. */
function findOriginal(map: TraceMap, { line, column }: Omit<Position, "source">): Position | undefined {
  const found = ([LEAST_UPPER_BOUND, GREATEST_LOWER_BOUND] as const).map((bias) =>
    originalPositionFor(map, { line, column, bias }),
  );
  return found.find(({ source }) => source !== null) as Position | undefined;
}

/** The expression around a position, up to the nearest comparison or call; `null` if none is there. */
function findExpression(text: string, position: Position): string | null {
  const path = listNodesAround(text, position);
  const innermost = path.pop();
  if (innermost === undefined || !/Expression|Identifier|Literal|TemplateElement/.test(innermost.type)) return null;
  let node = innermost;
  for (const parent of path.toReversed()) {
    // The position of a method call is that of the method's name. A further call in the chain is another use.
    const isMethodCall = node.type === "CallExpression" && node.start! < innermost.start!;
    const isComparison = node.type === "BinaryExpression" && /^([=!]==?|[<>]=?)$/.test(node.operator);
    if (isComparison || !isPartOf(node, parent) || (isMethodCall && parent.type !== "BinaryExpression")) break;
    node = parent;
  }
  const start = innermost.end! - node.start! > mostCharacters ? innermost.start! : node.start!;
  const expression = text.slice(start, node.end!).replaceAll(/\s+/g, " ");
  return expression.length > mostCharacters ? `${expression.slice(0, mostCharacters)}…` : expression;
}

function isPartOf(node: t.Node, parent: t.Node): boolean {
  // The position of some calls is that of their first argument. A literal alone would say nothing.
  if ("callee" in parent)
    return parent.callee === node || (node.type.endsWith("Literal") && node.type !== "TemplateLiteral");
  if (parent.type === "AssignmentExpression") return parent.operator !== "=";
  return /^(Binary|Unary|Update|(Optional)?Member|TSNonNull|TSAs)Expression$|^TemplateLiteral$/.test(parent.type);
}

/** The nodes that contain a position, the outermost first; none if the parser does not know the file's syntax. */
function listNodesAround(text: string, { line, column }: Position): t.Node[] {
  const isBefore = (place: { readonly line: number; readonly column: number }): boolean =>
    place.line < line || (place.line === line && place.column <= column);
  const path: t.Node[] = [];
  try {
    const { program } = parse(text, { sourceType: "unambiguous", plugins: ["typescript"], attachComment: false });
    walk(program as never, {
      enter(node: unknown) {
        const { start, end } = (node as t.Node).loc!;
        if (isBefore(start) && !isBefore(end)) path.push(node as t.Node);
        else this.skip();
      },
    });
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  return path;
}
