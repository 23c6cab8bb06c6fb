/** Keeps the work of a fenced transaction from committing a part of its writes, whichever client sends them. */
import type { HostError } from "../../portable/error.ts";
import { EarlyEnd, RefusedCommit } from "./database.ts";
import type { Effect } from "./statements.ts";

/** Checks the statements of one transaction. After one refusal, it refuses all of them. */
export class WorkGuard {
  readonly #harmless: readonly Effect[];
  #hasRolledBack = false;
  #refusal: HostError | undefined;

  /** @param harmless - the effects that cannot end this transaction */
  constructor(harmless: readonly Effect[]) {
    this.#harmless = harmless;
  }

  /** Why the transaction must not be committed. */
  get fault(): HostError | undefined {
    return this.#refusal ?? (this.#hasRolledBack ? new EarlyEnd() : undefined);
  }

  /** Returns the error for a statement that must not be sent. */
  judge(effect: Effect): HostError | undefined {
    if (this.#hasRolledBack) this.#refusal ??= new EarlyEnd();
    // A rollback passes. Its refusal would hide the error because of which the work rolls back.
    else if (effect === "rollback") this.#hasRolledBack = true;
    else if (!this.#harmless.includes(effect)) this.#refusal ??= new RefusedCommit(effect);
    return this.#refusal;
  }

  /** Waits for the work, and throws the refusal even if the work has caught or wrapped it. */
  async watch<Value>(working: Promise<Value>): Promise<Value> {
    const value = await working.catch((error: unknown) => Promise.reject(this.#refusal ?? error));
    const { fault } = this;
    if (fault !== undefined) throw fault;
    return value;
  }
}
