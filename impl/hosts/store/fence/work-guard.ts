/** Keeps the work of `fence.transaction` from committing a part of its writes, whichever client sends them. */
import type { HostError } from "../../portable/error.ts";
import { EarlyEnd, RefusedCommit } from "./database.ts";
import { ending, removeComments } from "./statements.ts";

/** Checks the statements of one transaction. After one refusal, it refuses all of them. */
export class WorkGuard {
  readonly #commits: readonly RegExp[];
  #hasRolledBack = false;
  #refusal: HostError | undefined;

  /** @param commits - the patterns of the statements that commit in this server */
  constructor(commits: readonly RegExp[]) {
    this.#commits = commits;
  }

  /** Returns the error for a statement that must not be sent. */
  judge(statement: string): HostError | undefined {
    const text = removeComments(statement);
    if (this.#hasRolledBack) this.#refusal ??= new EarlyEnd();
    else if (this.#commits.some((pattern) => pattern.test(text))) this.#refusal ??= new RefusedCommit();
    // A rollback is sent. Its refusal would hide the error because of which the work rolls back.
    else this.#hasRolledBack = ending.test(text);
    return this.#refusal;
  }

  /** Waits for the work, and throws the refusal even if the work has caught or wrapped it. */
  watch<Value>(working: Promise<Value>): Promise<Value> {
    return working.finally(() => {
      if (this.#refusal !== undefined) throw this.#refusal;
    });
  }
}
