/** `interregnum worker`: takes runs of sweeps from a queue. */
import { type ChildProcess, spawn } from "node:child_process";
import { existsSync, statSync } from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { InputError } from "../../checker/index.ts";
import { printable } from "../../output/text/words.ts";
import { hashOf, onlyThese } from "../load/imported-files.ts";
import { type Command, type Context, helpOption } from "../options/command.ts";
import { parsed } from "../options/options.ts";
import type { ExitStatus } from "../process/stage.ts";
import type { Terminal } from "../process/terminal.ts";
import { build } from "../process/version.ts";
import type { Job } from "../sweep/bull.ts";
import { type JobData, packed, prefix, type Refusal } from "../sweep/jobs.ts";
import { isJobData } from "../sweep/read-part.ts";
import { addressOf, type Connected, connected } from "../sweep/redis.ts";

const options = {
  runs: {
    takes: "number",
    least: 1,
    words: "The number of runs at a time; as many as there are processors by default",
  },
  idle: {
    takes: "number",
    value: "SECONDS",
    least: 1,
    words: "End after this time without runs; never by default",
  },
  ...helpOption,
} as const;

/** The command `worker`. */
export const worker: Command = {
  name: "worker",
  summary: "Do runs for commands that other machines start with --queue",
  usage: "worker <redis://host:port> [options]",
  description: [
    "Takes runs from a queue in Redis until Ctrl-C; unfinished runs then go to other workers. The queue contains no code, so start one worker on each machine, in a directory with identical protocol files.",
    "The password is taken from the URL or from the environment variable REDISCLI_AUTH.",
  ],
  options: [["Options", options]],
  examples: [
    ["interregnum worker redis://10.0.0.5", "On each machine: do runs."],
    ["interregnum matrix ./my-protocol.ts --queue redis://10.0.0.5", "On any machine: start a command."],
  ],
  run,
};

/** A worker renews its locks every five seconds. If it dies, other workers get its runs within twenty seconds. */
const locks = { lockDuration: 10_000, stalledInterval: 5_000, maxStalledCount: 20 } as const;

/**
 * If a worker cannot do a run, the run comes back after `aside`, so that the worker takes other runs first.
 * The worker itself waits for `pause`, so that other workers find runs. Both are in milliseconds.
 */
const refusals = { aside: 2_000, pause: 200 } as const;

async function run(args: readonly string[], context: Context): Promise<ExitStatus> {
  const { given, positionals } = parsed("worker", options, 1, args);
  const { terminal } = context;
  const [url] = positionals;
  if (url === undefined) {
    throw new InputError(
      "argument-missing",
      "worker: the URL of the queue is missing\nName the Redis server: interregnum worker redis://host:6379",
    );
  }
  const address = addressOf(url, "worker");
  const clients = await connected(address, terminal);
  const runs = given.runs ?? terminal.processors;
  const taking = new Taking(clients, terminal);
  const queue = new clients.Worker<JobData, Refusal>(build(), (job, token) => taking.do(job, token), {
    ...locks,
    connection: clients.connection,
    prefix,
    name: taking.name,
    concurrency: runs,
  });
  // The connection itself reports when it is lost.
  queue.on("error", () => {});
  terminal.err(`Waiting for runs from ${address.shown}, ${runs} at a time (interregnum ${build()}). Ctrl-C ends this.`);
  await terminal.interruptible(async (signal) => {
    while (!signal.aborted && taking.idleSeconds() < (given.idle ?? Number.POSITIVE_INFINITY)) await setTimeout(100);
  });
  taking.end();
  await queue.close();
  clients.connection.disconnect();
  return 0;
}

/** Does runs, each in a child process with this program. The worker continues if a protocol crashes or hangs there. */
class Taking {
  readonly name: string = `${hostname()}-${process.pid}`;
  readonly #clients: Connected;
  readonly #terminal: Terminal;
  readonly #children = new Set<ChildProcess>();
  readonly #refused = new Set<string>();
  #isEnding = false;
  #lastAt = performance.now();

  constructor(clients: Connected, terminal: Terminal) {
    this.#clients = clients;
    this.#terminal = terminal;
  }

  /** The number of seconds without a run; 0 during a run. */
  idleSeconds(): number {
    return this.#children.size > 0 ? 0 : (performance.now() - this.#lastAt) / 1000;
  }

  /** Ends the current runs. They go back into the queue. */
  end(): void {
    this.#isEnding = true;
    for (const child of this.#children) child.kill("SIGKILL");
  }

  /** Does a job, and returns what it found. */
  async do(job: Job<JobData, Refusal>, token?: string): Promise<string> {
    const { DelayedError, WaitingError, UnrecoverableError } = this.#clients;
    const refusal = refusalOf(job.data, this.#terminal.directory);
    if (refusal !== null) {
      await job.updateProgress({ worker: this.name, why: refusal });
      await job.moveToDelayed(Date.now() + refusals.aside, token);
      if (!this.#refused.has(refusal)) this.#terminal.err(`Cannot take some runs: ${refusal}`);
      this.#refused.add(refusal);
      await setTimeout(refusals.pause);
      throw new DelayedError();
    }
    const { command, shard, of } = job.data;
    const begun = performance.now();
    const { status, signal, out, err } = await this.#ended(job.data);
    this.#lastAt = performance.now();
    // A Ctrl-C at a terminal also reaches the run, perhaps before it reaches this process.
    if (this.#isEnding || status === 3 || signal === "SIGINT") {
      await job.moveToWait(token);
      throw new WaitingError();
    }
    const seconds = ((performance.now() - begun) / 1000).toFixed(1);
    const how = status === 0 ? "done" : "failed";
    this.#terminal.err(`${command.map(printable).join(" ")}: ${shard} of ${of} ${how} in ${seconds} s`);
    if (status === 2) throw new UnrecoverableError(err.trimEnd());
    if (status !== 0)
      throw new Error(`a run ended with ${signal ?? `status ${status}`}: ${err.trimEnd() || "the memory may be full"}`);
    const result = packed(out);
    if (result === null) throw new UnrecoverableError("the result of a run is too large for the queue: use --shard");
    return result;
  }

  #ended({ command, files, shard, of }: JobData): Promise<Ended> {
    const program = [...process.execArgv, process.argv[1]!];
    const { REDISCLI_AUTH: _, ...environment } = process.env;
    const child = spawn(process.execPath, [...program, ...command, "--shard", `${shard}/${of}`], {
      // The child notices through the last channel when this process ends, and then ends as well.
      stdio: ["ignore", "pipe", "pipe", "ipc"],
      cwd: this.#terminal.directory,
      env: { ...environment, ...onlyThese(Object.keys(files)) },
    });
    this.#children.add(child);
    const text = { out: "", err: "" };
    child.stdout!.setEncoding("utf8").on("data", (data: string) => (text.out += data));
    child.stderr!.setEncoding("utf8").on("data", (data: string) => (text.err += data));
    return new Promise((resolve, reject) => {
      child.on("error", reject);
      child.on("close", (status, signal) => {
        this.#children.delete(child);
        resolve({ status, signal, ...text });
      });
    });
  }
}

interface Ended {
  readonly status: number | null;
  readonly signal: string | null;
  readonly out: string;
  readonly err: string;
}

/** Why a job cannot be done in this directory; null if it can. */
function refusalOf(data: unknown, directory: string): string | null {
  if (!isJobData(data)) return "they are not runs of interregnum";
  for (const [file, hash] of Object.entries(data.files)) {
    if (/^\/|^[A-Z]:|(^|[\\/])\.\.([\\/]|$)/i.test(file))
      return `${printable(file)} is outside of the worker's directory`;
    const absolute = join(directory, file);
    if (!existsSync(absolute)) return `there is no ${printable(file)} in the worker's directory`;
    if (!statSync(absolute).isFile() || hashOf(absolute) !== hash)
      return `the worker has a different ${printable(file)}`;
  }
  return null;
}
