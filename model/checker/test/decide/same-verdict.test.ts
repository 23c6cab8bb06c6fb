/** The verdict on a claim depends only on what the claim says. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { countRuns, tooFew } from "../../../../.config/runs.ts";
import { fixedCases } from "./fixed-cases.ts";
import { arbitraryCase, type Case } from "./random-case.ts";
import { type Answer, askDiagrams, askEveryEntry, askInEveryForm, askNaively, askOtherSearches } from "./ways-in.ts";

/** Each case is searched in about thirty ways. */
const runs = Math.ceil(countRuns(50) / 6);

const isDecided = ({ verdict }: Answer): boolean => verdict === "holds" || verdict === "violated";

/** Whether a `recoverable` holds within bounds or is undecided depends on the effort of a search beyond the bounds. */
function readVerdict(answer: Answer): string {
  return answer.kind === "recoverable" && !isDecided(answer) ? "open" : answer.verdict;
}

function groupByClaim(answers: readonly Answer[]): readonly (readonly Answer[])[] {
  const keys = new Set(answers.map(({ key }) => key));
  return [...keys].map((key) => answers.filter((answer) => answer.key === key));
}

/** The first answer about each claim, with the answers that differ from it; empty if all agree. */
function listDisagreements(answers: readonly Answer[]): readonly (readonly Answer[])[] {
  return groupByClaim(answers).flatMap(([first, ...rest]) => {
    const differing = rest.filter((answer) => readVerdict(answer) !== readVerdict(first!));
    return differing.length === 0 ? [] : [[first!, ...differing]];
  });
}

/** Compares all answers about a case, and returns them. */
async function compare(given: Case): Promise<readonly Answer[]> {
  const naive = askNaively(given);
  fc.pre(naive !== null);

  // These searches see the same states as the naive checker.
  const exact = [...naive, ...askInEveryForm(given), ...(await askEveryEntry(given))];
  expect(listDisagreements(exact)).toEqual([]);

  // The other searches may decide more or fewer claims, but must not contradict any verdict.
  const all = [...exact, ...askDiagrams(given), ...askOtherSearches(given)];
  expect(listDisagreements(all.filter(isDecided))).toEqual([]);
  return all;
}

/** Agreement says little unless most claims are decided, and every way gives both verdicts. */
function expectCoverage(cases: readonly (readonly Answer[])[]): void {
  const ofClaims = cases.flatMap(groupByClaim);
  const decidedClaims = ofClaims.filter((answers) => answers.some(isDecided));
  expect(decidedClaims.length / ofClaims.length, tooFew("decided")).toBeGreaterThan(0.5);

  // The first answer is that of the naive checker. If the bounds leave it open, most ways must stay open, too.
  const decidable = ofClaims.filter(([naive]) => isDecided(naive!)).flat();
  for (const way of new Set(decidable.map((answer) => answer.way))) {
    const own = decidable.filter((answer) => answer.way === way);
    const verdicts = own.filter(isDecided).map(({ verdict }) => verdict);
    expect(verdicts.length / own.length, tooFew(way)).toBeGreaterThan(0.7);
    // A few answers can be alike by chance.
    if (own.length >= 20) expect(new Set(verdicts), tooFew(way)).toEqual(new Set(["holds", "violated"]));
  }

  const searches = new Set(cases.flat().map(({ decidedBy }) => decidedBy));
  expect([...searches]).toEqual(expect.arrayContaining(["rounds", "representatives"]));
}

test("a claim has one verdict: beside any others, in any order, under any name, with shared parts, and by every entry", {
  tags: ["random", "long", "gate"],
}, async () => {
  const cases: (readonly Answer[])[] = [];
  const examples = fixedCases.map((given): [Case] => [given]);
  await fc.assert(
    fc.asyncProperty(arbitraryCase, async (given) => {
      cases.push(await compare(given));
    }),
    // With a bias to small values, most protocols would stand still. Shrinking would take minutes.
    { examples, numRuns: examples.length + runs, unbiased: true, endOnFailure: true },
  );
  // Very few cases can all be open by chance.
  if (runs >= 8) expectCoverage(cases);
});
