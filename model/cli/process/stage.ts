/**
 * The current phase of the program, used to explain errors whose origin is unknown.
 *
 * @remarks
 * An error in a timer or a rejected promise of a user's file reaches only the process as a
 * whole. So the phase belongs to the process, and is the only global variable of the
 * command line.
 */
export type Phase = "reading the command" | "importing" | "exploring" | "writing the result";

/** The current phase of the program, and the user's file that takes part in it. */
export interface Stage {
  readonly phase: Phase;
  /** The user's file as an absolute path, and as the user typed it; absent if only built-in algorithms take part. */
  readonly file?: { readonly absolute: string; readonly path: string };
}

let stage: Stage = { phase: "reading the command" };

/** The current phase and file. */
export function currentStage(): Stage {
  return stage;
}

/** Starts the next phase. The file stays the same unless another one is given. */
export function enter(phase: Phase, file: Stage["file"] = stage.file): void {
  stage = file === undefined ? { phase } : { phase, file };
}

/**
 * The exit status of a command.
 *
 * - 0: no claim is violated
 * - 1: a claim is violated
 * - 2: bad input
 * - 3: not finished: a claim is undecided, a limit was reached, or the user interrupted the command
 */
export type ExitStatus = 0 | 1 | 2 | 3;
