/** What follows the table of one protocol: a short legend, and what was left out. */

import { mustReturn } from "../../../catalogue/recoveries.ts";
import { hasRequests } from "../../../checker/decide/index.ts";
import { mayIsolateAll } from "../../../checker/semantics/cuts.ts";
import type { CellResult } from "../../../matrix/cell-result.ts";
import { formatMark, isFailure } from "../../../matrix/marks.ts";
import { countTicks, tickWords } from "../../../matrix/words.ts";
import { wrapped } from "../../../output/text/layout.ts";
import { explainWords, glosses } from "../../../output/text/vocabulary.ts";
import { counted, listed } from "../../../output/text/words.ts";
import type { Terminal } from "../../process/terminal.ts";
import { amountsLegend } from "../../report/amounts.ts";
import { formatMarksOf, legendOf } from "../../report/answers.ts";
import { lacksUsualLink, whileIsolated } from "../../report/left-out.ts";
import { markClaims } from "../../report/own-claims.ts";
import { nameProved } from "./below-table.ts";
import { type Cell, listCells, nameCell, reasonLines } from "./cells.ts";
import { sortFailures } from "./failures.ts";
import { listNotes, listWarnings } from "./matrix-notes.ts";
import { isLeaderless } from "./matrix-table.ts";
import { fillLines } from "./table-layout.ts";

/** What is printed besides. */
interface Wanted {
  readonly notes: boolean;
  readonly trace: boolean;
}

/** The lines below the table. */
export function explainTable(
  all: readonly CellResult[],
  { notes, trace }: Wanted,
  terminal: Terminal,
): readonly string[] {
  const { width, paint } = terminal;
  const failures = all.flatMap(listCells).filter(isFailure);
  const runs = (trace ? failures : []).flatMap((cell) => [
    "",
    ...wrapped(paint("bold", `${nameCell(cell)}: ${formatMark(cell)}`), width),
    ...reasonLines(cell, terminal),
  ]);
  const warnings = listWarnings(all).flatMap((sentence) => wrapped(sentence, width));
  return ["", ...(notes ? explainFully : explainBriefly)(all, terminal), ...warnings, ...runs];
}

function explainBriefly(all: readonly CellResult[], { width, paint }: Terminal): readonly string[] {
  const words = explainWords(listMarks(all)).filter(([word]) => word in glosses);
  const legend = words.map(([word]) => `${paint("bold", word)}: ${glosses[word]}`);
  const sentences = [...describeLongerFailures(all), `${describeLeftOut(all)} See --notes.`];
  return [...fillLines(legend, width), ...sentences.flatMap((text) => wrapped(text, width))];
}

function explainFully(all: readonly CellResult[], terminal: Terminal): readonly string[] {
  const recoveries = all.flatMap(({ recovery }) => recovery?.entry ?? []);
  const failures = sortFailures(all);
  const isFirst = (cell: Cell): boolean =>
    failures.find(({ claim, word }) => (cell.claim ?? cell.word) === (claim ?? word)) === cell;
  const commands = failures.filter(isFirst).flatMap(({ reason }) => reason?.command ?? []);
  return [
    ...legendOf([...listMarks(all), ...(all.some(nameProved) ? ["proved"] : [])], terminal),
    ...amountsLegend(
      all.map(({ entry }) => entry),
      recoveries,
      terminal,
    ),
    "",
    ...[describeLeftOut(all), ...listNotes(all)].flatMap((sentence) => wrapped(sentence, terminal.width)),
    ...(commands.length < 2 ? [] : ["A counterexample for each kind of failure:", ...new Set(commands)]),
  ];
}

/** The texts that the legend explains. */
function listMarks(all: readonly CellResult[]): readonly string[] {
  return all.flatMap((found) => [...(isLeaderless(all) ? [] : formatMarksOf(found)), ...listMarksOfClaims(found)]);
}

/** Of a promise, *holds* and *violated* explain themselves. */
function listMarksOfClaims({ own }: CellResult): readonly string[] {
  const mark = own && markClaims(own);
  if (mark === undefined) return [];
  const isPlain = mark.isPromised && (mark.word === "holds" || mark.word === "violated");
  if (!isPlain) return [formatMark(mark)];
  return mark.isWithinBounds ? ["≤"] : [];
}

/** Names the rows with a failure that lies beyond the ticks of their other cells. */
function describeLongerFailures(all: readonly CellResult[]): readonly string[] {
  const rows = all.flatMap((found) => {
    const { crisis, fault, scenario } = found.entry;
    if (fault === undefined) return [];
    const failures = listCells(found).filter(isFailure);
    const most = Math.max(...failures.map(({ faults }) => faults[fault.budget] ?? 0));
    return most > scenario[fault.budget]! ? `${crisis} (${counted(most, "tick")})` : [];
  });
  return rows.length === 0 ? [] : [`A failure was found only with a longer fault under ${listed(rows)}.`];
}

/** One sentence. Where rows differ, it has the least that was explored. */
function describeLeftOut(all: readonly CellResult[]): string {
  const ticks = all.filter(({ entry }) => entry.crisis! in tickWords).map(({ entry }) => countTicks(entry.scenario));
  const least = Math.min(...ticks);
  const most = Math.max(...ticks);
  const takesRequests = all.some(({ entry, exploration }) => hasRequests(entry.model, exploration));
  const good = all.flatMap(listCells).filter((cell) => !isFailure(cell));
  const requests = Math.min(...good.map(({ faults }) => faults["requests"] ?? 0));
  const harmless = all.filter(
    ({ own, exploration, isFaultHarmless }) => isFaultHarmless || "pauseWithoutFailover" in (own ?? exploration),
  );
  const rows = isLeaderless(all) ? [] : harmless.map(({ entry }) => entry.crisis!);
  const hasFixedLink = all.some(
    ({ entry, exploration }) => !exploration.coversAllLinks && lacksUsualLink(entry.scenario),
  );
  const parts = [
    "more faults in one run",
    ...(hasFixedLink ? ["missing links other than 2-3"] : []),
    ...listRecoveriesLeftOut(all),
    ...(ticks.length === 0 ? [] : [`faults over ${least === most ? "" : `${least} to `}${counted(most, "tick")}`]),
    ...(rows.length === 0 ? [] : [`a change of leader under ${listed(rows, "or")}`]),
    ...(takesRequests && good.length > 0
      ? [requests === 0 ? "most runs with requests" : `more than ${counted(requests, "request")}`]
      : []),
  ];
  return `Left out: ${parts.join("; ")}.`;
}

/** The situations in which no row demands a recovery. */
export function listRecoveriesLeftOut(all: readonly CellResult[]): readonly string[] {
  const returning = all
    .filter(({ entry, recovery }) => recovery && mustReturn(entry))
    .map(({ entry }) => entry.crisis!);
  return [
    ...(returning.length === 0 ? [] : [`recovery if the crashed process stays down under ${listed(returning, "or")}`]),
    ...(all.some(isUndemanded) ? [whileIsolated] : []),
  ];
}

function isUndemanded({ entry, recovery }: CellResult): boolean {
  return recovery !== undefined && mayIsolateAll(entry.scenario, entry.model.store);
}
