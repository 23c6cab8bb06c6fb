/** The crisis matrix and the pages of invariants give each result with the same brackets, bounds and proof. */

import { expect, test } from "vitest";
import { catalogue, rows } from "../../model/catalogue/index.ts";
import type { MapCell } from "../../model/matrix/map.ts";
import { formatMark } from "../../model/matrix/marks.ts";
import { markFinding } from "../../model/output/pages/notation.ts";
import { findCellWithoutRequests } from "../generator/cells.ts";
import { findingsOf } from "../generator/invariants/findings.ts";

const alone = "at most one leads";
const perEpoch = "one leader per epoch";

/** What a page must show for the claims behind the answer of a cell. */
function translate({ safety, marks: [mark] }: MapCell): Readonly<Record<string, string>> {
  const good = mark.isProved === true ? "proved" : formatMark(mark).replace(safety, "✓").replace(" ", "\u00a0");
  return {
    one: { [alone]: good },
    fenced: { [alone]: "(✗)", [perEpoch]: good },
    two: { [alone]: "(✗)", [perEpoch]: "(✗)" },
    "one or fenced": { [alone]: "undecided", [perEpoch]: "proved" },
    "fenced or two": { [alone]: "(✗)", [perEpoch]: "undecided" },
    undecided: { [alone]: "undecided" },
    "not tested": { [alone]: "not tested" },
  }[safety];
}

test.each(rows)("Every cell of $id says without requests what its page of invariants says", ({ id, model }) => {
  expect.hasAssertions();
  for (const entry of catalogue.filter(({ row }) => row === id)) {
    const cell = findCellWithoutRequests(id, entry.crisis!);
    const expected = translate(cell);
    const shown = findingsOf(entry).filter(({ claim }) => model.claims.some(({ name }) => name === claim));
    const compared = shown.filter(({ claim }) => claim in expected);
    for (const finding of compared) {
      expect(markFinding(finding), `${entry.id}: ${finding.claim}`).toBe(expected[finding.claim]);
    }
    if (compared.length > 0) continue;
    // The page does not have “at most one leads”, so the claim about epochs decides on the brackets.
    expect(!cell.marks[0].isPromised, entry.id).toBe(!shown.find(({ claim }) => claim === perEpoch)!.claimed);
  }
});
