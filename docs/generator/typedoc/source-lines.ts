/** Links to a line of a reducer. On a git host they lead to its file, and on the site to its page of source code. */
import { posix } from "node:path";
import type { CommentDisplayPart, SourceReference } from "typedoc";

/**
 * The parts of a page, with these links turned into those of the site.
 *
 * @param page - the path of its file in `docs`
 * @param sources - for each file of a reducer, the address of the page that shows it
 */
export function linkToSourceLines(
  parts: readonly CommentDisplayPart[],
  page: string,
  sources: ReadonlyMap<string, string>,
): CommentDisplayPart[] {
  const folder = posix.dirname(page);
  return parts.map((part) => {
    const [, path, line] = /^(.*\.ts)#L(\d+)$/.exec(part.text) ?? [];
    if (part.kind !== "relative-link" || path === undefined) return part;
    const file = posix.join("docs", folder, path);
    const address = sources.get(file);
    if (address === undefined) throw new Error(`docs/${page} links to a line of ${file}, which the site does not show`);
    return { kind: "text", text: `${posix.relative(folder, address)}#${namePlace(file, Number(line))}` };
  });
}

/** Links the place of a definition to its line, if the site shows its file. Each page of the API is one folder deep. */
export function linkDefinition(source: SourceReference, sources: ReadonlyMap<string, string>): void {
  const address = sources.get(source.fileName);
  if (address === undefined) delete source.url;
  else source.url = `../${address}#${namePlace(source.fileName, source.line)}`;
}

/** The HTML of a page, with a place for each line below the heading of a file. `decorateBlocks` must come first. */
export function addLinePlaces(html: string): string {
  return html.replaceAll(/<h2 [^>]*>(impl\/[\w/-]+\.ts)<.*?<\/pre>/gs, (section, file: string) => {
    const parts = section.split('<span class="line"');
    return parts.map((part, i) => (i === 0 ? part : `<span id="${namePlace(file, i)}" class="line"${part}`)).join("");
  });
}

function namePlace(file: string, line: number): string {
  return `${file.replace("impl/algorithms/", "").replaceAll(/\W/g, "-")}-L${line}`;
}
