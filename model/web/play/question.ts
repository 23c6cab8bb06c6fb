/** What the page asks its worker, and the reports that it gets. */
import type { VerdictName } from "../../checker/index.ts";
import type { Way } from "./along.ts";
import type { Setting } from "./game.ts";

/** A question about a game. */
export interface Question {
  readonly setting: Setting;
  /** The steps to the state that the question is about, from `codesOf`; `null` for all runs from the start. */
  readonly codes: readonly string[] | null;
  /** The most states of each search. */
  readonly maxStates: number;
  readonly about: Topic;
  /** The names of the only claims to decide; all claims of the topic by default. */
  readonly claims?: readonly string[];
}

/**
 * The subject of a question:
 *
 * - `steps`: the claims about states and steps
 * - `runs`: the claims about infinite runs, except the following
 * - `refusals`: that no refused leader stays. Their history variable would make the search for the others larger
 */
export type Topic = "steps" | "runs" | "refusals";

/** The verdict on a claim. */
export interface Finding {
  readonly claim: string;
  readonly verdict: VerdictName;
  /** The bounds within which it holds, if it needs some. */
  readonly bounds?: Readonly<Record<string, number>>;
  /** Set if it holds with probability 1, but not in every fair run. */
  readonly isAlmostSure?: true;
  /** Why the verdict says nothing, such as `it needs epochs`. */
  readonly notTested?: string;
  /** Set if it holds outside its premises, where the map and the pages have brackets. */
  readonly isLuck?: true;
  /** The steps that violate it. */
  readonly way?: Way;
  /** For a violation from the start: the address of its run. */
  readonly address?: string;
  /** What that run needs beyond the faults of the game, such as `1 request`. */
  readonly needs?: string;
}

/** The results so far. */
export interface Report {
  readonly isDone: boolean;
  /** The states of the current search, or of the one that stands for the answer. */
  readonly states: number;
  /** Until it is done, only the violations. */
  readonly findings: readonly Finding[];
  /** The reason for a failure, if there was one. */
  readonly problem?: string;
}

/** The finding on a claim; `undefined` while there is none. */
export function findIn(report: Report | null, claim: string): Finding | undefined {
  return report?.findings.find((one) => one.claim === claim);
}

/** The report on a question that could not be answered. */
export function reportFailure(error: unknown): Report {
  return { isDone: true, states: 0, findings: [], problem: error instanceof Error ? error.message : String(error) };
}
