/** Links from the page of a command to the guides that use it. Only the site has them: they change with every guide. */
import { Comment, type ProjectReflection } from "typedoc";
import { commands } from "../../../model/cli/run.ts";
import { documentAt, fileOf } from "./files.ts";
import { linkTo, parts } from "./parts.ts";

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
      .map(({ page }) => ["- ", linkTo(page, page.name), "\n"]);
    if (links.length === 0) continue;
    documentAt(`reference/commands/${name}.md`, project)?.content.push(...parts("\n\n## Explained in\n\n", links));
  }
}
