/** Gathers the claims and results of a model that is no algorithm, and so has no row in the matrix. */
import type { Entry } from "../../../model/catalogue/index.ts";
import { withWitnesses } from "../../../model/checker/index.ts";
import type { Explained, Subject } from "../../../model/output/pages/subject.ts";
import type { Counterexamples } from "./counterexamples.ts";
import { lessons } from "./lessons/index.ts";
import { place } from "./placement.ts";
import { listDeclarations } from "./reducer-source.ts";
import { type Pinned, readPins } from "./scenarios.ts";
import { findCounterexample, indexFolder, listBugs } from "./subjects.ts";
import { gatherTeaching } from "./teaching.ts";

/** @param entry - has the model and the parameters of the lessons. Its `algorithm` names the page and the folder */
export async function explainClaims(
  entry: Entry,
  explored: readonly Pinned[],
  counterexamples: Counterexamples,
): Promise<Pick<Subject, "claims" | "examples">> {
  const { algorithm, model } = entry;
  const findPredicate = indexFolder(`model/catalogue/${algorithm}`, "spec");
  const all = withWitnesses(model.claims);
  const row = { ...entry, id: algorithm };
  const declarations = await listDeclarations(algorithm);
  const material = { row, claims: all, lessons: lessons[algorithm]!, counterexamples, declarations };
  const claims: Explained[] = [];
  for (const claim of all.filter(({ kind }) => kind !== "sometimes")) {
    claims.push({
      claim,
      teaching: await gatherTeaching(claim, material),
      predicate: findPredicate(claim),
      bugs: listBugs(row, claim),
      counterexample: findCounterexample(row, claim, explored, counterexamples),
    });
  }
  return { claims: claims.map((one) => place(one, row)), examples: all.filter(({ kind }) => kind === "sometimes") };
}

/** @param isFault - whether the entries are rows of the table of results */
export function readAll(entries: readonly Entry[], isFault: boolean): readonly Pinned[] {
  // The command `check` knows only the algorithms of the registry.
  return entries.map((entry) => ({ ...readPins(entry), isFault, writeCommand: () => null }));
}
