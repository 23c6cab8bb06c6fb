import { expect, test } from "vitest";
import type { Exploration, Verdict } from "../../checker/index.ts";
import { plainly } from "../process/terminal.ts";
import { claimsMark } from "./own-claims.ts";

test("A failed claim is shown with what happened instead", () => {
  const mark = (kind: Verdict["kind"]): string => {
    const verdict = { claim: "two hold the lock", kind, verdict: "violated", claimed: true, steps: 5 } as Verdict;
    return claimsMark({ verdicts: [verdict] } as unknown as Exploration, plainly);
  };
  expect(mark("always")).toBe("not “two hold the lock” 5");
  expect(mark("never")).toBe("seen: two hold the lock 5");
  expect(mark("sometimes")).toBe("never seen: two hold the lock 5");
});
