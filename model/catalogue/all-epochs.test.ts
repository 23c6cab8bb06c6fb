// @module-tag long
/**
 * Records which claims of a cell hold in the graph for all epochs, although the cell's own search has bounds. The pages
 * of invariants show these without the sign ≤. The bounded search of `catalogue.test.ts` is the second opinion.
 */
import { describe, test } from "vitest";
import type { Claim } from "../../spec/claim.ts";
import { suitsAllEpochs } from "../checker/all-epochs/index.ts";
import { EpochGraphs } from "../checker/decide/index.ts";
import { finish } from "../checker/explore/explore.ts";
import { checkModel } from "../checker/semantics/check-model.ts";
import { catalogue, type Entry } from "./index.ts";
import { allEpochsFile, findBoundedVerdict } from "./pins.ts";
import { expectRecorded } from "./test/recording.ts";

/** About what `check` allows by default, so that the command gives the answers of the page. */
const limits = { states: 300_000, work: Number.POSITIVE_INFINITY };

/** The claims of a cell that hold only within its bounds. */
function listBounded({ id, model }: Entry): readonly Claim[] {
  const isBounded = (name: string): boolean => findBoundedVerdict(id, name).startsWith("holds within bounds");
  return checkModel(model, "explore").claims.filter(({ name, kind }) => kind !== "sometimes" && isBounded(name));
}

const cells = catalogue.filter(
  (entry) => entry.row !== null && suitsAllEpochs(entry.model, entry.scenario) && listBounded(entry).length > 0,
);
const results = { file: allEpochsFile, keys: cells.map(({ id }) => id) };

function listHolding(entry: Entry): readonly string[] {
  const { scenario, parameters } = entry;
  const model = checkModel(entry.model, "explore");
  const claims = listBounded(entry);
  const question = { model, scenario, claims, options: { parameters: parameters ?? model.parameters ?? null } };
  const graphs = new EpochGraphs();
  finish(graphs.build(question, limits));
  return graphs.read(question)?.search.verdicts.map(({ claim }) => claim) ?? [];
}

describe("the graph for all epochs says yes to the recorded claims:", () => {
  for (const entry of cells) {
    test(entry.id, () => {
      const holding = listHolding(entry);
      expectRecorded(results, entry.id, holding.length === 0 ? undefined : holding);
    });
  }
});
