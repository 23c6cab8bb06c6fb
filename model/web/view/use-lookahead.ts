/** Asks the worker what can follow the current state. */
import { useEffect, useState } from "preact/hooks";
import { codesOf } from "../play/address.ts";
import { additions } from "../play/game.ts";
import type { Question, Report, Topic } from "../play/lookahead.ts";
import type { Run } from "../play/run.ts";
import { loadScript } from "./load-script.ts";

/** The function around the script of the worker, once `checker.js` has loaded: see `.scripts/page.js`. */
declare const interregnumChecker: () => void;

/** The most states that are explored before the user asks for more. */
export const firstLimit = 300_000;

/** The same limit for an exhibit. It is high enough to check the corrected reducers completely. */
export const exhibitLimit = 500_000;

/** The same limit for a counterexample that the user came to see. */
export const wantedLimit = 1_000_000;

/** The delay before the worker starts, in milliseconds. If the user continues within it, no answer is needed. */
const pauseMs = 150;

/** One worker explores states, and one infinite runs. Each answers only the latest question. */
const workers: { steps?: Worker; runs?: Worker } = {};
let lastId = 0;
/** The results so far, by run and limit. After a step back, the answer is there at once. */
const known = new Map<string, Report>();
const mostKnown = 200;

/** The script of the checker, and those that add algorithms. The functions keep their names. */
function workerScript(): string {
  return `${additions().join("\n")}\n(${interregnumChecker})();`;
}

/** Starts a new worker for the next question, so that it knows the scripts that were loaded since. */
export function renewWorker(): void {
  for (const worker of Object.values(workers)) worker.terminate();
  delete workers.steps;
  delete workers.runs;
}

/**
 * The results for the states that can follow.
 *
 * @param isPaused - whether no question is asked now, because the run is playing or the answer is not shown
 * @param claim - the only claim to check; `null` for all
 */
export function useLookahead(
  run: Run,
  isPaused: boolean,
  maxStates: number,
  about: Topic = "steps",
  claim: string | null = null,
): Report | null {
  const { setting } = run.game;
  const codes = codesOf({ game: run.game, places: run.places.slice(0, run.at + 1) });
  const key = JSON.stringify([setting, codes, maxStates, about, claim]);
  const [state, setState] = useState<{ readonly key: string; readonly report: Report } | null>(null);
  useEffect(() => {
    if (isPaused || known.has(key)) return;
    const kind = about === "runs" ? "runs" : "steps";
    let isAsked = false;
    let isWanted = true;
    const fail = ({ message: problem }: Error): void => {
      const report: Report = { id: 0, states: 0, depth: 0, found: [], end: "limit", bounds: {}, problem };
      if (isWanted) setState({ key, report });
    };
    const ask = (): void => {
      if (!isWanted) return;
      const question: Question = { id: ++lastId, setting, codes, maxStates, about, claim };
      isAsked = true;
      workers[kind] ??= new Worker(URL.createObjectURL(new Blob([workerScript()], { type: "text/javascript" })));
      const worker = workers[kind];
      worker.onmessage = ({ data: report }: { readonly data: Report }) => {
        if (report.id !== question.id) return;
        if (report.end !== null) known.set(key, report);
        if (known.size > mostKnown) known.delete(known.keys().next().value!);
        setState({ key, report });
      };
      worker.postMessage(question);
    };
    const pause = setTimeout(() => loadScript("checker.js").then(ask, fail), pauseMs);
    return () => {
      isWanted = false;
      clearTimeout(pause);
      // Nobody waits for the answer any more.
      if (isAsked && !known.has(key)) workers[kind]?.postMessage(null);
    };
  }, [key, isPaused]);
  return known.get(key) ?? (state?.key === key ? state.report : null);
}
