/** Takes a page of the site apart into what a search can find. */
import type { Section } from "./section.ts";

/**
 * The sections of a page.
 *
 * @param html - the page as TypeDoc wrote it
 * @param way - the names of the pages above it, and its own
 * @param members - on the page of a module, the places of its exports
 */
export function sectionsOf(
  html: string,
  url: string,
  way: readonly string[],
  members: readonly string[] = [],
): readonly Section[] {
  const content = html.slice(html.indexOf('<div class="tsd-page-title">'), html.indexOf("<footer>"));
  const text = content.replaceAll(notSearched, " ");
  const heading = way.at(-1) ?? "";
  if (/^(modules|classes|interfaces|functions|variables|types)\b/.test(url)) {
    // A page of the API is one section, and so is each export that stands on it, and each method of a reducer.
    const [about = ""] = text.replace(/<h1.*?<\/h1>/s, "").split(/<(?:section|details) class="tsd-panel-group/);
    const exports = text.split(/(?=<h3\b[^>]* id=")/).flatMap((part) => {
      const [start, id, name] = /^<h3\b[^>]* id="([^"]+)"[^>]*>(.*?)<\/h3>/s.exec(part) ?? [];
      if (id === undefined || !members.includes(id)) return [];
      const own = plain(name!.replaceAll(/<code class="tsd-tag">.*?<\/code>/g, ""));
      return { url: `${url}#${id}`, way: [...way, own], heading: own, text: plain(part.slice(start!.length)) };
    });
    const methods = [...text.matchAll(/<dt id="([^"]+)">(.*?)<\/dd>/gs)].map(([, id, entry]) => {
      return { url: `${url}#${id}`, way, heading: id!, text: plain(entry!) };
    });
    return [{ url, way, heading, text: plain(about) }, ...exports, ...methods];
  }
  // Headings, and the terms of a list of options.
  const [before = "", ...parts] = text.split(/(?=<(?:h[1-6]|dt)\b[^>]* id=")/);
  const [title, ...others] = parts.map((part) => {
    const [start, id, name] = /^<(?:h[1-6]|dt)\b[^>]* id="([^"]+)"[^>]*>(.*?)<\/(?:h[1-6]|dt)>/s.exec(part)!;
    const body = part.slice(start.length);
    const terms = listTerms(body);
    return { url: `${url}#${id}`, way, heading: plain(name!), text: plain(body), ...(terms.length > 0 && { terms }) };
  });
  if (title === undefined) return [{ url, way, heading, text: plain(before) }];
  return [{ ...title, url }, ...others];
}

/** A longer beginning of a row or an item is a statement, and no term. */
const mostTermLetters = 30;

function listTerms(html: string): readonly string[] {
  const beginnings = html.matchAll(/<tr>\s*<td\b[^>]*>(.*?)<\/td>|<li>\s*(?:<p>)?<strong>(.*?)<\/strong>/gs);
  // The name of an option is repeated in the tables of many pages, which only refer to its explanation.
  const inWords = [...beginnings].map(([, cell, bold]) => cell ?? bold!).filter((term) => !term.includes("<code>"));
  return inWords.map(plain).filter((term) => term !== "" && term.length <= mostTermLetters);
}

/** Parts without an index: code with its place, and tables of verdicts. The text about a claim is enough to find it. */
const notSearched =
  /<(pre|small|svg|nav|button)\b.*?<\/\1>|<ul class="tsd-breadcrumb".*?<\/ul>|<table class="verdicts">.*?<\/table>/gs;

const signs: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"', nbsp: " " };

/** The text of a piece of HTML. */
function plain(html: string): string {
  return html
    .replaceAll(/<\/?(?:a|code|em|strong|span|wbr)\b[^>]*>/g, "")
    .replaceAll(/<[^>]*>/g, " ")
    .replaceAll(/&(?:#(\d+)|(\w+));/g, (all, code, name) => (code ? String.fromCodePoint(code) : (signs[name] ?? all)))
    .replaceAll(/\s+/g, " ")
    .trim();
}
