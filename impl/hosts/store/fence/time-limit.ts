/** The time limit of the fence's own statements. Without one, a silent connection would stop the work unnoticed. */
import { HostError } from "../../portable/error.ts";
import { hostTime } from "../../portable/time.ts";
import type { Run } from "./row.ts";

const mostSeconds = 30;

/** The error for a statement without an answer. */
export class Silence extends HostError {
  constructor() {
    const remedy = "Check the database and the network, and whether something locks the table of the fences.";
    super("transaction", `a statement of the fence has had no answer for ${mostSeconds} seconds\n${remedy}`);
  }
}

/** Waits for an answer. At the limit, it calls `giveUp` and throws a `Silence`. */
export async function awaitAnswer<Value>(answer: PromiseLike<Value>, giveUp?: () => void): Promise<Value> {
  // A query builder sends its statement each time that it is awaited.
  const request = Promise.resolve(answer);
  // Counting the waits leaves out a pause of this process.
  for (let seconds = 0; seconds < mostSeconds; seconds++) if (await isFulfilledWithin(request, 1_000)) return request;
  giveUp?.();
  throw new Silence();
}

/** Gives the statements of one connection the limit. After one has reached it, the later ones fail at once. */
export function limitStatements(run: Run, giveUp?: () => void): (statement: string) => Promise<unknown> {
  let isSilent = false;
  return async (statement) => {
    if (isSilent) throw new Silence();
    return awaitAnswer(run(statement), () => {
      isSilent = true;
      giveUp?.();
    });
  };
}

export function isFulfilledWithin(request: Promise<unknown>, ms: number): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const cancel = hostTime.wait(ms, () => resolve(false));
    request.finally(cancel).then(() => resolve(true), reject);
  });
}
