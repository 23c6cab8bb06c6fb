/**
 * Compares known failures with their golden traces. `INTERREGNUM_PIN=1` in the environment rewrites the
 * traces. They are reviewed as a diff.
 */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { plainly } from "../cli/process/terminal.ts";
import { traceLines } from "../cli/report/trace.ts";
import { plainName } from "../output/text/words.ts";
import type { NonClaim } from "./entry.ts";
import { catalogue, prove } from "./index.ts";
import { nonClaims } from "./non-claims.ts";
import { sizeOf } from "./test/each-entry.ts";

const folder = new URL("./traces/", import.meta.url);
const isPinning = process.env["INTERREGNUM_PIN"] === "1";

describe("known failures have the pinned traces", () => {
  for (const nonClaim of nonClaims)
    test(fileOf(nonClaim), sizeOf(nonClaim.entry), () => {
      const file = fileOf(nonClaim);
      const entry = catalogue.find(({ id }) => id === nonClaim.entry)!;
      const { exploration, onFifo } = prove(entry);
      const verdicts = [...(onFifo?.verdicts ?? []), ...exploration.verdicts];
      const verdict = verdicts.find(({ claim, trace }) => claim === nonClaim.claim && trace !== undefined)!;
      expect(verdict.claimed, "it must not be claimed where it is known to fail").toBe(false);
      expect(verdict.trace!.steps).toHaveLength(verdict.steps!);
      const head = [`${nonClaim.entry}: not “${nonClaim.claim}”`, nonClaim.story, ""];
      const text = `${[...head, ...traceLines(verdict.trace!, { width: 100, paint: plainly })].join("\n")}\n`;
      if (isPinning) {
        mkdirSync(folder, { recursive: true });
        writeFileSync(new URL(file, folder), text);
      }
      expect(text).toBe(readFileSync(new URL(file, folder), "utf8"));
    });

  test("every stored trace belongs to a known failure", () => {
    expect(readdirSync(folder).sort()).toEqual(nonClaims.map(fileOf).sort());
  });
});

function fileOf({ entry, claim }: NonClaim): string {
  return `${plainName(`${entry} ${claim}`)}.txt`;
}
