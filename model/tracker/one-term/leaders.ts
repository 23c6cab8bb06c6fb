/** Decides the ready-made claims that no epoch has two leaders. */
import type { Claim } from "../../../spec/claim.ts";
import { followersAgree, oneLeaderPerEpoch } from "../../../spec/claims/election.ts";
import { epochsTellLeadersApart } from "../../../spec/claims/fencing.ts";
import { isSameClaim } from "../../checker/semantics/same-claim.ts";
import { giveUp } from "../learner.ts";
import { ConflictSearch } from "./conflicts.ts";
import type { Graphs, Naming } from "./graphs.ts";

/** Whose word counts: only that of a process about itself, or also that of its followers. */
export type Witnesses = "leaders" | "all";

/** `undefined` for any other claim, whatever its name is. */
export function findWitnesses(claim: Claim): Witnesses | undefined {
  if ([oneLeaderPerEpoch(), epochsTellLeadersApart()].some((known) => isSameClaim(known, claim))) return "leaders";
  return isSameClaim(followersAgree(), claim) ? "all" : undefined;
}

/** The counted milliseconds for an edge of the search for conflicts. */
const workOfAnEdge = 1 / 20_000;

/**
 * Returns if no two processes ever name different leaders of one epoch. Yields its work so far.
 *
 * @throws InputError if that is not certain
 */
export function* ruleOutRivals(cases: readonly Graphs[], witnesses: Witnesses): Generator<number, void> {
  const counts = ({ graph, leader }: Naming): boolean => witnesses === "all" || leader === graph.process.cluster.self;
  const namings = cases.map(({ all }) => all.flatMap((graph) => [...graph.namings.values()]).filter(counts));
  if (namings.flat().length === 0) throw giveUp("nobody leads");
  if (namings.flat().some(({ remainder }) => remainder === null)) throw giveUp("a leader may have no epoch");
  const search = new ConflictSearch();
  for (const pair of namings.flatMap(listRivals)) {
    const cases = search.mayFit(pair);
    let next = cases.next();
    for (; next.done !== true; next = cases.next()) yield search.edges * workOfAnEdge;
    if (next.value) throw giveUp("the search for one term cannot rule out two leaders");
  }
}

function listRivals(namings: readonly Naming[]): readonly (readonly [Naming, Naming])[] {
  return namings.flatMap((one, i) =>
    namings
      .slice(0, i)
      .filter(
        ({ graph, leader, remainder }) => graph !== one.graph && leader !== one.leader && remainder === one.remainder,
      )
      .map((other) => [other, one] as const),
  );
}
