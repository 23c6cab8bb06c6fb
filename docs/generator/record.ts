import type { NotTested, Scenario, VerdictName } from "../../model/checker/index.ts";
import type { Setting } from "../../model/web/play/game.ts";
import type { Crisis } from "../../spec/crisis.ts";

/** The result of one run for one claim. */
export interface Finding {
  readonly claim: string;
  readonly kind: string;
  readonly verdict: VerdictName | "not tested";
  /** Why it was not tested. */
  readonly reason?: NotTested;
  /** Whether the claim is made under the scenario of the run. */
  readonly claimed: boolean;
  /** The length of the shortest counterexample, or for a `sometimes` of the shortest example. */
  readonly steps: number | null;
  /** Present if it holds within bounds, and a proof covers the claim under the faults of the run. */
  readonly isProved?: true;
}

/** One run of the explorer, with what the documentation shows of it. */
export interface Run {
  readonly title: string;
  /** The fault in the matrix that the run belongs to; `null` for any other run. */
  readonly crisis: string | null;
  /** The reason for the run, if it belongs to no fault. */
  readonly why: string | null;
  readonly scenario: Scenario;
  /** The parameters of the algorithm, if they are not the default ones. */
  readonly parameters: unknown;
  readonly states: number;
  readonly transitions: number;
  readonly depth: number;
  readonly cut: number;
  readonly findings: readonly Finding[];
  /** The command that explores the same, without its claims; `null` if there is none. */
  readonly command: string | null;
  /** How the explorer plays these conditions; `null` if it cannot. */
  readonly setting: Setting | null;
}

/** A claim as the documentation shows it. */
export interface Said {
  readonly name: string;
  readonly kind: string;
  readonly words: string;
  readonly formula: string;
  readonly under: readonly Crisis[];
  /** The history variable that it reads, in words. */
  readonly remembers: string | null;
  readonly source: string | null;
  /** The name of its witness, a `sometimes`. */
  readonly witness: string | null;
  /** The exports whose value is this claim: file and name. */
  readonly exportedAs: readonly string[];
}

/** An algorithm, or a variant of one: its claims, and the runs that looked at them. */
export interface Chapter {
  /** The name by which the command line knows it. */
  readonly algorithm: string;
  /** The row of the crisis matrix: the name of the algorithm, and of a variant more. */
  readonly id: string;
  readonly title: string;
  /** The title of the page about the algorithm. */
  readonly page: string;
  /** The name of the main claim. */
  readonly promise: string;
  readonly claims: readonly Said[];
  readonly runs: readonly Run[];
  /** Runs with other parameters. */
  readonly others: readonly Run[];
  /** Whether there is a proof of this variant for any number of processes. */
  readonly isProved: boolean;
}

/** All results that the documentation shows: the content of `generated/evidence.json`. */
export interface EvidenceRecord {
  readonly chapters: readonly Chapter[];
  /** Runs of models whose counts were published for other checkers. */
  readonly knownAnswers: readonly Run[];
}

/** The result of `run` for the claim `name`, if it has one. */
export function findingOf(run: Run, name: string): Finding | undefined {
  return run.findings.find((finding) => finding.claim === name);
}
