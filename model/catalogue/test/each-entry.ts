/** Tests for the entries of the catalogue. Those of entries with many states are tagged as long. */
import { readFileSync } from "node:fs";
import { test } from "vitest";
import type { Entry } from "../index.ts";

/** Exploring more states than this takes some seconds. */
const mostStates = 10_000;
const file = new URL("../pinned.json", import.meta.url);
/** The known number of states of each entry, by its name. */
type Sizes = Readonly<Record<string, { readonly states: number }>>;
const pinned = JSON.parse(readFileSync(file, "utf8")) as Sizes;

/** The options of a test that explores an entry. When pinned results are rewritten, no test is tagged as long. */
export function sizeOf(id: string, sizes: Sizes = pinned): { readonly tags: string[] } {
  const isLong = (sizes[id]?.states ?? 0) > mostStates && process.env["INTERREGNUM_PIN"] !== "1";
  return { tags: isLong ? ["long"] : [] };
}

/**
 * Entries with more states are skipped, unless a test asks for all. The crisis matrix also decides how many can
 * lead in them and whether one leads again, although it does not count their states.
 */
const largest = Number(process.env["INTERREGNUM_LARGEST"] ?? Number.POSITIVE_INFINITY);

/**
 * Declares a test for each entry, with its name.
 *
 * @param most - entries with more states are skipped
 */
export function testEach(
  entries: readonly Entry[],
  check: (id: string, entry: Entry) => void,
  sizes: Sizes = pinned,
  most: number = largest,
): void {
  for (const entry of entries) {
    const isLarge = (sizes[entry.id]?.states ?? 0) > most;
    test.skipIf(isLarge)(entry.id, sizeOf(entry.id, sizes), () => check(entry.id, entry));
  }
}
