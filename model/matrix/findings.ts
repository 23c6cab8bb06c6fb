/** The questions that the matrix asks about an entry, and the answers, as plain data that can be sent to a thread. */

import type { Entry, Evidence } from "../catalogue/entry.ts";
import { proving } from "../catalogue/explore-entry.ts";
import { needsRuns } from "../catalogue/leaders.ts";
import { lookedAtForRecovery, type RecoveryEvidence, recovering } from "../catalogue/recoveries.ts";
import { type Exploration, type ExploreOptions, exploring, type Progress } from "../checker/index.ts";
import { sharingChecks } from "../checker/semantics/checked-calls.ts";
import { countingLeaders, decidingBoth, decidingRecovery, isOnePass } from "./brief.ts";
import { countingAmongMore, enlargeEntry } from "./more-processes.ts";
import { addRuns, listVerdicts, type Trial, trying, widening } from "./trial.ts";

/** What to decide about an entry. */
export interface Question {
  /** Whether it keeps its promises. */
  readonly safety: boolean;
  /** Whether it recovers. */
  readonly recovery: boolean;
  /** The most states to explore for recovery if bounds cut off successors anyway. There is a default. */
  readonly mostStates?: number | undefined;
  /**
   * Whether `mostStates` and a time limit also apply to the rest. A user's protocol may have infinitely many
   * states.
   */
  readonly isLimited?: boolean;
  /**
   * Whether only the answers are wanted that the matrix shows as text; `false` by default. All other claims are
   * then left out, and so are counterexamples to recovery. This halves the time.
   */
  readonly isBrief?: boolean;
  /** Whether it is wanted how soon a leader stays; `true` by default. */
  readonly isTimed?: boolean;
  /** For a built-in entry: a greater number of processes. Then it is only decided how many can lead. */
  readonly nodes?: number;
}

/** The results for an entry, without the entry, because functions cannot be sent to another thread. */
export interface Answer {
  readonly safety?: Omit<Evidence, "entry">;
  readonly recovery?: Omit<RecoveryEvidence, "entry">;
  /** What else decides how many can lead; absent if nothing does. */
  readonly trial?: Trial;
  /** The results for the claims of a user's own protocol. */
  readonly own?: Exploration;
}

/** Answers a question about an entry, and yields progress. A missing part was interrupted before it started. */
export function* answering(
  given: Entry,
  { safety, recovery, mostStates, isLimited = false, isBrief = false, isTimed = true, nodes }: Question,
  limits: Required<Pick<ExploreOptions, "signal" | "memory">>,
): Generator<Progress, Answer> {
  // The calls of a user's protocol are not kept: there may be any number of them.
  const asked = isLimited ? given : { ...given, model: sharingChecks(given.model) };
  if (nodes !== undefined) return yield* countingAmongMore(enlargeEntry(asked, nodes), limits);
  const most = { ...limits, ...(mostStates === undefined ? {} : { maxStates: mostStates }) };
  const limit = (): typeof most =>
    isLimited ? { ...most, signal: withinSeconds(mostSeconds, limits.signal) } : limits;
  const { own: model, scenario, parameters } = asked;
  const own = model === undefined ? undefined : yield* exploring(model, scenario, { ...limit(), parameters });
  if (isBrief && safety && recovery && isOnePass(asked)) {
    const both = yield* decidingBoth(asked, limits, isTimed);
    return { safety: without(both.safety), recovery: without(both.recovery) };
  }
  const first = safety ? yield* (isBrief ? countingLeaders : proving)(asked, limit()) : undefined;
  const safe = first !== undefined && isLimited ? yield* widening(first, limit()) : first;
  const entry = safe?.entry ?? asked;
  const isGoingOn = !(safety && limits.signal.aborted);
  const tried = safe !== undefined && isGoingOn ? yield* trying(safe, limit(), isLimited) : undefined;
  // Whether old leaders step down is decided together with recovery.
  const isNeeded = recovery || (safe !== undefined && needsRuns(listVerdicts(safe.exploration, tried)));
  const deciding =
    isBrief || !recovery
      ? decidingRecovery(entry, most, { safety: safe, isTimed: isTimed && recovery })
      : recovering(entry, most);
  const recovered = isGoingOn && isNeeded ? without(yield* deciding) : undefined;
  const trial = recovery || recovered === undefined ? tried : addRuns(tried, recovered.exploration);
  return {
    ...(own && { own }),
    ...(safe && { safety: without(safe) }),
    ...(trial && { trial }),
    ...(recovery && recovered && { recovery: recovered }),
  };
}

/** The time limit for each question about a user's own protocol, in seconds. Even a few states may be very large. */
const mostSeconds = 20;

/** A signal that is also set after this many seconds, counted from the first time that it is read. */
export function withinSeconds(seconds: number, signal: { readonly aborted: boolean }): { readonly aborted: boolean } {
  let end = 0;
  return {
    get aborted() {
      end ||= performance.now() + seconds * 1000;
      return signal.aborted || performance.now() > end;
    },
  };
}

/** The evidence on whether an entry keeps its promises, with the entry as it was explored. */
export function evidenceIn({ safety }: Answer, entry: Entry): Evidence | undefined {
  return safety && { entry: asExplored(entry, safety.exploration), ...safety };
}

/** The evidence on whether an entry recovers, with the entry as it was explored for this. */
export function recoveryEvidenceIn({ recovery }: Answer, entry: Entry): RecoveryEvidence | undefined {
  return recovery && { entry: asExplored(lookedAtForRecovery(entry), recovery.exploration), ...recovery };
}

/** An entry with the scenario of an exploration, whose bounds or faults may have risen. */
export function asExplored(entry: Entry, { scenario, relativeEpochs, symmetry }: Exploration): Entry {
  return { ...entry, scenario, relativeEpochs, symmetry: symmetry && entry.symmetry === true };
}

function without<T extends { readonly entry: Entry }>({ entry: _, ...rest }: T): Omit<T, "entry"> {
  return rest;
}
