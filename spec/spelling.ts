/** Compares names, so that the hosts and the checker can say which one was probably meant. */

/** How far a typed name may be from the name that was meant. */
export interface Tolerance {
  /** The most wrong letters in a typed name of this length. */
  mostEdits(length: number): number;
  /** The fewest letters that may stand for a longer name that begins with them. */
  readonly leastBeginning: number;
}

/** A wrong hint does no harm, so every third letter may differ. */
const forHints: Tolerance = { mostEdits: (length) => Math.max(1, length / 3), leastBeginning: 2 };

/** The name that was probably meant: the most similar one, or else the first that begins with the typed text. */
export function findMeant(
  typed: string,
  names: readonly string[],
  tolerance: Tolerance = forHints,
): string | undefined {
  const given = simplify(typed);
  if (given === "") return undefined;
  const ranked = names.map((name) => ({ name, edits: editDistance(given, simplify(name)) }));
  const [nearest] = ranked.sort((a, b) => a.edits - b.edits);
  if (nearest !== undefined && nearest.edits <= tolerance.mostEdits(given.length)) return nearest.name;
  if (given.length < tolerance.leastBeginning) return undefined;
  return names.find((name) => simplify(name).startsWith(given));
}

/** Only the letters and digits of a name, in lower case. */
export function simplify(name: string): string {
  return name.toLowerCase().replaceAll(/[^\p{L}\p{N}]/gu, "");
}

/** The number of letters to insert, remove, replace or swap with a neighbour to get from `a` to `b`. */
export function editDistance(a: string, b: string): number {
  let beforeLast: number[] = [];
  let last = Array.from({ length: b.length + 1 }, (_, j) => j);
  for (let i = 1; i <= a.length; i++) {
    const row = [i];
    for (let j = 1; j <= b.length; j++) {
      const replaced = last[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1);
      const swapped =
        i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1] ? beforeLast[j - 2]! + 1 : replaced;
      row.push(Math.min(replaced, swapped, last[j]! + 1, row[j - 1]! + 1));
    }
    beforeLast = last;
    last = row;
  }
  return last[b.length]!;
}
