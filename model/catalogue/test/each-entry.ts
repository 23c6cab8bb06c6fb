/** Tests for the entries of the catalogue. Those of entries with many states are tagged as long. */
import { test } from "vitest";
import type { Entry } from "../index.ts";
import { pinned, pinnedRecoveries } from "../pins.ts";

/**
 * Declares a test for each entry, with its name.
 *
 * @param mostStates - the tests of entries with more states are long
 * @param moreTags - further tags of a long test, by the states of its entry
 */
export function testEach(
  entries: readonly Entry[],
  check: (id: string, entry: Entry) => void | Promise<void>,
  mostStates = 500,
  moreTags: (states: number) => readonly string[] = () => [],
): void {
  for (const entry of entries) {
    const { id } = entry;
    const states = Math.max(pinned[id]?.states ?? 0, pinnedRecoveries[id]?.states ?? 0);
    test(id, { tags: states > mostStates ? ["long", ...moreTags(states)] : [] }, () => check(id, entry));
  }
}
