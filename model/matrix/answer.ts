/** The results for an entry of the matrix, as plain data that can be sent to a thread or stored in a file. */
import { changed, type Entry, type Evidence } from "../catalogue/entry.ts";
import { questionsOnLeaders } from "../catalogue/leaders.ts";
import { lookedAtForRecovery, type RecoveryEvidence } from "../catalogue/recoveries.ts";
import type { ClaimResult, Decision, Search } from "../checker/index.ts";

/** The results for an entry, without the entry, which has functions. */
export interface Answer {
  readonly safety?: Omit<Evidence, "entry">;
  readonly recovery?: Omit<RecoveryEvidence, "entry">;
  /** Set if what holds within the bounds says nothing, since the fault had no chance within them. */
  readonly isUnearned?: true;
  /** The further searches for a leader that stays, although a store refuses it. */
  readonly stepping?: readonly Decision[];
  /** Of a built-in cell whose model has requests: its answer as that of a user's protocol. */
  readonly requested?: Answer;
  /** The results for the claims of a user's own protocol. */
  readonly own?: Decision;
  /** Set if late messages or a fast clock were not seen to replace a leader, even with more ticks. */
  readonly isFaultHarmless?: true;
  /** Instead of all results: why a row lacks its fault, or the error that has ended the searches of a further row. */
  readonly refusal?: string;
}

/** The evidence on whether an entry keeps its promises, with the entry as it was explored. */
export function evidenceIn({ safety }: Answer, entry: Entry): Evidence | undefined {
  return safety && { entry: asExplored(entry, safety.exploration), ...safety };
}

/** A built-in cell as that of a user's protocol: without its bounds, its reductions and its own claims. */
export function asAnyEntry({ id, algorithm, title, row, crisis, scenario, parameters, model }: Entry): Entry {
  const asked = changed(model, { claims: questionsOnLeaders() });
  return {
    id,
    algorithm,
    title,
    row,
    crisis,
    parameters,
    scenario: { ...scenario, bounds: {} },
    given: [],
    model: asked,
  };
}

/** The evidence on whether an entry recovers, with the entry as it was explored for this. That with requests comes first. */
export function recoveryEvidenceIn({ recovery, requested }: Answer, entry: Entry): RecoveryEvidence | undefined {
  if (requested?.recovery !== undefined) return recoveryEvidenceIn(requested, asAnyEntry(entry));
  return recovery && { entry: asExplored(lookedAtForRecovery(entry), recovery.exploration), ...recovery };
}

/** An entry with the scenario of an exploration, whose bounds or faults may have risen. */
export function asExplored(entry: Entry, { scenario, relativeEpochs, symmetry }: Search): Entry {
  return { ...entry, scenario, relativeEpochs, symmetry: symmetry && entry.symmetry === true };
}

/** An entry with the scenario of a result, and with the reductions that a command needs to find its run at once. */
export function asFound(entry: Entry, { evidence }: ClaimResult): Entry {
  // An option that names a reduction turns the hunt, the diagrams and the graph for all terms off.
  const isNamed = evidence.isOneGraph !== true && (evidence.isFitted ?? evidence.method === "representatives");
  const { relativeEpochs, symmetry } = isNamed ? evidence : { relativeEpochs: false, symmetry: false };
  return asExplored(entry, { ...evidence, relativeEpochs, symmetry });
}

/** Evidence without its entry. */
export function without<T extends { readonly entry: Entry }>({ entry: _, ...rest }: T): Omit<T, "entry"> {
  return rest;
}
