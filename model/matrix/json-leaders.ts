/** The fields of `matrix --json` that join the two answers of `cell.ts`. Programs read them, so their values stay. */
import { atMostOneLeads, somebodyLeads } from "../../spec/claims/election.ts";
import { ledEpochsAreKnown } from "../../spec/claims/fencing.ts";
import { findCrisis, isIncludedIn } from "../catalogue/crises.ts";
import type { VerdictName } from "../checker/index.ts";
import {
  type CellVerdicts,
  decideRecovery,
  decideSafety,
  findViolated,
  readVerdict,
  type SafetyVerdicts,
} from "./cell.ts";

/**
 * The field `leaders` of `--json`. Tables show the two answers of `cell.ts` instead.
 *
 * - `one`: two processes never lead at the same time
 * - `fenced`: they can for a while. Writes are safe if each leader writes its epoch to your data before its first
 *   read, and your data refuses every write of a lower epoch
 * - `two`: they can, and epochs do not protect your data, or a leader that it refuses never steps down
 * - `undecided`: the bounds or limits left out what matters
 */
export type Leaders = "one" | "fenced" | "two" | "undecided";

/** The answer with its reason. */
export interface LeadersFinding {
  readonly leaders: Leaders;
  /** Whether it says nothing about states beyond the bounds. */
  readonly isWithinBounds: boolean;
  /** Present if the answer *one* was explored within bounds, and a proof covers the states beyond them. */
  readonly isProved?: true;
  /** Whether nobody ever leads, so that the answer says little. */
  readonly isVacuous: boolean;
  /** The claim whose counterexample shows why it is not a better answer; `null` if there is none. */
  readonly because: string | null;
}

const alone = atMostOneLeads().name;

/**
 * The answer on safety, except that *fenced* also requires that a refused leader steps down.
 *
 * @param row - the cells of the same protocol; a milder one counts if two can lead in it
 */
export function joinAnswers(cell: CellVerdicts, row: readonly CellVerdicts[] = []): LeadersFinding {
  const milder = row
    .filter(({ crisis }) => isIncludedIn(findCrisis(crisis), findCrisis(cell.crisis)))
    .filter(({ safety }) => findViolated(safety, alone));
  const { word, because, isWithinBounds } = decideSafety(
    withoutProofAndWitness(cell),
    milder.map(withoutProofAndWitness),
  );
  const isVacuous = readVerdict(cell, cell.safety, somebodyLeads.name) === "violated";
  const open: LeadersFinding = { leaders: "undecided", isWithinBounds: false, isVacuous, because };
  if (word === "undecided") return open;
  if (word === "two") return { ...open, leaders: word };
  if (word === "one") {
    const isProved = isWithinBounds && cell.proved === alone;
    return { ...open, leaders: word, isWithinBounds, ...(isProved && { isProved }) };
  }

  const others = [cell, ...milder].flatMap(({ runs }) => runs);
  const recovery = decideRecovery({ recovery: [], others, isUnearned: cell.isUnearned, hasEpochs: true });
  if (recovery.word === "refused") return { ...open, leaders: "two", because: recovery.because };
  const stepsDown = readSteppingDown(cell);
  if (word !== "fenced" || stepsDown === "undecided") return open;
  return { ...open, leaders: word, isWithinBounds: isWithinBounds || stepsDown === "holds within bounds" };
}

/** A proof, or a cell in which nobody leads, does not change `leaders`: each has its own field. */
function withoutProofAndWitness({ crisis, safety, isUnearned }: CellVerdicts): SafetyVerdicts {
  return { crisis, safety: safety.filter(({ claim }) => claim !== somebodyLeads.name), isUnearned, isPromised: true };
}

/** How far the searches show that a refused leader steps down, if they have found none that stays. */
function readSteppingDown(cell: CellVerdicts): VerdictName {
  const { safety, runs, isWhole } = cell;
  const { name } = ledEpochsAreKnown();
  const known = safety.some(({ claim }) => claim === name) ? readVerdict(cell, safety, name) : "holds";
  if (runs.length === 0 || !known.startsWith("holds")) return "undecided";
  if (runs.every((run) => readVerdict(cell, [run], run.claim) !== "undecided")) return known;
  return isWhole ? "holds within bounds" : "undecided";
}
