/** The crisis matrix from the pinned results, for the tables of the manual and the map of the page. */
import { oneLeadsForGood } from "../../spec/claims/recovery.ts";
import { findCrisis, scenarioOf } from "../catalogue/crises.ts";
import type { Entry } from "../catalogue/entry.ts";
import { catalogue, rows } from "../catalogue/index.ts";
import { type CellVerdicts, decideCell, isSteppingDown, type Leaders } from "../catalogue/leaders.ts";
import type { RecoveryPin } from "../catalogue/pins.ts";
import { findProvedClaim } from "../catalogue/proved.ts";
import { plainName } from "../output/text/words.ts";
import { type Amount, countTicks, type LeadersWord, markLeaders, nameLeaders, nameRecovery } from "./words.ts";

/** A cell of the map. */
export interface MapCell extends Amount {
  /** The answer of the matrix; `nobody` if no process ever leads. */
  readonly leaders: Leaders | "nobody";
  readonly word: LeadersWord;
  /** The answer as tables show it, such as `two 11` or `one ≤`. */
  readonly mark: string;
  /** The claim whose counterexample shows why; `null` if at most one process leads. */
  readonly because: string | null;
  /** The lower line of the matrix, without its number. */
  readonly recovery: string;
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

/** Builds the map from the pinned results. */
export function mapOf(
  safety: Readonly<Record<string, PinnedVerdicts>>,
  recovery: Readonly<Record<string, RecoveryPin>>,
): MapOfCrises {
  const all = rows.map(({ id }) => {
    const entries = catalogue.filter((entry) => entry.row === id && entry.id in safety && entry.id in recovery);
    const row = entries.map((entry) => readCell(entry, safety[entry.id]!, recovery[entry.id]!));
    const cells = entries.map((entry, i): readonly [string, MapCell] => {
      const pin = recovery[entry.id]!;
      const finding = decideCell(row[i]!, row);
      const stays = pin.verdicts[oneLeadsForGood().name]!.startsWith("holds");
      const cell = {
        row: id,
        crisis: entry.crisis!,
        ticks: countTicks(entry.scenario),
        leaders: finding.isVacuous ? ("nobody" as const) : finding.leaders,
        word: nameLeaders(finding),
        mark: markLeaders(finding, pin.stepsToTwo),
        because: finding.because,
        recovery: nameRecovery(pin.recovery, stays)[1],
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

function readCell(entry: Entry, safety: PinnedVerdicts, pin: RecoveryPin): CellVerdicts {
  const all = [pin.trial ?? {}, safety.verdicts, pin.verdicts].flatMap(readVerdicts);
  return {
    crisis: entry.crisis!,
    proved: findProvedClaim(entry),
    safety: all.filter(({ claim }) => !isSteppingDown(claim)),
    runs: all.filter(({ claim }) => isSteppingDown(claim)),
    isWhole: pin.isCutShort !== true,
    isUnearned: pin.isUnearned === true,
  };
}

function readVerdicts(verdicts: PinnedVerdicts["verdicts"]): CellVerdicts["safety"] {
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
