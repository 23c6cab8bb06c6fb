/** Raft with terms modulo a number. This works because Raft only compares terms, copies them and adds one. */
import { raftModel } from "../../../../impl/algorithms/raft/model.ts";
import type { Raft } from "../../../../spec/algorithms/raft/vocabulary.ts";
import type { LivenessClaim } from "../../../../spec/claim.ts";
import type { Model } from "../../../../spec/model.ts";
import { roundTheClock } from "./clock.ts";

/**
 * Raft with terms modulo `hours`, and with claims that do not read terms.
 *
 * @remarks
 * Logs must be empty, because the terms of their last entries are not converted.
 *
 * @param hours - an integer of at least 4; terms are told apart if they differ by up to `hours` / 2 - 1
 */
export function raftRoundTheClock(hours: number, claims: readonly LivenessClaim[]): Model<Raft> {
  return roundTheClock(raftModel, ({ term }) => term, hours, claims);
}
