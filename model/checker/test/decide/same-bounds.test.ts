// @module-tag long
/** The same question gets the same answer in `check`, `matrix`, `docs` and `decide`, also if the checker chose the bound. */
import fc from "fast-check";
import { expect, test, vi } from "vitest";
import { countRuns } from "../../../../.config/runs.ts";
import { crises, type Model } from "../../../../spec/index.ts";
import forgottenVote from "../../../bench/checker/elections/forgotten-vote.ts";
import staleLog from "../../../bench/checker/elections/stale-log.ts";
import viewChange from "../../../bench/checker/elections/view-change.ts";
import type { Entry } from "../../../catalogue/entry.ts";
import { decideForPage } from "../../../cli/commands/docs-fault.ts";
import { describeNarrowBounds, qualifyRequests } from "../../../cli/report/left-out.ts";
import { entriesFor } from "../../../matrix/any-protocol.ts";
import { decideEntry } from "../../../matrix/findings.ts";
import { usualStatesOfACell } from "../../decide/budget.ts";
import { finish } from "../../explore/explore.ts";
import { calmScenario, type Decision, decide, explore, type Scenario } from "../../index.ts";
import { checkAsFile } from "./command-line.ts";

// With millions of states, `check` would start further threads, which cannot load a model that exists only here.
vi.mock("node:os", async (load) => ({ ...(await load<object>()), availableParallelism: () => 1 }));

const elections = { forgottenVote, staleLog, viewChange } as unknown as Readonly<Record<string, Model>>;
const question = { safety: true, recovery: false, mostStates: usualStatesOfACell };
const limits = { signal: { aborted: false }, memory: () => 0 };

function createEntry(name: string, crisis: string, bounds: Scenario["bounds"]): Entry {
  const { requests: _, ...model } = elections[name]!;
  return entriesFor({ name, model, crises: [crisis], bounds, nodes: 3, parameters: undefined })[0]!;
}

function askMatrix(entry: Entry): Decision {
  return finish(decideEntry(entry, question, limits)).own!;
}

async function askAll(entry: Entry): Promise<readonly Decision[]> {
  const page = { testsBounds: false, isRecorded: false };
  return [
    askMatrix(entry),
    finish(decideForPage(entry, { ...question, page }, limits)).page!.decision,
    decide(entry.own!, entry.scenario),
    await checkAsFile(entry.own!, entry.scenario, [], () => 0),
  ];
}

test("a user who accepts the bounds of the matrix gets its verdicts from every command", async () => {
  const names = crises.map(({ name }) => name).filter((name) => name !== "missing link");
  const examples: [string, string][] = [
    ["forgottenVote", "duplicated message"],
    ["viewChange", "partition"],
  ];
  await fc.assert(
    fc.asyncProperty(fc.constantFrom(...Object.keys(elections)), fc.constantFrom(...names), async (name, crisis) => {
      // The states of a cell do not suffice for this one, so the matrix has no bounds that a user could accept.
      fc.pre(name !== "forgottenVote" || crisis !== "late messages");
      const chosen = askMatrix(createEntry(name, crisis, {}));
      const expected = { verdicts: chosen.verdicts.map(({ claim, verdict }) => ({ claim, verdict })) };
      expect(expected.verdicts.map(({ verdict }) => verdict)).not.toContain("undecided");
      for (const answer of await askAll(createEntry(name, crisis, chosen.covered?.bounds ?? {}))) {
        expect(answer).toMatchObject(expected);
        expect(answer.boundsWithoutFailover).toBeUndefined();
      }
    }),
    { examples, numRuns: examples.length + Math.ceil(countRuns(50) / 10), unbiased: true, endOnFailure: true },
  );
});

test.each(["calm", "leader crash"])(
  "every command says that one term has no room for a second leader: %s",
  async (crisis) => {
    for (const answer of await askAll(createEntry("forgottenVote", crisis, { "state.term": 1 })))
      expect(describeNarrowBounds(answer)).toMatch(/^no leader was seen to be replaced within state.term ≤ 1/);
  },
);

test("a search with a request that has ended within narrower bounds is reported", () => {
  const decision = decide(forgottenVote, calmScenario, { effort: "cell" });
  const verdict = decision.verdicts[0]!;
  expect(qualifyRequests(verdict, decision)).toBe(" without requests; with 1 request, within state.term ≤ 2");
  const { verdicts } = explore(forgottenVote, { ...calmScenario, ...verdict.withRequests!.narrower });
  expect(verdicts[0]!.verdict).toBe("holds within bounds");
});
