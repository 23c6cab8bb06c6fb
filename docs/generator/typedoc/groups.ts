/** The groups of the navigation. The folder of a page decides on its group, so that a new page needs no entry here. */
import { posix } from "node:path";
import { nameSecondPage } from "../../../model/output/pages/second-page.ts";

/** A group of the navigation. */
export interface Group {
  readonly title: string;
  /** Its folder in `docs`. */
  readonly folder: string;
  /** The pages that come first, by their paths in the folder without `.md`. All others follow. */
  readonly first: readonly string[];
}

const inFolder = (folder: string, names: readonly string[]): readonly string[] =>
  ["README", ...names].map((name) => `${folder}/${name}`);

export const groups: readonly Group[] = [
  {
    title: "Guides",
    folder: "guides",
    first: [
      "keep-a-leader",
      "learn-leader-election",
      "cron-job",
      "share-partitions",
      "without-a-database",
      "tabs",
      "import-a-reducer",
      "test-your-lock",
      "check-a-protocol",
    ],
  },
  {
    title: "In production",
    folder: "production",
    first: ["guarantees", "before-production", "membership", "known-limits", "troubleshooting"],
  },
  { title: "Concepts", folder: "concepts", first: ["which-algorithm", "exploring", "matrix", "glossary"] },
  { title: "Algorithms", folder: "algorithms", first: [] },
  { title: "Invariants", folder: "invariants", first: ["README", "fencing", "voters", "hosts/README", "museum"] },
  {
    title: "Reference",
    folder: "reference",
    first: [
      ...inFolder("hosts", ["raise-fence", "jobs", "spread", "processes"]),
      ...inFolder("stores", ["postgres", "postgres-js", "mysql"]),
      ...inFolder("testing", ["fakes", "common-mistakes"]),
      ...inFolder("checker", ["worked-example", "protocols", "claims", "unfinished", "large-models"]),
      "commands/README",
      "errors",
      "semantics",
      "costs",
      "connectivity",
      "sizes",
    ],
  },
];

/**
 * The place of a page: its group, and its place in the order there. The page on installing comes first of all, and
 * other pages outside these folders end the reference.
 *
 * @param file - its path in `docs`
 */
export function placeOf(file: string): readonly [group: number, place: number] {
  if (file === "install.md") return [0, -1];
  const group = groups.findIndex(({ folder }) => file.startsWith(`${folder}/`));
  if (group < 0) return [groups.length - 1, Number.MAX_SAFE_INTEGER];
  const { folder, first } = groups[group]!;
  const place = first.findIndex((name) => file === `${folder}/${name}.md`);
  return [group, place < 0 ? first.length : place];
}

/**
 * The page below which a page stands. For a second page of invariants, that is the first. For a page of a subfolder, it is
 * the README there, or the page that is named like the folder.
 */
export function findParent(file: string, files: ReadonlySet<string>): string | undefined {
  const first = file.replace(`${nameSecondPage("")}.md`, ".md");
  if (first !== file && files.has(first)) return first;
  const folder = posix.dirname(file);
  if (!folder.includes("/")) return undefined;
  return [`${folder}/README.md`, `${folder}.md`].find((parent) => parent !== file && files.has(parent));
}
