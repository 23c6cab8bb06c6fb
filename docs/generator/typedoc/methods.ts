/** The methods of a reducer. TypeDoc shows only its type, whose methods are generic and stand on another page. */
import { type CommentDisplayPart, type DeclarationReflection, ReferenceType } from "typedoc";
import { firstParagraph, linkTo, onOneLine, type Piece, parts } from "./parts.ts";

/** What a host calls, each with the result as a piece of text around the reducer's own types. */
function listResults(state: Piece, durable: Piece): Readonly<Record<string, Piece>> {
  return {
    init: state,
    step: ["[", state, ", ...effects]"],
    durable,
    leadership: "{ leader, epoch? }",
    timers: "{ [timer]: ticks }",
  };
}

/**
 * An entry for each method, at a place such as `raft.step`. Its parameters and its text are those of the interface.
 *
 * @param vocabulary - the interface with the reducer's types
 * @throws Error if the reducer's type lacks one of the methods
 */
export function describeMethods(
  reducer: DeclarationReflection,
  vocabulary: DeclarationReflection,
): CommentDisplayPart[] {
  const protocol = (reducer.type as ReferenceType).reflection;
  const nameType = (part: string): Piece => {
    const declaration = vocabulary.getChildByName([part]) as DeclarationReflection;
    const named = declaration.type instanceof ReferenceType ? declaration.type.reflection : undefined;
    return named === undefined ? linkTo(declaration, `${vocabulary.name}["${part}"]`) : linkTo(named, named.name);
  };
  const entries = Object.entries(listResults(nameType("State"), nameType("Durable"))).map(([name, result]) => {
    const method = protocol?.getChildByName([name]) as DeclarationReflection | undefined;
    const signature = method?.signatures?.[0];
    if (signature === undefined) throw new Error(`the type of ${reducer.name} has no method ${name}`);
    const place = `${reducer.name}.${name}`;
    const parameters = (signature.parameters ?? []).map((one) => one.name + (one.flags.isOptional ? "?" : ""));
    const call = [linkTo(method!, place), `(${parameters.join(", ")}): `, result];
    const text = onOneLine(firstParagraph((signature.comment ?? method!.comment)?.summary));
    return [`<dt id="${place}"><code>`, call, "</code></dt><dd>", text, "</dd>"];
  });
  return parts('<dl class="terms">', entries, "</dl>");
}
