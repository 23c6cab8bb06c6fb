/** Explains unexpected errors, so that the user does not see a bare stack trace. */

import { asProgramError } from "../../checker/semantics/foreign.ts";
import { InputError, said } from "../../checker/util/errors.ts";
import { type Position, positionIn } from "./position.ts";
import type { Stage } from "./stage.ts";

/**
 * Explains any error: its cause, its place, and the remedy.
 *
 * @param error - the value that was thrown, or that a promise was rejected with, of any type
 */
export function unexpected(error: unknown, stage: Stage): InputError {
  if (error instanceof InputError) return error;
  const ofProgram = asProgramError(error);
  if (ofProgram !== null) return ofProgram;
  // An error's message may have several lines. Here, a new line starts the next part of the explanation.
  const what = said(error).replaceAll(/\s*\n\s*/g, " ");
  const at = placeOf(error, stage);
  const where = at === undefined ? "" : `, at ${at}`;
  return new InputError("unexpected", `${what}\nIt came up while ${inWords(stage)}${where}.\n${remedy(stage, at)}`);
}

/** Explains why the result could not be written. */
export function unwritten(error: unknown): InputError {
  return new InputError(
    "output",
    `the result cannot be written: ${said(error)}\nFree some space, or write the result to another place.`,
  );
}

/** Explains why the program ended early without an error. */
export function endedEarly(stage: Stage, isIdle: boolean): InputError {
  const { path = "the program" } = stage.file ?? {};
  if (stage.phase === "importing" && isIdle) {
    return new InputError(
      "file-endless",
      `the import of ${path} never ends\nLook for an await of a promise that never settles.`,
    );
  }
  if (isIdle) {
    return new InputError("unexpected", `the program stopped while ${inWords(stage)}\n${remedy(stage)}`);
  }
  return new InputError(
    "file-exits",
    `${path} ended the program while it was ${stage.phase === "exploring" ? "explored" : "imported"}\nRemove process.exit() from it.`,
  );
}

function inWords({ phase, file }: Stage): string {
  return file !== undefined && (phase === "importing" || phase === "exploring") ? `${phase} ${file.path}` : phase;
}

function remedy({ file }: Stage, at?: string): string {
  if (file === undefined) return "This is a bug in interregnum. Please report it with the command that you typed.";
  const culprit = "A protocol's file must not leave timers or promises running.";
  return at === undefined
    ? `${culprit} If it does not, please report this with the file.`
    : `Correct it there. ${culprit}`;
}

/** The place in the user's file, if the stack of the error contains it. Reading the stack may throw as well. */
function placeOf(error: unknown, { file }: Stage): string | undefined {
  if (file === undefined) return undefined;
  let at: Position | undefined;
  try {
    at = error instanceof Error ? positionIn(String(error.stack), file.absolute) : undefined;
  } catch {
    return undefined;
  }
  return at === undefined ? undefined : `${file.path}:${at.line}:${at.column}`;
}
