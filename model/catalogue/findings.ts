/** The questions that the matrix asks about an entry, and the answers, as plain data that can be sent to a thread. */
import { type Exploration, type ExploreOptions, exploring, type Progress } from "../checker/index.ts";
import { sharingChecks } from "../checker/semantics/checked-calls.ts";
import { countingLeaders, decidingBoth, decidingRecovery, isOnePass } from "./brief.ts";
import type { Entry, Evidence } from "./entry.ts";
import { proving } from "./prove.ts";
import { lookedAtForRecovery, type RecoveryEvidence, recovering } from "./recoveries.ts";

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
}

/** The results for an entry, without the entry, because functions cannot be sent to another thread. */
export interface Answer {
  readonly safety?: Omit<Evidence, "entry">;
  readonly recovery?: Omit<RecoveryEvidence, "entry">;
  /** The results for the claims of a user's own protocol. */
  readonly own?: Exploration;
}

/** Answers a question about an entry, and yields progress. A missing part was interrupted before it started. */
export function* answering(
  given: Entry,
  { safety, recovery, mostStates, isLimited = false, isBrief = false, isTimed = true }: Question,
  limits: Required<Pick<ExploreOptions, "signal" | "memory">>,
): Generator<Progress, Answer> {
  // The calls of a user's protocol are not kept: there may be any number of them.
  const entry = isLimited ? given : { ...given, model: sharingChecks(given.model) };
  const most = mostStates === undefined ? {} : { maxStates: mostStates };
  const all = isLimited ? { ...limits, ...most, signal: withinSeconds(mostSeconds, limits.signal) } : limits;
  const { own: model, scenario, parameters } = entry;
  const own = model === undefined ? undefined : yield* exploring(model, scenario, { ...all, parameters });
  if (isBrief && safety && recovery && isOnePass(entry)) {
    const both = yield* decidingBoth(entry, limits, isTimed);
    return { safety: without(both.safety), recovery: without(both.recovery) };
  }
  const safe = safety ? without(yield* (isBrief ? countingLeaders : proving)(entry, all)) : undefined;
  const isGoingOn = recovery && !(safety && limits.signal.aborted);
  const recoveryLimits = { ...limits, ...most };
  const deciding = isBrief
    ? decidingRecovery(entry, recoveryLimits, { safety: safe, isTimed })
    : recovering(entry, recoveryLimits);
  const recovered = isGoingOn ? without(yield* deciding) : undefined;
  return { ...(own && { own }), ...(safe && { safety: safe }), ...(recovered && { recovery: recovered }) };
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

/** The evidence on whether an entry keeps its promises. */
export function evidenceIn({ safety }: Answer, entry: Entry): Evidence | undefined {
  return safety && { entry, ...safety };
}

/** The evidence on whether an entry recovers, with the entry as it was explored for this. */
export function recoveryEvidenceIn({ recovery }: Answer, entry: Entry): RecoveryEvidence | undefined {
  return recovery && { entry: lookedAtForRecovery(entry), ...recovery };
}

function without<T extends { readonly entry: Entry }>({ entry: _, ...rest }: T): Omit<T, "entry"> {
  return rest;
}
