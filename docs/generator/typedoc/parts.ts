/** Markdown with links to other pages of the site: TypeDoc makes them relative to the page on which they stand. */
import type { CommentDisplayPart, DocumentReflection, ProjectReflection, Reflection } from "typedoc";

/** A piece of Markdown, or of what TypeDoc has parsed. */
export type Piece = string | CommentDisplayPart | readonly Piece[];

/** Puts pieces together. */
export function parts(...pieces: readonly Piece[]): CommentDisplayPart[] {
  return pieces.flatMap((piece) => {
    if (typeof piece === "string") return [{ kind: "text", text: piece }];
    return isList(piece) ? parts(...piece) : [piece];
  });
}

/** A link to a page, with its text as code or as words. */
export function linkTo(target: Reflection, text: string, tag: "@link" | "@linkcode" = "@link"): CommentDisplayPart {
  return { kind: "inline-tag", tag, text, target };
}

/** A link to a place on a page. The build fails if the page has no such place. */
export function linkToPlace(
  page: DocumentReflection,
  place: string,
  text: string,
  { files }: ProjectReflection,
): readonly CommentDisplayPart[] {
  const { target } = files.registerAbsolute(files.getReflectionPath(page)!);
  return parts(`[${text}](`, { kind: "relative-link", text: place, target, targetAnchor: place }, ")");
}

/** The first paragraph of a comment. */
export function firstParagraph(comment: readonly CommentDisplayPart[] = []): readonly CommentDisplayPart[] {
  const end = comment.findIndex(({ kind, text }) => kind === "text" && /\n\s*\n/.test(text));
  const [last, ...before] = comment.slice(0, end < 0 ? undefined : end + 1).reverse();
  if (last === undefined) return [];
  return [...before.reverse(), { ...last, text: last.text.split(/\n\s*\n/)[0]! }];
}

/** The same on one line, as an entry of a list needs it. */
export function onOneLine(text: readonly CommentDisplayPart[]): readonly CommentDisplayPart[] {
  return text.map((part) => ({ ...part, text: part.text.replaceAll(/\s*\n\s*/g, " ") }));
}

function isList(piece: Exclude<Piece, string>): piece is readonly Piece[] {
  return Array.isArray(piece);
}
