/** `matrix --json`. */
import { type Row, rows } from "../../../catalogue/index.ts";
import { findProvedClaim } from "../../../catalogue/proved.ts";
import type { Verdict } from "../../../checker/index.ts";
import {
  type CellResult,
  findLongRunIn,
  hasRecovery,
  leadersOf,
  recoveryOf,
  safetyOf,
  shownOf,
} from "../../../matrix/cell-result.ts";
import type { Subject } from "../../load/subject.ts";
import { listCells, toRecord } from "./cells.ts";
import { recoveryAsJson } from "./matrix-recoveries.ts";

type JsonRow = Pick<Row, "id" | "algorithm" | "title" | "promise" | "parameters">;

/** The rows of one protocol. */
export function rowsFor({ title }: Subject, all: readonly CellResult[]): readonly JsonRow[] {
  const ids = [...new Set(all.map(({ entry }) => entry.row!))];
  return ids.map((id) => {
    const { algorithm, promise, parameters } = all.find(({ entry }) => entry.row === id)!.entry;
    return { id, algorithm, title, promise: promise!, parameters };
  });
}

/** The rows with their cells, and the processor time. */
export function asJson(all: readonly CellResult[], seconds: number, shown: readonly JsonRow[] = rows): object {
  const cell = (evidence: CellResult): unknown => {
    const { entry, exploration, recovery } = evidence;
    const { verdicts, scenario, states, transitions, depth, cut, exhaustive, stopped } = exploration;
    const { requests } = evidence.own ?? exploration;
    const { verdict } = shownOf(evidence, entry.promise!);
    return {
      crisis: entry.crisis,
      verdict: verdict.verdict,
      leaders: leadersOf(evidence),
      proved: findProvedClaim(entry),
      answers: { safety: safetyOf(evidence), ...(hasRecovery(evidence) && { recovery: recoveryOf(evidence) }) },
      ...{ states, transitions, depth, cut, exhaustive, stopped, scenario },
      ...(verdict.trace === undefined
        ? {}
        : {
            counterexample: { network: verdict.evidence.scenario.network, steps: verdict.steps, trace: verdict.trace },
          }),
      verdicts: verdicts.map(briefly),
      ...(recovery === undefined ? {} : { recovers: recoveryAsJson(recovery) }),
      ...(evidence.own === undefined ? {} : { own: evidence.own.verdicts.map(briefly) }),
      ...(hasRecovery(evidence) &&
        recoveryOf(evidence).outlook === "may loop" && { longRun: findLongRunIn(evidence.recovery) }),
      table: listCells(evidence).map(toRecord),
      ...(requests === undefined ? {} : { requests }),
    };
  };
  const rowOf = ({ id, algorithm, title, promise, parameters }: JsonRow): unknown => ({
    ...{ id, algorithm, title, promise, parameters: parameters ?? null },
    cells: all.filter(({ entry }) => entry.row === id).map(cell),
  });
  return { rows: shown.map(rowOf), seconds };
}

/** A verdict without its counterexample. */
function briefly({ claim, kind, verdict, claimed, steps, bounds, longWalk }: Verdict): unknown {
  return { claim, kind, verdict, claimed, steps, bounds, longWalk };
}
