/** Copies of a service with one job, over a store in memory, on the fake clock of Vitest. */
import { vi } from "vitest";
import { runDue, runOnSchedule, type ScheduledJob, type ScheduledRun, type Store } from "../../store/index.ts";
import { Memory } from "../stores/servers/memory.ts";

/** A time in June 2027, such as `02T03:00`. */
export const june = (text: string): number => Date.parse(`2027-06-${text}Z`);
export const passUntil = (text: string): Promise<unknown> => vi.advanceTimersByTimeAsync(june(text) - Date.now());
export const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

const shorten = (text: string): string => text.replace(/2027-06-|:00\.000Z/g, "");

type Work = (run: ScheduledRun) => unknown;

export interface Copy {
  /** What its call has returned, or thrown as text; absent while it lasts. */
  result?: unknown;
  stop(): void;
  kill(): void;
}

export class Service {
  readonly memory: Memory = new Memory();
  readonly job: ScheduledJob = { store: this.memory, name: "fees", cron: "0 3 * * *" };
  /** The slots whose work has returned, and the first lines of all messages. Times are as short as for `june`. */
  readonly completed: string[] = [];
  readonly warnings: string[] = [];
  readonly errors: string[] = [];
  isDown = false;
  requests = 0;

  start(options: Partial<ScheduledJob> = {}, work?: Work): Copy {
    return this.#call(runOnSchedule, options, work);
  }

  ask(options: Partial<ScheduledJob> = {}, work?: Work): Copy {
    return this.#call(runDue, options, work);
  }

  #call(
    run: (job: ScheduledJob, work: Work) => Promise<unknown>,
    options: Partial<ScheduledJob>,
    work: Work = () => sleep(2_000),
  ): Copy {
    const stopping = new AbortController();
    let isDead = false;
    const send = async <Answer>(request: () => Promise<Answer>): Promise<Answer> => {
      this.requests += 1;
      if (isDead || this.isDown) throw new Error("down");
      return request();
    };
    const store: Store = {
      read: () => send(() => this.memory.read()),
      write: (name, record, over) => send(() => this.memory.write(name, record, over)),
    };
    const note = (list: string[], text: string): void => {
      if (!isDead) list.push(shorten(text.split("\n")[0]!));
    };
    const onError = (error: unknown): void => note(this.errors, String(error));
    const onWarning = ({ message }: Error): void => note(this.warnings, message);
    const copy: Copy = {
      stop: () => stopping.abort(new Error("stopped")),
      kill() {
        isDead = true;
        stopping.abort();
      },
    };
    void run({ ...this.job, store, signal: stopping.signal, onError, onWarning, ...options }, async (given) => {
      await work(given);
      note(this.completed, given.at.toISOString());
    })
      .catch(String)
      .then((result) => Object.assign(copy, { result: result ?? "returned" }));
    return copy;
  }
}
