// @module-tag long
/**
 * Records which claims of a cell get a yes from the search for one term, although the cell's own search has bounds. The pages
 * of invariants show these without the sign ≤. The bounded search of `catalogue.test.ts` is the second opinion.
 */
import { expect, test } from "vitest";
import { epochsTellLeadersApart } from "../../spec/claims/fencing.ts";
import { findOneTerm, keepsDisks } from "../checker/all-epochs/index.ts";
import { finish } from "../checker/explore/explore.ts";
import { checkModel, configurationsOf } from "../checker/semantics/check-model.ts";
import { catalogue } from "./index.ts";
import { watchBuiltIn } from "./one-term.ts";
import { findBoundedVerdict, oneTermFile } from "./pins.ts";
import { registry } from "./registry.ts";
import { expectRecorded } from "./test/recording.ts";
import { isFencedInAllTerms, watchedAlgorithms } from "./watched.ts";

/** What `check` allows by default, so that the command gives the answers of the page. */
const mostWork = 60_000;

const cells = catalogue.filter(({ row, scenario }) => row !== null && keepsDisks(scenario));
const results = { file: oneTermFile, keys: cells.map(({ id }) => id) };

test.each(watchedAlgorithms)("the search for one term says yes to the recorded claims of %s", async (name) => {
  const search = findOneTerm(await watchBuiltIn(name, registry[name]!.model))!;
  let yeses = 0;
  for (const cell of cells.filter(({ algorithm }) => algorithm === name)) {
    const { id, scenario } = cell;
    const model = checkModel(cell.model, "explore");
    const parameters = cell.parameters ?? model.parameters ?? null;
    const configurations = configurationsOf(model, scenario.nodes, parameters);
    const holding = model.claims.filter((claim) => {
      const answer = finish(search({ model, scenario, parameters, configurations }, claim, mostWork));
      return answer !== null && !("obstacle" in answer);
    });
    if (isFencedInAllTerms(cell))
      expect(
        holding.map((claim) => claim.name),
        id,
      ).toContain(epochsTellLeadersApart().name);
    const verdicts = holding.map((claim) => [claim.name, findBoundedVerdict(id, claim.name)] as const);
    expect(
      verdicts.filter(([, verdict]) => verdict.startsWith("violated")),
      id,
    ).toEqual([]);
    const lifted = verdicts.flatMap(([claim, verdict]) => (verdict.startsWith("holds within bounds") ? claim : []));
    expectRecorded(results, id, lifted.length === 0 ? undefined : lifted);
    yeses += holding.length;
  }
  expect(yeses).toBeGreaterThan(0);
});
