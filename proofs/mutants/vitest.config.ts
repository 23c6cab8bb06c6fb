import { basename, dirname } from "node:path";
import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { judges, subjects } from "./subjects.ts";

const rankOf = ({ moduleId }: TestSpecification): number => (moduleId.endsWith("mutants/claims.test.ts") ? 1 : 0);

/** The reducers' own tests come first: they take milliseconds, and the first that fails is enough. */
class QuickestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return files.toSorted((a, b) => rankOf(a) - rankOf(b) || a.moduleId.localeCompare(b.moduleId));
  }
}

/** Algorithms that share code also share their tests. */
const families = [
  "{ring,chang-roberts,dolev-klawe-rodeh,hirschberg-sinclair,itai-rodeh,lelann,token-ring}",
  "{paxos,synod}",
];
const familyOf = (name: string): string => families.find((family) => family.split(/[{,}]/).includes(name)) ?? name;

const files = Object.entries(subjects).flatMap(([algorithm, files]) => (judges.includes(algorithm) ? files : []));

/** What a mutant of a reducer has to survive: the reducers' own tests, and the claims. */
export default defineConfig({
  root: fileURLToPath(new URL("../..", import.meta.url)),
  test: {
    include: [
      ...new Set(
        files.map((file) => `{impl/algorithms,proofs/properties}/${familyOf(basename(dirname(file)))}/*.test.ts`),
      ),
      "proofs/mutants/claims.test.ts",
    ],
    setupFiles: ["proofs/mutants/setup.ts"],
    // Every test is to run, whatever its tags.
    strictTags: false,
    sequence: { sequencer: QuickestFirst },
    testTimeout: 600_000,
  },
});
