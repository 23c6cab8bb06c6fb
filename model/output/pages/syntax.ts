/** What the search for predicates asks about the syntax of TypeScript and JavaScript. */
import { parse } from "@babel/parser";

/** A node of Babel's syntax tree, with the fields that this package uses. */
export interface Node {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly name?: string;
  readonly value?: unknown;
  readonly operator?: string;
  readonly computed?: boolean;
  readonly shorthand?: boolean;
  readonly left?: Node;
  readonly init?: Node | null;
  readonly argument?: Node | null;
  readonly callee?: Node;
  readonly property?: Node;
  readonly key?: Node;
  readonly id?: Node | null;
  readonly typeAnnotation?: Node | null;
  readonly local?: Node;
  readonly imported?: Node;
  readonly exported?: Node;
  readonly source?: Node | null;
  readonly declaration?: Node | null;
  readonly body?: Node | readonly Node[];
  readonly arguments?: readonly Node[];
  readonly properties?: readonly Node[];
  readonly declarations?: readonly Node[];
  readonly specifiers?: readonly Node[];
  readonly params?: readonly Node[];
  readonly parameters?: readonly Node[];
  readonly elements?: readonly (Node | null)[];
}

/** A parsed file. */
export interface SourceFile {
  readonly file: string;
  readonly text: string;
  readonly program: Node;
}

/** Parses a file; `undefined` if it is no program. */
export function parseFile(file: string, text: string): SourceFile | undefined {
  try {
    const { program } = parse(text, {
      sourceType: "unambiguous",
      plugins: ["typescript", "decorators", ...(file.endsWith("x") ? (["jsx"] as const) : [])],
      errorRecovery: true,
      attachComment: false,
    });
    return { file, text, program: program as unknown as Node };
  } catch {
    return undefined;
  }
}

/** Calls `visit` for a node and all nodes in it, except types. `around` ends with the parent. */
export function walk(node: Node, visit: (node: Node, around: readonly Node[]) => void, around: Node[] = []): void {
  visit(node, around);
  around.push(node);
  for (const [field, value] of Object.entries(node)) {
    if (/^(typeAnnotation|typeParameters|typeArguments|returnType)$/.test(field)) continue;
    for (const child of [value].flat() as (Node | null)[])
      if (typeof child?.type === "string") walk(child, visit, around);
  }
  around.pop();
}

/** The functions, variables and imports that a file or a block declares, by their names. */
export function findDeclarations({ body }: Node): ReadonlyMap<string, Node> {
  const statements: readonly Node[] = Array.isArray(body) ? body : [];
  return new Map(
    statements.flatMap((statement) => {
      const node = statement.declaration ?? statement;
      const names = node.type === "FunctionDeclaration" ? [node] : (node.declarations ?? node.specifiers ?? []);
      return names.flatMap(({ id, local }) => {
        const name = (node.type === "ImportDeclaration" ? local : id)?.name;
        return name === undefined ? [] : [[name, node] as const];
      });
    }),
  );
}

/** The names that a node uses and does not declare. */
export function listFreeNames(root: Node): readonly string[] {
  const [used, declared] = [new Set<string>(), new Set<string>()];
  walk(root, (node, around) => {
    const parent = around.at(-1);
    const isField = parent?.computed === false && (parent.property === node || parent.key === node);
    if (node.type !== "Identifier" || isField) return;
    const path = [...around, node];
    const isDeclared = around.some(({ id, params }, i) => id === path[i + 1] || params?.includes(path[i + 1]!));
    (isDeclared ? declared : used).add(node.name!);
  });
  return [...used].filter((name) => !declared.has(name));
}

/** The operators between two values in a node, with the literals beside them. Compiling leaves these as they are. */
export function readShape(root: Node): readonly string[] {
  const isOperation = (node?: Node): boolean => node?.type === "BinaryExpression" || node?.type === "LogicalExpression";
  const shape: string[] = [];
  walk(root, (node, around) => {
    if (isOperation(node)) shape.push(node.operator!);
    else if (/^(String|Numeric)Literal$/.test(node.type) && isOperation(around.at(-1))) shape.push(String(node.value));
  });
  return shape;
}

/** The text of a node, without the indentation of its first line. */
export function sliceNode({ start, end }: Node, { text }: SourceFile): string {
  const [indentation] = /^[ \t]*/.exec(text.slice(text.lastIndexOf("\n", start) + 1, start))!;
  return text.slice(start, end).replaceAll(`\n${indentation}`, "\n");
}
