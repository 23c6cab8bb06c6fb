/** Claims about Hirschberg and Sinclair's algorithm. */
import { always, type Claim, sometimes } from "../../claim.ts";
import { atMostOneLeads, followersAgree } from "../../claims/election.ts";
import { theHighestOfAllIsElected } from "../../claims/highest.ts";
import { everythingBut } from "../../crisis.ts";
import { titled } from "../../titles.ts";
import type { ProcessId } from "../../vocabulary.ts";
import type { View } from "../../world.ts";
import type { HirschbergSinclair } from "./vocabulary.ts";

const source = "Hirschberg and Sinclair, 1980";

/** Shows that a candidate can win a phase. */
const aPhaseIsWon = sometimes<HirschbergSinclair>(
  "a phase is won",
  ({ processes }) => processes.some((view) => reach(view) > 0),
  { words: "A candidate has beaten its neighbours.", formula: "EF ∃p: reach(p) > 0" },
);

/**
 * Claims that the candidates of a later phase are far from each other.
 *
 * @remarks
 * This is why the algorithm takes *n* log *n* messages: a process that has won phase *i* is the
 * only one within 2^*i* places. So at most *n* / (2^*i* + 1) processes begin the next phase.
 */
export const winnersOfAPhaseStandApart: Claim<HirschbergSinclair> = always<HirschbergSinclair>(
  "winners of a phase stand apart",
  ({ processes }) =>
    processes.every((one) =>
      processes.every((other) => one === other || distance(one, other) > Math.min(reach(one), reach(other))),
    ),
  {
    ...titled("winners of a phase stand apart", "winners of a phase are far apart"),
    words:
      "If two candidates have both beaten every process within some distance, they are farther apart than this distance.",
    formula: "□ ∀p ≠ q: distance(p, q) > min(reach(p), reach(q))",
    under: everythingBut(),
    witness: aPhaseIsWon,
    source,
  },
);

/** Every claim about Hirschberg and Sinclair's algorithm. */
export const hirschbergSinclairClaims: readonly Claim<HirschbergSinclair>[] = [
  theHighestOfAllIsElected(everythingBut(), source),
  winnersOfAPhaseStandApart,
  atMostOneLeads(everythingBut()),
  followersAgree(everythingBut()),
];

/**
 * The distance in each direction within which a candidate has beaten all others: 0 in its first
 * phase, and for all other processes.
 */
function reach({ status, state }: View<HirschbergSinclair>): number {
  return status === "up" && state.role === "candidate" ? Math.floor(state.maxnum / 2) : 0;
}

/** The distance between two processes, in the shorter direction. */
function distance(one: View<HirschbergSinclair>, other: View<HirschbergSinclair>): number {
  const { processes } = one.cluster;
  const place = (process: ProcessId): number => processes.indexOf(process);
  const way = Math.abs(place(one.process) - place(other.process));
  return Math.min(way, processes.length - way);
}
