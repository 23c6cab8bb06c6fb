/**
 * Exported names stay. `released.txt` lists every name that each entry of the package has exported in a release,
 * including types; `.ci/releases/baseline.ts` adds those of a new release. Names may be added, but none may be removed.
 * If a name changes, the old one stays as an alias.
 */
import { expect, test } from "vitest";
import { exportedNow, released } from "./exported-names.ts";

test("Every released name is still exported by its entry, as a value or as a type", { tags: ["long", "gate"] }, () => {
  const now = exportedNow();
  const missing = [...released].flatMap(([entry, names]) =>
    names.filter((name) => !now.get(entry)?.has(name)).map((name) => `${entry}: ${name}`),
  );
  expect(missing).toEqual([]);
  expect([...released.values()].flat().length).toBeGreaterThan(500);
});
