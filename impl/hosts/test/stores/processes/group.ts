/** The processes of one election, for the program that starts them. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import type { Setup } from "./ways.ts";

/** A report from a process. */
export type Report =
  | { readonly type: "up" }
  /** It leads since the time `at`, in milliseconds. A lock has no epoch. */
  | { readonly type: "leader"; readonly at: number; readonly epoch: number | null };

const program = fileURLToPath(new URL("./member.ts", import.meta.url));

export class Group {
  readonly #setup: Setup;
  readonly #processes = new Map<ChildProcess, number>();
  /** The process that became leader last, and when. */
  #leader: { readonly process: ChildProcess; readonly at: number } | null = null;
  #heard: () => void = () => {};

  constructor(setup: Setup) {
    this.#setup = setup;
  }

  /** Starts processes until there are `size`. Returns when all take part and one leads. */
  async fill(size: number): Promise<void> {
    const missing = Array.from({ length: size - this.#processes.size }, () => this.#start());
    await Promise.all(missing);
    if ((await this.#next(null, 60_000)) === null) throw new Error(`${this.#setup.way}: nobody leads`);
  }

  /**
   * Does something to the leader, and returns after how many milliseconds the next one leads; `null` if there
   * is none within `limitMs`. The old leader's process has ended then.
   */
  async replace(deed: (leader: ChildProcess) => unknown, limitMs: number): Promise<number | null> {
    const { process } = this.#leader!;
    const begun = Date.now();
    deed(process);
    const next = await this.#next(process, limitMs);
    await this.#end(process);
    return next === null ? null : next - begun;
  }

  /** Kills every process. */
  async close(): Promise<void> {
    await Promise.all([...this.#processes.keys()].map((process) => this.#end(process)));
  }

  async #start(): Promise<void> {
    let id = 1;
    while ([...this.#processes.values()].includes(id)) id += 1;
    const process_ = spawn(process.execPath, ["--import", "tsx", program, JSON.stringify({ ...this.#setup, id })], {
      stdio: ["ignore", "ignore", "inherit", "ipc"],
    });
    this.#processes.set(process_, id);
    await new Promise<void>((resolve, reject) => {
      process_.on("message", (report: Report) => {
        if (report.type === "up") return resolve();
        this.#leader = { process: process_, at: report.at };
        this.#heard();
      });
      process_.once("exit", () => reject(new Error(`${this.#setup.way}: a process ended before it took part`)));
    });
  }

  /** When a process other than `last` became leader; `null` if none does within `limitMs`. */
  async #next(last: ChildProcess | null, limitMs: number): Promise<number | null> {
    const limit = Date.now() + limitMs;
    while (this.#leader === null || this.#leader.process === last) {
      const left = limit - Date.now();
      if (left <= 0) return null;
      await new Promise<void>((resolve) => {
        const timeout = setTimeout(resolve, left);
        this.#heard = () => {
          clearTimeout(timeout);
          resolve();
        };
      });
    }
    return this.#leader.at;
  }

  async #end(process: ChildProcess): Promise<void> {
    this.#processes.delete(process);
    if (process.exitCode !== null || process.signalCode !== null) return;
    const ended = once(process, "exit");
    process.kill("SIGKILL");
    await ended;
  }
}
