/** One function that was given to `lead`. It runs this function, and tells how each run has ended. */
import { keepContext } from "./async-context.ts";
import { shareWithCopies } from "./copies.ts";

/** Counts the duties of this program, so that each has a name of its own. */
const duties = shareWithCopies("duties", { count: 0 });

export class Duty<Reign> {
  /** Is fulfilled once the process is closed and the last run has ended. */
  readonly over: Promise<void>;
  readonly #work: (reign: Reign) => unknown;
  /** The name of the function that awaits a run. Stack traces show it. */
  readonly #name = drawFunctionName();
  #end: () => void = () => {};
  #state: "idle" | "called" | "awaited" = "idle";
  #isClosed = false;

  constructor(work: (reign: Reign) => unknown) {
    this.#work = keepContext(work);
    this.over = new Promise((resolve) => {
      this.#end = resolve;
    });
  }

  /** Runs the work, and then calls `ended`, with the error if it has thrown one. */
  run(reign: Reign, ended: (failure: { readonly error: unknown } | null) => void): void {
    const finish: typeof ended = (failure) => {
      this.#state = "idle";
      if (this.#isClosed) this.#end();
      ended(failure);
    };
    let working: unknown;
    this.#state = "called";
    try {
      working = this.#work(reign);
    } catch (error) {
      finish({ error });
      return;
    }
    if (!isPromise(working)) {
      finish(null);
      return;
    }
    this.#state = "awaited";
    const { [this.#name]: awaitRun } = { [this.#name]: async (): Promise<void> => void (await working) };
    awaitRun!().then(
      () => finish(null),
      (error: unknown) => finish({ error }),
    );
  }

  /**
   * Whether the code that runs now is part of this work.
   *
   * @remarks
   * After an `await`, only the asynchronous stack trace shows this. V8 has one; with other engines the answer may be
   * `false`. `AsyncLocalStorage` is missing in browsers, and slows down every promise of a program in Node 20.
   */
  isCaller(): boolean {
    if (this.#state !== "awaited") return this.#state === "called";
    return isInStack(this.#name);
  }

  /** The process has left the election. */
  close(): void {
    this.#isClosed = true;
    if (this.#state === "idle") this.#end();
  }
}

/** A name that no other function of this program has. */
export function drawFunctionName(): string {
  return `interregnum_work_${++duties.count}_`;
}

/** Whether a function with this name has called the code that runs now, or awaits it. */
export function isInStack(name: string): boolean {
  const limit: unknown = Reflect.get(Error, "stackTraceLimit");
  Reflect.set(Error, "stackTraceLimit", 200);
  const { stack } = new Error();
  Reflect.set(Error, "stackTraceLimit", limit);
  return String(stack).includes(name);
}

export function isPromise(value: unknown): value is PromiseLike<unknown> {
  return typeof (value as PromiseLike<unknown> | null | undefined)?.then === "function";
}
