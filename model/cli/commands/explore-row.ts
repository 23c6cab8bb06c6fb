/**
 * The row of a user's protocol in the map of `explore`. The command decides it, since the browser cannot follow the
 * code through all terms. The work begins when the page first asks for the row.
 */
import type { Worker } from "node:worker_threads";
import { beginThread } from "../../checker/threads/begin.ts";
import type { OwnRow } from "../../matrix/own-row.ts";
import type { ServedFile } from "../process/serve.ts";

/** A row as JSON, with the cells that are done. */
export interface ServedRow extends ServedFile {
  /** Ends the work. The next request begins it again, with the file as it is then. */
  reset(): void;
}

const emptyRow: OwnRow = { cells: [], isDone: false };

/** @param file - the absolute path of the protocol */
export function serveRow(file: string): ServedRow {
  let work: Work | undefined;
  return {
    type: "application/json",
    content(): string {
      work ??= beginWork(file);
      return work.json;
    },
    reset(): void {
      void work?.thread.terminate();
      work = undefined;
    },
  };
}

interface Work {
  readonly thread: Worker;
  json: string;
}

function beginWork(file: string): Work {
  const thread = beginThread("explore-row-thread", import.meta.url, { workerData: file });
  const work: Work = { thread, json: JSON.stringify(emptyRow) };
  const end = (problem: string): void => {
    const row = JSON.parse(work.json) as OwnRow;
    if (!row.isDone) work.json = JSON.stringify({ ...row, isDone: true, problem });
  };
  thread.on("message", (json: string) => {
    work.json = json;
  });
  thread.on("error", (error) => end(error.message));
  thread.on("exit", (status) => end(`Your file has ended the check with the status ${status}.`));
  return work;
}
