/**
 * The row of a user's protocol in the map of `explore`. The command decides it, since the browser cannot follow the
 * code through all terms. The work begins when the page first asks for the row.
 */
import type { Worker } from "node:worker_threads";
import { beginThread } from "../../checker/threads/begin.ts";
import type { OwnRow } from "../../matrix/own-row.ts";
import { quoted } from "../../output/text/shell.ts";
import type { ServedFile } from "../process/serve.ts";
import { watchOtherThreads } from "../process/watchdog.ts";

/** The protocol of a row. */
export interface RowQuestion {
  /** Its absolute path. */
  readonly file: string;
  /** The values of `--set`. */
  readonly set: Readonly<Record<string, string>>;
}

/** A row as JSON, with the cells that are done. */
export interface ServedRow extends ServedFile {
  /** Ends the work. The next request begins it again, with the file as it is then. */
  reset(): void;
}

/** The time limit for one call of a user's function, as in `matrix`. */
const mostCallSeconds = 10;

export function serveRow(question: RowQuestion): ServedRow {
  const options = Object.entries(question.set).map(([name, value]) => `--set ${quoted(`${name}=${value}`)}`);
  let work: Work | undefined;
  const lookAtThread = watchOtherThreads((call) => {
    const [what, ...where] = call.split("\n");
    work?.end([`${what} did not return within ${mostCallSeconds} seconds.`, ...where].join("\n"));
  });
  return {
    type: "application/json",
    content(): string {
      work ??= new Work(question);
      // The page asks twice a second until the row is done.
      if (!work.row.isDone) void lookAtThread(1_000 * mostCallSeconds, false);
      return JSON.stringify({ ...work.row, ...(options.length > 0 && { options: options.join(" ") }) });
    },
    reset(): void {
      work?.end("The file has changed.");
      work = undefined;
    },
  };
}

class Work {
  row: OwnRow = { cells: [], isDone: false };
  readonly #thread: Worker;

  constructor(question: RowQuestion) {
    this.#thread = beginThread("explore-row-thread", import.meta.url, { workerData: question });
    this.#thread.on("message", (row: OwnRow) => {
      if (!this.row.isDone) this.row = row;
    });
    this.#thread.on("error", (error) => this.end(error.message));
    this.#thread.on("exit", (status) => this.end(`Your file has ended the check with the status ${status}.`));
  }

  end(problem: string): void {
    if (!this.row.isDone) this.row = { ...this.row, isDone: true, problem };
    void this.#thread.terminate();
  }
}
