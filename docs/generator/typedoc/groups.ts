/** The groups of the navigation. The folder of a page decides on its group, so that a new page needs no entry here. */
import { posix } from "node:path";

/** A group of the navigation. */
export interface Group {
  readonly title: string;
  /** Its folder in `docs`. */
  readonly folder: string;
  /** The pages that come first, by their paths in the folder without `.md`. All others follow. */
  readonly first: readonly string[];
}

export const groups: readonly Group[] = [
  {
    title: "Start",
    folder: "start",
    first: ["tutorial", "which-algorithm", "exploring", "matrix", "troubleshooting", "glossary"],
  },
  {
    title: "Elect a leader",
    folder: "elect",
    first: [
      "hosts",
      "protect-your-data",
      "raise-fence",
      "may-lead",
      "with-leader",
      "store",
      "stores/README",
      "once",
      "run-once",
      "once-claims",
      "spread",
      "spread-claims",
      "locks",
      "processes",
      "transports",
      "tabs",
      "memory",
      "hosting",
    ],
  },
  {
    title: "Check a protocol",
    folder: "check",
    first: [
      "checking",
      "reducers",
      "ci",
      "documenting",
      "testing-reducers",
      "testing-async",
      "fakes",
      "common-mistakes",
      "large-models",
      "machines",
      "other-languages",
      "replicated-logs",
      "ports",
      "files",
      "proofs",
      "own-proof",
    ],
  },
  { title: "Algorithms", folder: "algorithms", first: [] },
  { title: "Invariants", folder: "invariants", first: ["README", "fencing", "voters", "museum"] },
  {
    title: "Reference",
    folder: "reference",
    first: ["commands/README", "semantics", "correctness", "costs", "connectivity", "sizes"],
  },
];

/**
 * The place of a page: its group, and its place in the order there. Pages outside these folders end the reference.
 *
 * @param file - its path in `docs`
 */
export function placeOf(file: string): readonly [group: number, place: number] {
  const group = groups.findIndex(({ folder }) => file.startsWith(`${folder}/`));
  if (group < 0) return [groups.length - 1, Number.MAX_SAFE_INTEGER];
  const { folder, first } = groups[group]!;
  const place = first.findIndex((name) => file === `${folder}/${name}.md`);
  return [group, place < 0 ? first.length : place];
}

/** The page below which a page of a subfolder stands: the README there, or the page that is named like the folder. */
export function findParent(file: string, files: ReadonlySet<string>): string | undefined {
  const folder = posix.dirname(file);
  if (!folder.includes("/")) return undefined;
  return [`${folder}/README.md`, `${folder}.md`].find((parent) => parent !== file && files.has(parent));
}
