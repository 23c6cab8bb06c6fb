/** Puts a question to a worker. */
import { useEffect, useState } from "preact/hooks";
import { additions } from "../play/game.ts";
import { type Question, type Report, reportFailure } from "../play/question.ts";
import { loadScript } from "./load-script.ts";

/** The function around the script of the worker, once `checker.js` has loaded: see `.scripts/page.js`. */
declare const interregnumChecker: () => void;

/** The delay before the worker starts, in milliseconds. If the user continues within it, no answer is needed. */
const pauseMs = 150;

/** The workers, by the parts of the page that ask them. Each answers only its latest question. */
const workers = new Map<string, Worker>();
let lastId = 0;
/** The results so far, by question. After a step back, the answer is there at once. */
const known = new Map<string, Report>();
const mostKnown = 200;

/** The script of the checker, and those that add algorithms. */
function workerScript(): string {
  return `self.interregnumAdditions = [${additions().join(",\n")}];\n(${interregnumChecker})();`;
}

/** Starts a new worker for the next question, so that it knows the scripts that were loaded since. */
export function renewWorker(): void {
  for (const worker of workers.values()) worker.terminate();
  workers.clear();
}

function findWorker(asker: string): Worker {
  if (!workers.has(asker)) {
    workers.set(asker, new Worker(URL.createObjectURL(new Blob([workerScript()], { type: "text/javascript" }))));
  }
  return workers.get(asker)!;
}

/**
 * The latest report on a question.
 *
 * @param asker - names the part of the page. Each has a worker of its own
 * @param isPaused - whether the question is not asked now, because the run is playing or the answer is not shown
 */
export function useLookahead(asker: string, question: Question, isPaused: boolean): Report | null {
  const key = JSON.stringify(question);
  const [state, setState] = useState<{ readonly key: string; readonly report: Report } | null>(null);
  useEffect(() => {
    if (isPaused || known.has(key)) return;
    let isAsked = false;
    let isWanted = true;
    const fail = (error: unknown): void => {
      if (isWanted) setState({ key, report: reportFailure(error) });
    };
    const ask = (): void => {
      if (!isWanted) return;
      const id = ++lastId;
      isAsked = true;
      const worker = findWorker(asker);
      worker.onmessage = ({ data }: MessageEvent<{ readonly id: number; readonly report: Report }>) => {
        if (data.id !== id) return;
        if (data.report.isDone) known.set(key, data.report);
        if (known.size > mostKnown) known.delete(known.keys().next().value!);
        setState({ key, report: data.report });
      };
      worker.postMessage({ id, question });
    };
    const pause = setTimeout(() => loadScript("checker.js").then(ask, fail), pauseMs);
    return () => {
      isWanted = false;
      clearTimeout(pause);
      // Nobody waits for the answer any more.
      if (isAsked && !known.has(key)) workers.get(asker)?.postMessage(null);
    };
  }, [key, isPaused]);
  return known.get(key) ?? (state?.key === key ? state.report : null);
}
