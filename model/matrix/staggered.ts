/** The answers if nothing fails, but the processes start one by one. In all cells of the matrix they start together. */

import { changed, type Entry } from "../catalogue/entry.ts";
import { fitSafety } from "../catalogue/fitted.ts";
import { catalogue } from "../catalogue/index.ts";
import { leadersClaims } from "../catalogue/leaders.ts";
import { isOnePromisedIn, isPromisedIn } from "../catalogue/promised.ts";
import { findProvedClaim } from "../catalogue/proved.ts";
import { modelOf } from "../catalogue/recoveries.ts";
import { finish } from "../checker/explore/explore.ts";
import { decideRecovery, decideSafety } from "./cell.ts";
import { type Mark, markRecovery, markSafety } from "./marks.ts";
import { decideFitted } from "./recorded.ts";

/** The calm entry of a row of the matrix, with a staggered start. */
export function findStaggeredEntry(row: string): Entry {
  const { symmetry: _, ...calm } = catalogue.find((entry) => entry.row === row && entry.crisis === "calm")!;
  return { ...calm, scenario: { ...calm.scenario, start: "staggered" } };
}

/** Explores a staggered start, and returns both answers. */
export function markStaggeredStart(row: string): readonly [safety: Mark, recovery: Mark] {
  const entry = findStaggeredEntry(row);
  const model = changed(entry.model, { claims: [...leadersClaims(), ...modelOf(entry).claims] });
  const { verdicts } = finish(decideFitted({ ...entry, model }, fitSafety(entry), { traces: false }));
  // Nothing here tries whether a bound leaves enough room, so what holds only within bounds counts as undecided.
  const isUnearned = true;
  const safety = decideSafety({
    crisis: "calm",
    safety: verdicts,
    isUnearned,
    proved: findProvedClaim(entry),
    isPromised: isPromisedIn(entry),
    isOnePromised: isOnePromisedIn(entry),
  });
  const hasEpochs = model.epochs !== undefined;
  const recovery = decideRecovery({ recovery: verdicts, others: verdicts, isUnearned, hasEpochs });
  return [markSafety(safety), markRecovery(recovery)];
}

/** The premise of the line for a late start. Every table with that line shows it. */
export const lateStartNote =
  "the processes start one by one, but none is so late that it misses a message. Bully has no cell, since it gets two leaders if process 3 starts after process 2 has timed out.";

/** The cell of that line. Bully has none, since its favourable answer would hide that a real late start breaks it. */
export function showLateStart(row: string): readonly [safety: Mark, recovery: Mark] | null {
  return row === "bully" ? null : markStaggeredStart(row);
}
