/** The row of the map for a protocol that is not recorded. It is what `interregnum matrix` computes. */
import type { Entry } from "../../catalogue/entry.ts";
import type { Answer } from "../../matrix/answer.ts";
import { decideAnyEntry } from "../../matrix/any-entry.ts";
import { entriesFor } from "../../matrix/any-protocol.ts";
import { type CellResult, foundIn, recoveryOf, safetyOf, shownOf } from "../../matrix/cell-result.ts";
import { markRecovery, markSafety } from "../../matrix/marks.ts";
import { grouped, plainName } from "../../output/text/words.ts";
import { addressOf, placesOf } from "./address.ts";
import { wayAlong } from "./along.ts";
import { algorithms, listClaims } from "./game.ts";
import { settingFor } from "./given.ts";
import type { OwnCell, Question, Report } from "./question.ts";
import { beginAtStart } from "./run.ts";

/** Decides the cells one after the other, and yields those that are done. Without faults in its setting, it takes all. */
export function* decideRow({ setting, maxStates }: Question): Generator<Report> {
  const { model, bounds } = algorithms[setting.algorithm]!;
  const parameters = model.parameters ?? null;
  const entries = entriesFor({ name: setting.algorithm, model, nodes: setting.nodes, bounds, parameters }).filter(
    ({ crisis }) => setting.faults.length === 0 || setting.faults.includes(plainName(crisis!)),
  );
  const done: { entry: Entry; answer: Answer }[] = [];
  let report: Report = { isDone: false, states: 0, findings: [], cells: [] };
  for (const entry of entries) {
    // The map shows no claims of the protocol.
    const { own: _, ...asked } = entry;
    const search = decideAnyEntry(asked, true, { maxStates });
    let next = search.next();
    for (; next.done !== true; next = search.next()) yield report;
    done.push({ entry, answer: next.value });
    // A later cell may be a milder one, and add a counterexample. So all are made again at the end.
    const all = foundIn(done);
    const isLast = done.length === entries.length;
    report = { ...report, cells: isLast ? all.map(describeCell) : [...report.cells!, describeCell(all.at(-1)!)] };
  }
  yield { ...report, isDone: true };
}

function describeCell(cell: CellResult): OwnCell {
  const leaders = safetyOf(cell);
  const after = recoveryOf({ ...cell, recovery: cell.recovery! });
  const because = leaders.because ?? after.because;
  const shown = because === null ? undefined : shownOf(cell, because);
  const { algorithm, crisis, parameters } = shown?.entry ?? cell.entry;
  const { scenario } = shown?.verdict.evidence ?? cell.exploration;
  const start = beginAtStart(
    settingFor(algorithm, crisis, scenario, parameters === algorithms[algorithm]!.model.parameters ? null : parameters),
  );
  const trace = shown?.verdict.trace;
  const places = trace === undefined ? start.places : placesOf(start.game, wayAlong(start.game, null, trace).codes);
  const claim = listClaims(start.game).find(({ name }) => name === because && trace !== undefined)?.name;
  return {
    fault: plainName(cell.entry.crisis!),
    mark: markSafety(leaders),
    recovery: markRecovery(after),
    address: addressOf({ ...start, places, at: places.length - 1, loopFrom: trace?.repeatsFrom }, claim),
    explored: `${grouped(cell.exploration.states)} states were explored here. npx interregnum matrix ${algorithms[algorithm]!.file ?? algorithm} explores more.`,
  };
}
