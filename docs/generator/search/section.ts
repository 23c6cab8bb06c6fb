/** A place in the documentation that a search can find: a part of a page under a heading of its own. */
export interface Section {
  /** Its address, from the root of the site. */
  readonly url: string;
  /** The names of the pages above its page, and of the page. */
  readonly way: readonly string[];
  /** The heading; the name of the page for its first part. */
  readonly heading: string;
  readonly text: string;
  /** What it explains without a heading: the first cells of its tables, and the bold beginnings of its list items. */
  readonly terms?: readonly string[];
}
