/** The options `--checkpoint` and `--resume`: when checkpoints are written, and what the user reads about them. */
import { type Checkpoints, InputError } from "../../checker/index.ts";
import { reason } from "../input/read-bytes.ts";
import type { Terminal } from "../process/terminal.ts";
import {
  type CheckpointPath,
  checkpointPath,
  checkWritable,
  exists,
  keepCopy,
  readChunks,
  writeWhole,
} from "./checkpoint-file.ts";
import type { Given } from "./options.ts";
import { explainChange } from "./restart.ts";

/** The options of checkpoints. */
export const checkpointOptions = {
  checkpoint: {
    takes: "word",
    value: "FILE",
    words: "Save the run regularly, and when it is stopped. Works breadth first, in one thread",
  },
  resume: {
    takes: "word",
    value: "FILE",
    words: "Continue a saved run with the same options, except limits. It starts again if the algorithm has changed",
  },
} as const;

/** The checkpoint options of an exploration, and the messages about them. */
export interface Keeping {
  readonly checkpoints?: Checkpoints;
  readonly resume?: Iterable<Uint8Array>;
  /** Prints how to continue the exploration that was stopped. */
  tellStopped(): void;
  /** Adds the name of the file to an error about a checkpoint; returns other errors unchanged. */
  named(error: unknown): unknown;
  /**
   * Whether an error says that the model has changed since the checkpoint. If so, tells the user that the search
   * starts again.
   */
  mayRestart(error: unknown, hasNamedClaims: boolean): boolean;
}

/** The pause between two checkpoints: at least this many milliseconds, and this many times as long as the last one took. */
const pauses = { least: 30_000, times: 30 } as const;

/**
 * Reads the options of checkpoints.
 *
 * @param clock - returns milliseconds, for tests
 * @throws InputError with the code `checkpoint-file` if a file cannot be written, or exists already and would be lost
 */
export function keepingFrom(
  { checkpoint, resume }: Given<typeof checkpointOptions>,
  terminal: Terminal,
  clock: () => number = () => performance.now(),
): Keeping {
  const from = resume === undefined ? undefined : checkpointPath(resume, terminal.directory);
  const to = checkpoint === undefined ? undefined : checkpointPath(checkpoint, terminal.directory);
  if (from !== undefined && !exists(from)) {
    throw new InputError(
      "checkpoint-file",
      `check: --resume ${from.path} cannot be read: there is no such file\nName a file that --checkpoint has written; its path is relative to the current directory.`,
    );
  }
  if (to !== undefined) {
    checkWritable(to);
    if (exists(to) && to.absolute !== from?.absolute) {
      throw new InputError(
        "checkpoint-file",
        `check: --checkpoint ${to.path} already exists\nContinue from it with --resume ${to.path}, choose another file, or delete it.`,
      );
    }
  }
  const kept = to === undefined ? undefined : new CheckpointFile(to, terminal, clock);
  let resumed = from;
  return {
    ...(kept === undefined ? {} : { checkpoints: kept }),
    ...(from === undefined ? {} : { resume: { [Symbol.iterator]: () => readChunks(from)[Symbol.iterator]() } }),
    tellStopped: () => kept?.tellStopped(resumed),
    mayRestart: (error, hasNamedClaims) => {
      const change = explainChange(error, hasNamedClaims);
      if (from === undefined || change === null) return false;
      // The change may be a mistake, and the checkpoint the work of hours.
      const copy = to?.absolute === from.absolute ? ` The old checkpoint is kept as ${keepCopy(from)}.` : "";
      resumed = undefined;
      terminal.progress?.(null);
      terminal.err(
        `The algorithm has changed since ${from.path} was written: ${change}. The search starts again.${copy}`,
      );
      return true;
    },
    named: (error) => {
      const isMeant = from !== undefined && error instanceof InputError && error.code.startsWith("checkpoint-");
      if (!isMeant || error.message.startsWith("check: ")) return error;
      return new InputError(error.code, `check: --resume ${from.path}: ${error.message}`);
    },
  };
}

/** Writes checkpoints to one file: each replaces the last. */
class CheckpointFile implements Checkpoints {
  readonly #to: CheckpointPath;
  readonly #terminal: Pick<Terminal, "err" | "progress">;
  readonly #clock: () => number;
  #due: number;
  #isThere = false;

  constructor(to: CheckpointPath, terminal: Pick<Terminal, "err" | "progress">, clock: () => number) {
    this.#to = to;
    this.#terminal = terminal;
    this.#clock = clock;
    this.#due = clock() + pauses.least;
  }

  isDue(): boolean {
    return this.#clock() >= this.#due;
  }

  keep(chunks: Iterable<Uint8Array>): void {
    const begun = this.#clock();
    try {
      writeWhole(this.#to, chunks);
      this.#isThere = true;
    } catch (error) {
      // The exploration continues after an error of the file system. Any other error is a bug in the checkpoint itself.
      if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
      const last = this.#isThere ? "The previous checkpoint still exists" : "There is no checkpoint yet";
      this.#print(`interregnum: cannot write a checkpoint to ${this.#to.path}: ${reason(error)}. ${last}.`);
    }
    const ended = this.#clock();
    this.#due = ended + Math.max(pauses.least, pauses.times * (ended - begun));
  }

  /** @param from - the checkpoint from which the exploration was resumed, if any */
  tellStopped(from: CheckpointPath | undefined): void {
    const isThere = this.#isThere || from?.absolute === this.#to.absolute;
    this.#print(
      isThere
        ? `To continue, run the same command with --resume ${this.#to.path}`
        : `There is no checkpoint in ${this.#to.path}: the run ended too early.`,
    );
  }

  #print(text: string): void {
    this.#terminal.progress?.(null);
    this.#terminal.err(text);
  }
}
