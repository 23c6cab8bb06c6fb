/** Links from the text on a command to the guides that use it. Only the site has them: they change with every guide. */
import { Comment, type CommentDisplayPart, type ProjectReflection } from "typedoc";
import { commands } from "../../../model/cli/run.ts";
import { findCommandFile, writeCommandHeading } from "../commands.ts";
import { documentAt, fileOf } from "./files.ts";
import { linkTo, type Piece, parts } from "./parts.ts";

/** Adds the links to at most three guides: first those that call the command most often. */
export function linkCommandsToGuides(project: ProjectReflection): void {
  const guides = (project.documents ?? [])
    .filter((page) => /^(guides|production|concepts|reference)\/(?!commands)/.test(fileOf(page, project)))
    .map((page) => ({ page, text: Comment.combineDisplayParts(page.content) }));
  for (const name of Object.keys(commands)) {
    const links = guides
      .map(({ page, text }) => ({ page, calls: text.split(new RegExp(`interregnum ${name}\\b`)).length - 1 }))
      .filter(({ calls }) => calls > 0)
      .sort((a, b) => b.calls - a.calls)
      .slice(0, 3)
      .map(({ page }, i) => [i === 0 ? "" : ", ", linkTo(page, page.name)]);
    if (links.length === 0) continue;
    const home = documentAt(`reference/commands/${findCommandFile(name)}`, project)!;
    home.content = insertBelow(`${writeCommandHeading(name)}\n`, ["\nExplained in: ", links, ".\n"], home.content);
  }
}

function insertBelow(heading: string, added: Piece, content: readonly CommentDisplayPart[]): CommentDisplayPart[] {
  return content.flatMap((part) => {
    const [before = "", after] = part.text.split(heading);
    return after === undefined ? part : parts(before, heading, added, after);
  });
}
