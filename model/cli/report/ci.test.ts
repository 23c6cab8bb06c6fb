import { expect, test } from "vitest";
import { bullyModel } from "../../../impl/algorithms/bully/model.ts";
import { asDecided } from "../../checker/decide/index.ts";
import { calmScenario, type Decision, explore } from "../../checker/index.ts";
import { annotationsOf, junitOf } from "./ci.ts";

const advice = { noClaims: "", isNamed: true };
const result = asDecided(explore(bullyModel, { ...calmScenario, losses: 1 }, { claims: ["at most one leads"] }));
const nasty: Decision = {
  ...result,
  verdicts: [{ ...result.verdicts[0]!, claim: 'a <b> & "c": d,\n::error::e 100%\u0007' }],
};

test("JUnit has a test for each claim, with the counterexample of each failed one", () => {
  const xml = junitOf(result, advice, 1.25);
  expect(xml).toContain('<testsuite name="bully" tests="2" failures="1" skipped="0" time="1.25">');
  expect(xml).toContain(
    '<testcase classname="bully" name="at most one leads"><failure message="violated in 11 steps">',
  );
  expect(xml).toContain("process 3 ");
  expect(xml).toContain('<testcase classname="bully" name="somebody leads"/>');
});

test("a claim that is not made in the scenario, and was not selected, is skipped", () => {
  const xml = junitOf(result, { noClaims: "" }, 1);
  expect(xml).toContain('failures="0" skipped="1"');
  expect(annotationsOf(result, { noClaims: "" }, undefined)).toEqual([]);
});

test("a claim that holds only within bounds of the checker's choice is skipped", () => {
  const verdict = { ...result.verdicts[0]!, verdict: "holds within bounds", bounds: { term: 2 } } as const;
  expect(junitOf({ ...result, verdicts: [verdict] }, advice, 1)).toContain(
    '<skipped message="undecided beyond term ≤ 2"',
  );
});

test("a claim is skipped if it holds, but its bound leaves no room for the faults", () => {
  const verdict = { ...result.verdicts[0]!, verdict: "holds within bounds" } as const;
  const narrow = { ...result, verdicts: [verdict], boundWithoutRoom: { inflight: 4, needed: 13 } };
  expect(junitOf(narrow, advice, 1)).toContain('<skipped message="undecided: a bound is too low for the faults"');
});

test("JUnit says that --recovers has left out the protocol's own claims", () => {
  expect(junitOf(result, { ...advice, skipsOwn: true }, 1)).toMatch(/<system-out>.*own claims were not checked/);
  expect(junitOf(result, advice, 1)).not.toContain("own claims");
});

test("GitHub gets a line for each failed claim", () => {
  expect(annotationsOf(result, advice, "src/mine.ts")).toEqual([
    "::error file=src/mine.ts,title=bully%3A at most one leads::violated in 11 steps",
  ]);
});

test("users' text is escaped in both formats", () => {
  expect(junitOf(nasty, advice, 1)).toContain(
    'name="a &lt;b&gt; &amp; &quot;c&quot;: d,\\u000a::error::e 100%\\u0007"',
  );
  const [line] = annotationsOf(nasty, advice, "a,b:c.ts");
  expect(line).not.toContain("\n");
  expect(line).toMatch(/^::error file=a%2Cb%3Ac\.ts,title=bully%3A a <b> & "c"%3A d%2C%0A%3A%3Aerror%3A%3Ae 100%25/);
});
