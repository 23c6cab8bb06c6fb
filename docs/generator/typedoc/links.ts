/** Links that TypeDoc copies unchanged into every page, although pages lie in different folders. */

/**
 * Makes them relative to the page: those of the toolbar, and links such as `explore:raft/partition`, which lead to the
 * page of `interregnum explore` with this address.
 *
 * @param page - the HTML of a page, which contains the path to the root
 * @param links - those of the toolbar, as paths from the root
 */
export function withLinksFromHere(page: string, links: readonly string[]): string {
  const [, root = ""] = /<html[^>]* data-base="([^"]*)"/.exec(page) ?? [];
  return links
    .reduce((text, link) => text.replaceAll(`href="${link}"`, `href="${root}${link}"`), page)
    .replaceAll('href="explore:', `href="${root}explore/index.html#`);
}
