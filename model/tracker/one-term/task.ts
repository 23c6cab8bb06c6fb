/** A part of the search that is done once, although many questions ask for it, each with its own limit. */
import { giveUp } from "../learner.ts";

/** Progress is reported after this many counted milliseconds. */
const workBetweenReports = 50;

export class Task<T> {
  /** In counted milliseconds. */
  work = 0;
  readonly #steps: Generator<number, T>;
  #end: { readonly result: T } | { readonly error: unknown } | undefined;

  /** @param steps - yields its work so far */
  constructor(steps: Generator<number, T>) {
    this.#steps = steps;
  }

  /**
   * Goes on where the last question has stopped. The outcome is the same as if this were the first one.
   *
   * @throws InputError if the task fails, or needs more work
   */
  *finish<Report>(mostWork: number, report: () => Report): Generator<Report, T> {
    let reported = this.work;
    while (this.#end === undefined && this.work <= mostWork) {
      this.#advance();
      if (this.work < reported + workBetweenReports) continue;
      reported = this.work;
      yield report();
    }
    if (this.#end === undefined || this.work > mostWork) throw giveUp("the search for one term has too many states");
    if ("error" in this.#end) throw this.#end.error;
    return this.#end.result;
  }

  #advance(): void {
    try {
      const next = this.#steps.next();
      if (next.done === true) this.#end = { result: next.value };
      else this.work = next.value;
    } catch (error) {
      this.#end = { error };
    }
  }
}
