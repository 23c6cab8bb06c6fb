/** The option `--queue`: workers on any machines do the runs of a sweep. */
import { createHash } from "node:crypto";
import { setTimeout } from "node:timers/promises";
import { InputError } from "../../checker/index.ts";
import { counted, printable } from "../../output/text/words.ts";
import { timeInWords } from "../process/pace.ts";
import type { ExitStatus } from "../process/stage.ts";
import type { Terminal } from "../process/terminal.ts";
import { build } from "../process/version.ts";
import type { Job, Queue } from "./bull.ts";
import { type JobData, mostJobs, prefix, type Refusal } from "./jobs.ts";
import { merged, type Part, type SweepName } from "./part.ts";
import { isRefusal, readResult } from "./read-part.ts";
import { addressOf, type Connected, connected } from "./redis.ts";

/** The seconds for which results are kept, so that the same command can join the sweep again. */
const kept = 24 * 60 * 60;

/** The milliseconds between two checks of the queue, and between two progress lines on a terminal and elsewhere. */
const pauses = { look: 500, rewritten: 500, printed: 30_000 } as const;

interface Sweep extends SweepName {
  readonly runs: number;
}

/**
 * Puts the runs of a sweep into a queue, if they are not there yet, and waits for the results.
 *
 * @returns the results, or the exit status if the command was interrupted or a run failed
 * @throws InputError if the queue cannot be used
 */
export async function queued(sweep: Sweep, url: string, terminal: Terminal): Promise<Part | ExitStatus> {
  const outside = Object.keys(sweep.files).find((file) => /^\.\.\/|^\/|^[A-Z]:/i.test(file));
  if (outside !== undefined) {
    throw new InputError(
      "queue-outside",
      `${outside} is outside of this directory, and workers use only files in theirs\nRun the command and the workers in a directory that contains all files of the protocol.`,
    );
  }
  const address = addressOf(url, sweep.command[0]!);
  const clients = await connected(address, terminal);
  const queue = new clients.Queue<JobData, Refusal>(build(), { connection: clients.connection, prefix });
  // The connection itself reports when it is lost.
  queue.on("error", () => {});
  try {
    return await terminal.interruptible(async (signal) => {
      const waiting = new Waiting(sweep, queue, clients, terminal, address.shown);
      const interrupted = untilAborted(signal);
      const result = await Promise.race([waiting.result(), interrupted.promise]).finally(interrupted.forget);
      terminal.progress?.(null);
      if (result !== null) return result;
      waiting.end();
      terminal.err(`The workers continue: ${waiting.progress()}. To see the results, run the same command again.`);
      return 3;
    });
  } finally {
    clients.connection.disconnect();
  }
}

/** Resolves after a Ctrl-C, even while a server does not answer. */
function untilAborted(signal: { readonly aborted: boolean }): {
  readonly promise: Promise<null>;
  readonly forget: () => void;
} {
  let timer: NodeJS.Timeout | undefined;
  const promise = new Promise<null>((resolve) => {
    const look = (): void => {
      if (signal.aborted) resolve(null);
    };
    // Ctrl-C is noticed from the first check on.
    look();
    timer = setInterval(look, 100);
  });
  return { promise, forget: () => clearInterval(timer) };
}

/** Waits for the jobs of a sweep. */
class Waiting {
  readonly #sweep: Sweep;
  readonly #queue: Queue<JobData, Refusal>;
  readonly #clients: Connected;
  readonly #terminal: Terminal;
  readonly #shown: string;
  readonly #name: string;
  readonly #of: number;
  /** The results, by shard. */
  readonly #found = new Map<number, Part>();
  readonly #told = new Set<string>();
  readonly #begun = performance.now();
  #runsBefore = 0;
  #due = 0;
  #isEnded = false;

  constructor(sweep: Sweep, queue: Queue<JobData, Refusal>, clients: Connected, terminal: Terminal, shown: string) {
    this.#sweep = sweep;
    this.#queue = queue;
    this.#clients = clients;
    this.#terminal = terminal;
    this.#shown = shown;
    this.#of = Math.min(sweep.runs, mostJobs);
    const { command, files } = sweep;
    this.#name = createHash("sha256")
      .update(JSON.stringify([command, files]))
      .digest("hex")
      .slice(0, 16);
  }

  /** The results of all runs; 2 if one of them failed. */
  async result(): Promise<Part | ExitStatus> {
    for (let isFirst = true; !this.#isEnded; isFirst = false) {
      const failed = await this.#look(isFirst);
      if (failed !== undefined) {
        await this.#giveUp();
        this.#terminal.progress?.(null);
        this.#terminal.err(failed);
        return 2;
      }
      if (this.#found.size === this.#of) break;
      if (isFirst) this.#runsBefore = this.#runsDone();
      await this.#show();
      await setTimeout(pauses.look);
    }
    return merged([...this.#found.values()].map((part) => ({ path: this.#shown, part })));
  }

  /** Stops the checks. */
  end(): void {
    this.#isEnded = true;
  }

  /** The progress, such as `12 of 40 runs`. */
  progress(): string {
    return `${this.#runsDone()} of ${counted(this.#sweep.runs, "run")}`;
  }

  #runsDone(): number {
    return [...this.#found.values()].reduce((sum, { found }) => sum + found.length, 0);
  }

  /**
   * Checks all unfinished jobs, and adds missing ones to the queue.
   *
   * @returns why a job failed, if one did; a job that failed before this command started is tried again
   */
  async #look(isFirst: boolean): Promise<string | undefined> {
    const open = Array.from({ length: this.#of }, (_, i) => i + 1).filter((shard) => !this.#found.has(shard));
    const jobs = await Promise.all(open.map((shard) => this.#queue.getJob(this.#idOf(shard))));
    const missing: number[] = [];
    for (const [i, job] of jobs.entries()) {
      const shard = open[i]!;
      if (job === undefined) missing.push(shard);
      else if (job.failedReason !== undefined && job.finishedOn !== undefined) {
        if (!isFirst) return job.failedReason;
        await job.remove();
        missing.push(shard);
      } else if (job.returnvalue) this.#found.set(shard, await this.#read(job, shard));
      else this.#tellRefusal(job);
    }
    const { command, files } = this.#sweep;
    const opts = { attempts: 3, removeOnComplete: { age: kept }, removeOnFail: { age: kept } };
    const added = missing.map((shard) => ({
      name: command[0]!,
      data: { command, files, shard, of: this.#of },
      opts: { ...opts, jobId: this.#idOf(shard) },
    }));
    if (added.length > 0) await this.#queue.addBulk(added);
    return undefined;
  }

  /** The result of a job. A damaged one is removed, so that the next command does its runs again. */
  async #read(job: Job<JobData, Refusal>, shard: number): Promise<Part> {
    const wanted = { ...this.#sweep, interregnum: build(), shard, of: this.#of };
    try {
      return readResult(job.returnvalue, wanted, `result ${shard}/${this.#of} at ${this.#shown}`);
    } catch (error) {
      if (error instanceof InputError && error.code !== "input-memory") await job.remove().catch(() => {});
      throw error;
    }
  }

  #idOf(shard: number): string {
    return `${this.#name}-${shard}`;
  }

  /** Removes the jobs that no worker has started. */
  async #giveUp(): Promise<void> {
    for (let shard = 1; shard <= this.#of; shard++) {
      const job = await this.#queue.getJob(this.#idOf(shard));
      // If a job is running, its worker has the lock.
      if (job !== undefined && !job.returnvalue) await job.remove().catch(() => {});
    }
  }

  #tellRefusal({ progress }: Job<JobData, Refusal>): void {
    if (!isRefusal(progress)) return;
    this.#tell(printable(`Worker ${progress.worker} cannot take these runs: ${progress.why}`));
  }

  #tell(text: string): void {
    if (this.#told.has(text)) return;
    this.#told.add(text);
    this.#terminal.progress?.(null);
    this.#terminal.err(text);
  }

  async #show(): Promise<void> {
    const { progress, err, width } = this.#terminal;
    const now = performance.now();
    const { same, other } = await workersAt(this.#clients);
    if (same === 0) {
      const others = other === 0 ? "" : ` ${counted(other, "worker")} of another version cannot take part.`;
      this.#tell(`No worker takes runs yet.${others} On each machine: npx interregnum worker ${this.#shown}`);
    }
    if (now < this.#due) return;
    this.#due = now + (progress === undefined ? pauses.printed : pauses.rewritten);
    const seconds = (now - this.#begun) / 1000;
    const rate = (this.#runsDone() - this.#runsBefore) / seconds;
    const left = (this.#sweep.runs - this.#runsDone()) / rate;
    const parts = [
      this.progress(),
      ...(same === null ? [] : [counted(same, "worker")]),
      ...(rate > 0 ? [`${rate.toPrecision(2)} runs/s`, `about ${timeInWords(left)} left`] : []),
      "after Ctrl-C the workers continue",
    ];
    (progress ?? err)(parts.join(", ").slice(0, width - 1));
  }
}

/** The number of connected workers with this version and with others; null if the server does not say. */
async function workersAt({ connection }: Connected): Promise<{ readonly same: number | null; readonly other: number }> {
  const list = await connection.client("LIST").catch(() => null);
  if (list === null) return { same: null, other: 0 };
  const names = new Set([...list.matchAll(/ name=([^ ]*:w:[^ ]*)/g)].map(([, name]) => name!));
  const own = `${prefix}:${Buffer.from(build()).toString("base64")}:w:`;
  const all = [...names].filter((name) => name.startsWith(`${prefix}:`));
  const same = all.filter((name) => name.startsWith(own)).length;
  return { same, other: all.length - same };
}
