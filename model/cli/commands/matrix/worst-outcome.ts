/** The one word of a cell on the first screen: the worst thing that its searches have found, or cannot rule out. */

import type { RecoveryAnswer, SafetyAnswer } from "../../../matrix/cell.ts";
import type { MinorityAnswer } from "../../../matrix/minority.ts";

export type Outcome = "ok" | "overlap" | "BOTH SIDES" | "livelock" | "stale" | "stuck" | "SPLIT BRAIN" | "undecided";

/** The answers for one algorithm under one fault. */
export interface Answers {
  readonly safety: Pick<SafetyAnswer, "word" | "isWithinBounds">;
  readonly recovery: Pick<RecoveryAnswer, "word" | "isWithinBounds">;
  /** Set under a partition. It is called only if its answer decides the word, since it takes a search. */
  readonly askMinority?: (() => MinorityAnswer) | undefined;
}

export interface WorstOutcome {
  readonly outcome: Outcome;
  /** Whether something worse may happen beyond the bounds of a search. */
  readonly isWithinBounds: boolean;
}

const failedRecoveries = { loops: "livelock", refused: "stale", stuck: "stuck" } as const;

const undecided: WorstOutcome = { outcome: "undecided", isWithinBounds: false };

/** Goes from the worst outcome to the best. A word is given only if the searches have ruled out all worse ones. */
export function findWorstOutcome({ safety, recovery, askMinority }: Answers): WorstOutcome {
  if (safety.word === "two") return { outcome: "SPLIT BRAIN", isWithinBounds: false };
  if (safety.word !== "one" && safety.word !== "fenced") return undecided;
  if (recovery.word === "undecided") return undecided;

  const isWithinBounds = safety.isWithinBounds || recovery.isWithinBounds;
  if (recovery.word !== "recovers") return { outcome: failedRecoveries[recovery.word], isWithinBounds };
  if (safety.word === "one") return { outcome: "ok", isWithinBounds };

  const minority = askMinority?.() ?? "no";
  if (minority === "undecided") return undecided;
  if (minority === "yes") return { outcome: "BOTH SIDES", isWithinBounds };
  return { outcome: "overlap", isWithinBounds: isWithinBounds || minority === "no ≤" };
}
