/** The field `leaders` of `matrix --json`, which joins the two answers of `cell.ts`. It asks for no search of its own. */
import { atMostOneLeads, somebodyLeads } from "../../spec/claims/election.ts";
import { findCrisis, isIncludedIn } from "../catalogue/crises.ts";
import { type CellVerdicts, decideSafety, findViolated, readVerdict, type SafetyVerdicts } from "./cell.ts";

/**
 * The field `leaders` of `--json`. Tables show the two answers of `cell.ts` instead.
 *
 * - `one`: two processes never lead at the same time
 * - `fenced`: they can for a while. Writes are safe if each leader writes its epoch to your data before its first
 *   read, and your data refuses every write of a lower epoch
 * - `two`: they can, and epochs do not protect your data, or a leader that it refuses never steps down
 * - `undecided`: the bounds or limits left out what matters, or recovery was not explored
 */
export type Leaders = "one" | "fenced" | "two" | "undecided";

const alone = atMostOneLeads().name;

/**
 * The answer on safety, except that *fenced* also requires that a refused leader steps down.
 *
 * @param row - the cells of the same protocol; a milder one counts if two can lead in it
 */
export function joinAnswers(cell: CellVerdicts, row: readonly CellVerdicts[] = []): Leaders {
  const milder = row
    .filter(({ crisis }) => isIncludedIn(findCrisis(crisis), findCrisis(cell.crisis)))
    .filter(({ safety }) => findViolated(safety, alone));
  const { word } = decideSafety(withoutProofAndWitness(cell), milder.map(withoutProofAndWitness));
  if (word === "one" || word === "two" || word === "undecided") return word;
  const isRefused = [cell, ...milder].some(({ runs }) => runs.some(({ verdict }) => verdict === "violated"));
  if (isRefused) return "two";
  return word === "fenced" && stepsDown(cell) ? word : "undecided";
}

/** A proof, or a cell in which nobody leads, does not change `leaders`. `answers` shows both. */
function withoutProofAndWitness({ crisis, safety, isUnearned }: CellVerdicts): SafetyVerdicts {
  return { crisis, safety: safety.filter(({ claim }) => claim !== somebodyLeads.name), isUnearned, isPromised: true };
}

/** Whether the searches show that a refused leader steps down, at least within their bounds. */
function stepsDown(cell: CellVerdicts): boolean {
  const { runs, isWhole } = cell;
  const areDecided = runs.every((run) => readVerdict(cell, [run], run.claim) !== "undecided");
  return runs.length > 0 && (areDecided || isWhole);
}
