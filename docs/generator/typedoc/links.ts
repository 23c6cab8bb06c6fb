/** Links that TypeDoc copies unchanged into every page, although pages lie in different folders. */

/** The path from a page to the root of the site, which TypeDoc writes into its HTML. */
export function findRoot(page: string): string {
  return /<html[^>]* data-base="([^"]*)"/.exec(page)?.[1] ?? "";
}

/**
 * Makes the links of the toolbar relative to the page.
 *
 * @param links - those of the toolbar, as paths from the root
 */
export function withLinksFromHere(page: string, links: readonly string[]): string {
  const root = findRoot(page);
  return links.reduce((text, link) => text.replaceAll(`href="${link}"`, `href="${root}${link}"`), page);
}
