/**
 * Splits a page of the manual in two. The first page is about the promises. The second has the probes, the variants and
 * the lists of what was explored.
 *
 * @remarks
 * The sections are written as if there were one page, so a link to another section is only `#place`. Here, such a link
 * gets the name of the other page if its section stands there. The first page keeps an anchor for each section that is
 * on the second, since the museum, the overview and the API link to a claim without knowing its page.
 */
import { writeList } from "./markdown.ts";

/** A section of the second page. */
export interface Aside {
  readonly place: string;
  /** Markdown: its name in the list on the first page. */
  readonly title: string;
  /** The other places in it. */
  readonly inner?: readonly string[];
}

/** The name of the second page without `.md`, by that of the first. */
export function nameSecondPage(file: string): string {
  return `${file}-details`;
}

/** Markdown: the section of the first page that lists the second. */
export function writeAsides(asides: readonly Aside[]): readonly string[] {
  const items = asides.map(({ place, title }) => `<a id="${place}"></a>[${title}](#${place})`);
  return ["## On the second page", writeList(items)];
}

/** Both pages by the names of their files, with the links between them. */
export function linkPages(
  file: string,
  [first, second]: readonly [string, string],
  asides: readonly Aside[],
): readonly (readonly [file: string, text: string])[] {
  const [firstFile, secondFile] = [`${file}.md`, `${nameSecondPage(file)}.md`];
  const isAside = new Set(asides.flatMap(({ place, inner = [] }) => [place, ...inner]));
  const relink = (text: string, findPage: (place: string) => string): string =>
    text.replaceAll(/\]\(#([\w-]+)\)/g, (_, place: string) => `](${findPage(place)}#${place})`);
  return [
    [firstFile, relink(first, (place) => (isAside.has(place) ? secondFile : ""))],
    [secondFile, relink(second, (place) => (isAside.has(place) ? "" : firstFile))],
  ];
}
