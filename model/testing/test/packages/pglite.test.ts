// @module-tag long
/** Real SQL under the scheduler. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { describe, expect, onTestFinished, test } from "vitest";
import { checkElection, exploreElection } from "../../index.ts";
import { corpus } from "../mistakes/corpus.ts";
import { emptyTable } from "../mistakes/sql.ts";
import { isMissing } from "./elections.ts";

const require = createRequire(import.meta.url);

/** Runs the program of the manual with a change. */
async function runExample(change: (code: string) => string): Promise<void> {
  const page = readFileSync(new URL("../../../../docs/reference/testing/fakes.md", import.meta.url), "utf8");
  const code = /```js\n(import \{ PGlite.+?)```/s.exec(page)![1]!.replace(/^import .*/gm, "");
  const run = new Function("PGlite", "checkElection", `return (async () => {${change(code)}})()`);
  await run(require("@electric-sql/pglite").PGlite, checkElection);
}

describe.skipIf(isMissing)("With PGlite", () => {
  test("the example of the manual passes, and fails without its expiry", async () => {
    await runExample((code) => code);
    await expect(runExample((code) => code.replace("OR leader.expires < now()", ""))).rejects.toThrow(
      /a leader returns.*crash/s,
    );
  });

  test("each mistake of a row in SQL has the same trace as over the fake", async () => {
    const db = await require("@electric-sql/pglite").PGlite.create();
    onTestFinished(() => db.close());
    async function shared(): Promise<unknown> {
      await db.exec(emptyTable);
      return { query: async (text: string, values: unknown[]) => ({ rows: (await db.query(text, values)).rows }) };
    }
    const { create, mistakes } = corpus.find(({ title }) => title === "A row in SQL")!;
    for (const { name } of mistakes) {
      const election = { ...create("deadline", name), faults: ["clock ahead", "late request"] } as const;
      const { counterexample } = await exploreElection(election);
      const real = await exploreElection({ ...election, shared, replay: counterexample!.schedule });
      expect(real.counterexample).toEqual(counterexample);
      // The right version survives that schedule.
      await checkElection({ ...election, ...create("deadline"), shared, replay: counterexample!.schedule });
    }
  });
});
