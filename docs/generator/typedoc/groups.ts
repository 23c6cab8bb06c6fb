/** The four groups of the navigation. The file of a page decides on its group, so that a new page needs no entry here. */

/** A group, with the files of its pages in their order: paths in `docs`, in which `*` stands for any name. */
export interface Group {
  readonly title: string;
  readonly files: readonly string[];
}

export const groups: readonly Group[] = [
  { title: "Start", files: ["which-algorithm.md", "algorithms.md", "exploring.md", "matrix.md", "glossary.md"] },
  {
    title: "Guides",
    files: [
      ...["hosts.md", "store.md", "processes.md", "transports.md", "tabs.md", "memory.md", "hosting.md"],
      ...["upgrading.md", "checking.md", "large-models.md", "machines.md", "files.md", "proofs.md", "own-proof.md"],
      // Any other page, too.
      "*.md",
    ],
  },
  { title: "Algorithms", files: ["algorithms/*.md", "generated/invariants.md", "generated/museum.md"] },
  {
    title: "Reference",
    files: [
      ...["generated/commands.md", "generated/sources.md", "semantics.md", "correctness.md", "costs.md"],
      ...["connectivity.md", "sizes.md", "speed.md", "architecture.md", "generated/*.md"],
    ],
  },
];

/**
 * The place of a page: its group, and its place in the order there.
 *
 * @param file - its path in `docs`
 */
export function placeOf(file: string): readonly [group: number, place: number] {
  const places = groups.flatMap(({ files }, group) =>
    files.flatMap((pattern, place) => (matches(file, pattern) ? [{ group, place, isNamed: pattern === file }] : [])),
  );
  const [best] = places.sort((a, b) => Number(b.isNamed) - Number(a.isNamed));
  if (best === undefined) throw new Error(`no group of docs/generator/typedoc/groups.ts has a place for docs/${file}`);
  return [best.group, best.place];
}

/** The file of the page under which a page stands: `generated/commands.md` for `generated/commands/check.md`. */
export function parentOf(file: string): string {
  return `${file.slice(0, file.lastIndexOf("/"))}.md`;
}

function matches(file: string, pattern: string): boolean {
  const [before = "", after] = pattern.split("*");
  if (after === undefined) return file === pattern;
  return file.startsWith(before) && file.endsWith(after) && !file.slice(before.length).includes("/");
}
