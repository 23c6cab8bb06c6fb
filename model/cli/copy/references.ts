/** Finds where a declaration uses the names at the top of its file, in values and in types. */
import type { Node } from "../../output/pages/syntax.ts";

/** One use of a name. */
export interface Reference {
  readonly name: string;
  /** Its position in the declaration. */
  readonly start: number;
  /** Whether it is also the name of a field, as in `{ step }`. */
  readonly isShorthand: boolean;
}

/** The names in a declaration that are neither fields nor local variables, in the order of the text. Its own is included. */
export function listReferences(root: Node): readonly Reference[] {
  const references: Reference[] = [];
  function visit(node: Node, outer: readonly string[], isShorthand: boolean): void {
    const locals = [...outer, ...listLocals(node)];
    if (node.type === "Identifier" && !locals.includes(node.name!)) {
      references.push({ name: node.name!, start: node.start - root.start, isShorthand });
    }
    for (const [field, value] of Object.entries(node)) {
      if (isLabel(node, field)) continue;
      for (const child of [value].flat() as (Node | null)[]) {
        if (typeof child?.type === "string") visit(child, locals, node.shorthand === true);
      }
    }
  }
  visit(root, [], false);
  return references.sort((a, b) => a.start - b.start);
}

function isLabel({ type, computed }: Node, field: string): boolean {
  if (field === "key" || field === "property") return computed !== true;
  return field === "label" || (type === "TSQualifiedName" && field === "right");
}

/** The names that a function, a block or a loop declares for its inside. */
function listLocals(node: Node): readonly string[] {
  const statements = node.type === "BlockStatement" ? (node.body as readonly Node[]) : [node.init ?? node.left];
  const variables = statements.flatMap((one) =>
    one?.type === "FunctionDeclaration" ? one : (one?.declarations ?? []),
  );
  return [...(node.params ?? node.parameters ?? []), ...variables.map(({ id }) => id)].flatMap(listBound);
}

/** The names in a pattern such as `[first, { term = 0, ...rest }]`. */
function listBound(pattern: Node | null | undefined): readonly string[] {
  if (!pattern) return [];
  if (pattern.type === "Identifier") return [pattern.name!];
  if (pattern.type === "ObjectProperty") return listBound(pattern.value as Node);
  return (pattern.properties ?? pattern.elements ?? [pattern.left ?? pattern.argument]).flatMap(listBound);
}
