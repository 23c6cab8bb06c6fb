import { expect, test } from "vitest";
import type { Exploration, Verdict } from "../../checker/index.ts";
import { plainly } from "../process/terminal.ts";
import { markClaims, paintClaims } from "./own-claims.ts";

test("Claims do not read “holds” if one of them is violated or was not tested", () => {
  const mark = (...others: readonly Partial<Verdict>[]): string => {
    const verdicts = others.map((other) => ({ claim: "a", kind: "always", verdict: "holds", claimed: true, ...other }));
    return paintClaims(markClaims({ verdicts } as unknown as Exploration), plainly);
  };
  expect(mark({}, { claimed: false })).toBe("holds");
  expect(mark({ claimed: false })).toBe("(holds)");
  expect(mark({ claimed: false }, { kind: "sometimes" })).toBe("(holds)");
  expect(mark({ claimed: false, verdict: "undecided" }, { kind: "sometimes" })).toBe("(undecided)");
  expect(mark({}, { claimed: false, verdict: "undecided" })).toBe("(undecided)");
  expect(mark({}, { claimed: false, verdict: "holds within bounds" })).toBe("holds ≤");
  expect(mark({ kind: "sometimes" })).toBe("holds");
  expect(mark({}, { claimed: false, verdict: "violated" })).toBe("(violated)");
  expect(mark({}, { notTested: { witness: "b" } })).toBe("1 not tested");
  expect(mark({ notTested: { witness: "b" } }, { kind: "sometimes" })).toBe("not tested");
});
