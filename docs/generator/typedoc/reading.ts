/** The pages of the manual to which the pages of the API link. */
import { registry } from "../../../model/catalogue/registry.ts";

/** Why to read a page, and its path in `docs`. */
export type Reading = readonly [purpose: string, file: string];

/** By entry point, except those of the algorithms. */
const pagesOfEntries: Readonly<Record<string, readonly string[]>> = {
  interregnum: ["guides/check-a-protocol.md", "reference/checker/protocols.md", "reference/checker/claims.md"],
  "interregnum/hosts/store": [
    "guides/keep-a-leader.md",
    "guides/cron-job.md",
    "guides/share-partitions.md",
    "reference/stores/README.md",
  ],
  "interregnum/hosts/browser": ["guides/tabs.md", "reference/hosts/transports.md"],
  "interregnum/hosts/memory": ["reference/hosts/unit-tests.md"],
  "interregnum/hosts/node": ["guides/without-a-database.md", "reference/hosts/processes.md"],
  "interregnum/hosts/portable": ["reference/hosts/transports.md"],
  "interregnum/hosts/runner": ["guides/import-a-reducer.md", "reference/hosts/own-host.md"],
  "interregnum/model": ["guides/check-a-protocol.md", "reference/checker/README.md"],
  "interregnum/model/threads": ["reference/checker/large-models.md"],
  "interregnum/define": ["reference/checker/protocols.md"],
  "interregnum/foreign": ["reference/checker/other-languages.md"],
  "interregnum/proof": ["reference/checker/proofs.md"],
  "interregnum/testing": ["guides/test-your-lock.md", "reference/testing/README.md"],
};

/** The main exports that have a page of their own. A search leads there, past the page of their entry point. */
export const pagesOfExports: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  interregnum: { Protocol: "guides/check-a-protocol.md", Model: "guides/check-a-protocol.md" },
  "interregnum/hosts/store": {
    createStoreElector: "guides/keep-a-leader.md",
    runOnSchedule: "guides/cron-job.md",
    runOnce: "reference/hosts/jobs.md",
    spread: "guides/share-partitions.md",
    raiseFence: "reference/hosts/raise-fence.md",
  },
  "interregnum/testing": { checkElection: "guides/test-your-lock.md" },
};

/** The name of the algorithm whose reducer this entry point exports. */
export function findAlgorithm(entry: string): string | undefined {
  return Object.keys(registry).find((name) => registry[name]!.exported.from === entry);
}

/** Names a page by its part of the manual. */
export function labelPage(file: string): Reading {
  return [file.startsWith("guides/") ? "Guide" : "Reference", file];
}

/** @throws if no page explains this entry point */
export function listReading(entry: string): readonly Reading[] {
  const pages = pagesOfEntries[entry];
  if (pages !== undefined) return pages.map(labelPage);
  const name = findAlgorithm(entry.replace(/\/model$/, ""));
  if (name === undefined) throw new Error(`${entry} has no guide\nName one in docs/generator/typedoc/reading.ts.`);
  const common: readonly Reading[] = [
    ["How it works", `algorithms/${name}.md`],
    ["What it guarantees", `invariants/${name}.md`],
  ];
  if (entry.endsWith("/model"))
    return [...common, ["How to check a model in a program", "reference/checker/README.md"]];
  return [
    ...common,
    ["How to run a reducer", "guides/import-a-reducer.md"],
    ["The code", `generated/sources/${name}.md`],
  ];
}
