/** Reads the pinned results of the catalogue. `catalogue.test.ts` checks and records them. They are not packed. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { packageRoot } from "../package-root.ts";
import { nameWithRequest, type Pin } from "./entry.ts";
import { nameImplying } from "./leaders.ts";
import type { Recovery } from "./recoveries.ts";

/** The pinned results of the search for an entry's recovery, and of all else that decides its cell. */
export interface RecoveryPin extends Pick<Pin, "states" | "cut" | "verdicts"> {
  readonly recovery: Recovery;
  /** The verdicts from beyond the bounds of its cell, and on old leaders under its whole fault. */
  readonly trial?: Readonly<Record<string, string>>;
  readonly isUnearned?: true;
  /** Set if a limit ended a search for an old leader that does not step down. */
  readonly isCutShort?: true;
  /** The length of the counterexample that the matrix shows. */
  readonly stepsToTwo?: number;
}

/** What the runs with requests add to a cell: see `with-requests.ts` of the matrix. */
export interface RequestsPin {
  /** The verdicts on how many can lead. */
  readonly verdicts: Readonly<Record<string, string>>;
  /** The answer, unless the cell recovers with requests and without. */
  readonly recovery?: {
    readonly word: "recovers" | "loops" | "stuck" | "refused" | "undecided";
    readonly isWithinBounds: boolean;
    readonly outlook?: "can recover" | "may loop";
    readonly because: string | null;
  };
}

/** The file of {@link pinned}. */
export const pinnedFile: string = join(packageRoot(), "model/catalogue/pinned.json");

/** The file of {@link pinnedRecoveries}. */
export const recoveriesFile: string = join(packageRoot(), "model/catalogue/recoveries.json");

/** The file of {@link pinnedRequests}. */
export const requestsFile: string = join(packageRoot(), "model/catalogue/requests.json");

/** The file of {@link heldInAllEpochs}. */
export const allEpochsFile: string = join(packageRoot(), "model/catalogue/all-epochs.json");

/** The file of {@link heldByOneTerm}. */
export const oneTermFile: string = join(packageRoot(), "model/catalogue/one-term.json");

/** The counts and verdicts of each entry, by its id. */
export const pinned: Readonly<Record<string, Pin>> = JSON.parse(readFileSync(pinnedFile, "utf8"));

/** Whether each entry of the matrix recovers, by its id. */
export const pinnedRecoveries: Readonly<Record<string, RecoveryPin>> = JSON.parse(readFileSync(recoveriesFile, "utf8"));

/** What requests add to the cells whose models have some, by their ids. */
export const pinnedRequests: Readonly<Record<string, RequestsPin>> = JSON.parse(readFileSync(requestsFile, "utf8"));

/** The claims that hold in the graph for all epochs, by the id of a cell whose own search has bounds. */
export const heldInAllEpochs: Readonly<Record<string, readonly string[]>> = JSON.parse(
  readFileSync(allEpochsFile, "utf8"),
);

/** The same for the search for one term. */
const heldByOneTerm: Readonly<Record<string, readonly string[]>> = JSON.parse(readFileSync(oneTermFile, "utf8"));

/** The verdict that a page shows for a claim. */
export function findVerdict(id: string, claim: string): string {
  if (needsRequest(id, claim)) return "violated";
  const verdict = findBoundedVerdict(id, claim);
  const isLifted = [heldInAllEpochs, heldByOneTerm].some((held) => held[id]?.includes(claim));
  return isLifted && verdict.startsWith("holds within bounds") ? "holds" : verdict;
}

/** Whether a claim is violated in a cell only with a request. */
export function needsRequest(id: string, claim: string): boolean {
  const isViolated = (verdict: string | undefined): boolean => verdict?.startsWith("violated,") === true;
  return isViolated(pinned[nameWithRequest(id)]?.verdicts[claim]) && findBoundedVerdict(id, claim).startsWith("holds");
}

/**
 * The pinned verdict on a claim, after the trial of its cell: what holds within bounds may be refuted, unearned, or
 * confirmed without bounds.
 */
export function findBoundedVerdict(id: string, claim: string): string {
  const verdict = pinned[id]!.verdicts[claim]!;
  const cell = pinnedRecoveries[id];
  if (!verdict.startsWith("holds within bounds")) return verdict;
  if (cell?.trial?.[claim] === "violated") return "violated";
  if (cell?.trial?.[nameImplying(claim)] === "holds") return "holds";
  return cell?.isUnearned === true ? "undecided" : verdict;
}
