/** The navigation of the site: its pages in their groups, and the modules of the package in the last one. */

import type { NavigationElement, ProjectReflection } from "typedoc";
import { capitalize } from "../../../model/output/text/words.ts";
import { fileOf } from "./files.ts";
import { findParent, groups, placeOf } from "./groups.ts";

/** A page written in Markdown: its file, as a path in `docs`, and its place in the site. */
interface Page {
  readonly file: string;
  readonly element: NavigationElement;
}

/**
 * Puts pages and modules into groups.
 *
 * @param all - one element for each document and each module, as TypeDoc makes them
 * @param names - the names of algorithms and commands, in the order in which their pages are shown
 */
export function grouped(
  all: readonly NavigationElement[],
  project: ProjectReflection,
  names: readonly string[],
): NavigationElement[] {
  const documents = project.documents ?? [];
  const pages = documents.map((document, i) => ({ file: fileOf(document, project), element: all[i]! }));
  const files = new Set(pages.map(({ file }) => file));
  const isBelow = ({ file }: Page): boolean => findParent(file, files) !== undefined;
  const order = (page: Page): number => names.indexOf(/([^/]+)\.md$/.exec(page.file)![1]!);
  const compare = (a: Page, b: Page): number => placeOf(a.file)[1] - placeOf(b.file)[1] || order(a) - order(b);
  const withPagesBelow = ({ file, element }: Page): NavigationElement => {
    const below = pages.filter((page) => findParent(page.file, files) === file);
    const children = below.sort(compare).map((page) => shortened(page.element));
    if (children.length === 0) return shortened(element);
    return { ...(file.startsWith("invariants/") ? shortened(element) : element), children };
  };
  const top = pages.filter((page) => !isBelow(page));
  return groups.map(({ title }, group) => {
    const own = top.filter(({ file }) => placeOf(file)[0] === group);
    const children = own.sort(compare).map(withPagesBelow);
    if (title === "Guides") children.unshift({ text: "Overview", path: "index.html" });
    if (title === "Reference") children.unshift(modulesOf(all.slice(documents.length)));
    return { text: title, children };
  });
}

/** The elements above a page, from its group down, and the page itself. */
export function wayTo(elements: readonly NavigationElement[], path: string): readonly NavigationElement[] {
  for (const element of elements) {
    if (element.path === path) return [element];
    const way = wayTo(element.children ?? [], path);
    if (way.length > 0) return [element, ...way];
  }
  return [];
}

/** The addresses of all pages, from the top of the navigation to its end. */
export function listPaths(elements: readonly NavigationElement[]): readonly string[] {
  return elements.flatMap(({ path, children = [] }) => [...(path === undefined ? [] : [path]), ...listPaths(children)]);
}

/** Below “Commands” the name of a command is enough, and so is that of an algorithm below what all of them have. */
function shortened(element: NavigationElement): NavigationElement {
  const text = element.text
    .replace(/^(interregnum|Invariants of|Source of) /, "")
    .replace(/^(the |fencing$|agreed )/, capitalize);
  return { ...element, text: text === "Invariants" ? "Overview" : text };
}

/** The entries of the package. A model stands below its reducer. */
function modulesOf(modules: readonly NavigationElement[]): NavigationElement {
  const named = (name: string): NavigationElement | undefined => modules.find(({ text }) => text === name);
  const below = ({ text }: NavigationElement): NavigationElement | undefined =>
    text.split("/").length > 2 ? named(text.slice(0, text.lastIndexOf("/"))) : undefined;
  const shown = (module: NavigationElement): NavigationElement => {
    const { text } = module;
    // What stands on the page of the module is in the menu of that page.
    const children = (module.children ?? []).filter(({ path }) => path?.includes("#") !== true);
    const others = modules.filter((other) => below(other) === module).map(shown);
    const { children: _, ...alone } = { ...module, text: text.replace(/^interregnum\//, "") };
    return others.length + children.length === 0 ? alone : { ...alone, children: [...others, ...children] };
  };
  const top = modules.filter((module) => below(module) === undefined);
  return { text: "API", path: "modules.html", children: top.map(shown) };
}
