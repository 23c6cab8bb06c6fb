/** The worker of the page. */
import { lookAhead } from "./lookahead.ts";
import { type Question, type Report, reportFailure } from "./question.ts";

/** The part of a worker's global object that is used here. A report has the `id` of its question. */
export interface WorkerScope {
  onmessage: ((event: { readonly data: { readonly id: number; readonly question: Question } | null }) => void) | null;
  postMessage(message: { readonly id: number; readonly report: Report }): void;
}

/** The time between two checks for a new question, in milliseconds. */
const sliceMs = 40;

/** Answers questions in a worker. A new question, or `null`, ends the previous one. */
export function serveLookahead(scope: WorkerScope): void {
  let current = 0;
  scope.onmessage = async ({ data }) => {
    current = data?.id ?? 0;
    if (data === null) return;
    const { id, question } = data;
    try {
      let reported = 0;
      for (const report of lookAhead(question)) {
        const now = performance.now();
        if (!report.isDone && now - reported < sliceMs) continue;
        reported = now;
        scope.postMessage({ id, report });
        await new Promise((resolve) => setTimeout(resolve));
        if (current !== id) return;
      }
    } catch (error) {
      scope.postMessage({ id, report: reportFailure(error) });
    }
  };
}
