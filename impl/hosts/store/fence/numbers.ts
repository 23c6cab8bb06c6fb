/**
 * Numbers for the names of savepoints and cursors, since one transaction can be inside several fences. Each user takes
 * the lowest free number: every new name would get a row in the server's statistics of statements, which has a fixed size.
 */

const inUse = new Set<number>();

/** A number that nobody else gets until `free` is called. */
export function takeNumber(): { readonly number: number; free(): void } {
  let number = 1;
  while (inUse.has(number)) number += 1;
  inUse.add(number);
  return { number, free: () => void inUse.delete(number) };
}
