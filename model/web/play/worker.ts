/** The worker of the page. */
import { lookAtRuns } from "./endless.ts";
import { lookAhead, type Question, type Report } from "./lookahead.ts";
import { decideRow } from "./own-row.ts";

/** The part of a worker's global object that is used here. */
export interface WorkerScope {
  onmessage: ((event: { readonly data: Question | null }) => void) | null;
  postMessage(report: Report): void;
}

/** The time between two checks for a new question, in milliseconds. */
const sliceMs = 40;

/** Answers questions in a worker. A new question, or `null`, ends the previous one. */
export function serveLookahead(scope: WorkerScope): void {
  let current = 0;
  scope.onmessage = async ({ data: question }) => {
    current = question?.id ?? 0;
    if (question === null) return;
    try {
      let reported = 0;
      const answer = { steps: lookAhead, beginning: lookAhead, runs: lookAtRuns, row: decideRow }[question.about];
      for (const report of answer(question)) {
        const now = performance.now();
        if (report.end === null && now - reported < sliceMs) continue;
        reported = now;
        scope.postMessage(report);
        await new Promise((resolve) => setTimeout(resolve));
        if (current !== question.id) return;
      }
    } catch (error) {
      const problem = error instanceof Error ? error.message : String(error);
      scope.postMessage({ id: question.id, states: 0, depth: 0, found: [], end: "limit", bounds: {}, problem });
    }
  };
}
