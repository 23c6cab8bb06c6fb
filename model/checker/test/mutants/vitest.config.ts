import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";
import { chosenMutants, livenessTests } from "./mutants.ts";

const root = fileURLToPath(new URL("../../../..", import.meta.url));
const chosen = process.env["INTERREGNUM_MUTANT"];
const mutant = chosen === undefined ? undefined : chosenMutants[Number(chosen)];

/** What a mutant of the liveness checker has to survive. The change is made as the file is loaded: nothing is written. */
export default defineConfig({
  root,
  test: {
    include: [...livenessTests(mutant)],
    setupFiles: [".config/seed.ts"],
    // Every test is to run, whatever its tags.
    strictTags: false,
    // Who never comes to an end is killed, and must not live on as a process of its own.
    pool: "threads",
    maxWorkers: "100%",
    bail: 1,
    testTimeout: 3_600_000,
    hookTimeout: 3_600_000,
  },
  plugins: [
    {
      name: "mutant",
      enforce: "pre",
      load(id: string) {
        if (mutant === undefined || id !== `${root}${mutant.file}`) return null;
        return readFileSync(id, "utf8").replace(mutant.original, () => mutant.replacement);
      },
    },
  ],
});
