import { expect, test } from "vitest";
import { problemText } from "../cli/run.ts";
import { describeGap, type Exchange } from "./conflict.ts";

test("The command line prints every event of two long runs", () => {
  const makeRun = (name: string): Exchange => [
    { cluster: "{}", events: Array.from({ length: 50 }, (_, i) => `"${name} ${i} ${"x".repeat(100)}"`) },
    { next: "1", effects: `["${name}"]`, durable: "null", leadership: "{}", timers: "" },
  ];
  const runs = [makeRun("a"), makeRun("b")] as const;
  const text = problemText(describeGap("1", "here", ...runs), { paintError: (_, words) => words });
  for (const [{ events }, answer] of runs)
    for (const part of [...events, "effects" in answer && answer.effects]) expect(text).toContain(part);
});
