/** The table of one protocol under every crisis: one line for each row, as soon as that row is known. */

import { somebodyLeads } from "../../../../spec/claims/election.ts";
import { slowNetwork } from "../../../../spec/crisis.ts";
import { findCrisis, isFurther, isIncludedIn } from "../../../catalogue/crises.ts";
import { type Entry, hasItsFault, isVariant } from "../../../catalogue/entry.ts";
import { type CellResult, foundIn } from "../../../matrix/cell-result.ts";
import { isBrokenPromise, markOf } from "../../../matrix/marks.ts";
import { wrapped } from "../../../output/text/layout.ts";
import { counted, printable } from "../../../output/text/words.ts";
import type { Subject } from "../../load/subject.ts";
import type { Paint, Terminal } from "../../process/terminal.ts";
import { describeTicks, marksOf, paintMark } from "../../report/answers.ts";
import { markClaims, paintClaims } from "../../report/own-claims.ts";
import { listCells } from "./cells.ts";
import type { Gathered } from "./matrix-runs.ts";
import { listRefusedCells } from "./refused-rows.ts";
import { drawFootnotes, Layout, type Row } from "./table-layout.ts";

function readRow(found: CellResult, paint: Paint): Row {
  const [leaders, recovery] = marksOf(found);
  return {
    crisis: found.entry.crisis!,
    leaders: paintMark(leaders, paint),
    recovery: paintMark(recovery, paint),
    "in ticks": recovery?.word === "recovers" ? describeTicks(found.recovery!) : "",
    "its claims": paintClaims(found.own && markClaims(found.own), paint),
    bounds: describeRowBounds(found),
  };
}

/** A row in which the protocol has thrown. The error stands below the table. */
function readRefusedRow(gathered: Gathered, paint: Paint): Row {
  const { crisis, own } = gathered.entry;
  const untested = markOf("not tested");
  const claims = listRefusedCells([gathered]).find(isBrokenPromise) ?? untested;
  return {
    crisis: crisis!,
    leaders: paintMark(untested, paint),
    ...(own && { "its claims": paintClaims(claims, paint) }),
  };
}

/** The widest texts that a row may come to have. */
function guessRow({ crisis, own }: Entry, hasRecovery: boolean): Row {
  const mayRecover = own?.claims.some(({ kind }) => kind === "recoverable");
  return {
    crisis: crisis!,
    leaders: "fenced or two",
    ...(hasRecovery && { recovery: "can recover ≤", "in ticks": "at most 9999" }),
    ...(own && { "its claims": mayRecover ? "(can recover ≤)" : `${own.claims.length} not tested` }),
    bounds: "term ≤ 10",
  };
}

/** The bounds within which all answers of a row stand. */
function describeRowBounds(found: CellResult): string {
  const least = new Map<string, number>();
  for (const { bounds } of listCells(found))
    for (const [name, most] of Object.entries(bounds)) least.set(name, Math.min(most, least.get(name) ?? most));
  return [...least].map(([name, most]) => `${printable(name.replace(/^state\./, ""))} ≤ ${most}`).join(", ");
}

/** Whether no process ever leads, and the protocol has claims of its own. */
export function isLeaderless(all: readonly CellResult[]): boolean {
  return all.every(({ own, recovery, exploration: { verdicts } }) => {
    const somebody = verdicts.find(({ claim }) => claim === somebodyLeads.name);
    return own !== undefined && recovery === undefined && somebody?.verdict !== "holds";
  });
}

/** A slow network includes late messages, so it is finished after them. */
function compareRows(one: Entry, other: Entry): number {
  const rank = (entry: Entry): number => (isFurther(entry) ? 2 : Number(entry.crisis === slowNetwork.name));
  return rank(one) - rank(other);
}

function nameTable({ title }: Subject, { row, scenario }: Entry): string {
  const size = counted(scenario.nodes, "process", "processes");
  return printable(row === title ? `${row}, ${size}` : `${row}: ${title}, ${size}`);
}

/** Prints each row as soon as no other result can change it. Each variant of an algorithm has a table of its own. */
export class GrowingTable {
  readonly #subject: Subject;
  readonly #entries: readonly Entry[];
  readonly #hasRecovery: boolean;
  readonly #terminal: Terminal;
  readonly #hasNotes: boolean;
  readonly #found = new Map<Entry, Gathered>();
  readonly #printed: Entry[] = [];
  readonly #footnotes: string[] = [];
  #layout: Layout | undefined;
  /** The lines of the finished rows that stand above the progress line. */
  #held: readonly string[] = [];
  /** The variant whose head stands above the next row. */
  #variant: Entry["row"] | undefined;

  constructor(subject: Subject, entries: readonly Entry[], hasRecovery: boolean, terminal: Terminal, hasNotes = false) {
    const defaultFirst = entries.toSorted((a, b) => Number(isVariant(a)) - Number(isVariant(b)));
    const variants = [...new Set(defaultFirst.map(({ row }) => row))];
    this.#subject = subject;
    this.#entries = variants.flatMap((variant) => entries.filter(({ row }) => row === variant).sort(compareRows));
    this.#hasRecovery = hasRecovery;
    this.#terminal = terminal;
    this.#hasNotes = hasNotes;
  }

  /**
   * A terminal for the searches. Its progress line also shows the finished rows below an open one, which keeps the
   * table in order. A log cannot do that, so it gets such rows at once.
   */
  get terminal(): Terminal {
    const { progress } = this.#terminal;
    if (progress === undefined) return this.#terminal;
    return { ...this.#terminal, progress: (line) => progress(line && [...this.#held, line].join("\n")) };
  }

  /** Takes the result of one entry. */
  add(gathered: Gathered): void {
    const { isTerminal, progress } = this.#terminal;
    this.#found.set(gathered.entry, gathered);
    const open = this.#entries.filter((entry) => !this.#found.has(entry));
    const isReady = (entry: Entry): boolean => !open.some((other) => other === entry || this.#waitsFor(entry, other));
    const gap = isTerminal && progress ? this.#entries.findIndex((entry) => !isReady(entry)) : -1;
    const end = gap < 0 ? this.#entries.length : gap;
    this.#print(this.#entries.slice(0, end).filter(isReady));
    const below = this.#entries.slice(end).filter(isReady);
    const layout = this.#layout ?? this.#layOut(this.#hasRecovery, []);
    this.#held = this.#readRows(below).flatMap((row) => layout.draw(row));
    if (this.#held.length > 0) progress!([...this.#held, ""].join("\n"));
  }

  /** Prints the rows that are still missing, for example after an interruption, and the footnotes. */
  end(all: readonly Gathered[]): void {
    for (const gathered of all) if (!this.#found.has(gathered.entry)) this.add(gathered);
    this.#terminal.progress?.(null);
    this.#print(this.#entries);
    const footnotes = drawFootnotes(this.#footnotes, this.#terminal.width);
    if (footnotes.length > 0) this.#terminal.out(["", ...footnotes].join("\n"));
  }

  /** A counterexample under a milder crisis counts for a row, too. */
  #waitsFor(entry: Entry, other: Entry): boolean {
    if (other.row !== entry.row) return this.#entries.indexOf(other) < this.#entries.indexOf(entry);
    return hasItsFault(other) && isIncludedIn(findCrisis(other.crisis!), findCrisis(entry.crisis!));
  }

  #listResults(some: readonly Entry[]): readonly CellResult[] {
    const all = this.#entries.flatMap((entry) => this.#found.get(entry) ?? []);
    return foundIn(all, (entry) => some.includes(entry));
  }

  #readRows(some: readonly Entry[]): readonly Row[] {
    const { paint } = this.#terminal;
    const results = this.#listResults(some);
    return some.map((entry) => {
      const found = results.find((one) => one.entry.id === entry.id);
      return found === undefined ? readRefusedRow(this.#found.get(entry)!, paint) : readRow(found, paint);
    });
  }

  /** Unless the table has only one row, the widths are chosen without its results. */
  #layOut(hasLeaders: boolean, first: readonly Row[]): Layout {
    const widest =
      this.#entries.length === 1 ? first : this.#entries.map((entry) => guessRow(entry, this.#hasRecovery));
    const shown = widest.map((row) => (hasLeaders ? row : { ...row, leaders: "" }));
    return new Layout(shown, this.#terminal.width, this.#hasNotes, this.#footnotes);
  }

  #print(ready: readonly Entry[]): void {
    const { out, progress } = this.#terminal;
    const due = ready.filter((entry) => this.#found.has(entry) && !this.#printed.includes(entry));
    if (due.length === 0) return;
    const rows = this.#readRows(due);
    // Without recovery, the column of leaders begins with the first row that has one.
    const hasLeaders = this.#hasRecovery || this.#layout?.hasLeaders === true || !isLeaderless(this.#listResults(due));
    if (this.#layout?.hasLeaders !== hasLeaders) {
      this.#layout = this.#layOut(hasLeaders, rows);
      this.#variant = undefined;
    }
    progress?.(null);
    for (const [i, entry] of due.entries()) {
      out([...this.#headLines(entry), ...this.#layout!.draw(rows[i]!)].join("\n"));
      this.#printed.push(entry);
      this.#variant = entry.row;
    }
  }

  /** The lines above the first row of a variant. */
  #headLines({ row }: Entry): readonly string[] {
    const { paint, width } = this.#terminal;
    if (this.#variant === row) return [];
    return [
      ...(this.#printed.length === 0 ? [] : [""]),
      ...wrapped(nameTable(this.#subject, this.#entries.find((entry) => entry.row === row)!), width),
      ...this.#layout!.head.map((line) => paint("dim", line)),
    ];
  }
}
