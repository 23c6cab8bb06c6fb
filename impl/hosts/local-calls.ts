/** The calls of `withLeader` that a process answers itself. The lifecycle counts them, and this file tells them apart. */
import { drawFunctionName, isInStack } from "./duty.ts";
import type { Life, LifeEvent } from "./lifecycle.ts";

export class LocalCalls {
  readonly #feed: (event: LifeEvent) => void;
  readonly #live: Set<unknown> = new Set();
  readonly #aborted: Set<unknown> = new Set();
  /** The name of the function that awaits a call. Stack traces show it. */
  readonly #name = drawFunctionName();
  /** The number of calls that have not reached their first `await`. */
  #depth = 0;

  constructor(feed: (event: LifeEvent) => void) {
    this.#feed = feed;
  }

  /** Runs a call in the current reign. No function may be given twice. */
  async run<Result>(call: () => Result): Promise<Result> {
    this.#live.add(call);
    this.#feed({ type: "called" });
    const { [this.#name]: awaitCall } = { [this.#name]: async (): Promise<Result> => await call() };
    this.#depth += 1;
    const result = awaitCall!();
    this.#depth -= 1;
    try {
      return await result;
    } finally {
      const wasAborted = this.#aborted.delete(call);
      if (wasAborted || this.#live.delete(call)) this.#feed({ type: "returned", wasAborted });
    }
  }

  /** Follows a step of the lifecycle, which may have aborted the calls, or have stopped waiting for them. */
  follow({ liveCalls, abortedCalls }: Life): void {
    if (liveCalls === 0) {
      for (const call of this.#live) this.#aborted.add(call);
      this.#live.clear();
    }
    if (abortedCalls === 0) this.#aborted.clear();
  }

  /** Whether the code that runs now is part of a call for which the process would wait. */
  isCaller(): boolean {
    return this.#live.size + this.#aborted.size > 0 && (this.#depth > 0 || isInStack(this.#name));
  }
}
