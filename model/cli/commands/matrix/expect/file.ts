/** The file of an expected table. `docs/reference/checker/ci.md` describes its format. */

import { accessSync, constants, realpathSync, statSync } from "node:fs";
import { dirname } from "node:path";
import * as v from "valibot";
import { isFurther, namedCrises } from "../../../../catalogue/crises.ts";
import { changed, type Entry } from "../../../../catalogue/entry.ts";
import { calmScenario, checkScenario, explore, InputError, type Scenario } from "../../../../checker/index.ts";
import { findField } from "../../../../checker/semantics/measures.ts";
import { isBrokenPromise } from "../../../../matrix/marks.ts";
import { count, findMismatch, name, parseJson, recordOf, type Schema } from "../../../../output/input/json.ts";
import { mostBytes } from "../../../../output/input/limits.ts";
import { printable } from "../../../../output/text/words.ts";
import { reason } from "../../../input/read-bytes.ts";
import { readText } from "../../../input/read-text.ts";
import { type CheckpointPath, exists, writeWhole } from "../../../options/checkpoint-file.ts";
import { type CellRecord, fromRecord, nameCell, type PlainCell, toRecord } from "../cells.ts";
import { type MatrixCall, writeCommand, writeOptions } from "../matrix-call.ts";
import { keyOf } from "./compare.ts";

const format = 1;

/** Raise this number when the searches find more. A report then says why an unchanged protocol can differ from its table. */
export const searches = 2;

/** The file, and the call that it belongs to. */
export interface TableFile extends CheckpointPath {
  readonly call: MatrixCall;
}

/** An expected table. The file has records as its cells. */
export interface Table<C = PlainCell> {
  readonly format: typeof format;
  readonly searches: number;
  readonly options: string;
  readonly cells: readonly C[];
}

/** Version 0.4.0 wrote no number of searches. */
type StoredTable = Omit<Table<CellRecord>, "searches"> & { readonly searches?: number };

const tableSchema: Schema<StoredTable> = v.object({
  format: v.literal(format),
  searches: v.exactOptional(count),
  options: v.string(),
  cells: v.array(
    v.object({
      crisis: v.picklist(
        namedCrises.map((crisis) => crisis.name),
        "the name of a crisis",
      ),
      column: v.picklist(["leaders", "recovery", "claim"]),
      claim: v.exactOptional(name),
      answer: name,
      faults: recordOf(count),
      bounds: recordOf(count),
    }),
  ),
});

/** The command that writes the file. */
export function writeUpdateCommand({ call, path }: TableFile): string {
  return writeCommand(call, "--expect", path, "--update");
}

/**
 * Reads an expected table.
 *
 * @param entries - the rows that will be compared with it
 * @throws InputError if the file is missing or damaged, or if it is for other options
 */
export function readTable(file: TableFile, entries: readonly Entry[]): Table {
  const refuse = (code: string, problem: string, remedy: string): InputError =>
    new InputError(code, `matrix: ${file.path} ${problem}\n${remedy}\n${writeUpdateCommand(file)}`);
  const refuseDamaged = (problem: string): InputError =>
    refuse("expect-damaged", `is damaged: ${printable(problem)}`, "Restore it, or write it again:");
  if (!exists(file)) throw refuse("expect-missing", "does not exist", "Write it with this command, and commit it:");
  const text = readWhole(file);
  if (/^<{7} /m.test(text)) throw refuseDamaged("it has the marks of a conflict in a merge");
  const content = readJson(text);
  if (content instanceof SyntaxError) throw refuseDamaged(`it is no JSON: ${content.message.replaceAll(/\s+/g, " ")}`);
  if (v.is(v.object({ format: v.number() }), content) && content.format > format)
    throw refuse(
      "expect-format",
      `has format ${content.format}, and this version reads format ${format}`,
      "Upgrade interregnum, or write the file again:",
    );
  const mismatch = findMismatch(tableSchema, content);
  if (mismatch !== undefined) throw refuseDamaged(mismatch);
  const table = content as StoredTable;
  const { options } = table;
  if (options !== writeOptions(file.call)) {
    const problem = `was written with ${printable(options) || "no options"}, and this run has ${writeOptions(file.call) || "none"}`;
    throw refuse("expect-options", problem, "Give the same options, or write the file again:");
  }
  const cells = table.cells.map((record) => {
    const cell = fromRecord(record);
    if (cell === undefined) throw refuseDamaged(`${nameCell(record)} cannot have the answer “${record.answer}”`);
    return cell;
  });
  const problem = findWrongCell(cells);
  if (problem !== undefined) throw refuseDamaged(problem);
  const misfit = findMisfit(cells, selectRequiredRows(file, cells, entries));
  if (misfit !== undefined) throw refuse("expect-model", `does not fit the model: ${misfit}`, "Write the file again:");
  return { searches: 1, ...table, cells };
}

/** The rows that must fit the table. It may lack a further row, unless the user names that. */
function selectRequiredRows(
  { call }: TableFile,
  cells: readonly PlainCell[],
  entries: readonly Entry[],
): readonly Entry[] {
  const areNamed = call.options.some(([option]) => option === "crisis");
  return entries.filter(
    (entry) => areNamed || !isFurther(entry) || cells.some(({ crisis }) => crisis === entry.crisis),
  );
}

function readWhole({ path, absolute }: TableFile): string {
  return readText({
    path,
    absolute,
    mostBytes: mostBytes.json,
    code: "expect-damaged",
    remedy: "Name an expected table.",
  });
}

/** The value of the file, or why it is no JSON. */
function readJson(text: string): unknown {
  try {
    return parseJson(text);
  } catch (error) {
    if (error instanceof SyntaxError) return error;
    throw error;
  }
}

/** Every row has the same columns, so a line that a merge has lost or doubled shows. */
function findWrongCell(cells: readonly PlainCell[]): string | undefined {
  const keys = new Set<string>();
  for (const cell of cells) {
    if ((cell.column === "claim") !== (cell.claim !== undefined))
      return `${nameCell(cell)}: exactly the cells of claims must have “claim”`;
    if (keys.has(keyOf(cell))) return `${nameCell(cell)} is there twice`;
    keys.add(keyOf(cell));
  }
  for (const crisis of new Set(cells.map((cell) => cell.crisis))) {
    const [first, ...others] = cells.filter((cell) => cell.crisis === crisis);
    // A usual row without an answer is only written if it breaks a promise.
    const mayBeRefused = isFurther({ crisis }) || others.length > 0;
    const isRefused = mayBeRefused && first!.word === "not tested" && others.every(isBrokenPromise);
    if (isRefused) continue;
    // A witness has a cell only where it is violated.
    const lost = cells.find((cell) => !isBrokenPromise(cell) && !keys.has(keyOf({ ...cell, crisis })));
    if (lost !== undefined) return `${nameCell({ ...lost, crisis })} is missing`;
  }
  return undefined;
}

function findMisfit(cells: readonly PlainCell[], entries: readonly Entry[]): string | undefined {
  for (const { crisis, model, scenario } of entries) {
    const row = cells.filter((cell) => cell.crisis === crisis);
    if (!row.some(({ column }) => column === "leaders")) return `it has no row for ${crisis}`;
    try {
      for (const { bounds } of row) checkScenario(model, { ...scenario, bounds });
    } catch (error) {
      if (error instanceof InputError) return error.message.split("\n")[0];
      throw error;
    }
  }
  const names = new Set(cells.flatMap(({ bounds }) => Object.keys(bounds)));
  const lost = [...names].find((bound) => entries.length > 0 && entries.every((entry) => limitsNothing(entry, bound)));
  return lost && `no state has “${printable(lost)}”, which it bounds`;
}

/** Whether walks see no such field, for example because it was renamed. The searches would then have no end. */
function limitsNothing({ model, scenario, parameters }: Entry, bound: string): boolean {
  if (findField(model, bound) === undefined || bound in scenario.bounds) return false;
  const slow: Scenario = { ...calmScenario, nodes: scenario.nodes, timing: "asynchronous" };
  const walks = { parameters, strategy: "walk", aimed: true, walks: 10, steps: 200, toTheEnd: true } as const;
  return [scenario, slow].every((where) => {
    try {
      const { unused = [] } = explore(
        changed(model, { claims: [] }),
        { ...where, bounds: { [bound]: Number.MAX_SAFE_INTEGER } },
        walks,
      );
      return unused.some((sentence) => sentence.includes("limits nothing"));
    } catch (error) {
      // The searches report a faulty protocol.
      if (error instanceof InputError) return false;
      throw error;
    }
  });
}

/**
 * Checks before the searches that the file can be written, and that it is not some other file of the user.
 *
 * @throws InputError if it is not so
 */
export function checkReplaceable(file: TableFile): void {
  try {
    accessSync(dirname(file.absolute), constants.W_OK);
    if (!exists(file)) return;
    if (!statSync(file.absolute).isFile()) throw new Error("it is no ordinary file");
  } catch (error) {
    throw refuseWriting(file, reason(error));
  }
  // The table may be damaged, for example by a merge, so it is not parsed.
  const isTable =
    file.path.endsWith(".matrix.json") || /^\W*($|format": *\d)|"column": *"leaders"/.test(readWhole(file));
  if (!isTable) throw refuseWriting(file, "it exists, and is no expected table");
}

/** The options of the table that an update replaces, if it can be read and they are others. */
export function findOtherOptions(file: TableFile): string | undefined {
  const content = exists(file) ? readJson(readWhole(file)) : undefined;
  const isOther = v.is(v.object({ options: v.string() }), content) && content.options !== writeOptions(file.call);
  return isOther ? printable(content.options) || "no options" : undefined;
}

/**
 * Writes the table completely or not at all, with a line for each cell.
 *
 * @throws InputError if it cannot; the old file is unchanged then
 */
export function writeTable(file: TableFile, cells: readonly PlainCell[]): void {
  const lines = cells.map((cell) => `    ${JSON.stringify(toRecord(cell), null, 1).replaceAll(/\n */g, " ")}`);
  const text = `{\n  "format": ${format},\n  "searches": ${searches},\n  "options": ${JSON.stringify(writeOptions(file.call))},\n  "cells": [\n${lines.join(",\n")}\n  ]\n}\n`;
  try {
    // A symbolic link stays one.
    const absolute = exists(file) ? realpathSync(file.absolute) : file.absolute;
    writeWhole({ ...file, absolute }, [Buffer.from(text)]);
  } catch (error) {
    throw refuseWriting(file, reason(error));
  }
}

function refuseWriting({ path }: TableFile, why: string): InputError {
  return new InputError(
    "expect-write",
    `matrix: --expect ${path} cannot be written: ${why}\nName a new file or an expected table, in a directory that exists.`,
  );
}
