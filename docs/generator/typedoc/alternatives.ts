/** What a value of a type can be, as its declaration says: the messages of an algorithm, or its states. */
import { type CommentDisplayPart, type DeclarationReflection, ReflectionKind, type SomeType } from "typedoc";

/** One of the things that a value can be. */
export interface Alternative {
  /** The value of the property that tells it from the others, such as `RequestVote`. */
  readonly name: string;
  /** Its other properties. */
  readonly properties: readonly DeclarationReflection[];
  /** What is said about it. */
  readonly comment: readonly CommentDisplayPart[];
  /** The interface that describes it, if it has a page of its own. */
  readonly declaration: DeclarationReflection | undefined;
}

/**
 * The alternatives of a type: one for each part of a union, through all names that stand for one.
 *
 * @param comment - what is said where the type is used
 */
export function alternativesOf(
  type: SomeType | undefined,
  comment: Alternative["comment"] = [],
): readonly Alternative[] {
  if (type === undefined) return [];
  if (type.type === "union") return type.types.flatMap((part) => alternativesOf(part, comment));
  if (type.type === "reference") {
    const { reflection } = type;
    if (!reflection?.isDeclaration()) return [plain(type.toString(), comment)];
    const about = reflection.comment?.summary ?? comment;
    if (reflection.kindOf(ReflectionKind.TypeAlias)) {
      if (reflection.type?.type !== "union") return alternativesOf(reflection.type, about);
      // The comment on a union is about all of its parts. A text has no comment of its own, but a row in that one.
      return alternativesOf(reflection.type).map((one) => ({
        ...one,
        comment: findRow(about, one.name) ?? one.comment,
      }));
    }
    const all = toldApart(reflection.name, reflection.children);
    // What is said about several together is no text for each.
    return all.map((one) => ({ ...one, comment: all.length > 1 ? [] : about, declaration: reflection }));
  }
  if (type.type === "intersection") {
    const union = type.types.find((part) => alternativesOf(part).length > 1);
    const shared = type.types.filter((part) => part !== union).flatMap(propertiesOf);
    if (union !== undefined) {
      return alternativesOf(union).map((one) => ({ ...one, properties: [...one.properties, ...shared] }));
    }
  }
  if (type.type === "reflection" || type.type === "intersection") {
    return toldApart(type.toString(), propertiesOf(type), comment).map((one) => ({ ...one, declaration: undefined }));
  }
  if (type.type === "intrinsic" && type.name === "never") return [];
  if (type.type === "literal") return type.value === null ? [] : [plain(String(type.value), comment)];
  return [plain(type.toString(), comment)];
}

/** A value that is no object. */
function plain(name: string, comment: Alternative["comment"]): Alternative {
  return { name, properties: [], comment, declaration: undefined };
}

/** The second cell of the row that begins with this name, in a table of a comment. */
function findRow(comment: Alternative["comment"], name: string): Alternative["comment"] | undefined {
  const start = comment.findIndex(({ text }, i) => text === `\`${name}\`` && comment[i - 1]?.text.endsWith("\n| "));
  if (start < 0) return undefined;
  const cell: CommentDisplayPart[] = [];
  for (const part of comment.slice(start + 1)) {
    const [text = "", nextRows] = part.text.replace(/^ \| /, "").split(/ \|$/m);
    cell.push({ ...part, text });
    if (nextRows !== undefined) break;
  }
  return cell;
}

/**
 * An alternative has the name that its first property of fixed texts has as its value: one for each such text. It also
 * has the comment of that property, if there is one.
 */
function toldApart(
  otherwise: string,
  all: readonly DeclarationReflection[] = [],
  about: Alternative["comment"] = [],
): readonly Omit<Alternative, "declaration">[] {
  for (const property of all) {
    const names = textsOf(property.type);
    const properties = all.filter((other) => other !== property);
    const comment = property.comment?.summary ?? about;
    if (names.length > 0) return names.map((name) => ({ name, properties, comment }));
  }
  return [{ name: otherwise, properties: all, comment: about }];
}

/** The properties of an object type, also where it may be `null` instead. */
export function propertiesOf(type: SomeType | undefined): readonly DeclarationReflection[] {
  if (type?.type === "union" || type?.type === "intersection") return type.types.flatMap(propertiesOf);
  if (type?.type === "reflection") return type.declaration.children ?? [];
  if (type?.type !== "reference" || !type.reflection?.isDeclaration()) return [];
  return type.reflection.children ?? propertiesOf(type.reflection.type);
}

/** The texts that a value of a type can be; none if it can be anything else. */
function textsOf(type: SomeType | undefined): readonly string[] {
  if (type?.type === "literal") return typeof type.value === "string" ? [type.value] : [];
  if (type?.type === "reference" && type.reflection?.isDeclaration()) return textsOf(type.reflection.type);
  if (type?.type !== "union") return [];
  const texts = type.types.map(textsOf);
  return texts.every((some) => some.length > 0) ? texts.flat() : [];
}
