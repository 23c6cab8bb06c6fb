import { expect, test } from "vitest";
import { fair, unfair } from "../../../spec/fairness.ts";
import { recorded, recordedAsJson } from "../test/fixtures/one-scenario.ts";
import { breachInWords, fairnessFrom, fairnessInWords } from "./fairness.ts";

test("a claim over infinite runs is shown with the steps that repeat and the fairness assumptions", async () => {
  const { status, out } = await recorded(["check", "./patient.ts", "--nodes", "2", "--notes"]);
  expect(status).toBe(1);
  expect(out).toMatch(/✗ one leads in the end: +violated: a loop of 2 steps after 2 steps/);
  expect(out).toContain("weak for deliveries, timers, starts, time, healing; durations random");
  expect(out).toContain("↻ these steps repeat forever:");
  expect(out).toContain("↻ back to the state after step 2: continue with step 3");
});

test("--json says which steps repeat, and under which fairness assumptions", async () => {
  const { out } = await recorded(["check", "./patient.ts", "--nodes", "2", "--json"]);
  expect(JSON.parse(out)).toMatchObject({
    verdicts: [
      { verdict: "violated", steps: 4, trace: { repeatsFrom: 2 }, liveness: { fairness: fair, states: 4 } },
      {},
      {},
    ],
  });
});

test("with --fairness none, a run may stop at the beginning", { tags: ["long", "gate"] }, async () => {
  const { status, out } = await recorded([
    "check",
    "./patient.ts",
    "--fairness",
    "none",
    "--claim",
    "somebody-asks",
    "--notes",
  ]);
  expect(status).toBe(1);
  expect(out).toContain("violated: nothing happens any more");
  expect(out).toContain("none: a run may stop at any moment");
});

test("a vacuous claim is reported as vacuous", async () => {
  const { status, out } = await recorded(["check", "./patient.ts", "--claim", "nobody-is-lost"]);
  expect(status).toBe(0);
  expect(out).toContain("holds; it is true in every explored state");
});

test("a claim that depends on states beyond a bound is undecided, and the exit status is 3", async () => {
  const found = await recordedAsJson(["check", "./patient.ts", "--claim", "nobody-is-lost", "--bound", "depth=1"]);
  expect(found).toMatchObject({ status: 3, byClaim: { "nobody is lost": { verdict: "undecided" } } });
});

test.each([
  [["--fairness", "always"], "--fairness cannot be “always”"],
  [["--fairness", "messages=weak"], 'names "messages", which no fairness has'],
  [["--fairness", "timers=rarely"], 'gives timers as "rarely": choose one of none, weak, strong'],
  [["--symmetry"], "symmetry and liveness claims ("],
])("%j is bad input", async (args, message) => {
  const { status, out, err } = await recorded(["check", "./patient.ts", ...args]);
  expect({ status, out }).toEqual({ status: 2, out: "" });
  expect(err).toContain(message);
});

test("a value for a single name overrides the value for everything", () => {
  expect(fairnessFrom({ fairness: ["none", "deliveries=strong", "deliveries=strong"] })).toEqual({
    ...unfair,
    deliveries: "strong",
  });
  expect(fairnessFrom({ fairness: [] })).toEqual({});
});

test.each([
  [["deliveries=weak", "deliveries=none"], "“deliveries=none” contradicts --fairness “deliveries=weak”"],
  [["none", "strong"], "“strong” contradicts --fairness “none”"],
  [["timers=strong", "none"], "“none” contradicts --fairness “timers=strong”"],
])("%j are refused as a contradiction", (fairness, message) => {
  expect(() => fairnessFrom({ fairness })).toThrow(message);
});

test("--fairness is bad input if no selected claim is about infinite runs", async () => {
  const { status, err } = await recorded(["check", "./hasty.ts", "--fairness", "strong"]);
  expect(status).toBe(2);
  expect(err).toContain("--fairness is about infinite runs, and none of the selected claims is");
});

test("fairness assumptions and violations are printed in words", () => {
  expect(fairnessInWords({ ...unfair, timers: "strong", starts: "weak" })).toBe("weak for starts; strong for timers");
  const verdict = { claim: "c", kind: "recoverable", verdict: "violated", claimed: true, under: [], steps: 1 } as const;
  expect(breachInWords(verdict)).toBe("violated: after 1 step it can no longer become true");
});
