/** The crisis matrix from the pinned results, for the tables of the manual and the map of the page. */

import { findCrisis, scenarioOf } from "../catalogue/crises.ts";
import type { Entry } from "../catalogue/entry.ts";
import { catalogue, rows } from "../catalogue/index.ts";
import { isSteppingDown } from "../catalogue/leaders.ts";
import type { RecoveryPin, RequestsPin } from "../catalogue/pins.ts";
import { isOnePromisedIn, isPromisedIn } from "../catalogue/promised.ts";
import { findProvedClaim } from "../catalogue/proved.ts";
import { hasWideBounds, isMilderForRecovery, lookedAtForRecovery } from "../catalogue/recoveries.ts";
import { isFencedInAllTerms } from "../catalogue/watched.ts";
import { plainName } from "../output/text/words.ts";
import {
  addRequests,
  decideRecovery,
  decideSafety,
  type RecoveryAnswer,
  type SafetyAnswer,
  type SafetyVerdicts,
} from "./cell.ts";
import { type Mark, markRecovery, markSafety } from "./marks.ts";
import { type Amount, countTicks } from "./words.ts";

/** A cell of the map. */
export interface MapCell extends Amount {
  readonly safety: SafetyAnswer["word"];
  readonly recovery: RecoveryAnswer["word"];
  /** Both answers, with their signs. */
  readonly marks: readonly [safety: Mark, recovery: Mark];
  /** The verdicts on the claims about recovery, by their names. */
  readonly recovers: Readonly<Record<string, string>>;
  /** The fields in which its scenario differs from that of the crisis, except for bounds. */
  readonly changes: Readonly<Record<string, unknown>>;
}

/** What `pinned.json` stores about an entry. */
export interface PinnedVerdicts {
  readonly verdicts: Readonly<Record<string, string>>;
}

/** By the id of the row, and then by the name of the crisis as it is typed. */
export type MapOfCrises = Readonly<Record<string, Readonly<Record<string, MapCell>>>>;

/**
 * Builds the map from the pinned results.
 *
 * @param requests - without them, the map is about the runs without requests
 */
export function mapOf(
  safety: Readonly<Record<string, PinnedVerdicts>>,
  recovery: Readonly<Record<string, RecoveryPin>>,
  requests: Readonly<Record<string, RequestsPin>> = {},
): MapOfCrises {
  const all = rows.map(({ id }) => {
    const entries = catalogue.filter((entry) => entry.row === id && entry.id in safety && entry.id in recovery);
    const row = entries.map((entry) => readCell(entry, safety[entry.id]!, recovery[entry.id]!, requests[entry.id]));
    const cells = entries.map((entry, i): readonly [string, MapCell] => {
      const pin = recovery[entry.id]!;
      const leaders = decideSafety(row[i]!, row);
      const after =
        requests[entry.id]?.recovery ??
        decideRecovery({
          isMilder: isMilderForRecovery(entry),
          hasWideBounds: hasWideBounds(entry),
          ...row[i]!,
          recovery: readVerdicts(pin.verdicts),
          others: row[i]!.safety,
          hasEpochs: entry.model.epochs !== undefined,
        });
      const cell: MapCell = {
        row: id,
        crisis: entry.crisis!,
        ticks: countTicks(entry.scenario),
        ...(isMilderForRecovery(entry) &&
          requests[entry.id]?.recovery === undefined && {
            recoveryTicks: countTicks(lookedAtForRecovery(entry).scenario),
          }),
        safety: leaders.word,
        recovery: after.word,
        marks: [markSafety(leaders), markRecovery(after)],
        recovers: Object.fromEntries(
          readVerdicts(pin.verdicts).flatMap(({ claim, verdict }) => (isSteppingDown(claim) ? [] : [[claim, verdict]])),
        ),
        changes: findChanges(entry),
      };
      return [plainName(entry.crisis!), cell];
    });
    return [id, Object.fromEntries(cells)] as const;
  });
  return Object.fromEntries(all);
}

function readCell(
  entry: Entry,
  safety: PinnedVerdicts,
  pin: RecoveryPin,
  requested: RequestsPin | undefined,
): SafetyVerdicts {
  return {
    crisis: entry.crisis!,
    proved: findProvedClaim(entry, requested !== undefined),
    isFencedInAllTerms: isFencedInAllTerms(entry),
    isPromised: isPromisedIn(entry),
    isOnePromised: isOnePromisedIn(entry),
    safety: addRequests(
      [pin.trial ?? {}, safety.verdicts].flatMap(readVerdicts),
      requested && readVerdicts(requested.verdicts),
    ),
    isUnearned: pin.isUnearned === true,
  };
}

function readVerdicts(verdicts: PinnedVerdicts["verdicts"]): SafetyVerdicts["safety"] {
  return Object.entries(verdicts).map(([claim, text]) => {
    return { claim, verdict: text.replace(/( almost surely)?(,.*)?$/, "") as "holds" };
  });
}

function findChanges({ crisis, scenario }: Entry): MapCell["changes"] {
  const usual = scenarioOf(findCrisis(crisis!));
  const fields = ["missedTicks", "extraTicks", "lateTicks", "crashing"] as const;
  return Object.fromEntries(
    fields.filter((field) => scenario[field] !== usual[field]).map((field) => [field, scenario[field]]),
  );
}
