/** Parts of hand-written pages that a test writes. */

/**
 * The page with another text in one of its parts, which stands between two comments.
 *
 * @throws Error if the page has no such part
 */
export function withPart(page: string, part: string, text: string): string {
  const [before, begin, , end] =
    new RegExp(`^([^]*)(<!-- ${part}: written by [^ ]+ -->\n)([^]*)(<!-- end of ${part} -->[^]*)$`)
      .exec(page)
      ?.slice(1) ?? [];
  if (before === undefined) {
    throw new Error(
      `the page has no place for ${part}: write <!-- ${part}: written by TEST --> and <!-- end of ${part} -->`,
    );
  }
  return `${before}${begin}${text}\n${end}`;
}
