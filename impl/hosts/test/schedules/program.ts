/** A program that uses a host under the scheduler, and checks the claims of the lifecycle. */
import type { Contender, Self } from "../../../../model/testing/index.ts";
import type { Participant, Reign } from "../../participant.ts";

export const tickMs = 100;
export const graceMs = 600;
/** How long the work goes on after its signal has aborted. It spans several ticks, and is within the limit. */
const windMs = 450;

/** What the work may do instead of running until its signal aborts. If it is stuck, it goes on for three limits. */
const whims = [
  "work throws",
  "work returns",
  "work resigns",
  "work closes",
  "work is stuck",
  "work resigns and is stuck",
];

/** What the claims know of all processes in a run. */
export class Witness {
  /** The processes whose work runs and has not used up its limit. */
  readonly working = new Set<number>();
}

export const claims = {
  alone: "two processes never work at the same time",
  single: "a process runs its work once at a time",
  begins: "work begins only in a reign, and never after close",
  works: "a leader runs its work",
  waits: "close waits for the work",
  stuck: "work that does not stop is reported",
  clean: "nothing is left after close",
  returns: "lead returns after close",
  signal: "the signal aborts exactly when the reign ends",
  grows: "the epochs of a process grow",
  reports: "onError gets the errors of the work, and no internal error",
} as const;

export class Program {
  readonly #self: Self<{ readonly witness: Witness }>;
  readonly #isAlone: boolean;
  readonly #mayResume: boolean;
  readonly errors: unknown[] = [];
  #elector: Participant<AbortSignal> | null = null;
  /** The run of the work that has not ended, and when its signal aborted. */
  #run: { abortedMs: number | null } | null = null;
  #served: Reign<AbortSignal> | null = null;
  #hasTimer = false;
  #isClosing = false;
  #isClosed = false;
  #hasReturned = false;

  /**
   * @param isAlone - whether the lead only changes voluntarily, so that no other work may run beside its own
   * @param mayResume - whether the algorithm lets a process lead again in its last epoch
   */
  constructor(self: Self<{ readonly witness: Witness }>, isAlone: boolean, mayResume = false) {
    this.#self = self;
    this.#isAlone = isAlone;
    this.#mayResume = mayResume;
  }

  /** Whether work runs that the host still has to wait for. */
  get isWorking(): boolean {
    const now = performance.now();
    return this.#run !== null && now - (this.#run.abortedMs ?? now) < graceMs - 1;
  }

  readonly onError = (error: unknown): void => {
    this.errors.push(error);
    this.#self.note(`onError gets ${error}`);
    this.#self.claim(claims.reports, typeof (error as { code?: unknown }).code === "string", String(error));
  };

  readonly onWarning = (warning: Error): void => this.#self.note(`onWarning gets ${warning}`);

  hasReported(code: string): boolean {
    return this.errors.some((error) => (error as { code?: unknown }).code === code);
  }

  /** Call it whenever the host uses the outside. */
  use(what: string): void {
    this.#self.claim(claims.clean, !this.#isClosed, `the host still uses ${what}`);
  }

  /** @param findLeftover - names something that the host still holds, if there is anything */
  start(elector: Participant<AbortSignal>, findLeftover: () => string | null): Contender {
    const self = this.#self;
    this.#elector = elector;
    void elector.lead((reign) => this.#work(reign, close)).then(() => (this.#hasReturned = true));
    const close = async (): Promise<void> => {
      this.#isClosing = true;
      self.retire();
      await elector.close();
      if (this.#isClosed) return;
      self.claim(claims.waits, !this.isWorking);
      self.claim(claims.stuck, this.#run === null || this.hasReported("work-stuck"));
      this.#isClosed = true;
      // A cancelled request needs a few microtasks to clear its timer.
      await new Promise(setImmediate);
      const timers = self.countTimers() - Number(this.#hasTimer);
      const left = elector.reign !== null ? "a reign" : timers > 0 ? "a timer" : findLeftover();
      self.claim(claims.clean, left === null, `${left} is left`);
    };
    return {
      leads: () => {
        const { reign } = elector;
        const served = this.#served;
        self.claim(claims.signal, !reign?.signal.aborted && (served === reign || served?.signal.aborted !== false));
        return reign?.epoch;
      },
      stop: close,
      actions: { resign: () => elector.resign() },
      isBusy: () => this.#hasTimer || this.#isClosing !== this.#isClosed,
      atEnd: () => {
        const { reign } = elector;
        if (reign !== null && !this.isWorking) self.claim(claims.works, reign === this.#served);
        if (this.#isClosing && this.#run === null) self.claim(claims.returns, this.#hasReturned);
      },
    };
  }

  async #work(reign: Reign<AbortSignal>, close: () => Promise<void>): Promise<void> {
    const [self, { epoch = 0, signal }] = [this.#self, reign];
    const { working } = self.direct.witness;
    self.note(`work begins in epoch ${epoch}`);
    self.claim(claims.single, this.#run === null);
    self.claim(claims.begins, !this.#isClosing && !signal.aborted);
    const last = Number(self.kept.get("epoch") ?? -1);
    self.claim(claims.grows, epoch > last || (this.#mayResume && epoch === last));
    if (this.#isAlone) self.claim(claims.alone, working.size === 0, `process ${[...working]} still works`);
    self.kept.set("epoch", epoch);
    const run: { abortedMs: number | null } = (this.#run = { abortedMs: null });
    this.#served = reign;
    working.add(self.id);
    const aborted = new Promise((resolve) => {
      signal.addEventListener("abort", () => resolve((run.abortedMs = performance.now())));
    });
    const choice = self.choose("work", whims);
    const isStuck = choice?.endsWith("is stuck");
    try {
      if (choice === "work returns") return;
      if (choice === "work throws") throw this.#createFailure();
      if (choice?.startsWith("work resigns")) this.#elector!.resign();
      // What the work itself gets from `close` does not wait for the work, so the claims use a second call.
      if (choice === "work closes") void [this.#elector!.close(), (this.#isClosing = true), setImmediate(close)];
      await aborted;
      await this.#wait(isStuck ? graceMs - 1 : windMs);
      working.delete(self.id);
      if (isStuck) {
        await this.#wait(2 * graceMs);
        self.claim(claims.stuck, this.hasReported("work-stuck") || this.#hasMissedLimit(run));
      }
    } finally {
      this.#run = null;
      working.delete(self.id);
      self.note("work ends");
    }
  }

  /** After a pause, the end of the work and the limit are due together. */
  #hasMissedLimit({ abortedMs }: { abortedMs: number | null }): boolean {
    return performance.now() - abortedMs! > 3 * graceMs;
  }

  #createFailure(): Error {
    const error = Object.assign(new Error("the work has failed"), { code: "work" });
    setImmediate(() => this.#self.claim(claims.reports, this.errors.includes(error), "the error is missing"));
    return error;
  }

  async #wait(ms: number): Promise<void> {
    this.#hasTimer = true;
    await new Promise((resolve) => setTimeout(resolve, ms));
    this.#hasTimer = false;
  }
}
